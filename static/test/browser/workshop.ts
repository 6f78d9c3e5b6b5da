/** A real workshop server, and the steps that instructors and learners take in a browser. */

import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Page } from "playwright-core";
import { waitUntil } from "./programs.ts";
import type { Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;

export const KILL_THE_LEADER = [
  "lab kill leader",
  "lab until 'leader and leader != first.leader'",
  "etcdctl put name Jane",
] as const;

/** A test, or anything else that cleans up when it ends. */
export interface Scope {
  after(cleanUp: () => unknown): void;
}

export class WorkshopServer {
  /** A temporary directory for the test's files. */
  readonly dir = mkdtempSync(join(tmpdir(), "workshop-"));
  readonly data = join(this.dir, "C# course");
  log: { msg: string; url?: string; open?: string; lab?: string; reference?: string; reason?: string }[] = [];
  port = "0";
  /** Additional environment variables of the server. */
  env: Record<string, string> = {};
  /** Node starts and grades in less than half the time of wazero, with the same results. */
  engine: "node" | "wazero" = "node";
  private process: ChildProcess | undefined;

  constructor(t: Scope) {
    t.after(async () => {
      await this.kill();
      rmSync(this.dir, { recursive: true, force: true });
    });
  }

  /** An insecure origin, as in a classroom. The browser resolves it to the loopback address. */
  get url(): string {
    return `http://room.test:${this.port}`;
  }

  /** Starts the server. A restart uses the same port. */
  async start(...flags: string[]): Promise<void> {
    const args = ["serve", "--addr", `127.0.0.1:${this.port}`, "--data", this.data, "--engine", this.engine, ...flags];
    const child = spawn(QUORUMLAB_BIN, args, {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, ...this.env },
    });
    this.process = child;
    this.log = [];
    createInterface(child.stdout).on("line", (line) => this.log.push(JSON.parse(line)));
    this.port = new URL((await this.logged("listening"))?.url ?? "").port;
  }

  /** Waits for a log entry. */
  async logged(message: string) {
    const find = () => this.log.find(({ msg }) => msg === message);
    await waitUntil(`the log entry "${message}"`, () => {
      assert.equal(this.process?.exitCode, null, "the server exited");
      return find();
    });
    return find();
  }

  async setupLink(): Promise<string> {
    return (await this.logged("set-up"))?.open?.replace("127.0.0.1", "room.test") ?? "";
  }

  /** Runs a `quorumlab class` command on the data directory, and returns its output. */
  admin(...args: string[]): string {
    return execFileSync(QUORUMLAB_BIN, ["class", "--data", this.data, ...args], { stdio: "pipe", encoding: "utf8" });
  }

  /** Stops the server, by default without letting it clean up. */
  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    if (this.process?.kill(signal)) {
      await once(this.process, "close");
    }
  }
}

/** What Chromium logs when a test kills the server. The error depends on how far the request had come. */
export const SERVER_KILLED = [
  "ERR_CONNECTION_",
  "ERR_SOCKET_NOT_CONNECTED",
  "ERR_EMPTY_RESPONSE",
  "ERR_CONTENT_LENGTH_MISMATCH",
  "ERR_INCOMPLETE_CHUNKED_ENCODING",
];

/** Drops the expected complaints, and Chromium's notice that it ignores a header over plain HTTP. */
export function ignoreComplaints(visit: Visit, ...expected: string[]): void {
  const ignored = ["Cross-Origin-Opener-Policy header has been ignored", ...expected];
  visit.complaints = visit.complaints.filter((text) => !ignored.some((part) => text.includes(part)));
}

/** Sets up the first instructor, creates a workshop with the chosen items, and returns its code. */
export async function createWorkshop(
  page: Page,
  server: WorkshopServer,
  choice = '[value="kill-the-leader"]',
  { sealed = false } = {},
): Promise<string> {
  await page.goto(await server.setupLink());
  await page.getByLabel("Password").fill("correct horse");
  await page.getByRole("button", { name: "Save and sign in" }).click();
  await page.getByRole("link", { name: "New workshop" }).click();
  await page.getByLabel("Name", { exact: true }).fill("etcd, Tuesday");
  await page.locator(choice).first().waitFor();
  for (const box of await page.locator(choice).all()) {
    await box.check();
  }
  if (!sealed) {
    await page.getByText("Dates, grading and exam settings").click();
    await page.getByLabel("Sealed").uncheck();
  }
  await page.getByRole("button", { name: "Create workshop" }).click();
  const code = await page.locator(".room-code").innerText();
  if (choice.includes("exam") && !sealed) {
    await openExam(page, page.url());
  }
  return code;
}

