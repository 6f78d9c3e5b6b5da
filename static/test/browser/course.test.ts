/** The course's frame, as a learner uses it: search, words, predictions, solutions, progress, paper. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { beforeEach, test } from "node:test";
import type { Route } from "playwright-core";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = `${site}/lessons/leader-and-followers/`;

beforeEach(() => visit.open());

test("search by keyboard: / opens it, words find, Enter goes there", async () => {
  const { page } = visit;
  await page.goto(site);
  await visit.openSearch();
  await page.keyboard.type("quorum");
  const first = page.locator(".search-hit").first();
  await first.waitFor();
  assert.match((await first.textContent()) ?? "", /Reference · Glossary/);
  assert.equal(
    await page.locator(".search-field").getAttribute("aria-activedescendant"),
    await first.getAttribute("id"),
  );
  await page.keyboard.press("ArrowDown");
  assert.equal(await first.getAttribute("aria-selected"), "false");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await page.waitForURL("**/reference/glossary/#quorum");
});

test("search says when there is nothing, and when the index does not come; Escape closes it", async () => {
  const { page } = visit;
  await page.route("**/search-*.json", (route) => route.abort());
  await page.goto(site);
  await page.locator("#search-button").click();
  await page.getByText("The search could not load").waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await page.locator(".search[open]").count(), 0);
  await page.unroute("**/search-*.json");
  await visit.openSearch();
  await page.keyboard.type("zookeeper");
  await page.getByText("No results for “zookeeper”").waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await page.locator(".search[open]").count(), 0, "one press closes it, even with a query");
  visit.complaints = visit.complaints.filter((text) => !text.includes("ERR_FAILED"));
});

for (const [keys, want] of [
  ["? / a x Backspace b", ["search"]],
  ["/ a Escape ?", ["keys"]],
  ["? Escape", []],
  ["/ click", []],
  ["? Control+Backquote a", []],
] as const) {
  test(`while dialogs load, the keys ${keys} open ${want[0] ?? "nothing"}`, async () => {
    const { page } = visit;
    await page.goto(lesson);
    await visit.prompt();
    const held: Route[] = [];
    await page.route(/\/(keys|search)-\w+\.js$/, (route) => void held.push(route));
    await page.locator("#search-button:enabled").focus();
    for (const key of keys.split(" ")) {
      await (key === "click" ? page.locator("h1").click() : page.keyboard.press(key));
    }
    await visit.until("the scripts are requested", async () => held.length === keys.match(/[?/]/g)?.length);
    for (const route of held) {
      await route.continue();
      await page.evaluate(`import("${route.request().url()}").then(() => undefined)`);
    }
    const open = page.locator("dialog[open]");
    assert.deepEqual(await open.evaluateAll((all) => all.map(({ classList }) => [...classList].at(-1))), want);
    if (want[0] === "search") {
      assert.equal(await page.locator(".search-field").inputValue(), "ab");
    }
  });
}

test("a dialog that cannot load says so", async () => {
  const { page } = visit;
  await page.route(/\/search-\w+\.js$/, (route) => route.abort());
  await page.goto(site);
  await page.locator("#search-button").click();
  await page.getByRole("dialog", { name: "The dialog could not load" }).waitFor();
  visit.complaints = visit.complaints.filter((text) => !text.includes("ERR_FAILED"));
});

test("a click outside the search closes it, and a double click on its button leaves it open", async () => {
  const { page } = visit;
  await page.goto(site);
  await visit.openSearch();
  await page.mouse.click(1, 1);
  await page.locator("#search-button").dblclick();
  assert.equal(await page.locator(".search[open] .search-field:focus").count(), 1);
});

test("a lesson preloads few scripts, because lazy modules do not split its code", async () => {
  const html = await (await visit.page.request.get(lesson)).text();
  const scripts = new Set(html.match(/\/assets\/[\w-]+\.js\b/g)).size;
  assert.ok(scripts > 0 && scripts <= 50, `${scripts} scripts`);
});

test("/ in the terminal is a letter", async () => {
  const { page } = visit;
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("etcdctl get /a");
  await visit.showsInput("etcdctl get /a");
  assert.equal(await page.locator(".search").count(), 0);
});

