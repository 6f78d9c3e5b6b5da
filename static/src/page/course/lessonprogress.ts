/** Records what a learner does on a lesson's page, and tells them what it still needs (see activity.ts). */

import { hasPracticed } from "../activity.ts";
import { bindReading } from "../blocks.ts";
import { member } from "../class/member.ts";
import { keepActivity, keepLesson, onProgress, onWrite, readProgress } from "../storage.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";

const QUESTIONS = "[data-question], [data-puzzle]";

/** Without `hasLab`, the browser cannot run commands, and only questions count as something to do. */
export function bindLessonProgress(lesson: string, hasLab: boolean): void {
  const end = document.getElementById("lesson-end");
  const hasPractice = document.querySelector(hasLab ? `${QUESTIONS}, [data-run], [data-predict]` : QUESTIONS) !== null;
  const isDone = (): boolean => readProgress().lessons[lesson] === "read";

  keepLesson(lesson, "opened");
  tellWorkshop(lesson, "opened");
  bindReading(() => (hasPractice ? keepActivity(lesson, "end") : keepLesson(lesson, "read")));
  let told = false;
  onWrite(() => {
    if (!told && isDone()) {
      told = true;
      tellWorkshop(lesson, "read");
    }
  });

  const note = element("p", "lesson-remaining", strings.lessonRemaining);
  const showNote = (): void => {
    note.hidden = !hasPractice || isDone() || hasPracticed(readProgress(), lesson);
  };
  showNote();
  end?.before(note);
  onWrite(showNote);
  onProgress(showNote); // listening also restores what another tab overwrites at the same moment
}

function tellWorkshop(lesson: string, progress: "opened" | "read"): void {
  if (member() !== "") {
    void import("../class/drafts.ts").then(({ saveLessonProgress }) => saveLessonProgress(lesson, progress));
  }
}
