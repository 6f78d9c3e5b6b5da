/** The modules that tests run: the lab that was built, and the probe. */

import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { exportGlobals } from "../src/core/globals.ts";
import type { Result } from "../src/core/host.ts";
import { writeRecording, type Recording } from "../src/core/recording.ts";
import { releasedWasm } from "./releases.ts";

export interface Lab {
  readonly path: string;
  readonly module: WebAssembly.Module;
  readonly sha256: string;
}

function realLabPath(): string {
  const path = process.env["QUORUMLAB_LAB"];
  if (path === undefined) {
    throw new Error("QUORUMLAB_LAB names no lab.wasm: run this by static/test/run.mjs");
  }
  return path;
}

/** realLab is the lab.wasm that QUORUMLAB_LAB names. */
export function realLab(): Lab {
  current ??= load(realLabPath());
  return current;
}

let current: Lab | undefined;
const restorable = new Map<string, WebAssembly.Module>();

/** Returns the current lab or a released one, compiled once per process. It supports checkpoints. */
export function labByHash(sha256: string): WebAssembly.Module {
  const read = () => {
    const wasm = readFileSync(realLabPath());
    return sha256Of(wasm) === sha256 ? wasm : releasedWasm(sha256);
  };
  const module = restorable.get(sha256) ?? new WebAssembly.Module(exportGlobals(read()));
  restorable.set(sha256, module);
  return module;
}

/** probe is wasm/testdata/probe, which `make lab` builds. */
export function readProbe(): Lab {
  return load("dist/probe.wasm");
}

function load(path: string): Lab {
  const wasm = readFileSync(path);
  return { path, module: new WebAssembly.Module(wasm), sha256: sha256Of(wasm) };
}

function sha256Of(wasm: Uint8Array): string {
  return createHash("sha256").update(wasm).digest("hex");
}

/** wazero replays recordings by `quorumlab replay` and gives what it prints for each. */
export async function wazero(lab: Lab, ...recordings: Recording[]): Promise<Result[]> {
  const folder = mkdtempSync(join(tmpdir(), "recording-"));
  try {
    const paths = recordings.map((recording, i) => {
      writeFileSync(join(folder, `${i}.json`), writeRecording(recording));
      return join(folder, `${i}.json`);
    });
    const { stdout } = await run(process.env["QUORUMLAB_BIN"] ?? "dist/quorumlab", ["--lab", lab.path, "replay", "--engine", "wazero", ...paths]);
    return stdout.trimEnd().split("\n").map((line) => JSON.parse(line) as Result);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const run = promisify(execFile);
