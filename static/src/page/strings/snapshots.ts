/** The text about importing and downloading snapshots. It loads on demand. */

import { inLocale } from "./locale.ts";

const count = (n: number, noun: string): string => `${n.toLocaleString("en-US")} ${noun}${n === 1 ? "" : "s"}`;

export const text = inLocale({
  open: "Open a snapshot…",
  intro: "Open or drop a snapshot of a real cluster, up to 128 MiB, to rehearse its restore. It stays in this tab.",
  notHere: "Open snapshots in the sandbox or in a lesson.",
  inExercise: "It would replace your attempt. Leave the exercise first, or open the snapshot in the sandbox.",
  presenting: "A run with your snapshot cannot be presented. Open it in another tab, and share it without values.",
  refused: "This snapshot cannot be opened",
  tooLarge: (mib: number) => `The file has ${mib} MiB, and the lab opens up to 128 MiB. Compact and defragment first.`,
  empty: "The file is empty.",
  unreadable: (why: string) => `The file is damaged or incomplete, or is not an etcd snapshot. etcd reports: ${why}`,
  unchecked: "The lab could not check the file.",
  replaceTitle: "Start a new cluster?",
  replace: "The snapshot opens in a new three-member cluster, in place of the current run.",
  replaceYes: "Open the snapshot",
  reading: "Reading the snapshot",
  checking: "Checking the snapshot…",
  contents: (keys: number, rev: number, users: number) =>
    `snapshot.db has ${count(keys, "key")} at revision ${rev}, and ${count(users, "user")}.`,
  slow: (revisions: number) =>
    `It stores ${count(revisions, "revision")}, so a restore can take many minutes, and may exhaust the lab’s memory.`,
  states: {
    verified: "Its checksum is correct.",
    unchecked: "It has no checksum, like a copy of member/snap/db, so a restore needs --skip-hash-check.",
    altered: "Its checksum is wrong. Only --skip-hash-check restores it, and its data may be damaged.",
    unreadable: "snapshot.db is damaged or incomplete, or is not an etcd snapshot.",
  },
  confidential: "This run is not saved, uploaded to a workshop or presented. Reloading the page discards it.",
  restore: "Restore it",
  continueKeysOnly: "Start over without values",
  saved: "Saved snapshots",
  noneSaved: "To download a snapshot, first save one from a member: etcdctl --endpoints HOST:2379 snapshot save FILE.",
  download: "Download",
  downloadOf: (path: string) => `Download ${path}`,
  leaveTitle: "This run contains your snapshot",
  leave: "The run includes every value, such as Kubernetes Secrets, earlier and deleted values, and password hashes.",
  keysOnlyMeans: "The copy without values has only key names, leases, user names and roles, and none of your commands.",
  keysOnly: "Keys without values",
  withValues: "Include values",
  noKeysOnly: "There is no copy without values, because the file is damaged or has too many keys.",
  noValues: "With values, the run exceeds the 4 MiB limit of a recording.",
} as const);
