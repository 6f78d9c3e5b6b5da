/** Play, pause, one tick, next event, speed, and the clock of the world. */

import { useSignal } from "@preact/signals";
import { useRef } from "preact/hooks";
import type { Lab } from "../lab.ts";
import { stopwatch, strings } from "../strings.ts";
import type { Projector } from "../stage/projector.ts";
import { RunUntil } from "../timeline/lookback.tsx";
import { reveal } from "./visibility.ts";

/** The slider counts powers of ten in hundredths: -200 is 1/100x, 200 is 100x. */
const SLIDER_MAX = 200;
/** Near these the slider rests, so that round figures are easy to hit. */
const RESTS = [1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1 / 2, 1, 2, 5, 10, 20, 50, 100];
const REST_WITHIN = 5;

/** TimeBar lets time run: play and pause, one tick, the next event, and how fast. */
export function TimeBar({ lab }: { lab: Lab }) {
  const playing = lab.playing.value;
  const off = lab.health.value.is !== "running" || (lab.following.value !== null && lab.live.value);
  return (
    <div class="timebar" role="toolbar" aria-label={strings.timeControls}>
      <button type="button" class="icon-button is-play" disabled={off} title={strings.playTitle} aria-label={playing ? strings.pause : strings.play} onClick={() => lab.toggle()}>
        <Icon path={playing ? "M5.5 3.5v9M10.5 3.5v9" : "M5 3l8 5-8 5z"} solid={!playing} />
      </button>
      <button type="button" class="icon-button" disabled={off} title={strings.stepTickTitle} aria-label={strings.stepTick} onClick={() => lab.step("tick")}>
        <Icon path="M4 3.5v9M7.5 4.5L12 8l-4.5 3.5z" solid />
      </button>
      <button type="button" class="icon-button" disabled={off} title={strings.stepEventTitle} aria-label={strings.stepEvent} onClick={() => lab.step("event")}>
        <Icon path="M3 4.5L8 8l-5 3.5zM8 4.5L13 8l-5 3.5zM13.5 3.5v9" solid />
      </button>
      <Pace lab={lab} off={off} />
    </div>
  );
}

/** Goes back to the previous marker. It is there even while a lesson hides the timeline, which it brings up. */
export function Rewind({ lab, marks }: { lab: Lab; marks: { markBefore(): void } }) {
  const rewind = (): void => {
    reveal("timeline");
    marks.markBefore();
  };
  return (
    <button type="button" class="time-action" disabled={lab.health.value.is !== "running"} title={strings.rewindTitle} onClick={rewind}>
      <Icon path="M13 4.5L8 8l5 3.5zM8 4.5L3 8l5 3.5z" solid />
      {strings.rewind}
    </button>
  );
}

/** TimeEnd is the clock, and what one does with the run. */
export function TimeEnd({ lab, share, projector }: { lab: Lab; share: () => void; projector: Projector }) {
  const off = lab.health.value.is !== "running";
  return (
    <div class="time-end">
      <span class="clock figure" title={strings.clock}>
        <span class="visually-hidden">{strings.clock}: </span>
        {stopwatch(lab.clock.value)}
      </span>
      {!lab.confined.value && !lab.relayed.value && (
        <button type="button" class="time-action" disabled={off} aria-label={strings.share} onClick={share}>
          <Icon path="M10.5 4.5L8 2 5.5 4.5M8 2v8M4.5 7H3.5v6.5h9V7h-1" />
          {strings.shareShort}
        </button>
      )}
      <button type="button" class="icon-button" aria-pressed={projector.on.value} title={strings.fullStageTitle} aria-label={strings.fullStage} onClick={() => projector.toggle()}>
        <Icon path="M9.5 2.5h4v4M13.5 2.5l-4.5 4.5M6.5 13.5h-4v-4M2.5 13.5L7 9" />
      </button>
    </div>
  );
}

/** Explains why a command is not running. It has its own button, because the time controls can be hidden. */
export function TimeNote({ lab }: { lab: Lab }) {
  return (
    <p class="time-note" role="status">
      {lab.pace.held.value && (
        <>
          {strings.heldByPause}{" "}
          <button type="button" class="text-button" onClick={() => lab.play()}>
            {strings.resume}
          </button>
        </>
      )}
    </p>
  );
}

