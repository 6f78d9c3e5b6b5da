/** Derives a walkthrough from the events of a run. */

import type { History } from "../history.ts";
import { catchUpSteps } from "./catchup.ts";
import { campaignSteps, electionSteps } from "./election.ts";
import type { Step } from "./step.ts";
import type { Topic } from "./topics.ts";
import { Trace } from "./trace.ts";
import { writeSteps } from "./write.ts";

/**
 * Returns a topic's steps in the order in which they happened, as far as the run had come at `untilMicros`. There are
 * none if the history no longer has the topic.
 */
export function stepsOf(history: History, topic: Topic, untilMicros: number): Step[] {
  const trace = new Trace(history, untilMicros);
  return derive(trace, topic).sort((a, b) => a.place - b.place);
}

function derive(trace: Trace, topic: Topic): Step[] {
  switch (topic.kind) {
    case "election":
      return electionSteps(trace, topic);
    case "campaign":
      return campaignSteps(trace, topic);
    case "write":
      return writeSteps(trace, topic);
    case "catchUp":
      return catchUpSteps(trace, topic);
  }
}
