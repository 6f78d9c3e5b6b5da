// Lighthouse on a lesson, on the home page and on the sandbox, as a phone with
// a slow network sees them: `make lighthouse`. Each category must reach 95.
//
// Lighthouse is no package of ours: with all it brings it is about 100 MB. npx
// fetches this version of it when it is asked for.

import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const VERSION = "13.9.1";
const LEAST = 0.95;
const RUNS = 5;
const pages = { lesson: "/lessons/leader-and-followers/", home: "/", lab: "/lab/", reference: "/reference/etcdctl/" };

const site = process.env.QUORUMLAB_URL;
const out = "dist/lighthouse";
mkdirSync(out, { recursive: true });

/** look asks Lighthouse once for its report on a page; that stays in dist/lighthouse. */
function look(name, path, run) {
  const base = join(out, `${name}-${run}`);
  const args = [
    "--yes", `lighthouse@${VERSION}`, site + path, "--quiet", "--output=json", "--output=html", `--output-path=${base}`,
    "--only-categories=performance,accessibility,best-practices,seo", "--chrome-flags=--headless=new --no-sandbox --disable-gpu",
  ];
  const { status } = spawnSync("npx", args, { stdio: ["ignore", "inherit", "inherit"], env: { ...process.env, CHROME_PATH: process.env.QUORUMLAB_CHROMIUM } });
  return status === 0 ? JSON.parse(readFileSync(`${base}.report.json`, "utf8")) : null;
}

/** check gives what is wrong with a page. */
function check(name, path) {
  const reports = Array.from({ length: RUNS }, (_, i) => look(name, path, i + 1));
  if (reports.includes(null)) {
    return [`${name}: lighthouse ended with an error`];
  }
  const middle = Object.keys(reports[0].categories).map((id) => {
    const sorted = reports.toSorted((a, b) => a.categories[id].score - b.categories[id].score);
    return { report: sorted[(RUNS - 1) / 2], category: sorted[(RUNS - 1) / 2].categories[id], least: sorted[0].categories[id].score };
  });
  console.log(`${name}: ${middle.map(({ category, least }) => `${category.title} ${percent(category.score)}${least < category.score ? ` (least ${percent(least)})` : ""}`).join(", ")}`);
  return middle.filter(({ category }) => category.score < LEAST).map(({ report, category: { title, score, auditRefs } }) => {
    const failed = auditRefs.filter(({ id, weight }) => weight > 0 && (report.audits[id].score ?? 1) < 0.9).map(({ id }) => id);
    return `${name}: ${title} is ${percent(score)}: ${failed.join(", ")}`;
  });
}

const percent = (score) => Math.round(score * 100);

const problems = Object.entries(pages).flatMap(([name, path]) => check(name, path));
problems.forEach((problem) => console.error(problem));
process.exit(problems.length > 0 ? 1 : 0);
