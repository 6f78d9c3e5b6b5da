/** The recorded beginnings of worlds, as the sandbox of the built site names them: it may begin with any. */

import { readFileSync } from "node:fs";
import type { PreludeSource } from "../../src/page/config.ts";

export const site = "dist/site";
const page = readFileSync(`${site}/lab/index.html`, "utf8");
const config = JSON.parse(/<script type="?application\/json"? id="?lab-config"?>(.*?)<\/script>/s.exec(page)?.[1] ?? "{}") as { preludes: PreludeSource[] };
export const { preludes } = config;
