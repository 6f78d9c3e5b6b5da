/** The text of walkthroughs. It loads with the first one. */

import type { Fact, Facts, Span, Tally } from "../../core/walk/step.ts";
import type { Topic } from "../../core/walk/topics.ts";
import { list } from "./grammar.ts";
import { inLocale } from "./locale.ts";

type Wording = { readonly [Kind in keyof Facts]: (fact: Facts[Kind]) => string };
type Names = readonly string[];

/** Chooses the form that agrees with a list of names. */
const by = (names: Names, one: string, many: string) => (names.length === 1 ? one : many);
const span = ({ first, last }: Span) =>
  first === last ? `entry ${first}` : `entries ${first} ${last > first + 1 ? "to" : "and"} ${last}`;
const votes = (count: number) => (count === 1 ? "1 vote" : `${count} votes`);
const verdict = ({ count, need }: Tally) => (count >= need ? ": a majority" : `, but a majority is ${need}`);

const LOSSES: Readonly<Record<string, string>> = {
  cut: ", because the network is cut",
  loss: ", because the network loses packets",
  firewall: ", because a firewall blocks it",
  reset: ", because the connection has broken",
  hand: ", because you dropped it",
};

/** Quotes a key or an error, and shortens a long one. */
function quoted(words: string, most = 40): string {
  return `“${words.length > most ? `${words.slice(0, most - 1)}…` : words}”`;
}

function title(topic: Topic): string {
  switch (topic.kind) {
    case "election":
      return `Election: ${topic.member} wins term ${topic.term}`;
    case "campaign":
      return `Election attempt: ${topic.member} has no majority`;
    case "write":
      return `Write: ${quoted(topic.key)} through ${topic.member}`;
    case "catchUp":
      return `Catching up: ${topic.member}`;
  }
}

function reasonOf(fact: Facts["refused"]): string {
  const { voters, member } = fact;
  const has = by(voters, "it has", "they have");
  switch (fact.reason) {
    case "term":
      return `, because ${has} already reached term ${fact.term}`;
    case "voted":
      return `, because ${has} already voted for ${fact.rival} in term ${fact.term}`;
    case "candidates":
      return `, because ${has} already voted for ${by(voters, "itself", "themselves")} in term ${fact.term}`;
    case "leader":
      return `, because term ${fact.term} already has a leader`;
    case "log":
      return `, because ${member}’s log is less up to date than ${by(voters, "its own", "theirs")}`;
    case "unknown":
      return "";
  }
}

