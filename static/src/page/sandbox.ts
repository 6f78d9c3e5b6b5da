/** The sandbox page runs this before lesson.ts. */

import { sandbox } from "./course/choice.ts";
import { bindSandbox } from "./sandbox/bar.ts";

sandbox.bind = bindSandbox;
