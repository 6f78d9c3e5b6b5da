/**
 * The living cluster of the home page: the same Lab and the same picture as in
 * a lesson, with less to tell. Its first seconds are recorded; the lab itself is
 * fetched when somebody presses a member, or before, where that costs nothing.
 * What happens here is a run like any other, and goes on in the sandbox.
 */

import { effect } from "@preact/signals";
import { h, render } from "preact";
import { tell } from "../core/chronicle.ts";
import { leaderOf, type State } from "../core/state.ts";
import { type Reply, type Request, WASM_FORBIDDEN } from "../core/protocol.ts";
import type { LabConfig } from "./config.ts";
import { workerOf } from "./early.ts";
import { Lab } from "./lab.ts";
import { Labs } from "./labs.ts";
import { Reigns } from "./panels/reigns.tsx";
import { PreludeTransport } from "./prelude.ts";
import { linkTo } from "./share/link.ts";
import { TERM_COLOURS } from "./stage/member.ts";
import { Stage } from "./stage/stage.ts";
import { home } from "./strings/home.ts";
import type { Transport } from "./transport.ts";

/** The size that templates/home.html draws the same cluster in. */
const FRAME = { clientWidth: 640, clientHeight: 520 };
const SECOND = 1_000_000;

/** A Worker that is made when it is wanted. */
class Sleeper implements Transport {
  private awake: Transport | null = null;
  private readonly waiting: Request[] = [];
  private reply: (reply: Reply) => void = () => undefined;
  private failed: (text: string) => void = () => undefined;

  constructor(private readonly make: () => Transport) {}

  wake(): void {
    if (this.awake === null) {
      this.awake = this.make();
      this.awake.listen(this.reply, this.failed);
      this.waiting.splice(0).forEach((request) => this.awake?.send(request));
    }
  }

  send(asked: Request): void {
    const request = asked.type === "start" ? { ...asked, transient: true } : asked;
    if (this.awake === null) {
      this.waiting.push(request);
    } else {
      this.awake.send(request);
    }
  }

  listen(reply: (reply: Reply) => void, failed: (text: string) => void): void {
    this.reply = reply;
    this.failed = failed;
  }
}

export class Hero {
  private readonly lab: Lab;
  private readonly sleeper: Sleeper;
  private readonly prelude: PreludeTransport;
  private readonly stage: Stage;
  /** Somebody has pressed a member. */
  private pressed = false;
  private said = "";

  constructor(
    private readonly place: HTMLElement,
    config: LabConfig,
  ) {
    this.sleeper = new Sleeper(() => workerOf(config));
    this.prelude = new PreludeTransport(this.sleeper, config.preludes);
    const source = { ...config.lab, url: new URL(config.lab.url, document.baseURI).href };
    this.lab = new Lab(this.prelude, new Labs(source));
    const picture = this.part("[data-picture]");
    const drawn = picture.firstElementChild;
    this.stage = new Stage(picture, this.lab, (subject) => subject.is === "member" && this.press(subject.name), () => undefined, FRAME);
    picture.addEventListener("click", (event) => {
      const subject = this.stage.subjectOf(event.target);
      if (subject?.is === "member") {
        this.press(subject.name);
      }
    });
    const { world } = config;
    this.lab.runs.start({ world, seed: this.prelude.seedOf(world) ?? 2 }); // the seed of server/site/kit
    const stop = effect(() => {
      if (this.lab.version.value > 0 && this.lab.state.ready) {
        drawn?.remove();
        queueMicrotask(() => stop());
      }
    });
    effect(() => this.show());
    new IntersectionObserver((entries) => this.seen(entries.at(-1)?.isIntersecting === true)).observe(place);
    this.part<HTMLAnchorElement>("[data-go-on]").addEventListener("click", (event) => void this.goOn(event));
  }

  /** wake fetches the lab, and resolves when it runs the cluster or will not. */
  wake(): Promise<void> {
    this.sleeper.wake();
    return new Promise((done) => {
      effect(() => {
        if (this.prelude.coming.value === null || this.lab.health.value.is === "failed") {
          done();
        }
      });
    });
  }

