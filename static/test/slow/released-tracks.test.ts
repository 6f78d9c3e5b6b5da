// Learners who finished a track of an earlier release, in today's tracks. released/*/tracks.json has each release's steps.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import test from "node:test";
import { Scorm12API } from "scorm-again";
import { withCarried } from "../../src/page/carried.ts";
import { onward } from "../../src/page/course/next.ts";
import type { Outline } from "../../src/page/course/outline.ts";
import { standingOf } from "../../src/page/course/standing.ts";
import { summarize } from "../../src/page/course/summary.ts";
import type { Track } from "../../src/page/course/tracks.ts";
import { merge, nothing, type Progress } from "../../src/page/progress.ts";
import { Lms } from "../../src/page/scorm/lms.ts";
import { Session } from "../../src/page/scorm/session.ts";
import { inMemory } from "../../src/page/scorm/shelves.ts";
import { encode } from "../../src/page/scorm/suspend.ts";
import { PROGRESS_KEY, parseProgress } from "../../src/page/storage.ts";

const home = readFileSync("dist/site/index.html", "utf8");
const outline: Outline = JSON.parse(/id="?outline"?>(.*?)<\/script>/s.exec(home)?.[1] ?? "");

const released = readdirSync("static/test/released").flatMap((release) => {
  const file = `static/test/released/${release}/tracks.json`;
  const lists: Record<string, string> = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  return Object.entries(lists).map(([id, steps]) => ({ release, id, steps: steps.split(" ") }));
});

/** The progress with which a new learner began, in the releases that note what was done before the tracks grew. */
const BEGAN_WITH: Readonly<Record<string, Progress>> = {
  "41589f08": { ...nothing, carried: { revision: 1, lessons: {}, exercises: {} } },
};

const idsOf = (steps: readonly string[], kind: string): string[] =>
  steps.filter((step) => step.startsWith(`${kind}:`)).map((step) => step.slice(kind.length + 1));

function withDone(before: Progress, steps: readonly string[]): Progress {
  const passed = { passed: true, attempts: 1, bestSeconds: 1, bestCommands: 1 };
  return merge(before, {
    ...nothing,
    lessons: Object.fromEntries(idsOf(steps, "lesson").map((id) => [id, "read"])),
    exercises: Object.fromEntries(idsOf(steps, "exercise").map((id) => [id, passed])),
  });
}

/** Stores progress and reads it again. */
const reloaded = (progress: Progress): Progress => parseProgress(JSON.stringify(progress));

/** Reports whether the track is finished, on which the home page and the finish page must agree. */
function isFinished(track: Track, progress: Progress): boolean {
  const situation = { now: 0, track: track.id, start: null, unfinished: null, review: "none" } as const;
  const onHome = !("link" in onward(outline, standingOf(outline, progress), situation, track));
  assert.equal(summarize(outline, track, progress).next.is !== "step", onHome);
  return onHome;
}

/** Opens today's package on a new device, with what the LMS stored for an earlier one. */
function launch(track: Track, steps: readonly string[], core: object) {
  const blank = { lesson: "", title: "", url: "", minutes: 0 };
  const done = [
    ...idsOf(steps, "lesson").map((lesson) => ({ ...blank, lesson })),
    ...idsOf(steps, "exercise").map((exercise) => ({ ...blank, exercise })),
  ];
  const api = new Scorm12API({ logLevel: "NONE" });
  api.loadFromJSON({ core: { student_id: "one", ...core }, suspend_data: encode({ attempt: "abcdef", done }) }, "cmi");
  const session = new Session(track, Lms.connect(api), { localStorage: inMemory(), sessionStorage: inMemory() });
  session.save();
  return {
    status: api.cmi.core.lesson_status,
    full: api.cmi.core.score.raw === "100",
    complete: session.next === undefined,
    onHome: isFinished(track, parseProgress(session.shelves.localStorage.getItem(PROGRESS_KEY))),
  };
}

test("the releases' tracks are recorded", () => assert.ok(released.length >= 14));

for (const { release, id, steps } of released) {
  test(`the track ${id} of release ${release} stays finished`, () => {
    const track = outline.tracks.find((one) => one.id === id) ?? assert.fail("the track is gone");
    const began = BEGAN_WITH[release] ?? nothing;
    const stored = withDone(began, steps);
    const newLearner = parseProgress(null);
    assert.ok(isFinished(track, reloaded(stored)));
    assert.ok(isFinished(track, reloaded(withDone(reloaded(stored), ["lesson:health"]))), "after more work");
    assert.ok(isFinished(track, reloaded(merge(newLearner, withCarried(stored)))), "after loading a file");
    assert.ok(!isFinished(track, reloaded(withDone(began, steps.slice(0, -1)))), "without the last step");
    const passed = launch(track, steps, { lesson_status: "passed", score: { raw: "100" } });
    assert.deepEqual(passed, { status: "passed", full: true, complete: true, onHome: true });

    const hasAllSteps = track.steps.every(({ lesson, exercise }) =>
      steps.includes(exercise === undefined ? `lesson:${lesson}` : `exercise:${exercise}`),
    );
    if (track.original !== undefined && !hasAllSteps) {
      assert.ok(!isFinished(track, reloaded(withDone(newLearner, steps))), "a new learner skips the new steps");
      const skipped = launch(track, steps, { lesson_status: "incomplete" });
      assert.deepEqual(skipped, { status: "incomplete", full: false, complete: false, onHome: false });
    }
  });
}
