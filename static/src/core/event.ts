/**
 * What leaves the world: one JSON object a line, made by lab/event/event.go.
 * A field that is zero, false or empty is absent, hence optional here. Times
 * are microseconds of virtual time since boot, all numbers are integers.
 * Events are values: nobody changes one.
 */

interface Base<Type extends string> {
  readonly type: Type;
  /** Microseconds of virtual time since boot. */
  readonly t: number;
}

export type RoleName = "follower" | "pre-candidate" | "candidate" | "leader";
export type MemberState = "up" | "down" | "paused" | "starting";
export type StepState = "active" | "passed" | "failed" | "holding";

type Asked = "pre-vote" | "vote" | "append" | "heartbeat" | "snapshot" | "timeout-now";

/** The kinds of message. The last two run between workstation and member. */
export type MessageKind =
  | Asked
  | `${Asked}-reply`
  | "forward"
  | "forward-reply"
  | "read-index"
  | "read-index-reply"
  | "probe"
  | "probe-reply"
  | "request"
  | "reply";

/** The first event: who is there. */
export interface WorldEvent extends Base<"world"> {
  readonly members: readonly string[];
  readonly epoch: string;
  readonly seed?: number;
  readonly addresses: Readonly<Record<string, string>>;
}

/** A leader is elected and the start script has run: a prompt may be shown. */
export interface ReadyEvent extends Base<"ready"> {
  readonly leader?: string;
}

export interface MemberEvent extends Base<"member"> {
  readonly member: string;
  readonly state: MemberState;
  readonly why?: string;
  /** The hexadecimal member id. */
  readonly text?: string;
  /** At a start: etcd's flags, those that the machine keeps. */
  readonly what?: string;
  /** At a start of a member that has been restored before: the number of its data directory. */
  readonly id?: number;
  /** Where its data lies, on a machine with files of its own. */
  readonly path?: string;
  /** Of a machine that the world did not begin with, the first time it is told of. */
  readonly addresses?: Readonly<Record<string, string>>;
}

/** Who belongs to the cluster, by the machines they run on: told when it begins and whenever it changes. */
export interface MembershipEvent extends Base<"membership"> {
  readonly why?: "forced";
  readonly what?: "founded" | "added" | "removed" | "updated" | "promoted" | "restored";
  /** Members with a vote. */
  readonly members?: readonly string[];
  readonly learners?: readonly string[];
  readonly index?: number;
  readonly term?: number;
}

/** The grouping of the running members into clusters has changed. */
export interface ClustersEvent extends Base<"clusters"> {
  /** The comma-separated members of each cluster. Absent if there is at most one. */
  readonly members?: readonly string[];
}

export interface RoleEvent extends Base<"role"> {
  readonly member: string;
  readonly role: RoleName;
  readonly term?: number;
}

/** The term that a member has persisted. */
export interface TermEvent extends Base<"term"> {
  readonly member: string;
  readonly term?: number;
}

/** The vote that a member has persisted for a peer. */
export interface VoteEvent extends Base<"vote"> {
  readonly member: string;
  readonly term?: number;
  readonly peer?: string;
}

/** Whom a member takes for leader; no peer means nobody. */
export interface LeaderEvent extends Base<"leader"> {
  readonly member: string;
  readonly peer?: string;
  readonly term?: number;
}

export interface SendEvent extends Base<"send"> {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly msg: MessageKind;
  readonly term?: number;
  readonly index?: number;
  readonly logTerm?: number;
  readonly entries?: number;
  readonly commit?: number;
  readonly granted?: boolean;
  readonly ok?: boolean;
  readonly bytes?: number;
  readonly key?: string;
  readonly method?: string;
}

export interface DeliverEvent extends Base<"deliver"> {
  readonly id: number;
}

export interface DropEvent extends Base<"drop"> {
  readonly id: number;
  readonly why?: "cut" | "loss" | "firewall" | "down" | "reset" | "hand";
}

/** A dropped message is in flight again. */
export interface ResendEvent extends Base<"resend"> {
  readonly id: number;
}

