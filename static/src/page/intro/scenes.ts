/** The introduction's ideas, each with the commands that show it. */

import { text } from "../strings/intro.ts";

export interface Scene {
  readonly idea: string;
  /** A scene continues the cluster of the one before it, unless this differs. */
  readonly members: number;
  /** Typed in order. The learner sees each command with its output. */
  readonly commands: readonly string[];
  /** The members that the diagram highlights. */
  readonly highlight?: "leader" | "follower";
}

const READ = "etcdctl get name --print-value-only";

export const SCENES: readonly Scene[] = [
  { idea: text.stores, members: 1, commands: ["etcdctl put name John", READ] },
  { idea: text.oneFails, members: 1, commands: ["lab kill m1", `${READ} --command-timeout 1s`] },
  { idea: text.members, members: 3, commands: [] },
  { idea: text.leader, members: 3, commands: [], highlight: "leader" },
  { idea: text.followers, members: 3, commands: [], highlight: "follower" },
  { idea: text.log, members: 3, commands: ["etcdctl put name John"] },
  { idea: text.survives, members: 3, commands: ["lab kill follower", READ] },
];

/** Returns the commands that the scenes before this one have run on its cluster. */
export function commandsBefore(index: number): string[] {
  const members = SCENES[index]?.members;
  return SCENES.slice(0, index).flatMap((scene) => (scene.members === members ? scene.commands : []));
}
