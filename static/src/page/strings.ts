/**
 * Every sentence of the page's scripts, in English. Another language is
 * another object of this shape; plurals and orders of words are its own
 * business, hence functions.
 */

import { outsidersOf, votersOf } from "../core/clusters.ts";
import { isRepair } from "../core/faults.ts";
import type { MemberView, Message, Notice, State, Verdict } from "../core/state.ts";
import { leaderOf, quorumOf, roleOf, sidesOf } from "../core/state.ts";
import { course } from "./strings/course.ts";
import { exam } from "./strings/exam.ts";
import { explain } from "./strings/explain.ts";
import { grading } from "./strings/grading.ts";
import { count } from "./strings/grammar.ts";
import { inLocale } from "./strings/locale.ts";
import { machines } from "./strings/machines.ts";
import { navigation } from "./strings/navigation.ts";
import { panels } from "./strings/panels.ts";
import { runbook } from "./strings/runbook.ts";
import { runs } from "./strings/runs.ts";
import { siteFault, sites } from "./strings/sites.ts";
import { time } from "./strings/time.ts";
import { workshop } from "./strings/workshop.ts";
import { workspace } from "./strings/workspace.ts";

/** stopwatch writes microseconds of virtual time as people read a stopwatch: 1:02.345. */
export function stopwatch(micros: number): string {
  const millis = Math.floor(micros / 1000);
  const minutes = Math.floor(millis / 60_000);
  const rest = millis - minutes * 60_000;
  return `${minutes}:${(rest / 1000).toFixed(3).padStart(6, "0")}`;
}

/** duration writes seconds as "1 min 5 s". */
export function duration(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  return minutes === 0 ? `${seconds} s` : `${minutes} min ${seconds % 60} s`;
}

/** micros writes a latency in the unit that suits it. */
export function span(micros: number): string {
  if (micros < 1000) {
    return `${micros} µs`;
  }
  return micros < 1_000_000 ? `${trimmed(micros / 1000)} ms` : `${trimmed(micros / 1_000_000)} s`;
}

function trimmed(n: number): string {
  return String(Math.round(n * 10) / 10);
}

/** bytes is a size as etcdctl prints it. */
export function bytes(size: number): string {
  const units = ["B", "kB", "MB", "GB"];
  const at = Math.min(units.length - 1, Math.max(0, Math.floor(Math.log10(Math.max(1, size)) / 3)));
  const value = size / 1000 ** at;
  return `${at > 0 && value < 10 ? value.toFixed(1) : value.toFixed(0)} ${units[at]}`;
}

export function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}

const roles = {
  follower: "follower",
  "pre-candidate": "pre-candidate",
  candidate: "candidate",
  leader: "leader",
  learner: "learner",
} as const;

const states = { up: "up", down: "down", paused: "paused", starting: "starting" } as const;