/** A message in flight arrives this much later than it would have. */
export interface DelayEvent extends Base<"delay"> {
  readonly id: number;
  readonly latencyMicros?: number;
}

/** Entries first to index, all of one term, are written and fsynced. */
export interface AppendEvent extends Base<"append"> {
  readonly member: string;
  readonly first?: number;
  readonly index?: number;
  readonly term?: number;
  readonly entries?: number;
}

/** Uncommitted entries first to index were rolled back. */
export interface TruncateEvent extends Base<"truncate"> {
  readonly member: string;
  readonly first?: number;
  readonly index?: number;
}

/** The log begins at first now. */
export interface CompactEvent extends Base<"compact"> {
  readonly member: string;
  readonly first?: number;
}

export interface CommitEvent extends Base<"commit"> {
  readonly member: string;
  readonly index?: number;
}

export interface ApplyEvent extends Base<"apply"> {
  readonly member: string;
  readonly index?: number;
  readonly rev?: number;
  readonly hash?: string;
}

/** A member's database file: its size, and how much of it is in use. */
export interface DbEvent extends Base<"db"> {
  readonly member: string;
  readonly bytes?: number;
  readonly used?: number;
  /** The request that changed it, or that a start did not find it. The history is compacted up to `rev`. */
  readonly what?: "compacted" | "defragmenting" | "defragmented" | "missing";
  readonly rev?: number;
}

/** One change of one key; a value over 1 KiB is cut and bytes is its length. */
export interface Op {
  readonly op: "put" | "delete";
  readonly key: string;
  readonly value?: string;
  readonly bytes?: number;
  readonly create?: number;
  readonly mod?: number;
  readonly version?: number;
  /** The ID of the lease it is attached to, in hexadecimal. */
  readonly lease?: string;
}

/** A committed entry's changes, when it is first applied anywhere; or what a history begins with. */
export interface KvEvent extends Base<"kv"> {
  readonly what?: "state";
  /** For `state`: the last entry of a log that is still to be replayed. */
  readonly commit?: number;
  /** How many changes there are in all, and how many were told before, if several events tell them. */
  readonly entries?: number;
  readonly first?: number;
  readonly index?: number;
  readonly term?: number;
  readonly rev?: number;
  readonly ops?: readonly Op[];
}

/** A lease was granted or is gone; text is its ID in hexadecimal. */
export interface LeaseEvent extends Base<"lease"> {
  readonly what: "granted" | "revoked" | "expired";
  readonly text: string;
  /** Of a lease that was granted: its TTL. */
  readonly seconds?: number;
  /** Of one that is gone: how many keys went with it. */
  readonly keys?: number;
  readonly index?: number;
  readonly rev?: number;
}

/** A member serves a watch: rev is where it goes on, or that of its events. */
export interface WatchEvent extends Base<"watch"> {
  readonly member: string;
  readonly what: "created" | "event" | "canceled";
  readonly key: string;
  /** Of one that is created: where its range ends, and the revision that it asks for. */
  readonly end?: string;
  readonly index?: number;
  readonly rev?: number;
  /** How many events were told. */
  readonly entries?: number;
  readonly why?: string;
}

/** Text is the alarm's name, peer the ID of the member that it is about. */
export interface AlarmEvent extends Base<"alarm"> {
  readonly what: "raised" | "disarmed";
  readonly text: string;
  readonly peer: string;
}

export interface RequestEvent extends Base<"request"> {
  readonly id: number;
  readonly client?: string;
  readonly member?: string;
  readonly method?: string;
  readonly key?: string;
  readonly value?: string;
  /** Where its range of keys ends. */
  readonly end?: string;
  /** The revision that it asks for. */
  readonly rev?: number;
  /** What a transaction compares and may do; else: if the comparisons do not hold. */
  readonly ops?: readonly { readonly op: "put" | "delete" | "get" | "compare"; readonly key: string; readonly value?: string; readonly end?: string; readonly else?: boolean }[];
  readonly serializable?: boolean;
  /** Any of client-cert, insecure and keys-only, separated by spaces. */
  readonly what?: string;
}

