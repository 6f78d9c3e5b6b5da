/** Finds the elections, writes and catch-ups of a run. */

import type { Event, RequestEvent } from "../event.ts";
import type { History } from "../history.ts";

interface Base {
  /** The instant of the event that identifies it: the win, the first timeout, the request or the first new entry. */
  readonly t: number;
  readonly member: string;
}

export type Topic = Base &
  (
    | { readonly kind: "election"; readonly term: number; readonly since: number }
    /** A member's attempts to become the leader, which no election has settled. */
    | { readonly kind: "campaign" }
    | { readonly kind: "write"; readonly id: number; readonly method: string; readonly key: string }
    | { readonly kind: "catchUp" }
  );

export type TopicOf<Kind extends Topic["kind"]> = Extract<Topic, { kind: Kind }>;

/** Of each kind. Beyond this, the oldest are dropped. */
const MAX_TOPICS = 30;
/** Old entries that reach a member within this time of each other belong to one catch-up. */
const CATCH_UP_GAP_MICROS = 1_000_000;

interface Member {
  leader: string;
  committed: number;
  wonAt: number;
  campaign: Topic | null;
  /** It may have missed entries. Without this, a follower that is merely slow would catch up after every write. */
  away: boolean;
  caughtUpAt: number;
}

/** Returns the topics that have begun by an instant, newest first. */
export function topicsOf(history: History, untilMicros: number): Topic[] {
  const finder = new Finder();
  const end = history.indexAfter(untilMicros);
  for (let place = 0; place < end; place++) {
    finder.hear(history.at(place));
  }
  return finder.all.toReversed();
}

/** Returns the newest topic of each kind. A campaign is left out once an election has followed it. */
export function latestOf(topics: readonly Topic[]): Topic[] {
  const firsts = topics.filter((topic) => topic === topics.find(({ kind }) => kind === topic.kind));
  const election = firsts.findIndex(({ kind }) => kind === "election");
  return firsts.filter(({ kind }, i) => kind !== "campaign" || election < 0 || i < election);
}

class Finder {
  all: readonly Topic[] = [];
  private readonly members = new Map<string, Member>();

  hear(event: Event): void {
    switch (event.type) {
      case "request":
        if (isWrite(event) && event.member !== undefined) {
          const { t, id, member, method = "" } = event;
          const key = event.key ?? event.ops?.find(({ op }) => op === "put" || op === "delete")?.key ?? "";
          this.add({ kind: "write", t, member, id, method, key });
        }
        break;
      case "role":
        this.hearRole(event.t, event.member, event.role, event.term ?? 0);
        break;
      case "leader":
        this.hearLeader(event.member, event.peer ?? "");
        break;
      case "member":
        if (event.state === "paused") {
          this.member(event.member).away = true;
        } else if (event.state !== "up") {
          this.members.delete(event.member);
        }
        break;
      case "link":
        this.member(event.to).away ||= event.state === "cut";
        break;
      case "firewall":
        this.member(event.member).away = true;
        break;
      case "send":
        if (event.msg === "append" && event.entries !== undefined && (event.commit ?? 0) > (event.index ?? 0)) {
          this.member(event.to).away = true;
        }
        break;
      case "commit":
      case "apply":
        this.member(event.member).committed = Math.max(this.member(event.member).committed, event.index ?? 0);
        break;
      case "append": {
        const member = this.member(event.member);
        const old = (event.first ?? 0) <= (this.members.get(member.leader)?.committed ?? 0);
        if (old && member.away) {
          this.hearCatchUp(event.t, event.member);
        }
        member.away = false;
        break;
      }
      case "truncate":
        this.hearCatchUp(event.t, event.member);
        break;
      case "snapshot":
        if (event.what === "installed") {
          this.hearCatchUp(event.t, event.member);
        }
        break;
    }
  }

  private hearRole(t: number, name: string, role: string, term: number): void {
    const member = this.member(name);
    if (role === "leader") {
      this.add({ kind: "election", t, member: name, term, since: member.campaign?.t ?? t });
      member.wonAt = t;
      this.hearLeader(name, name);
    } else if (role !== "follower" && member.campaign === null) {
      member.campaign = { kind: "campaign", t, member: name };
      this.add(member.campaign);
    }
  }

  private hearLeader(name: string, leader: string): void {
    const member = this.member(name);
    const { campaign } = member;
    member.leader = leader;
    // A delayed heartbeat can come from a member that has stepped down since.
    if (leader !== "" && campaign !== null && this.member(leader).leader === leader) {
      member.campaign = null;
      if (this.member(leader).wonAt >= campaign.t) {
        this.all = this.all.filter((topic) => topic !== campaign); // it is a part of that election
      }
    }
  }

  private hearCatchUp(t: number, name: string): void {
    const member = this.member(name);
    if (member.leader !== "" && member.leader !== name) {
      if (t - member.caughtUpAt > CATCH_UP_GAP_MICROS) {
        this.add({ kind: "catchUp", t, member: name });
      }
      member.caughtUpAt = t;
    }
  }

  private add(topic: Topic): void {
    const same = this.all.filter(({ kind }) => kind === topic.kind);
    this.all = [...this.all.filter((other) => same.length < MAX_TOPICS || other !== same[0]), topic];
  }

  private member(name: string): Member {
    let member = this.members.get(name);
    if (member === undefined) {
      member = { leader: "", committed: 0, wonAt: -1, campaign: null, away: true, caughtUpAt: -Infinity };
      this.members.set(name, member);
    }
    return member;
  }
}

function isWrite({ method, ops = [] }: RequestEvent): boolean {
  return method === "Put" || method === "DeleteRange" || ops.some(({ op }) => op === "put" || op === "delete");
}

/** Identifies a topic in every browser that simulates the run. */
export function idOf(topic: Topic): string {
  return `${topic.kind}/${topic.t}/${topic.kind === "write" ? topic.id : topic.member}`;
}
