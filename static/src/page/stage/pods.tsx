/** Pods as dots: told apart by their outlines, and as large as their place allows. */

import { useMemo } from "preact/hooks";
import { lookOf, type PodLook } from "../../core/kubernetes.ts";
import type { ObjectView } from "../../core/state.ts";
import { strings } from "../strings.ts";
import { COUNT, gridFor, POD } from "./room.ts";
import { leadingPod, podShapes } from "./shapes.ts";

/** Leads are the pods of programs that work while others like them wait. */
export function PodDots({ pods, leads, width, height }: { pods: readonly ObjectView[]; leads: readonly string[]; width: number; height: number }) {
  return useMemo(() => {
    const { pitch, columns, shown } = gridFor(pods.length, width, height);
    const [across, down] = [Math.min(shown, columns) * pitch, Math.ceil(shown / columns) * pitch];
    return (
      <>
        <svg class="pods-dots" width={`${across / 16}rem`} height={`${down / 16}rem`} viewBox={`0 0 ${across} ${down}`} aria-hidden="true">
          {pods.slice(0, shown).map((pod, i) => (
            <g key={pod.name} transform={`translate(${((i % columns) + 0.5) * pitch},${(Math.floor(i / columns) + 0.5) * pitch}) scale(${pitch / POD})`}>
              <title>{strings.podTitle(pod)}</title>
              <rect class="pod-hit" x={-POD / 2} y={-POD / 2} width={POD} height={POD} />
              <Pod look={lookOf(pod)} leads={leads.includes(pod.name)} />
            </g>
          ))}
        </svg>
        {shown < pods.length && width >= COUNT ? <small class="figure">{`+${pods.length - shown}`}</small> : null}
      </>
    );
  }, [width, height, leads.join(), ...pods]);
}

function Pod({ look, leads = false }: { look: PodLook; leads?: boolean }) {
  return <path class={`pod is-${look}`} d={leads && look === "running" ? leadingPod : podShapes[look]} />;
}

/** A pod's sign in a line of text. */
export function PodMark({ look, leads = false }: { look: PodLook; leads?: boolean }) {
  return (
    <svg class="pod-mark" viewBox="-6 -6 12 12" aria-hidden="true">
      <Pod look={look} leads={leads} />
    </svg>
  );
}
