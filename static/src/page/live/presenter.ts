/** Sends this page's run, and what the presenter does with it, to the followers. */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { randomId } from "../class/api.ts";
import { continues, type Told, toldOf } from "../class/told.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Lab } from "../lab.ts";
import { readJson, remove, write } from "../storage.ts";
import { walkShown } from "../walk/address.ts";
import { call, type Poll, type Presentation, type Scene, type Turn } from "./api.ts";
import { stopPresenting } from "./presenting.ts";
import { Stream } from "./stream.ts";

/** Followers cannot run ahead of what they are told, so passing time is reported this often. */
const HORIZON_MS = 100;
/** The time is stored this often. It also tells followers that the presenter is still there. */
const CHECKPOINT_MS = 4_000;
const RETRY_MS = 1_000;
const TIMEOUT_MS = 8_000;
/** In storage: the run that the previous page was presenting, so that a reload continues it. */
const LAST_RUN = "live.presented";

type LastRun = Told & { readonly start: string; readonly ticks: number };

const startOf = ({ lab, world, seed }: Recording): string => JSON.stringify([lab, world, seed]);

export class Presenter {
  readonly stream: Stream<Presentation>;
  readonly phase = signal<"presenting" | "ending" | "ended" | "elsewhere">("presenting");
  readonly problem = signal("");
  readonly poll = signal<Poll | undefined>(undefined);
  readonly turn = signal<Turn | undefined>(undefined);
  private readonly tab = randomId();
  private restored = false;
  private take = true;
  private sequence = 0;
  private sending = false;
  private lastAttempt = 0;
  private recordedTime = "";
  /** What the server has confirmed. count is null until it knows the run. */
  private sent = { run: "", generation: -1, count: null as number | null, time: "", scene: "", sceneAt: 0 };

  constructor(
    readonly lab: Lab,
    private readonly dock: Dock,
    readonly path: string,
    private readonly page: { readonly id: string; readonly title: string },
  ) {
    lab.runWhileHidden(true);
    // Browsers throttle the timers of a hidden tab, but not its messages from the Worker and the network.
    this.stream = new Stream(`${path}/stream.json?presenter&`, () => this.receive(), true);
    lab.onJournal(() => {
      if (document.hidden) {
        lab.catchUp();
      }
      void this.send();
    });
    setInterval(() => void this.send(), HORIZON_MS / 2);
    addEventListener("pagehide", () => this.rememberRun());
    this.stream.refused.subscribe((refused) => refused && this.finish("ended"));
  }

  private receive(): void {
    const state = this.stream.state.value;
    if (state?.ended) {
      this.finish("ended");
    } else if (state !== null && !this.restored) {
      this.restored = true;
      this.poll.value = state.scene.poll?.closed ? undefined : state.scene.poll;
      this.turn.value = state.scene.turn;
    }
    void this.send();
  }

  /** Pauses, and gives every follower a copy of the instant that is shown. */
  async startTurn(): Promise<void> {
    this.lab.pause();
    const { inputs, ticks } = await this.lab.recording();
    const tick = this.lab.live.value ? ticks : this.lab.runs.branchTick;
    this.turn.value = { id: randomId(), run: this.sent.run, tick, inputs: inputs.filter(([at]) => at <= tick).length };
  }

  async end(): Promise<void> {
    this.lab.pause();
    await this.lab.recording(); // the Worker has now reported its last tick
    this.phase.value = "ending";
  }

  private finish(phase: "ended" | "elsewhere"): void {
    this.phase.value = phase;
    this.problem.value = "";
    this.stream.stop();
    this.lab.runWhileHidden(false);
    stopPresenting();
  }

  private rememberRun(): void {
    const { journal } = this.lab;
    const recording = journal.recording();
    if (recording !== null && this.sent.generation === journal.generation && this.phase.value === "presenting") {
      const last = { ...toldOf(this.sent.run, 0, recording.inputs), start: startOf(recording), ticks: recording.ticks };
      write(LAST_RUN, JSON.stringify(last satisfies LastRun));
    }
  }

