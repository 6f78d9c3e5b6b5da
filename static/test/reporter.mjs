/**
 * A node:test reporter that prints the lines that .ci/steps collects: skipped tests, and each failed test with a
 * command that repeats it. run.mjs passes the suite's name, each bundle's source and --name in QUORUMLAB_SUITE.
 */

const { QUORUMLAB_SUITE = "{}" } = process.env;
const { suite, sources, pattern } = JSON.parse(QUORUMLAB_SUITE);

const quote = (text) => `'${text.replaceAll("'", "'\\''")}'`;
const exactly = (name) => `^${name.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&")}$`;

export default async function* report(events) {
  const lines = [];
  let matched = false;
  for await (const { type, data } of events) {
    if ((type !== "test:pass" && type !== "test:fail") || `${data.skip}`.includes("does not match pattern")) {
      continue;
    }
    // Node reports a test that is named after the file if the file fails outside a test, or runs none.
    const wholeFile = data.name in sources;
    matched ||= !wholeFile;
    if (data.skip) {
      lines.push(`SKIP ${data.name}: ${data.skip}`);
    } else if (type === "test:fail" && data.nesting === 0) {
      const file = sources[wholeFile ? data.name : data.file] ?? "";
      const only = wholeFile ? "" : ` --name ${quote(exactly(data.name))}`;
      lines.push(
        `FAILED ${wholeFile ? file : data.name}`,
        `    repeat: node static/test/run.mjs ${suite} ${file}${only}`,
      );
    }
  }
  if (pattern !== undefined && !matched) {
    lines.push(`--name: no test matches ${pattern}`);
    process.exitCode = 1;
  }
  yield lines.map((line) => `${line}\n`).join("");
}
