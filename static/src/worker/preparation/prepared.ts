/** How far the blocks of one route have been run in advance. */

import type { Recording } from "../../core/recording.ts";
import type { Route } from "../../core/steps/position.ts";
import { prefixesOf } from "../checkpoints/catalog.ts";

export class Prepared {
  /** The run after each block, as `prepare` yields it. */
  readonly runs: Recording[] = [];
  /** Nothing more will be prepared, whether all blocks have run or not. */
  finished = false;

  constructor(private readonly route: Route) {}

  /** Reports whether another route starts at the same instant of the same run. */
  sharesStart({ recording }: Route): boolean {
    const own = this.route.recording;
    return recording.ticks === own.ticks && prefixesOf(recording).at(-1) === prefixesOf(own).at(-1);
  }

  /** Returns a route that gives the same run, and types only the blocks that have not been prepared. */
  shorten(route: Route): Route {
    const isPrepared = (block: readonly string[], i: number): boolean =>
      i < this.runs.length && JSON.stringify(block) === JSON.stringify(this.route.blocks[i]);
    const missing = route.blocks.findIndex((block, i) => !isPrepared(block, i));
    const count = missing < 0 ? route.blocks.length : missing;
    const recording = this.runs[count - 1];
    if (recording === undefined || !this.sharesStart(route)) {
      return route;
    }
    return { recording, blocks: route.blocks.slice(count) };
  }
}
