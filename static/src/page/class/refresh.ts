/** Updates parts of a server-rendered page in place, which preserves focus, scrolling and open menus. */

import morphdom from "morphdom";
import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { localizeTimes } from "./times.ts";

const INTERVAL_MS = 4_000;
const TIMEOUT_MS = 10_000;

export function keepFresh(live: HTMLElement): void {
  const notice = element("p", "notice is-bad");
  notice.setAttribute("role", "alert");
  let updated = new Date();
  const next = async (): Promise<void> => {
    if (!document.hidden) {
      const result = await refresh().catch(() => "unreachable");
      if (result === "updated") {
        updated = new Date();
        notice.remove();
      } else if (!notice.isConnected || result === "denied") {
        const time = updated.toLocaleTimeString(undefined, { timeStyle: "long" });
        notice.textContent = result === "denied" ? strings.refreshDenied : strings.refreshFailed(time);
        live.before(notice);
      }
      if (result === "denied") {
        return;
      }
    }
    setTimeout(next, INTERVAL_MS);
  };
  setTimeout(next, INTERVAL_MS);
}

async function refresh(): Promise<"updated" | "denied" | "unreachable"> {
  const versions = [...document.querySelectorAll("[data-version]")].map((row) => row.getAttribute("data-version"));
  const response = await fetch(location.href, {
    headers: {
      "X-Quorumlab-Refresh": versions.join(" ") || "none",
      "X-Quorumlab-Learner": document.querySelector("[data-member]")?.getAttribute("data-member") ?? "",
    },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  const parts = page.querySelectorAll("[data-refreshes]");
  if (parts.length === 0) {
    return response.redirected || response.status === 404 ? "denied" : "unreachable";
  }
  localizeTimes(page);
  for (const part of parts) {
    const shown = document.getElementById(part.id);
    if (shown !== null) {
      morphdom(shown, part, { onBeforeElUpdated: needsUpdate });
    }
  }
  return "updated";
}

function needsUpdate(shown: HTMLElement, fresh: HTMLElement): boolean {
  if (shown instanceof HTMLFormElement && shown.querySelector("#form-problem") !== null) {
    return false;
  }
  if (shown instanceof HTMLDetailsElement) {
    fresh.toggleAttribute("open", shown.open);
  }
  return !fresh.hasAttribute("data-unchanged") && !shown.isEqualNode(fresh);
}