/** Opens a draft exam now, and returns to the board. */
export async function openExam(staff: Page, board: string): Promise<void> {
  await staff.goto(`${board}/exam`);
  await staff.getByRole("link", { name: "Open the exam…" }).click();
  await staff.getByRole("button", { name: "Open the exam" }).click();
  await staff.getByText("Learners can start.").waitFor();
  await staff.goto(board);
}

/** Admits everyone whom the board, which must be open, lists as waiting. */
export async function admitRoom(staff: Page): Promise<void> {
  await staff.reload();
  await staff.getByRole("button", { name: /^Admit all/ }).click();
  await staff.getByText("Your change was saved.").waitFor();
}

/** Returns the learner's personal link. */
export async function joinWorkshop(page: Page, base: string, code: string, name: string, id = ""): Promise<string> {
  await page.goto(`${base}/join`);
  await page.getByLabel("Code").fill(code);
  await page.getByLabel("Your name").fill(name);
  await page.getByRole("button", { name: "Join" }).click();
  if (id !== "") {
    await page.getByLabel("Email address or student ID").fill(id);
    await page.getByRole("button", { name: "Join" }).click();
  }
  return page.getByLabel("Your personal link").inputValue();
}

/** Opens an exercise from the learner's list, which starts it. */
export async function startExercise(page: Page, id: string): Promise<void> {
  await page.locator(`a[href*="/exercises/${id}/"]`).click();
  await page.locator("#goals .steps").waitFor();
}

/** Types each line at an empty prompt, and waits until the terminal has taken it. */
export async function typeLines(page: Page, ...lines: string[]): Promise<void> {
  const screen = async () => (await page.locator(".xterm-rows > div").allTextContents()).join("\n").trimEnd();
  const atPrompt = async () => /(^|\n)(\S+ ?)?[$>#]$/.test(await screen());
  for (const line of lines) {
    await waitUntil(`a prompt for ${line}`, async () => (await page.locator(".overlay").count()) === 0 && atPrompt());
    await page.locator(".xterm-helper-textarea").focus();
    await page.keyboard.insertText(line);
    await waitUntil(`the echo of ${line}`, async () => !(await atPrompt()));
    await page.keyboard.press("Enter");
  }
}

/** Returns the server's copy of the learner's current run. */
export function savedRun(
  page: Page,
  id: string,
): Promise<{ lab: string; seed: number; inputs: unknown[] } | undefined> {
  return page.evaluate(async (path) => {
    const response = await fetch(path);
    return response.status === 200 ? (await response.json()).recording : undefined;
  }, `/api/v1/class/work/${id}`);
}

/** Waits until the run is submitted, and returns to the learner's list. */
export async function submitted(page: Page, base: string): Promise<void> {
  await page
    .getByText(/Submitted, waiting for verification|verified: /)
    .first()
    .waitFor();
  await page.goto(`${base}/my/`);
}

/** Waits until the learner's list shows this many verified exercises. */
export function verified(page: Page, count = 1): Promise<void> {
  const grades = page.getByText("passed and verified");
  return grades.nth(count - 1).waitFor({ timeout: 240_000 }); // the server may have to compile the lab first
}

/** Returns the solution of the learner's variant. The workshop server withholds it. */
export async function examSolution(page: Page, task: string): Promise<string[]> {
  const { exercises } = JSON.parse((await page.locator("#lab-config").textContent()) ?? "");
  const file = exercises.find(({ id }: { id: string }) => id === task).variants;
  const own = await page.evaluate(async (url) => (await fetch(url)).json(), `/api/v1/class/exercises/${task}`);
  assert.equal(own.solution, undefined);
  const variants: { sha256: string; solution: string }[] = JSON.parse(readFileSync(`dist/site${file}`, "utf8"));
  return (variants.find(({ sha256 }) => sha256 === own.sha256)?.solution ?? "").trim().split("\n");
}
