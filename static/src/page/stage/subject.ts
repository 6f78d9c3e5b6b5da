import type { Message } from "../../core/state.ts";

/** The part of the cluster diagram that was selected. */
export type Subject =
  | { readonly is: "member"; readonly name: string }
  | { readonly is: "machine"; readonly name: string }
  | { readonly is: "link"; readonly a: string; readonly b: string }
  | { readonly is: "message"; readonly message: Message };

/** Opens the menu of a subject at a position in the window. */
export type OpenMenu = (subject: Subject, anchor: DOMRect) => void;
