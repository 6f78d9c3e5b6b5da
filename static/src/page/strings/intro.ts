/** The text of a track's introduction. Asterisks mark a new term. */

import { inLocale } from "./locale.ts";

export const text = inLocale({
  stores: "etcd stores *keys and values*. Kubernetes keeps its whole state in it. This is one etcd server, m1.",
  oneFails: "One server is not enough. When it fails, nothing can be read or written.",
  members: "So etcd runs as a cluster of *members*, each with a copy of the data. Here are three.",
  leader: "The hexagon is the *leader*. It puts all writes in order. Each election of a leader starts a new *term*.",
  followers: "The circles are *followers*. The moving dots are the leader’s heartbeats, and their replies.",
  log: "The leader copies each write to every member’s *log*, the row of squares under it.",
  survives: "Now one member can fail, and the data is still available. But what if the leader fails?",
  place: (n: number, of: number) => `Idea ${n} of ${of}`,
  back: "Back",
  next: "Next",
  finish: "Find out",
  commands: "Commands and their output",
});
