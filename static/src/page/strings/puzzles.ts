/** The wording of generated questions. Every text is plain, without markup. Members are passed as numbers. */

import { list } from "./grammar.ts";
import { inLocale } from "./locale.ts";

type Numbers = readonly number[];

const names = (members: Numbers): string => list(members.map((m) => `m${m}`));
const are = (count: number): string => (count === 1 ? "is" : "are");
const have = (count: number): string => (count === 1 ? "has" : "have");
/** The indexes must be consecutive. */
const indexes = (all: Numbers): string =>
  all.length === 1 ? `index ${all[0]}` : `indexes ${all[0]} ${all.length === 2 ? "and" : "to"} ${all.at(-1)}`;

export const text = inLocale({
  quorum: {
    cluster: (members: number) => `A cluster has ${members} voting members.`,
    withLearner: (members: number) =>
      `A cluster has ${members} voting members and a running learner (a non-voting member).`,
    shrunk: (members: number, removed: Numbers) =>
      `A cluster had ${members} members. ${names(removed)} failed, and you removed ${removed.length === 1 ? "it" : "them"} from the member list.`,
    down: (down: Numbers) => `Now ${names(down)} ${are(down.length)} down.`,
    allUp: "All listed members are running.",
    ask: "How many more voting members can fail without stopping writes?",
    stopped: "Writes have already stopped",
    spare: (count: number) => (count === 0 ? "None, but writes still succeed" : `${count} more`),
    count: (voters: number, quorum: number, running: number) =>
      `The quorum of ${voters} voting members is ${quorum}, and ${running} ${are(running)} running.`,
    tooFew: "That is too few to commit a write.",
    exact: "That is just enough, so the next failure stops writes.",
    enough: (spare: number) => `That leaves ${spare} to spare.`,
    beliefs: {
      learner: "A learner receives every entry, but its copy does not count toward the quorum.",
      removed: "A removed member no longer counts, so the quorum shrinks with the member list.",
      running:
        "The quorum is a majority of the member list, not of the running members. A member that is down still counts.",
      half: "Half is not enough, because the other half could be running too and accept different writes.",
      roundsUp: "The quorum is half of the members rounded down, not up, plus one.",
      everyone: "A write does not wait for every member, only for a majority.",
      lastOne: "One member cannot continue alone, even though it has the data.",
    },
  },

  partition: {
    cluster: (members: number, leader: number) => `A cluster has ${members} members, and m${leader} is the leader.`,
    down: (down: Numbers) => `${names(down)} ${are(down.length)} down.`,
    split: "The network splits into groups that cannot reach each other:",
    members: (group: Numbers) => names(group),
    ask: "Ten seconds later, which group accepts writes?",
    group: (group: Numbers) => `Only the group with m${group[0]}`,
    none: "No group",
    all: (groups: number) => (groups === 2 ? "Both groups" : "Every group"),
    count: (running: number, members: number, quorum: number) =>
      `This group has ${running} running member${running === 1 ? "" : "s"}, and the quorum of ${members} is ${quorum}.`,
    keepsLeader: (leader: number) => `m${leader} still reaches a quorum, so it remains the leader.`,
    elects: (leader: number) => `It elects a new leader, and m${leader} steps down.`,
    stepsDown: (leader: number) => `Having the leader does not help: m${leader} cannot commit, and steps down.`,
    countsDown: "A member that is down cannot vote, but it still counts toward the cluster size.",
    half: "Exactly half is not a majority.",
    largest: "Being the largest group is not enough.",
    tooSmall: "It cannot elect a leader.",
    noQuorum: (members: number, quorum: number, most: number) =>
      `The quorum of ${members} members is ${quorum}, and no group has more than ${most} running.`,
    oneHasQuorum: (group: Numbers, running: number, members: number) =>
      `A partition does not stop a majority. The group with m${group[0]} has ${running} of the ${members} members running.`,
    splitBrain: (members: number, quorum: number) =>
      `A group does not form its own cluster. Each one needs ${quorum} of the ${members} listed members, so at most one can have a quorum.`,
  },

  table: {
    caption: "Each row is a member’s log. Each cell shows the term of the entry at that index.",
    index: "Index",
    leader: "leader",
    down: "down",
  },

  election: {
    noLeader: "All five members have restarted, and there is no leader yet.",
    down: (down: Numbers) => `${names(down)} ${are(down.length)} down, and the five-member cluster has no leader.`,
    ask: "Which members can win the next election?",
    members: (members: Numbers) => (members.length === 1 ? `Only m${members[0]}` : names(members)),
    rule: "A candidate needs 3 votes. A member refuses if its own log ends in a higher term, or in the same term at a higher index.",
    wins: (candidate: number, voters: Numbers) => `m${candidate} can get the votes of ${names(voters)}.`,
    loses: (candidate: number, term: number, index: number, refusing: Numbers, votes: number) =>
      `m${candidate}’s log ends in term ${term} at index ${index}. ${names(refusing)} ${have(refusing.length)} a more up-to-date log, so m${candidate} gets at most ${votes} of the 3 votes that it needs.`,
    beliefs: {
      longest: "The longest log does not decide an election.",
      length: "Voters compare the term of the last entry first. Length only breaks a tie.",
      running: "A candidate needs a majority of all five members, not of the running ones.",
      best: "A candidate needs only a majority of the votes, so it does not need the most up-to-date log.",
      anyone: "Timing out first is not enough, because voters compare logs.",
    },
  },

  leads: (leader: number, term: number) => `m${leader} is the leader in term ${term}.`,
  copies: (index: number, term: number, holders: Numbers) =>
    `The leader’s entry at index ${index}, from term ${term}, is on ${holders.length === 5 ? "all five members" : `${holders.length} of 5 members (${names(holders)})`}.`,
  rival: (rival: number, voters: Numbers, index: number) =>
    `m${rival} lacks the entry at index ${index}, and can win with the votes of ${names(voters)}. It would then overwrite that entry.`,
  ownTerm: "An entry of the leader’s own term on a majority is committed, along with every entry before it.",
  oldTerm: (term: number) =>
    `A majority is not enough for an entry from an earlier term. It is committed only when an entry of term ${term} is also on a majority.`,

  commit: {
    ask: "Its commit index was 1 when it was elected, and it knows what each follower has stored. What is its commit index now?",
    index: (index: number) => `Index ${index}`,
    beliefs: {
      anyTerm: "An entry with the same index but a different term is a different entry, and does not count as a copy.",
      appended: "Appending an entry to the leader’s log does not commit it.",
      everyone: "The leader does not wait for every member.",
      minority: "One follower’s copy is not enough in a cluster of five.",
      next: "The leader’s own copy counts, so it needs only two followers.",
    },
  },

  entries: (all: Numbers) =>
    all.length === 0 ? "None of them" : `The ${all.length === 1 ? "entry" : "entries"} at ${indexes(all)}`,

  risk: {
    ask: (leader: number) => `If m${leader} crashes now, which of its entries can the next leader overwrite?`,
    safe: (index: number) => `No member can win without the entries up to index ${index}.`,
    beliefs: {
      everyone: "An entry does not have to be on every member to be safe.",
      never: "A new leader does not collect entries from other members. It makes their logs match its own.",
      oldTerms: "An entry’s term alone does not tell you whether it is safe.",
    },
  },

  repair: {
    ask: (follower: number) =>
      `When m${follower} catches up with it, which of its own entries does m${follower} discard?`,
    conflict: (follower: number, index: number, own: number, leaders: number) =>
      `The logs first differ at index ${index}, where m${follower} has term ${own} and the leader has term ${leaders}. m${follower} discards that entry and any after it.`,
    behind: (follower: number) =>
      `Every entry of m${follower} matches the leader’s, so it only appends the missing ones.`,
    beliefs: {
      never: "Logs are not merged, and the leader never takes entries from a follower.",
      overlap: "Entries beyond the end of the leader’s log do not survive a conflict before them.",
      uncommitted: "A follower keeps entries that match the leader’s, even if they are not committed yet.",
      last: "The leader goes back until the logs match, however many entries that takes.",
      whole: "A follower keeps the part of its log that matches the leader’s.",
    },
  },
} as const);
