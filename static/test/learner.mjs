// A learner in a real browser, for the benchmarks of waiting times. Each wait lasts until a command has answered.

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";

const { chromium } = createRequire(`${process.cwd()}/static/package.json`)("playwright-core");
const ROUNDS = 5;
export const MINUTE_MS = 60_000;
/** Simulated time between two rounds, so that they fall at different distances from a checkpoint. */
const BETWEEN_ROUNDS_MS = 13_000;
/** At this speed, checkpoints are as far apart in simulated time as in a run at normal speed. */
const SPEED = 10;

class Learner {
  #answers = 0;
  #peakBytes = 0;

  static async open(url) {
    const learner = new Learner();
    learner.url = url;
    learner.profile = mkdtempSync(join(tmpdir(), "quorumlab-")); // a private window would keep IndexedDB in memory
    learner.context = await chromium.launchPersistentContext(learner.profile, {
      executablePath: process.env.QUORUMLAB_CHROMIUM,
      args: ["--no-sandbox", "--disable-gpu", "--disable-background-networking"],
      viewport: { width: 1280, height: 800 },
      serviceWorkers: "block",
    });
    learner.context.setDefaultTimeout(10 * MINUTE_MS);
    [learner.page] = learner.context.pages();
    return learner;
  }

  async close() {
    await this.context.close();
    rmSync(this.profile, { recursive: true });
  }

  /** Enters a command, and waits for its output. */
  async command() {
    const n = 1000 + this.#answers++;
    await this.page.locator(".xterm-helper-textarea").press("Shift");
    await this.page.keyboard.insertText(`echo $((${n} * 2))`);
    await this.page.keyboard.press("Enter");
    const shown = (text) =>
      [...document.querySelectorAll(".xterm-rows > div")].some((row) => row.textContent.trim() === text);
    await this.page.waitForFunction(shown, String(2 * n));
  }

  async timed(act) {
    const start = performance.now();
    await act();
    await this.command();
    return performance.now() - start;
  }

  /** Goes to a page without a lab, and removes the saved runs and their checkpoints. */
  async leave() {
    await this.page.goto(new URL("/licenses/", this.url).href);
    await this.page.evaluate(async () => {
      localStorage.clear();
      sessionStorage.clear();
      await new Promise((deleted) => {
        indexedDB.deleteDatabase("quorumlab-checkpoints").onsuccess = deleted;
      });
    });
  }

  async firstPrompt() {
    await this.leave();
    return this.timed(() => this.page.goto(this.url, { waitUntil: "commit" }));
  }

  reload() {
    return this.timed(() => this.page.reload({ waitUntil: "commit" }));
  }

  async branch(share) {
    const timeline = this.page.getByRole("slider", { name: "Timeline" });
    const { width, height } = await timeline.boundingBox();
    await timeline.click({ position: { x: width * share, y: height / 2 } });
    await this.page.locator("#lab.is-looking-back").waitFor();
    return this.timed(() => undefined);
  }

  async instant() {
    return Number(await this.page.locator("#timeline [role=slider]").getAttribute("aria-valuenow"));
  }

  async setSpeed(speed) {
    await this.page.locator(".speed-text").click();
    const slider = this.page.getByRole("slider", { name: "Speed" });
    await slider.fill(String(100 * Math.log10(speed)));
    await slider.press("Escape");
  }

  /** Plays to an instant, with a command in each minute, and then continues at normal speed. */
  async playTo(end, speed = SPEED) {
    await this.setSpeed(speed);
    for (let now = await this.instant(); now < end; now = await this.instant()) {
      const reached = (ms) =>
        Number(document.querySelector("#timeline [role=slider]").getAttribute("aria-valuenow")) >= ms;
      await this.page.waitForFunction(reached, Math.min(end, now + MINUTE_MS), { polling: 100 });
      await this.command();
    }
    await this.setSpeed(1);
    await this.page.waitForTimeout(2000); // at normal speed, a checkpoint is rarely being saved
  }

  async reloads() {
    const times = [];
    for (let round = 0; round < ROUNDS; round++) {
      await this.playTo((await this.instant()) + BETWEEN_ROUNDS_MS);
      times.push(await this.reload());
      await this.peakBytes();
    }
    return median(times);
  }

  /** Returns the most memory that a process of the tab has had so far. */
  async peakBytes() {
    const session = await this.context.browser().newBrowserCDPSession();
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    for (const { id } of processInfo.filter(({ type }) => type === "renderer")) {
      const [, kB] = /VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, "utf8"));
      this.#peakBytes = Math.max(this.#peakBytes, kB * 1024);
    }
    return this.#peakBytes;
  }
}

export function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

export async function repeat(measure) {
  const values = [];
  for (let round = 0; round < ROUNDS; round++) {
    values.push(await measure(round));
  }
  return median(values);
}

export async function withLearner(url, use) {
  const learner = await Learner.open(url);
  try {
    return await use(learner);
  } finally {
    await learner.close();
  }
}

export function print(name, value, base, unit, of) {
  console.log(
    `${name.padEnd(44)}${(value / base).toFixed(2).padStart(6)}  (${Math.round(value)} ${unit}; ${of}: ${Math.round(base)})`,
  );
}
