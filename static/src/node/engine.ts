/**
 * Runs simulations for `quorumlab`, one at a time.
 * server/engine starts this process and enforces its limits.
 *
 * Each frame on standard input is a 32-bit little-endian length and that many bytes: first lab.wasm with its globals
 * exported, then Requests as a line of JSON, followed by one line of canonical JSON per input. Each gets one Reply on
 * standard output: a line of JSON with the length of its payload, and the payload.
 */

import { readSync, writeFileSync } from "node:fs";
import { Crash, Host, Refused } from "../core/host.ts";
import type { World } from "../core/recording.ts";
import { fail } from "./files.ts";

/** The longest time between replies, in which the parent cannot give the CPU to another run. */
const BATCH_MS = 50;

/** A smaller payload is written together with its reply, so that the parent wakes up only once. */
const JOINED_BYTES = 1 << 16;

const NOTHING = new Uint8Array();

interface Boot {
  readonly world: World;
  readonly seed: number;
  /** Types of the events that end a batch of ticks. */
  readonly pauseOn: readonly string[];
  /** The state of a checkpoint follows, in frames of which the last is empty. */
  readonly restore: boolean;
}

/** An empty request without inputs ends the simulation. */
interface Request {
  readonly boot?: Boot;
  readonly ticks?: number;
  /** Asks for the state of a checkpoint. */
  readonly save?: boolean;
}

interface Reply {
  readonly ticks?: number;
  readonly nowMicros?: number;
  readonly memoryBytes?: number;
  /** The new events, or the state. */
  readonly payload?: Uint8Array;
  /** The lab did not take the last input. */
  readonly rejected?: boolean;
  readonly refused?: string;
  readonly crash?: string;
}

class Simulation {
  readonly #host: Host;
  readonly #pauseOn: RegExp;
  /** Drained from the host, but not sent yet. */
  readonly #events: Uint8Array[] = [];

  /** With a checkpoint, it continues in the instance of `old` if it can. */
  constructor(module: WebAssembly.Module, { world, seed, pauseOn, restore }: Boot, old: Simulation | undefined) {
    // The parent hashes the events, and has those of the checkpoint.
    const checkpoint = restore ? { state: receiveState(), events: new Uint8Array() } : undefined;
    const spare = old === undefined ? undefined : old.#host;
    this.#host =
      checkpoint !== undefined && spare?.reuse(world, seed, checkpoint)
        ? spare
        : new Host(module, world, seed, false, undefined, checkpoint);
    this.#pauseOn = new RegExp(`"type":"(${pauseOn.join("|")})"`);
  }

  get position(): Reply {
    const { ticks, nowMicros, memoryBytes } = this.#host;
    return { ticks, nowMicros, memoryBytes };
  }

  handle({ ticks = 0, save }: Request, inputs: readonly string[]): Reply {
    let rejected = false;
    for (const input of inputs) {
      rejected = !this.#host.inputJson(input);
    }
    this.#run(ticks);
    return { ...this.position, rejected, payload: save ? this.#state() : this.takeEvents() };
  }

  /** Returns the events since the last call, without the one that reports a crash: the parent adds its own. */
  takeEvents(): Uint8Array {
    const lines = Buffer.concat([...this.#events.splice(0), this.#host.drain()]);
    return this.#host.crash === undefined ? lines : lines.subarray(0, lines.lastIndexOf("\n", -2) + 1);
  }

  /** The run continues without a checkpoint if there is no memory for one. */
  #state(): Uint8Array {
    try {
      return this.#host.state();
    } catch (error) {
      throw new Refused(String(error));
    }
  }

  /** Runs a batch of at least one and at most so many ticks, unless that is 0. */
  #run(ticks: number): void {
    const host = this.#host;
    const end = performance.now() + BATCH_MS;
    for (let left = ticks; left > 0; left--) {
      host.tick();
      if (left === 1 || performance.now() >= end) {
        return;
      }
      if (host.pendingBytes > 0) {
        const lines = Buffer.from(host.drain().buffer);
        this.#events.push(lines);
        if (this.#pauseOn.test(lines.toString("latin1"))) {
          return;
        }
      }
    }
  }
}

/** Exits when the parent closes the pipe. */
function read(length: number) {
  const bytes = Buffer.alloc(length);
  for (let at = 0; at < length;) {
    at += readSync(0, bytes, at, length - at, null) || process.exit(0);
  }
  return bytes;
}

const receive = () => read(read(4).readUInt32LE());

function receiveState(): Uint8Array {
  const frames: Buffer[] = [];
  for (let frame = receive(); frame.length > 0; frame = receive()) {
    frames.push(frame);
  }
  return Buffer.concat(frames);
}

function send({ payload = NOTHING, ...reply }: Reply): void {
  const head = Buffer.from(`${JSON.stringify({ ...reply, bytes: payload.length })}\n`);
  for (const part of payload.length < JOINED_BYTES ? [Buffer.concat([head, payload])] : [head, payload]) {
    writeFileSync(1, part);
  }
}

let simulation: Simulation | undefined;

function respond(module: WebAssembly.Module, request: Request, inputs: readonly string[]): Reply {
  try {
    if (request.boot !== undefined) {
      const old = simulation;
      simulation = undefined;
      simulation = new Simulation(module, request.boot, old);
    } else if (inputs.length === 0 && request.ticks === undefined && !request.save) {
      simulation = undefined;
      globalThis.gc?.(); // the parent is about to give this memory to other runs
    }
    return simulation?.handle(request, inputs) ?? {};
  } catch (error) {
    // Functions are validated when they first run. One that this Node.js cannot compile is not the run's fault.
    if (error instanceof Crash && !(error.cause instanceof WebAssembly.CompileError)) {
      return { ...simulation?.position, crash: error.text, payload: simulation?.takeEvents() ?? NOTHING };
    }
    if (error instanceof Refused) {
      return { refused: error.message };
    }
    throw error;
  }
}

try {
  const module = new WebAssembly.Module(receive());
  if (!WebAssembly.Module.exports(module).some(({ name }) => name === "tick")) {
    throw new TypeError("not a lab.wasm: it does not export tick");
  }
  // V8 reserves gigabytes of addresses for each memory. If a limit forbids that, the parent can still choose wazero.
  new WebAssembly.Memory({ initial: 1 });
  send({});
  for (;;) {
    const [request = "", ...inputs] = receive().toString().split("\n");
    send(respond(module, JSON.parse(request) as Request, inputs));
  }
} catch (error) {
  fail(error);
}
