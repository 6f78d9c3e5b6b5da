// Working on machines on a small laptop.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { gunzipSync } from "node:zlib";
import { site, Visit } from "./visit.ts";

const visit = new Visit();
const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PKI = "/etc/kubernetes/pki/etcd";

const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const rows = () => visit.page.locator(".xterm-rows > div").count();
const box = async (selector: string) => (await visit.page.locator(selector).boundingBox()) ?? assert.fail(selector);

async function start(id: string, device: object) {
  const page = await visit.open(device);
  await page.goto(`${site}/exercises/`);
  await page.locator(`[data-exercise="${id}"] .catalog-title`).click();
  await page.locator("#goals .steps").waitFor({ state: "attached" });
  if (await button("Lab").isVisible()) {
    await button("Lab").click();
  }
  return page;
}

async function taskIsInView(id: string): Promise<void> {
  const { y } = await box(`#exercise-${id}-title`);
  assert.ok(y > 0 && y < 400, `the task is at ${y}`);
}

async function edit(command: string): Promise<void> {
  await visit.type(command);
  await visit.page.locator(".cm-focused").waitFor();
}

test("a small laptop shows 25 rows, the cluster and the task, and can maximize the terminal", async () => {
  const page = await start("one-control-plane-down", LAPTOP);
  await visit.prompt();
  await page.locator(".tile", { hasText: "etcd: leader" }).waitFor();
  await visit.type(`etcdctl endpoint status -w table --cert=${PKI}/server.crt --key=${PKI}/server.key \\`);
  await visit.until("the continuation prompt", async () => (await visit.lines()).at(-1) === ">");
  await page.keyboard.type(`--cacert=${PKI}/ca.c\t\n`);
  await page.getByRole("button", { name: /^View table/ }).waitFor();
  const before = await rows();
  assert.ok(before >= 25, `${before} rows`);
  await taskIsInView("one-control-plane-down");
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.keyboard.press("Alt+w");
  await page.getByRole("row", { name: /^IS LEADER (true|false)$/ }).waitFor();
  assert.deepEqual(await visit.violations(), []);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+ArrowRight");
  assert.ok((await page.locator("#terminal").evaluate((terminal) => terminal.scrollLeft)) > 300);
  await visit.type("echo $(seq 60)");
  await page.locator("#terminal:not(.is-wide)").waitFor();

  await page.keyboard.press("Alt+m");
  await visit.until("more rows", async () => (await rows()) >= 30);
  assert.equal((await box("#dock")).width, 1366);
  assert.deepEqual(await visit.violations(), []);
  await button("Show the full diagram").click();
  await page.locator(".machine").first().waitFor();
  await taskIsInView("one-control-plane-down");
});

test("vi takes the full height, accepts :set and keeps the keyboard after errors", async () => {
  const page = await start("restore-on-a-node", LAPTOP);
  await visit.prompt();
  await edit("vi a.yaml");
  assert.ok((await box(".editor")).height > 500);
  await page.keyboard.type(":nonsense\n/missing\n:set bogus\n");
  await page.getByText("E518: Unknown option: bogus").waitFor();
  await page.keyboard.type(":set nonu\n");
  await page.locator(".cm-lineNumbers").waitFor({ state: "detached" });
  await page.keyboard.type(":set nu\n:set et ts=4 sw=4\nia:\n");
  await page.keyboard.press("Tab");
  await page.keyboard.type("b:\nc:");
  await page.keyboard.press("Escape");
  await page.keyboard.type(":set paste\nA\nd:");
  await page.keyboard.press("Escape");
  await page.keyboard.type(":wq other.yaml\n");
  await page.getByText("cannot write to another file").waitFor();
  await page.getByRole("tab", { name: "Logs" }).click();
  await button("Pause").click();
  await page.getByRole("tab", { name: "Terminal" }).click();
  await page.locator(".cm-content").click();
  await page.keyboard.type(":wq\nA!");
  assert.doesNotMatch(await page.locator(".cm-content").innerText(), /!/, "a closing editor would lose this edit");
  await button("Resume").click();
  await page.locator(".editor").waitFor({ state: "detached" });
  await visit.type("tr ' \\n' '_|' < a.yaml");
  await visit.shows("a:|____b:|____c:|d:|");
});

test("a lesson's block is not typed into an open editor", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(`${site}/lessons/static-pods/`);
  await visit.prompt();
  await edit("vi a.yaml");
  await page.locator(".run-button").first().click();
  await page.getByRole("dialog", { name: "Close the editor first" }).waitFor();
});

test("a restart keeps the earlier run, and a reload returns to the task", async () => {
  const page = await start("put-and-get", LAPTOP);
  await visit.type("echo fir''st");
  await visit.shows("first");
  await button("Pause").click();
  await visit.type("true");
  await page.locator(".time-note", { hasText: "this command is waiting" }).waitFor();
  await button("Start over").click();
  await page.locator(".runs select").waitFor();
  assert.equal(await page.locator(".time-note").textContent(), "", "the new run is not paused");
  await visit.type("echo sec''ond");
  await visit.shows("second");
  assert.ok(!(await visit.lines()).includes("first"));

  await page.reload();
  await button("Continue").waitFor();
  await taskIsInView("put-and-get");
  await page.locator(".runs select").selectOption({ index: 0 });
  await visit.until("the first run", async () => (await visit.lines()).includes("first"));
});

test("a file with every event ends with its recording, although time keeps running", async () => {
  const page = await visit.open();
  await page.goto(`${site}/lab/`);
  await visit.type("echo up''!");
  await visit.shows("up!");
  await button("Share this run").click();
  const save = async (name: string) => {
    const [download] = await Promise.all([page.waitForEvent("download"), button(name).click()]);
    return readFileSync(await download.path());
  };
  const endMs = JSON.parse((await save("Save as a file")).toString()).ticks * 10;
  await visit.runFor(1000);
  const lines = gunzipSync(await save("Save with every event"))
    .toString()
    .trim()
    .split("\n");
  const lastMs = JSON.parse(lines.at(-1) ?? "").t / 1000;
  assert.ok(lastMs <= endMs && lastMs > endMs - 500, `the last event is at ${lastMs} of ${endMs} ms`);
});

test("unsaved text survives a switch of exam tasks and a reload, and nano saves with Y", async () => {
  const page = await visit.open(LAPTOP);
  await page.goto(`${site}/exam/`);
  await button("Begin the exam").click();
  await visit.showsInput("controlplane:~#");
  await edit("vi a");
  await page.keyboard.type("ietcd");
  await button("Next task").click();
  await page.locator(".editor").waitFor({ state: "detached" });
  await visit.prompt();
  await button("Previous task").click();
  await page.locator(".cm-line", { hasText: "etcd" }).click();
  await page.keyboard.type(":w\n");
  await visit.shows("written");
  await page.keyboard.type(":s/$/-new/\n");
  await page.reload();
  await page.locator(".cm-line", { hasText: "etcd-new" }).click();
  await page.keyboard.type(":q\n");
  await page.getByText("E37: No write since last change").waitFor();
  await page.keyboard.type(":wq\n");
  await page.locator(".editor").waitFor({ state: "detached" });
  await edit("nano a");
  await page.keyboard.type("my-");
  await page.keyboard.press("Control+x");
  await page.keyboard.type("y");
  await page.locator(".editor").waitFor({ state: "detached" });
  await visit.type("cat a");
  await visit.shows("my-etcd-new");
  // The page delays a save that closely follows another one.
  const hasDrafts = () => page.evaluate(() => JSON.stringify(localStorage).includes("edits"));
  await visit.until("no draft is stored", async () => !(await hasDrafts()));
});
