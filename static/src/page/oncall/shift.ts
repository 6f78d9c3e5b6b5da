/** Decides which incident the page runs: a new one, a saved one, a shared one, or a workshop's. */

import { signal } from "@preact/signals";
import type { Recording } from "../../core/recording.ts";
import { WorkshopLesson } from "../class/lesson.ts";
import { scoped } from "../class/member.ts";
import { flush, isRefused, waiting } from "../class/outbox.ts";
import { allowed, assignedIncident, inRoom, solutionNote, viewSolution, watched } from "../class/room.ts";
import type { LabConfig } from "../config.ts";
import { ask } from "../course/dialog.ts";
import { cameBack } from "../course/forward.ts";
import type { Own, Variant } from "../course/variants.ts";
import type { Lab } from "../lab.ts";
import type { Found, Keeper } from "../runs/keeper.ts";
import { showing } from "../runs/list.tsx";
import type { Sharing } from "../share/sharing.ts";
import { at } from "../site.ts";
import { read, readProgress, write, writeProgress } from "../storage.ts";
import { text } from "../strings/oncall.ts";
import { strings } from "../strings.ts";
import { showTab } from "../tabs.ts";
import { Catalog, incidentOf, Unavailable } from "./catalog.ts";
import { withEntry } from "./history.ts";
import { arrival, type Debrief, type Identity, Incident, ORIGINAL } from "./incident.ts";
import { exerciseId, LEVELS, type Level, parseNumber } from "./numbers.ts";

/** What the on-call page needs from main.ts. */
export interface Workbench {
  readonly lab: Lab;
  readonly keeper: Keeper;
  readonly sharing: Sharing;
  openOwn(own: Own): void;
  openRun(recording: Recording, at: number | null): void;
  comeBack(found: Found): void;
  reopen: (found: Found) => void;
  focusTerminal(): void;
}

const LEVEL_SETTING = "on-call.level";

export const linkTo = (number: number): string => new URL(at(`/on-call/?incident=${number}`), location.href).href;

const linkedLevel = () => LEVELS.find((level) => location.hash === `#exercise-${exerciseId(level)}`);

export const hasEnded = ({ kept }: Found): boolean => kept.over || kept.run.id !== ORIGINAL;

export class Shift {
  readonly lab: Lab;
  readonly catalog: Catalog;
  readonly incident: Incident;
  /** Null unless the address names a workshop item. Other incidents are practice, and are not uploaded. */
  readonly workshop: WorkshopLesson | null = null;
  readonly level = signal<Level>(linkedLevel() ?? LEVELS.find((level) => level === read(LEVEL_SETTING)) ?? "easy");
  /** False while the start screen is shown. */
  readonly onDuty = signal(false);
  readonly busy = signal(true);
  readonly problem = signal("");
  /** The texts of the current incident. They never come from a recording, whose contents are untrusted. */
  readonly variant = signal<Variant | null>(null);

  constructor(
    readonly config: LabConfig,
    readonly bench: Workbench,
  ) {
    const { lab, keeper } = bench;
    this.lab = lab;
    this.catalog = new Catalog(config);
    this.incident = new Incident(lab, (identity, debrief) => this.record(identity, debrief));
    if (inRoom() && linkedLevel() !== undefined && !new URLSearchParams(location.search).has("watch")) {
      const resume = (recording: Recording): void => {
        this.onDuty.value = true;
        keeper.setAside();
        lab.runs.resume(recording);
      };
      this.workshop = new WorkshopLesson(config, lab, keeper, resume, () => this.incident.isOriginal);
      keeper.visitor = null; // the server decides which incident is the current one
    }
    keeper.moveTo(scoped(this.workshop ? this.item : "on-call"));
    keeper.list();
    bench.reopen = (found) => this.resume(found);
    lab.onReset(() => {
      this.onDuty.value = true; // a link or a dropped file can also start a run
    });
    this.incident.identity.subscribe((identity) => identity && void this.loadTexts(identity));
    addEventListener("hashchange", () => {
      if (linkedLevel() !== undefined) {
        location.reload();
      } else if (this.workshop) {
        history.replaceState(null, "", `#exercise-${this.item}`); // a skip link must not leave the workshop item
      }
    });
  }

  /** The exercise ID of the selected difficulty. */
  get item(): string {
    return exerciseId(this.level.value);
  }

  get policy(): ReturnType<typeof allowed> {
    return this.workshop ? allowed(this.item) : { hints: true, solutions: true, hintCost: 0, solutionCost: 0 };
  }

  /** The incidents that this browser has saved, the latest first. */
  get saved(): Found[] {
    return this.bench.keeper.list().filter((found) => this.canOpen(found));
  }

  /** The site may no longer have the lab that made a run. */
  private canOpen(found: Found | null): found is Found {
    return found !== null && this.lab.labs.of(found.kept.run.recording.lab) !== null;
  }

  /** Opens what the address asks for. */
  arrive(): Promise<void> {
    return this.load(async () => {
      const [linked, run] = await Promise.all([this.bench.sharing.openLink(), watched()]);
      if (run !== null) {
        this.incident.staff = true;
        this.bench.openRun(run, null);
      }
      if (linked || run !== null || (await this.workshop?.restore())) {
        this.onDuty.value = true;
      } else {
        await this.openQuery(new URLSearchParams(location.search));
      }
    });
  }

