/**
 * Prints the speed of a lab as a ratio of a baseline lab's speed, in V8:
 *
 *   node compare.js LAB.WASM BASELINE.WASM[.br]
 *
 * The two labs run the same workload in alternating slices of a few milliseconds, so a change in the machine's speed
 * affects both alike. Each ratio is the median of five rounds, after two in which V8 optimizes the modules.
 */

import { readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { Host } from "../core/host.ts";
import type { World } from "../core/recording.ts";
import { fail } from "./files.ts";

interface Workload {
  readonly name: string;
  readonly world: World;
  /** Measured until it exits. Without a command, the cluster idles for IDLE_TICKS. */
  readonly command?: string;
}

const WORKLOADS: readonly Workload[] = [
  { name: "3 members, idle", world: { members: 3 } },
  { name: "7 members, idle", world: { members: 7 } },
  { name: "1 control plane node, idle", world: { members: 1, topology: "kubeadm" } },
  { name: "3 control plane nodes, idle", world: { members: 3, topology: "stacked" } },
  { name: "writes, 1 client", world: { members: 3 }, command: "lab load --clients 1 --writes 1000" },
  { name: "writes, 64 clients", world: { members: 3 }, command: "lab load --clients 64 --writes 6400" },
];

const BOOT_TICKS = 1000;
const IDLE_TICKS = 6000;
const SLICE_MS = 20;
const WARMUP_ROUNDS = 2;
const ROUNDS = 5;

/** One lab running one workload. */
class Trial {
  elapsedMs = 0;
  done = false;
  readonly #host: Host;
  readonly #idle: boolean;

  constructor(module: WebAssembly.Module, { world, command }: Workload, seed: number) {
    this.#host = new Host(module, world, seed, false);
    this.#idle = command === undefined;
    while (this.#host.ticks < BOOT_TICKS) {
      this.#host.tick();
    }
    this.#host.discard();
    if (command !== undefined) {
      this.#host.input({ type: "line", session: 1, text: command });
    }
  }

  runSlice(): void {
    const start = performance.now();
    while (!this.done && performance.now() - start < SLICE_MS) {
      for (let i = 0; i < 10; i++) {
        this.#host.tick();
      }
      const events = Buffer.from(this.#host.drain());
      this.done = this.#idle ? this.#host.ticks >= BOOT_TICKS + IDLE_TICKS : events.includes('"type":"exit"');
    }
    this.elapsedMs += performance.now() - start;
  }
}

function speedRatio(lab: WebAssembly.Module, baseline: WebAssembly.Module, workload: Workload): number {
  const ratios = Array.from({ length: WARMUP_ROUNDS + ROUNDS }, (_, seed) => {
    const [ours, theirs] = [new Trial(lab, workload, seed), new Trial(baseline, workload, seed)];
    while (!ours.done || !theirs.done) {
      ours.runSlice();
      theirs.runSlice();
    }
    return theirs.elapsedMs / ours.elapsedMs;
  });
  return ratios.slice(WARMUP_ROUNDS).sort((a, b) => a - b)[Math.floor(ROUNDS / 2)] ?? Number.NaN;
}

function compile(path: string): WebAssembly.Module {
  const bytes = readFileSync(path);
  return new WebAssembly.Module(path.endsWith(".br") ? brotliDecompressSync(bytes) : bytes);
}

function main([labPath, baselinePath]: string[]): void {
  if (labPath === undefined || baselinePath === undefined) {
    throw new Error("usage: node compare.js LAB.WASM BASELINE.WASM[.br]");
  }
  const [lab, baseline] = [compile(labPath), compile(baselinePath)];
  const print = (name: string, ratio: number) => process.stdout.write(`  ${name.padEnd(30)}${ratio.toFixed(2)}\n`);
  process.stdout.write(`Speed of ${labPath} relative to ${baselinePath} (higher is faster):\n`);
  let product = 1;
  for (const workload of WORKLOADS) {
    const ratio = speedRatio(lab, baseline, workload);
    print(workload.name, ratio);
    product *= ratio;
  }
  print("geometric mean", product ** (1 / WORKLOADS.length));
}

try {
  main(process.argv.slice(2));
} catch (error) {
  fail(error);
}
