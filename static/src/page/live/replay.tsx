/** Shows stored runs: the recording of a presentation, or the moment that a note is pinned to. */

import { signal } from "@preact/signals";
import { type Recording, type StampedInput, TICK_MICROS } from "../../core/recording.ts";
import type { Dock } from "../dock/dock.tsx";
import { text } from "../strings/livepage.ts";
import { showTab } from "../tabs.ts";
import { type Cue, call, type Note, type Poll } from "./api.ts";
import { Director } from "./director.ts";
import type { Workbench } from "./mirror.ts";
import { Action, Heading, PollResults, Steps, showOnLabTab, timeOf } from "./parts.tsx";

interface Recorded {
  readonly title: string;
  readonly presenter: string;
  readonly parts: readonly { run: string; title: string; from: number; to: number }[] | null;
  readonly polls: readonly (Poll & { run: string; tick: number })[] | null;
}

function show({ lab, keeper }: Workbench, recording: Recording, tick: number): void {
  keeper.look(recording.inputs.length);
  lab.runs.open(recording, tick * TICK_MICROS);
}

/** Without this, the simulation would continue after the recording as if the presenter had gone quiet. */
function pauseAtEnd(lab: Workbench["lab"]): void {
  let rewound = false;
  lab.onFrame(() => {
    if (rewound && lab.live.value && lab.runs.left.value.length === 0) {
      lab.pause();
    }
    rewound = !lab.live.value;
  });
}

export async function replay(bench: Workbench, dock: Dock, path: string): Promise<preact.VNode> {
  const { body, problem: failure } = await call<Recorded>(`${path}/recording.json`);
  const first = body?.parts?.[0];
  if (body === null || first === undefined) {
    return <p role="alert">{failure || text.emptyRecording}</p>;
  }
  const current = signal("");
  const problem = signal("");
  const director = new Director(bench.lab, (name) => {
    const panel = [...dock.terminals.value, ...dock.panels.value].find((one) => `${one}` === name);
    dock.show(panel ?? 1);
  });
  const open = async (run: string, tick: number): Promise<void> => {
    current.value = run;
    type Part = { begun: Recording; inputs: StampedInput[] | null; ticks: number; cues?: Cue[] };
    const part = await call<Part>(`${path}/recording.json?run=${run}`);
    problem.value = part.problem;
    if (part.body !== null && current.value === run) {
      director.load(part.body.cues ?? []);
      show(bench, { ...part.body.begun, inputs: part.body.inputs ?? [], ticks: part.body.ticks }, tick);
      showTab("lab");
    }
  };
  void open(first.run, first.from);
  pauseAtEnd(bench.lab);
  showOnLabTab(<ReplayStatus lab={bench.lab} director={director} />);
  const View = () => (
    <>
      <Heading title={body.title} detail={text.presentedBy(body.presenter)} />
      <p>{text.replayHelp}</p>
      <p class="live-problem" role="alert">
        {problem.value}
      </p>
      <div class="live-replay-status">
        <ReplayStatus lab={bench.lab} director={director} />
      </div>
      {body.parts?.map(({ run, title, from, to }, i) => (
        <section key={run} class="live-part" aria-current={run === current.value}>
          <Action main={run === current.value} onClick={() => open(run, from)}>
            {text.part(i + 1, title, `${timeOf(from)}–${timeOf(to)}`.replace(/\.\d+/g, ""))}
          </Action>
          {body.polls
            ?.filter((poll) => poll.run === run)
            .map((poll) => (
              <div key={poll.id} class="live-card">
                <p class="live-question">{poll.text}</p>
                {poll.closed && <PollResults poll={poll} />}
                <Action onClick={() => open(run, poll.tick)}>{text.showMoment(timeOf(poll.tick))}</Action>
              </div>
            ))}
        </section>
      ))}
      <Steps lab={bench.lab} />
    </>
  );
  return <View />;
}

/** Shorter pauses are over before they can be read. */
const ANNOUNCED_PAUSE_MS = 1_000;

function ReplayStatus({ lab, director }: { lab: Workbench["lab"]; director: Director }) {
  const paused = director.pauseMs.value >= ANNOUNCED_PAUSE_MS;
  const ended = lab.live.value && !lab.arriving.value && !lab.playing.value;
  const status = ended ? text.endOfPart : lab.runs.shown.value.id === 1 ? text.recording : text.ownCopy;
  return (
    <>
      <p role="status">{paused ? text.pausedFor(Math.round(director.pauseMs.value / 1000)) : status}</p>
      {paused && <Action onClick={() => director.skipPause()}>{text.skipPause}</Action>}
    </>
  );
}

export async function showNote(bench: Workbench, id: string): Promise<preact.VNode> {
  const { body, problem } = await call<{ note: Note; recording: Recording }>(`/my/notes/${id}/run.json`);
  if (body === null) {
    return <p role="alert">{problem}</p>;
  }
  const { note, recording } = body;
  show(bench, recording, note.tick);
  return (
    <>
      <Heading title={text.noteFrom(note.from)} detail={text.pinnedTo(timeOf(note.tick))} />
      <p class="live-card user-text">{note.message}</p>
      <p>{text.noteCopy}</p>
      <Steps lab={bench.lab} />
    </>
  );
}
