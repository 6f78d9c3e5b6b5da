/** The terminal and time controls of a lesson, on a laptop and on a phone, and what it shows when things go wrong. */

import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import type { Page } from "playwright-core";
import { liveTest } from "./harness/live.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = `${site}/lessons/leader-and-followers/`;

let page: Page;
beforeEach(async () => {
  page = await visit.open();
});

const member = (name: string) => page.locator(`#stage [data-member="${name}"]`);
const leader = () => page.locator('#stage [data-role="leader"][data-state="up"]').getAttribute("data-member");

test("Tab completes, history comes back, Ctrl-C ends a command, pasted lines run in turn", async () => {
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.type("etcdctl mem");
  await page.keyboard.press("Tab");
  await visit.showsInput("$ etcdctl member");
  await page.keyboard.press("Control+C");
  await visit.type("sleep 1000");
  await visit.showsInput("$ sleep 1000");
  await visit.runFor(200);
  await page.keyboard.press("Control+C");
  await visit.showsInput("^C");
  await visit.prompt();
  await page.keyboard.press("ArrowUp");
  await visit.showsInput("$ sleep 1000");
  await page.keyboard.press("Control+C");
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", "for i in 1 2; do\necho line $i\ndone\necho last\n");
    document
      .querySelector(".xterm-helper-textarea")
      ?.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  });
  await visit.until(
    "all lines",
    async () => (await visit.lines()).slice(-5).join("/") === "line 1/line 2/$ echo last/last/$",
  );
});

test("a password is not shown while it is typed, and not remembered", async () => {
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  await visit.type("etcdctl user add ada");
  await visit.shows("Password of ada:");
  await page.getByRole("slider", { name: "Timeline" }).focus();
  await page.keyboard.press("ArrowUp"); // a look back, and here again
  await page.keyboard.press("End");
  await page.getByRole("button", { name: "Play" }).click();
  await visit.type("s3cret");
  await visit.shows("Type password of ada again for confirmation:");
  await visit.type("s3cret");
  await visit.shows("User ada created");
  assert.doesNotMatch((await visit.lines()).join("\n"), /s3cret/);
  await page.keyboard.press("ArrowUp");
  await visit.until("the line before it", async () => (await visit.lines()).at(-1) === "$ etcdctl user add ada");
});

test("time stands still, goes one tick, and goes on", async () => {
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  const clock = async () => Number(((await page.locator(".clock").textContent()) ?? "").replace(/.*:/, ""));
  await page.getByRole("button", { name: "Pause" }).click();
  // The dialog opens with the Worker's recording, so the Worker has handled the pause too.
  await page.getByRole("button", { name: "Share this run" }).click();
  await page.locator("dialog").press("Escape");
  await visit.pageTimer(200); // the clock is redrawn ten times a second
  const at = await clock();
  await page.getByRole("button", { name: "One tick" }).click();
  await visit.until("a tick", async () => Math.round((await clock()) * 1000) === Math.round(at * 1000) + 10);
  await visit.type("echo later");
  await page.getByText("The simulation is paused").waitFor();
  await page.getByRole("button", { name: "Play" }).click();
  await visit.shows("later");
});

test("a crash tells its stack, keeps the recording, and can be left behind", async () => {
  await page.goto(`${site}/lab/`);
  await visit.prompt();
  await visit.type("lab panic");
  await page.getByRole("alert").waitFor();
  assert.match((await page.locator(".overlay pre").textContent()) ?? "", /panic/);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Save the recording" }).click(),
  ]);
  assert.match(download.suggestedFilename(), /^quorum-lab-.*\.json$/);
  await page.getByRole("button", { name: "Restart" }).click();
  await visit.prompt();
});

liveTest("a download that fails is told, and tried again", async () => {
  page = await visit.open();
  await page.route("**/*.wasm*", (route) => route.abort());
  await page.goto(lesson);
  await page.getByText("The lab could not load").waitFor();
  await page.unroute("**/*.wasm*");
  await page.getByRole("button", { name: "Try again" }).click();
  await visit.prompt();
  visit.complaints = visit.complaints.filter((text) => !text.includes("ERR_FAILED"));
});

test("without storage everything works, for as long as the page is open", async () => {
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", {
      get(): never {
        throw new DOMException("denied", "SecurityError");
      },
    });
  });
  await page.goto(lesson);
  await visit.prompt();
  await visit.type("echo hello");
  await visit.shows("hello");
});

test("a phone has text and lab in turn, and nothing sticks out", async () => {
  page = await visit.open({ viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true });
  await page.goto(lesson);
  for (const tab of ["Lesson", "Lab"]) {
    await page.getByRole("button", { name: tab, exact: true }).tap();
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, tab);
  }
  await visit.until("a leader", async () => (await leader()) !== null);
  assert.equal(
    await page.locator(".terminal-early").getAttribute("placeholder"),
    "$ ",
    "the prompt came while the text was read",
  );
  await member("m1").tap();
  const menu = await page.locator(".menu").boundingBox();
  assert.ok(
    menu !== null && menu.x >= 0 && menu.x + menu.width <= 360 && menu.y + menu.height <= 740,
    JSON.stringify(menu),
  );

  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Lesson", exact: true }).tap();
  await page.getByText("Skip the prediction").first().tap();
  assert.deepEqual(await page.evaluate(brokenWords), []);
  const block = page.locator("[data-run]", { hasText: "lab status" }).first();
  await block.locator(".run-button").tap();
  await block.getByRole("button", { name: "Restore and run" }).tap();
  await block.getByText("Finished", { exact: true }).waitFor();
  const output = block.getByRole("group", { name: "Output" });
  assert.match(await output.innerText(), /up +leader/);
  assert.ok(await output.evaluate((box) => box.scrollWidth > box.clientWidth && box.clientWidth < 360));
  assert.deepEqual(await visit.violations(), []);
  await block.getByRole("button", { name: "Open the Lab tab" }).tap();
  await visit.shows("no faults");

  // A block must not become the rest of an unfinished command.
  await visit.type("for i in 1 2; do");
  await visit.until("the continuation prompt", async () => (await visit.lines()).at(-1) === ">");
  await page.getByRole("button", { name: "Lesson", exact: true }).tap();
  await block.locator(".run-button").tap();
  await block.getByText(/^Finished/).waitFor();
  assert.equal(await block.locator(".run-state p").innerText(), "Finished");
});

/** Returns the short inline code, and the words in code blocks, that are on more than one line. */
function brokenWords(): string[] {
  const broken: string[] = [];
  for (const code of document.querySelectorAll(".prose code")) {
    const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
    const unbreakable = code.parentElement?.tagName === "PRE" ? /\w[\w-]*/g : /^.{1,24}$/g;
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      for (const { 0: word, index } of (node.textContent ?? "").matchAll(unbreakable)) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) {
          broken.push(word);
        }
      }
    }
  }
  return broken;
}

test("where fingers type, the terminal comes when it is touched, and has what was typed meanwhile", async () => {
  page = await visit.open({ viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true });
  await page.goto(`${site}/lab/`);
  const early = page.locator(".terminal-early");
  await visit.until("a prompt", async () => (await early.getAttribute("placeholder")) === "$ ");
  assert.equal(await page.locator(".xterm").count(), 0);
  await early.tap();
  await page.keyboard.type("echo $((6 * 7))\n");
  await visit.shows("42");
  await page.keyboard.type("etcdctl mem");
  await page.getByRole("button", { name: "Tab", exact: true }).tap();
  await page.keyboard.type("list\n");
  await visit.shows("started, m3");
});
