/**
 * The Worker: it fetches lab.wasm, runs one world at a time and answers the
 * page (core/protocol.ts). All of it is synchronous but the download and the
 * storage of checkpoints.
 */

import { isConfidential } from "../core/confidential.ts";
import { OtherLab } from "../core/host.ts";
import type { LabSource, Reply, Request, StartRequest } from "../core/protocol.ts";
import { checkRecording, type Input } from "../core/recording.ts";
import { Checkpointed } from "./checkpoints/checkpointed.ts";
import { type Found, findCheckpoint } from "./checkpoints/find.ts";
import { answerGzip, COMPRESSOR, gzipInWorker } from "./checkpoints/gzip.ts";
import { browserStore, watchErasure } from "./checkpoints/store.ts";
import { type Image, Images } from "./images.ts";
import { labModule } from "./module.ts";
import { answerPrepare, PREPARER, Preparer } from "./preparation/preparer.ts";
import { begin, forward, optionsOf } from "./requests.ts";
import type { Session } from "./session.ts";

/** What this file uses of its global scope; the page's types know no Worker's. */
const scope = globalThis as unknown as {
  readonly name: string;
  postMessage(reply: Reply): void;
  onmessage: ((message: MessageEvent) => void) | null;
};

/** Storage that does not answer must not stop a run from opening. */
const FIND_TIMEOUT_MS = 10_000;

let running: Checkpointed | undefined;
let session: Session | undefined;
/** Requests that arrive while a checkpoint is being read. They are meant for the run that it starts. */
let deferred: Request[] | undefined;
/** Counts starts: a download that ends after another start is of no use. */
let starts = 0;
let hidden = false;
const images = new Images();
const preparer = new Preparer();
/** The lab of the latest run. */
let latest: { readonly sha256: string; readonly module: WebAssembly.Module } | undefined;
/** Inputs that came while lab.wasm was on its way. */
let waiting: Input[] = [];

const clock = () => performance.now();
const post = (reply: Reply) => scope.postMessage(reply);

// setTimeout(0) is held back to 4 ms when nested; a message to oneself is not.
const soon = new MessageChannel();
let timer: ReturnType<typeof setTimeout> | undefined;
let posted = false;
soon.port1.onmessage = () => {
  posted = false;
  slice();
};

function slice(): void {
  running?.slice();
  schedule();
}

function schedule(): void {
  clearTimeout(timer);
  const wait = session?.wait();
  if (wait === undefined || posted) {
    return;
  }
  if (wait > 0) {
    timer = setTimeout(slice, wait);
    return;
  }
  posted = true;
  soon.port2.postMessage(null);
}

/** The hash of the lab that was requested last. */
let wanted = "";

function load(lab: LabSource): Promise<WebAssembly.Module> {
  wanted = lab.sha256;
  return labModule(lab, (loaded, encoding) => {
    // A page loads the current lab before it knows that its run needs an earlier one. Progress of that download
    // would put a running page back into the loading state, for good.
    if (lab.sha256 !== wanted || session !== undefined) {
      return;
    }
    post({ type: "progress", loaded, total: lab.bytes, encoding });
    images.came(loaded / lab.bytes);
  });
}

async function start(request: StartRequest): Promise<void> {
  const turn = ++starts;
  running?.close();
  running = session = undefined;
  waiting = [];
  if (request.recording !== undefined && checkRecording(request.recording).lab !== request.lab.sha256) {
    throw new OtherLab(request.recording.lab, request.lab.sha256);
  }
  images.want(request.image);
  const finding = find(request);
  const [module, exercise] = await Promise.all([request.module ?? load(request.lab), exerciseInput(request)]);
  const image = await images.wanted();
  if (turn !== starts) {
    return;
  }
  const held: Request[] = [];
  deferred = held;
  try {
    boot(request, module, exercise, image, await finding);
  } finally {
    deferred = undefined;
    queueMicrotask(() => held.forEach(receive)); // after a failure has been reported
  }
}

/** Leaves out the blocks of a lesson that have been prepared. */
function shortened(request: StartRequest): StartRequest {
  const { recording, blocks } = request;
  if (recording === undefined || blocks === undefined) {
    return request;
  }
  const route = preparer.shorten({ recording, blocks });
  return { ...request, ...route, untilTick: route.recording.ticks };
}

function find({ recording, untilTick = Infinity }: StartRequest): Promise<Found | undefined> | undefined {
  if (isConfidential(recording?.inputs ?? [])) {
    return undefined;
  }
  return (
    recording &&
    Promise.race([
      findCheckpoint(browserStore, { ...recording, ticks: Math.min(recording.ticks, untilTick) }).catch(() => undefined),
      new Promise<undefined>((resolve) => setTimeout(resolve, FIND_TIMEOUT_MS)),
    ])
  );
}

function boot(request: StartRequest, module: WebAssembly.Module, exercise: Input | undefined, image?: Image, found?: Found): void {
  const options = { ...optionsOf(request), module, post, clock };
  const transient = request.transient || isConfidential(request.recording?.inputs ?? []);
  const storage = transient ? undefined : { store: browserStore, gzip: gzipInWorker };
  latest = { sha256: request.lab.sha256, module };
  running = new Checkpointed(options, { storage, image, found });
  session = running.session;
  begin(session, request, exercise, hidden);
  waiting.forEach((input) => session?.input(input));
  waiting = [];
}

/** exerciseInput is what enters at tick 0; a recording has it among its inputs. */
async function exerciseInput(request: StartRequest): Promise<Input | undefined> {
  const { exercise } = request;
  if (exercise === undefined || request.recording !== undefined) {
    return undefined;
  }
  const input = { type: "exercise", id: exercise.id, sha256: exercise.sha256 } as const;
  const mode = exercise.exam === true && { exam: true };
  if ("spec" in exercise) {
    return { ...input, spec: exercise.spec, ...mode };
  }
  const response = await fetch(exercise.url);
  if (!response.ok) {
    throw new Error(`the exercise could not be fetched: the server returned ${response.status} ${response.statusText}`);
  }
  return { ...input, spec: await response.json(), ...mode };
}

/** answer meets a request that needs no download. */
function answer(request: Exclude<Request, StartRequest>): void {
  if (request.type === "load") {
    images.want(request.image);
    return void load(request.lab).catch(() => undefined); // the start that follows asks again, and tells
  }
  if (request.type === "checkpoint") {
    void running?.save();
    return;
  }
  if (request.type === "prepare") {
    if (latest !== undefined && request.route?.recording.lab === latest.sha256) {
      preparer.start(latest.module, request.route);
    } else {
      preparer.stop();
    }
    return;
  }
  if (request.type === "visibility") {
    hidden = request.hidden;
    if (hidden) {
      running?.hide();
    }
  }
  if (session !== undefined) {
    forward(session, request);
  } else if (request.type === "input") {
    waiting.push(request.input);
  }
}

async function receive(request: Request): Promise<void> {
  if (deferred !== undefined) {
    deferred.push(request);
    return;
  }
  try {
    if (request.type === "start") {
      await start(shortened(request));
    } else {
      answer(request);
    }
  } catch (error) {
    post({ type: "failed", during: request.type, text: error instanceof Error ? error.message : String(error) });
  }
  schedule();
}

if (scope.name === COMPRESSOR) {
  scope.onmessage = answerGzip;
} else if (scope.name === PREPARER) {
  scope.onmessage = answerPrepare;
} else {
  scope.onmessage = ({ data }) => receive(data);
  watchErasure();
}
