/** The output of commands for a `<pre>`, with each warning of etcdctl folded into a line that expands in place. */

import { useState } from "preact/hooks";
import { strings } from "../strings.ts";
import { splitWarnings, type Warning } from "../terminal/warnings.ts";

export function FoldedOutput({ output }: { output: string }) {
  return <>{splitWarnings(output).map((part) => (typeof part === "string" ? part : <Fold {...part} />))}</>;
}

function Fold({ cause, lines }: Warning) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="warning-fold" aria-expanded={open} onClick={() => setOpen(!open)}>
        <span aria-hidden="true">{open ? "[-] " : "[+] "}</span>
        {strings.warning(cause)}
      </button>
      {open ? <span class="warning-lines">{lines}</span> : "\n"}
    </>
  );
}