const sentences: Wording = {
  founded: ({ voters }) =>
    voters === 1
      ? "The only member starts as a follower, so the cluster has no leader yet."
      : `All ${voters} members start as followers, and each waits a random time to hear from a leader.`,
  started: ({ member }) => `${member} starts as a follower, and waits a random time to hear from a leader.`,
  heartbeat: ({ leader, term }) =>
    `${leader} is the leader of term ${term}, and its regular heartbeats keep the others from starting an election.`,
  leaderLost: ({ leader, member, how }) =>
    ({
      down: `${leader} goes down, so its heartbeats stop.`,
      paused: `${leader} is paused, so its heartbeats stop.`,
      cut: `The network is cut between ${leader} and ${member}, so the heartbeats no longer arrive.`,
      silent: `${member} stops hearing from ${leader}.`,
    })[how],
  partitioned: ({ near, far }) => `A network partition separates ${list(near)} from ${list(far)}.`,
  steppedDown: ({ member, term }) =>
    `${member} ${term > 0 ? `learns that term ${term} has begun` : "no longer hears from a majority"}, so it steps down as the leader.`,
  transfer: ({ leader, member }) =>
    `${leader} hands over its leadership by telling ${member} to start an election immediately.`,
  timeout: ({ member, again }) =>
    again
      ? `${member}’s election timer runs out again, so it makes another attempt.`
      : `${member}’s election timer, the ring around it, runs out before it hears from a leader.`,
  candidate: ({ member, term, after }) => {
    const cause = {
      "pre-vote": "With a majority willing to vote for it",
      race: "After a timeout and a successful pre-vote",
      timeout: "With no leader to follow",
      transfer: "Without waiting for its timer",
    };
    return `${cause[after]}, ${member} starts term ${term} as a candidate and votes for itself.`;
  },
  ask: ({ member, to, term, pre }) =>
    pre
      ? `Before it starts an election, ${member} asks ${list(to)} in a pre-vote: “Would you vote for me?”`
      : `${member} asks ${list(to)} for ${by(to, "its vote", "their votes")} in term ${term}.`,
  granted: (f) =>
    f.pre
      ? `${list(f.voters)} ${by(f.voters, "says", "say")} yes, so ${f.member} can count on ${f.count} of ${f.of} members including itself${verdict(f)}.`
      : `${list(f.voters)} gives its one vote in term ${f.term} to ${f.member}, which now has ${f.count} of ${f.of} votes${verdict(f)}.`,
  refused: (f) => `${list(f.voters)} ${by(f.voters, "says", "say")} no to ${f.member}${reasonOf(f)}.`,
  ignored: ({ voters, leader }) =>
    `${list(voters)} ${by(voters, "ignores", "ignore")} the request, because ${by(voters, "it still regards", "they still regard")} ${list(voters) === leader ? "itself" : leader} as the leader.`,
  short: ({ member, count, need, pre, open }) =>
    `${open ? "So far, " : ""}${member} has only ${count} of the ${need} ${pre ? "pre-votes" : "votes"} that it needs, so it ${pre ? "cannot start a new term" : "cannot become the leader"}.`,
  split: ({ term, votes: cast, need }) =>
    `The vote is split, so term ${term} has no leader: a candidate needs ${votes(need)}, and ${
      cast.every(([, count]) => count === cast[0]?.[1])
        ? `${list(cast.map(([name]) => name))} have ${cast[0]?.[1]} each`
        : list(cast.map(([name, count]) => `${name} has ${count}`))
    }.`,
  retries: ({ count, more }) =>
    `${count === 1 ? "One" : count}${more ? " more" : ""} ${count === 1 ? "attempt to elect a leader gets" : "attempts to elect a leader get"} no majority.`,
  won: ({ member, term, count, of }) =>
    of === 1
      ? `One vote is a majority of one, so ${member} becomes the leader of term ${term}.`
      : `With ${count} of ${of} votes, ${member} wins and becomes the leader of term ${term}.`,
  announce: ({ leader, to, index }) =>
    `${leader} announces itself to ${list(to)} with an empty log entry, number ${index}.`,
  settled: ({ leader, followers }) =>
    `${list(followers)} now ${by(followers, "follows", "follow")} ${leader}, whose heartbeats keep resetting ${by(followers, "its election timer", "their election timers")}.`,
  rejoined: ({ member, leader, term }) => `${member} hears from ${leader}, the leader of term ${term}, and follows it.`,

  lost: ({ from, to, why }) =>
    `${from}’s message does not reach ${list(to)}${why === "down" ? `, because ${list(to)} ${by(to, "is", "are")} down` : (LOSSES[why] ?? "")}.`,
  absent: ({ members, from }) =>
    `${list(members)} ${by(members, "is", "are")} not running, and cannot respond to ${from}.`,
  offline: ({ member }) => `${member} is not running, so the request never arrives.`,

  request: ({ member, method, key }) =>
    method === "Txn"
      ? `The client sends ${member} a transaction on the key ${quoted(key)}.`
      : `The client asks ${member} to ${method === "Put" ? "write" : "delete"} the key ${quoted(key)}.`,
  leaderless: ({ member }) => `${member} knows of no leader, so the write has to wait for one.`,
  unreachable: ({ member, leader }) =>
    `${member} still regards ${leader} as the leader, but ${leader} is down, so the write goes nowhere.`,
  forward: ({ member, leader }) => `Only a leader can add to the log, so ${member} forwards the write to ${leader}.`,
  appended: ({ leader, index }) =>
    `The leader, ${leader}, saves the write in its log as entry ${index}, which is not committed yet.`,
  replicate: ({ leader, to, index }) => `${leader} sends a copy of entry ${index} to ${list(to)}.`,
  stored: (f) =>
    `${f.member} saves entry ${f.index} ${f.own ? "on its own disk" : "and confirms it"}, which makes ${f.count} of ${f.of} members${verdict(f)}.`,
  learnerStored: ({ member, index }) =>
    `${member} saves entry ${index} too, but a learner does not count toward the majority.`,
  late: ({ members, ms }) =>
    `The commit did not wait for ${list(members)}, whose ${by(members, "confirmation arrives", "confirmations arrive up to")} ${ms} ms later.`,
  committed: ({ leader, index, inherited }) =>
    inherited
      ? `${leader}, the leader of a later term, commits an entry of its own term, which also commits entry ${index} before it.`
      : `A majority has entry ${index}, so ${leader} commits it and applies it to its key-value store.`,
  applied: ({ leader, members, index }) =>
    `${leader} tells ${list(members)} that entry ${index} is committed, and ${by(members, "it applies", "they apply")} the write too.`,
  uncommitted: ({ index, count, need, of }) =>
    `Only ${count} of ${of} members ${count === 1 ? "has" : "have"} confirmed entry ${index}, and it takes ${need} to commit it.`,
  superseded: ({ leader, index, term }) =>
    `${leader}, the leader of term ${term}, commits a different entry ${index}, so this write can never be committed.`,
  discarded: ({ member, index }) =>
    `${member} discards its entry ${index} to match the new leader’s log, and the write is gone.`,
  succeeded: ({ member, rev }) =>
    `${member} tells the client that the request has succeeded${rev > 0 ? `, at revision ${rev}` : ""}.`,
  failed: ({ error, unknown }) =>
    unknown
      ? `The client gets the error ${quoted(error, 70)}, and cannot tell whether the write will take effect.`
      : `The write fails with the error ${quoted(error, 90)}.`,
  pending: ({ member }) => `The client is still waiting for ${member} to respond.`,

  back: ({ member, how }) =>
    how === "started" ? `${member} starts, with only what is on its own disk.` : `${member} continues after its pause.`,
  healed: () => "The network is repaired.",
  behind: ({ member, leader, last, leaderLast }) =>
    `${member} is behind: its log ${last === 0 ? "is empty" : `ends at entry ${last}`}, but the leader, ${leader}, has reached entry ${leaderLast}.`,
  diverged: ({ member, leader, index, term, leaderTerm }) =>
    `The logs conflict at entry ${index}: ${member} has one from term ${term}, but the leader, ${leader}, has one from term ${leaderTerm}.`,
  found: ({ member, leader, term }) => `${member} hears from ${leader}, and follows it as the leader of term ${term}.`,
  probe: ({ member, leader, index, term }) =>
    `${leader} checks whether ${member} has entry ${index} from term ${term}, to continue from there.`,
  mismatch: ({ member, hint }) =>
    `${member} does not have that entry, so it asks the leader to go back to ${hint === 0 ? "the start of the log" : `entry ${hint}`}.`,
  entries: (f) =>
    `${f.leader}${f.grown ? ", whose log has grown in the meantime," : ""} sends ${span(f)} to ${f.member}.`,
  overwritten: (f) =>
    `The leader’s log wins a conflict, so ${f.member} discards its own ${span(f)}, which ${f.first === f.last ? "was" : "were"} never committed.`,
  confirmed: ({ member, index }) => `${member} confirms that its log now matches the leader’s up to entry ${index}.`,
  batches: (f) => `${f.member} receives and saves ${span(f)} in the same way.`,
  compacted: ({ member, leader, first }) =>
    `${leader} has already discarded the entries before ${first}, so its log alone cannot bring ${member} up to date.`,
  snapshot: ({ member, leader, index }) =>
    `${leader} sends ${member} a snapshot: a copy of all its data as of entry ${index}.`,
  installed: ({ member, index }) =>
    `${member} replaces its own data with the snapshot, and its log continues after entry ${index}.`,
  caughtUp: ({ member, index, rev }) =>
    `${member} has caught up: it has applied everything up to entry ${index}${rev > 0 ? `, and is at revision ${rev}` : ""}.`,
  catchingUp: ({ member, index }) => `${member} has not applied entry ${index} yet, so it is still behind.`,
};