/** Unknown means that the request may have happened. */
export interface ReplyEvent extends Base<"reply"> {
  /** Set if the client did not send the request, because of its size. */
  readonly what?: "too-large";
  readonly id: number;
  readonly client?: string;
  readonly member?: string;
  readonly method?: string;
  readonly ok?: boolean;
  readonly error?: string;
  /** Of a failure: its cause (lab/event/cause.go), and the port that the client used. */
  readonly why?: string;
  readonly port?: number;
  readonly unknown?: boolean;
  /** Of a transaction: its comparisons held. */
  readonly granted?: boolean;
  /** For each read that returned keys: the first, and in `end` the last. */
  readonly ops?: readonly { readonly op: "get"; readonly key: string; readonly end?: string }[];
  /** Of a read. */
  readonly value?: string;
  readonly rev?: number;
  readonly serializable?: boolean;
}

/** Text is the equivalent `lab …` line without `lab `. */
export interface FaultEvent extends Base<"fault"> {
  readonly verb: string;
  readonly members?: readonly string[];
  readonly text?: string;
}

/** One direction of a link has changed. */
export interface LinkEvent extends Base<"link"> {
  readonly from: string;
  readonly to: string;
  readonly state?: "up" | "cut";
  readonly latencyMicros?: number;
  readonly jitterMicros?: number;
  readonly lossPermille?: number;
}

/** A site is created or has changed. `what` is its name. Without members, it is removed. */
export interface SiteEvent extends Base<"site"> {
  readonly what: string;
  /** Its machines. */
  readonly members?: readonly string[];
  readonly state?: "on" | "off";
}

/** The link between two sites, in both directions, or the network within one site. */
export interface RouteEvent extends Base<"route"> {
  readonly from: string;
  readonly to: string;
  /** The round-trip time. */
  readonly latencyMicros?: number;
  readonly state?: "up" | "cut";
}

/** The result of `lab measure` for one site. */
export interface MeasureEvent extends Base<"measure"> {
  readonly what?: string;
  readonly ok?: boolean;
  readonly state?: "down";
  readonly member?: string;
  /** The microseconds until `member` acknowledged the first write. */
  readonly at?: number;
  readonly latencyMicros?: number;
  readonly leader?: string;
  readonly term?: number;
}

export interface DiskEvent extends Base<"disk"> {
  readonly member: string;
  readonly fsyncMicros?: number;
  readonly full?: boolean;
  readonly corrupt?: boolean;
  readonly wiped?: boolean;
  readonly what?: "refilled";
}

export interface FirewallEvent extends Base<"firewall"> {
  readonly member: string;
  readonly port?: number;
  readonly state?: "accept" | "drop";
  readonly what?: "inbound";
}

/** Whether a member's port on the real machine accepts connections, in a session of `quorumlab up`. */
export interface PortEvent extends Base<"port"> {
  readonly member: string;
  readonly port: number;
  readonly ok?: boolean;
}

/** Bytes for a real client, in base64, or the end of its connection. */
export interface AnswerEvent extends Base<"answer"> {
  readonly id: number;
  readonly body?: string;
  readonly state?: "closed";
}

/** What becomes of a real client's call that `lab clients hold` has caught. */
export interface HeldEvent extends Base<"held"> {
  readonly id: number;
  readonly state: "waiting" | "released" | "lost";
  readonly what: "request" | "response";
  readonly member: string;
  readonly method: string;
  readonly at: number;
  readonly key?: string;
  readonly error?: string;
  readonly why?: string;
}

/** A PEM file that real clients need for TLS. */
export interface CredentialEvent extends Base<"credential"> {
  readonly path: string;
  readonly text: string;
}

/** A member's election timeout, until its process ends. */
export interface TimeoutsEvent extends Base<"timeouts"> {
  readonly member: string;
  readonly timeoutMicros?: number;
  readonly heartbeatMicros?: number;
}

