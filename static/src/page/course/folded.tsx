/** The output of commands for a `<pre>`, with the logs of etcdctl and etcdutl folded into lines that expand in place. */

import { useState } from "preact/hooks";
import { splitLogs, type Fold } from "../terminal/logs.ts";

export function FoldedOutput({ output }: { output: string }) {
  return <>{splitLogs(output).map((part) => (typeof part === "string" ? part : <FoldedLog {...part} />))}</>;
}

function FoldedLog({ summary, lines }: Fold) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="warning-fold" aria-expanded={open} onClick={() => setOpen(!open)}>
        <span aria-hidden="true">{open ? "[-] " : "[+] "}</span>
        {summary}
      </button>
      {open ? <span class="warning-lines">{lines}</span> : "\n"}
    </>
  );
}
