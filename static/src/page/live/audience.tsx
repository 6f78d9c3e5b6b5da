/** The presenter's view of the room. The screen may be on a projector, so names and messages appear only on request. */

import { at } from "../site.ts";
import { live as text } from "../strings/live.ts";
import { call, type Hand } from "./api.ts";
import { Action, Form, showDialog } from "./parts.tsx";
import type { Presenter } from "./presenter.ts";

export function Audience({ presenter }: { presenter: Presenter }) {
  const state = presenter.stream.state.value;
  const raised = state?.hands?.length ?? 0;
  const open = () => showDialog(text.raisedHands, (close) => <Queue presenter={presenter} close={close} />);
  return (
    <>
      {state?.followers !== undefined && <span class="figure">{text.followers(state.followers)}</span>}
      <span role="status">
        {raised > 0 && (
          <Action main onClick={open}>
            {text.handCount(raised)}
          </Action>
        )}
      </span>
    </>
  );
}

function Queue({ presenter, close }: { presenter: Presenter; close: () => void }) {
  const hands = presenter.stream.state.value?.hands ?? [];
  const workshop = presenter.path.split("/")[3] ?? "";
  return (
    <div class="live-panel">
      {hands.map((hand) => (
        <RaisedHand key={hand.learner} hand={hand} workshop={workshop} />
      ))}
      {hands.length === 0 && <p>{text.handCount(0)}</p>}
      <div class="button-row">
        <Action onClick={close}>{text.closeHands}</Action>
      </div>
    </div>
  );
}

function RaisedHand({ hand, workshop }: { hand: Hand; workshop: string }) {
  const { learner, name, message, minutes, watchers } = hand;
  const lower = async () => (await call(`/class/w/${workshop}/people/${learner}/lower-hand.json`, {})).problem;
  return (
    <Form submit={lower}>
      <p>
        <a href={at(`/live/?workshop=${workshop}&watch=${learner}`)} target="_blank" rel="noopener">
          {name}
        </a>{" "}
        <span class="live-detail">{watchers ? text.watching(watchers) : text.handUpFor(minutes)}</span>
      </p>
      {message && <p class="live-question">{message}</p>}
      <div class="button-row">
        <button type="submit" class="button is-small" aria-label={text.lowerHandOf(name)}>
          {text.lowerHand}
        </button>
      </div>
    </Form>
  );
}
