/**
 * A control that needs a script must never look usable before it is, or a click on a slow machine is silently lost.
 * Templates therefore mark it `disabled`, or `inert` if it is not a form control, and the code that handles it enables
 * it. Controls that a script creates need none of this.
 *
 * Firefox restores a button's enabled state on reload unless it has autocomplete="off".
 */

/** Enables a control whose handlers are attached, and clicks it if its shortcut was pressed meanwhile (theme.ts). */
export function enable(control: HTMLElement): void {
  control.removeAttribute("disabled");
  control.removeAttribute("inert");
  if (control.hasAttribute("data-shortcut-pressed")) {
    control.removeAttribute("data-shortcut-pressed");
    control.click();
  }
}

/** Attaches a click handler to a template's control and enables it. The page may lack the control. */
export function onClick(control: HTMLElement | null, handler: () => void): void {
  if (control !== null) {
    control.addEventListener("click", handler);
    enable(control);
  }
}

/** Reports whether a key goes to a field or a dialog. That includes an editor's fields, which are in a shadow root. */
export function isTyping(event: Event): boolean {
  const [target] = event.composedPath();
  return (
    target instanceof HTMLElement &&
    (target.isContentEditable || target.closest("input, textarea, select, dialog") !== null)
  );
}
