/** The page of `quorumlab up`: it follows the cluster that real clients use, and sends the user's commands to it. */

import { type Signal, signal } from "@preact/signals";
import type { Input } from "../../core/recording.ts";
import { up as text } from "../strings/up.ts";
import { call } from "./api.ts";
import { Mirror, type Workbench } from "./mirror.ts";
import { Action, Heading, Status } from "./parts.tsx";
import { Stream } from "./stream.ts";

interface Session {
  readonly endpoints: readonly string[];
  /** The recording has reached a limit, so nothing more arrives. */
  readonly full: boolean;
}

interface Props {
  readonly bench: Workbench;
  readonly stream: Stream<Session>;
  readonly mirror: Mirror;
  /** Why the last input did not reach the cluster, or "". */
  readonly unsent: Signal<string>;
}

export function followUp(bench: Workbench): preact.VNode {
  const { lab } = bench;
  if (location.hash.startsWith("#run=")) {
    location.replace(`/lab/${location.hash}`); // a shared run, not the live one
    return <p>{text.connecting}</p>;
  }
  const unsent = signal("");
  let run = "";
  const stream: Stream<Session> = new Stream("/up/stream.json?", () => {
    run ||= stream.cursor.run;
    if (run !== stream.cursor.run && mirror.following) {
      stream.stop();
      location.reload(); // a new session has other terminals, and may have another lab
      return;
    }
    mirror.sync();
    if (mirror.following && lab.live.value && lab.aim === lab.now) {
      lab.playing.value = stream.state.value?.full === false;
    }
  });
  let sending = Promise.resolve(); // one at a time, which keeps their order
  const send = (input: Input): void => {
    if (stream.state.value?.full) {
      unsent.value = text.unsent; // its effect would be invisible here
      return;
    }
    lab.toNow();
    sending = sending.then(async () => {
      const { status, problem } = await call("/up/input.json", input);
      unsent.value = status === 0 ? text.unsent : problem;
    });
  };
  const mirror = new Mirror(bench, stream, "up", send);
  return <UpView {...{ bench, stream, mirror, unsent }} />;
}

function statusOf({ bench, stream, mirror }: Props): string {
  if (!mirror.following) {
    return text.copy;
  }
  if (stream.problem.value !== "") {
    return text.unreachable;
  }
  if (stream.state.value === null) {
    return text.connecting;
  }
  return stream.state.value.full ? text.full : bench.lab.live.value ? text.live : text.rewound;
}

function UpView(props: Props) {
  const { bench, stream, mirror, unsent } = props;
  const status = statusOf(props);
  const endpoints = stream.state.value?.endpoints;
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
          <Action main disabled={bench.lab.arriving.value} onClick={() => mirror.rejoin()}>
            {text.rejoin}
          </Action>
        </div>
      )}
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
          <p class="live-detail">{text.contents}</p>
        </>
      )}
    </>
  );
}
