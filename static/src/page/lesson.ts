/** A page with a lab: makes the text work at once, and then fetches the lab (main.ts). */

import { bindThemeButton } from "./appearance.ts";
import { bindWorkshop } from "./class/bind.ts";
import { readConfig } from "./config.ts";
import { bindCopyButtons } from "./copying.ts";
import { element } from "./course/dialog.ts";
import { forwardAnchor, forwardLinked } from "./course/forward.ts";
import { bindTerms } from "./course/glossary.ts";
import { learner } from "./course/learner.ts";
import { bindLessonProgress } from "./course/lessonprogress.ts";
import { loadEarly } from "./early.ts";
import { bindSearch } from "./course/searchkey.ts";
import { followTrack } from "./course/trackpage.ts";
import { bindDividers } from "./dividers.ts";
import { bindKeyboard } from "./keyboard.ts";
import { bindShortcuts } from "./shortcuts.ts";
import { at } from "./site.ts";
import { strings } from "./strings.ts";
import { bindTabs, keepTab, showInText } from "./tabs.ts";
import { bindEarly, typesOnGlass } from "./terminal/early.ts";
import { bindTranslation } from "./translation.ts";
import { bindCodeWrapping } from "./wrapping.ts";

const config = readConfig();
const alone = document.documentElement.classList.contains("no-lab"); // needs.ts has said why
if (!forwardAnchor()) {
  if (config !== null && !alone) {
    loadEarly(config);
    (config.scripts ?? []).forEach(preload);
  }
  setTimeout(bindPage); // asking for so many scripts is long enough for one piece
}

/** bindPage makes the text work, and then fetches the lab. */
function bindPage(): void {
  bindTranslation();
  bindThemeButton();
  bindSearch();
  bindWorkshop();
  learner(); // stores the course ID in the address, for the exercises that follow
  bindDividers();
  addEventListener("hashchange", forwardLinked);
  bindTabs(document.body.classList.contains("is-exercise") ? keepTab() : () => undefined);
  bindEarly();
  bindKeyboard();
  bindShortcuts();

  const text = document.getElementById("text");
  if (text !== null) {
    bindTerms(text);
    bindCodeWrapping(text);
    if (text.scrollTop === 0) {
      showInText(document.querySelector("#text :target"), "auto"); // a reload restores only the window's position
    }
  }

  if (config !== null) {
    followTrack(config);
  }
  const lesson = config?.lesson;
  if (lesson !== undefined) {
    bindLessonProgress(lesson, !alone);
  }

  bindCopyButtons(alone ? "[data-copy], [data-run]" : "[data-copy]");
  const loadQuestions = watchQuestions(lesson, text);
  if (alone) {
    loadQuestions();
    void import("./course/offline.ts").then(({ keepOffline }) => keepOffline(false));
  } else {
    import("./main.ts").then(({ started }) => started).catch(() => tellMissing()).finally(loadQuestions);
    requestAnimationFrame(() => setTimeout(loadTerminal)); // once the page is laid out: before, to ask what is seen lays it out once more
  }
}

/**
 * Binds the lesson's questions when one comes near the viewport, or when the returned function is called. Until then,
 * and if their script fails to load, they are text with a folded answer.
 */
function watchQuestions(lesson: string | undefined, root: HTMLElement | null): () => void {
  const unbound = [...document.querySelectorAll<HTMLElement>("[data-question], [data-puzzle]")];
  const load = (): void => {
    observer.disconnect();
    if (lesson !== undefined && unbound.length > 0) {
      import("./questions/lesson.tsx").then(({ bindQuestions }) => bindQuestions(lesson, unbound.splice(0)), () => undefined);
    }
  };
  const near = { root, rootMargin: "50%" };
  const observer = new IntersectionObserver((seen) => seen.some((one) => one.isIntersecting) && load(), near);
  unbound.forEach((callout) => observer.observe(callout));
  return load;
}

/** loadTerminal asks for the terminal's script where it is wanted at once; main.ts does too, one way to the server later. */
function loadTerminal(): void {
  if (!typesOnGlass() && document.getElementById("terminal")?.checkVisibility?.() === true) {
    import("./terminal/console.ts").catch(() => undefined);
  }
}

/** preload asks for a script at once: the browser would find what main.ts imports only when that is there. */
function preload(address: string): void {
  const link = element("link", "");
  link.rel = "modulepreload";
  link.href = at(address);
  document.head.append(link);
}

/** Without the lab the text is still there; what is missing can be asked for again. */
function tellMissing(): void {
  const card = element("div", "overlay-card is-failure");
  const retry = element("button", "button is-main", strings.retry);
  retry.addEventListener("click", () => location.reload());
  card.append(element("p", "overlay-title", strings.downloadFailedTitle), element("p", "", strings.downloadFailed), retry);
  const overlay = element("div", "overlay");
  overlay.setAttribute("role", "alert");
  overlay.append(card);
  document.getElementById("overlay")?.replaceChildren(overlay);
  document.getElementById("bench")?.classList.add("has-failed");
}
