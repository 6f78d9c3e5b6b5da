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

/** announce writes sentences into a live region; what happens before the world is ready is not news. */
export function announce(lab: Lab, region: HTMLElement): void {
  let told = 0;
  let timer = 0;
  const say = (): void => {
    timer = 0;
    const news = lab.state.notices.filter((notice) => notice.n > told && spoken.has(notice.kind));
    told = lab.state.noticed;
    // The learner asked for this result, so cluster events must not displace it.
    const result = news.findLast(({ kind, what }) => kind === "check" && what === "requested");
    const selected = news.filter((notice, i) => notice === result || i >= news.length - MAX_SENTENCES);
    region.textContent = selected.map((notice) => sentence(plainText(strings.notice(notice)))).join(" ");
  };
  lab.onReset(() => {
    region.textContent = "";
    told = lab.state.noticed;
  });
  lab.onEvent((event, state) => {
    if (!state.ready || lab.concealed.value) {
      told = state.noticed;
    } else if (state.noticed > told && timer === 0 && event.type !== "send") {
      timer = window.setTimeout(say, GATHER_MS);
    }
  });
}
