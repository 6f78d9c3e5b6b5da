/**
 * Plays attempts at exercises in V8, tick for tick as server/engine does under
 * wazero, so that both have the same events:
 *
 *   node player.js LAB.WASM
 *
 * It prints {"lab":…}, the hash of the lab, and then answers each line of its
 * standard input, a Job, by one line, an Answer. server/engine/play_processes.go is
 * the other side. Jobs that follow each other and differ only in what is typed
 * share one world until its exercise stands: a third of all work.
 */

import { createHash, type Hash } from "node:crypto";
import { createInterface } from "node:readline";
import { Attempt, type Early, type Script, SESSION } from "../core/attempt.ts";
import { Crash, Host, Refused } from "../core/host.ts";
import { RecordingError, type World } from "../core/recording.ts";
import { fail, loadLab } from "./files.ts";
import { exportGlobals } from "../core/globals.ts";

const NEWLINE = 10;

/** How many bytes of an event's line hold its time and its type. */
const HEAD_BYTES = 64;

interface Job extends Script {
  readonly world: World;
  readonly seed: number;
  /** Types of the events that are given back. */
  readonly keep: readonly string[];
}

interface Answer {
  readonly ticks: number;
  readonly events: number;
  readonly sha256: string;
  /** The events that were to be kept, as they were emitted. */
  readonly kept: readonly string[];
  /** The shell waits for the rest of a command. */
  readonly incomplete: boolean;
  /** What ended the attempt before its time, if anything did. */
  readonly end?: End;
}

/** What came too late, a world that would not boot, or one that has crashed. */
type End = Early | { readonly refused: string } | { readonly crash: string };

/** A world whose exercise stands, before anything is typed. */
interface Begun {
  readonly state: Uint8Array;
  readonly hash: Hash;
  readonly kept: readonly string[];
  readonly prompt: string;
  readonly decided: boolean;
}

class Played extends Attempt {
  readonly #hash: Hash;
  readonly #kept: string[];
  readonly #keep: ReadonlySet<string>;

  /** Throws what Host throws. */
  constructor(
    module: WebAssembly.Module,
    private readonly job: Job,
    public begun?: Begun,
  ) {
    // Events are hashed here, by Node's own SHA-256, so the host need not emit those of the checkpoint again.
    super(new Host(module, job.world, job.seed, false, undefined, begun && { state: begun.state, events: new Uint8Array() }));
    this.#hash = begun?.hash.copy() ?? createHash("sha256");
    this.#kept = [...(begun?.kept ?? [])];
    this.#keep = new Set(job.keep);
    this.prompt = begun?.prompt ?? "";
    this.decided = begun?.decided ?? false;
  }

  play(): Answer {
    let end: End | null;
    try {
      end = this.#begins() ? this.goOn(this.job) : { late: true };
    } catch (error) {
      if (!(error instanceof Crash)) {
        throw error;
      }
      this.look();
      end = { crash: error.text };
    }
    const { ticks, events } = this.host;
    const answer = { ticks, events, sha256: this.#hash.digest("hex"), kept: this.#kept, incomplete: this.incomplete };
    return end === null ? answer : { ...answer, end };
  }

  #begins(): boolean {
    if (this.begun === undefined && this.begin(this.job)) {
      const { host, prompt, decided } = this;
      this.begun = { state: host.state(), hash: this.#hash.copy(), kept: [...this.#kept], prompt, decided };
    }
    return this.begun !== undefined;
  }

  /** The host's own event, the crash, is not hashed. */
  protected look(): void {
    if (this.host.pendingBytes === 0) {
      return;
    }
    const bytes = Buffer.from(this.host.drain().buffer);
    const end = this.host.crash === undefined ? bytes.length : bytes.lastIndexOf(NEWLINE, bytes.length - 2) + 1;
    this.#hash.update(bytes.subarray(0, end));
    for (let at = 0; at < end; ) {
      const next = bytes.indexOf(NEWLINE, at);
      this.#see(bytes, at, next);
      at = next + 1;
    }
  }

  #see(bytes: Buffer, from: number, to: number): void {
    const type = /"type":"([^"]+)"/.exec(bytes.toString("latin1", from, Math.min(from + HEAD_BYTES, to)))?.[1] ?? "";
    this.ready ||= type === "ready";
    this.decided ||= type === "verdict";
    if (this.#keep.has(type)) {
      this.#kept.push(bytes.toString("utf8", from, to));
    }
    if (type === "check") {
      const { what, state } = JSON.parse(bytes.toString("utf8", from, to)) as { what?: string; state?: string };
      this.checked ||= what === "requested" && state === undefined;
    }
    if (type === "prompt") {
      const { session, text } = JSON.parse(bytes.toString("utf8", from, to)) as { session?: number; text?: string };
      this.prompt = session === SESSION ? (text ?? "") : this.prompt;
    }
  }
}

/** Player answers jobs, one after the other. */
class Player {
  /** What the last job began with. */
  #last: { readonly key: string; readonly begun: Begun | undefined } | undefined;

  constructor(private readonly module: WebAssembly.Module) {}

  /** play gives the answer to a job; a world that will not boot has one too. */
  play(job: Job): Answer {
    const key = JSON.stringify([job.world, job.seed, job.exercise, job.bootTicks, job.keep]);
    try {
      const begun = this.#last?.key === key ? this.#last.begun : undefined;
      const played = new Played(this.module, job, begun);
      const answer = played.play();
      this.#last = { key, begun: played.begun };
      return answer;
    } catch (error) {
      const nothing = { ticks: 0, events: 0, sha256: "", kept: [], incomplete: false };
      if (error instanceof Refused || error instanceof RecordingError) {
        return { ...nothing, end: { refused: error.message } };
      }
      if (error instanceof Crash) {
        return { ...nothing, end: { crash: error.text } };
      }
      throw error;
    }
  }
}

async function main([labPath]: string[]): Promise<void> {
  if (labPath === undefined) {
    throw new Error("usage: node player.js LAB.WASM");
  }
  const lab = loadLab(labPath, exportGlobals);
  const player = new Player(lab.module);
  process.stdout.write(`${JSON.stringify({ lab: lab.sha256 })}\n`);
  for await (const line of createInterface({ input: process.stdin })) {
    process.stdout.write(`${JSON.stringify(player.play(JSON.parse(line) as Job))}\n`);
  }
}

main(process.argv.slice(2)).catch(fail);
