/** Brings the cluster to the state that a scene of the introduction describes. */

import { effect, signal } from "@preact/signals";
import type { Choice } from "../course/choice.ts";
import type { BlockObserver, Ran } from "../course/runner.ts";
import type { Lab } from "../lab.ts";
import { commandsBefore, SCENES, type Scene } from "./scenes.ts";

export interface Bench {
  readonly lab: Lab;
  open(choice: Choice): void;
  run(text: string, observer: BlockObserver): Promise<Ran>;
}

export interface Typed {
  readonly command: string;
  readonly output: string;
}

export class Player {
  readonly index = signal(0);
  /** The current scene's commands that have started. */
  readonly typed = signal<readonly Typed[]>([]);
  /** The scene has run all of its commands. */
  readonly finished = signal(false);
  private controller = new AbortController();

  constructor(private readonly bench: Bench) {
    effect(() => this.highlight());
    const saved: unknown = history.state?.scene; // after a reload, or Back from the first lesson
    void this.show(typeof saved === "number" && saved in SCENES ? saved : 0);
  }

  get scene(): Scene {
    return SCENES[this.index.value] as Scene;
  }

  /** Only the step from a finished scene to its successor keeps the cluster. Any other starts one and catches up. */
  async show(index: number): Promise<void> {
    const scene = SCENES[index];
    if (scene === undefined) {
      return;
    }
    const continues = this.finished.value && index === this.index.value + 1 && scene.members === this.scene.members;
    this.controller.abort();
    this.controller = new AbortController();
    const abort = this.controller.signal;
    this.index.value = index;
    history.replaceState({ ...history.state, scene: index }, "");
    this.typed.value = [];
    this.finished.value = false;
    if (!continues) {
      this.bench.open({ world: { members: scene.members }, script: "" });
    }
    for (const command of continues ? [] : commandsBefore(index)) {
      await this.bench.run(command, { abort, changed: () => undefined });
    }
    for (const command of scene.commands) {
      await this.type(command, abort);
    }
    if (!abort.aborted) {
      this.finished.value = true;
    }
  }

  private async type(command: string, abort: AbortSignal): Promise<void> {
    const before = this.typed.value;
    const changed = ({ output }: { readonly output: string }): void => {
      if (!abort.aborted && this.typed.value.length <= before.length + 1) {
        this.typed.value = [...before, { command, output }];
      }
    };
    changed({ output: "" });
    await this.bench.run(command, { abort, changed });
  }

  private highlight(): void {
    const { lab } = this.bench;
    const role = this.scene.highlight;
    const members = [...lab.watched().members.values()].filter((m) => m.role === role).map(({ name }) => name);
    if (members.join() !== (lab.spotlight.peek()?.members.join() ?? "")) {
      lab.spotlight.value = members.length === 0 ? null : { members, messages: [], text: "" };
    }
  }
}