test("a word of the glossary explains itself by focus, pointer and click, and Escape takes it away", async () => {
  const { page } = visit;
  await page.goto(lesson);
  const term = page.locator("a.term").first();
  const card = page.locator("#term-card");
  await page.locator("#text").focus();
  await page.locator("#search-button:enabled").waitFor(); // until then, a term is a plain link
  await page.keyboard.press("Tab");
  while (!(await term.evaluate((element) => element === document.activeElement))) {
    await page.keyboard.press("Tab");
  }
  await card.waitFor();
  assert.equal(await term.getAttribute("aria-describedby"), "term-card");
  assert.ok(((await card.textContent()) ?? "").length > 40);
  await page.keyboard.press("Escape");
  await card.waitFor({ state: "hidden" });
  assert.ok(await term.evaluate((element) => element === document.activeElement));
  await term.hover();
  await card.waitFor();
  await card.hover();
  await visit.pageTimer(400); // longer than the delay before a card closes
  assert.ok(await card.isVisible());
  await page.mouse.move(5, 5);
  await card.waitFor({ state: "hidden" });
  await term.click();
  await card.waitFor();
  assert.equal(page.url(), lesson);
});

/** Opens the lesson as if its first prediction had no choices, as in many custom lessons. */
async function openWithFreeTextPrediction(): Promise<void> {
  await visit.page.route(lesson, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replace(/<ul class="choices">.*?<\/ul>/s, "") });
  });
  await visit.page.goto(lesson);
}

test("a prediction is committed, its block runs, both stand side by side, and it is kept", async () => {
  const { page } = visit;
  await openWithFreeTextPrediction();
  await visit.prompt();
  await visit.type("etcdctl put name John");
  await visit.shows("OK");
  const question = page.locator("[data-predict]").first();
  await question.getByRole("button", { name: "Submit and run" }).click();
  await question.getByText("Write something first").waitFor();
  await question.getByRole("textbox").fill("on all three");
  await question.getByRole("textbox").press("Enter");
  await question.getByRole("button", { name: "Yes" }).waitFor();
  assert.match((await question.locator(".compare dl").first().textContent()) ?? "", /on all three/);
  assert.match((await question.locator(".compare pre").textContent()) ?? "", /name\nJohn\nname\nJohn\nname\nJohn/);
  await question.getByRole("button", { name: "Yes" }).click();
  await page.reload();
  await question.getByText("You were right.").waitFor();
  assert.match((await question.locator(".compare dl").textContent()) ?? "", /on all three/);
  await question.getByRole("button", { name: "Predict again" }).click();
  assert.equal(await question.getByRole("textbox").inputValue(), "");
});

test("a prediction whose block is interrupted stays open", async () => {
  const { page } = visit;
  await page.goto(lesson);
  await visit.prompt();
  const question = page.locator("[data-predict]", { hasText: "succeed immediately" });
  await question
    .locator("+ [data-run]")
    .first()
    .evaluate((block) => block.setAttribute("data-command", "echo waiting; cat"));
  await question.locator("[data-right] input").check();
  await question.getByRole("button", { name: "Submit and run" }).click();
  await page.getByRole("button", { name: "Run anyway" }).click();
  await visit.shows("waiting");
  await page.locator(".xterm-helper-textarea").press("Control+c");
  await question.getByText("The commands were interrupted").waitFor();
  assert.equal(await question.locator(".question-result, .compare-outcome, .is-right").count(), 0);
});

test("what answers a prediction is not there before it: not to read, to hear or to find", async () => {
  const { page } = visit;
  await openWithFreeTextPrediction();
  await visit.prompt();
  const question = page.locator("[data-predict]").first();
  const answer = page.locator("[data-run] + .answer").first();
  const told = answer.getByText("The last copy can arrive");
  assert.equal(await told.isVisible(), false);
  assert.doesNotMatch(await page.locator("#text").ariaSnapshot(), /The last copy can arrive/);
  assert.equal(
    await page.evaluate(() => (window as unknown as { find(text: string): boolean }).find("The last copy can arrive")),
    false,
  );
  await question.getByRole("textbox").fill("on two");
  await question.getByRole("button", { name: "Submit and run" }).click();
  await page.getByRole("button", { name: "Restore and run" }).click();
  await question.getByRole("button", { name: "No", exact: true }).waitFor();
  await told.waitFor();
  assert.match(await page.locator("#text").ariaSnapshot(), /The last copy can arrive/);
  await question.getByRole("button", { name: "No", exact: true }).click();
  await page.reload();
  await told.waitFor();
  await question.getByRole("button", { name: "Predict again" }).click();
  assert.equal(await told.isVisible(), false);
});

