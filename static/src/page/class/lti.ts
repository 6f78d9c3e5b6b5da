/**
 * The steps of an LTI launch that need a script. In a frame, a browser may refuse the cookie that proves which browser
 * began the launch, so the proof also goes into sessionStorage and into the LMS's own page.
 */

import { onClick } from "../controls.ts";
import { strings } from "../strings.ts";

/** How long to wait for an LMS that offers storage. The cookie may still work after that. */
const STORAGE_TIMEOUT_MS = 1500;

export async function bindLaunch(): Promise<void> {
  onClick(document.querySelector("[data-closes]"), () => {
    (window.opener ?? parent).postMessage({ subject: "org.imsglobal.lti.close" }, "*");
  });
  document.querySelector("[data-opens-once]")?.addEventListener("click", () => {
    document.querySelector('[role="status"]')?.replaceChildren(strings.launchOpened);
  });

  const link = document.querySelector<HTMLAnchorElement>("a[data-proof]");
  if (link !== null) {
    await storeProof(link, link.getAttribute("data-proof") ?? "");
    location.replace(link.href);
  }
  const form = document.querySelector<HTMLFormElement>("form[data-submits]");
  const field = form?.querySelector<HTMLInputElement>('[name="proof"]');
  if (form && field && window !== top) {
    field.value = await takeProof(form);
  }
  form?.submit();
}

const keyOf = (place: HTMLElement): string => `quorumlab.launch.${place.getAttribute("data-state")}`;

async function storeProof(place: HTMLElement, proof: string): Promise<void> {
  try {
    sessionStorage.setItem(keyOf(place), proof);
  } catch {
    // The browser blocks storage in frames.
  }
  await askPlatform(place, { subject: "lti.put_data", value: proof });
}

async function takeProof(place: HTMLElement): Promise<string> {
  try {
    const proof = sessionStorage.getItem(keyOf(place));
    sessionStorage.removeItem(keyOf(place));
    if (proof !== null) {
      return proof;
    }
  } catch {
    // The browser blocks storage in frames.
  }
  return askPlatform(place, { subject: "lti.get_data" });
}

/**
 * Sends a message of LTI Platform Storage, and returns the response's value or "". Only the registered origin takes
 * part: any site can frame this page, and one that could supply a proof could sign the visitor in as someone else.
 */
function askPlatform(place: HTMLElement, message: { subject: string; value?: string }): Promise<string> {
  const origin = place.getAttribute("data-origin") ?? "";
  const target = storageFrame(place.getAttribute("data-target") ?? "");
  if (target === undefined) {
    return Promise.resolve("");
  }
  const id = crypto.randomUUID();
  return new Promise((resolve) => {
    setTimeout(() => resolve(""), STORAGE_TIMEOUT_MS);
    addEventListener("message", ({ data, origin: from }) => {
      if (from === origin && data?.message_id === id && data.subject === `${message.subject}.response`) {
        resolve(typeof data.value === "string" ? data.value : "");
      }
    });
    target.postMessage({ ...message, key: keyOf(place), message_id: id }, origin);
  });
}

function storageFrame(name: string): Window | undefined {
  try {
    return name === "" ? undefined : name === "_parent" ? parent : Reflect.get(parent.frames, name);
  } catch {
    return undefined; // a window of another origin throws if it has no such frame
  }
}
