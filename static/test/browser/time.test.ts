// Time in the learner's hands: looking back, branching, sharing, waiting for something.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { gunzipSync, gzipSync } from "node:zlib";
import { drawn, site, stopAtPrompts, Visit } from "./visit.ts";

const visit = new Visit();
const lesson = "/lessons/leader-and-followers/";

/** What the terminal shows. */
const screen = () => visit.page.locator("#terminal .xterm-rows").innerText();
const button = (name: string) => visit.page.getByRole("button", { name, exact: true });

/** openPace shows what lies behind the speed: its slider, and what time can run until. */
async function openPace(): Promise<void> {
  if (!(await visit.page.getByRole("slider", { name: "Speed" }).isVisible())) {
    await visit.page.getByRole("button", { name: /^Speed/ }).click();
  }
}
const track = () => visit.page.getByRole("slider", { name: "Timeline" });
const stateOf = (member: string) => visit.page.locator(`#stage [data-member="${member}"]`).getAttribute("data-state");
const instant = async () => Number(await track().getAttribute("aria-valuenow"));

async function killed(options = {}): Promise<string> {
  await visit.open(options);
  await visit.page.goto(site + lesson);
  await visit.prompt();
  await stopAtPrompts(visit.page);
  await visit.type("etcdctl put name before");
  await visit.shows("OK");
  const leader = (await visit.page.locator('#stage [data-role="leader"]').getAttribute("data-member")) ?? "";
  await visit.type(`lab kill ${leader}`);
  await visit.shows(`${leader} is killed`);
  // The diagram follows in the next frame. Until then, its old state would pass for the past.
  await visit.until("the diagram shows the kill", async () => (await stateOf(leader)) === "down");
  return leader;
}

test("by keyboard: back to a mark, everything is as it was; and back to now", async () => {
  const leader = await killed();
  await track().focus();
  await visit.page.keyboard.press("ArrowUp"); // the fault
  await visit.page.keyboard.press("ArrowUp"); // the command that did it
  await visit.page.keyboard.press("ArrowLeft");
  await visit.until("the past is shown", async () => (await stateOf(leader)) === "up");
  assert.ok(await button("Back to now").isVisible());
  await visit.until("the terminal is as it was", async () => !(await screen()).includes("is killed"));
  assert.match((await track().getAttribute("aria-valuetext")) ?? "", /^0:\d\d\.\d{3}, after: /);
  await visit.page.keyboard.press("End");
  await visit.until("now is shown", async () => (await stateOf(leader)) === "down");
  await visit.until("the terminal is as it is", async () => (await screen()).includes("is killed"));
  assert.equal(await button("Back to now").count(), 0);
});

test("by pointer: dragged along the timeline; what is typed there begins a run of its own, and both are kept", async () => {
  const leader = await killed();
  await button("Pause").click();
  const box = (await track().boundingBox()) ?? assert.fail("no timeline");
  await visit.page.mouse.move(box.x + 5, box.y + 10);
  await visit.page.mouse.down();
  await visit.page.mouse.move(box.x + 40, box.y + 10, { steps: 4 });
  await visit.page.mouse.up();
  await track().focus();
  await visit.page.keyboard.press("End");
  await visit.until("live", async () => (await button("Back to now").count()) === 0);
  const end = await instant();
  await visit.page.keyboard.press("ArrowUp");
  await visit.page.keyboard.press("ArrowUp");
  await visit.page.keyboard.press("ArrowLeft");
  await visit.until("the past is shown", async () => (await stateOf(leader)) === "up");
  await visit.type("etcdctl put name otherwise");
  await visit.until("it went another way", async () => /put name otherwise[\s\S]*OK/.test(await screen()) && (await stateOf(leader)) === "up");
  assert.ok(!(await screen()).includes("is killed"));
  const runs = visit.page.getByRole("combobox", { name: "Runs" });
  assert.equal(await runs.locator("option").count(), 2);
  await runs.selectOption({ index: 0 });
  await visit.until("the first run is back", async () => (await stateOf(leader)) === "down" && (await screen()).includes("is killed"));
  await visit.until("at its end", async () => Math.abs((await instant()) - end) < 200);
});

test("input right after a move on the timeline branches there, although no frame has shown it", async () => {
  const leader = await killed();
  await visit.page.locator(".xterm-helper-textarea").press("Shift");
  await visit.page.keyboard.insertText("etcdctl get name");
  await visit.showsInput("etcdctl get name");
  await track().evaluate((timeline) => {
    timeline.dispatchEvent(new KeyboardEvent("keydown", { key: "Home" }));
    const enter = new KeyboardEvent("keydown", { key: "Enter", keyCode: 13 });
    document.querySelector(".xterm-helper-textarea")?.dispatchEvent(enter);
  });
  await visit.page.getByRole("combobox", { name: "Runs" }).waitFor();
  await visit.until("only the new command", async () => /^\$ etcdctl get name\s+\$\s*$/.test(await screen()));
  assert.equal(await stateOf(leader), "up");
});

