/** The movable borders of the page: by mouse, touch and arrow keys; where they stand is kept. */

import { enable } from "./controls.ts";
import { read, write } from "./storage.ts";

const STEP_PERCENT = 2;

/** bindDividers makes every element with data-divider move the custom property it names on its parent. */
export function bindDividers(): void {
  for (const element of document.querySelectorAll<HTMLElement>("[data-divider]")) {
    new Divider(element);
    enable(element);
  }
}

class Divider {
  private readonly name: string;
  private readonly min: number;
  private readonly max: number;
  private percent = 0;
  private readonly home: number;

  constructor(private readonly element: HTMLElement) {
    const { dataset } = element;
    this.name = dataset["divider"] ?? "split";
    this.min = Number(dataset["min"] ?? 20);
    this.max = Number(dataset["max"] ?? 80);
    this.home = Number(element.getAttribute("aria-valuenow") ?? 50);
    this.move(Number(read(`divider.${this.name}`) ?? this.home));
    element.addEventListener("pointerdown", (event) => this.drag(event));
    element.addEventListener("keydown", (event) => this.key(event));
    element.addEventListener("focus", () => element.setAttribute("aria-valuenow", String(this.position)));
    element.addEventListener("dblclick", () => this.keep(this.home));
    new ResizeObserver(() => element.setAttribute("aria-orientation", this.across ? "vertical" : "horizontal")).observe(element);
  }

  /** A narrow page may put above each other what a wide one puts side by side. */
  private get across(): boolean {
    return this.element.offsetHeight > this.element.offsetWidth;
  }

  /** Where it is on the screen. Until it is moved, the rows that are reserved for the terminal can push it up. */
  private get position(): number {
    const own = this.element.getBoundingClientRect();
    const box = this.element.parentElement?.getBoundingClientRect() ?? own;
    return Math.round(100 * (this.across ? (own.left - box.left) / box.width : (own.top - box.top) / box.height));
  }

  private move(percent: number): void {
    this.percent = Math.max(this.min, Math.min(this.max, Number.isFinite(percent) ? percent : this.home));
    this.element.parentElement?.style.setProperty(`--${this.name}`, `${this.percent}%`);
    this.element.parentElement?.classList.toggle("is-divided", this.percent !== this.home);
    this.element.setAttribute("aria-valuenow", String(Math.round(this.percent)));
  }

  private keep(percent: number): void {
    this.move(percent);
    write(`divider.${this.name}`, this.percent.toFixed(1));
  }

  private drag(event: PointerEvent): void {
    const box = this.element.parentElement?.getBoundingClientRect();
    if (box === undefined) {
      return;
    }
    event.preventDefault();
    this.element.setPointerCapture(event.pointerId);
    this.element.classList.add("is-moving");
    const moved = (move: PointerEvent): void => {
      const part = this.across ? (move.clientX - box.left) / box.width : (move.clientY - box.top) / box.height;
      this.move(part * 100);
    };
    const done = (): void => {
      this.element.classList.remove("is-moving");
      this.element.removeEventListener("pointermove", moved);
      this.keep(this.percent);
    };
    this.element.addEventListener("pointermove", moved);
    this.element.addEventListener("lostpointercapture", done, { once: true });
  }

  private key(event: KeyboardEvent): void {
    const back = this.across ? "ArrowLeft" : "ArrowUp";
    const on = this.across ? "ArrowRight" : "ArrowDown";
    const to: Record<string, number> = {
      [back]: this.position - STEP_PERCENT,
      [on]: this.position + STEP_PERCENT,
      Home: this.min,
      End: this.max,
      Enter: this.home,
    };
    const percent = to[event.key];
    if (percent !== undefined) {
      event.preventDefault();
      // Only Enter resets it: a step that happens to end at the default position must not jump.
      this.keep(percent === this.home && event.key !== "Enter" ? percent + 0.1 : percent);
    }
  }
}
