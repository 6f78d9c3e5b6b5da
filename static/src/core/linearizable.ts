/** Judges what clients of single keys were told, as server/verify/prove does with porcupine; testdata of the two is shared. */

/** One put or one linearizable get of a key. Times are microseconds of virtual time. */
export interface Operation {
  readonly kind: "put" | "get";
  readonly key: string;
  /** Written, or read: "" is a key that is not there. */
  readonly value: string;
  readonly call: number;
  /** Infinity for a put whose client was never told: it may take effect at any time after its call, or never. */
  readonly end: number;
}

/** What a history is; `key` is where it went wrong, or could not be judged because a value was written to it twice. */
export type Judgement = { readonly is: "linearizable" } | { readonly is: "not" | "unjudged"; readonly key: string };

/**
 * linearizable judges a history, key by key: a history of registers is
 * linearizable if that of each is (Herlihy and Wing 1990, locality). For one
 * register to which each value is written once that is decided by zones
 * (Gibbons and Korach, "Testing Shared Memories", 1997): all operations of one
 * value have to stand together, so a value whose first end lies before its last
 * call holds the register in between, and one whose last call lies before its
 * first end needs an instant from between these.
 */
export function linearizable(history: readonly Operation[]): Judgement {
  const byKey = new Map<string, Operation[]>();
  for (const operation of history) {
    const all = byKey.get(operation.key);
    if (all === undefined) {
      byKey.set(operation.key, [operation]);
    } else {
      all.push(operation);
    }
  }
  for (const [key, operations] of byKey) {
    const is = judge(operations);
    if (is !== "linearizable") {
      return { is, key };
    }
  }
  return { is: "linearizable" };
}

/** The operations of one value. */
interface Cluster {
  written: Operation | null;
  firstEnd: number;
  lastCall: number;
  firstRead: number;
}

function judge(operations: readonly Operation[]): Judgement["is"] {
  const clusters = new Map<string, Cluster>();
  // A key is not there before anybody writes it.
  clusters.set("", { written: { kind: "put", key: "", value: "", call: -Infinity, end: -Infinity }, firstEnd: -Infinity, lastCall: -Infinity, firstRead: Infinity });
  for (const operation of operations) {
    const { kind, value, call, end } = operation;
    const cluster = clusters.get(value) ?? { written: null, firstEnd: Infinity, lastCall: -Infinity, firstRead: Infinity };
    clusters.set(value, cluster);
    if (kind === "put") {
      if (cluster.written !== null) {
        return "unjudged";
      }
      cluster.written = operation;
    } else {
      cluster.firstRead = Math.min(cluster.firstRead, end);
    }
    cluster.firstEnd = Math.min(cluster.firstEnd, end);
    cluster.lastCall = Math.max(cluster.lastCall, call);
  }
  // A put that nobody was told of and nobody read may never have happened.
  const all = [...clusters.values()].filter(({ firstEnd }) => firstEnd !== Infinity);
  const sound = all.every(({ written, firstRead }) => written !== null && written.call <= firstRead);
  return sound && apart(all) ? "linearizable" : "not";
}

/** apart says whether no two values hold the register at once, and none that needs an instant lies within one that holds it. */
function apart(clusters: readonly Cluster[]): boolean {
  const holding = clusters.filter(({ firstEnd, lastCall }) => firstEnd < lastCall).sort((a, b) => a.firstEnd - b.firstEnd);
  if (holding.some(({ firstEnd }, i) => i > 0 && firstEnd < (holding[i - 1] as Cluster).lastCall)) {
    return false;
  }
  return clusters
    .filter(({ firstEnd, lastCall }) => firstEnd >= lastCall)
    .every(({ firstEnd, lastCall }) => !holding.some((other) => other.firstEnd < lastCall && firstEnd < other.lastCall));
}
