/** The frames of sites and the links between them, under the members. Their labels are buttons that open a menu. */

import type { ReadonlySignal } from "@preact/signals";
import { isCutOff, routeOf, routesFrom } from "../../core/sites.ts";
import type { Route, State } from "../../core/state.ts";
import type { Lab } from "../lab.ts";
import { strings } from "../strings.ts";
import { type SiteFrame, type SiteLayout, TAG } from "./frames.ts";
import { noteWidth } from "./room.ts";
import { type OpenMenu, opener } from "./subject.ts";

/** `unit` is a sixteenth of the root font size. */
export interface PlacedSites extends Pick<SiteLayout, "frames" | "routes"> {
  readonly unit: number;
}

interface Props {
  readonly lab: Lab;
  readonly placed: ReadonlySignal<PlacedSites | null>;
  readonly openMenu: OpenMenu;
}

export function SiteFrames({ lab, placed, openMenu }: Props) {
  const state = lab.watched();
  if (placed.value === null) {
    return null;
  }
  const { frames, unit } = placed.value;
  const lines = placed.value.routes.flatMap((line) => {
    const route = routeOf(state, line.a, line.b);
    const look = `${route?.up ? "" : " is-cut"}${line.label === null ? " is-faint" : ""}`;
    return route === undefined ? [] : { ...line, route, look, key: `${line.a} ${line.b}` };
  });
  return (
    <>
      <svg class="wires" aria-hidden="true">
        {lines.map(({ key, from, to, look }) => (
          <path key={key} class={`route-line${look}`} d={`M${from.x},${from.y}L${to.x},${to.y}`} />
        ))}
      </svg>
      {frames.map(({ site, tag, x, y, width, height }) => (
        <div
          key={site}
          class={`site is-${tag}${state.sites.get(site)?.on ? "" : " is-off"}`}
          style={{ left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }}
        >
          <SiteTag
            state={state}
            name={site}
            trips={tripsIn(state, { site, tag, x, y, width, height }, unit)}
            openMenu={openMenu}
          />
        </div>
      ))}
      {lines.map(
        ({ key, a, b, label, route, look }) =>
          label && (
            <button
              key={key}
              {...opener(openMenu, { is: "route", a, b })}
              class={`route${look}`}
              style={{ left: `${label.x}px`, top: `${label.y}px` }}
              title={strings.routeTitle(route)}
              aria-label={strings.routeTitle(route)}
            >
              {strings.routeLabel(route)}
            </button>
          ),
      )}
    </>
  );
}

/** What a site's label has room to say about the round trips to the others. */
type Trips = "each" | "range" | "none";
const MAX_LISTED = 2;
/** Longer names are those of cloud zones, which differ at their end. */
const LONG_NAME = 16;
/** The height of a label with a line for each round trip. */
const LISTED_HEIGHT = 52;

function tripsIn(state: State, { site, tag, width, height }: SiteFrame, unit: number): Trips {
  if (tag === "line" || tag === "below") {
    return tag === "line" ? "none" : "range";
  }
  const trips = routesFrom(state, site).map(strings.routeTo);
  const fits =
    tag === "above"
      ? noteWidth([site, ...trips].join("  ")) + TAG.padding <= width / unit
      : height / unit >= LISTED_HEIGHT && trips.every((trip) => noteWidth(trip) <= TAG.margin);
  return fits ? "each" : "range";
}

interface TagProps {
  readonly state: State;
  readonly name: string;
  readonly trips: Trips;
  readonly openMenu: OpenMenu;
}

/** A site's name, and what is wrong with it or else its round trips. */
export function SiteTag({ state, name, trips, openMenu }: TagProps) {
  const site = state.sites.get(name);
  if (site === undefined) {
    return null;
  }
  const trouble = strings.siteTrouble(state, site);
  const routes = routesFrom(state, name);
  return (
    <button {...opener(openMenu, { is: "site", name })} class="site-tag" title={strings.siteTitle(name, routes)}>
      <span class="visually-hidden">{strings.site} </span>
      <strong class={name.length > LONG_NAME ? "is-long" : undefined}>{name}</strong>{" "}
      {trouble !== "" ? note(trouble, true) : trips !== "none" && notes(state, routes, trips)}
    </button>
  );
}

function notes(state: State, routes: readonly Route[], trips: Trips) {
  if (routes.length <= (trips === "each" ? MAX_LISTED : 0)) {
    return routes.map((route) => note(strings.routeTo(route), !route.up));
  }
  // A site that is cut off says so itself.
  const cutOff = [...state.sites.values()].filter((site) => isCutOff(state, site)).map(({ name }) => name);
  const cut = routes.filter(({ up, to }) => !up && !cutOff.includes(to)).length;
  return note(cut > 0 ? strings.routesCut(cut) : strings.tripRange(routes), cut > 0);
}

function note(text: string, fault: boolean) {
  return (
    <span key={text} class={fault ? "is-cut" : ""}>
      {text}{" "}
    </span>
  );
}
