/** The presenter's controls, and the question on the projector. */

import { useSignal } from "@preact/signals";
import { render } from "preact";
import { exerciseOf, type LabConfig } from "../config.ts";
import { ask, element } from "../course/dialog.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Lab } from "../lab.ts";
import { at } from "../site.ts";
import { live as text } from "../strings/live.ts";
import { showTab } from "../tabs.ts";
import type { Poll } from "./api.ts";
import { AskForm } from "./askform.tsx";
import { Audience } from "./audience.tsx";
import { Action, countAnswers, PollQuestion, PollResults, Status, showDialog } from "./parts.tsx";
import { Presenter } from "./presenter.ts";

interface Bench {
  readonly lab: Lab;
  run(command: string): unknown;
}

export function bindPresenter(config: LabConfig, bench: Bench, dock: Dock, path: string): void {
  const exercise = exerciseOf(config);
  const lesson = config.lessons.find(({ id }) => id === config.lesson) ?? { id: "", title: text.sandbox };
  const page = exercise === undefined ? lesson : { id: exercise.lesson, title: exercise.title ?? exercise.id };
  const presenter = new Presenter(bench.lab, dock, path, page);
  document.head.append(Object.assign(element("link", ""), { rel: "stylesheet", href: at(config.liveStyles ?? "") }));
  const [bar, card] = [element("section", "presenter-bar"), element("div", "presenter-poll")];
  bar.setAttribute("aria-label", text.presenting);
  document.getElementById("bench")?.before(bar);
  document.getElementById("lab")?.append(card);
  render(<Controls presenter={presenter} />, bar);
  render(<Projected presenter={presenter} bench={bench} />, card);
}

function statusOf({ phase, problem, stream, turn }: Presenter): string {
  if (phase.value === "ended" || phase.value === "elsewhere") {
    return stream.refused.value ? stream.problem.value : text[phase.value];
  }
  const failure = problem.value || (stream.state.value === null && stream.problem.value);
  if (failure) {
    return text.notSent(failure);
  }
  return stream.state.value === null ? text.connecting : turn.value ? text.theirTurn : text.presenting;
}

function Controls({ presenter }: { presenter: Presenter }) {
  const { lab, phase, turn, poll } = presenter;
  const status = statusOf(presenter);
  const busy = lab.arriving.value || presenter.stream.state.value === null;
  const pose = (question: Poll): void => {
    lab.pause();
    poll.value = question;
    showTab("lab");
  };
  const toggleTurn = (): void => {
    if (turn.value) {
      turn.value = undefined;
    } else {
      void presenter.startTurn();
    }
  };
  return (
    <>
      <Status good={status === text.presenting} progress={null}>
        {status}
      </Status>
      {phase.value === "presenting" && (
        <>
          <Audience presenter={presenter} />
          <Highlight lab={lab} />
          <Action
            disabled={busy}
            onClick={() => showDialog(text.askRoom, (close) => <AskForm ask={pose} close={close} />)}
          >
            {text.askRoom}
          </Action>
          <Action disabled={busy} main={turn.value !== undefined} onClick={toggleTurn}>
            {turn.value ? text.endTurn : text.startTurn}
          </Action>
          <Action disabled={busy} onClick={async () => (await ask(text.endQuestion)) && presenter.end()}>
            {text.endQuestion.yes}
          </Action>
        </>
      )}
      <a
        href={at(presenter.path.replace(/\/\w+$/, ""))}
        target={phase.value === "presenting" ? "_blank" : "_self"}
        rel="noopener"
      >
        {text.toWorkshop}
      </a>
    </>
  );
}

function Highlight({ lab }: { lab: Lab }) {
  const choose = (name: string): void => {
    lab.spotlight.value = name === "" ? null : { members: [name], messages: [], text: text.highlighted(name) };
  };
  return (
    <label class="choice">
      {text.highlight}
      <select
        value={lab.spotlight.value?.members[0] ?? ""}
        onChange={({ currentTarget }) => choose(currentTarget.value)}
      >
        <option value="">{text.noMember}</option>
        {lab.watched().names.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </select>
    </label>
  );
}

function Projected({ presenter, bench }: { presenter: Presenter; bench: Bench }) {
  const hidden = useSignal(false);
  const own = presenter.poll.value;
  const stored = presenter.stream.state.value?.scene.poll;
  if (own === undefined || presenter.phase.value !== "presenting") {
    return null;
  }
  const poll = stored?.id === own.id ? { ...stored, closed: own.closed } : own;
  const editing = Boolean(own.command && bench.lab.watched().sessions.get(1)?.editing);
  const change = (next?: Poll): void => {
    presenter.poll.value = next;
  };
  const reveal = (): void => {
    change({ ...own, closed: true });
    if (own.command) {
      bench.run(own.command);
    } else {
      bench.lab.play();
    }
  };
  const toggle = (): void => {
    hidden.value = !hidden.value;
  };
  return (
    <section class={`live-card${poll.closed ? " is-closed" : ""}`} aria-label={text.question}>
      <PollQuestion poll={poll} />
      {!hidden.value && <PollResults poll={poll} />}
      <div class="button-row">
        <span class="live-detail">{text.answers(countAnswers(poll))}</span>
        {!poll.closed && (
          <Action main disabled={editing} onClick={reveal}>
            {editing ? text.closeEditor : text.reveal}
          </Action>
        )}
        <Action onClick={toggle}>{hidden.value ? text.showAnswers : text.hideAnswers}</Action>
        <Action onClick={() => change()}>{text.dismiss}</Action>
      </div>
    </section>
  );
}
