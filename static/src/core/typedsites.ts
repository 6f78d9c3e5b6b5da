/** Site names and times as people type them. internal/sitespec/typed.go has the same rules. */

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
  [/^(|ms|msec|milliseconds?)$/, 1e3],
  [/^(s|sec|seconds?)$/, 1e6],
];

/**
 * Reads a time such as "23.4 ms", "23,4" or "2s", in milliseconds, which are also the default unit. Returns NaN for
 * other text, and for a comma that could group thousands.
 */
export function parseMillis(typed: string): number {
  const [, number = "", unit = ""] = /^(-?[\d.,]+)\s*(\p{L}*)$/u.exec(typed.trim().toLowerCase()) ?? [];
  const micros = UNITS.find(([spelling]) => spelling.test(unit))?.[1];
  if (number === "" || micros === undefined || /[1-9]\d*,\d{3}$/.test(number)) {
    return NaN;
  }
  return Math.round(Number(number.replace(",", ".")) * micros) / 1e3;
}
