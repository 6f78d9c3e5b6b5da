/** The workshop in the header of every page: the way back to the list, and whether work is saved. */

import { render } from "preact";
import { useRef } from "preact/hooks";
import { element } from "../course/dialog.ts";
import { HandButton, Messages, pollHelp } from "../live/help.tsx";
import { placeMessages } from "../live/placement.ts";
import { presentationPath } from "../live/presenting.ts";
import { eraseCheckpoints } from "../../download/database.ts";
import { eraseDrafts } from "../runs/drafts.ts";
import { at } from "../site.ts";
import { strings } from "../strings.ts";
import { member, setMember } from "./member.ts";
import { followWorkshopOrder, itemsOnPage } from "./navigation.ts";
import { observed } from "./observed.ts";
import { discard, hasVolatileWork, isRefused, retryAll, startOutbox, type Waiting, waiting } from "./outbox.ts";
import { resendLostWork, watchForLostWork } from "./resend.ts";
import { connection, itemOf, listUrl, refreshStatus, status, unknownMember, watchStatus } from "./status.ts";

export function showBar(): void {
  startOutbox();
  if (member() === "") {
    return;
  }
  watchStatus();
  watchForLostWork();
  followWorkshopOrder();
  // On staff pages, a learner's name would look like the signed-in account.
  const asStaff = presentationPath() !== "" || new URLSearchParams(location.search).has("workshop");
  if (!location.pathname.startsWith(at("/class/")) && !asStaff) {
    void pollHelp();
    const place = document.createElement("div");
    place.className = "workshop-bar";
    document.getElementById("search-button")?.before(place);
    render(<Bar />, place);
    const messages = element("div", "live-messages");
    messages.setAttribute("aria-live", "polite");
    placeMessages(messages);
    render(<MemberMessages />, messages);
  }
}

const isSignedIn = (): boolean => !unknownMember.value && connection.value !== "signed out";

function MemberMessages() {
  return isSignedIn() ? <Messages /> : null;
}

type State = keyof typeof strings.workStates;

function stateOf(uploads: readonly Waiting[]): State {
  if (unknownMember.value) {
    return "unknown";
  }
  if (connection.value === "signed out") {
    return "signedOut";
  }
  // A watched run is uploaded several times per second, which would make the label flicker.
  if (uploads.some(({ kind, problem }) => problem || kind !== "work" || !observed.watched.value)) {
    return uploads.some(isRefused) ? "refused" : uploads.some(({ problem }) => problem) ? "waiting" : "saving";
  }
  if (observed.confidential.value) {
    return "confidential";
  }
  const states = itemsOnPage().map(({ state }) => state);
  return (["verifying", "review", "saved", "verified"] as const).find((state) => states.includes(state)) ?? "saved";
}

async function sync(): Promise<void> {
  await resendLostWork();
  await retryAll();
  await refreshStatus();
}

function Bar() {
  const dialog = useRef<HTMLDialogElement>(null);
  const uploads = waiting.value.filter(({ learner }) => learner === member());
  const state = stateOf(uploads);
  const failed = uploads.filter(({ problem }) => problem !== undefined);
  const stuck = failed.filter((one) => isRefused(one) || one === failed.findLast(({ key }) => key === one.key));
  const { name = "", workshop = strings.workshopList } = status.value ?? {};
  const leave = (): void => {
    setMember("");
    eraseDrafts();
    eraseCheckpoints();
    location.replace(location.pathname);
  };
  return (
    <>
      {isSignedIn() && <HandButton />}
      <a class="workshop-link" href={at(listUrl())} title={workshop}>
        {strings.workshopList} <span>{name}</span>
      </a>
      <button
        type="button"
        class={`work-state is-${state}`}
        aria-haspopup="dialog"
        onClick={() => dialog.current?.showModal()}
      >
        {strings.workStates[state]}
      </button>
      <span class="visually-hidden" role="status">
        {state === "saving" || state === "saved" ? "" : strings.workStates[state]}
      </span>
      <dialog ref={dialog} class="dialog" aria-labelledby="work-state-title">
        <h2 class="dialog-title" id="work-state-title">
          {workshop}
        </h2>
        <p class="dialog-text">
          {name && strings.signedInAs(name)} {strings.workStateTexts[state]} {hasVolatileWork() && strings.storageFull}
        </p>
        {stuck.map((upload) => (
          <Unsent upload={upload} key={upload.id} />
        ))}
        <form method="dialog" class="button-row">
          <button type="submit" class="button is-main">
            {strings.workClose}
          </button>
          <button type="button" class="button" onClick={() => void sync()}>
            {strings.workRetry}
          </button>
          {connection.value !== "connected" && (
            <button type="button" class="button" onClick={leave}>
              {strings.workshopLeave}
            </button>
          )}
        </form>
      </dialog>
    </>
  );
}

function Unsent({ upload }: { upload: Waiting }) {
  const exam = itemOf(upload.key)?.kind === "exam" ? status.value?.exam : undefined;
  const save = async (): Promise<void> => {
    const { download } = await import("../share/files.ts");
    const content = upload.kind === "work" ? upload.body.recording : upload.body;
    const text = JSON.stringify(content, (name, value) => (exam?.sealed && name === "spec" ? undefined : value));
    download(`${upload.key}.json`, new Blob([text], { type: "application/json" }));
    if (isRefused(upload)) {
      discard(upload.id);
    }
  };
  return (
    <p class="dialog-text">
      <strong>{itemOf(upload.key)?.title ?? upload.key}:</strong> {upload.problem?.text}{" "}
      {(exam?.attempt?.leftMs ?? 0) <= 0 && (
        <button type="button" class="button is-small" onClick={() => void save()}>
          {isRefused(upload) ? strings.uploadRemove : strings.uploadDownload}
        </button>
      )}
    </p>
  );
}