  private beginRun(recording: Recording): void {
    const last = readJson<LastRun>(LAST_RUN);
    remove(LAST_RUN);
    const same =
      last?.start === startOf(recording) && last.ticks <= recording.ticks && continues(last, recording.inputs);
    const { generation } = this.lab.journal;
    this.sent = { run: same ? last.run : randomId(), generation, count: null, time: "", scene: "", sceneAt: 0 };
    if (!same && !this.poll.value?.closed) {
      this.poll.value = undefined; // it was about another cluster
    }
  }

  private get scene(): Scene {
    const { lab } = this;
    return {
      page: this.page.id,
      playing: lab.playing.value,
      speed: lab.pace.speed.value,
      panel: walkShown.value || String(this.dock.shown.value),
      highlight: lab.spotlight.value?.members ?? [],
      poll: this.poll.value,
      turn: this.turn.value,
    };
  }

  /** Sends what has changed, with one request in flight at a time. */
  private async send(): Promise<void> {
    const { lab } = this;
    const end = this.phase.value === "ending";
    const urgent = end || lab.journal.length !== this.sent.count;
    const pause = this.problem.value !== "" ? RETRY_MS : urgent ? 0 : HORIZON_MS;
    const now = performance.now();
    const active = this.restored && (end || this.phase.value === "presenting");
    if (!active || this.sending || now - this.lastAttempt < pause || lab.arriving.value || lab.archive.value) {
      return;
    }
    const recording = lab.journal.recording();
    if (recording === null) {
      if (end) {
        await this.deliver({
          tab: this.tab,
          end,
          sequence: ++this.sequence,
          run: this.sent.run,
          ...this.lastPosition(),
        });
        this.finish("ended");
      }
      return;
    }
    if (this.sent.generation !== lab.journal.generation) {
      this.beginRun(recording);
    }
    const { sent, scene, tab, take } = this;
    const time = { tick: recording.ticks, look: lab.live.value ? 0 : Math.max(1, Math.round(lab.now)) };
    const current = { count: recording.inputs.length, time: JSON.stringify(time), scene: JSON.stringify(scene) };
    // Only updates with a scene are recorded, and the replay needs the instant at which a rewind came to rest.
    const rested = !scene.playing && current.time === sent.time && current.time !== this.recordedTime;
    const withScene = current.scene !== sent.scene || rested || now - sent.sceneAt >= CHECKPOINT_MS;
    if (!urgent && !withScene && current.time === sent.time) {
      return;
    }
    const from = sent.count ?? 0;
    const title = lab.state.exercise?.title ?? this.page.title;
    const update = {
      ...{ tab, take, end, sequence: ++this.sequence, run: sent.run, from, inputs: recording.inputs.slice(from) },
      ...time,
      ...(sent.count === null && { title, begun: { ...recording, inputs: [], ticks: 0 } }),
      ...(withScene && { scene }),
    };
    this.lastAttempt = now;
    if (await this.deliver(update)) {
      this.sent = { ...sent, ...current, ...(withScene && { sceneAt: now }) };
      this.recordedTime = withScene ? current.time : this.recordedTime;
      if (end) {
        this.finish("ended");
      }
      void this.send();
    }
  }

  /** Where the followers are. They stay there while a confidential run is shown. */
  private lastPosition(): object {
    return { from: this.sent.count ?? 0, inputs: [], ...JSON.parse(this.sent.time || "{}") };
  }

  private async deliver(update: unknown): Promise<boolean> {
    this.sending = true;
    const { status, body, problem } = await call<{ restart?: true }>(`${this.path}/update.json`, update, TIMEOUT_MS);
    this.sending = false;
    this.problem.value = problem;
    if (status === 409 || status === 410) {
      this.finish(status === 409 ? "elsewhere" : "ended");
    } else if (body?.restart) {
      this.sent.generation = -1;
    } else if (body !== null) {
      this.take = false;
      return true;
    }
    return false;
  }
}
