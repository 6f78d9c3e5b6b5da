/** The troubleshooting page's log reader. ../log-reader.test.ts has the formats and the matching. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { entries } from "../log-entries.ts";
import { isAccessible, screenshots } from "./inspect.ts";
import { hasOutput, site, Visit } from "./visit.ts";

const visit = new Visit();
const MARKUP = "<img src=x onerror=alert(1)>";
const SLOW = `{"level":"warn","ts":"2027-01-04T10:00:01Z","msg":"slow fdatasync","took":"1.5s","key":"${MARKUP}"}\n`;
const UNKNOWN = `{"level":"error","msg":"${MARKUP}"}\n`;

const file = (name: string, content: string | Buffer) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(content),
});

test("a log is explained without leaving the page, and its link shows the message in the lab", async () => {
  const page = await visit.open({ viewport: { width: 360, height: 740 } });
  await page.goto(`${site}/`);
  await page.getByRole("link", { name: "Analyze an etcd log" }).click();
  await page.waitForURL(`${site}/reference/troubleshooting/#read-a-log`);
  assert.deepEqual(JSON.parse((await page.locator("#log-entries").textContent()) ?? ""), entries);
  const status = (text: string) => page.locator("#log-status", { hasText: text }).waitFor();
  const results = page.locator("#log-results");
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));

  await page.getByLabel("Paste log lines").fill(UNKNOWN);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await status("Read 1 line: 0 recognized, 1 not recognized.");
  await results.getByText("says nothing about the state of the cluster").waitFor();

  await page.getByLabel("Paste log lines").fill(`${SLOW}Jan 04 11:00:01 cp-1 etcd[812]: slow fdatasync`);
  await page.getByRole("button", { name: "Read the log" }).click();
  await results.getByText(/with a time zone: at 2027.* without a year or time zone: at Jan 4/).waitFor();

  // Canceling at the first sign of progress cannot come too late.
  await page.evaluate((line) => {
    const bar = document.querySelector("progress") as HTMLProgressElement;
    const observer = new MutationObserver(() => {
      if (bar.value > 0) {
        observer.disconnect();
        document.getElementById("log-cancel")?.click();
      }
    });
    observer.observe(bar, { attributes: true });
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([line.repeat(5000)], "dropped.log"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, SLOW);
  await status("Canceled");
  assert.equal(await results.textContent(), "");

  const files = [file(MARKUP, SLOW + SLOW + UNKNOWN), file("b.log", SLOW), file("c.gz", Buffer.from([0x1f, 0x8b]))];
  await page.locator("#log-files").setInputFiles(files);
  await status("Read 4 lines: 3 recognized, 1 not recognized.");
  await page.getByRole("alert").getByText("c.gz was not read. It is compressed.").waitFor();
  await results.getByText("3 lines · at 2027-01-04 10:00:01 UTC · longest 1.5 s").waitFor();
  await results.getByText(`${MARKUP}: 2 lines`).waitFor();
  await results.locator("summary").press("Enter");
  await results.getByText("iostat -x 1 5").waitFor();
  assert.equal(await results.locator(".copier").count(), 1);
  assert.equal(await results.locator("img").count(), 0);
  const translated = await results.locator("code, .log-group > pre").evaluateAll((all) => {
    return all.filter((element) => (element as HTMLElement).translate).length;
  });
  assert.equal(translated, 0);
  assert.deepEqual(
    requests.filter((url) => !/\/assets\/[\w.-]+$|\/sw\.js$/.test(url)),
    [],
  );
  await isAccessible(page, "log reader", "#log-reader");
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  await screenshots(page, "log-reader");

  // The sandbox remembers another cluster, which the link must override.
  const link = await results.getByRole("link", { name: "See it happen" }).evaluate((a: HTMLAnchorElement) => a.href);
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.evaluate(() => localStorage.setItem("quorumlab.sandbox.transport", "tls"));
  await page.goto(link);
  await visit.shows('"expected-duration"');
  assert.equal(await page.locator("#transport").inputValue(), "plain");
  const notice = page.locator("#demo-notice");
  assert.match(
    await notice.innerText(),
    /possible cause of the message slow fdatasync\. The commands run automatically/,
  );
  const back = await notice.getByRole("link").evaluate((a: HTMLAnchorElement) => a.href);
  assert.equal(back, `${site}/reference/troubleshooting/#a-wal-fsync-was-slow`);
  await isAccessible(page, "demo notice", "#demo-notice");
  await visit.type("clear; echo cleared");
  await visit.shows("cleared");
  assert.equal(await hasOutput(page, '"expected-duration"'), false);
  await notice.getByRole("button", { name: "Run it again" }).click();
  await visit.shows('"expected-duration"');
  await page.getByRole("button", { name: "Fresh cluster" }).click();
  await notice.waitFor({ state: "hidden" });

  await visit.type("echo mi''ne");
  await visit.shows("mine");
  await page.goto(`${site}/licenses/`);
  await page.goto(link);
  await visit.shows('"expected-duration"'); // a stored run does not keep the demo from running
});
