/** Live teaching, in separate profiles on an insecure origin. With PICTURES=DIR, it saves the guide's screenshots. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { startNginx } from "./nginx.ts";
import { freePort, requires, waitUntil } from "./programs.ts";
import { hasOutput, inBothThemes, Visit } from "./visit.ts";
import {
  createWorkshop,
  ignoreComplaints,
  joinWorkshop,
  KILL_THE_LEADER,
  openDevice,
  savedRun,
  startExercise,
  typeLines,
  WorkshopServer,
} from "./workshop.ts";

const visit = new Visit();
const { PICTURES } = process.env;

const BUFFERING_PROXY = `server { listen 443; location / { proxy_pass http://127.0.0.1:8080;
  proxy_set_header Host $http_host; proxy_ignore_headers X-Accel-Buffering; } }`;

const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).last().click();
const sees = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
const prints = (page: Page, text: string) => waitUntil(`the output ${text}`, () => hasOutput(page, text));
const screen = (page: Page) => page.locator(".xterm-rows").innerText();
const clock = (page: Page) => page.locator(".clock").textContent();

async function inspect(page: Page, picture = ""): Promise<void> {
  if (PICTURES && picture) {
    await page.screenshot({ path: `${PICTURES}/live-${picture}.png` });
  }
  assert.deepEqual(await inBothThemes(page), []);
}

/** Collects the events that the page's Worker has emitted since its current world started. */
function recordEvents(): void {
  const events: string[] = [];
  Object.assign(window, { events });
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener("message", ({ data }) => {
        events.length = data.type === "started" ? 0 : events.length;
        for (const event of data.type === "events" ? data.events : []) {
          events.push(`${JSON.stringify(event)}\n`);
        }
      });
    }
  };
}

async function eventHash(page: Page): Promise<string> {
  const events = await page.evaluate<string>("events.join('')");
  assert.match(events, /after-the-restart/);
  return createHash("sha256").update(events).digest("hex");
}

async function classroom(t: TestContext) {
  const server = new WorkshopServer(t);
  await server.start();
  const instructor = await visit.open({}, server.url);
  await instructor.addInitScript(recordEvents);
  const code = await createWorkshop(instructor, server);
  const join = async (name: string, base = server.url) => {
    const page = await openDevice(t, visit, base);
    await page.addInitScript(recordEvents);
    await joinWorkshop(page, base, code, name);
    return page;
  };
  return { server, instructor, join };
}

async function follow(page: Page): Promise<Page> {
  await page.getByRole("link", { name: "Follow", exact: true }).click();
  await page.locator(".member").first().waitFor();
  return page;
}

async function askTheRoom(instructor: Page, first: Page, second: Page): Promise<void> {
  await press(instructor, "Ask the room");
  await instructor.getByLabel("Use a prediction from this lesson").selectOption({ index: 1 });
  await instructor.getByText("Choices and commands").click();
  assert.match(await instructor.getByLabel("Commands to run").inputValue(), /etcdctl|lab /);
  await instructor.getByRole("textbox", { name: "Question" }).fill("One follower stops. Does the next write succeed?");
  await instructor.getByLabel("Choices, one per line").fill("* Yes\nNo, it times out");
  await instructor.getByLabel("Commands to run").fill("lab stop follower");
  await press(instructor, "Pause and ask");
  await press(first, "Yes");
  await press(second, "No, it times out");
  await sees(instructor, "2 answers");
  await sees(first, "The presenter has paused.");
  await inspect(instructor, "present");
  await inspect(first, "follow");
  await press(instructor, "Show what happens");
  await sees(second, "(correct)");
  await prints(second, "stopped");
  await press(instructor, "Dismiss");
}