export interface SnapshotEvent extends Base<"snapshot"> {
  readonly member: string;
  readonly what?: "taken" | "installed" | "restored";
  /** For a restore, the number of members in the new cluster, and this member's peer URLs. */
  readonly n?: number;
  readonly text?: string;
  /** For a restore, the number of the data directory. */
  readonly id?: number;
  readonly index?: number;
  readonly term?: number;
  readonly bytes?: number;
  readonly rev?: number;
}

export interface FileEvent extends Base<"file"> {
  readonly from?: string;
  readonly path?: string;
  readonly what?: "saved" | "verified" | "restored" | "copied" | "moved" | "removed";
  readonly bytes?: number;
  readonly rev?: number;
  readonly keys?: number;
  readonly hash?: string;
  readonly member?: string;
}

/** A learner's snapshot has arrived. `n` counts its users, and `text` is its copy without values. */
export interface ImportEvent extends Base<"import"> {
  readonly state: "verified" | "unchecked" | "altered" | "unreadable";
  readonly error?: string;
  readonly bytes?: number;
  readonly rev?: number;
  readonly keys?: number;
  readonly entries?: number;
  readonly n?: number;
  /** The smallest number of members whose restore does not fit in the lab's memory. Absent if every cluster's does. */
  readonly of?: number;
  readonly text?: string;
}

/** The piece of a file of `bytes` that starts at `first`, in base64. */
export interface DownloadEvent extends Base<"download"> {
  readonly path: string;
  readonly what?: "keys-only";
  readonly bytes: number;
  readonly first?: number;
  readonly text: string;
}

/** Text is one etcd-like line of JSON. */
export interface LogEvent extends Base<"log"> {
  readonly member?: string;
  /** The line's level: debug, info, warn, error, fatal. */
  readonly state?: string;
  readonly text?: string;
}

export interface PromptEvent extends Base<"prompt"> {
  readonly session: number;
  readonly text?: string;
  readonly cwd?: string;
}

/** A line shown as if it had been typed. */
export interface EchoEvent extends Base<"echo"> {
  readonly session: number;
  readonly text?: string;
}

/** Whether what is typed at the command that runs is shown: a password is not. */
export interface TypingEvent extends Base<"typing"> {
  readonly session: number;
  readonly what?: "hidden" | "shown";
}

/** The running command waits for a line of input. Labs up to release 77b16443 do not report this. */
export interface ReadEvent extends Base<"read"> {
  readonly session: number;
}

/** The running command has read a typed line that is not hidden. */
export interface StdinEvent extends Base<"stdin"> {
  readonly session: number;
  readonly text?: string;
}

/**
 * A command waits for what an editor of the page saves; without one, lines are
 * typed behind a colon. It is told again after each save; without what, it has
 * ended.
 */
export interface EditEvent extends Base<"edit"> {
  readonly session: number;
  /** The editor's name: vi, vim, nano, … */
  readonly what?: string;
  readonly path?: string;
  readonly text?: string;
  /** At the end, the name and the text of a file that was changed. */
  readonly key?: string;
  readonly value?: string;
  /** Why the last save failed. */
  readonly error?: string;
}

/** A machine with processes of its own is switched on or off; what is its role. */
export interface MachineEvent extends Base<"machine"> {
  readonly member: string;
  readonly state: "on" | "off";
  readonly what: "control-plane" | "etcd" | "worker" | "load-balancer" | "server";
  /** Set if it went off in order to reboot. */
  readonly why?: "reboot";
  readonly addresses?: Readonly<Record<string, string>>;
}

/** A program of such a machine begins or ends; id is the number of its process. */
export interface ProcessEvent extends Base<"process"> {
  readonly member: string;
  readonly what: string;
  readonly id: number;
  readonly state: "up" | "down";
  readonly code?: number;
}

/**
 * There is something new to see of an object of Kubernetes, as etcd has it. What is its kind, key
 * its name behind its namespace; state is what lists say of a node or a pod, who holds a lease, or
 * gone. Of a pod member is its node, n and of its containers that are ready and all, code how often
 * they were started again; of what keeps pods n and of are those.
 */
