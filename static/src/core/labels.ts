/** Groups and places the labels at the ends of a chart's lines. */

/** A chart has room for this many labels. charts.css makes each at most that fraction of the plot's height. */
export const MAX_LABELS = 4;

export interface LineEnd {
  readonly name: string;
  /** Undefined if there is no data. */
  readonly value: number | undefined;
}

export interface Label {
  readonly names: readonly string[];
  /** One value, or the highest and lowest of a range. Empty for the lines without data. */
  readonly values: readonly number[];
  /** The position of its middle, from 0 at the top of the plot to 1 at the bottom. */
  readonly y: number;
}

/**
 * Returns labels from top to bottom, which neither overlap nor leave the plot. Lines whose values read the same share
 * a label. If that leaves too many, the closest share one too, so an outlier keeps its own.
 */
export function placeLabels(ends: readonly LineEnd[], maximum: number, format: (value: number) => string): Label[] {
  const missing = ends.filter(({ value }) => value === undefined).map(({ name }) => name);
  const groups = ends
    .flatMap(({ name, value }) => (value === undefined ? [] : [{ names: [name], high: value, low: value }]))
    .sort((a, b) => b.high - a.high);
  const room = MAX_LABELS - Math.min(1, missing.length);
  for (;;) {
    const gaps = groups.slice(1).map(({ high }, i) => {
      const above = groups[i]?.low ?? high;
      return format(above) === format(high) ? 0 : above - high;
    });
    const closest = gaps.indexOf(Math.min(...gaps));
    const [upper, lower] = [groups[closest], groups[closest + 1]];
    if (!upper || !lower || (gaps[closest] !== 0 && groups.length <= room)) {
      break;
    }
    groups.splice(closest, 2, { names: [...upper.names, ...lower.names], high: upper.high, low: lower.low });
  }
  const labels = groups.map(({ names, high, low }) => ({
    names: names.sort(),
    values: format(high) === format(low) ? [high] : [high, low],
    y: 1 - (high + low) / 2 / maximum,
  }));
  return spread(missing.length > 0 ? [...labels, { names: missing, values: [], y: 1 }] : labels);
}

/** Pushes labels down until they are apart, and then up until they are inside the plot. */
function spread(labels: readonly Label[]): Label[] {
  const height = 1 / MAX_LABELS;
  let previous = -height / 2;
  return labels.map((label, i) => {
    previous = Math.min(Math.max(label.y, previous + height), 1 - (labels.length - i - 0.5) * height);
    return { ...label, y: previous };
  });
}

/** Lists sorted names, and writes a shared prefix once: "etcd-1, 3" or "m1–4, 6". */
export function listNames(names: readonly string[]): string {
  const prefix = names[0]?.replace(/\d+$/, "") ?? "";
  const numbers = names.map((name) => Number(name.slice(prefix.length)));
  if (!names.every((name, i) => name === prefix + numbers[i])) {
    return names.join(", ");
  }
  const isInsideRun = (n: number) => numbers.includes(n - 1) && numbers.includes(n + 1);
  const list = numbers.map((n) => (isInsideRun(n) ? "–" : n)).join(", ");
  return prefix + list.replace(/(, –)+, /g, "–");
}
