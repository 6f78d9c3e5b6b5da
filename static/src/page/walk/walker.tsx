/**
 * Shows a walkthrough, one step at a time. A step is evidence in `lab.spotlight`, so whatever leaves evidence for the
 * present, such as typing or Run, also ends the walkthrough.
 */

import { effect } from "@preact/signals";
import { render } from "preact";
import { involved, type Step } from "../../core/walk/step.ts";
import { idOf, type Topic, topicsOf } from "../../core/walk/topics.ts";
import { stepsOf } from "../../core/walk/walk.ts";
import { element, tell } from "../course/dialog.ts";
import type { Lab } from "../lab.ts";
import { loaded } from "../runs/loaded.ts";
import type { Spotlight } from "../runs/view.ts";
import type { Stage } from "../stage/stage.ts";
import { text } from "../strings/walk.ts";
import { showTab } from "../tabs.ts";
import { readAddress, walkPresented, walkShown, writeAddress } from "./address.ts";
import { chooseTopic } from "./chooser.tsx";
import { Overlay } from "./overlay.ts";
import { Panel } from "./panel.tsx";

export interface Surroundings {
  readonly lab: Lab;
  readonly stage: Stage;
  /** The diagram and the dock. */
  readonly area: HTMLElement;
  focusTerminal(): void;
}

interface Walk {
  readonly topic: Topic;
  readonly until: number;
  readonly steps: readonly Step[];
  /** Time was running when it began. */
  readonly resume: boolean;
  readonly presented: boolean;
  at: number;
}

export class Walker {
  private readonly lab: Lab;
  private readonly panel = element("section", "walk");
  private readonly overlay: Overlay;
  private walk: Walk | null = null;
  private spotlight: Spotlight | null = null;
  private turning = false;
  private choosing = false;
  /** The presenter's step, until this page's simulation has come far enough to show it. */
  private awaited = "";

  constructor(
    private readonly around: Surroundings,
    private readonly withheld: () => boolean,
  ) {
    const { lab, stage } = around;
    this.lab = lab;
    this.overlay = new Overlay(stage);
    this.panel.setAttribute("aria-label", text.region);
    addEventListener("keydown", (event) => this.onKey(event), true);
    lab.onFrame(() => this.onFrame());
    lab.onReset(() => this.onReset());
    effect(() => {
      const [replaced, playing] = [lab.spotlight.value !== this.spotlight, lab.playing.value];
      if ((lab.arriving.value || !lab.explains || replaced || playing) && !this.turning) {
        this.close();
      }
    });
  }

  async choose(): Promise<void> {
    if (this.choosing) {
      return;
    }
    this.choosing = true;
    const unchanged = await this.whenComplete();
    const topic = unchanged() ? await chooseTopic(this.topicsUntil(this.head)) : undefined;
    this.choosing = false;
    if (topic !== undefined && unchanged()) {
      this.start(topic);
    }
  }

  /** Shows the last election that was won by an instant. */
  async showElection(micros: number): Promise<void> {
    if ((await this.whenComplete())()) {
      this.start(this.topicsUntil(micros).find(({ kind }) => kind === "election"));
    }
  }

  /** Goes to the presenter's step, or leaves their walkthrough when they have. */
  async follow(): Promise<void> {
    this.awaited = "";
    if (walkPresented.peek() !== "") {
      await this.lab.historyComplete();
      this.awaited = walkPresented.peek();
    } else if (this.walk?.presented) {
      this.done();
    }
  }

  /** Leaves out the topics of a hidden setup, which cannot be rewound to. */
  private topicsUntil(micros: number): Topic[] {
    return topicsOf(this.lab.history, micros).filter(({ t }) => t >= this.lab.begin);
  }

  /** The latest instant that can be rewound to. */
  private get head(): number {
    return Math.floor(this.lab.playhead.now) - 1;
  }

  /** Waits for all events of the run. The result reports whether that run is still shown, and may be explained. */
  private async whenComplete(): Promise<() => boolean> {
    const { lab } = this;
    await loaded(lab);
    const { generation } = lab.journal;
    await lab.historyComplete();
    return () => lab.journal.generation === generation && !lab.arriving.value && !this.withheld();
  }

  private start(topic: Topic | undefined): void {
    if (this.begin(topic, this.head, false)) {
      this.go(0);
      this.panel.querySelector<HTMLElement>(".walk-next")?.focus();
    } else {
      void tell(text.region, text.gone);
    }
  }

