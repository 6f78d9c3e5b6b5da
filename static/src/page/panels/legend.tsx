/** What the shapes on the stage mean; made of the same outlines. */

import { render } from "preact";
import type { MessageKind } from "../../core/event.ts";
import type { PodLook } from "../../core/kubernetes.ts";
import type { Role } from "../../core/state.ts";
import { closeOnBackdrop, element } from "../course/dialog.ts";
import { standingShapes } from "../stage/machines.tsx";
import { lightShapes } from "../stage/member.ts";
import { PodMark } from "../stage/pods.tsx";
import { badgeShapes, cutShapes, messageShape, roleShapes } from "../stage/shapes.ts";
import { strings } from "../strings.ts";

const roles: readonly Role[] = ["leader", "follower", "candidate", "pre-candidate", "learner"];
const badges = ["down", "paused", "starting", "removed"] as const;
const messages: readonly MessageKind[] = ["heartbeat", "append", "pre-vote", "vote", "snapshot", "forward", "request"];

const pods: readonly PodLook[] = ["running", "pending", "failing", "terminating", "completed"];
const standings = ["unready", "cordoned"] as const;

/** Opens over the text, so that the diagram stays in view. Kubernetes says that there are machines with pods. */
export function showLegend(kubernetes: boolean, sites: boolean): void {
  const dialog = element("dialog", "dialog legend-dialog");
  dialog.setAttribute("aria-label", strings.legend);
  render(
    <div>
      <button type="button" class="button is-small" onClick={() => dialog.close()}>
        {strings.close}
      </button>
      <h2 class="dialog-title">{strings.legend}</h2>
      <Legend kubernetes={kubernetes} sites={sites} />
    </div>,
    dialog,
  );
  closeOnBackdrop(dialog);
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

export function Legend({ kubernetes, sites }: { kubernetes: boolean; sites: boolean }) {
  return (
    <div class="legend">
      <ul>
        {roles.map((role) => (
          <Item key={role} text={strings.legendItems[role] ?? role}>
            <g class="member" data-role={role} data-state="up" data-term="1" transform="scale(0.32)">
              <path class="member-shape" d={roleShapes[role]} />
            </g>
          </Item>
        ))}
        <Item text={strings.legendItems["window"] ?? ""}>
          <g class="window is-late">
            <circle class="window-track" r="10" />
            <circle class="window-arc" r="10" transform="rotate(-90)" stroke-dasharray="38 63" />
          </g>
        </Item>
        {badges.map((badge) => (
          <Item key={badge} text={strings.legendItems[badge] ?? badge}>
            <g class={`member${badge === "removed" ? " is-removed" : ""}`} data-state={badge}>
              <g class="badge">
                <circle r="9" />
                <path d={badgeShapes[badge]} />
              </g>
            </g>
          </Item>
        ))}
      </ul>
      <ul>
        {messages.map((kind) => (
          <Item key={kind} text={strings.legendItems[kind] ?? kind}>
            <MessageMark kind={kind} state="" />
          </Item>
        ))}
      </ul>
      <ul>
        <Item text={strings.legendItems["reply"] ?? ""}>
          <MessageMark kind="append-reply" state="" />
        </Item>
        <Item text={strings.legendItems["refused"] ?? ""}>
          <MessageMark kind="vote-reply" state=" is-refused" />
        </Item>
        {(["committed", "uncommitted", "applied"] as const).map((kind) => (
          <Item key={kind} text={strings.legendItems[kind] ?? kind}>
            <rect class={`cell cell-${kind === "uncommitted" ? "open" : "committed"}`} data-term="1" x="-7" y="-6" width="14" height="10" rx="2" />
            {kind === "applied" ? <rect class="cell-applied" x="-6" y="6" width="12" height="1.6" /> : null}
          </Item>
        ))}
        <Item text={strings.legendItems["stored"] ?? ""}>
          <rect class="cell cell-stored" data-term="1" x="-7" y="-6" width="14" height="10" rx="2" />
        </Item>
        <Item text={strings.legendItems["compacted"] ?? ""}>
          <rect class="cell cell-snapshot" x="-7" y="-6" width="14" height="10" rx="2" />
        </Item>
        <Item text={strings.legendItems["match"] ?? ""}>
          <path class="match" d="M-5,-4H5L0,4Z" />
        </Item>
        {(["same", "behind", "other"] as const).map((agreement) => (
          <Item key={agreement} text={strings.legendItems[agreement] ?? agreement}>
            <path class="light" data-agreement={agreement} d={lightShapes[agreement]} />
          </Item>
        ))}
        <Item text={strings.legendItems["side"] ?? ""}>
          <path class="ground" data-side="1" stroke-width="16" d="M-6,0H6" />
        </Item>
        {(["cut", "one-way"] as const).map((cut) => (
          <Item key={cut} text={strings.legendItems[cut] ?? cut}>
            <line class={`link ${cut === "cut" ? "is-cut" : "is-half-cut"}`} x1="-16" x2="16" />
            <g class="link-mark">
              <circle r="8" />
              <path d={cutShapes[cut]} />
            </g>
          </Item>
        ))}
        <Item text={strings.legendItems["slow"] ?? ""}>
          <line class="link is-slow" x1="-14" x2="14" />
        </Item>
      </ul>
      {kubernetes ? <KubernetesLegend /> : null}
      {sites && <p>{strings.siteLegend}</p>}
      <p>{strings.legendNote}</p>
    </div>
  );
}

function KubernetesLegend() {
  return (
    <ul>
      {pods.map((look) => (
        <li key={look}>
          <PodMark look={look} />
          <span>{strings.podLegend[look]}</span>
        </li>
      ))}
      <li>
        <PodMark look="running" leads />
        <span>{strings.podLegend.leads}</span>
      </li>
      {standings.map((sign) => (
        <li key={sign}>
          <span class={`standing is-${sign}`}>
            <svg viewBox="-6 -6 12 12" aria-hidden="true">
              <path d={standingShapes[sign]} />
            </svg>
          </span>
          <span>{strings.podLegend[sign]}</span>
        </li>
      ))}
    </ul>
  );
}

function MessageMark({ kind, state }: { kind: MessageKind; state: string }) {
  const shape = messageShape(kind);
  const client = kind === "request" || kind === "forward" ? " is-client" : "";
  return (
    <g class={`flight${shape.hollow ? " is-hollow" : ""}${state}${client}`} data-term="1">
      <path class="flight-shape" d={shape.path} />
      <path class="flight-slash" d="M-6,6L6,-6" />
    </g>
  );
}

function Item({ text, children }: { text: string; children: preact.ComponentChildren }) {
  return (
    <li>
      <svg viewBox="-16 -12 32 24" width="32" height="24" aria-hidden="true">
        {children}
      </svg>
      <span>{text}</span>
    </li>
  );
}
