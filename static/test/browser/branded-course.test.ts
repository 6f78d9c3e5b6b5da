/** A custom course's image, name and logo, on a static host that sends no security headers. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { Host, Visit } from "./visit.ts";

const { QUORUMLAB_BIN = "dist/quorumlab" } = process.env;
const folder = mkdtempSync(join(tmpdir(), "branded-"));
const host = new Host(folder);
const visit = new Visit();

before(() => {
  const course = "server/cmd/quorumlab/testdata/branded-course";
  execFileSync(QUORUMLAB_BIN, ["site", "--out", join(folder, "school"), "--content", course]);
  return host.start();
});
after(() => {
  host.stop();
  rmSync(folder, { recursive: true });
});

test("an image and a logo load under a subpath and fit a phone, and an SVG runs no script", async () => {
  const page = await visit.open({ viewport: { width: 360, height: 740 } }, host.url);
  await page.goto(`${host.url}/school/lessons/our-network/`);
  assert.equal(await page.title(), "Our network · R&D <Platform> School");
  await page.getByRole("link", { name: "R&D <Platform> School" }).waitFor();
  await page.locator(".logo").evaluate((logo: HTMLImageElement) => logo.decode());
  const image = page.getByRole("img", { name: "Three zones, with one member in each" });
  const source = await image.evaluate((element: HTMLImageElement) => element.decode().then(() => element.src));
  const { x, width, height } = (await image.boundingBox()) ?? assert.fail("the image is not displayed");
  assert.ok(x + width <= 360, `the image ends at ${x + width}`);
  assert.equal(Math.round(width / height), 3);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  assert.deepEqual(await visit.inBothThemes(), []);

  await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
  await page.goto(source);
  assert.equal(await page.evaluate(() => document.documentElement.getAttribute("data-ran")), null);
});

test("a custom name gives way to the navigation", async () => {
  const page = await visit.open({ viewport: { width: 700, height: 740 } }, host.url);
  await page.goto(`${host.url}/school/reference/`);
  const hidden = (selector: string) => page.locator(selector).evaluate((part) => part.scrollWidth - part.clientWidth);
  assert.equal(await hidden(".top .course"), 0);
  assert.ok((await hidden(".brand span")) > 0, "the name is shortened");
});
