// What a learner did opens again: runs of an earlier release, and one's own after a reload, the Back button or a tab that died.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test, { after, before } from "node:test";
import type { Recording } from "../../src/core/recording.ts";
import type { KeptRun } from "../../src/page/runs/store.ts";
import { liveTest } from "./harness/live.ts";
import { Host, site, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });
const released = (file: string): Buffer => readFileSync(`static/test/released/9c589c7/${file}`);

const LAB = "68c0d6fbacbfcd7773133fc61fd0b295b36da128e3c511fff903a11e8b5e3e86";
const MADE = "Recorded with lab version 20261217.1203";

interface Config {
  lab: { url: string; sha256: string; bytes: number; compressed?: boolean };
  labs?: { url: string; sha256: string; bytes: number; made: string; version?: string }[];
}

/**
 * The site as a later release would be, whose lab differs: one message of its
 * shell, as long as before, is another.
 */
const later = new Host("dist/site");
const EXERCISE = "/exercises/kill-the-leader/";
const TODAY = "/assets/lab-later.wasm";

before(async () => {
  await later.start();
  const lab = readFileSync(process.env["QUORUMLAB_LAB"] ?? "");
  const [was, is] = [Buffer.from("command not found"), Buffer.from("command is absent")];
  for (let at = lab.indexOf(was); at >= 0; at = lab.indexOf(was, at)) {
    is.copy(lab, at);
  }
  later.changed.set(TODAY, lab);
  for (const file of [`${lesson}index.html`, `${EXERCISE}index.html`, "/lab/index.html"]) {
    const page = later.read(file)?.toString() ?? assert.fail(file);
    later.changed.set(file, Buffer.from(page.replace(/(id="?lab-config"?>)([^<]*)/, (_, tag: string, text: string) => tag + JSON.stringify(withLater(JSON.parse(text) as Config)))));
  }
});
after(() => later.stop());

function withLater(config: Config): Config {
  const { lab, labs = [] } = config;
  return { ...config, lab: { ...lab, url: TODAY, compressed: false, sha256: "ef".repeat(32) }, labs: [{ ...lab, made: "2026-12-17", version: "20261217.1203" }, ...labs] };
}

/** What the page has kept of the run that goes on. */
async function kept(): Promise<KeptRun | null> {
  const texts = await visit.page.evaluate(() => Object.entries(localStorage).filter(([name]) => name.startsWith("quorumlab.run.")).map(([, text]) => text as string));
  const runs = texts.map((text) => JSON.parse(text) as KeptRun).sort((a, b) => b.saved - a.saved);
  return runs[0] ?? null;
}

async function returned(): Promise<void> {
  await visit.page.locator(".moment").waitFor();
  await visit.until("the terminal is there", async () => (await visit.lines()).length > 0);
}

liveTest("a profile of the first release has its progress, its best times and its last run", async () => {
  await visit.open({}, later.url);
  const storage = JSON.parse(released("browser-storage.json").toString()) as Record<string, string>;
  const fetched: string[] = [];
  visit.page.on("request", (request) => /\.wasm(\.gz)?$/.test(request.url()) && fetched.push(new URL(request.url()).pathname));
  await visit.page.goto(`${later.url}/licenses/`);
  await visit.page.evaluate((all) => Object.entries(all).forEach(([name, text]) => localStorage.setItem(name, text)), storage);
  await visit.page.goto(later.url + EXERCISE);
  await returned();
  await visit.page.getByText(MADE).waitFor();
  assert.deepEqual(fetched.map((path) => path.includes(LAB.slice(0, 10))), [true], fetched.join());
  assert.ok((await visit.lines()).includes("$ etcdctl put name Jane"));
  const last = JSON.parse(storage["quorumlab.recording.kill-the-leader"] ?? "") as Recording;
  await visit.type("lab kill m9");
  await visit.until("it goes on", async () => ((await kept())?.run.recording.inputs.length ?? 0) > last.inputs.length);
  const { recording } = (await kept())?.run ?? assert.fail("nothing is kept");
  assert.deepEqual([recording.lab, recording.inputs.slice(0, last.inputs.length)], [last.lab, last.inputs]);
  await button("Try again").click();
  await visit.prompt();
  assert.equal(await visit.page.getByText(MADE).count(), 0, "a fresh run takes today's lab");
  assert.ok(fetched.includes(TODAY), fetched.join());
  await visit.page.getByText("Your best").waitFor();
  const progress = await visit.page.evaluate(() => JSON.parse(localStorage.getItem("quorumlab.progress") ?? "{}") as { exercises: Record<string, unknown> });
  assert.deepEqual(progress.exercises["kill-the-leader"], { passed: true, attempts: 1, bestSeconds: 14, bestCommands: 3 });
});

liveTest("a run is gone on with by the lab that made it; one typed afresh runs in today's", async () => {
  await visit.open();
  await visit.page.goto(`${site}/lab/`);
  await visit.prompt();
  await visit.type("nonsense");
  await visit.shows("command not found");
  await button("Share this run").click();
  const link = await visit.page.locator(".share-field").first().inputValue();
  await visit.open({}, later.url);
  await visit.page.goto(link.replace(site, later.url));
  await visit.page.getByText(MADE).waitFor();
  await visit.until("its end", async () => (await visit.lines()).includes("$ nonsense"));
  await button("Play").click();
  await visit.type("gibberish");
  await visit.shows("gibberish: command not found");
  await button("Fresh cluster").click();
  await visit.until("today's lab", async () => (await visit.page.getByText(MADE).count()) === 0);
  await visit.prompt();
  await visit.type("gibberish");
  await visit.shows("gibberish: command is absent");
});

test("what is typed while the page is on its way arrives, and is seen", async () => {
  await visit.open();
  await visit.page.goto(`${site}/lab/`);
  await visit.page.locator(".terminal-early, .xterm-helper-textarea").first().waitFor({ state: "attached" }); // the first script may run a moment after the page has loaded
  await visit.page.keyboard.type("echo early\nec");
  await visit.until("it is seen before there is a world", async () => (await visit.lines()).some((line) => line.includes("echo early")));
  await visit.until("it has run", async () => (await visit.lines()).includes("early") && (await visit.lines()).at(-1) === "$ ec");
  await visit.page.keyboard.type("ho late\n");
  await visit.until("and goes on", async () => (await visit.lines()).includes("late"));
});

test("after going on from an earlier instant the terminal has the keyboard", async () => {
  await visit.open();
  await visit.page.goto(`${site}/lab/`);
  await visit.prompt();
  await visit.type("echo once");
  await visit.shows("once");
  await visit.page.getByRole("slider", { name: "Timeline" }).focus();
  await visit.page.keyboard.press("Home");
  await button("Continue from here").click();
  await visit.page.keyboard.type("echo again\n");
  await visit.until("it has run", async () => (await visit.lines()).includes("again"));
});
