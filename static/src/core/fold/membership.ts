/** Which cluster each member belongs to. */

import type { MembershipEvent } from "../event.ts";
import type { MemberView } from "../state.ts";
import type { Handlers } from "./handlers.ts";
import { applyPromotion } from "./members.ts";
import { notice } from "./notices.ts";

export const membership: Handlers = {
  membership(state, event) {
    const { t, what, why, members: voters = [], learners = [] } = event;
    const listed = [...voters, ...learners];
    // The event lists only those that remain, and the previous event may have been about another cluster.
    const before = state.members.get(voters[0] ?? "")?.voters?.join();
    for (const member of state.members.values()) {
      // After a forced start, members that are still running may continue as a cluster of their own.
      const dropped = what === "removed" || (why === "forced" && member.state === "down");
      if (listed.includes(member.name)) {
        member.voters = voters;
        member.removed = false;
        updateLearner(member, event);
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

/** `member` is one of those that the event lists. */
function updateLearner(member: MemberView, { what, index = 0, learners = [] }: MembershipEvent): void {
  const listed = learners.includes(member.name);
  const promoted = member.learner && what === "promoted" && index > 0;
  const newHistory = what === "founded" || what === "restored";
  if (listed || newHistory) {
    member.learner = listed;
    member.promotedAt = 0;
  } else if (member.promotedAt === 0) {
    member.learner = promoted;
    member.promotedAt = promoted ? index : 0;
    applyPromotion(member);
  }
}
