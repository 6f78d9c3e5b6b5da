/** A presentation that loses the network and the server, with followers in separate profiles. */

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { classroom, clock, inspect, press, prints, screen, sees } from "./classroom.ts";
import { startNginx } from "./nginx.ts";
import { freePort, requires, waitUntil } from "./programs.ts";
import { Visit } from "./visit.ts";
import { ignoreComplaints, typeLines } from "./workshop.ts";

const visit = new Visit();

const BUFFERING_PROXY = `server { listen 443; location / { proxy_pass http://127.0.0.1:8080;
  proxy_set_header Host $http_host; proxy_ignore_headers X-Accel-Buffering; } }`;

async function eventHash(page: Page): Promise<string> {
  const events = await page.evaluate<string>("events.join('')");
  assert.match(events, /after-the-restart/);
  return createHash("sha256").update(events).digest("hex");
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

/** The panel with these controls is on another tab there. */
async function leaveAndRejoinOnAPhone(page: Page): Promise<void> {
  const wide = page.viewportSize() ?? assert.fail("no viewport");
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole("status").getByText("Following live").waitFor();
  await press(page, "Stop following");
  await page.getByRole("status").getByText("working on your own copy").waitFor();
  await press(page, "Rejoin");
  await page.setViewportSize(wide);
}

test("three followers end with the presenter's events", requires("nginx"), async (t) => {
  const { server, instructor, join } = await classroom(t, visit);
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
  await sees(instructor, "2 following");
  await press(brancher, "Raise hand");
  await brancher.getByLabel("What do you need help with?").fill("Why <m2>?");
  await press(brancher, "Raise hand");
  await press(instructor, "1 raised hand");
  await sees(instructor, "Why <m2>?");
  await inspect(instructor);
  await press(instructor, "Lower hand of Learner 2");
  await sees(instructor, "No raised hands");
  await press(instructor, "Close");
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
  await leaveAndRejoinOnAPhone(brancher);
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
  await press(late, "Play");
  await sees(late, "The presenter paused here");
  await late.locator('.member.is-lit[data-member="m2"]').waitFor();
  assert.doesNotMatch(await screen(brancher), /my-own-work/);
  await brancher.reload();
  await press(brancher, "Back to my copy");
  await waitUntil("the saved copy", async () => (await screen(brancher)).includes("my-own-work"));
  ignoreComplaints(visit, "net::ERR_");
});
