/** What stands in the terminals. */

import { MAX_PIECES, type Piece, type Session, type State } from "../state.ts";
import type { Handlers } from "./handlers.ts";
import { trim } from "./notices.ts";

export const terminals: Handlers = {
  edit(state, { session, what = "", path = "", text = "", error = "", t }) {
    const { editing } = sessionOf(state, session);
    sessionOf(state, session).editing = what === "" ? null : { since: editing?.since ?? t, name: what, path, text, error };
  },

  prompt(state, event) {
    const session = sessionOf(state, event.session);
    session.prompt = event.text ?? "";
    session.cwd = event.cwd ?? session.cwd;
    session.busy = false;
    session.hidden = false;
    session.reads = false;
    say(state, session, "prompt", session.prompt);
  },

  echo(state, event) {
    say(state, sessionOf(state, event.session), "echo", event.text ?? "");
  },

  command(state, event) {
    const session = sessionOf(state, event.session);
    session.busy = true;
    session.prompt = "";
    session.commands++;
    say(state, session, "command", event.text ?? "");
  },

  typing(state, event) {
    sessionOf(state, event.session).hidden = event.what === "hidden";
  },

  read(state, event) {
    sessionOf(state, event.session).reads = true;
  },

  stdin(state, event) {
    say(state, sessionOf(state, event.session), "stdin", event.text ?? "");
  },

  output(state, event) {
    say(state, sessionOf(state, event.session), event.stream ?? "out", event.text ?? "");
  },

  exit(state, event) {
    const session = sessionOf(state, event.session);
    session.code = event.code ?? 0;
    if (session.asked !== undefined) {
      say(state, session, "out", "", session.asked);
      delete session.asked;
    }
  },

  why(state, event) {
    if (event.session === undefined || event.n !== 1) {
      return;
    }
    const session = sessionOf(state, event.session);
    if (event.verb === "asked" && session.busy) {
      session.asked = event.id;
    } else {
      say(state, session, "out", "", event.id);
    }
  },

  clear(state, event) {
    const session = sessionOf(state, event.session);
    session.pieces = [];
    say(state, session, "clear", "");
  },
};

function sessionOf(state: State, id: number): Session {
  let session = state.sessions.get(id);
  if (session === undefined) {
    session = { id, pieces: [], prompt: "", cwd: "", busy: false, hidden: false, reads: false, editing: null, commands: 0, code: 0 };
    state.sessions.set(id, session);
  }
  return session;
}

function say(state: State, session: Session, kind: Piece["kind"], text: string, explanation?: number): void {
  session.pieces.push({ n: ++state.pieces, kind, text, ...(explanation !== undefined && { explanation }) });
  trim(session.pieces, MAX_PIECES);
}