/** The speed; a press opens the slider and what time can run until. */
function Pace({ lab, off }: { lab: Lab; off: boolean }) {
  const open = useSignal(false);
  const place = useRef<HTMLDivElement>(null);
  const speed = lab.pace.speed.value;
  const text = strings.speedText(speed);
  const actual = lab.pace.behind.value && lab.playing.value ? lab.pace.actual.value : null;
  const close = (): void => {
    open.value = false;
    place.current?.querySelector("button")?.focus();
  };
  return (
    <div
      class="pace"
      ref={place}
      onKeyDown={(event) => {
        if (event.key === "Escape" && open.value) {
          event.stopPropagation();
          close();
        }
      }}
      onFocusOut={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget as Node | null)) {
          open.value = false;
        }
      }}
    >
      <button type="button" class="speed-text figure" disabled={off} aria-expanded={open.value} title={strings.speedTitle} aria-label={`${strings.speed} ${text}`} onClick={() => (open.value = !open.value)}>
        {text}
      </button>
      {actual !== null && <p class="speed-note figure">{strings.behind(actual)}</p>}
      {open.value ? (
        <div class="pace-card" role="group" aria-label={strings.speed}>
          <Speed lab={lab} speed={speed} text={text} />
          <RunUntil lab={lab} off={off || lab.runs.preview.value !== null} />
        </div>
      ) : null}
    </div>
  );
}

function Speed({ lab, speed, text }: { lab: Lab; speed: number; text: string }) {
  return (
    <div class="speed">
      <input
        type="range"
        min={-SLIDER_MAX}
        max={SLIDER_MAX}
        step={1}
        value={toSlider(speed)}
        aria-label={strings.speed}
        aria-valuetext={strings.speedSpoken(speed)}
        onInput={(event) => lab.pace.setSpeed(fromSlider(Number(event.currentTarget.value), speed))}
      />
      <button type="button" class="button is-small figure" disabled={speed === 1} title={strings.resetSpeed} aria-label={`${strings.speed} ${text}. ${strings.resetSpeed}`} onClick={() => lab.pace.setSpeed(1)}>
        {strings.speedText(1)}
      </button>
    </div>
  );
}

function Icon({ path, solid = false }: { path: string; solid?: boolean }) {
  return (
    <svg class={`icon${solid ? " is-solid" : ""}`} viewBox="0 0 16 16" aria-hidden="true">
      <path d={path} />
    </svg>
  );
}

function toSlider(speed: number): number {
  return Math.round(Math.log10(speed) * 100);
}

/** fromSlider rests at round figures, unless the keyboard has just left one. */
function fromSlider(value: number, before: number): number {
  const near = RESTS.find((rest) => Math.abs(toSlider(rest) - value) <= REST_WITHIN);
  if (near !== undefined && near !== before) {
    return near;
  }
  const direction = Math.sign(value - toSlider(before));
  return Math.abs(value - toSlider(before)) <= REST_WITHIN ? neighbour(before, direction) : 10 ** (value / 100);
}

function neighbour(speed: number, direction: number): number {
  const rests = direction > 0 ? RESTS : [...RESTS].reverse();
  return rests.find((rest) => (rest - speed) * direction > 1e-9) ?? speed;
}

/** bindTimeKeys gives single keys to the time while the keyboard is in one of these places. */
export function bindTimeKeys(lab: Lab, places: readonly HTMLElement[], marks: { markBefore(): void; markAfter(): void }): void {
  const keys: Readonly<Record<string, () => void>> = {
    p: () => lab.toggle(),
    ".": () => lab.step("tick"),
    n: () => lab.step("event"),
    ",": () => marks.markBefore(),
    ";": () => marks.markAfter(),
    "[": () => lab.pace.setSpeed(neighbour(lab.pace.speed.value, -1)),
    "]": () => lab.pace.setSpeed(neighbour(lab.pace.speed.value, 1)),
  };
  for (const place of places) {
    place.addEventListener("keydown", (event) => {
      const act = keys[event.key];
      if (act !== undefined && !event.ctrlKey && !event.metaKey && !event.altKey && lab.health.value.is === "running") {
        event.preventDefault();
        act();
      }
    });
  }
}