const english = {
  ...course,
  ...exam,
  ...grading,
  ...runbook,
  ...runs,
  ...workshop,
  ...workspace,
  ...explain,
  ...navigation,
  ...panels,
  ...machines,
  ...sites,
  ...time,
  roles,
  states,
  removed: "removed",
  stateOf: (m: MemberView) => (m.removed ? `removed, ${states[m.state]}` : states[m.state]),
  themeToLight: "Use the light theme",
  themeToDark: "Use the dark theme",

  // Loading and failing.
  loading: "Loading the lab",
  loadingOf: (loaded: number, total: number) => `${megabytes(loaded)} of ${megabytes(total)}`,
  loadingSilent: "The download has stalled. If it doesn’t recover, you can try again in a moment.",
  preparing: "Unpacking the lab",
  booting: "Starting the members",
  askedEarly: "This action will run once the lab has loaded.",
  stillLoading: "The lab is still loading. You can start typing.",
  preludeOver: "The cluster is paused until the lab has loaded.",
  loadingNote: "You can keep reading while the lab loads.",
  downloadFailedTitle: "The lab could not load",
  downloadFailed: "Check your connection and try again. You can keep reading in the meantime.",
  wasmForbiddenTitle: "This site’s security policy blocks the lab",
  wasmForbidden:
    "The lab needs WebAssembly. Ask the site’s administrator to add 'wasm-unsafe-eval' to script-src in the " +
    "Content-Security-Policy header. You can keep reading in the meantime.",
  retry: "Try again",
  crashTitle: "The lab has crashed",
  crash: "The simulation panicked. That’s a bug in the lab, not something you did. The recording reproduces the crash, so attach it to your bug report.",
  crashStack: "Go stack",
  saveRecording: "Save the recording",
  restart: "Restart",
  details: "Details",

  // Time.
  timeControls: "Time",
  play: "Play",
  pause: "Pause",
  stepTick: "One tick",
  stepTickTitle: "Run one tick: 10 ms of virtual time (key .)",
  stepEvent: "Next event",
  stepEventTitle: "Run to the next event (key n)",
  playTitle: "Play or pause (key p)",
  speed: "Speed",
  speedTitle: "Simulation speed (keys [ and ])",
  speedText: (speed: number) => (speed >= 1 ? `${trimmed(speed)}×` : `1/${trimmed(1 / speed)}×`),
  speedSpoken: (speed: number) =>
    speed >= 1 ? `${trimmed(speed)} times real time` : `one ${trimmed(1 / speed)}th of real time`,
  clock: "Simulated time since the cluster started",
  behind: (actual: number) => `actual ${trimmed(actual)}×`,
  heldByPause: "The simulation is paused, so this command is waiting.",
  resume: "Resume",
  resetSpeed: "Real time",

  // Stage.
  stage: "Cluster",
  workstation: "workstation",
  memberFacts: (m: MemberView) => memberFacts(m),
  noLeader: "No leader",
  summary: (state: State) => summary(state),
  termShort: (term: number) => `term ${term}`,
  logText: (last: number, committed: number, applied: number) =>
    applied === committed ? `log ${last} · commit ${committed}` : `log ${last} · commit ${committed} · applied ${applied}`,
  logDown: (last: number) => `log ${last}`,
  diskFull: "disk full",
  diskCorrupt: "log corrupt",
  diskWiped: "disk empty",
  diskSlow: (micros: number) => `fsync ${span(micros)}`,
  portClosed: (port: number) => `${port} closed`,
  linkText: (latencyMicros: number, lossPermille: number) =>
    [latencyMicros > 0 ? span(latencyMicros) : "", lossPermille > 0 ? `${lossPermille / 10}% lost` : ""]
      .filter((part) => part !== "")
      .join(" · "),
  legend: "Legend",
  legendNote: "Most messages take a few milliseconds. Except at the slowest speeds, they are drawn in slow motion so that you can see them. Each dot is an actual message.",
  table: "Table",
  tableCaption: "Current cluster state",
  columns: ["Member", "State", "Role", "Term", "Known leader", "Log", "Commit", "Applied", "Revision", "Faults"],
  memberFaults: (m: MemberView) => memberFaults(m),
  none: "none",
  legendItems: {
    leader: "leader",
    follower: "follower",
    candidate: "candidate, collecting votes (dots)",
    "pre-candidate": "pre-candidate",
    learner: "learner: no vote, no election timer",
    down: "down",
    paused: "paused",
    starting: "starting",
    removed: "removed from the cluster",
    window: "election timer: can expire once it is half full",
    committed: "committed entry",
    applied: "underlined: applied",
    uncommitted: "not yet committed",
    "pre-vote": "pre-vote",
    vote: "vote",
    append: "append: entries",
    heartbeat: "heartbeat",
    snapshot: "snapshot",
    request: "client request",
    forward: "forwarded request",
    reply: "hollow: the reply",
    refused: "crossed out: rejected",
    cut: "cut link",
    "one-way": "link cut in one direction",
    slow: "slow or lossy link",
    stored: "entry on a member that is down",
    compacted: "entry replaced by a snapshot",
    match: "the leader’s match index",
    same: "up-to-date data",
    behind: "older data",
    other: "diverged data",
    side: "partition side or separate cluster",
  } as Record<string, string>,

  leads: (name: string) => `${name} is the leader`,
  toolCut: "Cut links",
  toolCutTitle: "Drag across links to cut them",
  toolBox: "Isolate",
  toolBoxTitle: "Drag a box around members to isolate them (or hold Shift while you drag)",
  toolHelp: {
    cut: "Drag across links to cut them, or use a member’s menu.",
    box: "Drag around members to isolate them, or use a member’s menu.",
  },
  tools: "Drag tool",
  undo: "Undo",
  undoTitle: (line: string) => `Runs: lab ${line} (Ctrl+Z in the cluster diagram)`,

  // What can be done to a member.
  menuFor: (name: string) => `Actions for ${name}`,
  menuFor2: (a: string, b: string) => `Actions for the link between ${a} and ${b}`,
  menuForMessage: (kind: string) => `A message: ${kind}`,
  linkFacts: (up: boolean, micros: number, permille: number) => [up ? "" : "cut", span(micros), permille > 0 ? `${permille / 10}% lost` : ""].filter((part) => part !== "").join(" · "),
  messageFields: (m: Message) => messageFields(m),
  moreActions: "More actions…",
  menuGroups: { process: "Process", network: "Network", timeouts: "Election timeout", disk: "Disk", firewall: "Firewall", link: "Link", latency: "Latency and loss", power: "Power", message: "Next message of this type" },
  actions: {
    kill: "Kill",
    stop: "Stop",
    start: "Start",
    pause: "Pause",
    resume: "Resume",
    isolate: "Isolate",
    unplug: "Power off",
    plugIn: "Power on",
    cut: (peer: string) => `Cut the link to ${peer}`,
    cutWhich: "Cut the link to",
    heal: "Heal the network",
    cutBoth: "Cut both ways",
    cutOneWay: (from: string, to: string) => `Cut from ${from} to ${to}`,
    slowLink: "Add latency",
    jitterLink: "Add jitter",
    usualLink: "Reset latency",
    lossyLink: "Drop 20% of messages",
    healLink: "Repair the link",
    dropNext: "Drop it",
    delayNext: "Delay it",
    timeoutShort: "Short: times out first",
    timeoutLong: "Long: times out last",
    timeoutDefault: "Normal",
    diskSlow: "Slow down the disk",
    diskFull: "Fill the disk",
    diskOk: "Repair the disk",
    wipe: "Wipe the disk",
    closePort: (port: number) => `Close port ${port}`,
    openPort: (port: number) => `Open port ${port}`,
  },

  // Terminal.
  terminalInput: "Terminal: type a command and press Enter",
  run: "Run",
  runTitle: "Type this into the terminal and run it",
  search: "(reverse search)",

  // Exercise.
  restartExercise: "Start over",
  stepStates: {
    waiting: "not yet",
    active: "not met yet",
    holding: "must stay true",
    passed: "done",
    failed: "failed",
  },
  points: (n: number) => count(n, "point", "points"),
  hint: (n: number, of: number) => (of === 1 ? "Hint" : `Hint ${n} of ${of}`),
  seen: "Observed",
  exerciseArea: "Your exercise",
  verdictPassed: "Passed.",
  verdictFailed: "Not passed",
  verdictPoints: (v: Verdict) => `${v.points} of ${strings.points(v.of)}`,
  verdictShown: "That is one way to do it",
  revealedNote: "You watched the solution, so this attempt doesn’t count. Start over to practice on your own.",
  best: (seconds: number, commands: number) => `Your best: ${duration(seconds)}, ${count(commands, "command", "commands")}`,
  hintShort: "Hint",
  steps: "Goals",
  passedBefore: "Passed before",
  parShort: (text: string) => `target ${text}`,
  whyItHeld: "Why it works",
  begin: "Continue",
  allDone: "You’ve passed everything here",
  openLab: "Open the lab",
  reigns: (leaders: readonly string[]) => (leaders.length === 0 ? "No leader" : `Led by ${leaders.join(", then ")}`),
  minutes: (n: number) => `${n} min`,

  notice: (n: Notice) => notice(n),
} as const;

