/** A step's sentence, the buttons that leave it, and the numbered logs that it is about. */

import { type MemberView, type State, termAt } from "../../core/state.ts";
import { involved, type Step } from "../../core/walk/step.ts";
import type { Topic } from "../../core/walk/topics.ts";
import { TERM_COLOURS } from "../stage/member.ts";
import { text } from "../strings/walk.ts";

const COLUMNS = 7;

interface Props {
  readonly topic: Topic;
  readonly steps: readonly Step[];
  readonly at: number;
  readonly state: State;
  go(at: number): void;
  done(): void;
}

export function Panel({ topic, steps, at, state, go, done }: Props) {
  const step = steps[at] as Step;
  const last = at === steps.length - 1;
  return (
    <>
      <div class="walk-words">
        <p class="walk-title">{text.title(topic)}</p>
        <div role="status" id="walk-step">
          <p class="walk-position">{text.position(at + 1, steps.length)}</p>
          <p class="walk-sentence">{text.sentence(step.fact)}</p>
        </div>
      </div>
      {(topic.kind === "write" || topic.kind === "catchUp") && <Logs steps={steps} at={at} state={state} />}
      <div class="walk-buttons">
        {/* A disabled button would lose the focus. */}
        <button type="button" class="button" aria-disabled={at === 0} onClick={() => go(at - 1)}>
          {text.back}
        </button>
        <button
          type="button"
          class={`button walk-next${last ? "" : " is-main"}`}
          aria-disabled={last}
          aria-describedby="walk-step"
          onClick={() => go(at + 1)}
        >
          {text.next}
        </button>
        <button type="button" class={`button${last ? " is-main" : ""}`} onClick={done}>
          {text.done}
        </button>
      </div>
    </>
  );
}

/** The sentence and the diagram's table say the same in words. */
function Logs({ steps, at, state }: Pick<Props, "steps" | "at" | "state">) {
  const step = steps[at] as Step;
  const spans = steps.flatMap(({ entries }) => entries ?? []);
  const members = [...new Set(steps.flatMap(involved))].sort().flatMap((name) => state.members.get(name) ?? []);
  if (spans.length === 0) {
    return null;
  }
  // The columns stay the same throughout, unless the step's entries are outside them.
  const newest = Math.max(...spans.map(({ last }) => last));
  const end = Math.max(COLUMNS, step.entries && step.entries.last <= newest - COLUMNS ? step.entries.last + 1 : newest);
  const indexes = Array.from({ length: COLUMNS }, (_, i) => end - COLUMNS + 1 + i);
  const { first = 0, last = -1 } = step.entries ?? {};
  const row = (member: MemberView) => (
    <div key={member.name} dir="ltr">
      <b>{member.name}</b>
      {indexes.map((index) => {
        const lit = first <= index && index <= last && involved(step).includes(member.name);
        const kind = kindOf(member, index);
        return (
          <i
            key={index}
            class={`is-${kind}${lit ? " is-lit" : ""}`}
            data-term={termAt(member.log, index) % TERM_COLOURS}
          >
            {kind === "none" || kind === "snapshot" ? "" : index}
          </i>
        );
      })}
    </div>
  );
  return (
    <div class="walk-logs" aria-hidden="true">
      {members.map(row)}
      <p>{text.logsKey}</p>
    </div>
  );
}

/** A member that is down has no commit index. */
function kindOf({ log, state }: MemberView, index: number): string {
  if (index > log.last || termAt(log, index) === 0) {
    return index > log.last ? "none" : "snapshot";
  }
  return state === "down" ? "stored" : index <= log.committed ? "committed" : "open";
}