  private async openQuery(query: URLSearchParams): Promise<void> {
    const opening = this.bench.keeper.choose({ returning: cameBack() });
    const chosen = opening.is === "stored" ? opening.found : null;
    const number = parseNumber(query.get("incident") ?? "");
    const asked = this.bench.keeper.latest(({ run }) => this.workshop !== null || run.recording.seed === number);
    if (chosen?.kept.received) {
      this.resume(chosen);
    } else if (this.workshop || this.canOpen(asked)) {
      this.resume(asked);
    } else if (["incident", "cause", "symptom"].some((name) => query.has(name))) {
      this.start(await this.catalog.byQuery(query));
    } else if (chosen !== null && !hasEnded(chosen)) {
      this.resume(chosen);
    }
  }

  pageMe(): Promise<void> {
    const level = this.level.value;
    write(LEVEL_SETTING, level);
    return this.load(async () => {
      if (this.workshop === null) {
        this.start(await this.catalog.byLevel(level));
      } else if (await this.workshop.mayStart(this.item)) {
        this.start(await this.deal(level));
      }
    });
  }

  /** Asks the workshop for an incident. Until the server has the last debrief, it would deal the same one again. */
  private async deal(level: Level): Promise<Own> {
    await flush();
    if (waiting.value.some((upload) => upload.key === this.item && upload.kind === "runs" && !isRefused(upload))) {
      throw new Unavailable(text.debriefUnsent);
    }
    const { body: given, error } = await assignedIncident(this.item);
    if (given === null) {
      throw new Unavailable(error?.message ?? text.notAssigned);
    }
    return { ...incidentOf(level, given.seed, { solution: "", ...given }), lab: given.lab };
  }

  /** Continues the learner's open incident with this number, or else starts it. */
  async open(number: string): Promise<void> {
    const isAsked = ({ kept }: Found): boolean => !kept.received && kept.run.recording.seed === parseNumber(number);
    const unfinished = this.saved.find((found) => isAsked(found) && !hasEnded(found));
    if (unfinished === undefined) {
      await this.startNumber(number);
    } else {
      this.problem.value = "";
      this.resume(unfinished);
    }
  }

  private startNumber(number: string): Promise<void> {
    return this.load(async () => this.start(await this.catalog.byNumber(number)));
  }

  async repeat(number: number): Promise<void> {
    if (this.workshop === null) {
      await this.startNumber(String(number));
    } else if (await ask({ title: text.againTitle, text: text.againText, yes: text.againYes })) {
      await this.pageMe();
    }
  }

  /** Restores a saved run. The debrief comes from the original branch, so that branch is shown first. */
  resume(saved: Found | null): void {
    const { lab } = this;
    if (!this.canOpen(saved)) {
      return;
    }
    this.enter(saved.kept.run.recording.seed);
    this.bench.comeBack(showing(saved, ORIGINAL));
    void arrival(lab).then(() => {
      lab.pace.returned.value = false;
      if (!lab.judged) {
        lab.play();
      }
    });
  }

  /** Returns to the start screen. */
  leave(): void {
    this.lab.pause();
    this.bench.keeper.save();
    this.onDuty.value = false;
    history.replaceState(null, "", location.pathname);
    document.getElementById("text")?.focus(); // the button that had the focus is about to go
  }

  async openHint(): Promise<void> {
    const { hintCost } = this.policy;
    const question = { title: strings.hintTitle, text: strings.hintCost(hintCost), yes: strings.hintYes };
    if (hintCost === 0 || (await ask(question))) {
      this.incident.send({ type: "hint", step: "repair" });
    }
  }

  /** Returns the script of the reference repair, or null if the learner declines its cost. */
  async solution(identity: Identity): Promise<string | null> {
    await this.loadTexts(identity);
    const script = this.variant.value?.solution;
    if (script) {
      return script;
    }
    if (!this.workshop || !this.policy.solutions) {
      const closed = (this.workshop && solutionNote(this.item)) || text.referenceClosed;
      throw new Unavailable(script === undefined ? text.referenceFailed : closed);
    }
    const cost = strings.solutionCost(this.policy.solutionCost);
    const agreed = await ask({ title: text.referenceAsk, text: cost, yes: text.referenceYes });
    return agreed ? viewSolution(this.item, identity.number) : null;
  }

  private async load(action: () => Promise<void>): Promise<void> {
    this.busy.value = true;
    this.problem.value = "";
    try {
      await action();
    } catch (error) {
      this.problem.value = error instanceof Unavailable ? error.message : text.loadFailed;
    }
    this.busy.value = false;
  }

  private start(own: Own): void {
    this.incident.staff = false;
    this.variant.value = own.variant;
    this.enter(own.seed);
    this.lab.pace.speed.value = 1;
    this.bench.openOwn(own);
    void arrival(this.lab).then(() => this.bench.focusTerminal());
  }

  private enter(number: number): void {
    this.incident.clear();
    this.onDuty.value = true;
    if (this.workshop === null) {
      history.replaceState(null, "", linkTo(number));
    }
  }

  private async loadTexts(identity: Identity): Promise<void> {
    if (this.variant.value?.sha256 === identity.sha256) {
      return;
    }
    this.variant.value = null;
    const given = this.workshop && (await assignedIncident(this.item, identity.number)).body;
    const variants = given ? [{ solution: "", ...given }] : await this.catalog.variants(identity.level).catch(() => []);
    if (this.incident.identity.value === identity) {
      this.variant.value = variants.find(({ sha256 }) => sha256 === identity.sha256) ?? null;
    }
  }

  private record({ number, spec }: Identity, { report, recording, hints }: Debrief): void {
    const { keeper } = this.bench;
    if (keeper.counts(recording) && !report.verdict?.revealed) {
      const entry = { number, causes: spec.causes.map(({ id }) => id), rating: report.rating(hints) };
      writeProgress(withEntry(readProgress(), entry, new Date()));
    }
    keeper.save();
    showTab("text");
  }
}
