/** Describes the person in front of a page, for choose.ts. */

import { personal } from "../../core/personal.ts";
import { member } from "../class/member.ts";
import { learner } from "../course/learner.ts";
import type { Visitor } from "./choose.ts";
import { runsOf } from "./places.ts";

/** A workshop member's runs have places of their own, so only a course ID needs to be told apart. */
export const courseId = (): string => (member() === "" ? learner() : "");

/** Returns the visitor of an exercise's page or, without an ID, of a lesson, which leaves attempts to those pages. */
export function visitorOf(exercise: string | undefined, id: string): Visitor {
  const isPersonal = exercise !== undefined && id !== "";
  return { accepts: runsOf(exercise), learner: id, ...(isPersonal && { seed: personal(exercise, id, 1).seed }) };
}

/** Returns the person who has opened this page. */
export function currentVisitor(exercise: string | undefined): Visitor {
  return { ...visitorOf(exercise, courseId()), isAssigned: exercise !== undefined && learner() !== "" };
}