export interface ObjectEvent extends Base<"object"> {
  readonly what: "nodes" | "pods" | "deployments" | "replicasets" | "daemonsets" | "statefulsets" | "leases";
  readonly key: string;
  readonly state?: string;
  readonly member?: string;
  readonly n?: number;
  readonly of?: number;
  readonly code?: number;
}

/** The API server of a machine can do what it is asked from now on, or not any more. */
export interface APIEvent extends Base<"api"> {
  readonly member: string;
  readonly state: "up" | "down";
}

/** A complete command, number n of its session, begins. */
export interface CommandEvent extends Base<"command"> {
  /** The text with aliases and `!!` expanded, if that differs. */
  readonly value?: string;
  readonly session: number;
  readonly n?: number;
  readonly text?: string;
}

export interface OutputEvent extends Base<"output"> {
  readonly session: number;
  readonly n?: number;
  readonly stream?: "out" | "err";
  readonly text?: string;
}

export interface ExitEvent extends Base<"exit"> {
  readonly session: number;
  readonly n?: number;
  readonly code?: number;
  readonly what?: "logout";
}

/** `lab mark`: an exercise that is made from this run starts here. */
export interface MarkEvent extends Base<"mark"> {
  readonly session?: number;
  readonly n?: number;
}

/** What failed in an exercise's own scripts. Only a traced exercise has these. */
export interface ScriptEvent extends Base<"script"> {
  readonly what: "start" | "fault" | "distraction" | "files" | "check" | "allow" | "broken";
  readonly state?: "failed" | "misused" | "stopped";
  readonly body?: string;
  readonly n?: number;
  readonly value?: string;
  readonly code?: number;
  readonly text?: string;
  readonly key?: string;
  readonly ok?: boolean;
  /** Of damage: the machines at fault. */
  readonly members?: readonly string[];
}

/** What the exit status of a line hides, in a terminal that runs a script with `--strict`. */
export interface StrictEvent extends Base<"strict"> {
  readonly session: number;
  readonly what: "on" | "failed" | "misused" | "lost" | "trap" | "job" | "armed" | "done";
  readonly n?: number;
  readonly id?: number;
  readonly code?: number;
  readonly text?: string;
}

export interface ClearEvent extends Base<"clear"> {
  readonly session: number;
}

/** Replace text[start:cursor] by a candidate; offsets count UTF-8 bytes. */
export interface CompletionEvent extends Base<"completion"> {
  readonly session: number;
  readonly text?: string;
  readonly cursor?: number;
  readonly start?: number;
  readonly candidates?: readonly string[];
}

/** One line of an exercise's checklist. */
export interface Step {
  readonly id: string;
  readonly title: string;
  readonly points?: number;
  readonly hints?: readonly string[];
}

export interface ExerciseEvent extends Base<"exercise"> {
  /** The exercise's id. */
  readonly what?: string;
  readonly title?: string;
  readonly steps?: readonly Step[];
  /** The default rules, one per line. Backticks mark code. */
  readonly text?: string;
  /** Set if the learner must not see what happened before the first prompt. */
  readonly state?: "hidden";
}

export interface StepEvent extends Base<"step"> {
  /** The step's id. */
  readonly step?: string;
  readonly state?: StepState;
  readonly expected?: string;
  readonly seen?: string;
  /** The learner has made no progress on the step, so its first hint applies. */
  readonly ok?: boolean;
  /** When the step was decided, microseconds of virtual time. */
  readonly at?: number;
  /** Earned by parts of a step that is not passed. */
  readonly points?: number;
  readonly unavailableMs?: number;
}

export interface ViolationEvent extends Base<"violation"> {
  readonly text?: string;
  readonly step?: string;
  readonly expected?: string;
  readonly seen?: string;
  /** What it costs. */
  readonly points?: number;
  /** When it happened, if a sealed task reports it later. */
  readonly at?: number;
}

