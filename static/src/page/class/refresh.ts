/** Updates a server-rendered page in place, which preserves focus, scrolling and open menus. */

import morphdom from "morphdom";
import { element } from "../course/dialog.ts";
import { strings } from "../strings.ts";
import { localizeTimes } from "./times.ts";

const INTERVAL_MS = 4_000;
const TIMEOUT_MS = 10_000;
const FILTERS = 'form.filters:not([method="post"])';

/** Counts requests. Only the latest may change the page, because a response omits the rows that the page had. */
let latest = 0;
let reloading = false;

export function keepFresh(live: HTMLElement): void {
  const notice = element("p", "notice is-bad");
  notice.setAttribute("role", "alert");
  let updated = new Date();
  const next = async (): Promise<void> => {
    if (!document.hidden && !reloading) {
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
  const request = ++latest;
  const { response, page } = await fetchContent();
  const parts = page.querySelectorAll("[data-refreshes]");
  if (parts.length === 0) {
    return response.redirected || response.status === 404 ? "denied" : "unreachable";
  }
  for (const part of request === latest ? parts : []) {
    const shown = document.getElementById(part.id);
    if (shown !== null) {
      update(shown, part, false);
    }
  }
  return "updated";
}

/** Shows the content of the current address. If that fails, the browser loads it and shows why. */
export async function reloadInPlace(): Promise<void> {
  const request = ++latest;
  reloading = true;
  const fresh = await fetchContent().catch(() => null);
  if (request !== latest) {
    return;
  }
  reloading = false;
  const content = document.getElementById("class-content");
  if (content === null || !fresh?.response.ok || fresh.response.redirected) {
    location.reload();
    return;
  }
  update(content, fresh.page.body, true);
}

function update(shown: HTMLElement, fresh: Element, childrenOnly: boolean): void {
  const focused = document.activeElement;
  morphdom(shown, fresh, { childrenOnly, onBeforeElUpdated: needsUpdate });
  // An element that morphdom moves loses the focus.
  if (focused instanceof HTMLElement && focused !== document.activeElement) {
    focused.focus();
  }
}

async function fetchContent(): Promise<{ response: Response; page: Document }> {
  const versions = [...document.querySelectorAll("[data-version]")].map((row) => row.getAttribute("data-version"));
  const response = await fetch(location.href, {
    headers: {
      "X-Quorumlab-Refresh": versions.join(" ") || "none",
      "X-Quorumlab-Learner": document.querySelector("[data-member]")?.getAttribute("data-member") ?? "",
    },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  localizeTimes(page);
  filterForms(page);
  return { response, page };
}

/** Returns the forms that filter a page. Each gets an ID, so that an update keeps it even if its neighbors change. */
export function filterForms(page: Document): HTMLFormElement[] {
  const forms = [...page.querySelectorAll<HTMLFormElement>(FILTERS)];
  for (const [i, form] of forms.entries()) {
    form.id ||= `filters-${i}`;
  }
  return forms;
}

/** What the user or the script has changed, so that the server's version is not newer. */
const KEPT = `${FILTERS}, input[type="datetime-local"], [data-zone]`;

function needsUpdate(shown: HTMLElement, fresh: HTMLElement): boolean {
  if (shown.matches(KEPT) || (shown instanceof HTMLFormElement && shown.querySelector("#form-problem") !== null)) {
    return false;
  }
  if (shown instanceof HTMLDetailsElement) {
    fresh.toggleAttribute("open", shown.open);
  }
  return !fresh.hasAttribute("data-unchanged") && !shown.isEqualNode(fresh);
}
