/** Which cluster each member belongs to. */

import type { Handlers } from "./handlers.ts";
import { notice } from "./notices.ts";

export const membership: Handlers = {
  membership(state, { t, what, why, members: voters = [], learners = [] }) {
    const listed = [...voters, ...learners];
    // The event lists only those that remain, and the previous event may have been about another cluster.
    const before = state.members.get(voters[0] ?? "")?.voters?.join();
    for (const member of state.members.values()) {
      // After a forced start, members that are still running may continue as a cluster of their own.
      const dropped = what === "removed" || (why === "forced" && member.state === "down");
      if (listed.includes(member.name)) {
        member.voters = voters;
        member.removed = false;
      } else if (dropped && member.voters !== null && member.voters.join() === before) {
        member.voters = null;
        member.removed = true;
        notice(state, t, "member", "removed", { member: member.name });
      }
    }
    state.voters = [...voters];
    state.learners = [...learners];
  },

  clusters(state, { t, members = [] }) {
    state.clusters = members.map((cluster) => cluster.split(","));
    for (const member of state.members.values()) {
      member.cluster = state.clusters.findIndex((names) => names.includes(member.name)) + 1;
    }
    notice(state, t, "clusters", "", { text: state.clusters.map((names) => names.join(", ")).join("; ") });
  },
};
