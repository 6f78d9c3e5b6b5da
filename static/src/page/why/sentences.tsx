/** An explanation: its sentences, each with links to its evidence and to the lesson section that teaches it. */

import { useId, useMemo } from "preact/hooks";
import type { WhyEvent } from "../../core/event.ts";
import { type Paragraph, paragraphsOf } from "../../core/explanations.ts";
import { type LabConfig, readConfig } from "../config.ts";
import type { Lab } from "../lab.ts";
import { withCode } from "../panels/code.tsx";
import { at } from "../site.ts";
import { text } from "../strings/why.ts";
import { stopwatch } from "../strings.ts";
import { showTab } from "../tabs.ts";
import { evidenceOf, panelFor, showEvidence } from "./evidence.ts";
import { sectionOf } from "./lessons.ts";

interface Props {
  readonly lab: Lab;
  readonly sentences: readonly WhyEvent[];
  /** Replaces `showEvidence`, for a caller that offers a way back, or must first switch to another run. */
  readonly show?: (sentence: WhyEvent) => void;
  /** Called before a link moves the focus to the lesson on this page. */
  readonly leave?: () => void;
}

export function Sentences({ lab, sentences, show = (sentence) => showEvidence(lab, sentence), leave }: Props) {
  const config = useMemo(readConfig, []);
  const id = useId();
  const item = (sentence: WhyEvent) => {
    const key = `${id}-${sentence.id}.${sentence.n}`;
    return (
      <li key={key} class={`is-${sentence.state}`}>
        <p id={key} lang="en" dir="ltr">
          {sentence.state === "cause" && <b class="why-cause">{text.cause} </b>}
          {withCode(sentence.text)}
        </p>
        <div class="why-links">
          {(sentence.what !== undefined || sentence.at !== undefined) && (
            <button type="button" class="link-button" aria-describedby={key} onClick={() => show(sentence)}>
              {evidenceLabel(lab, sentence)}
            </button>
          )}
          {config && <LessonLink config={config} path={sentence.path ?? ""} about={key} leave={leave} />}
        </div>
      </li>
    );
  };
  const list = ({ sentence, changes }: Paragraph) => (
    <li key={`${sentence.id}.${sentence.n}`} class="why-changes">
      <h3 lang="en" dir="ltr">
        {withCode(sentence.text)}
      </h3>
      <ul class="why-sentences">{changes.map(item)}</ul>
    </li>
  );
  const paragraphs = paragraphsOf(sentences.map((sentence) => evidenceOf(lab.history, sentence)));
  return (
    <ol class="why-sentences">{paragraphs.map((one) => (one.changes.length > 0 ? list(one) : item(one.sentence)))}</ol>
  );
}

function evidenceLabel(lab: Lab, sentence: WhyEvent): string {
  const panel = panelFor(lab.history, sentence);
  const place = typeof panel === "number" ? "terminal" : (panel ?? "diagram");
  return text.evidence[place](stopwatch(sentence.at ?? 0).slice(0, -2), sentence.member ?? "");
}

interface LinkProps {
  readonly config: LabConfig;
  readonly path: string;
  /** The ID of the sentence. */
  readonly about: string;
  readonly leave: (() => void) | undefined;
}

/** Never navigates this page: its run would stop, and its address may hold a shared run. */
function LessonLink({ config, path, about, leave }: LinkProps) {
  const section = sectionOf(path, config);
  if (section === null) {
    return null;
  }
  const heading = section.here ? document.getElementById(section.anchor) : null;
  const scroll = (event: MouseEvent): void => {
    if (heading !== null && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault();
      leave?.();
      showTab("text");
      heading.tabIndex = -1;
      // A maximized terminal gives way only after the tab has changed.
      requestAnimationFrame(() => {
        heading.scrollIntoView();
        heading.focus({ preventScroll: true });
      });
    }
  };
  return (
    <a href={at(path)} target="_blank" rel="noopener" aria-describedby={about} onClick={scroll}>
      {heading === null ? text.lessonElsewhere : text.lessonHere}
    </a>
  );
}
