import { inLocale } from "./locale.ts";

const lines = (n: number): string => `${n.toLocaleString("en")} ${n === 1 ? "line" : "lines"}`;
const number = (n: number): string => n.toLocaleString("en");

export const text = inLocale({
  pasted: "Pasted text",
  reading: "Reading…",
  canceled: "Canceled. Nothing is shown, because a part of a log could mislead.",
  empty: "There are no lines to read. Paste a log, or open a file.",
  failed: "A file could not be read to its end. If it is still being written, open a copy of it.",
  summary: (total: number, unknown: number) =>
    `Read ${lines(total)}: ${number(total - unknown)} recognized, ${number(unknown)} not recognized.`,
  unknown: (problems: number, info: number, none: number) =>
    `Not recognized, by level: ${number(problems)} warning or error, ${number(info)} informational, ` +
    `${number(none)} without a level.`,
  caveat:
    "Messages are sorted by level and count, not by cause. One fault produces many of them, and the first is often " +
    "in another machine’s log.",
  nothingKnown: "This page knows none of these messages. That says nothing about the state of the cluster.",
  firstChecks: "Run the first checks.",
  levels: { error: "Error", warning: "Warning", info: "Information", none: "No level" },
  lines,
  period: (first: string, last: string) => (first === last ? `at ${first}` : `from ${first} to ${last}`),
  timeKinds: {
    utc: "lines with a time zone:",
    local: "lines without a time zone:",
    yearless: "lines without a year or time zone:",
  },
  longest: (millis: number) =>
    `longest ${millis < 1000 ? `${Math.round(millis)} ms` : `${(millis / 1000).toFixed(1)} s`}`,
  details: "Checks, possible causes and procedure",
  unknownTitle: "Warnings and errors that were not recognized",
  unknownMore: "Only the most frequent kinds are shown.",
  notRead: "was not read.",
  refusals: {
    large: (megabytes: number) =>
      `The reader takes ${megabytes} MB at a time. Select the period with journalctl --since or kubectl logs --since, ` +
      "or the end of a file with tail.",
    compressed: () => "It is compressed. Unpack it, and open the log inside.",
    binary: () =>
      "It is not UTF-8 text. Save it as UTF-8 or, if it is a systemd journal, export it with journalctl --file.",
    unreadable: () => "The browser could not open it. If it is a directory, open the files inside.",
  },
});
