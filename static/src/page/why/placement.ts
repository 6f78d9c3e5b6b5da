/** Finds room for an explanation without taking any from the diagram. css/why.css sizes it. */

/** Keeps a panel under the text while that is on the screen, and otherwise in the dock. The result stops this. */
export function keepBesideDiagram(panel: HTMLElement): () => void {
  const reader = document.querySelector<HTMLElement>(".reader");
  const dock = document.getElementById("dock-why");
  const place = (): void => {
    const host = reader?.offsetWidth && document.querySelector(".is-stage-only") === null ? reader : dock;
    if (panel.parentElement !== host) {
      host?.append(panel);
    }
  };
  // Moving the panel can resize what is observed, which is an error during the callback.
  let frame = 0;
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(place);
  });
  for (const part of document.querySelectorAll(".reader, #lab")) {
    observer.observe(part);
  }
  place();
  return () => {
    observer.disconnect();
    cancelAnimationFrame(frame);
  };
}

export function isDocked(panel: HTMLElement): boolean {
  return panel.closest("#dock-why") !== null;
}
