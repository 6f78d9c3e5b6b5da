/** Tells the learner that the site is stored for offline use, or why it could not be. */

import { clearFailure, type Failure } from "../../offline/failure.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";

export const WORKER = at("/sw.js");
const STORED_NOTICE_MS = 6000;

/** Each page tries to store the site again. Once the notice is dismissed, it stays away until the tab is closed. */
const DISMISSED = "quorumlab.offline-dismissed";

/** `retry` must end by calling this function again, `showStored` or `removeNotice`. */
export function showFailure(failure: Failure | undefined, isUpdate: boolean, retry: () => void): void {
  if (isFramed() || isDismissed()) {
    return;
  }
  const text = `${isUpdate ? strings.updateFailed : strings.offlineFailed} ${reasonOf(failure)}`;
  const words = element("p", "", text);
  const again = element("button", "button is-main is-small", strings.retry);
  again.addEventListener("click", () => {
    // A disabled button would lose the focus.
    if (again.getAttribute("aria-disabled") === null) {
      again.setAttribute("aria-disabled", "true");
      words.textContent = strings.offlineSaving;
      void clearFailure(WORKER).then(retry);
    }
  });
  const dismiss = element("button", "button is-small is-quiet", strings.offlineDismiss);
  dismiss.addEventListener("click", () => {
    removeNotice();
    rememberDismissal();
    void clearFailure(WORKER);
  });
  showNotice(words, again, dismiss).classList.add("is-failure");
}

/** Announces that the site has just been stored. The notice covers part of the page, so it goes unless it is in use. */
export function showStored(): void {
  showAvailable();
  if (isFramed()) {
    return;
  }
  const close = element("button", "button is-small is-quiet", strings.close);
  close.addEventListener("click", removeNotice);
  const notice = showNotice(element("p", "", strings.offlineSaved), close);
  setTimeout(() => notice.contains(document.activeElement) || notice.remove(), STORED_NOTICE_MS);
}

/** Says so in the footer, where a learner can check it before leaving the network. */
export function showAvailable(): void {
  document.querySelector(".offline-state")?.remove();
  document.querySelector(".foot > p")?.append(element("span", "offline-state", ` ${strings.offlineAvailable}`));
}

/** A lab in someone else's page is of no use offline. */
function isFramed(): boolean {
  return window.self !== window.top;
}

export function removeNotice(): void {
  currentNotice()?.remove();
}

function currentNotice(): HTMLElement | null {
  return document.querySelector<HTMLElement>(".offline-notice");
}

function showNotice(words: HTMLElement, ...buttons: HTMLElement[]): HTMLElement {
  const hadFocus = currentNotice()?.contains(document.activeElement);
  removeNotice();
  const notice = element("div", "update offline-notice");
  notice.setAttribute("role", "status");
  notice.append(words, ...buttons);
  // Keyboard users reach it right after the skip links, instead of after the whole page.
  const lastSkipLink = [...document.querySelectorAll("body > .skip")].at(-1);
  document.body.insertBefore(notice, lastSkipLink?.nextSibling ?? document.body.firstChild);
  if (hadFocus) {
    buttons[0]?.focus();
  }
  return notice;
}

function reasonOf(failure: Failure | undefined): string {
  switch (failure?.reason) {
    case "network":
      return strings.offlineNetwork;
    case "storage":
      return strings.offlineStorage;
    case "nonce":
      return strings.offlineNonce;
    case "status":
      return strings.offlineStatus(failure.url, failure.status);
    case "altered":
      return strings.offlineAltered(failure.url);
    case "other":
      return strings.offlineOther(failure.detail);
    default:
      return strings.offlineStopped;
  }
}

function isDismissed(): boolean {
  try {
    return sessionStorage.getItem(DISMISSED) !== null;
  } catch {
    return false;
  }
}

function rememberDismissal(): void {
  try {
    sessionStorage.setItem(DISMISSED, "true");
  } catch {
    // The next page shows the notice again.
  }
}
