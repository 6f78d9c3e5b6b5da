/** Site names and times as people type them. internal/layout/sitespec/typed.go has the same rules. */

/** Returns the name of a site as the lab writes it: "São Paulo" is "sao-paulo". The result can be invalid. */
export function siteName(typed: string): string {
  const plain = typed
    .toLowerCase()
    .normalize("NFD")
    .replace(/[\u0300-\u036f]/g, "");
  return (plain.normalize("NFC").match(/[^\s_.()]+/g) ?? []).join("-");
}

const UNITS: readonly (readonly [spelling: RegExp, micros: number])[] = [
  [/^([uµμ]s|usec|microseconds?)$/, 1],
  [/^(ms|msec|milliseconds?)$/, 1e3],
  [/^(s|sec|seconds?)$/, 1e6],
];

/** In "1,200ms", the comma could group thousands or start the decimals. */
export function hasAmbiguousComma(time: string): boolean {
  return /[1-9]\d*,\d{3}\D*$/.test(time);
}

/**
 * Reads a time such as "23.4 ms", "23,4ms" or "2s", in milliseconds. Returns NaN for other text, for a number without a
 * unit, and for a comma that could group thousands.
 */
export function parseMillis(typed: string): number {
  const [, number = "", unit = ""] = /^(-?[\d.,]+)\s*(\p{L}*)$/u.exec(typed.trim().toLowerCase()) ?? [];
  const micros = UNITS.find(([spelling]) => spelling.test(unit))?.[1];
  if (number === "" || micros === undefined || hasAmbiguousComma(number)) {
    return NaN;
  }
  return Math.round(Number(number.replace(",", ".")) * micros) / 1e3;
}

/** Reads a field that is labeled "ms". There a number needs no unit, unless its point could group thousands. */
export function parseMillisField(typed: string): number {
  const needsNoUnit = /\d$/.test(typed.trim()) && !/[1-9]\d*\.\d{3}$/.test(typed.trim());
  return parseMillis(needsNoUnit ? `${typed}ms` : typed);
}

/** The inverse of parseMillisField. */
export function millisField(ms: number): string {
  return Number.isNaN(parseMillisField(String(ms))) ? `${ms} ms` : String(ms);
}