/** The sentences in the language that the site was built in. */
export const strings = inLocale(english);

/** Every field of a message, by the names that Raft's paper and etcd use. */
function messageFields(m: Message): (readonly [string, string])[] {
  const all: (readonly [string, string])[] = [
    ["from", m.from],
    ["to", m.to],
    ["term", m.term > 0 ? String(m.term) : ""],
    [m.msg === "append" ? "previous entry" : "index", m.index > 0 ? String(m.index) : ""],
    [m.msg === "append" ? "previous term" : "log term", m.logTerm > 0 ? String(m.logTerm) : ""],
    ["entries", m.entries > 0 ? String(m.entries) : ""],
    ["commit", m.commit > 0 ? String(m.commit) : ""],
    ["response", m.positive === null ? "" : m.msg.includes("vote") ? (m.positive ? "granted" : "refused") : m.positive ? "ok" : "refused"],
    ["method", m.method],
    ["key", m.key],
    ["size", m.bytes > 0 ? `${m.bytes} bytes` : ""],
    ["sent at", stopwatch(m.sentAt)],
    ["latency", span(m.latencyMicros)],
  ];
  return all.filter(([, value]) => value !== "");
}

function memberFacts(m: MemberView): string {
  const faults = memberFaults(m);
  const facts =
    m.state === "up"
      ? [roles[roleOf(m)], `term ${m.term}`, `log ${m.log.last}`, `commit ${m.log.committed}`]
      : [states[m.state], m.why === m.state ? "" : m.why, `log ${m.log.last}`];
  return [m.removed ? strings.removed : "", ...facts, faults].filter((fact) => fact !== "").join(" · ");
}

