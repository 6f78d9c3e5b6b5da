/** What a SCORM package tells an LMS, with scorm-again as the LMS. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { Scorm12API } from "scorm-again";
import type { Track } from "../src/page/course/tracks.ts";
import { nothing, withAnswer, withAttempt } from "../src/page/progress.ts";
import { findApi, Lms } from "../src/page/scorm/lms.ts";
import { Session } from "../src/page/scorm/session.ts";
import { inMemory, namesIn, type Shelves } from "../src/page/scorm/shelves.ts";
import { decode, encode, newAttempt } from "../src/page/scorm/suspend.ts";
import { PROGRESS_KEY, parseProgress } from "../src/page/storage.ts";

const trackOf = (...exercises: string[]): Track => ({
  id: "track",
  title: "Track",
  steps: exercises.map((exercise) => ({ lesson: "lesson", exercise, title: "", url: "", minutes: 1 })),
});
const newBrowser = (): Shelves => ({ localStorage: inMemory(), sessionStorage: inMemory() });

/** Launches a package for a learner. `core` and `suspended` are what the LMS has stored. */
function launch(browser: Shelves, core: object = {}, suspended = "", course = trackOf("a", "b")) {
  const api = new Scorm12API({ logLevel: "NONE" });
  api.loadFromJSON({ core: { student_id: "one", ...core }, suspend_data: suspended }, "cmi");
  const session = new Session(course, Lms.connect(api), browser);
  session.save();
  const progress = () => parseProgress(session.shelves.localStorage.getItem(PROGRESS_KEY));
  return {
    api,
    session,
    progress,
    result: () => `${api.cmi.core.lesson_status} ${api.cmi.core.score.raw}`,
    pass(id: string): void {
      const passed = withAttempt(progress(), id, { passed: true, revealed: false, seconds: 1, commands: 1 });
      session.shelves.localStorage.setItem(PROGRESS_KEY, JSON.stringify(passed));
    },
  };
}

test("the largest course that the packager accepts fits into suspend_data", () => {
  const [, limit] = /MaxSteps = (\d+)/.exec(readFileSync("server/site/build/scorm.go", "utf8")) ?? [];
  const { steps } = trackOf(...Array.from({ length: Number(limit) }, (_, i) => `a-long-name-of-an-exercise-${i}`));
  const text = encode({ attempt: newAttempt(), done: steps });
  assert.ok(steps.length > 0 && text.length <= 4096, `${text.length} characters`);
  assert.deepEqual(decode(text, steps).done, steps);
  assert.deepEqual(decode("{another format}", steps), { attempt: "", done: [], others: "" });
});

test("answers stay in the browser, and take no room in suspend_data", () => {
  const browser = newBrowser();
  const { api, session, progress, pass } = launch(browser);
  const ids = Array.from({ length: 500 }, (_, i) => `lesson.${i}`);
  const answered = ids.reduce((before, id) => withAnswer(before, id, false, 1), progress());
  session.shelves.localStorage.setItem(PROGRESS_KEY, JSON.stringify(answered));
  pass("a");
  assert.equal(api.cmi.suspend_data.length, "1.ATTEMP.KEYKEY".length);
  assert.deepEqual(launch(browser, {}, api.cmi.suspend_data).progress().answers, progress().answers);
});

test("progress that release 13b49b9a stored in an LMS is read", () => {
  const { steps } = trackOf("put-and-get", "kill-the-leader", "split-six");
  const lesson = { lesson: "elections", title: "", url: "", minutes: 1 };
  const stored = decode("1.Ab-_09.Zgo6Vw3BGGdZ", [...steps, lesson]);
  assert.deepEqual(stored, { attempt: "Ab-_09", done: [steps[1], lesson], others: "" });
});

test("neither the score nor the status goes down in an updated package, or if progress is erased", () => {
  const first = launch(newBrowser());
  first.pass("a");
  assert.equal(first.result(), "incomplete 50");
  first.session.shelves.localStorage.setItem(PROGRESS_KEY, JSON.stringify(nothing));
  first.pass("b");
  assert.equal(first.result(), "passed 100");
  const stored = { lesson_status: "passed", score: { raw: "100" } };
  const updated = launch(newBrowser(), stored, first.api.cmi.suspend_data, trackOf("new", "b", "a"));
  assert.equal(updated.result(), "passed 100");
  assert.deepEqual(Object.keys(updated.progress().exercises), ["a", "b"]);
});

