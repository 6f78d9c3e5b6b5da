// The panels beside the terminal: each shows the run up to the instant that is shown.

import assert from "node:assert/strict";
import test from "node:test";
import { showPanel } from "./panels.ts";
import { inBothThemes, site, Visit } from "./visit.ts";

const visit = new Visit();
const tab = (name: string) => visit.page.getByRole("tab", { name, exact: true });
const panel = () => visit.page.locator("#dock-panel");

async function written(): Promise<void> {
  const page = await visit.open();
  await page.goto(`${site}/lab/?members=3`);
  await visit.prompt();
  await visit.type("etcdctl put /shop/apple red && etcdctl put /shop/apple green && etcdctl put /other 1 && echo writ''ten");
  await visit.shows("written");
}

test("keys: what there is, by prefix, and a key's history; looking back there is less", async () => {
  await written();
  await showPanel(visit.page, "Keys");
  await panel().getByText("2 keys, revision 4").waitFor();
  await panel().getByLabel("Prefix").fill("/shop/");
  await panel().getByText("1 of 2 keys, revision 4").waitFor();
  await panel().getByRole("button", { name: "/shop/apple" }).click();
  const history = panel().getByRole("region", { name: "History of /shop/apple" });
  assert.deepEqual(await history.locator(".key-value").allTextContents(), ["green", "red"]);
  await history.getByRole("button").last().click();
  await visit.until("the first value is there again", async () => (await panel().locator("tr.is-chosen .key-value").textContent()) === "red");
  assert.deepEqual(await history.locator(".key-value").allTextContents(), ["red"]);
});

test("logs: filtered by member, level and text", async () => {
  await written();
  await showPanel(visit.page, "Logs");
  const lines = () => panel().locator(".log-lines li");
  await lines().first().waitFor();
  await panel().getByLabel("Members").selectOption("m2");
  await panel().getByLabel("Contains").fill("became follower");
  await visit.until("lines of m2 alone", async () => {
    const shown = await lines().allTextContents();
    return shown.length > 0 && shown.every((line) => line.includes("m2") && line.includes("became follower"));
  });
  await panel().getByLabel("Contains").fill("no line says this");
  await panel().getByText("No log lines match").waitFor();
});

test("messages: a way for each, told in words when chosen", async () => {
  await written();
  // Rewinds to the first election, which a slow machine has left more than a window behind.
  const timeline = visit.page.getByRole("slider", { name: "Timeline" });
  await timeline.press("Home");
  await visit.until("the beginning", async () => (await visit.instant()) < 100);
  await timeline.press("PageUp"); // five seconds
  await showPanel(visit.page, "Messages");
  await panel().getByLabel("Window").selectOption("10 s");
  await panel().getByLabel("Show").selectOption({ label: "elections only" });
  await panel().locator(".way").first().waitFor();
  await panel().locator(".way .way-hit").first().dispatchEvent("click");
  assert.match((await panel().locator(".diagram-words").textContent()) ?? "", /vote m\d → m\d, arrived after \d/);
});

test("the Raft log does not call the entries of a killed member uncommitted", async () => {
  await written();
  await visit.type("lab kill follower; lab kill follower; etcdctl put lost 1; echo en''ded");
  await visit.shows("ended");
  await showPanel(visit.page, "Raft log");
  const row = panel().locator("tr", { hasText: "put /shop/apple green" });
  await row.waitFor();
  assert.equal(await row.getByText("stored on its disk").count(), 2);
  assert.equal(await panel().locator("thead").getByText("down").count(), 2);
  assert.deepEqual(await panel().locator("tr:has(.is-open) .key-value").allTextContents(), ["not known to be committed"]);

  await showPanel(visit.page, "Terminal");
  await visit.type("for m in m1 m2 m3; do lab pause $m; done");
  await showPanel(visit.page, "Raft log");
  await panel().locator("thead").getByText("paused").waitFor();
  assert.equal(await row.locator(".is-applied").count(), 1);
});

test("raft logs stand side by side; charts tell their figures in words", async () => {
  await written();
  await showPanel(visit.page, "Raft log");
  const row = panel().locator("tr", { hasText: "put /shop/apple green" });
  await row.waitFor();
  assert.equal(await row.locator(".raft-cell").count(), 3);
  assert.match((await row.locator("td").first().textContent()) ?? "", /term \d+, applied/);
  const indexShare = await row.evaluate((tr) => (tr.firstElementChild?.clientWidth ?? Infinity) / tr.clientWidth);
  assert.ok(indexShare < 0.25, `the index takes ${indexShare} of its row`);
  await showPanel(visit.page, "Charts");
  await panel().getByText(/median \d/).waitFor();
  await panel().getByText("2 keys, revision 4").waitFor();
});

