/** What stands where the lab will be, or was: its download, or what went wrong. */

import type { ReadonlySignal } from "@preact/signals";
import { useEffect, useMemo, useState } from "preact/hooks";
import { WASM_FORBIDDEN } from "../../core/protocol.ts";
import { writeRecording, type Recording } from "../../core/recording.ts";
import { readConfig } from "../config.ts";
import type { Lab } from "../lab.ts";
import type { Coming } from "../prelude.ts";
import { strings } from "../strings.ts";
import { labEncoding } from "../transport.ts";

/** Shown while there is nothing to see on the stage; once there is, only what the learner waits for. */
export function Overlay({ lab, coming }: { lab: Lab; coming: ReadonlySignal<Coming | null> }) {
  const health = lab.health.value;
  switch (health.is) {
    case "running":
      return coming.value === null ? null : <Awaited {...coming.value} />;
    case "loading":
      return <Loading loaded={health.loaded} total={health.total} />;
    case "booting":
      return <Progress title={strings.booting} part={null} detail="" />;
    case "failed":
      if (health.text === WASM_FORBIDDEN) {
        return <Failure title={strings.wasmForbiddenTitle} text={strings.wasmForbidden} detail="" detailTitle="" />;
      }
      return (
        <Failure title={strings.downloadFailedTitle} text={strings.downloadFailed} detail={health.text} detailTitle={strings.details}>
          <button type="button" class="button is-main" onClick={() => lab.runs.restart()}>
            {strings.retry}
          </button>
        </Failure>
      );
    case "crashed":
      return (
        <Failure title={strings.crashTitle} text={strings.crash} detail={health.text} detailTitle={strings.crashStack}>
          <button type="button" class="button is-main" onClick={() => lab.runs.restart()}>
            {strings.restart}
          </button>
          {!lab.confined.value && (
            <button type="button" class="button" onClick={() => void saveCrash(lab, health.recording)}>
              {strings.saveRecording}
            </button>
          )}
        </Failure>
      );
  }
}

/** Of a lab's bytes so many pass through the network: the Worker counts what was unpacked. */
function share(): number {
  const { lab, travels } = readConfig() ?? {};
  return lab === undefined || travels === undefined ? 1 : (labEncoding === "br" ? travels.br : travels.gzip) / lab.bytes;
}

/** Without news for so long the learner is told that the network is to blame. */
const SLOW_MILLIS = 4000;
/** A lab that comes sooner is not missed. */
const LATE_MILLIS = 3000;

function Loading({ loaded, total }: { loaded: number; total: number }) {
  const travelling = useMemo(share, [labEncoding]);
  const silent = useSilence(loaded);
  if (total > 0 && loaded >= total) {
    return <Progress title={strings.preparing} part={1} detail="" />;
  }
  const detail = total > 0 ? strings.loadingOf(loaded * travelling, total * travelling) : "";
  return <Progress title={strings.loading} part={total > 0 ? loaded / total : 0} detail={detail} trouble={silent ? strings.loadingSilent : ""} />;
}

/** The beginning of the world is shown, and what comes next needs the lab: that is told to whoever asks for something, and after a while to all. */
function Awaited({ loaded, total, asked, over }: Coming) {
  const travelling = useMemo(share, [labEncoding]);
  const silent = useSilence(loaded);
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), LATE_MILLIS);
    return () => clearTimeout(timer);
  }, []);
  if (!asked && !late) {
    return null;
  }
  const detail = total > 0 && loaded < total ? strings.loadingOf(loaded * travelling, total * travelling) : "";
  return (
    <p class="awaited" role="status">
      {asked ? strings.askedEarly : over ? strings.preludeOver : strings.stillLoading} <span class="figure">{detail}</span> {silent && detail !== "" ? strings.loadingSilent : ""}
    </p>
  );
}

/** useSilence is true when nothing has been loaded for a while. */
function useSilence(loaded: number): boolean {
  const [silentAt, setSilentAt] = useState(-1);
  useEffect(() => {
    const timer = setTimeout(() => setSilentAt(loaded), SLOW_MILLIS);
    return () => clearTimeout(timer);
  }, [loaded]);
  return silentAt === loaded;
}

/** The sandbox and On call have no text to read meanwhile. */
const hasText = document.querySelector("#text .prose") !== null;

function Progress({ title, part, detail, trouble = "" }: { title: string; part: number | null; detail: string; trouble?: string }) {
  return (
    <div class="overlay">
      <div class="overlay-card">
        <p class="overlay-title" id="load-title">
          {title}
        </p>
        <progress aria-labelledby="load-title" {...(part === null ? {} : { value: part, max: 1 })} />
        <p class="overlay-note">
          <span class="figure">{detail}</span>
          {hasText && <br />}
          {hasText && strings.loadingNote}
        </p>
        <p class="overlay-note" role="status">
          {trouble}
        </p>
      </div>
    </div>
  );
}

interface FailureProps {
  title: string;
  text: string;
  detail: string;
  detailTitle: string;
  children?: preact.ComponentChildren;
}

function Failure({ title, text, detail, detailTitle, children }: FailureProps) {
  return (
    <div class="overlay" role="alert">
      <div class="overlay-card is-failure">
        <p class="overlay-title">{title}</p>
        <p>{text}</p>
        {detail === "" ? null : (
          <details>
            <summary>{detailTitle}</summary>
            <pre tabIndex={0}>{detail}</pre>
          </details>
        )}
        <div class="button-row">{children}</div>
      </div>
    </div>
  );
}

async function saveCrash(lab: Lab, recording: Recording): Promise<void> {
  if (lab.journal.confidential) {
    await (await import("../snapshots/dialogs.ts")).release(lab, saveRecording);
  } else {
    saveRecording(recording);
  }
}

/** saveRecording offers a recording as a file. */
export function saveRecording(recording: Recording): void {
  const url = URL.createObjectURL(new Blob([writeRecording(recording)], { type: "application/json" }));
  const link = document.createElement("a");
  link.href = url;
  link.download = `quorum-lab-${recording.exercise?.id ?? "run"}-${recording.seed}.json`;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
