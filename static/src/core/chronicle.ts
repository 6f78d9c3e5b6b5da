/**
 * What a timeline shows of a run: for each member the stretches of what it
 * was, who led when, and the marks of what is worth going back to. It hears
 * every event once, in order, and keeps what it needs for a picture of any
 * width; it knows no DOM and no clock.
 */

import type { Event } from "./event.ts";
import { Explanations } from "./explanations.ts";
import { faultText, isRepair } from "./faults.ts";
import { definesSites } from "./sites.ts";

export type MarkKind = "election" | "leader" | "fault" | "repair" | "command" | "passed" | "failed" | "violation" | "verdict" | "crash";

/** An instant with a name. Text is a member, a command, a fault's line or a step's name, by its kind. */
export interface Mark {
  readonly t: number;
  readonly kind: MarkKind;
  readonly text: string;
  readonly term: number;
}

/** What a member was from an instant on, until its next stretch. */
export interface Stretch {
  readonly t: number;
  readonly what: "follower" | "candidate" | "leader" | "starting" | "down" | "paused";
  readonly term: number;
}

/** Who led from an instant on; "" is nobody. With separate clusters, it names the leader of each. */
export interface Reign {
  readonly t: number;
  readonly leader: string;
  readonly term: number;
}

/** A run in one line: who led, and for how long, from the first leader on. How a cluster finds that one is no outage. */
export interface Tale {
  readonly parts: readonly (Reign & { readonly micros: number })[];
  /** Of all the time in which nobody led. */
  readonly withoutMicros: number;
}

export function tell(reigns: readonly Reign[], end: number): Tale {
  const first = reigns.findIndex(({ leader }) => leader !== "");
  const shown = first < 0 ? [] : reigns.slice(first).filter(({ t }) => t < end);
  const parts = shown.map((reign, i) => ({ ...reign, micros: (shown[i + 1]?.t ?? end) - reign.t }));
  return { parts, withoutMicros: parts.reduce((sum, { leader, micros }) => sum + (leader === "" ? micros : 0), 0) };
}

/** More marks than this are no picture: commands are left out first, then elections. */
const MAX_MARKS = 5_000;
const MAX_STRETCHES = 20_000;

interface Life {
  state: string;
  role: string;
  term: number;
}

export class Chronicle {
  readonly marks: Mark[] = [];
  readonly lanes = new Map<string, Stretch[]>();
  readonly reigns: Reign[] = [];
  readonly explanations = new Explanations();
  private readonly lives = new Map<string, Life>();
  /** The members of each separate cluster. It is empty while there is only one. */
  private clusters: string[][] = [];
  /** Of the exercise's steps. */
  private readonly titles = new Map<string, string>();

  clear(): void {
    this.marks.length = 0;
    this.reigns.length = 0;
    this.lanes.clear();
    this.explanations.clear();
    this.lives.clear();
    this.clusters = [];
    this.titles.clear();
  }

  /** hear takes the next event of the run. */
  hear(event: Event): void {
    switch (event.type) {
      case "world":
        this.clear();
        event.members.forEach((name) => this.member(event.t, name, { state: "starting" }));
        break;
      case "member":
        this.member(event.t, event.member, event.state === "up" || event.state === "paused" ? { state: event.state } : { state: event.state, role: "follower" });
        break;
      case "role":
        this.member(event.t, event.member, { role: event.role, term: event.term ?? 0 });
        if (event.role === "leader" || event.role === "candidate") {
          this.mark(event.t, event.role === "leader" ? "leader" : "election", event.member, event.term ?? 0);
        }
        break;
      case "clusters":
        this.clusters = (event.members ?? []).map((cluster) => cluster.split(","));
        this.reign(event.t);
        break;
      case "fault":
        if (!definesSites(event.text)) {
          const text = faultText(event);
          this.mark(event.t, isRepair(text) ? "repair" : "fault", text);
        }
        break;
      case "command":
        this.mark(event.t, "command", event.text ?? "");
        break;
      case "exercise":
        event.steps?.forEach((step) => this.titles.set(step.id, step.title.replaceAll("`", "")));
        break;
      case "step":
        if (event.state === "passed" || event.state === "failed") {
          const id = event.step ?? "";
          this.mark(event.t, event.state, this.titles.get(id) ?? id);
        }
        break;
      case "violation":
        this.mark(event.t, "violation", event.text ?? "");
        break;
      case "verdict":
        this.mark(event.t, "verdict", event.passed === true ? "passed" : "");
        break;
      case "why":
        this.explanations.add(event);
        break;
      case "crash":
        this.mark(event.t, "crash", "");
        break;
    }
  }

  /** markBefore and markAfter are the neighbours of an instant among the marks. */
  markBefore(micros: number): Mark | null {
    for (let i = this.marks.length - 1; i >= 0; i--) {
      const mark = this.marks[i] as Mark;
      if (mark.t < micros) {
        return mark;
      }
    }
    return null;
  }

  markAfter(micros: number): Mark | null {
    return this.marks.find((mark) => mark.t > micros) ?? null;
  }

  private mark(t: number, kind: MarkKind, text: string, term = 0): void {
    if (this.marks.length >= MAX_MARKS && (kind === "command" || kind === "election")) {
      return;
    }
    this.marks.push({ t, kind, text, term });
  }

  private member(t: number, name: string, change: Partial<Life>): void {
    const life = { ...(this.lives.get(name) ?? { state: "starting", role: "follower", term: 0 }), ...change };
    this.lives.set(name, life);
    const lane = this.lanes.get(name) ?? [];
    this.lanes.set(name, lane);
    const what = whatOf(life);
    const last = lane[lane.length - 1];
    if (last === undefined || last.what !== what || (what === "leader" && last.term !== life.term)) {
      if (lane.length < MAX_STRETCHES) {
        lane.push({ t, what, term: life.term });
      }
    }
    this.reign(t);
  }

  private leaderAmong(names?: readonly string[]): Omit<Reign, "t"> {
    let leader = "";
    let term = 0;
    for (const [name, life] of this.lives) {
      if (life.role === "leader" && life.state === "up" && life.term >= term && (names?.includes(name) ?? true)) {
        [leader, term] = [name, life.term];
      }
    }
    return { leader, term };
  }

  private reign(t: number): void {
    const { leader: latest, term } = this.leaderAmong();
    const separate = this.clusters.map((names) => this.leaderAmong(names).leader).filter((name) => name !== "");
    const leader = separate.join(", ") || latest;
    const last = this.reigns[this.reigns.length - 1];
    if (last === undefined || last.leader !== leader || last.term !== term) {
      this.reigns.push({ t, leader, term });
    }
  }
}

function whatOf(life: Life): Stretch["what"] {
  if (life.state === "paused") {
    return "paused";
  }
  if (life.state !== "up") {
    return life.state === "starting" ? "starting" : "down";
  }
  return life.role === "leader" ? "leader" : life.role === "follower" ? "follower" : "candidate";
}
