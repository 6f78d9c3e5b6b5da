/** Measures the text of a diagram in the browser, and finds what overlaps or is clipped. */

interface Drawn {
  readonly name: string;
  readonly element: Element;
  readonly box: Box;
}

type Box = Pick<DOMRect, "left" | "right" | "top" | "bottom">;

/** Shapes that no label may cover, except their own. */
const SHAPES = ".member-shape, .cell, .workstation-box, .pods-dots, .standing svg";
/** The parts of a line's height above and below its letters, in IBM Plex Sans. */
const LEADING = { top: 0.22, bottom: 0.1 };
const SLACK = 1;

/** Returns one line for each fault. */
export function findOverlaps(root: Element): string[] {
  const labels = [...labelsIn(root)];
  const shapes = [...root.querySelectorAll(SHAPES)].filter(isShown).map((element) => ({
    name: `.${element.getAttribute("class")}`,
    element,
    box: element.getBoundingClientRect(),
  }));
  return labels.flatMap((label, i) => {
    const others = [...labels.slice(i + 1), ...shapes].filter(({ box }) => overlap(label.box, box));
    const faults = others.filter((other) => !belongsIn(label, other)).map(({ name }) => `overlaps ${name}`);
    const frame = framesOf(label.element, root).find((one) => !contains(one.getBoundingClientRect(), label.box));
    if (frame !== undefined) {
      faults.push(`does not fit .${frame.getAttribute("class")}`);
    }
    return [...new Set(faults)].map((fault) => `${label.name} ${fault}`);
  });
}

export function isShown(element: Element): boolean {
  const visible = element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  return visible && element.closest(".visually-hidden") === null && element.getBoundingClientRect().height > 0;
}

function* labelsIn(root: Element): Generator<Drawn> {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  while (walker.nextNode()) {
    const element = walker.currentNode.parentElement as Element;
    const text = walker.currentNode.textContent?.trim() ?? "";
    if (text === "" || !isShown(element)) {
      continue;
    }
    range.selectNode(walker.currentNode);
    // An ellipsis ends a text on purpose.
    const end =
      getComputedStyle(element).textOverflow === "ellipsis" ? element.getBoundingClientRect().right : Infinity;
    for (const { left, right, top, bottom, height } of range.getClientRects()) {
      yield {
        name: `.${element.closest("[class]")?.getAttribute("class")} "${text}"`,
        element,
        box: {
          left,
          right: Math.min(right, end),
          top: top + LEADING.top * height,
          bottom: bottom - LEADING.bottom * height,
        },
      };
    }
  }
}

/** A name is written on its shape, and a text with an ellipsis has two boxes. */
function belongsIn(label: Drawn, other: Drawn): boolean {
  const inside = label.element.closest(".member-name, .member-term, .member-learner, .workstation") !== null;
  const ownShape = other.element.matches(SHAPES) && other.element.parentElement?.contains(label.element) === true;
  return (inside && ownShape) || other.element === label.element;
}

/** Returns the elements that clip a label, and the box of a member's machine. What scrolls clips nothing. */
function framesOf(label: Element, root: Element): Element[] {
  const member = label.closest("[data-member]")?.getAttribute("data-member");
  const machines = member ? [...root.querySelectorAll(".machine-name")] : [];
  const machine = machines.find(({ textContent }) => textContent === member);
  const frames = [machine?.closest(".machine") ?? []].flat();
  for (let parent = label.parentElement; parent !== null && root.contains(parent); parent = parent.parentElement) {
    const { overflowY } = getComputedStyle(parent);
    if (overflowY === "auto") {
      break;
    }
    if (overflowY === "hidden" || parent.matches(".site, .tile")) {
      frames.push(parent);
    }
  }
  return frames;
}

function overlap(a: Box, b: Box): boolean {
  const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return across > SLACK && down > SLACK;
}

function contains(outer: Box, inner: Box): boolean {
  const margins = [
    inner.left - outer.left,
    outer.right - inner.right,
    inner.top - outer.top,
    outer.bottom - inner.bottom,
  ];
  return Math.min(...margins) >= -SLACK;
}
