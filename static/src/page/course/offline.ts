/**
 * The site without a network: asks the browser to keep it, and tells when a
 * newer version waits or could not be stored.
 * Nothing is replaced under a running page; the learner
 * says when.
 */

import { type Failure, loadFailure, type Repair } from "../../offline/failure.ts";
import { packaged } from "../site.ts";
import { strings } from "../strings.ts";
import { element } from "./dialog.ts";
import { removeNotice, showAvailable, showFailure, showStored, WORKER } from "./offlinenotice.ts";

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
  const failure = registration.installing === null ? await loadFailure(WORKER) : undefined;
  if (failure !== undefined) {
    fail(failure, registration, loses);
  }
  void repair(registration, false);
  setInterval(() => {
    if (!document.hidden && navigator.onLine) {
      registration.update().catch(() => undefined);
    }
  }, LOOK_EVERY_MS);
}

/** Until this site has its own service worker, that of a course under a parent path controls its pages. */
export function isControlled(): boolean {
  return navigator.serviceWorker?.controller?.scriptURL === new URL(WORKER, location.href).href;
}

/** Has the installed service worker check its cache and refill it, and shows the result. */
async function repair(registration: ServiceWorkerRegistration, isRetry: boolean): Promise<void> {
  const { active } = registration;
  if (active === null) {
    return;
  }
  const result = await new Promise<Repair>((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data as Repair);
    active.postMessage({ type: "repair" }, [port2]);
  });
  if (result === "intact" && !isRetry) {
    showAvailable();
    return;
  }
  if (typeof result === "string") {
    showStored();
    return;
  }
  // The host may have only a newer version by now. `watch` then offers that one.
  await registration.update().catch(() => undefined);
  if (registration.installing === null && registration.waiting === null) {
    showFailure(result, false, () => void repair(registration, true));
  } else if (isRetry) {
    removeNotice();
  }
}

/** Returns undefined if there is no service worker to follow. The site then still works online. */
async function register(loses: boolean): Promise<ServiceWorkerRegistration | undefined> {
  let registration: ServiceWorkerRegistration | undefined;
  try {
    registration = await navigator.serviceWorker.register(WORKER);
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
    const { ok, status } = await fetch(WORKER, { method: "HEAD" });
    return ok ? undefined : { reason: "status", url: WORKER, status };
  } catch {
    return { reason: "network" };
  }
}

/** The first version that a browser takes is no update. */
function watch(registration: ServiceWorkerRegistration, loses: boolean): void {
  const tell = (waiting: ServiceWorker | null): void => {
    if (waiting !== null && isControlled()) {
      offer(waiting, loses);
    }
  };
  tell(registration.waiting);
  const follow = (): void => {
    const coming = registration.installing;
    const settle = async (): Promise<void> => {
      if (coming?.state === "redundant") {
        fail(await loadFailure(WORKER), registration, loses);
      } else if (!isControlled()) {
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
      await navigator.serviceWorker.register(WORKER);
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
