/** Replays the run that a grade's report links to. */

import type { Recording } from "../../core/recording.ts";
import { at } from "../site.ts";
import { text } from "../strings/livepage.ts";
import { call } from "./api.ts";
import type { Workbench } from "./mirror.ts";
import { Heading, Steps } from "./parts.tsx";

interface Reported {
  readonly title: string;
  readonly name: string;
  /** HTML that the server has rendered from Markdown. */
  readonly task: string;
  readonly recording: Recording;
}

/** `report` is the path of the report, and `micros` the instant to show, or null for the end. */
export async function showReportedRun(
  { lab, keeper }: Workbench,
  report: string,
  run: string,
  micros: number | null,
): Promise<preact.VNode> {
  const { body, problem } = await call<Reported>(`${report}/run.json?run=${run}`);
  if (body === null) {
    return <p role="alert">{problem}</p>;
  }
  keeper.look(body.recording.inputs.length);
  lab.runs.open(body.recording, micros, true);
  return (
    <>
      <Heading title={body.title} detail={text.runOf(body.name)} />
      <p>
        <a href={at(`${report}?run=${run}`)}>{text.backToReport}</a>
      </p>
      <div class="prose" dangerouslySetInnerHTML={{ __html: body.task }} />
      <Steps lab={lab} />
    </>
  );
}
