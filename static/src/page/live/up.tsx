/** The page of `quorumlab up`: it follows the cluster that real clients use, and sends the user's commands to it. */

import { effect, type Signal, signal } from "@preact/signals";
import type { Input } from "../../core/recording.ts";
import type { Dock, Panel } from "../dock/dock.tsx";
import type { Following } from "../lab.ts";
import { up as text } from "../strings/up.ts";
import { call } from "./api.ts";
import { Mirror, type Workbench } from "./mirror.ts";
import { Action, Heading, Status } from "./parts.tsx";
import { relay } from "./relay.ts";
import { Stream } from "./stream.ts";

interface Session {
  readonly endpoints: readonly string[];
  /** The recording has reached a limit, so events arrive instead of inputs. */
  readonly full: boolean;
  /** The cluster began with the user's snapshot. It is full from the start. */
  readonly confidential?: boolean;
}

interface Props {
  readonly bench: Workbench;
  readonly stream: Stream<Session>;
  readonly mirror: Mirror;
  /** Why the last input did not reach the cluster, or "". */
  readonly unsent: Signal<string>;
  /** The query that every request to the session needs. */
  readonly access: string;
}

/** The Raft log and the charts would be wrong without every entry and every request. */
const RELAYED_PANELS: readonly Panel[] = ["logs", "messages", "keys", "alerts", "dashboard", "snapshots"];

const TOKEN_KEY = "quorumlab.up.token";

/**
 * Moves the token of the printed link out of the address, where it would be bookmarked and shown on a shared screen.
 * Unlike a cookie, sessionStorage belongs to this port alone.
 */
function takeToken(): string {
  const linked = new URLSearchParams(location.hash.slice(1)).get("token");
  try {
    if (linked !== null) {
      sessionStorage.setItem(TOKEN_KEY, linked);
      history.replaceState(history.state, "", location.pathname + location.search);
    }
    return sessionStorage.getItem(TOKEN_KEY) ?? "";
  } catch {
    return linked ?? ""; // storage is blocked, so a reload needs the address
  }
}

export function followUp(bench: Workbench, dock: Dock): preact.VNode {
  const { lab } = bench;
  if (location.hash.startsWith("#run=")) {
    location.replace(`/lab/${location.hash}`); // a shared run, not the live one
    return <p>{text.connecting}</p>;
  }
  const unsent = signal("");
  const access = new URLSearchParams({ token: takeToken() }).toString();
  const stream: Stream<Session> = new Stream(`/up/stream.json?${access}&recent=1&`, (recent) => {
    if (recent === undefined) {
      mirror.sync();
    } else if (mirror.following && stream.begun !== null) {
      lab.following.value = relayedRun;
      relay(lab, stream.begun, recent, stream.state.value?.confidential === true);
    }
    if (mirror.following && lab.live.value && lab.aim === lab.now) {
      lab.playing.value = true;
    }
  });
  let sending = Promise.resolve(); // one at a time, which keeps their order
  const send = (input: Input): void => {
    lab.toNow();
    sending = sending.then(async () => {
      const { status, problem } = await call(`/up/input.json?${access}`, input);
      unsent.value = status === 0 ? text.unsent : problem;
    });
  };
  const relayedRun: Following = { branch: () => undefined, confirm: (input) => input && send(input), controls: true };
  const mirror = new Mirror(bench, stream, "up", send);
  effect(() => {
    lab.oneWay.value = lab.relayed.value;
    dock.offered.value = lab.relayed.value ? RELAYED_PANELS : null;
  });
  return <UpView {...{ bench, stream, mirror, unsent, access }} />;
}

function statusOf({ bench, stream, mirror }: Props): string {
  if (!mirror.following) {
    return text.copy;
  }
  if (stream.refused.value) {
    return text.refused;
  }
  if (stream.problem.value !== "") {
    return text.unreachable;
  }
  if (stream.state.value === null) {
    return text.connecting;
  }
  return bench.lab.live.value ? text.live : text.rewound;
}

function rejoin({ bench, stream, mirror }: Props): void {
  if (stream.state.value?.full) {
    bench.keeper.save();
    location.replace(location.pathname + location.search); // the events in between were not kept
  } else {
    mirror.rejoin();
  }
}

/** Says what a run without a recording cannot do. */
function Relayed({ confidential, access }: { confidential: boolean; access: string }) {
  return (
    <>
      <p role="status">{confidential ? text.confidential : text.full}</p>
      <p class="live-detail">{text.limits}</p>
      <p>
        <a href={`/up/events.jsonl?${access}`} download="quorumlab-up.events.jsonl">
          {text.download}
        </a>
      </p>
      <p class="live-detail">{text.downloadContents}</p>
    </>
  );
}

function UpView(props: Props) {
  const { bench, stream, mirror, unsent, access } = props;
  const status = statusOf(props);
  const endpoints = stream.state.value?.endpoints;
  const relayed = bench.lab.relayed.value;
  return (
    <>
      <Heading title={text.title} detail={text.detail} />
      <Status good={status === text.live} progress={mirror.progress.value}>
        {status}
      </Status>
      <p class="live-problem" role="alert">
        {unsent.value}
      </p>
      {!mirror.following && (
        <div class="button-row">
          <Action main disabled={bench.lab.arriving.value} onClick={() => rejoin(props)}>
            {text.rejoin}
          </Action>
        </div>
      )}
      {relayed && <Relayed confidential={stream.state.value?.confidential === true} access={access} />}
      {endpoints && (
        <>
          <h3>{text.endpoints}</h3>
          <ul>
            {endpoints.map((endpoint) => (
              <li key={endpoint}>
                <code>{endpoint}</code>
              </li>
            ))}
          </ul>
          <p>{text.howTo}</p>
          {!relayed && <p class="live-detail">{text.contents}</p>}
        </>
      )}
    </>
  );
}
