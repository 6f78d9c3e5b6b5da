/** Asks which election, write or catch-up to walk through. */

import { render } from "preact";
import { latestOf, type Topic } from "../../core/walk/topics.ts";
import { element } from "../course/dialog.ts";
import { text } from "../strings/walk.ts";
import { stopwatch, strings } from "../strings.ts";

/** `topics` are newest first. Resolves to undefined if the learner cancels. */
export function chooseTopic(topics: readonly Topic[]): Promise<Topic | undefined> {
  const dialog = element("dialog", "dialog walk-chooser");
  const latest = latestOf(topics);
  const earlier = topics.filter((topic) => !latest.includes(topic));
  const list = (some: readonly Topic[]) => (
    <ul>
      {some.map((topic) => (
        <li key={topic}>
          <button type="button" class="button" onClick={() => dialog.close(String(topics.indexOf(topic)))}>
            {text.title(topic)} <span>{stopwatch(topic.t).slice(0, -2)}</span>
          </button>
        </li>
      ))}
    </ul>
  );
  dialog.setAttribute("aria-labelledby", "walk-choose");
  render(
    <>
      <h2 class="dialog-title" id="walk-choose">
        {text.choose}
      </h2>
      {topics.length === 0 ? <p class="dialog-text">{text.noTopics}</p> : list(latest)}
      {earlier.length > 0 && (
        <details>
          <summary>{text.earlier}</summary>
          {list(earlier)}
        </details>
      )}
      <button type="button" class="button is-small" onClick={() => dialog.close()}>
        {strings.cancel}
      </button>
    </>,
    dialog,
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((chosen) => {
    dialog.addEventListener("close", () => {
      dialog.remove();
      chosen(dialog.returnValue === "" ? undefined : topics[Number(dialog.returnValue)]);
    });
  });
}
