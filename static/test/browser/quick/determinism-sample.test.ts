/** A few recordings produce the same events on every host. ../determinism.test.ts runs the others. */

import assert from "node:assert/strict";
import { SAMPLE, scripts, testOnEveryHost } from "../determinism.ts";

testOnEveryHost(SAMPLE.map((name) => scripts.find((script) => script.name === name) ?? assert.fail(name)));
