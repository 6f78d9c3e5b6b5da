/**
 * Runs simulations for `quorumlab serve --engine node` and `quorumlab grader --engine node`, one at a time.
 * server/internal/nodehost starts this process and enforces its limits.
 *
 * Each message on standard input is a 32-bit little-endian length and that many bytes: first lab.wasm, then Requests
 * as JSON. Each gets one Reply, as a line of JSON on standard output.
 */

import { createHash } from "node:crypto";
import { readSync, writeFileSync } from "node:fs";
import { Crash, Host, Refused } from "../core/host.ts";
import type { World } from "../core/recording.ts";
import { fail } from "./files.ts";

/** The longest time between replies, in which the parent cannot give the CPU to another run. */
const BATCH_MS = 50;

interface Boot {
  readonly world: World;
  readonly seed: number;
  /** Types of the events to send back. */
  readonly keep: readonly string[];
  /** Those of them that end a batch of ticks. */
  readonly pauseOn: readonly string[];
}

/** An empty request ends the simulation. */
interface Request {
  readonly boot?: Boot;
  /** Canonical JSON. */
  readonly input?: string;
  readonly ticks?: number;
}

interface Reply {
  readonly ticks?: number;
  readonly events?: number;
  readonly sha256?: string;
  readonly nowMicros?: number;
  readonly memoryBytes?: number;
  readonly kept?: readonly string[];
  readonly refused?: string;
  readonly crash?: string;
}

class Simulation {
  readonly #host: Host;
  readonly #hash = createHash("sha256");
  readonly #keep: RegExp;
  readonly #pauseOn: readonly string[];
  readonly #kept: string[] = [];

  constructor(module: WebAssembly.Module, { world, seed, keep, pauseOn }: Boot) {
    this.#host = new Host(module, world, seed, false);
    this.#keep = new RegExp(`"type":"(${keep.join("|")})".*`, "g");
    this.#pauseOn = pauseOn;
  }

  get memoryBytes(): number {
    return this.#host.memoryBytes;
  }

  handle({ input, ticks = 0 }: Request): Reply {
    const host = this.#host;
    if (input !== undefined) {
      host.inputJson(input);
    }
    const end = performance.now() + BATCH_MS;
    for (let i = 0; !this.#collect() && i < ticks && (i === 0 || performance.now() < end); i++) {
      host.tick();
    }
    const { events, nowMicros, memoryBytes } = host;
    const sha256 = this.#hash.copy().digest("hex");
    return { ticks: host.ticks, events, sha256, nowMicros, memoryBytes, kept: this.#kept.splice(0) };
  }

  /** Hashes and filters the new events. Returns whether one of them ends the batch. */
  #collect(): boolean {
    if (this.#host.pendingBytes === 0) {
      return false;
    }
    const bytes = Buffer.from(this.#host.drain().buffer);
    this.#hash.update(bytes);
    const text = bytes.toString("latin1");
    let pause = false;
    for (let match = this.#keep.exec(text); match !== null; match = this.#keep.exec(text)) {
      this.#kept.push(bytes.toString("utf8", text.lastIndexOf("\n", match.index) + 1, this.#keep.lastIndex));
      pause ||= this.#pauseOn.includes(match[1] ?? "");
    }
    return pause;
  }
}

/** Exits when the parent closes the pipe. */
function read(length: number) {
  const bytes = Buffer.alloc(length);
  for (let at = 0; at < length; ) {
    at += readSync(0, bytes, at, length - at, null) || process.exit(0);
  }
  return bytes;
}

const receive = () => read(read(4).readUInt32LE());
const send = (reply: Reply) => writeFileSync(1, `${JSON.stringify(reply)}\n`);

let simulation: Simulation | undefined;

function respond(module: WebAssembly.Module, request: Request): Reply {
  try {
    if (request.boot !== undefined) {
      simulation = new Simulation(module, request.boot);
    } else if (request.input === undefined && request.ticks === undefined) {
      simulation = undefined;
      globalThis.gc?.(); // the parent is about to give this memory to other runs
    }
    return simulation?.handle(request) ?? {};
  } catch (error) {
    if (error instanceof Crash) {
      return { crash: error.text, memoryBytes: simulation?.memoryBytes ?? 0 };
    }
    if (error instanceof Refused) {
      return { refused: error.message };
    }
    throw error;
  }
}

try {
  const module = new WebAssembly.Module(receive());
  send({});
  for (;;) {
    send(respond(module, JSON.parse(receive().toString()) as Request));
  }
} catch (error) {
  fail(error);
}