test("a prediction may be skipped, by keyboard, and by running its block", async () => {
  const { page } = visit;
  await page.goto(lesson);
  await visit.prompt();
  const [first, second] = [page.locator(".answer").first(), page.locator(".answer").nth(1)];
  await first.locator("> summary").focus();
  await page.keyboard.press("Enter");
  await first.getByText("The last copy can arrive").waitFor();
  assert.equal(await first.locator("> summary + :focus-within").count(), 1);
  assert.equal(await second.getByText("forwarded it to the dead leader").isVisible(), false);
  await page.locator("[data-run]:has(+ .answer) .run-button").nth(1).click();
  await page.getByRole("button", { name: "Restore and run" }).click();
  await second.getByText("forwarded it to the dead leader").waitFor();
});

test("without scripts an answer opens by itself, and on paper it is there", async () => {
  const page = await visit.open({ javaScriptEnabled: false });
  await page.goto(lesson);
  const told = page.getByText("The last copy can arrive");
  assert.equal(await told.isVisible(), false);
  await page.emulateMedia({ media: "print" });
  assert.equal(await told.isVisible(), true);
  await page.emulateMedia({ media: "screen" });
  await page.locator(".answer > summary").first().click();
  assert.equal(await told.isVisible(), true);
});

test("a choice is judged by the page", async () => {
  const { page } = visit;
  await page.goto(`${site}/lessons/quorum-table/`);
  await visit.prompt();
  const question = page.locator("[data-predict]:has(.choices)").first();
  const choices = question.getByRole("radio");
  const right = await question
    .locator(".choices > li")
    .evaluateAll((items) => items.findIndex((item) => "right" in (item as HTMLElement).dataset));
  await choices.nth(right === 0 ? 1 : 0).check();
  await question.getByRole("button", { name: /Submit/ }).click();
  await page.getByRole("button", { name: "Restore and run" }).click();
  await question.locator(".question-result", { hasText: "Incorrect." }).waitFor();
  const cutOff = (pre: Element) => [pre.scrollHeight - pre.clientHeight, pre.scrollWidth - pre.clientWidth];
  assert.deepEqual(await question.locator(".compare pre").evaluate(cutOff), [0, 0], "all of the output is visible");
  assert.equal(await question.locator(".choice-why:visible").count(), 2);
  await question.getByRole("button", { name: "Explain the other choices" }).click();
  assert.equal(await question.locator(".choice-why:visible").count(), await choices.count());
  assert.equal(await question.locator("li.is-wrong").count(), 1);
  assert.equal(await question.locator(".is-right").count(), 1);
  assert.ok(await choices.first().isDisabled());
});

test("the solution plays itself once the learner is sure, and earns nothing", async () => {
  const { page } = visit;
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await page.getByRole("button", { name: "Show the solution" }).click();
  await page.getByRole("button", { name: "Cancel" }).click();
  assert.equal(await page.locator(".playbar").count(), 0);
  await page.getByRole("button", { name: "Show the solution" }).click();
  await page.getByRole("button", { name: "Play it" }).click();
  await page.getByText("Line 1 of 4").waitFor();
  await page.getByLabel("Typing speed").selectOption("4");
  await page.getByText("this attempt doesn’t count").waitFor();
  await page.reload();
  await visit.prompt();
  assert.equal(await page.getByText("Passed before").count(), 0);
});

