/** Puts log cases into words, with the logs as a table. static/css/puzzles.css styles it. */

import type { Question } from "../../core/question.ts";
import { text } from "../strings/puzzles.ts";
import {
  commitIndex,
  electable,
  holders,
  type Log,
  lastTerm,
  logOf,
  MEMBERS,
  matchIndex,
  votersFor,
} from "./history.ts";
import { type CommitCase, type ElectionCase, type RepairCase, type RiskCase, rivalOf } from "./logs.ts";
import { type Option, range } from "./options.ts";

export function electionQuestion({ logs, running, options }: ElectionCase): Question {
  const words = text.election;
  const down = MEMBERS.filter((m) => !running.includes(m));
  const winners = electable(logs, running);
  const prospects = (candidate: number): string => {
    const voters = votersFor(logs, candidate, running);
    const log = logOf(logs, candidate);
    const refusing = running.filter((m) => !voters.includes(m));
    return winners.includes(candidate)
      ? words.wins(candidate, voters)
      : words.loses(candidate, lastTerm(log), log.length, refusing, voters.length);
  };
  const table = tableOf(logs, (m) => (down.includes(m) ? text.table.down : ""));
  return {
    html: `${table}<p>${down.length > 0 ? words.down(down) : words.noLeader} ${words.ask}</p>`,
    choices: choicesOf(options, words.members, ({ value, belief }) => {
      if (belief === "right") {
        return [words.rule, ...winners.map(prospects)];
      }
      const misjudged = [...value, ...winners].filter((m) => value.includes(m) !== winners.includes(m));
      return [words.beliefs[belief], ...misjudged.slice(0, 1).map(prospects)];
    }),
  };
}

export function commitQuestion({ logs, leader, options }: CommitCase): Question {
  const log = logOf(logs, leader);
  const commit = commitIndex(logs, leader);
  const oldTerm = text.oldTerm(lastTerm(log));
  return {
    html: leaderHtml(logs, leader, text.commit.ask),
    choices: choicesOf(options, text.commit.index, ({ value, belief }) => {
      if (belief === "right") {
        return commit > 1
          ? [copies(logs, log, commit), text.ownTerm]
          : [copies(logs, log, log.indexOf(lastTerm(log)) + 1), oldTerm];
      }
      return belief === "majority"
        ? [copies(logs, log, value), oldTerm, ...threat(logs, log, value)]
        : [text.commit.beliefs[belief], copies(logs, log, Math.max(value, commit))];
    }),
  };
}

export function riskQuestion({ logs, leader, options }: RiskCase): Question {
  const log = logOf(logs, leader);
  const commit = commitIndex(logs, leader);
  const safe = commit > 1 ? [copies(logs, log, commit), text.ownTerm, text.risk.safe(commit)] : [];
  const exposed = (index: number) =>
    index > log.length ? [] : [copies(logs, log, index), ...threat(logs, log, index)];
  return {
    html: leaderHtml(logs, leader, text.risk.ask(leader)),
    choices: choicesOf(options, text.entries, ({ value, belief }) => {
      if (belief === "right") {
        return [...safe, ...exposed(commit + 1), ...(commit > 1 ? [] : [text.oldTerm(lastTerm(log))])];
      }
      const believedSafe = log.length - value.length;
      const correction = belief === "majority" ? text.oldTerm(lastTerm(log)) : text.risk.beliefs[belief];
      return [correction, ...(believedSafe > commit ? exposed(believedSafe) : safe)];
    }),
  };
}

export function repairQuestion({ logs, leader, follower, options }: RepairCase): Question {
  const words = text.repair;
  const [log, own] = [logOf(logs, leader), logOf(logs, follower)];
  const match = matchIndex(own, log);
  const outcome =
    match < own.length ? words.conflict(follower, match + 1, own[match] ?? 0, log[match] ?? 0) : words.behind(follower);
  return {
    html: leaderHtml(logs, leader, words.ask(follower)),
    choices: choicesOf(options, text.entries, ({ belief }) =>
      belief === "right" ? [outcome] : [words.beliefs[belief], outcome],
    ),
  };
}

function choicesOf<Value, Belief extends string>(
  options: readonly Option<Value, Belief>[],
  label: (value: Value) => string,
  sentences: (option: Option<Value, Belief>) => readonly string[],
): Question["choices"] {
  return options.map((option) => ({
    html: label(option.value),
    why: sentences(option).join(" "),
    right: option.belief === "right",
  }));
}

function copies(logs: readonly Log[], log: Log, index: number): string {
  return text.copies(index, log[index - 1] ?? 0, holders(logs, log, index));
}

/** Names a member that could still overwrite the entry, if there is one. */
function threat(logs: readonly Log[], log: Log, index: number): string[] {
  const rival = rivalOf(logs, log, index);
  return rival === undefined ? [] : [text.rival(rival, votersFor(logs, rival), index)];
}

function leaderHtml(logs: readonly Log[], leader: number, ask: string): string {
  const table = tableOf(logs, (m) => (m === leader ? text.table.leader : ""));
  return `${table}<p>${text.leads(leader, lastTerm(logOf(logs, leader)))} ${ask}</p>`;
}

function tableOf(logs: readonly Log[], roleOf: (member: number) => string): string {
  const indexes = range(1, Math.max(...logs.map((log) => log.length)));
  const cell = (term?: number) => (term === undefined ? "<td></td>" : `<td data-term="${term}">${term}</td>`);
  const rows = MEMBERS.map((m) => {
    const role = roleOf(m) && ` <small>${roleOf(m)}</small>`;
    return `<tr><th scope="row">m${m}${role}</th>${indexes.map((i) => cell(logOf(logs, m)[i - 1])).join("")}</tr>`;
  });
  const head = [text.table.index, ...indexes].map((title) => `<th scope="col">${title}</th>`).join("");
  return (
    `<table class="puzzle-logs"><caption>${text.table.caption}</caption>` +
    `<thead><tr>${head}</tr></thead><tbody>${rows.join("")}</tbody></table>`
  );
}
