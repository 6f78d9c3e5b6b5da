/** The page of `quorumlab up` shows a real client's writes, and breaks the cluster under it. */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { test } from "node:test";
import { showPanel } from "./panels.ts";
import { Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const visit = new Visit();

test("the page follows a real client, controls its cluster, and says when that has stopped", async (t) => {
  const up = spawn(QUORUMLAB_BIN, ["up"], { stdio: ["ignore", "ignore", "pipe"] });
  t.after(() => up.kill());
  let link = "";
  for await (const line of createInterface(up.stderr)) {
    link = /^Watch it at (.*)$/.exec(line)?.[1] ?? "";
    if (link !== "") {
      break;
    }
  }
  const { origin, hash } = new URL(link);
  const access = hash.slice(1);
  const m1 = `http://127.0.0.1:${Number(new URL(origin).port) + 1}`;
  const put = (value: string) =>
    fetch(`${m1}/v3/kv/put`, { method: "POST", body: JSON.stringify({ key: btoa("real"), value: btoa(value) }) });
  await put("before-the-page");

  const page = await visit.open({}, origin);
  await page.goto(origin);
  await page.getByText("Open the link that quorumlab up printed.").waitFor();
  await page.goto(link);
  await page.getByText(m1, { exact: true }).waitFor();
  await visit.prompt();
  await visit.type("etcdctl get real");
  await visit.shows("before-the-page");
  await visit.type("cat > f");
  const delivered = page.waitForResponse((response) => /typed here/.test(response.request().postData() ?? ""));
  await visit.type("typed here");
  await delivered;
  for (const input of [{ type: "line", text: "typed elsewhere" }, { type: "eof" }]) {
    const body = JSON.stringify({ ...input, session: 1 });
    await fetch(`${origin}/up/input.json?${access}`, { method: "POST", body });
  }
  const transcript = "$ cat > f,typed here,typed elsewhere,$";
  const showsInput = () => visit.until(transcript, async () => (await visit.lines()).join().endsWith(transcript));
  await showsInput();
  await page.reload();
  await showsInput();
  await visit.type("lab kill m1");
  await visit.shows("m1 is killed");
  await assert.rejects(put("refused"));
  await visit.type("lab start m1 && lab until 'leader and m1.healthy' && echo $((6*7))back");
  await visit.shows("42back");
  assert.equal((await put("after-the-restart")).status, 200);
  await showPanel(page, "Keys");
  await page.getByText("after-the-restart").first().waitFor();
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.getByRole("button", { name: /^Share/ }).click();
  const shared = await visit.context.newPage();
  const sharedLink = await page.locator(".share-link .share-field").inputValue();
  assert.ok(!sharedLink.includes(access) && !page.url().includes(access));
  await shared.goto(sharedLink);
  await shared.waitForURL(/\/lab\/#run=/);
  await shared.close();
  await page.keyboard.press("Escape");

  // Three of these fill the recording.
  for (let i = 0; i < 3; i++) {
    assert.equal((await put("x".repeat(1 << 20))).status, 200);
  }
  await page.getByText("The recording is full.").waitFor();
  const events = await page.getByRole("link", { name: "Download the recent events" }).getAttribute("href");
  assert.equal((await fetch(`${origin}${events}`)).status, 200);
  await put("after-the-recording");
  await page.getByText("after-the-recording").first().waitFor();
  assert.equal(await page.getByRole("button", { name: /^Share/ }).count(), 0);
  await showPanel(page, "Terminal");
  await visit.type("lab kill m2");
  await visit.shows("m2 is killed");
  await page.reload();
  await visit.shows("m2 is killed");
  await visit.type("lab start m2 && echo $((6*8))back");
  await visit.shows("48back");

  up.kill();
  await once(up, "exit");
  await page.getByText("The cluster has stopped.").waitFor();
  await visit.context.close();
  visit.complaints = visit.complaints.filter((text) => !/net::ERR_(CONNECTION|INCOMPLETE)|401/.test(text));
});
