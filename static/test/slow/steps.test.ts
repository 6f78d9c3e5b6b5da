/** Every lesson's blocks in a shuffled order, with repeats and a stray fault. Each step is restored as a page does it. */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import { SESSION } from "../../src/core/attempt.ts";
import { joined } from "../../src/core/globals.ts";
import type { Reply } from "../../src/core/protocol.ts";
import { SplitMix64 } from "../../src/core/random.ts";
import { FORMAT, type Recording, TICKS_PER_SECOND } from "../../src/core/recording.ts";
import { isShellEvent, observedRun, type ShellEvent, unobservedRun } from "../../src/core/steps/actions.ts";
import { deviationAt, type Lesson, positionOf, type Route, routeTo } from "../../src/core/steps/position.ts";
import { matchesShown } from "../../src/core/steps/shown.ts";
import type { LabConfig } from "../../src/page/config.ts";
import { linesOf, withoutEscapes } from "../../src/page/course/runner.ts";
import { candidatesOf, type Entry, prefixesOf } from "../../src/worker/checkpoints/catalog.ts";
import { Session, type Start } from "../../src/worker/session.ts";
import { labByHash, realLab } from "../labs.ts";
import { site } from "./preludes.ts";

const { PROVE } = process.env;
const SEED = Number(PROVE ?? 1);
/** The search takes minutes, so only `make prove` runs all lessons. These include TLS, sites and machines. */
const SAMPLE = ["leader-and-followers", "watches", "certificates", "placement", "static-pods"];
/** The page takes this long to type a line, whereas `lesson check` enters it immediately. */
const TYPING_TICKS = 30;
const { sha256 } = realLab();

const BLOCK =
  /<figure class="run" data-run( data-optional)? [^>]*>.*?(<pre.*?)<\/figure>\s*(?:<details class="answer"><summary>[^<]*<\/summary>\s*)?/gs;
const SHOWN = /^<details class="shown"><summary>[^<]*<\/summary>(.*?)<\/details>/s;
const ENTITIES: Record<string, string> = { lt: "<", gt: ">", amp: "&", quot: '"', "#34": '"', "#39": "'" };

