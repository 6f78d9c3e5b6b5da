/** The first lessons as a beginner gets them: with few controls, and with etcdctl's warnings folded. */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { BrowserContextOptions, Page } from "playwright-core";
import { misfits } from "./fit.ts";
import { drawn, site, Visit } from "./visit.ts";

const visit = new Visit();
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };
const FIRST_LESSONS = [
  "put-and-get",
  "single-point-of-failure",
  "leader-and-followers",
  "ask-any-member",
  "log-replication",
];

async function open(device: BrowserContextOptions, lesson = "leader-and-followers"): Promise<Page> {
  const page = await visit.open(device);
  await page.addInitScript(() => Object.assign(window, { lessonControls: true }));
  await page.goto(`${site}/lessons/${lesson}/`);
  return page;
}

const button = (name: string | RegExp) => visit.page.getByRole("button", { name });
const tabs = () => visit.page.getByRole("tab").allTextContents();
const allControls = () => visit.page.getByRole("switch", { name: "Show all controls" });

/** Returns the buttons, tabs, menus and sliders on the screen. Members and glossary terms are content. */
function controlsOnScreen(): string[] {
  return [...document.querySelectorAll("button:not(.term), select, summary, [role=slider], .course-step")]
    .filter((control) => control.checkVisibility() && control.getBoundingClientRect().top < innerHeight)
    .map((control) => control.getAttribute("aria-label") ?? control.textContent ?? "");
}

test("the first Run button of each first lesson is on the first screen", async () => {
  for (const lesson of FIRST_LESSONS) {
    const page = await open(PHONE, lesson);
    await page.locator(".run-button").first().waitFor();
    await page.evaluate(() => document.fonts.ready);
    for (const device of [PHONE, LAPTOP]) {
      await page.setViewportSize(device.viewport);
      const run = await page.locator(".run-button").first().boundingBox();
      const text = await page.locator("#text").boundingBox();
      assert.ok(run && text && run.y + run.height <= text.y + text.height, `${lesson} at ${device.viewport.width}`);
    }
  }
});

test("a first lesson has about a dozen controls, and the switch for all of them is remembered", async () => {
  const page = await open(LAPTOP);
  await visit.prompt();
  await page.getByRole("tab", { name: "Terminal" }).waitFor();
  const few = await page.evaluate(controlsOnScreen);
  assert.ok(few.length <= 13, few.join(", "));
  assert.deepEqual(await misfits(page), []);
  assert.deepEqual(await visit.inBothThemes(), []);

  await allControls().press("Space");
  await page.getByRole("tab", { name: "Logs" }).click();
  assert.ok((await page.evaluate(controlsOnScreen)).length > 30);

  await page.goto(`${site}/lessons/log-replication/`);
  await page.getByRole("slider", { name: "Timeline" }).waitFor();
  await page.getByRole("switch", { checked: true }).click();
  await visit.prompt(); // the terminal has replaced the remembered Logs panel
  assert.deepEqual(await tabs(), ["Terminal", "Raft log"]);
});

test("a hidden control appears when a shortcut or evidence needs it", async () => {
  const page = await open(LAPTOP);
  await visit.prompt();
  await page.locator(".member[tabindex='0']").press("p");
  await button(/^Play/).waitFor();
  await page.keyboard.press("p");
  await page.locator("#timeline").waitFor({ state: "hidden" });

  await page.keyboard.press("Alt+m");
  await button("Maximize Terminal").click();
  await page.locator("#text").waitFor();

  await visit.type("lab disk m1 full; etcdctl put a 1; lab why");
  await page.locator(".xterm .why-button").last().click();
  await page.locator(".why-links").getByRole("button", { name: /log/ }).first().click();
  await page.getByRole("tab", { name: "Logs", selected: true }).waitFor();
  await button("Back to now").click();
});

test("Share and Rewind have labels while the timeline is hidden", async () => {
  const page = await open(LAPTOP);
  await visit.type("echo on''ce");
  await visit.shows("once");
  assert.equal(await page.locator("#time-row").innerText(), "Rewind\nShare");
  await button("Share this run").click();
  await button("Copy the link").press("Escape");
  await button("Rewind").click();
  await button("Back to now").waitFor();
  await page.getByRole("slider", { name: "Timeline" }).waitFor();
});

test("a menu has the actions that its lesson uses, and offers the others", async () => {
  const page = await open(LAPTOP, "quorum-and-partitions");
  await visit.prompt();
  await page.getByText("Drag across links to cut them").waitFor();
  const groups = () => page.locator(".menu-title").allTextContents();
  await page.locator(".member[tabindex='0']").press("Enter");
  await page.locator(".menu-item:focus").waitFor();
  assert.deepEqual(await groups(), ["Process", "Network"]);
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  await page.locator("[aria-label='Election timeout'] :focus").waitFor();
  assert.deepEqual(await groups(), ["Process", "Network", "Election timeout", "Disk", "Firewall"]);
  assert.deepEqual(await visit.violations(), []);
});

test("before any module has loaded, the lab's half of a lesson says what is coming", async () => {
  const page = await visit.open(LAPTOP);
  await page.route(/\/assets\/lesson-\w+\.js/, () => undefined); // never answered
  await page.goto(`${site}/lessons/leader-and-followers/`, { waitUntil: "commit" });
  await page.getByText("Its diagram will appear here").waitFor();
  assert.equal(await page.locator(".stage-svg").count(), 0);
});

test("a warning in the terminal shows its cause, and opens by mouse and keyboard", async () => {
  const page = await open(LAPTOP, "single-point-of-failure");
  await visit.prompt();
  await page.locator(".run-button").first().click();
  await visit.shows("Error: context deadline exceeded");
  assert.ok((await visit.lines()).includes("[+] warning: connection refused (10.0.0.11:2379)"));
  assert.match((await page.locator("#terminal-log").textContent()) ?? "", /killed\s*warning: connection refused/);
  for (const expand of [() => button(/warning: connection refused/).click(), () => page.keyboard.press("Alt+l")]) {
    await expand();
    await page.getByRole("dialog").getByText('"logger":"etcd-client"').waitFor();
    await page.keyboard.press("Escape");
  }
  await visit.type("clear; etcdctl get a 2>&1 | cut -c 1-15");
  await visit.shows('{"level":"warn"');
});

test("on a phone, a warning under a block expands in place, and the switch leads to the lab", async () => {
  const page = await open(PHONE, "single-point-of-failure");
  await page.locator(".run-button").first().tap();
  const output = page.getByRole("group", { name: "Output" });
  await output.getByText("Error: context deadline exceeded").waitFor();
  assert.doesNotMatch(await output.innerText(), /etcd-client/);
  await output.getByRole("button", { name: /connection refused/, expanded: false }).tap();
  assert.match(await output.innerText(), /etcd-client/);
  assert.deepEqual(await visit.violations(), []);

  await allControls().tap();
  await page.getByRole("slider", { name: "Timeline" }).waitFor();
  await drawn(page);
  assert.deepEqual(await misfits(page), []);
});
