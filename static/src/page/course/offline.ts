/**
 * The site without a network: asks the browser to keep it, and tells when a
 * newer version waits or could not be stored.
 * Nothing is replaced under a running page; the learner
 * says when.
 */

import { type Failure, loadFailure } from "../../offline/failure.ts";
import { at, packaged } from "../site.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import { removeNotice, showFailure, showStored } from "./offlinefailure.ts";

const ADDRESS = at("/sw.js");
const LOOK_EVERY_MS = 60 * 60 * 1000;

/** keepOffline begins once the page has nothing more urgent to fetch; loses says that a reload ends a running world. */
export async function keepOffline(loses: boolean): Promise<void> {
  if (packaged || !("serviceWorker" in navigator)) {
    return;
  }
  const registration = await register(loses);
  if (registration === undefined) {
    return;
  }
  // An update that the browser started by itself may have failed before the page was listening.
  const failure = registration.installing === null ? await loadFailure(ADDRESS) : undefined;
  if (failure !== undefined) {
    fail(failure, registration, loses);
  }
  setInterval(() => {
    if (!document.hidden && navigator.onLine) {
      registration.update().catch(() => undefined);
    }
  }, LOOK_EVERY_MS);
}

/** Returns undefined if there is no service worker to follow. The site then still works online. */
async function register(loses: boolean): Promise<ServiceWorkerRegistration | undefined> {
  let registration: ServiceWorkerRegistration | undefined;
  try {
    registration = await navigator.serviceWorker.register(ADDRESS);
  } catch (error) {
    const failure = error instanceof TypeError ? await downloadFailure() : undefined;
    if (failure === undefined) {
      removeNotice();
    } else {
      fail(failure, undefined, loses);
    }
  }
  if (registration !== undefined) {
    watch(registration, loses);
  }
  return registration;
}

/**
 * Returns why the service worker's script cannot be downloaded. If it can, the browser or the server (`quorumlab up`)
 * has refused service workers on purpose, and another attempt would not help.
 */
async function downloadFailure(): Promise<Failure | undefined> {
  try {
    const { ok, status } = await fetch(ADDRESS, { method: "HEAD" });
    return ok ? undefined : { reason: "status", url: ADDRESS, status };
  } catch {
    return { reason: "network" };
  }
}

/** The first version that a browser takes is no update. */
function watch(registration: ServiceWorkerRegistration, loses: boolean): void {
  const tell = (waiting: ServiceWorker | null): void => {
    if (waiting !== null && navigator.serviceWorker.controller !== null) {
      offer(waiting, loses);
    }
  };
  tell(registration.waiting);
  const follow = (): void => {
    const coming = registration.installing;
    const settle = async (): Promise<void> => {
      if (coming?.state === "redundant") {
        fail(await loadFailure(ADDRESS), registration, loses);
      } else if (navigator.serviceWorker.controller === null) {
        showStored();
      } else {
        removeNotice();
        tell(coming);
      }
    };
    coming?.addEventListener("statechange", settle, { once: true });
  };
  follow(); // The browser may have found the update before the page started listening.
  registration.onupdatefound = follow;
}

/** The browser discards a registration whose first version fails, so only an update is retried on the same one. */
function fail(failure: Failure | undefined, registration: ServiceWorkerRegistration | undefined, loses: boolean): void {
  if (registration === undefined || registration.active === null) {
    showFailure(failure, false, () => void register(loses));
    return;
  }
  showFailure(failure, true, async () => {
    try {
      // update() would join a running attempt, which may predate the repair. register() waits for that one to end.
      await navigator.serviceWorker.register(ADDRESS);
      await registration.update();
      if (registration.installing === null) {
        removeNotice(); // The server has the stored version again.
      }
    } catch {
      fail(await downloadFailure(), registration, loses);
    }
  });
}

function offer(waiting: ServiceWorker, loses: boolean): void {
  document.querySelector(".update")?.remove();
  const bar = element("div", "update");
  bar.setAttribute("role", "status");
  const words = element("p", "", loses ? `${strings.updateReady} ${strings.updateNote}` : strings.updateReady);
  const yes = element("button", "button is-main is-small", strings.updateReload);
  const later = element("button", "button is-small is-quiet", strings.updateLater);
  yes.addEventListener("click", () => {
    navigator.serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
    waiting.postMessage({ type: "take-over" });
  });
  later.addEventListener("click", () => bar.remove());
  bar.append(words, yes, later);
  document.body.append(bar);
}
