/** Replays what a presenter did with a recorded run: pauses, rewinds, highlights, the speed and the panel. */

import { signal } from "@preact/signals";
import { TICK_MICROS } from "../../core/recording.ts";
import type { Lab } from "../lab.ts";
import { live as text } from "../strings/live.ts";
import type { Cue } from "./api.ts";

/** A recording has no sound, so a longer pause would show nothing new. */
const MAX_PAUSE_MS = 8_000;

/** Plays from one instant to another, in microseconds, and then waits for `pauseMs` of real time. */
interface Shot {
  readonly from: number;
  readonly to: number;
  readonly pauseMs: number;
  readonly cue: Cue | undefined;
}

/** The first shot leads to the first cue and the last one to the end, so a run without cues plays straight through. */
function shotsOf(cues: readonly Cue[], end: number, lastTick: number): Shot[] {
  // The clock is slightly ahead of the ticks, so count back from the end. The end itself is live, and cannot be replayed.
  const headOf = ({ tick }: Cue): number => end - Math.max(1, (lastTick - tick) * TICK_MICROS);
  const shownBy = (cue: Cue): number => Math.min(cue.look || Infinity, headOf(cue));
  const shots = cues.map((cue, i): Shot => {
    const [from, next] = [shownBy(cue), cues[i + 1] ?? cue];
    if (!cue.playing) {
      return { from, to: from, pauseMs: next.ms - cue.ms, cue };
    }
    return { from, to: Math.max(from, next.tick > cue.tick ? headOf(next) : shownBy(next)), pauseMs: 0, cue };
  });
  const [first, last] = [cues[0], cues.at(-1)];
  return [
    { from: 0, to: first ? headOf(first) : 0, pauseMs: 0, cue: undefined },
    ...shots,
    { from: last ? headOf(last) : 0, to: Infinity, pauseMs: 0, cue: last },
  ];
}

export class Director {
  /** The original length of the pause that is being replayed, in milliseconds, or 0. */
  readonly pauseMs = signal(0);
  private cues: readonly Cue[] = [];
  private shots: readonly Shot[] = [];
  /** The current shot, or -1 if it has to be found from the instant on the screen. */
  private index = -1;
  private waitedMs = 0;
  /** Only changes are applied, so that the viewer can choose another speed or panel in between. */
  private applied: Cue | undefined;

  constructor(
    private readonly lab: Lab,
    private readonly showPanel: (name: string) => void,
  ) {
    lab.onReset(() => this.release());
    lab.onFrame((_, elapsedMs) => this.direct(elapsedMs));
  }

  /** Sets the cues of the run that is being opened. */
  load(cues: readonly Cue[]): void {
    this.cues = cues;
    this.applied = undefined;
    this.release();
  }

  skipPause(): void {
    this.waitedMs = Infinity;
    this.lab.play();
  }

  private release(): void {
    this.index = -1;
    this.pauseMs.value = 0;
    this.lab.pace.stopAt = Infinity;
  }

  private direct(elapsedMs: number): void {
    const { lab } = this;
    const ownBranch = lab.runs.shown.value.id !== 1;
    if (lab.live.value || lab.arriving.value || ownBranch || lab.spotlight.value?.evidence) {
      return;
    }
    const shot = this.shots[this.index];
    if (shot === undefined) {
      this.shots = shotsOf(this.cues, lab.playhead.now, lab.journal.ticks);
      const showing = this.shots.findIndex(({ from, to }) => from <= lab.now && lab.now <= to);
      this.enter(showing >= 0 ? showing : this.shots.findLastIndex(({ from }) => from <= lab.now));
    } else if (lab.playing.value && lab.now >= shot.to) {
      this.waitedMs += elapsedMs;
      if (this.waitedMs >= Math.min(shot.pauseMs, MAX_PAUSE_MS)) {
        this.advance();
      }
    }
  }

  private advance(): void {
    const { lab } = this;
    const next = this.index + 1;
    const from = this.shots[next]?.from ?? lab.now;
    if (from !== lab.now && lab.turnTo(from)) {
      lab.play();
    }
    this.enter(next);
  }

  private enter(index: number): void {
    const { lab, applied } = this;
    const { to = Infinity, pauseMs = 0, cue } = this.shots[index] ?? {};
    this.index = index;
    this.waitedMs = 0;
    this.pauseMs.value = pauseMs;
    this.applied = cue;
    lab.pace.stopAt = to;
    if (cue !== undefined && cue.speed !== (applied?.speed ?? 1)) {
      lab.pace.setSpeed(cue.speed);
    }
    if (cue !== undefined && cue.panel !== applied?.panel) {
      this.showPanel(cue.panel);
    }
    const members = cue?.highlight ?? [];
    if (members.join() !== (applied?.highlight ?? []).join()) {
      lab.spotlight.value =
        members.length === 0 ? null : { members, messages: [], text: text.highlighted(members.join(", ")) };
    }
  }
}
