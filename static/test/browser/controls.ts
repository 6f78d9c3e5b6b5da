/** Finds controls that look usable before they are. static/src/page/controls.ts has the rule. */

declare global {
  interface Window {
    /** Returns the markup of the enabled controls that neither a script nor a form submission would handle now. */
    deadControls(): string[];
  }
}

/**
 * An init script that defines `deadControls`. It also logs a console error, which fails the test, for each control
 * that is dead once a page is parsed and before its modules have run.
 */
export function watchControls(): void {
  const heard = new WeakMap<EventTarget, Set<string>>();
  const { addEventListener } = EventTarget.prototype;
  EventTarget.prototype.addEventListener = function (this: EventTarget | undefined, ...args) {
    const target = this ?? window;
    heard.set(target, (heard.get(target) ?? new Set<string>()).add(args[0]));
    addEventListener.apply(target, args);
  };

  // Listeners on the document and the window do not count, because every page has some.
  const hears = (element: Element | null, types: string[]): boolean =>
    element !== null && (types.some((type) => heard.get(element)?.has(type)) || hears(element.parentElement, types));

  const works = (control: Element): boolean => {
    const { form, type, name } = control as Partial<HTMLInputElement>;
    const submitted = [...(form?.elements ?? [])].some((field) => field.matches("button:not([type]), [type=submit]"));
    if (submitted && (type === "submit" || (type !== "button" && name !== ""))) {
      return true;
    }
    if (control.matches("button")) {
      return hears(control, ["click"]) || hears(form ?? null, [type ?? ""]);
    }
    return hears(control, ["input", "change", "keydown", "focus"]);
  };

  // The last two need no listener, because a script reads their value later.
  const exempt = ":disabled, [inert], [hidden] *, [readonly], [type=hidden], .terminal-early, [data-predict] input";
  window.deadControls = () =>
    [...document.querySelectorAll("button, input, select, textarea, [role=separator][tabindex], [role=button]")]
      .filter((control) => !control.matches(exempt) && !works(control))
      .map((control) => control.outerHTML.slice(0, 120));

  document.addEventListener("readystatechange", () => {
    for (const control of document.readyState === "interactive" ? window.deadControls() : []) {
      console.error(`${location.pathname}: enabled before its script has run: ${control}`);
    }
  });
}