/** What keeps the attempt from progressing has changed. Without `what`, nothing does. */
export interface FeedbackEvent extends Base<"feedback"> {
  readonly what?: "rule" | "step";
  readonly step?: string;
  readonly text?: string;
}

/** The final check starts or stops waiting, or the grader responds to a `check` input. */
export interface CheckEvent extends Base<"check"> {
  readonly what: "final" | "requested";
  readonly state?: "waiting" | "auditing";
  readonly ok?: boolean;
  /** The unmet requirements, one per line. */
  readonly text?: string;
  /** What is wrong with the cluster. */
  readonly why?: string;
}

export interface VerdictEvent extends Base<"verdict"> {
  readonly passed?: boolean;
  readonly points?: number;
  readonly of?: number;
  readonly seconds?: number;
  readonly commands?: number;
  readonly unavailableMs?: number;
  readonly revealed?: boolean;
}

/** The result of scraping one member's metrics. */
export interface ScrapeEvent extends Base<"scrape"> {
  readonly member: string;
  readonly ok?: boolean;
  readonly error?: string;
  /** The dashboard's values, as space-separated NAME=NUMBER pairs. */
  readonly text?: string;
}

export interface AlertEvent extends Base<"alert"> {
  /** The alert's name. */
  readonly what: string;
  readonly state: "pending" | "firing" | "resolved";
  /** Absent for an alert about the whole cluster. */
  readonly member?: string;
  readonly peer?: string;
  /** The gRPC method. */
  readonly key?: string;
  /** The severity. */
  readonly why?: string;
  readonly text?: string;
}

/** One request of an incident's workload has completed. */
export interface WorkloadEvent extends Base<"workload"> {
  readonly n: number;
  readonly ok?: boolean;
  readonly error?: string;
  readonly why?: "timeout";
  readonly latencyMicros?: number;
  /** The number of acknowledged writes that are currently missing. */
  readonly keys?: number;
}

export interface IncidentEvent extends Base<"incident"> {
  readonly what:
    "distraction" | "fault" | "paged" | "resolve" | "escalate" | "reboot" | "reboot-failed" | "restart" | "restarted" | "touched" | "ended";
  /** The cause of a fault, the symptom of a page, or the machine of a reboot or restart. */
  readonly key?: string;
  readonly text?: string;
}

/** One line of an incident's debrief. */
export interface FindingEvent extends Base<"finding"> {
  readonly what:
    | "cause" | "distraction" | "evidence" | "paged" | "outage"
    | "recovery" | "failed" | "lost" | "diagnosis" | "unrepaired" | "setup" | "refused" | "unsafe";
  /** The instant that the line describes, in microseconds of virtual time. */
  readonly at: number;
  readonly text: string;
  /** A count, milliseconds for a recovery or an outage, or the points that an unsafe action costs. */
  readonly n?: number;
  readonly ok?: boolean;
  /** Where the evidence is, as `what`, `member` and `key` of a `WhyEvent`. */
  readonly state?: "log" | "chart" | "diagram";
  readonly member?: string;
  readonly key?: string;
}

/** One sentence of an explanation. The sentences of an explanation are consecutive events. */
export interface WhyEvent extends Base<"why"> {
  /** The explanation's number. */
  readonly id: number;
  /** This is sentence `n` of `of`, counted from 1. */
  readonly n: number;
  readonly of: number;
  /** The trigger: a failed command or a stale read, `lab why`, or a change in the cluster. */
  readonly verb: "command" | "asked" | "election" | "outage" | "workload";
  /** For `command` and `asked`: the terminal, and the `n` of the command if one is explained. */
  readonly session?: number;
  readonly index?: number;
  readonly state: "symptom" | "link" | "cause" | "healthy" | "fact";
  /** Backticks mark code. */
  readonly text: string;
  /** A cause's kind, and the learner's command that made it. */
  readonly why?: string;
  readonly value?: string;
  /** The evidence: its instant in microseconds, its member or machine, and where it is. */
  readonly at?: number;
  readonly member?: string;
  readonly what?: "diagram" | "log" | "chart" | "terminal";
  /** The `msg` of the member's log line at or just before `at`, or the metric's name in `lab metrics`. */
  readonly key?: string;
  /** The lesson section, as /lessons/ID/#anchor. */
  readonly path?: string;
  /** Showing the explanation counts as a hint. */
  readonly granted?: boolean;
}

