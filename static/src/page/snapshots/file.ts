/** Makes the runs that begin with a snapshot, and turns `download` events into files. */

import type { DownloadEvent, ImportEvent } from "../../core/event.ts";
import { FORMAT, type Recording, type StampedInput } from "../../core/recording.ts";
import { PIECE_BYTES } from "../../core/snapshot.ts";

const PIECE_CHARS = (PIECE_BYTES / 3) * 4;

/** A shared run opens paused at its end, where the cluster should be ready. */
const STARTUP_TICKS = 500;

/** Returns a run that has only just begun. A real Kubernetes snapshot needs a cluster without an API server. */
export function runOf(lab: string, inputs: readonly StampedInput[], etcd?: string): Recording {
  return { format: FORMAT, lab, world: { members: 3, ...(etcd && { etcd }) }, seed: 1, inputs, ticks: 0 };
}

/**
 * Returns a new run with the copy that has no values, or null if the lab made none. It takes only the version of
 * etcd from the original run, because typed commands can contain values and passwords.
 */
export function keysOnlyRun(lab: string, imported: ImportEvent | null, etcd?: string): Recording | null {
  const text = imported?.text ?? "";
  const size = atob(text).length;
  const inputs: StampedInput[] = [];
  for (let at = 0; at < text.length; at += PIECE_CHARS) {
    inputs.push([0, { type: "import", size, data: text.slice(at, at + PIECE_CHARS), keysOnly: true }]);
  }
  return size === 0 ? null : { ...runOf(lab, inputs, etcd), ticks: STARTUP_TICKS };
}

export function fileOf(pieces: readonly DownloadEvent[]): Blob {
  const parts = pieces.map(({ text }) => {
    const letters = atob(text);
    return new Uint8Array(letters.length).map((_, i) => letters.charCodeAt(i));
  });
  return new Blob(parts, { type: "application/octet-stream" });
}

/**
 * Returns the commands that replace the cluster's data with the imported snapshot. Unlike a production restore, they
 * delete the old data first, because the lab's memory may not hold both, and leave the snapshot's history readable.
 * After a failed restore, no member starts.
 */
export function restoreScript(members: number, checked: boolean): string {
  const peers = Array.from({ length: members }, (_, i) => `m${i + 1}=http://10.0.0.${11 + i}:2380`);
  return [
    "lab stop all && lab wipe all",
    `ALL=${peers.join(",")}`,
    // biome-ignore lint/suspicious/noTemplateCurlyInString: these are the shell's expansions
    "(set -e; for m in ${ALL//,/ }; do etcdutl snapshot restore ~/snapshot.db --name ${m%=*} --data-dir ~/${m%=*}.etcd " +
      "--initial-cluster-token restore-1 " +
      `--initial-cluster $ALL --initial-advertise-peer-urls \${m#*=}${checked ? "" : " --skip-hash-check"}; done`,
    "lab start all; lab until leader",
    "etcdctl get '' --prefix --keys-only --limit 10)",
  ].join("\n");
}
