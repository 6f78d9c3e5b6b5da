/** Which members belong together, when some have been removed or run as separate clusters. */

import { isRunning, leaderOf, type MemberView, type State, sidesOf } from "./state.ts";

/** Reports whether two members are known not to share a cluster. */
export function areApart(a: MemberView | undefined, b: MemberView | undefined): boolean {
  if (a === undefined || b === undefined || a === b) {
    return false;
  }
  return a.removed || b.removed || (a.cluster > 0 && b.cluster > 0 && a.cluster !== b.cluster);
}

/** Splits each side of the network by cluster. Among separate clusters, the stopped members are one more group. */
export function groupsOf(state: State): string[][] {
  const clusterOf = (name: string) => state.members.get(name)?.cluster;
  return sidesOf(state).flatMap((side) =>
    [...new Set(side.map(clusterOf))].map((cluster) => side.filter((name) => clusterOf(name) === cluster)),
  );
}

/** Returns the voters of the running cluster. The latest membership may be that of another, which has stopped. */
export function votersOf(state: State): readonly string[] {
  return (leaderOf(state) ?? [...state.members.values()].find(isRunning))?.voters ?? state.voters;
}

/**
 * Returns the members that belong to another cluster than that of `voters`. Only running clusters are reported as
 * separate, so this is how stopped ones show. A spare machine belongs to none.
 */
export function outsidersOf(state: State, voters: readonly string[]): string[] {
  return [...state.members.values()]
    .filter((member) => member.voters !== null && !member.learner && !voters.includes(member.name))
    .map(({ name }) => name);
}