test("progress that the LMS refused is sent by the next launch", () => {
  const browser = newBrowser();
  const first = launch(browser);
  const stored = first.api.cmi.suspend_data;
  first.api.LMSCommit = () => "false";
  first.pass("a");
  assert.equal(first.session.state, "unsaved");
  assert.equal(launch(browser, {}, stored).result(), "incomplete 50");
});

test("a new attempt starts empty, but an LMS that only lost suspend_data does not erase the browser's work", () => {
  const browser = newBrowser();
  launch(browser).pass("a");
  assert.equal(launch(browser, { score: { raw: "50" } }).session.completed, 1);
  assert.equal(launch(browser).result(), "incomplete 0");
});

test("review and browse modes show progress, and change neither the LMS nor the browser", () => {
  const earlier = launch(newBrowser());
  earlier.pass("a");
  for (const lesson_mode of ["review", "browse"]) {
    const browser = newBrowser();
    const review = launch(browser, { lesson_mode }, earlier.api.cmi.suspend_data);
    assert.deepEqual(Object.keys(review.progress().exercises), ["a"]);
    review.pass("b");
    assert.equal(review.session.state, "review");
    assert.equal(review.api.cmi.suspend_data, earlier.api.cmi.suspend_data);
    assert.deepEqual(namesIn(browser.localStorage), []);
  }
});

test("the review of a passed attempt keeps its work in the browser, and a new attempt starts empty", () => {
  const earlier = launch(newBrowser());
  earlier.pass("a");
  earlier.pass("b");
  const browser = newBrowser();
  const core = { lesson_mode: "review", lesson_status: "passed", score: { raw: "100" } };
  const reopen = () => launch(browser, core, earlier.api.cmi.suspend_data);
  const review = reopen();
  review.pass("optional");
  assert.equal(review.api.cmi.suspend_data, earlier.api.cmi.suspend_data);
  assert.deepEqual(Object.keys(reopen().progress().exercises).sort(), ["a", "b", "optional"]);
  assert.equal(launch(browser).result(), "incomplete 0");
});

test("progress is reported if the browser refuses storage, or runs out of it", () => {
  const refuse = (): never => assert.fail("refused");
  const blocked = launch(Object.defineProperty(newBrowser(), "localStorage", { get: refuse }));
  blocked.pass("a");
  assert.equal(blocked.result(), "incomplete 50");

  const browser = newBrowser();
  const full = launch(browser);
  browser.localStorage.setItem = refuse;
  assert.throws(() => full.pass("a"), /refused/);
  assert.equal(full.result(), "incomplete 50");
});

test("the API is found past a frame of another origin, and around the opener", () => {
  const top = (fields: object) => {
    const frame = { opener: null, ...fields };
    return Object.assign(frame, { parent: frame }) as unknown as Window;
  };
  const API = new Scorm12API({ logLevel: "NONE" });
  const foreign = Object.defineProperty({ parent: top({ API }) }, "API", { get: () => assert.fail("cross-origin") });
  assert.equal(findApi({ parent: foreign } as Window), API);
  assert.equal(findApi({ parent: top({ opener: { parent: top({ API }) } }) } as Window), API);
  assert.equal(findApi(top({})), undefined);
});

test("two activities with the same package keep their own work", () => {
  const browser = newBrowser();
  const first = launch(browser);
  const stored = first.api.cmi.suspend_data;
  first.api.LMSCommit = () => "false";
  first.pass("a");
  assert.equal(launch(browser).result(), "incomplete 0");
  assert.equal(launch(browser, {}, stored).result(), "incomplete 50");
  for (let i = 0; i < 4; i++) {
    launch(browser);
  }
  assert.equal(launch(browser, {}, stored).result(), "incomplete 0", "old attempts give up their storage");
});

test("steps survive a package that does not have them", () => {
  const first = launch(newBrowser());
  first.pass("a");
  const wrong = launch(newBrowser(), {}, first.api.cmi.suspend_data, trackOf("other"));
  wrong.pass("other");
  assert.equal(launch(newBrowser(), {}, wrong.api.cmi.suspend_data).session.completed, 1);
});

test("a window in which nothing was completed sets no results", () => {
  const { api, session } = launch(newBrowser());
  const set: string[] = [];
  api.LMSSetValue = (element) => String(set.push(element) > 0);
  session.visit("another-lesson");
  session.finish();
  assert.ok(set.includes("cmi.core.lesson_location"));
  assert.doesNotMatch(set.join(), /suspend_data|raw|status/);
});