const labels: Partial<Wording> = {
  heartbeat: () => "heartbeat",
  transfer: () => "take over",
  ask: ({ pre }) => (pre ? "pre-vote?" : "vote?"),
  granted: ({ pre }) => (pre ? "yes" : "vote"),
  refused: () => "no",
  announce: ({ index }) => `entry ${index}`,
  settled: () => "heartbeat",
  rejoined: ({ term }) => `term ${term}`,
  lost: () => "lost",
  request: ({ method }) => (method === "Txn" ? "txn" : method === "Put" ? "put" : "delete"),
  forward: () => "forward",
  replicate: ({ index }) => `entry ${index}`,
  stored: () => "saved",
  learnerStored: () => "saved",
  late: () => "saved",
  applied: ({ index }) => `commit ${index}`,
  succeeded: () => "OK",
  failed: () => "error",
  found: ({ term }) => `term ${term}`,
  probe: ({ index }) => `have ${index}?`,
  mismatch: () => "no",
  entries: span,
  confirmed: () => "saved",
  batches: span,
  snapshot: () => "snapshot",
};

const word = (wording: Partial<Wording>, fact: Fact): string =>
  (wording[fact.kind] as ((fact: Fact) => string) | undefined)?.(fact) ?? "";

export const text = inLocale({
  sentence: (fact: Fact) => word(sentences, fact),
  label: (fact: Fact) => word(labels, fact),
  title,
  region: "Walkthrough",
  position: (step: number, of: number) => `Step ${step} of ${of}`,
  back: "Back",
  next: "Next",
  done: "Done",
  logsKey: "Log entries. Dashed: not committed.",
  choose: "What do you want to see, step by step?",
  earlier: "Earlier in this run",
  noTopics: "The timeline has no election, write or catch-up to show.",
  gone: "This part of the run is too old to show.",
});