function textOf(html: string): string {
  return html.replace(/<[^>]*>/g, "").replace(/&(#?\w+);/g, (_, name) => ENTITIES[name] ?? assert.fail(name));
}

function readLesson(id: string) {
  const page = readFileSync(`${site}/lessons/${id}/index.html`, "utf8");
  const config: LabConfig = JSON.parse(/id="?lab-config"?>(.*?)<\/script>/s.exec(page)?.[1] ?? "");
  const [text = ""] = page.split('<section class="task"');
  const found = [...text.matchAll(BLOCK)];
  const blocks = found.map(([, , code = ""]) => linesOf(textOf(code)));
  const lesson: Lesson = { world: config.world, blocks, optional: found.map(([, word]) => word !== undefined) };
  const shown = found.map(({ 0: all, index }) => SHOWN.exec(text.slice(index + all.length))?.[1]);
  return { lesson, shown: shown.map((html) => html && textOf(html)), seed: config.preludes?.[0]?.seed ?? 1 };
}

/** Checkpoints at the start of each step. Of their events, only those of the shell matter here. */
class Checkpoints {
  private readonly held = new Map<Entry, Start>();

  save(run: Run): void {
    const state = run.session.state();
    const recording = run.session.recording();
    const entry = { prefix: prefixesOf(recording).at(-1) ?? "", ticks: recording.ticks, run: "", savedAt: 0, bytes: 0 };
    const lines = [{ type: "ready" }, { type: "prompt", session: SESSION }].map((event) => ({ t: 0, ...event }));
    const events = joined([...run.events, ...lines].map((event) => Buffer.from(`${JSON.stringify(event)}\n`)));
    this.held.set(entry, { state, events, inputs: recording.inputs });
  }

  find(recording: Recording): Start | undefined {
    const [best] = candidatesOf([...this.held.keys()], recording);
    return best && this.held.get(best.entry);
  }
}

class Run {
  readonly session: Session;
  readonly events: ShellEvent[] = [];
  private output = "";
  private prompts = 0;

  constructor({ recording, blocks }: Route, start: Start | undefined) {
    const { world, seed, inputs, ticks } = recording;
    const post = (reply: Reply) => this.hear(reply);
    const options = { module: labByHash(sha256), lab: sha256, world, seed, speed: 0, hashed: false, clock: () => 0 };
    this.session = new Session({ ...options, post }, start);
    this.session.playAndType(inputs, ticks, blocks);
    this.settle();
  }

  /** Types lines as the page's terminal does, reads for a second, and returns their output. */
  type(lines: readonly string[]): string {
    this.output = "";
    for (const text of lines) {
      this.wait(TYPING_TICKS);
      const { prompts } = this;
      this.session.input({ type: "line", session: SESSION, text });
      for (const end = this.session.ticks + 600 * TICKS_PER_SECOND; this.prompts === prompts; this.wait(5)) {
        assert.ok(this.session.ticks < end, `${text} did not end`);
      }
    }
    const { output } = this;
    this.wait(TICKS_PER_SECOND);
    return withoutEscapes(output);
  }

  private wait(ticks: number): void {
    this.session.forward(this.session.ticks + ticks);
    this.settle();
  }

  private settle(): void {
    while (this.session.wait() !== undefined) {
      this.session.slice();
    }
  }

  private hear(reply: Reply): void {
    assert.ok(reply.type !== "crash" && reply.type !== "failed", JSON.stringify(reply).slice(0, 500));
    for (const event of reply.type === "events" ? reply.events : []) {
      if (isShellEvent(event)) {
        this.events.push(event);
      }
      this.prompts += event.type === "prompt" && event.session === SESSION ? 1 : 0;
      this.output += event.type === "output" && event.session === SESSION ? (event.text ?? "") : "";
    }
  }
}

function shuffledSteps(count: number, random: SplitMix64): (number | "fault")[] {
  const below = (limit: number) => Number(random.next() % BigInt(limit));
  const order: (number | "fault")[] = [];
  for (let step = 0; step < count; step++) {
    order.splice(below(step + 1), 0, step);
  }
  const repeated = below(count);
  order.splice(repeated, 0, order[repeated] ?? 0);
  order.splice(below(order.length), 0, "fault");
  return order;
}

for (const id of PROVE ? readdirSync(`${site}/lessons`) : SAMPLE) {
  const { lesson, shown, seed } = readLesson(id);
  test(`${id}: shuffled steps print their stated output`, () => {
    assert.ok(lesson.blocks.length > 0);
    const start: Recording = { format: FORMAT, lab: sha256, world: lesson.world, seed, inputs: [], ticks: 0 };
    const checkpoints = new Checkpoints();
    const branches: Recording[] = [];
    const order = shuffledSteps(lesson.blocks.length, new SplitMix64(SEED * 1_000 + id.length));
    let run = new Run({ recording: start, blocks: [] }, undefined);
    checkpoints.save(run);
    let restores = 0;
    for (const step of order) {
      if (step === "fault") {
        run.type([
          lesson.world.topology === undefined ? "lab kill all" : "systemctl stop kubelet; rm -rf /var/lib/etcd",
        ]);
        continue;
      }
      const observed = () => observedRun(run.session.recording(), run.events, sha256);
      const deviation = () => deviationAt(lesson, step, positionOf(lesson, observed()));
      if (deviation() !== null) {
        const route = routeTo(lesson, step, [observed(), ...branches.map(unobservedRun)], start);
        branches.unshift(run.session.recording());
        run = new Run(route, checkpoints.find(route.recording));
        restores++;
        assert.equal(deviation(), null, `step ${step} of ${order} was not restored`);
      }
      checkpoints.save(run);
      const output = run.type(lesson.blocks[step] ?? []);
      const stated = shown[step];
      assert.ok(
        !stated || matchesShown(output, stated),
        `step ${step} of ${order} printed\n${output}\nand not\n${stated}`,
      );
    }
    assert.ok(restores > 0);
  });
}