test("three followers end with the presenter's events", requires("nginx"), async (t) => {
  const { server, instructor, join } = await classroom(t);
  const [offline, brancher] = [await join("Learner 1"), await join("Learner 2")];
  await instructor.getByRole("link", { name: "Live", exact: true }).click();
  await instructor.getByLabel("Start in").selectOption("put-and-get");
  await inspect(instructor);
  await press(instructor, "Start presenting");
  await typeLines(instructor, "etcdctl put owner presenter");
  await prints(instructor, "OK");
  await press(instructor, "Pause");
  await follow(offline);
  await follow(brancher);
  await instructor.getByLabel("Highlight").selectOption("m2");
  await brancher.locator(".member.is-lit").waitFor();
  await askTheRoom(instructor, offline, brancher);

  // One follower branches, one loses the network, and the presenter switches to the slides.
  await offline.context().setOffline(true);
  await sees(offline, "Reconnecting");
  await brancher.locator(".xterm-helper-textarea").press("x");
  await press(brancher, "Make a copy");
  await sees(brancher, "working on your own copy");
  await brancher.locator(".xterm-helper-textarea").press("Shift"); // xterm ignores insertText until it has seen a keyup
  await typeLines(brancher, "echo my-own-work");
  await prints(brancher, "my-own-work");
  await press(brancher, "Rejoin");
  await instructor.evaluate(`Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"))`);
  await server.kill();
  await typeLines(instructor, "sleep 1; echo after-the-restart");
  await sees(instructor, "Followers are not receiving updates");
  await prints(instructor, "after-the-restart");
  await press(instructor, "Pause");
  await server.start();
  await offline.context().setOffline(false);
  await prints(offline, "after-the-restart");

  // The latecomer is behind a proxy that buffers streams.
  const port = await freePort();
  await startNginx(t, server, port, BUFFERING_PROXY);
  const late = await join("Learner 3", `http://room.test:${port}`);
  await Promise.all([late.waitForRequest(/stream\.json.*wait=1/), follow(late)]);
  const followers = [offline, brancher, late];
  const together = async () => {
    for (const page of followers) {
      await waitUntil("the presenter's time", async () => (await clock(page)) === (await clock(instructor)));
    }
  };
  await instructor.getByRole("button", { name: "Play", exact: true }).press(",");
  await sees(late, "The presenter is showing an earlier moment.");
  await together();
  await instructor.locator(".lookback .is-main").click();

  await press(instructor, "Your turn");
  await sees(late, "Your turn:");
  await typeLines(late, "etcdctl get owner --print-value-only | tr a-z A-Z");
  await prints(late, "PRESENTER");
  await late.reload();
  await waitUntil("the copy after a reload", async () => (await screen(late)).includes("PRESENTER"));
  await instructor.reload(); // continues the same run, and the turn
  await press(instructor, "Bring everyone back");
  for (const page of followers) {
    await sees(page, "The presenter has paused.");
  }
  await press(instructor, "End presentation");
  await press(instructor, "End presentation");
  await sees(late, "The presentation has ended.");
  await together();
  const hash = await eventHash(instructor);
  assert.deepEqual(await Promise.all(followers.map(eventHash)), [hash, hash, hash]);

  await late.getByRole("link", { name: "Replay the presentation" }).click();
  await late.locator(".lookback.is-back").waitFor();
  assert.equal(await eventHash(late), hash);
  assert.equal(await late.locator(".live-part").count(), 1);
  await inspect(late, "replay");
  assert.doesNotMatch(await screen(brancher), /my-own-work/);
  await brancher.reload();
  await press(brancher, "Back to my copy");
  await waitUntil("the saved copy", async () => (await screen(brancher)).includes("my-own-work"));
  ignoreComplaints(visit, "net::ERR_");
});

test("an instructor watches a learner, tries a fix that earns nothing, and pins a note", async (t) => {
  const { instructor, join } = await classroom(t);
  const learner = await join("Learner 1");
  await startExercise(learner, "kill-the-leader");
  await typeLines(learner, "lab kill follower");
  await press(learner, "Raise hand");
  await learner.getByLabel("What do you need help with?").fill("I ran lab kill <member>, but there is no election.");
  await press(learner, "Raise hand");
  await sees(instructor, "lab kill <member>");
  await inspect(instructor, "queue");
  await instructor.getByRole("link", { name: "Watch Learner 1 live" }).click();
  await sees(learner, /is watching/);
  await sees(instructor, /^Live$/);
  await typeLines(learner, "lab start all; sleep 1; lab status");
  await prints(instructor, "no faults");
  await press(learner, "Pause");
  await sees(instructor, "paused or not in view");
  await inspect(instructor, "watch");

  await instructor.locator("#time-end button").last().press(",");
  await sees(instructor, "You are looking at an earlier moment.");
  const pinned = (await instructor.getByText(/^Pinned to/).innerText()).replace("Pinned to ", "");
  await press(instructor, "Try a fix from here");
  await typeLines(instructor, ...KILL_THE_LEADER);
  await instructor.locator(".live-steps .is-passed").first().waitFor();
  await instructor.getByLabel("Note to the learner").fill("Here, <member> has to be the leader.");
  await press(instructor, "Send and lower hand");
  await press(instructor, "Back to the learner's run");
  await sees(learner, "Here, <member> has to be the leader.");
  await press(learner, `Show ${pinned}`);
  await waitUntil("the pinned instant", async () => (await clock(learner))?.endsWith(pinned));
  await inspect(learner, "note");
  await press(learner, "Dismiss");
  await sees(instructor, "(read)");
  await sees(learner, "Raise hand");
  assert.equal((await savedRun(learner, "kill-the-leader"))?.inputs.length, 3);

  await learner.locator(".workshop-link").click();
  await sees(learner, /0 of \d points/);
  await learner.getByRole("link", { name: "Show the moment" }).click();
  await waitUntil("the pinned instant of the copy", async () => (await clock(learner))?.endsWith(pinned));
  ignoreComplaints(visit, "status of 409");
});
