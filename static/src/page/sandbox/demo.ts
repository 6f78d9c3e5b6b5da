/**
 * "See it happen" on the troubleshooting page: /lab/?log=ID runs that entry's script. The site builder puts the scripts
 * into the page, so a link cannot type commands.
 */

import type { World } from "../../core/recording.ts";
import { unknownDemo } from "../strings/sandbox.ts";

/** Demo of server/site/build. */
interface Demo {
  readonly message: string;
  readonly world: World;
  readonly script: string;
}

/**
 * Shows a linked demo's notice, and returns its script and the bar's settings for it, which override stored ones.
 * Null without a link.
 */
export function openDemo(
  query: URLSearchParams,
): { readonly settings: URLSearchParams; readonly script: string } | null {
  const id = query.get("log");
  if (id === null) {
    return null;
  }
  const demos = JSON.parse(document.getElementById("log-demos")?.textContent ?? "{}") as Record<string, Demo>;
  const unknown: Omit<Demo, "message"> = { world: { members: 3 }, script: `echo '${unknownDemo}'` };
  const demo = new Map(Object.entries(demos)).get(id);
  if (demo !== undefined) {
    showNotice(id, demo.message);
  }
  const { world, script } = demo ?? unknown;
  const settings = new URLSearchParams({
    machines: world.topology ?? "alone",
    members: String(world.members),
    transport: world.tls === undefined ? "plain" : "tls",
    data: "none",
    etcd: "", // the default, and not the stored choice
  });
  return { settings, script };
}

function showNotice(id: string, message: string): void {
  const notice = document.getElementById("demo-notice") as HTMLElement;
  (notice.querySelector("code") as HTMLElement).textContent = message;
  (notice.querySelector("a") as HTMLAnchorElement).hash = id;
  notice.hidden = false;
}

/** The notice is not true of another cluster. */
export function removeDemoNotice(): void {
  document.getElementById("demo-notice")?.remove();
}
