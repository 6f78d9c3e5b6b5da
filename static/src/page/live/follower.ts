/** Follows a presentation: its run, and what the presenter does with it. */

import { TICK_MICROS } from "../../core/recording.ts";
import { scoped } from "../class/member.ts";
import type { Dock } from "../dock/dock.tsx";
import { read, remove, write } from "../storage.ts";
import { text } from "../strings/livepage.ts";
import { showTab } from "../tabs.ts";
import { isWalk, walkPresented } from "../walk/address.ts";
import type { Presentation, Scene } from "./api.ts";
import { Mirror, type Workbench } from "./mirror.ts";
import { Stream } from "./stream.ts";

/** While the presenter plays an earlier part, a follower plays it too, and is corrected beyond this difference. */
const DRIFT_MICROS = 700_000;
const TAKEN_TURN = "live.turn";

export class Follower {
  readonly stream: Stream<Presentation>;
  readonly mirror: Mirror;
  /** What has been applied. Only changes are, so that a follower can look around in between. */
  private shown = { look: 0, highlight: "", panel: "" };
  private wantedPanel = "";
  private poll = "";
  private turn = "";
  private takingTurn = false;

  constructor(
    readonly bench: Workbench,
    private readonly dock: Dock,
    readonly path: string,
    place: string,
  ) {
    this.stream = new Stream(`${path}/stream.json?`, () => this.receive());
    this.mirror = new Mirror(bench, this.stream, place, text.branchQuestion);
    bench.lab.onFrame(() => this.direct());
  }

  private receive(): void {
    const { ended = false, scene } = this.stream.state.value ?? {};
    if (ended) {
      this.stream.stop();
    } else if (this.takingTurn && scene?.turn === undefined) {
      this.rejoin();
    }
    const poll = scene?.poll && !scene.poll.closed ? scene.poll.id : "";
    if (poll !== this.poll) {
      this.poll = poll;
      showTab(poll === "" ? "lab" : "text");
      if (poll !== "" && document.fullscreenElement) {
        void document.exitFullscreen();
      }
    }
    this.mirror.sync();
  }

  rejoin(): void {
    this.takingTurn = false;
    this.mirror.rejoin();
  }

  /** Replaces the view with a new copy of the presenter's cluster. Earlier copies are kept. */
  retakeTurn(): void {
    this.turn = "";
    remove(scoped(TAKEN_TURN));
    this.rejoin();
  }

  private direct(): void {
    const { lab } = this.bench;
    this.showPanel();
    const state = this.stream.state.value;
    if (state === null || !this.mirror.following || lab.arriving.value) {
      this.shown = { look: 0, highlight: "", panel: "" };
      walkPresented.value = "";
      return;
    }
    const { scene, ended } = state;
    if (scene.panel !== this.shown.panel) {
      this.shown.panel = scene.panel;
      this.wantedPanel = scene.panel;
    }
    if (scene.turn !== undefined && scene.turn.id !== this.turn && !ended && this.takeTurn(scene)) {
      return;
    }
    walkPresented.value = isWalk(scene.panel) && !ended ? scene.panel : "";
    if (walkPresented.value !== "") {
      this.shown.look = -1; // the walkthrough chooses the instant and the highlight
      return;
    }
    this.showTime(scene, ended);
    const highlight = scene.highlight.join(", ");
    if (highlight !== this.shown.highlight) {
      this.shown.highlight = highlight;
      const spotlight = { members: scene.highlight, messages: [], text: text.highlighted(highlight) };
      lab.spotlight.value = highlight === "" ? null : spotlight;
    }
  }

  /** A terminal exists only once the simulation has opened it, which can be after the presenter selected it. */
  private showPanel(): void {
    const { terminals, panels } = this.dock;
    const panel = [...terminals.value, ...panels.value].find((one) => `${one}` === this.wantedPanel);
    if (panel !== undefined) {
      this.wantedPanel = "";
      this.dock.show(panel);
    }
  }

  /** Reports whether the simulation has reached the turn, and the follower now has a copy. */
  private takeTurn({ turn }: Scene): boolean {
    const { recording } = this.stream;
    if (turn?.run !== this.stream.cursor.run || recording === null || this.bench.lab.journal.ticks < turn.tick) {
      return false;
    }
    this.turn = turn.id;
    this.takingTurn = true;
    if (read(scoped(TAKEN_TURN)) === turn.id && this.mirror.copies.value.at(-1)?.from === turn.tick * TICK_MICROS) {
      this.mirror.reopen(); // after a reload
    } else {
      write(scoped(TAKEN_TURN), turn.id);
      this.mirror.copy({ ...recording, inputs: recording.inputs.slice(0, turn.inputs), ticks: turn.tick });
    }
    return true;
  }

  private showTime(scene: Scene, ended: boolean): void {
    const { lab } = this.bench;
    const { look } = this.stream.cursor;
    const playing = scene.playing && !ended;
    const moved = look !== this.shown.look && look <= lab.playhead.now;
    if (moved) {
      this.shown.look = look;
      if (look === 0) {
        lab.toNow();
      } else if (!playing || lab.live.value || Math.abs(lab.aim - look) > DRIFT_MICROS * scene.speed) {
        lab.look(look);
      }
    } else if (look > 0 && !playing && (lab.playing.value || (lab.live.value && look < lab.now))) {
      lab.look(look); // for a follower, "now" is the instant that the presenter shows
    }
    if (moved || (lab.live.value && lab.aim === lab.now)) {
      lab.pace.speed.value = scene.speed;
      lab.playing.value = playing;
    }
  }
}