test("a key in the terminal stops the playback and leaves what was run", async () => {
  await visit.open({ reducedMotion: "no-preference" });
  const { page } = visit;
  await page.goto(`${site}/exercises/kill-the-leader/`);
  await page.locator(".exercise-edge .is-active").first().waitFor();
  await page.getByRole("button", { name: "Show the solution" }).click();
  await page.getByRole("button", { name: "Play it" }).click();
  // The page clicks the button itself, so that it does so before the line begins.
  const pause = await page.getByRole("button", { name: "Pause typing" }).elementHandle();
  await page.waitForFunction(
    (button) =>
      document.querySelector(".playbar")?.textContent?.includes("Line 2 of 4") &&
      button?.dispatchEvent(new MouseEvent("click")),
    pause,
  );
  await visit.prompt();
  const before = await visit.lines();
  await visit.runFor(1500); // longer than the pause between lines
  assert.deepEqual(await visit.lines(), before);
  await page.getByRole("button", { name: "Keep typing" }).click();
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("echo mine\n");
  await visit.shows("mine");
  assert.equal(await page.locator(".playbar").count(), 0);
  await visit.runFor(1500);
  assert.equal((await visit.lines()).at(-1), "$");
});

test("progress goes to another browser as a file; a file that is none is refused", async () => {
  let { page } = visit;
  await page.goto(lesson);
  await page.locator("#search-button:enabled").waitFor(); // the page's first module records the visit
  await page.locator("#lesson-end").scrollIntoViewIfNeeded();
  await page.goto(site);
  await page.locator("#lesson-leader-and-followers.is-begun").waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.locator("#progress-export").click()]);
  assert.match(download.suggestedFilename(), /^quorum-lab-progress-\d{4}-\d\d-\d\d\.json$/);
  const text = readFileSync(await download.path());
  page = await visit.open();
  await page.goto(site);
  assert.equal(await page.locator(".card.is-begun").count(), 0);
  const load = async (buffer: Buffer): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.locator("#progress-import").click()]);
    await chooser.setFiles({ name: "progress.json", mimeType: "application/json", buffer });
  };
  await load(Buffer.from('{"kind":"quorum-lab-progress","version":2,"lessons":{"a":"eaten"}}'));
  await page.getByText("That file is damaged at “lessons.a”. Nothing was changed.").waitFor();
  await load(text);
  await page.locator("#lesson-leader-and-followers.is-begun").waitFor();
  await page.locator(".card.is-next [data-next]:visible").waitFor();
  await page.locator("#progress-forget").click();
  await page.getByRole("button", { name: "Erase", exact: true }).click();
  await page.getByText("You’re starting fresh").waitFor();
  assert.equal(await page.locator(".card.is-begun").count(), 0);
});

test("the sandbox begins with as many members and the keys that were asked for", async () => {
  const { page } = visit;
  await page.goto(`${site}/lab/?members=1&data=registry&etcd=3.99`);
  await page.getByRole("dialog", { name: "Part of this link was not used" }).getByRole("button").click();
  await visit.shows("/registry/pods/default/web-3");
  assert.equal(await page.locator("#stage .member").count(), 1);
  await page.getByLabel("Members").selectOption("5");
  await page.locator('#stage [data-member="m5"]').waitFor();
  await visit.shows("/registry/pods/default/web-3");
  await page.goto(`${site}/lab/?members=3&data=shop&transport=tls&etcd=3.7`);
  await visit.shows("/shop/stock/plums");
  await visit.prompt();
  await visit.type("etcdctl version; etcdctl endpoint status -w table");
  await visit.shows("API version: 3.7");
  await page.locator(".why-button.is-table").waitFor(); // the terminal recognizes that version's borders
  assert.ok((await visit.lines()).some((line) => line.includes("export ETCDCTL_CACERT")));
  await page.locator("#etcd-version").selectOption("3.6");
  assert.equal(new URL(page.url()).searchParams.get("etcd"), "3.6");
});

test("the blocks of a lesson run in the world that it asks for: members that speak TLS", async () => {
  const { page } = visit;
  await page.goto(`${site}/lessons/certificates/`);
  await visit.prompt();
  await visit.type(
    "cat certs/ca.crt | head -n 1; etcdctl --cacert certs/ca.crt --cert certs/client.crt --key certs/client.key put a 1",
  );
  await visit.shows("-----BEGIN CERTIFICATE-----");
  await visit.shows("OK");
});

test("on paper a lesson is its text, with what was folded, and without the lab", async () => {
  const { page } = visit;
  await page.goto(lesson);
  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator("#lab").isVisible(), false);
  assert.equal(await page.locator(".top").isVisible(), false);
  assert.ok(await page.locator(".question-key dd").first().isVisible());
  const pdf = await page.pdf({ format: "A4" });
  assert.ok(pdf.length > 20_000);
});
