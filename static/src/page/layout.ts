/** The entry point of /layout/. home.ts binds its header. */

import { h, render } from "preact";
import { Comparison } from "./layout/comparison.ts";
import { readConfig } from "./layout/config.ts";
import { Page } from "./layout/page.tsx";
import { Workers } from "./layout/workers.ts";

const place = document.getElementById("layout");
if (place !== null && !document.documentElement.classList.contains("no-lab")) {
  const comparison = new Comparison(new Workers(readConfig()));
  place.replaceChildren();
  render(h(Page, { comparison }), place);
  addEventListener("popstate", () => void comparison.openLink());
  void comparison.start();
}
