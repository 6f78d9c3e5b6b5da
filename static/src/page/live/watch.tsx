/** A staff member's view of one learner's run. Nothing on this page is uploaded as anybody's work. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import { randomId } from "../class/api.ts";
import { at } from "../site.ts";
import { text } from "../strings/livepage.ts";
import { call, type Hand, LIMITS, type Note } from "./api.ts";
import { Mirror, type Workbench } from "./mirror.ts";
import { Action, Field, Form, Heading, Status, Steps, timeOf } from "./parts.tsx";
import { Stream } from "./stream.ts";

const RENEW_MS = 5_000;

interface Watched {
  readonly learner: string;
  readonly name: string;
  readonly lesson?: string;
  /** The run is an exam task or an incident. */
  readonly concealed?: boolean;
  readonly running?: boolean;
  /** Absent if the learner has no run. */
  readonly idleMinutes?: number;
  readonly hands: readonly Hand[] | null;
  readonly notes: readonly Note[] | null;
}

interface Props {
  readonly bench: Workbench;
  readonly workshop: string;
  readonly path: string;
  readonly stream: Stream<Watched>;
  readonly mirror: Mirror;
}

/** Tells the learner who is watching, which the server requires, and returns the panel. */
export async function watch(bench: Workbench, workshop: string, learner: string): Promise<preact.VNode> {
  const path = `/class/w/${workshop}/people/${learner}`;
  const renew = () => call(`${path}/watch.json`, { stop: document.hidden });
  await renew();
  const stream: Stream<Watched> = new Stream(`${path}/stream.json?`, () => {
    mirror.sync();
    if (mirror.following && bench.lab.live.value && bench.lab.aim === bench.lab.now) {
      bench.lab.playing.value = stream.state.value?.running === true;
    }
  });
  const mirror = new Mirror(bench, stream, `watch-${learner}`, text.privateQuestion);
  setInterval(() => document.hidden || stream.refused.value || renew(), RENEW_MS);
  document.addEventListener("visibilitychange", renew);
  addEventListener("pagehide", () => navigator.sendBeacon(at(`${path}/watch.json`), '{"stop":true}'));
  return <WatchView {...{ bench, workshop, path, stream, mirror }} />;
}

function WatchView(props: Props) {
  const { bench, workshop, stream, mirror } = props;
  const state = stream.state.value;
  const board = <a href={at(`/class/w/${workshop}`)}>{text.toBoard}</a>;
  if (state === null || stream.refused.value) {
    return (
      <p role="status">
        {stream.problem.value || text.connecting} {board}
      </p>
    );
  }
  const hand = state.hands?.find(({ learner }) => learner === state.learner);
  const queue = state.hands?.filter((other) => other !== hand) ?? [];
  const status = statusOf(props, state);
  const busy = bench.lab.arriving.value;
  return (
    <>
      <Heading title={state.name} detail={state.concealed ? text.concealed : (state.lesson ?? "")} />
      <Status good={status === text.live} progress={mirror.progress.value}>
        {status}
      </Status>
      <div class="button-row">
        <Action
          main={!mirror.following}
          disabled={busy}
          onClick={() => (mirror.following ? mirror.branch() : mirror.rejoin())}
        >
          {mirror.following ? text.tryFix : text.backToLearner}
        </Action>
        {mirror.following && mirror.copies.value.length > 0 && (
          <Action disabled={busy} onClick={() => mirror.reopen()}>
            {text.reopen}
          </Action>
        )}
      </div>
      {hand && (
        <section class="live-card is-hand">
          <p class="live-detail">{text.handUpFor(hand.minutes)}</p>
          <p class="live-question">{hand.message}</p>
        </section>
      )}
      <Steps lab={bench.lab} />
      <NoteForm {...props} raised={hand !== undefined} />
      <div role="log" aria-label={text.sentNotes}>
        {state.notes?.map((note) => (
          <p key={note.id} class="live-detail user-text">
            {text.sentNote(note.from, note.run && timeOf(note.tick), note.dismissed)} {note.message}
          </p>
        ))}
      </div>
      {queue.length > 0 && <h3>{text.waiting(queue.length)}</h3>}
      {queue.map(({ learner, name, minutes, watchers }) => (
        <p key={learner}>
          <a href={`?workshop=${workshop}&watch=${learner}`}>{name}</a>{" "}
          <span class="live-detail">{watchers ? text.watching(watchers) : text.handUpFor(minutes)}</span>
        </p>
      ))}
      {board}
    </>
  );
}

function statusOf({ stream, mirror, bench }: Props, { running, idleMinutes }: Watched): string {
  if (stream.problem.value !== "") {
    return text.reconnecting(stream.problem.value);
  }
  if (!mirror.following || !bench.lab.live.value) {
    return mirror.following ? text.youRewound : text.privateBranch;
  }
  return idleMinutes === undefined ? text.noRun : running ? text.live : text.idle(idleMinutes);
}

function NoteForm({ bench, path, mirror, raised }: Props & { raised: boolean }) {
  const message = useSignal("");
  /** A note keeps its ID until it has been sent, so that a retry cannot duplicate it. */
  const attempt = useRef({ id: "", message: "" });
  bench.lab.clock.value; // redraws the pinned time
  const { position } = mirror;
  const submit = async (button: string): Promise<string> => {
    if (attempt.current.id === "" || attempt.current.message !== message.value) {
      attempt.current = { id: randomId(), message: message.value };
    }
    const { problem } = await call(`${path}/note.json`, { ...attempt.current, ...position, lower: button === "lower" });
    if (problem === "") {
      attempt.current.id = "";
      message.value = "";
    }
    return problem;
  };
  return (
    <Form submit={submit}>
      <Field label={text.note} value={message} limit={LIMITS.note} />
      {position && <p class="live-detail">{text.pinnedTo(timeOf(position.tick))}</p>}
      <div class="button-row">
        {raised && (
          <button type="submit" class="button is-small is-main" value="lower">
            {message.value === "" ? text.lowerHand : text.sendAndLower}
          </button>
        )}
        <button type="submit" class="button is-small">
          {text.sendNote}
        </button>
      </div>
    </Form>
  );
}
