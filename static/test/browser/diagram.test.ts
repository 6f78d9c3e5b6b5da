// Generated clusters on a page that has only the diagram: every label is right, readable and in the legend.
// SHOTS=DIR saves a picture of each batch.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import type { Page } from "playwright-core";
import { type Cluster, generateCluster } from "../diagram/clusters.ts";
import { seeds } from "../diagram/dice.ts";
import type { Case, DiagramPage, Drawing } from "../diagram/protocol.ts";
import { site, Visit } from "./visit.ts";

declare const diagram: DiagramPage;
type Legend = ReturnType<DiagramPage["legend"]>;

/** The diagram's room in a lesson and in the sandbox at 1366×650, and in the sandbox at 390×844 and 360×640. */
const SIZES = [
  { width: 791, height: 218 },
  { width: 820, height: 477 },
  { width: 390, height: 314 },
  { width: 360, height: 192 },
];
const { PROVE, SHOTS } = process.env;
const CLUSTERS = PROVE ? 400 : 40;
const BATCH = 5;
const HTML = `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
<link rel="stylesheet" href="css/site.css"><link rel="stylesheet" href="css/lab.css">
<body style="display: flex; flex-wrap: wrap; gap: 8px"><script type="module" src="page.js"></script>`;

const visit = new Visit();

function bundlePage(): Buffer {
  const directory = mkdtempSync(join(tmpdir(), "diagram-"));
  try {
    execFileSync("go", ["run", "./static/bundle/cmd/bundle", "--out", directory, "static/test/diagram/page.tsx"]);
    return readFileSync(join(directory, "page.js"));
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function openPage(): Promise<Page> {
  const page = await visit.open({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });
  const base = `${site}/diagram/`;
  await page.route(`${base}**`, (route) =>
    route.fulfill({ path: `static/${route.request().url().slice(base.length)}` }),
  );
  await page.route(`${base}page.js`, (route) => route.fulfill({ contentType: "text/javascript", body: bundlePage() }));
  await page.route(base, (route) => route.fulfill({ contentType: "text/html", body: HTML }));
  await page.goto(base);
  await page.waitForFunction(() => "diagram" in window);
  return page;
}

function* wrongLabels({ labels }: Cluster, drawing: Drawing, legend: Legend): Generator<string> {
  const meanings = (path: string) => legend.filter((item) => item.path === path).map(({ text }) => text);
  for (const [name, label] of Object.entries(labels)) {
    const word = new RegExp(`(^| )${label}\\b`);
    const member = drawing.members.find((one) => one.name === name) ?? assert.fail(`${name} is not drawn`);
    for (const [where, text] of Object.entries({
      diagram: member.label,
      tile: drawing.tiles[name],
      row: drawing.rows[name],
    })) {
      if (!word.test(text ?? "")) {
        yield `${name} is ${label}, but its ${where} says "${text}"`;
      }
    }
    // A candidate and a pre-candidate differ only in their stroke.
    const explained = meanings(member.badge || member.shape);
    if (!explained.some((text) => word.test(text)) || (explained.length > 1 && !label.endsWith("candidate"))) {
      yield `${name} is ${label}, but the legend calls its mark "${explained.join('" and "')}"`;
    }
    const waits = ["follower", "candidate", "pre-candidate", "paused"].includes(label);
    if (!drawing.tiled && member.timer !== waits) {
      yield `${name} is ${label}, but has ${member.timer ? "an" : "no"} election timer`;
    }
    if (!drawing.tiled && !member.spoken) {
      yield `${name} is ${label}, but screen readers are not told`;
    }
  }
}

/** Tiles would pass every other check, so these clusters must get the diagram itself. */
function needsDiagram({ kind, sites, labels }: Cluster, { width, height }: Case): boolean {
  const members = Object.keys(labels).length;
  const laptop = width > 700;
  if (kind === "ring") {
    return sites === 0 || (laptop && sites <= 3 && members <= 6);
  }
  const topology = kind !== "named" && kind !== "listed";
  return topology && sites === 0 && ((laptop && members <= 6) || (height > 300 && members <= 3));
}

test("generated clusters have the right labels, and no label overlaps another or is clipped", async () => {
  const page = await openPage();
  const legend = await page.evaluate(() => diagram.legend());
  const remaining = seeds(CLUSTERS, PROVE);
  const faults: string[] = [];
  while (remaining.length > 0) {
    const cases = remaining.splice(0, BATCH).flatMap((seed) => SIZES.map((size) => ({ seed, ...size })));
    const drawings = await page.evaluate((cases) => diagram.draw(cases), cases);
    for (const [i, one] of cases.entries()) {
      const cluster = generateCluster(one.seed);
      const drawing = drawings[i] as Drawing;
      const found = [...drawing.overlaps, ...wrongLabels(cluster, drawing, legend)];
      if (drawing.tiled && needsDiagram(cluster, one)) {
        found.push("tiles have replaced the diagram");
      }
      const where = `seed ${one.seed} (${cluster.kind}, ${cluster.sites} sites) at ${one.width}×${one.height}`;
      faults.push(...found.map((fault) => `${where}: ${fault}`));
    }
    if (SHOTS) {
      await page.screenshot({
        path: join(SHOTS, `diagram-${cases[0]?.seed}.png`),
        fullPage: true,
        style: ".compact { display: none }",
      });
    }
  }
  assert.equal(faults.length, 0, faults.join("\n"));
});