function memberFaults(m: MemberView): string {
  const faults = m.cluster > 0 ? [`separate cluster ${m.cluster}`] : [];
  if (m.disk.full) {
    faults.push(strings.diskFull);
  }
  if (m.disk.corrupt) {
    faults.push(strings.diskCorrupt);
  }
  if (m.disk.wiped) {
    faults.push(strings.diskWiped);
  }
  if (m.disk.fsyncMicros >= 10_000) {
    faults.push(strings.diskSlow(m.disk.fsyncMicros));
  }
  faults.push(...m.closedPorts.map(strings.portClosed));
  return faults.join(", ");
}

/** summary is the cluster in one line: leader, term, who is up, the sides of a partition. */
function summary(state: State): { leader: string; facts: string[]; sides: string } {
  const list = (groups: string[][]): string => groups.map((names) => names.join(" ")).join(" | ");
  if (state.clusters.length > 1) {
    return { leader: `${state.clusters.length} separate clusters`, facts: [], sides: list(state.clusters) };
  }
  const leader = leaderOf(state);
  const voters = votersOf(state);
  const outsiders = outsidersOf(state, voters);
  const up = (names: readonly string[]): number => names.filter((name) => state.members.get(name)?.state === "up").length;
  const removed = [...state.members.values()].filter((member) => member.removed).length;
  const sides = sidesOf(state);
  let facts = [`${up(voters)} of ${voters.length} up, majority ${quorumOf(voters.length)}`];
  if (outsiders.length > 0 && up(voters) === 0) {
    // None of the stopped clusters is "the" cluster, so there is no majority to name.
    facts = [`${up(outsiders)} of ${voters.length + outsiders.length} up`];
  } else if (outsiders.length > 0) {
    facts.push(`${outsiders.length} outside the cluster`);
  }
  if (removed > 0) {
    facts.push(`${removed} removed`);
  }
  if (leader !== null) {
    facts.unshift(`term ${leader.term}`);
    facts.push(`commit ${leader.log.committed}`);
  }
  return {
    leader: leader === null ? strings.noLeader : leader.name,
    facts,
    sides: sides.length > 1 ? list(sides) : "",
  };
}

function notice(n: Notice): string {
  switch (n.kind) {
    case "election":
      return n.what === "candidate" ? `${n.member} starts an election in term ${n.term}` : `${n.member} requests pre-votes`;
    case "leader":
      return `${n.member} is the leader in term ${n.term}`;
    case "member":
      return `${n.member} is ${states[n.what as keyof typeof states] ?? n.what}${n.text === "" || n.text === n.what ? "" : `: ${n.text}`}`;
    case "clusters":
      return n.text === "" ? "Separate clusters are no longer running" : `The members form separate clusters: ${n.text}`;
    case "machine":
      return n.what === "on" ? `${n.member} is powered on` : `${n.member} is powered off`;
    case "node":
      return `Node ${n.member} is ${n.what}`;
    case "api":
      return n.what === "up" ? `The API server on ${n.member} is responding again` : `The API server on ${n.member} is not responding`;
    case "fault":
      return siteFault(n.text) || (isRepair(n.text) ? `lab ${n.text}` : `Fault: ${n.text}`);
    case "snapshot":
      return `${n.member}: snapshot ${n.what} at ${n.text}`;
    case "step":
      return `Goal ${n.what}: ${n.text}`;
    case "violation":
      return n.text;
    case "check": {
      const unmet = n.text.split(/\.?\n/).filter((line) => line !== "");
      return n.what === "final" ? `${grading.goalsMet}. ${grading.finalCheckPending}` : [grading.checkSummary(unmet.length), ...unmet].join(". ");
    }
    case "verdict":
      return n.what === "passed" ? `Exercise passed: ${n.text}` : `Exercise not passed: ${n.text}`;
    case "error":
      return n.text;
    case "crash":
      return strings.crashTitle;
  }
}
