/** Pages without a lab: theme, search, and on the course map how far one has come. */

import { bindThemeButton } from "./appearance.ts";
import { bindWorkshop } from "./class/bind.ts";
import { readConfig } from "./config.ts";
import { bindCopyButtons } from "./copying.ts";
import { metered, whenIdle } from "./course/ahead.ts";
import { showProgress } from "./course/homepage.ts";
import { bindLearner } from "./course/learner.ts";
import { isControlled, keepOffline } from "./course/offline.ts";
import { bindSearch } from "./course/searchkey.ts";
import { bindTransfer } from "./course/transfer.ts";
import { readOutline } from "./review/stored.ts";
import { onProgress } from "./storage.ts";
import { bindTranslation } from "./translation.ts";

bindTranslation();
bindThemeButton();
bindSearch();
bindWorkshop();
bindLearner();
bindCopyButtons("[data-copy], [data-run]");
addEventListener("load", () => void prepare());

const filters = document.querySelector<HTMLFormElement>("#catalog-filters");
if (filters !== null) {
  void import("./course/catalog.ts").then(({ bindCatalog }) => bindCatalog(filters));
}

const outline = readOutline();
if (outline !== null && document.getElementById("tracks") !== null) {
  const show = (): void => showProgress(outline);
  show();
  bindTransfer(outline, show);
  onProgress(show);
  // After the Back button, or in a tab that was left open overnight, the next step may be another one.
  addEventListener("pageshow", (event) => event.persisted && show());
  addEventListener("visibilitychange", () => document.hidden || show());
}

/** The cluster lives as soon as its script is there; a browser that cannot run the lab keeps the picture. */
const config = document.documentElement.classList.contains("no-lab") ? null : readConfig();
const hero = config && import("./hero.ts").then(({ Hero }) => new Hero(element("cluster"), config)).catch(() => null);

/** The page that tests layouts downloads the lab itself, and the service worker then takes that copy. */
const downloaded = element("layout-config") && new Promise((done) => addEventListener("lab-loaded", done));

/** What lessons will need: the lab first, which the cluster runs meanwhile, then all the rest. */
async function prepare(): Promise<void> {
  const kept = isControlled();
  await whenIdle();
  if (!kept && metered()) {
    return;
  }
  await (await hero)?.wake();
  await downloaded;
  await keepOffline(false);
}

function element(id: string): HTMLElement {
  return document.getElementById(id) as HTMLElement;
}
