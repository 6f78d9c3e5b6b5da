/** The timeline of a debrief. Each line rewinds the original run to its instant. */

import { useState } from "preact/hooks";
import { TICK_MICROS } from "../../core/recording.ts";
import { withCode } from "../panels/code.tsx";
import { text } from "../strings/oncallpage.ts";
import { showTab } from "../tabs.ts";
import { type Evidence, showEvidence } from "../why/evidence.ts";
import { clockTime, type Line, type Report } from "./report.ts";
import type { Shift } from "./shift.ts";

/** Shows evidence in the original run, also from a branch. */
export async function openEvidence(shift: Shift, evidence: Evidence): Promise<void> {
  await shift.incident.rewind(evidence.at ?? 0);
  showEvidence(shift.lab, evidence);
}

export function Timeline({ shift, report }: { shift: Shift; report: Report }) {
  const [selected, select] = useState(-1);
  const jump = (index: number, line: Line): void => {
    select(index);
    shift.lab.spotlight.value = null; // typing at evidence would return to the present, instead of branching
    showTab("lab");
    if (line.what === "evidence" && line.state !== undefined) {
      void openEvidence(shift, { ...line, what: line.state });
    } else if (line.what === "command" || line.what === "unsafe") {
      void shift.incident.rewind(Math.max(0, line.at - TICK_MICROS)); // a branch from here does not run the command
    } else {
      void shift.incident.rewind(line.at);
    }
  };
  const current = shift.lab.live.value ? -1 : selected;
  return (
    <section>
      <h2>{text.timeline}</h2>
      <p class="incident-note">{text.timelineNote}</p>
      <ol class="findings">
        {report.timeline.map((line, i) => (
          <li key={i} data-finding={line.what} class={line.what !== "command" && line.ok ? "is-ok" : ""}>
            <button type="button" aria-current={i === current} onClick={() => jump(i, line)}>
              <span class="finding-time figure">{clockTime(line.at)}</span> <strong>{text.findings[line.what]}</strong>{" "}
              <span>{line.what === "command" ? <code>{line.text}</code> : withCode(line.text)}</span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}
