/** Small parts that the form and the results share. */

import { useRef, useState } from "preact/hooks";
import { copyText } from "../copying.ts";
import { text } from "../strings/layout.ts";

const ICONS = {
  check: "M3 8.5l3.2 3.2L13 4.5",
  cross: "M4 4l8 8m0-8l-8 8",
  maybe: "M2.5 9.5Q5 4 8 8t5.5-1.5",
} as const;

export function Icon({ name }: { name: keyof typeof ICONS }) {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}

/** Makes a sentence of an error message. */
export function sentence(message: string): string {
  return message.replace(/^(?!etcd|fsync|rtt)./, (first) => first.toUpperCase()) + (message.endsWith(".") ? "" : ".");
}

export function CopyButton({ label, value }: { label: string; value: string }) {
  const place = useRef<HTMLSpanElement>(null);
  const [last, setLast] = useState({ value: "", copied: false });
  const copy = async (): Promise<void> =>
    setLast({ value, copied: await copyText(value, place.current ?? document.body) });
  return (
    <span class="copier" ref={place}>
      <button type="button" class="button is-small" onClick={copy}>
        {label}
      </button>
      <span class="copier-note" role="status">
        {last.value === value && (last.copied ? text.copied : text.notCopied)}
      </span>
    </span>
  );
}