  private begin(topic: Topic | undefined, until: number, presented: boolean): boolean {
    const { lab } = this;
    const steps = topic === undefined ? [] : stepsOf(lab.history, topic, until);
    if (topic === undefined || steps.length === 0) {
      return false;
    }
    const resume = (lab.live.value && lab.playing.value) || lab.spotlight.value?.resume === true;
    this.walk = { topic, until, steps, resume, presented, at: 0 };
    showTab("lab");
    this.around.area.classList.add("is-walking");
    this.around.area.querySelector(".stage-box")?.after(this.panel);
    return true;
  }

  private go(at: number): void {
    const { lab, walk } = this;
    const step = walk?.steps[at];
    if (walk === null || step === undefined) {
      return;
    }
    walk.at = at;
    const t = step.t ?? lab.history.at(step.place).t;
    this.turning = true;
    const turned = lab.turnTo(t, step.place + 1);
    if (turned) {
      this.spotlight = {
        members: involved(step),
        messages: [],
        text: "",
        evidence: { at: t, panel: null },
        resume: walk.resume,
      };
      lab.spotlight.value = this.spotlight;
    }
    this.turning = false;
    if (!turned) {
      this.close();
      return;
    }
    this.overlay.show(step);
    walkShown.value = writeAddress({ topic: idOf(walk.topic), until: walk.until, step: at });
    render(<Panel {...walk} state={lab.state} go={(to) => this.go(to)} done={() => this.done()} />, this.panel);
  }

  /** Returns to the present. */
  private done(): void {
    const { activeElement } = document;
    const hadFocus = activeElement === document.body || this.panel.contains(activeElement);
    this.lab.leaveEvidence();
    this.close();
    if (hadFocus) {
      this.around.area.querySelector<HTMLElement>(".walk-start button")?.focus();
    }
  }

  /** Removes the walkthrough, and leaves the instant as it is. */
  private close(): void {
    if (this.walk === null) {
      return;
    }
    this.walk = null;
    if (this.lab.spotlight.peek() === this.spotlight) {
      this.lab.spotlight.value = null;
    }
    walkShown.value = "";
    this.overlay.show(null);
    render(null, this.panel);
    this.panel.remove();
    this.around.area.classList.remove("is-walking");
  }

  private onReset(): void {
    if (!this.turning) {
      // Somebody has chosen another instant. If that is the present, `leaveEvidence` has yet to read the spotlight.
      const { walk } = this;
      queueMicrotask(() => this.walk === walk && this.close());
      return;
    }
    // A member counts as starting until it serves clients, and the diagram would not show its role in the first election.
    // The state of a rewound instant is a copy.
    for (const member of this.lab.state.members.values()) {
      member.state = member.state === "starting" && member.term > 0 ? "up" : member.state;
    }
  }

  private onFrame(): void {
    const address = readAddress(this.awaited);
    if (address !== null && address.until <= this.head) {
      this.awaited = "";
      const { walk, lab } = this;
      const same = walk !== null && idOf(walk.topic) === address.topic && walk.until === address.until;
      const find = () => topicsOf(lab.history, address.until).find((topic) => idOf(topic) === address.topic);
      if (!this.withheld() && (same || this.begin(find(), address.until, true))) {
        this.go(Math.min(address.step, (this.walk?.steps.length ?? 1) - 1));
      }
    }
    if (this.walk !== null) {
      this.overlay.draw();
    }
  }

  private onKey(event: KeyboardEvent): void {
    const { walk } = this;
    const { key, target } = event;
    if (
      walk === null ||
      !(target instanceof Element) ||
      event.altKey ||
      event.metaKey ||
      target.closest("dialog, #menu")
    ) {
      return;
    }
    const ours = target === document.body || this.panel.contains(target);
    const to = { ArrowLeft: walk.at - 1, ArrowRight: walk.at + 1, Home: 0, End: walk.steps.length - 1 }[key];
    if (event.ctrlKey ? event.code === "Backquote" : ours && /^[\w./]$/.test(key) && target !== document.body) {
      this.lab.leaveEvidence();
      this.around.focusTerminal(); // a character follows the focus
    } else if (key === "Escape" && (ours || this.around.area.contains(target))) {
      event.preventDefault();
      this.done();
    } else if (ours && to !== undefined && !event.ctrlKey) {
      event.preventDefault();
      this.go(to);
    }
  }
}
