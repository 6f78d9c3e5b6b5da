import type { Message } from "../../core/state.ts";

/** The part of the cluster diagram that was selected. */
export type Subject =
  | { readonly is: "member"; readonly name: string }
  | { readonly is: "machine" | "site"; readonly name: string }
  | { readonly is: "link" | "route"; readonly a: string; readonly b: string }
  | { readonly is: "message"; readonly message: Message };

/** Opens the menu of a subject at a position in the window. */
export type OpenMenu = (subject: Subject, anchor: DOMRect) => void;

/** Returns the properties of a button that opens a subject's menu. */
export function opener(openMenu: OpenMenu, subject: Subject) {
  const onClick = (event: { currentTarget: Element }) => openMenu(subject, event.currentTarget.getBoundingClientRect());
  return { type: "button", "aria-haspopup": "menu", onClick } as const;
}
