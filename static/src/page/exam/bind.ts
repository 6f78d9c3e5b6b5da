import { computed, effect } from "@preact/signals";
import { h, render } from "preact";
import { inRoom } from "../class/room.ts";
import { connection, status } from "../class/status.ts";
import type { LabConfig } from "../config.ts";
import { element } from "../course/dialog.ts";
import type { Dock } from "../dock/dock.tsx";
import type { Layout } from "../dock/layout.ts";
import { strings } from "../strings.ts";
import type { Lab } from "../lab.ts";
import type { Keeper } from "../runs/keeper.ts";
import { showTab } from "../tabs.ts";
import { Exam, type ExamActions } from "./exam.ts";
import { bindConcealment } from "./concealment.tsx";
import type { Sealed } from "./sealed.ts";
import { ExamBar, ExamView } from "./views.tsx";

export { Sealed } from "./sealed.ts";

/** bindExam puts the exam into its page; true if a sitting goes on, and has the lab. */
export function bindExam(config: LabConfig & Required<Pick<LabConfig, "exam">>, lab: Lab, seal: Sealed, keeper: Keeper, actions: ExamActions, dock: Dock, layout: Layout): boolean {
  const exam = new Exam(config, lab, seal, keeper, actions);
  const intro = document.getElementById("exam-intro");
  const [bar, place] = [document.getElementById("exam-bar"), document.getElementById("exam")];
  if (bar === null || place === null) {
    throw new Error("the page has no #exam-bar and no #exam");
  }
  render(h(ExamBar, { exam }), bar);
  render(h(ExamView, { exam }), place);
  // Without a session, a link to a workshop's task would otherwise offer the mock exam as if it were that exam.
  const signedOut = element("p", "exam-signed-out", strings.examSignedOut);
  signedOut.setAttribute("role", "alert");
  effect(() => {
    if (inRoom() && connection.value === "signed out") {
      intro?.prepend(signedOut);
    } else {
      signedOut.remove();
    }
  });
  effect(() => {
    // The course's duration may not be the workshop's.
    intro?.querySelector(".eyebrow")?.toggleAttribute("hidden", status.value?.exam !== undefined);
    if (status.value?.exam !== undefined) {
      intro?.querySelector("h1")?.replaceChildren(strings.examWorkshopTitle);
    }
    for (const practiceOnly of intro?.querySelectorAll(".lede, .prose") ?? []) {
      practiceOnly.toggleAttribute("hidden", status.value?.exam?.sealed === true);
    }
    intro?.toggleAttribute("hidden", exam.sitting.value !== null);
    const asking = inRoom() && status.value?.received === undefined && connection.value === "connected";
    intro?.classList.toggle("is-known", !asking);
  });
  effect(() => {
    const changing = exam.going && exam.sitting.value?.managed === true && exam.own.value === null;
    // The grace period is for the cluster, not extra time to type.
    document.getElementById("lab")?.toggleAttribute("inert", exam.busy.value || exam.ending.value || changing || exam.hidesCluster);
  });
  // During a pause, the cluster is hidden and its time does not pass.
  let held = false;
  effect(() => {
    document.getElementById("lab")?.classList.toggle("is-exam-paused", exam.hidesCluster);
    if (exam.paused && lab.playing.value) {
      held = true;
      queueMicrotask(() => lab.pause());
    } else if (!exam.paused && held) {
      held = false;
      queueMicrotask(() => exam.going && !exam.ending.value && lab.play());
    }
  });
  computed(() => exam.paused).subscribe((paused) => paused && showTab("text"));
  // The exam bar is hidden in a phone's Lab tab and behind a maximized terminal.
  const clock = element("p", "exam-header-clock figure");
  document.getElementById("search-button")?.before(clock);
  effect(() => {
    const { ms, phase } = exam.clock.value;
    const time = strings.examMinutesLeft(Math.ceil(ms / 60_000));
    const left = exam.paused ? strings.examPausedShort : phase === "late" ? strings.examLateMark : time;
    clock.textContent = exam.going ? left : "";
  });
  // A dialog that was opened before the attempt started on another device could otherwise be used during it.
  lab.confined.subscribe((confined) => confined && document.querySelector<HTMLDialogElement>("dialog.share")?.close());
  bindConcealment(dock, layout);
  exam.goOn();
  exam.followServer();
  return exam.going;
}