  /** press takes a member away, or brings it back. */
  private press(name: string): void {
    const { lab } = this;
    if (lab.health.value.is === "failed") {
      lab.runs.restart();
      return;
    }
    this.pressed = true;
    this.place.classList.add("is-pressed");
    this.sleeper.wake();
    lab.act(`${lab.state.members.get(name)?.state === "down" ? "start" : "kill"} ${name}`);
    if (this.prelude.coming.value !== null) {
      lab.spotlight.value = { members: [name], messages: [], text: "" };
    }
  }

  private seen(seen: boolean): void {
    if (seen !== this.lab.playing.value) {
      this.lab.toggle();
    }
  }

  private show(): void {
    const state = this.lab.watched();
    const end = this.lab.clock.value;
    const coming = this.prelude.coming.value;
    if (coming === null && this.lab.spotlight.peek() !== null) {
      this.lab.spotlight.value = null;
    }
    const leader = leaderOf(state);
    const term = leader?.term ?? Math.max(0, ...[...state.members.values()].map((member) => member.term));
    if (!state.ready) {
      if (this.lab.health.value.is === "failed") {
        this.say(this.words(state, null));
      }
      return;
    }
    for (const element of this.place.querySelectorAll<HTMLElement>("[data-reign]")) {
      element.setAttribute("data-term", String(term % TERM_COLOURS));
    }
    this.part("[data-numeral]").textContent = String(term);
    this.invite(leader?.name ?? "");
    this.say(this.words(state, leader?.name ?? null));
    const { reigns } = this.lab.chronicle;
    // With only its first leader, the strip would be a plain bar.
    this.part(".hero-history").classList.toggle("is-offered", tell(reigns, end).parts.length > 1);
    render(h(Reigns, { reigns, end }), this.part("[data-strip]"));
    this.part("[data-go-on]").classList.toggle("is-offered", this.pressed && coming === null);
  }

  /** invite puts the invitation over whoever leads. */
  private invite(leader: string): void {
    const at = this.stage.locate(leader);
    if (at !== null && !this.pressed) {
      const { style } = this.part(".hero-invitation");
      style.left = `${((100 * at.x) / FRAME.clientWidth).toFixed(1)}%`;
      style.top = `${((100 * at.y) / FRAME.clientHeight).toFixed(1)}%`;
    }
  }

  private words(state: State, leader: string | null): readonly [string, string] {
    const coming = this.prelude.coming.value;
    const health = this.lab.health.value;
    if (health.is === "failed") {
      return health.text === WASM_FORBIDDEN ? home.forbidden : home.missing;
    }
    if (coming?.asked === true) {
      return home.onItsWay(coming.total > 0 && coming.loaded < coming.total ? `${Math.floor((100 * coming.loaded) / coming.total)} %` : "");
    }
    const members = [...state.members.values()];
    const majority = Math.floor(members.length / 2) + 1;
    const up = members.filter((member) => member.state === "up");
    if (up.length < majority) {
      return home.tooFew(up.length, members.length, majority);
    }
    if (leader !== null) {
      return home.leads(leader, state.members.get(leader)?.term ?? 0, this.lastGap());
    }
    const asking = up.find((member) => member.role === "candidate" || member.role === "pre-candidate");
    return asking === undefined ? home.nobodyLeads : home.asks(asking.name, majority);
  }

  /** lastGap is for how many seconds nobody led before today's leader; null if it is the first. */
  private lastGap(): number | null {
    const { reigns } = this.lab.chronicle;
    const [gap, reign] = reigns.slice(-2);
    return gap !== undefined && reign !== undefined && gap.leader === "" && reigns.length > 2 ? (reign.t - gap.t) / SECOND : null;
  }

  private say([first, second]: readonly [string, string]): void {
    if (this.said !== first + second) {
      this.said = first + second;
      const strong = document.createElement("strong");
      strong.textContent = first;
      this.part("[data-words]").replaceChildren(strong, ` ${second}`);
    }
  }

  /** goOn takes the run along to the sandbox. */
  private async goOn(event: MouseEvent): Promise<void> {
    const link = event.currentTarget as HTMLAnchorElement;
    if (event.ctrlKey || event.metaKey || event.shiftKey) {
      return;
    }
    event.preventDefault();
    location.assign(`${await linkTo(link.href, { recording: await this.lab.recording(), at: null })}&go`);
  }

  private part<Kind extends HTMLElement = HTMLElement>(selector: string): Kind {
    const found = this.place.querySelector<Kind>(selector);
    if (found === null) {
      throw new Error(`the home page has no ${selector}`);
    }
    return found;
  }
}
