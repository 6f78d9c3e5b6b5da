/** Browsers that are too old or lack something, and sites without https: the page says so, and does what can be done. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { createContext, runInContext } from "node:vm";
import { site, Visit } from "./visit.ts";

// A classroom's own server: a name that is neither localhost nor https, and leads to this machine.
const classroom = "room.test";
const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";

/** Chromium complains of a header that means nothing over plain http. */
const forgiveHttp = (): void => {
  visit.complaints = visit.complaints.filter((text) => !text.includes("Cross-Origin-Opener-Policy"));
};

const without: { name: string; take: () => void; says: RegExp }[] = [
  { name: "style sheets made by script", take: () => Reflect.deleteProperty(window, "CSSStyleSheet"), says: /too old for the lab.*Safari 16\.4/ },
  { name: "modules", take: () => Reflect.deleteProperty(HTMLScriptElement.prototype, "noModule"), says: /too old for the lab.*Chrome or Edge 111/ },
  { name: "color-mix()", take: () => void (CSS.supports = () => false), says: /too old for the lab.*Firefox 113/ },
  { name: "WebAssembly", take: () => Reflect.deleteProperty(window, "WebAssembly"), says: /needs WebAssembly/ },
];

for (const { name, take, says } of without) {
  test(`without ${name} the page says what to do, and a lesson is a page to read`, async () => {
    for (const viewport of [{ width: 1280, height: 800 }, { width: 360, height: 740 }]) {
      const page = await visit.open({ viewport });
      await page.addInitScript(take);
      await page.goto(site + lesson);
      const told = page.locator(".needs:visible");
      assert.match((await told.innerText()).replaceAll("\n", " "), says);
      assert.equal(await page.locator("#lab").isVisible(), false);
      await page.locator("#lesson-end").scrollIntoViewIfNeeded();
      assert.ok(await page.locator("#lesson-end a").first().isVisible());
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
      assert.deepEqual(await visit.violations(), []);
    }
  });
}

test("a browser that has all of it is told nothing", async () => {
  for (const path of ["/", "/lab/", lesson]) {
    const page = await visit.open();
    await page.goto(site + path);
    assert.equal(await page.locator(".needs:visible").count(), 0);
  }
});

test("the script that tells it runs in a browser that has next to nothing", async () => {
  const page = await (await fetch(site + lesson)).text();
  const address = /<script src="([^"]*assets\/needs-[^"]+)"/.exec(page)?.[1] ?? "";
  const source = await (await fetch(new URL(address, site + lesson))).text();
  const told: string[] = [];
  const root = { className: "js" };
  const document = { documentElement: root, getElementById: (id: string) => ({ removeAttribute: (name: string) => told.push(`${id} ${name}`) }) };
  const bare = createContext({ document });
  runInContext("delete globalThis.WebAssembly; delete globalThis.Promise", bare);
  runInContext(source, bare);
  assert.deepEqual([told, root.className], [["needs-newer hidden"], "js no-lab"]);
  assert.doesNotMatch(source, /=>|\b(const|let|class)\b|`/, "it is not ES5");
});

test("no script has what Safari 16.3 cannot parse, and no colour needs light-dark()", async () => {
  const seen = new Set<string>();
  const follow = async (address: string): Promise<void> => {
    // The editor over the terminal is fetched only where the lab runs: there is no older browser there.
    if (seen.has(address) || address.startsWith("/assets/pane-")) {
      return;
    }
    seen.add(address);
    const text = await (await fetch(site + address)).text();
    assert.doesNotMatch(text, /\(\?<[=!]|light-dark\(/, address);
    for (const [found] of text.matchAll(/(?<=["'/])[\w.-]+-[A-Z0-9]{8}\.(js|css)/g)) {
      await follow(`/assets/${found}`);
    }
  };
  for (const path of ["/", "/exam/", lesson]) {
    for (const [address] of (await (await fetch(site + path)).text()).matchAll(/\/assets\/[\w.-]+\.(js|css)/g)) {
      await follow(address);
    }
  }
  assert.ok(seen.size > 20, `only ${seen.size} files were found`);
});

test("colours follow the theme that is chosen, and the system's until then", async () => {
  const page = await visit.open({ colorScheme: "dark" });
  await page.goto(site);
  const ground = (colour: string) => visit.until(`a ground of ${colour}`, () => page.evaluate((colour) => getComputedStyle(document.body).backgroundColor === colour, colour));
  await ground("rgb(12, 15, 21)");
  await page.locator("#theme-button").click();
  await ground("rgb(244, 242, 234)");
  await page.emulateMedia({ colorScheme: "light" });
  await page.waitForFunction(() => matchMedia("(prefers-color-scheme: light)").matches);
  await page.locator("#theme-button").click();
  await ground("rgb(12, 15, 21)");
});

test("over plain http a link is copied all the same; where that is refused, it is selected", async () => {
  const there = site.replace("127.0.0.1", classroom);
  const page = await visit.open({}, there);
  await page.goto(`${there}/lab/`);
  assert.equal(await page.evaluate(() => isSecureContext || "clipboard" in navigator), false);
  await visit.prompt();
  await page.getByRole("button", { name: "Share this run" }).click();
  const link = page.getByLabel("Link", { exact: true });
  const copy = page.getByRole("button", { name: "Copy the link" });
  await copy.click();
  await page.getByText("Copied.").waitFor();
  assert.ok(await copy.evaluate((button) => document.activeElement === button), "the focus stays at the button");
  await page.keyboard.press("Escape");
  await page.locator(".xterm-helper-textarea").focus();
  await page.keyboard.press("Control+Shift+V");
  await visit.showsInput(`http://${classroom}`);

  await page.evaluate(() => void (document.execCommand = () => false));
  await page.getByRole("button", { name: "Share this run" }).click();
  await copy.click();
  await page.getByText("The text is selected: press Ctrl+C").waitFor();
  assert.ok(await link.evaluate((field: HTMLInputElement) => document.activeElement === field && field.selectionEnd === field.value.length && field.selectionStart === 0));
  forgiveHttp();
});

test("commands of a reference page are copied whole", async () => {
  const there = site.replace("127.0.0.1", classroom);
  const page = await visit.open({}, there);
  await page.goto(`${there}/reference/cheat-sheet/`);
  const block = page.locator("figure.run").first();
  const text = ((await block.locator("code").textContent()) ?? "").trimEnd();
  await block.getByRole("button").click();
  await block.getByText("Copied.").waitFor();
  await page.goto(there);
  await page.locator("#learner").focus();
  await page.keyboard.press("Control+V");
  assert.equal(await page.locator("#learner").inputValue(), text.replaceAll("\n", " ").slice(0, 64));
  forgiveHttp();
});