/** A sentence in an exam. Nothing reads it until `disclose` has turned it into a `why` event. */
export interface ReviewEvent extends Base<"review">, Omit<WhyEvent, "type"> {}

/** A learner's command changed something on a machine. lab/event/change.go lists the values of `what` and `key`. */
export interface ChangeEvent extends Base<"change"> {
  readonly what: string;
  readonly member?: string;
  readonly key?: string;
  /** The command. A click or a service has only the text. */
  readonly session?: number;
  readonly n?: number;
  readonly text: string;
}

/** A typed line has changed something that later commands could see. A click has no `session` and no `n`. */
export interface EffectEvent extends Base<"effect"> {
  readonly session?: number;
  readonly n?: number;
}

/** `lab why` ran in an exercise with a hidden fault. */
export interface HintEvent extends Base<"hint"> {
  readonly step: string;
}

/** An input was refused; the world goes on. */
export interface ErrorEvent extends Base<"error"> {
  readonly text?: string;
}

/** Made by the host and not hashed: the world has ended; text is its Go stack. */
export interface CrashEvent extends Base<"crash"> {
  readonly text: string;
}

export type Event =
  | WorldEvent
  | ReadyEvent
  | MemberEvent
  | RoleEvent
  | TermEvent
  | VoteEvent
  | LeaderEvent
  | SendEvent
  | DeliverEvent
  | DropEvent
  | ResendEvent
  | DelayEvent
  | AppendEvent
  | TruncateEvent
  | CompactEvent
  | CommitEvent
  | ApplyEvent
  | DbEvent
  | KvEvent
  | LeaseEvent
  | WatchEvent
  | AlarmEvent
  | RequestEvent
  | ReplyEvent
  | MembershipEvent
  | ClustersEvent
  | FaultEvent
  | LinkEvent
  | SiteEvent
  | RouteEvent
  | MeasureEvent
  | DiskEvent
  | FirewallEvent
  | PortEvent
  | AnswerEvent
  | HeldEvent
  | CredentialEvent
  | TimeoutsEvent
  | SnapshotEvent
  | FileEvent
  | ImportEvent
  | DownloadEvent
  | LogEvent
  | PromptEvent
  | EchoEvent
  | TypingEvent
  | ReadEvent
  | StdinEvent
  | EditEvent
  | MachineEvent
  | ProcessEvent
  | ObjectEvent
  | APIEvent
  | CommandEvent
  | OutputEvent
  | ExitEvent
  | StrictEvent
  | MarkEvent
  | ScriptEvent
  | ClearEvent
  | CompletionEvent
  | ExerciseEvent
  | StepEvent
  | ViolationEvent
  | FeedbackEvent
  | CheckEvent
  | VerdictEvent
  | ScrapeEvent
  | AlertEvent
  | WorkloadEvent
  | IncidentEvent
  | FindingEvent
  | WhyEvent
  | ReviewEvent
  | ChangeEvent
  | EffectEvent
  | HintEvent
  | ErrorEvent
  | CrashEvent;

export type EventType = Event["type"];

/** The event of one type: `EventOf<"send">`. */
export type EventOf<Type extends EventType> = Extract<Event, { type: Type }>;

const decoder = new TextDecoder();

/**
 * decodeEvents reads lines (each ended by "\n") as a host has emitted them.
 * One decode and one parse serve all of them: that is several times cheaper
 * than line by line. The lines come from lab.wasm and are trusted to be JSON.
 */
export function decodeEvents(lines: Uint8Array): Event[] {
  if (lines.length === 0) {
    return [];
  }
  const text = decoder.decode(lines.subarray(0, lines.length - 1));
  return JSON.parse(`[${text.replaceAll("\n", ",")}]`) as Event[];
}
