/** The panel beside a presentation. */

import { useSignal } from "@preact/signals";
import { scoped } from "../class/member.ts";
import type { LessonLink } from "../config.ts";
import { at } from "../site.ts";
import { readJson, write } from "../storage.ts";
import { text } from "../strings/livepage.ts";
import { call, LIMITS, type Poll, type Presentation } from "./api.ts";
import type { Follower } from "./follower.ts";
import { Action, Field, Form, Heading, PollQuestion, PollResults, Status, Steps } from "./parts.tsx";

export function FollowView({ follower, lessons }: { follower: Follower; lessons: readonly LessonLink[] }) {
  const { stream, mirror, bench } = follower;
  const state = stream.state.value;
  if (state === null || stream.refused.value) {
    return <p role="status">{stream.problem.value || text.connecting}</p>;
  }
  const { scene, ended } = state;
  const lesson = lessons.find(({ id }) => id === scene.page);
  const exercise = stream.begun?.exercise;
  const status = statusOf(follower, state);
  const busy = bench.lab.arriving.value;
  return (
    <>
      <Heading title={state.title} detail={text.presentedBy(state.presenter)} />
      <Status good={status === text.following} progress={mirror.progress.value}>
        {status}
      </Status>
      <div class="button-row">
        <Action
          main={!mirror.following}
          disabled={busy}
          onClick={() => (mirror.following ? mirror.branch() : follower.rejoin())}
        >
          {mirror.following ? text.branch : text.rejoin}
        </Action>
        {mirror.following && mirror.copies.value.length > 0 && (
          <Action disabled={busy} onClick={() => mirror.reopen()}>
            {text.reopen}
          </Action>
        )}
        {scene.turn?.run === stream.cursor.run && !ended && (
          <Action disabled={busy} onClick={() => follower.retakeTurn()}>
            {text.newCopy}
          </Action>
        )}
      </div>
      <div aria-live="polite">
        {scene.poll && <Question key={scene.poll.id} poll={scene.poll} path={follower.path} />}
      </div>
      <Steps lab={bench.lab} />
      {ended && <a href={location.search.replace("follow=", "replay=")}>{text.replay}</a>}
      {lesson && (
        <a href={exercise ? at(`/exercises/${exercise.id}/`) : lesson.url} target="_blank" rel="noopener">
          {exercise ? text.openTask : text.openLesson(lesson.title)}
        </a>
      )}
    </>
  );
}

/** The short form of the panel: whether the page is following, and the button that changes it. */
export function FollowStatus({ follower }: { follower: Follower }) {
  const { stream, mirror, bench } = follower;
  const state = stream.state.value;
  if (state === null || stream.refused.value) {
    return <p role="status">{stream.problem.value || text.connecting}</p>;
  }
  const status = statusOf(follower, state);
  return (
    <>
      <Status good={status === text.following} progress={mirror.progress.value}>
        {status}
      </Status>
      {!state.ended && (
        <Action
          disabled={bench.lab.arriving.value}
          onClick={() => (mirror.following ? mirror.branch() : follower.rejoin())}
        >
          {mirror.following ? text.stopFollowing : text.rejoin}
        </Action>
      )}
    </>
  );
}

function statusOf({ stream, mirror, bench }: Follower, { scene, ended }: Presentation): string {
  if (ended) {
    return text.ended;
  }
  if (stream.problem.value !== "") {
    return text.reconnecting(stream.problem.value);
  }
  if (!mirror.following) {
    return scene.turn ? text.yourTurn : text.ownCopy;
  }
  if (stream.begun === null || stream.stalled.value) {
    return stream.begun === null ? text.notStarted : text.stalled;
  }
  if (!bench.lab.live.value) {
    return stream.rewound.value && !bench.lab.spotlight.value?.evidence ? text.presenterRewound : text.youRewound;
  }
  return scene.playing ? text.following : text.presenterPaused;
}

function Question({ poll, path }: { poll: Poll; path: string }) {
  const sent = useSignal(readJson<Record<string, string>>(scoped("live.answer"))?.[poll.id] ?? "");
  const draft = useSignal(sent.value);
  const submit = async (choice: string): Promise<string> => {
    const answer = choice || draft.value;
    const { problem } = await call(`${path}/answer.json`, { poll: poll.id, answer });
    if (problem === "") {
      sent.value = answer;
      write(scoped("live.answer"), JSON.stringify({ [poll.id]: answer }));
    }
    return problem;
  };
  return (
    <section class="live-card" aria-label={text.question}>
      <PollQuestion poll={poll} />
      {poll.closed && <PollResults poll={poll} />}
      {!poll.closed && path.startsWith("/my/") && (
        <Form submit={submit}>
          {poll.choices.map((choice) => (
            <button
              key={choice}
              type="submit"
              class="button poll-choice"
              value={choice}
              aria-pressed={choice === sent.value}
            >
              {choice}
            </button>
          ))}
          {poll.choices.length === 0 && (
            <>
              <Field label={text.answer} value={draft} limit={LIMITS.answer} />
              <button type="submit" class="button is-small is-main">
                {text.sendAnswer}
              </button>
            </>
          )}
        </Form>
      )}
      <p class="live-detail">
        {sent.value !== "" && text.answered(sent.value)} {poll.closed ? text.questionClosed : text.anonymous}
      </p>
    </section>
  );
}
