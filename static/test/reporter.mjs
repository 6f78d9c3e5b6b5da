/**
 * A node:test reporter that prints the lines that .ci/steps collects: skipped tests, the time of each slow test, and each
 * failed test with a command that repeats it. run.mjs passes the suite's name, each bundle's source and --name in
 * QUORUMLAB_SUITE. Browser tests share a bundle, and are in a `describe` that is named after their file.
 */

const { QUORUMLAB_SUITE = "{}" } = process.env;
const { suite, sources, pattern } = JSON.parse(QUORUMLAB_SUITE);
const SLOW_MS = 1000;

const quote = (text) => `'${text.replaceAll("'", "'\\''")}'`;
const exactly = (name) => `^${name.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&")}$`;
const isTestFile = (name) => name.endsWith(".test.ts");

function failure(name, file, only = "") {
  return [`FAILED ${name}`, `    repeat: node static/test/run.mjs ${suite} ${file}${only}`];
}

export default async function* report(events) {
  const lines = [];
  let matched = false;
  let described = "";
  for await (const { type, data } of events) {
    if (type === "test:start" && data.nesting === 0) {
      described = isTestFile(data.name) ? data.name : "";
    }
    if (type !== "test:pass" && type !== "test:fail") {
      continue;
    }
    const file = described || (sources[data.name] ?? sources[data.file] ?? "");
    // Node reports a test that is named after the script if that fails outside a test, or runs none.
    if (data.name.endsWith(".js") || isTestFile(data.name)) {
      const failedAlone = type === "test:fail" && data.details.error?.failureType !== "subtestsFailed";
      lines.push(...(failedAlone ? failure(file || data.name, file) : []));
      continue;
    }
    matched = true;
    if (data.skip) {
      lines.push(`SKIP ${data.name}: ${data.skip}`);
    } else if (data.nesting === (described ? 1 : 0)) {
      const { duration_ms } = data.details;
      lines.push(...(duration_ms >= SLOW_MS ? [`TIME ${(duration_ms / 1000).toFixed(1)} ${file}: ${data.name}`] : []));
      lines.push(...(type === "test:fail" ? failure(data.name, file, ` --name ${quote(exactly(data.name))}`) : []));
    }
  }
  if (pattern !== undefined && !matched) {
    lines.push(`--name: no test matches ${pattern}`);
    process.exitCode = 1;
  }
  yield lines.map((line) => `${line}\n`).join("");
}
