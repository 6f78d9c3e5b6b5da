// The mock exam: begun, left and come back to, ended by hand and by the clock; the report; runbooks beside their tasks.

import assert from "node:assert/strict";
import test from "node:test";
import type { KeptRun } from "../../src/page/runs/store.ts";
import { begin, expectConcealed, finish, points, solution, solve, type Task, tasks } from "./exam.ts";
import { liveTest } from "./harness/live.ts";
import { site, Visit } from "./visit.ts";

const visit = new Visit();

const button = (name: string) => visit.page.getByRole("button", { name, exact: true });

/** How many inputs each run has that the browser keeps of a task; the exercise is one. */
async function inputsKept({ id }: Pick<Task, "id">): Promise<number[]> {
  const texts = await visit.page.evaluate(
    (prefix) =>
      Object.keys(localStorage)
        .filter((name) => name.startsWith(prefix))
        .map((name) => localStorage.getItem(name) ?? ""),
    `quorumlab.run.exam.${id}.`,
  );
  return texts.map((text) => (JSON.parse(text) as KeptRun).run.recording.inputs.length);
}

test("what was done before the page was closed counts, and the clock ends the exam by itself", async () => {
  await begin(visit);
  const [first] = await tasks(visit);
  assert.ok(first !== undefined);
  await solve(visit, first);
  await button("Next task").click();
  await visit.until("what was done is kept", async () => (await inputsKept(first)).some((inputs) => inputs > 1));
  await visit.page.reload();
  await visit.page.locator(".exam-sheet .prose").waitFor();
  await visit.page.evaluate(() => {
    const sitting = JSON.parse(localStorage.getItem("quorumlab.exam") ?? "{}") as { ends: number };
    localStorage.setItem("quorumlab.exam", JSON.stringify({ ...sitting, ends: Date.now() - 1000 }));
  });
  await visit.page.goto(`${site}/exam/`);
  await visit.page.locator(".exam-report").waitFor();
  assert.match(await visit.page.locator(".exam-report").innerText(), /Time ran out\./);
  assert.equal((await points(visit))[0], `${first.points} / ${first.points}`);
  await button("Take it again").click();
  await visit.page.locator(".exam-sheet .prose").waitFor();
  assert.ok(
    (await inputsKept(first)).every((inputs) => inputs === 1),
    "what was done before is no part of another sitting",
  );
});

