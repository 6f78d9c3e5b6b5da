/**
 * A puzzle's case as a sandbox link, such as `/lab/?members=5&down=m2&group=m1,m2,m3&group=m4,m5`.
 * Only member numbers pass from a link into the script, so a link cannot type commands.
 */

/** The steps happen in the order of the fields. Members are numbered from 1. */
export interface Scenario {
  readonly members: number;
  /** These fail, and are then removed from the member list. */
  readonly removed: readonly number[];
  /** Adds a learner, with the next free number. */
  readonly learner: boolean;
  readonly leader: number | null;
  readonly down: readonly number[];
  /** The sides of a partition. A write goes to one running member of each, or of the whole cluster if there are none. */
  readonly groups: readonly (readonly number[])[];
  /** These fail one at a time, each followed by another write. */
  readonly failing: readonly number[];
}

const MAX_MEMBERS = 9;
export const PARAMETERS = ["removed", "learner", "leader", "down", "group", "failing"];

const names = (members: readonly number[], separator: string): string => members.map((m) => `m${m}`).join(separator);

export function linkOf(scenario: Scenario): string {
  const list = (name: string, members: readonly number[]) => (members.length ? `&${name}=${names(members, ",")}` : "");
  return [
    `/lab/?members=${scenario.members}`,
    list("removed", scenario.removed),
    scenario.learner ? "&learner=1" : "",
    list("leader", scenario.leader === null ? [] : [scenario.leader]),
    list("down", scenario.down),
    ...scenario.groups.map((group) => list("group", group)),
    list("failing", scenario.failing),
  ].join("");
}

/** Returns null if the query describes no case, and the name of the first bad parameter if the case is not valid. */
export function readScenario(query: URLSearchParams): Scenario | { readonly invalid: string } | null {
  if (!PARAMETERS.some((name) => query.has(name))) {
    return null;
  }
  if (!/^[1-9]$/.test(query.getAll("members").join())) {
    return { invalid: "members" };
  }
  const members = Number(query.get("members"));
  const member = new RegExp(`^m[1-${members}]$`);
  // A name that is not a member becomes 0.
  const parse = (list: string) => list.split(",").map((name) => (member.test(name) ? Number(name[1]) : 0));
  const read = (name: string) => query.getAll(name).flatMap(parse);
  const distinct = (...names: string[]): boolean => {
    const all = names.flatMap(read);
    return !all.includes(0) && new Set(all).size === all.length;
  };
  const learner = query.has("learner");
  const groups = query.getAll("group").map(parse);
  const valid = {
    removed: distinct("removed") && read("removed").length < members / 2,
    learner: !learner || (query.getAll("learner").join() === "1" && members < MAX_MEMBERS),
    leader: distinct("removed", "leader") && read("leader").length <= 1,
    down: distinct("removed", "down"),
    group:
      groups.length === 0 ||
      (groups.length > 1 && distinct("removed", "group") && read("removed").length + groups.flat().length === members),
    failing: distinct("removed", "down", "failing"),
  };
  const invalid = Object.entries(valid).find(([, ok]) => !ok)?.[0];
  if (invalid !== undefined) {
    return { invalid };
  }
  const leader = read("leader")[0] ?? null;
  return { members, removed: read("removed"), learner, leader, down: read("down"), groups, failing: read("failing") };
}

/** Returns the shell lines that run a scenario in a new cluster of `scenario.members` members. */
export function scriptOf({ members, removed, learner, leader, down, groups, failing }: Scenario): string {
  const id = (m: number) => `$(etcdctl member list | grep m${m} | cut -d, -f1)`;
  const endpoint = (m: number) => `ETCDCTL_ENDPOINTS=http://10.0.0.1${m}:2379`;
  const awaitLeader = "lab until leader --timeout 8s";
  const lines: string[] = [];
  if (removed.length > 0) {
    lines.push(`lab kill ${names(removed, " ")}`, awaitLeader, ...removed.map((m) => `etcdctl member remove ${id(m)}`));
  }
  if (learner) {
    const m = members + 1;
    lines.push(
      "lab wait 6s", // etcd adds a member only after its peers have been connected for five seconds
      `etcdctl member add m${m} --learner --peer-urls=http://10.0.0.1${m}:2380 | grep ETCD_ > learner.env`,
      ". ./learner.env",
      `lab start m${m} --initial-cluster=$ETCD_INITIAL_CLUSTER --initial-cluster-state=existing`,
      "lab wait 1s",
    );
  }
  if (leader !== null) {
    lines.push(`etcdctl move-leader ${id(leader)}`);
  }
  if (down.length > 0) {
    lines.push(`lab kill ${names(down, " ")}`);
  }
  if (groups.length > 0) {
    lines.push(`lab partition ${groups.map((group) => names(group, ",")).join(" ")}`);
  }
  const sides = groups.length > 0 ? groups : [Array.from({ length: members }, (_, i) => i + 1)];
  const stopped = [...removed, ...down];
  const write = (): void => {
    const running = sides.flatMap((side) => side.find((m) => !stopped.includes(m)) ?? []);
    lines.push(awaitLeader, ...running.map((m) => `${endpoint(m)} etcdctl put via m${m}`));
  };
  write();
  for (const m of failing) {
    lines.push(`lab kill m${m}`);
    stopped.push(m);
    write();
  }
  return lines.join("\n");
}
