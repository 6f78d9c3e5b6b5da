/** The panel under the task of a programming exercise: how to run a program, and where to open its recording. */

import { h, render } from "preact";
import { workStatus } from "../class/outbox.ts";
import { allowed, solutionNote } from "../class/room.ts";
import { copier } from "../copying.ts";
import { element } from "../course/dialog.ts";
import type { Checklist } from "../panels/checklist.ts";
import { withCode } from "../panels/code.tsx";
import { chooseFile } from "../share/files.ts";
import type { Sharing } from "../share/sharing.ts";
import { program as text } from "../strings/program.ts";
import { strings } from "../strings.ts";
import { Program, type ProgramActions } from "./program.ts";

/** Fills the page's place for a programming exercise, and takes its recordings wherever on the page they are opened. */
export function bindProgram(list: Checklist, sharing: Sharing, actions: ProgramActions): void {
  const { exercise } = list;
  const place = document.querySelector("[data-program]");
  if (place === null || exercise.program === undefined) {
    return;
  }
  const program = new Program(exercise, exercise.program, list, actions);
  render(h(Panel, { program }), place);
  sharing.claim = (recording) => {
    const isOurs = recording.exercise?.id === exercise.id;
    if (isOurs) {
      void program.take(recording);
    }
    return isOurs;
  };
}

function Panel({ program }: { program: Program }) {
  const { exercise, config, assigned, assignmentName } = program;
  const open = (): void => chooseFile((file) => void program.openFile(file), ".json,application/json");
  const commands = commandsFor(config.starterName, assignmentName ?? exercise.id);
  return (
    <>
      <div class="prose">
        <p>{withCode(text.intro)}</p>
        <ol>
          <li>
            <p>{text.starterStep}</p>
            <button type="button" class="button" onClick={() => void program.downloadStarter()}>
              {text.download(config.starterName)}
            </button>
          </li>
          {assignmentName !== null && (
            <li>
              <p>{assigned ? text.ownAssignmentStep : text.assignmentStep}</p>
              <button type="button" class="button" onClick={() => void program.downloadAssignment(assignmentName)}>
                {text.downloadAssignment}
              </button>
            </li>
          )}
          <li>
            <p>{text.runStep}</p>
            <Source key={commands} source={commands} />
            <p>{withCode(text.otherLanguage)}</p>
          </li>
          <li>
            <p>{assigned ? text.submitStep : text.openStep}</p>
            <button type="button" class="button is-main" onClick={open}>
              {text.open}
            </button>
          </li>
        </ol>
      </div>
      <p class="problem" role="alert">
        {program.problem.value !== "" && withCode(program.problem.value)}
      </p>
      <div role="status">
        <p>{program.result.value}</p>
        <p class="work-status">{assigned ? text.inWorkshop(workStatus(exercise.id)) : null}</p>
      </div>
      <Solution program={program} />
    </>
  );
}

function commandsFor(starterName: string, exercise: string): string {
  const up = `quorumlab up --exercise ${exercise} --`;
  return starterName.endsWith(".go") ? `go mod init client && go mod tidy\n${up} go run .` : `${up} COMMAND`;
}

/** The button stays once the solution is shown, because it has the focus. */
function Solution({ program }: { program: Program }) {
  const source = program.solution.value;
  const note = solutionNote(program.exercise.id);
  return (
    <>
      {allowed(program.exercise.id).solutions && (
        <button type="button" class="link-button" onClick={() => void program.showSolution()}>
          {strings.showSolution}
        </button>
      )}
      {note !== "" && <p class="exercise-facts">{note}</p>}
      {source !== "" && (
        <section class="prose program-solution" aria-label={text.solution}>
          <Source key={source} source={source} />
        </section>
      )}
    </>
  );
}

/** Code with a Copy button. Preact does not own its text, because wrapping.ts divides it. Give it a key. */
function Source({ source }: { source: string }) {
  const fill = (figure: HTMLElement | null): void => {
    if (figure?.childElementCount === 0) {
      const [pre, code] = [element("pre", ""), element("code", "")];
      code.append(...(source.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) => element("span", "line", line)));
      pre.tabIndex = 0;
      pre.append(code);
      figure.append(pre, copier(strings.copy, source, code, "is-small"));
    }
  };
  return <figure class="run" ref={fill} />;
}