/** Enters the solution of the Deployment task while paused, so that it can only take effect in the grace period. */
async function solveAtTheLastMoment(separator: string): Promise<{ task: Task; at: number }> {
  await begin(visit);
  const all = await tasks(visit);
  const at = all.findIndex(({ id }) => id === "cka-deployment");
  const task = all[at];
  assert.ok(task !== undefined);
  await visit.page.locator(".exam-task").nth(at).click();
  await visit.until("the task has started", async () => (await inputsKept(task)).length > 0);
  await visit.prompt();
  assert.match((await visit.page.locator(".exam-sheet .task-rules").textContent()) ?? "", /must form one cluster/);
  assert.equal(await button("Check my work").count(), 0);
  await visit.page.getByRole("button", { name: /^Pause/ }).click();
  const script = (await solution(visit, task))
    .split("\n")
    .filter((line) => /^[^#]/.test(line))
    .join(separator);
  await visit.page.locator(".xterm-helper-textarea").evaluate((terminal, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    terminal.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
  }, `${script}\r`);
  await visit.until("the line is saved", async () => (await inputsKept(task)).some((inputs) => inputs > 1));
  return { task, at };
}

/** Leaves the page, sets one of the sitting's times to now, and returns to the report. */
async function returnWith(time: "ends" | "endRequested"): Promise<void> {
  await visit.page.goto(`${site}/licenses/`);
  await visit.page.evaluate((time) => {
    const sitting = JSON.parse(localStorage.getItem("quorumlab.exam") ?? "{}") as object;
    localStorage.setItem("quorumlab.exam", JSON.stringify({ ...sitting, [time]: Date.now() }));
  }, time);
  await visit.page.goto(`${site}/exam/`);
  await visit.page.locator(".exam-report").waitFor();
}

/** Reloads the page as soon as it starts to grade. */
async function endAndReload(): Promise<void> {
  await button("End the exam").click();
  await visit.page.locator("#exam").evaluate((exam) => {
    const observer = new MutationObserver(() => exam.textContent?.includes("Grading your exam") && location.reload());
    observer.observe(exam, { childList: true, subtree: true });
  });
  await Promise.all([visit.page.waitForEvent("load"), button("End it").click()]);
  await visit.page.locator(".exam-report").waitFor();
}

const endings: [name: string, separator: string, endExam: () => Promise<void>][] = [
  [
    "the candidate pastes several lines, leaves the task and reloads",
    "\r",
    async () => {
      await visit.page.locator(".exam-task").first().click();
      await visit.page.getByText(/^Task 1 of/).waitFor();
      await visit.page.reload();
      await finish(visit);
    },
  ],
  ["the candidate ends the exam and reloads before the report", "; ", endAndReload],
  ["the exam expires while the page is closed", "; ", () => returnWith("ends")],
];

for (const [name, separator, endExam] of endings) {
  test(`the cluster settles, and the server awards the same points, when ${name}`, async () => {
    const { task, at } = await solveAtTheLastMoment(separator);
    await endExam();
    assert.equal((await points(visit))[at], `${task.points} / ${task.points}`);
    const stored = await visit.page.evaluate(() => Object.entries<string>(localStorage));
    const saved = stored.find(([key]) => key.startsWith(`quorumlab.run.exam.${task.id}.`))?.[1] ?? "";
    const data = (JSON.parse(saved) as KeptRun).run.recording;
    const response = await visit.page.request.post(`${site}/api/v1/verdicts`, { data, timeout: 180_000 });
    const result = (await response.json()) as { passed: boolean; points: number };
    assert.deepEqual([result.passed, result.points], [true, task.points], JSON.stringify(result));
  });
}

test("an exam that was left while it ended, with no work to settle, has a working terminal", async () => {
  await begin(visit);
  await returnWith("endRequested");
  await visit.prompt();
  await visit.type("echo answer-$((6 * 7))");
  await visit.shows("answer-42");
});

test("nobody goes back in time to do it better", async () => {
  await begin(visit);
  await visit.type("kubectl create namespace wrong");
  await visit.prompt();
  await visit.page.getByRole("slider", { name: "Timeline" }).focus();
  await visit.page.keyboard.press("ArrowUp");
  await button("To now").or(visit.page.locator(".lookback button.is-main")).first().waitFor();
  assert.equal(await visit.page.locator(".lookback button").count(), 1);
  await visit.type("echo after");
  await visit.shows("after");
  assert.ok((await visit.lines()).some((line) => line.includes("kubectl create namespace wrong")));
  assert.equal(await visit.page.locator(".runs").count(), 0);
});

test("the tasks that the exam had earlier are a second set, whose faults only the replay shows", async () => {
  await visit.open();
  await visit.page.goto(`${site}/exam/`);
  await visit.prompt();
  await visit.page.getByRole("button", { name: "Take the other set of 8 tasks" }).click();
  await visit.page.locator(".exam-sheet .prose").waitFor();
  assert.equal(await visit.page.locator(".exam-task").count(), 8);
  const earlier = await visit.page.evaluate(() =>
    (JSON.parse(localStorage.getItem("quorumlab.exam") ?? "{}") as { tasks: { id: string }[] }).tasks.map(
      ({ id }) => id,
    ),
  );
  assert.ok(
    earlier.every((id) => id.startsWith("exam-")),
    earlier.join(),
  );
  await visit.prompt();

  await visit.page.getByRole("button", { name: /^Task \d: Diagnose two faulty members/ }).click();
  await visit.page.getByRole("heading", { name: "Diagnose two faulty members" }).waitFor();
  await visit.until("the task has started", async () => (await inputsKept({ id: "exam-diagnose" })).length > 0);
  await visit.prompt();
  await visit.type("lab status");
  await visit.shows("faults are not listed in an exam");
  await expectConcealed(visit.page, /700 ?ms|2380 (closed|drop)|is dropped|pre-candidate +\d|lab (disk|firewall)/, 17);
  assert.deepEqual(await visit.violations(), []);
  await finish(visit);
  await visit.page.getByRole("button", { name: "Replay your run" }).last().click();
  await visit.page.locator("#stage").getByText("fsync 700 ms").waitFor();
});

test("a task that does not arrive is asked for again", async () => {
  await visit.open();
  await visit.page.route("**/variants-*", (route) => route.abort());
  await visit.page.goto(`${site}/exam/`);
  await visit.page.getByRole("button", { name: "Begin the exam" }).click();
  await visit.page.getByRole("alert").getByText("The task could not load.").waitFor();
  await visit.page.unroute("**/variants-*");
  await visit.page.getByRole("button", { name: "Try again" }).click();
  await visit.page.locator(".exam-sheet .prose").waitFor();
  visit.complaints = visit.complaints.filter((text) => !text.includes("ERR_FAILED"));
});

liveTest("a script is tried on many seeds, a bad one shows the seed on which it fails", async () => {
  await visit.open();
  await visit.page.goto(`${site}/exercises/runbook-roll/`);
  const script = visit.page.getByLabel("Your script");
  await script.fill("lab stop m1 m2\nsleep 3\nlab start m1 m2\n");
  await visit.page.getByLabel("Number of random seeds").selectOption("10");
  await button("Run it on 10 seeds").click();
  await visit.page.getByText("Passes on 0 of 10: see seed 1").waitFor();
  await visit.page.getByText("safety: Two members were down or still starting at the same time.").first().waitFor();
  assert.deepEqual(await visit.violations(), []);
  await visit.page.getByRole("button", { name: "Replay" }).first().click();
  await visit.showsInput("lab stop m1 m2");
  await visit.page.reload();
  assert.match(await visit.page.getByLabel("Your script").inputValue(), /^lab stop m1 m2/);
});

test("an exercise is somebody's own: the same words each time, others for others", async () => {
  await visit.open();
  const task = async (who: string): Promise<string> => {
    await visit.page.goto(`${site}/lessons/put-and-get/?learner=${who}`);
    await visit.page.locator("#search-button:enabled").waitFor();
    await visit.page.locator('[data-start-exercise="put-and-get"]').click();
    await visit.page.getByText(`For ${who}: your course ID determines the names, values`).first().waitFor();
    return visit.page.locator("#exercise-put-and-get .prose[data-variant]").innerText();
  };
  const all = [await task("ada"), await task("ben"), await task("cleo"), await task("dov")];
  assert.ok(new Set(all).size > 1, all.join("\n"));
  assert.equal(await task("ada"), all[0]);
  await visit.page.goto(`${site}/`);
  assert.equal(await visit.page.getByLabel("Your course ID").inputValue(), "ada");
});
