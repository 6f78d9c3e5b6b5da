/** Finds the entry of the troubleshooting page that explains a record. */

import type { LogRecord } from "./record.ts";

/** Entry of server/site/build. */
export interface Entry {
  /** The anchor of its heading. */
  readonly id: string;
  /** "…" stands for any text. */
  readonly messages: readonly string[];
  /** The messages that any program can log. */
  readonly general: readonly string[];
  /** The entry gets a record only if no other entry does. */
  readonly fallback: boolean;
}

interface Pattern {
  readonly entry: Entry;
  readonly text: string;
  readonly expression: RegExp;
}

/** A message that is cut shorter than this is unknown. */
const MIN_CUT_CHARS = 20;
const MAX_CACHED = 5000;

export class Matcher {
  private readonly specific: Pattern[];
  private readonly fallbacks: Pattern[];
  private readonly cache = new Map<string, Entry | null>();

  constructor(entries: readonly Entry[]) {
    const patterns = entries
      .flatMap((entry) => entry.messages.map((text) => ({ entry, text, expression: compile(text) })))
      .sort((a, b) => b.text.length - a.text.length);
    this.specific = patterns.filter(({ entry }) => !entry.fallback);
    this.fallbacks = patterns.filter(({ entry }) => entry.fallback);
  }

  /**
   * A record's error says more than its message: many failures have the message "discovery failed". The client errors
   * come last, because they are also details of other messages. Within each step, the longest pattern wins.
   */
  match(record: LogRecord): Entry | null {
    const { message, error, isCut, mentionsEtcd, isBare } = record;
    const key = `${isCut} ${mentionsEtcd} ${isBare} ${message}\n${error}`;
    let entry = this.cache.get(key);
    if (entry === undefined) {
      entry =
        find(this.specific, error, record) ??
        find(this.specific, message, record) ??
        find(this.fallbacks, error, record) ??
        find(this.fallbacks, message, record) ??
        (isCut ? this.complete(record) : null);
      if (this.cache.size >= MAX_CACHED) {
        this.cache.clear();
      }
      this.cache.set(key, entry);
    }
    return entry;
  }

  /** Returns the entry with a message that begins like a cut one, if there is only one such entry. */
  private complete(record: LogRecord): Entry | null {
    const start = record.message.replace(/(?:>|…|\.\.\.)$/, "");
    if (start.length < MIN_CUT_CHARS) {
      return null;
    }
    const [first, ...others] = [...this.specific, ...this.fallbacks].filter(
      (pattern) => pattern.text.startsWith(start) && applies(pattern, record),
    );
    return first !== undefined && others.every(({ entry }) => entry === first.entry) ? first.entry : null;
  }
}

function find(patterns: readonly Pattern[], text: string, record: LogRecord): Entry | undefined {
  if (text === "") {
    return undefined;
  }
  return patterns.find((pattern) => pattern.expression.test(text) && applies(pattern, record))?.entry;
}

/** A general message needs a line that mentions etcd, or that names nothing else, like etcdctl's "Error: MESSAGE". */
function applies({ entry, text, expression }: Pattern, { message, mentionsEtcd, isBare }: LogRecord): boolean {
  if (mentionsEtcd || !entry.general.includes(text)) {
    return true;
  }
  return isBare && message.replace(/^(?:Error|panic|x509|tls): /, "").search(expression) === 0;
}

/** A pattern matches whole words. Its spaces are optional, because wrapping a line can drop one. */
function compile(text: string): RegExp {
  const source = text
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replaceAll(" ", " ?")
    .replaceAll("…", ".{1,160}?");
  const boundary = (letter: string): string => (/\w/.test(letter) ? "\\b" : "");
  return new RegExp(boundary(text.charAt(0)) + source + boundary(text.slice(-1)));
}
