/** Connects the header, which hears of watchers and notes, to the page's run. */

import { signal } from "@preact/signals";

export const observed = {
  /** Staff are watching, so passing time is uploaded as well as inputs. */
  watched: signal(false),
  /** The run contains the learner's own snapshot, so it is not uploaded. */
  confidential: signal(false),
  /** Rewinds to a tick, and reports whether this page has that run. */
  show: (_run: string, _tick: number): boolean => false,
};