test("alerts and the dashboard show an outage, and follow rewinding", async () => {
  await written();
  await showPanel(visit.page, "Alerts");
  await panel().getByRole("button", { name: "Start monitoring" }).click();
  await panel().getByText("No alerts are pending or firing.").waitFor();
  await showPanel(visit.page, "Terminal");
  await visit.type("sleep 14; lab kill m2; sleep 30");
  await showPanel(visit.page, "Alerts");
  const link = panel().locator(".is-firing").getByRole("link", { name: "etcdMembersDown" });
  const href = await link.getAttribute("href");
  assert.match(href ?? "", /\/reference\/troubleshooting\/#etcdmembersdown$/);
  assert.deepEqual(await inBothThemes(visit.page, "#dock"), []);

  await showPanel(visit.page, "Dashboard");
  const size = panel().locator("figure", { hasText: "Database size" });
  await panel().getByLabel("Range").selectOption("30");
  await size.locator(".series-labels").getByText("m2: no data").waitFor();
  assert.match(await panel().locator("figcaption").first().innerText(), /^Member health\s+scrape failed/);
  const titles = () => panel().locator("figcaption > b").allTextContents();
  assert.equal((await titles())[1], "Peer send failures/s");
  await showPanel(visit.page, "Terminal");
  await visit.type("lab start m2; sleep 5");
  await showPanel(visit.page, "Dashboard");
  await size.getByRole("listitem").getByText(/m2: \d+ kB/).waitFor();
  const paths = await size.locator(".series-line").evaluateAll((all) => all.map((path) => path.getAttribute("d")));
  assert.deepEqual(paths.map((path) => path?.match(/M/g)?.length), [1, 2, 1], "only m2 has a gap");
  assert.deepEqual(await inBothThemes(visit.page, "#dock"), []);

  const timeline = visit.page.getByRole("slider", { name: "Timeline" });
  const rewind = async (): Promise<void> => {
    const before = await panel().getByText("Values at").innerText();
    await timeline.press("PageDown"); // five seconds
    await panel().getByText(before).waitFor({ state: "detached" });
  };
  await panel().getByText("Values at").hover();
  const order = await titles();
  while ((await panel().locator(".series-reason").count()) > 0) {
    await rewind();
  }
  assert.deepEqual(await titles(), order, "no chart moves under the pointer");
  await visit.page.mouse.move(0, 0);
  await rewind();
  assert.equal((await titles())[1], "WAL fsync p99");

  await timeline.press("Home");
  await panel().getByText("No members have been scraped").waitFor();
});

test("another terminal is another session of the same world; tabs go by arrow keys", async () => {
  await written();
  await visit.page.getByRole("button", { name: "New terminal" }).click();
  const second = visit.page.getByRole("group", { name: "Terminal 2" });
  await second.waitFor();
  await visit.until("its prompt", async () => (await second.locator(".xterm-rows").innerText()).includes("$"));
  await second.locator("textarea").focus();
  await visit.page.keyboard.type("etcdctl get /other\n");
  await visit.until("what the first has written", async () => /\/other\s+1/.test(await second.locator(".xterm-rows").innerText()));
  await tab("Terminal 2").focus();
  await visit.page.keyboard.press("Home");
  await visit.until("the first is shown", async () => visit.page.locator("#terminal").isVisible());
  assert.equal(await second.isVisible(), false);
});

test("only the stage, by key and button, and back with the terminal as it was", async () => {
  await written();
  const pressed = () => visit.page.getByRole("button", { name: "Full-screen diagram" }).getAttribute("aria-pressed");
  await visit.page.locator("#timebar button").first().focus();
  await visit.page.keyboard.press("f");
  await visit.until("the stage alone", async () => !(await visit.page.locator("#terminal").isVisible()));
  const box = await visit.page.locator("#lab").boundingBox();
  const size = await visit.page.evaluate(() => [innerWidth, innerHeight]);
  assert.deepEqual([box?.width, box?.height], size);
  assert.equal(await pressed(), "true");
  await visit.page.getByRole("button", { name: "Full-screen diagram" }).click();
  await visit.page.locator("#terminal").waitFor();
  assert.equal(await pressed(), "false");
  await visit.shows("written");
});

test("a panel whose script is lost says so once, and comes when chosen again", async () => {
  await written();
  let asked = 0;
  await visit.page.route(/charts[^/]*\.js/, (route) => (asked++, route.abort()));
  await showPanel(visit.page, "Charts");
  await panel().getByText("This panel could not load.").waitFor();
  await visit.runFor(500); // the panel is redrawn several times
  assert.equal(asked, 1);
  assert.ok(visit.complaints.every((said) => said.includes("ERR_FAILED")), visit.complaints.join());
  visit.complaints = [];
  await visit.page.unroute(/charts[^/]*\.js/);
  await showPanel(visit.page, "Charts");
  await panel().getByText("2 keys, revision 4").waitFor();
});