test("a link shows the same run at the same instant to somebody else", async () => {
  const leader = await killed();
  await track().focus();
  await visit.page.keyboard.press("ArrowUp");
  await visit.page.keyboard.press("ArrowUp");
  await visit.page.keyboard.press("ArrowLeft");
  await drawn(visit.page); // the last key takes effect in the next frame
  await button("Back to now").waitFor();
  const at = await instant();
  await button("Share this run").click();
  const link = await visit.page.locator(".share-field").first().inputValue();
  assert.ok(link.length < 2_000, `${link.length} characters`);
  assert.match(await visit.page.getByRole("dialog").innerText(), /lab mark.*exercise new DIR --from FILE/);
  await visit.open();
  await visit.page.goto(link);
  await button("Back to now").waitFor();
  await visit.until("the instant is the same", async () => (await instant()) === at);
  assert.equal(await stateOf(leader), "up");
  await button("Back to now").click();
  await visit.until("and so is its end", async () => (await stateOf(leader)) === "down" && (await screen()).includes(`lab kill ${leader}`));
});

test("a run of another version is refused and not lost; a broken link says so", async () => {
  await visit.open();
  const recording = { format: 1, lab: "0".repeat(64), world: { members: 3 }, seed: 1, inputs: [], ticks: 300 };
  await visit.page.goto(site + lesson);
  await visit.prompt();
  await button("Share this run").click();
  const [chooser] = await Promise.all([visit.page.waitForEvent("filechooser"), button("Open a file…").click()]);
  await chooser.setFiles({ name: "run.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(recording)) });
  await visit.page.getByText("recorded by another version of the lab (00000000)").waitFor();
  assert.ok(await button("Save as a file").isVisible());
  await visit.page.keyboard.press("Escape");
  await visit.page.evaluate(() => (location.hash = "run=1.AAAA"));
  await visit.page.getByText("This run cannot be shown here").waitFor();
});

test("a run of another version whose events came along can be looked at, and not gone on with", async () => {
  const leader = await killed();
  await button("Share this run").click();
  const [download] = await Promise.all([visit.page.waitForEvent("download"), button("Save with every event").click()]);
  assert.match(download.suggestedFilename(), /\.quorumlab\.jsonl\.gz$/);
  const [, ...events] = gunzipSync(readFileSync(await download.path())).toString().split("\n");
  const recording = { format: 1, lab: "0".repeat(64), world: { members: 3 }, seed: 1, inputs: [], ticks: 600 };
  const open = async (lines: readonly string[]): Promise<void> => {
    const [chooser] = await Promise.all([visit.page.waitForEvent("filechooser"), button("Open a file…").click()]);
    await chooser.setFiles({ name: "old.gz", mimeType: "application/gzip", buffer: gzipSync(lines.join("\n")) });
  };
  await open([JSON.stringify(recording), ...events.slice(0, 40), "{"]);
  await visit.page.getByText("event 41 is truncated or damaged").waitFor();
  await visit.page.keyboard.press("Escape");
  await button("Share this run").click();
  await open([JSON.stringify(recording), ...events]);
  await button("Watch it").click();
  await visit.page.getByText("Recorded by another version of the lab (00000000): you can watch it").waitFor();
  await visit.until("its beginning", async () => (await stateOf(leader)) === "up" && !(await screen()).includes("is killed"));
  await visit.type("etcdctl put name later"); // nobody is there to answer
  await track().focus();
  await visit.page.keyboard.press("End");
  await visit.until("its end", async () => (await stateOf(leader)) === "down" && (await screen()).includes("is killed"));
  assert.ok(!(await screen()).includes("later"));
  await button("Start your own run").click();
  await visit.prompt();
  await visit.until("a world of its own", async () => (await stateOf(leader)) === "up" && !(await screen()).includes("is killed"));
});

test("a run goes on until something happens", async () => {
  const leader = await killed();
  await openPace();
  await visit.page.getByLabel("Run at full speed until").selectOption({ label: "a leader is elected" });
  await visit.until("another leads, and time stands", async () => {
    const now = await visit.page.locator('#stage [data-role="leader"][data-state="up"]').getAttribute("data-member").catch(() => null);
    return now !== null && now !== leader && (await button("Play").isVisible());
  });
});

test("a run goes on until a condition holds, and a wrong one says what is wrong", async () => {
  await visit.open();
  await visit.page.goto(`${site}/lab/?members=1`);
  await visit.prompt();
  const ask = async (condition: string): Promise<void> => {
    await openPace();
    await visit.page.getByLabel("Run at full speed until").selectOption("a condition is true…");
    await visit.page.getByRole("textbox", { name: "Condition" }).fill(condition);
    await visit.page.keyboard.press("Enter");
  };
  await ask("revsion > 3");
  await visit.shows("did you mean");
  await ask("elapsed > 60");
  await visit.shows("60 s since the first prompt");
  const at = await instant();
  assert.ok(at > 60_000 && at < 64_000, `it stopped at ${at} ms`);
  await button("Play").waitFor();
  await ask("quorum_lost");
  await visit.shows("not within 10m0s: quorum_lost");
});

test("looked at quickly, the terminal still shows one instant only", async () => {
  await killed({ reducedMotion: "no-preference" });
  await track().focus();
  // A slow machine draws frames before xterm has read what was written for the last one.
  const slow = await visit.page.context().newCDPSession(visit.page);
  await slow.send("Emulation.setCPUThrottlingRate", { rate: 12 });
  for (let round = 0; round < 4; round++) {
    for (const key of ["ArrowUp", "ArrowUp", "ArrowUp", "ArrowLeft", "ArrowRight", "ArrowDown", "ArrowDown", "ArrowDown"]) {
      await visit.page.keyboard.press(key);
    }
  }
  await slow.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  await visit.page.keyboard.press("End");
  // Earlier frames also have the last output, and blank ones follow them. Typed text is drawn after all of those.
  await button("Back to now").waitFor({ state: "detached" });
  await visit.page.locator("#terminal .xterm-helper-textarea").pressSequentially("marker");
  let shown = "";
  await visit.until("all of it", async () => {
    shown = await screen();
    return shown.includes("marker");
  });
  assert.match(shown, /is killed/);
  assert.equal(shown.match(/put name before/g)?.length, 1);
});

test("less of a long run is shown nearer, and all of it again", async () => {
  await visit.open();
  await visit.page.goto(`${site}/lab/?members=1`);
  await visit.prompt();
  await visit.type("lab wait 5m");
  await visit.showsInput("$ lab wait 5m");
  await visit.runFor(300_000 - (await instant()));
  await button("Pause").click();
  const labels = () => visit.page.locator(".timeline-label").allTextContents();
  const whole = await labels();
  assert.equal(whole[0], "0:00");
  await track().focus();
  for (let i = 0; i < 4; i++) {
    await visit.page.keyboard.press("+");
  }
  const near = await labels();
  assert.ok(near.length >= 2 && near.every((label) => /^[4-9]:/.test(label)), near.join());
  await visit.page.keyboard.press("Home"); // what is shown goes along
  await visit.until("its beginning", async () => (await labels())[0] === "0:00");
  await visit.page.keyboard.press("0");
  assert.deepEqual(await labels(), whole);
});

test("the timeline fits a phone before its width has been measured", async () => {
  const page = await visit.open({ viewport: { width: 360, height: 740 } });
  await page.addInitScript(() => {
    ResizeObserver.prototype.observe = () => undefined;
  });
  await page.goto(`${site}/lab/`);
  await track().waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
});

test("Why? is below the timeline's markers", async () => {
  await killed();
  await visit.runFor(5000);
  const pin = visit.page.locator(".timeline-pins .why-button").first();
  const top = await pin.evaluate((button) => button.getBoundingClientRect().top);
  const bottoms = await visit.page
    .locator(".timeline-mark")
    .evaluateAll((marks) => marks.map((mark) => mark.getBoundingClientRect().bottom));
  assert.ok(bottoms.length > 0 && Math.max(...bottoms) <= top + 0.5, `${bottoms} and ${top}`);
});

test("the bar of a run's leaders fits its card, however many elections there were", async () => {
  const page = await visit.open();
  await page.goto(site + lesson);
  const widths = await page.evaluate(() => {
    const widthOf = (elections: number, name: string): number => {
      const bar = document.body.appendChild(document.createElement("div"));
      bar.className = name === "" ? "reigns" : "reigns is-named";
      bar.style.width = "280px";
      for (let i = 0; i < elections; i++) {
        bar.insertAdjacentHTML("beforeend", `<i>${name}</i><i class="is-gap"></i>`);
      }
      return bar.scrollWidth;
    };
    return [widthOf(8, "m1"), widthOf(200, "")];
  });
  assert.deepEqual(widths, [280, 280]);
});
