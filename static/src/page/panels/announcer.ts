/** Says what happens to those who do not see it: politely, gathered, never faster than one can hear. */

import type { Notice } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { plainText } from "./code.tsx";
import { sentence } from "./message.ts";

const GATHER_MS = 900;
/** Of what is gathered, the newest so many are said. */
const MAX_SENTENCES = 4;

const spoken: ReadonlySet<Notice["kind"]> = new Set<Notice["kind"]>(["leader", "member", "clusters", "node", "api", "fault", "step", "violation", "check", "verdict", "error", "crash"]);

/** announce writes sentences into a live region. Events before the world is ready or resumed are not news. */
export function announce(lab: Lab, region: HTMLElement): void {
  let told = 0;
  let timer = 0;
  const say = (): void => {
    timer = 0;
    const news = lab.state.notices.filter((notice) => notice.n > told && spoken.has(notice.kind));
    told = lab.state.noticed;
    // Other events must not displace the result that the learner asked for, or the reason for a failure.
    const result = news.findLast(({ kind, what }) => kind === "check" && what === "requested");
    const reason = news.findLast(({ kind }) => kind === "violation");
    const selected = news.filter((notice, i) => notice === result || notice === reason || i >= news.length - MAX_SENTENCES);
    region.textContent = selected.map((notice) => sentence(plainText(strings.notice(notice)))).join(" ");
  };
  lab.onReset(() => {
    region.textContent = "";
    told = lab.state.noticed;
  });
  lab.onEvent((event, state) => {
    const resuming = lab.runs.awaited.value && lab.runs.replay.running;
    if (!state.ready || resuming || lab.concealed.value) {
      told = state.noticed;
    } else if (state.noticed > told && timer === 0 && event.type !== "send") {
      timer = window.setTimeout(say, GATHER_MS);
    }
  });
}
