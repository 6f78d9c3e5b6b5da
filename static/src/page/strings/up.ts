/** The text of the page of `quorumlab up`. */

import { inLocale } from "./locale.ts";

export const up = inLocale({
  title: "Your local cluster",
  detail: "quorumlab up",
  connecting: "Connecting…",
  live: "Live",
  rewound: "You have rewound. The cluster keeps running, and a command returns you to the present.",
  copy: "This run exists only in your browser. Your clients are not connected to it.",
  rejoin: "Back to the live cluster",
  unreachable: "The cluster has stopped. Each run of quorumlab up prints a new link.",
  refused: "Open the link that quorumlab up printed. It has this session's token.",
  full: "The recording is full. The diagram and the terminals stay live.",
  confidential: "This cluster has the data of your snapshot, so this page stores nothing about it.",
  limits:
    "You can rewind only the recent past, and the diagram shows a sample of the messages. Branching, sharing, walkthroughs and the Raft log and Charts panels are not available.",
  download: "Download the recent events",
  downloadContents:
    "The file lists faults, elections and failed requests. It also contains terminal output, key names and the first 200 bytes of values.",
  unsent: "Your last action did not reach the cluster.",
  endpoints: "Client endpoints",
  howTo:
    "Connect your application, and then break the cluster in the diagram or the terminal. Requests appear to come from the workstation.",
  contents:
    "A run that you share or save from this page contains everything that clients sent, including values and passwords.",
} as const);
