/**
 * The lab before it is wanted: the home page fetches it once it has nothing
 * more urgent to do, where that costs the learner nothing. The lesson's Worker
 * finds it in the browser's storage (download/store.ts).
 */

/** What browsers tell of the network, those that do (Chromium's). */
interface Connection {
  readonly saveData?: boolean;
  readonly type?: string;
  readonly effectiveType?: string;
}

/** metered says that bytes may cost money or somebody's patience. A phone that does not tell is taken to be on the road. */
export function metered(): boolean {
  const { connection } = navigator as { readonly connection?: Connection };
  if (connection === undefined) {
    return matchMedia("(pointer: coarse)").matches;
  }
  return connection.saveData === true || connection.type === "cellular" || /2g|3g/.test(connection.effectiveType ?? "");
}

/** whenIdle waits until the page has nothing else to do; Safari does not tell. */
export function whenIdle(): Promise<void> {
  return new Promise((idle) => {
    if (typeof requestIdleCallback === "function") {
      requestIdleCallback(() => idle(), { timeout: 5000 });
    } else {
      setTimeout(idle, 1000);
    }
  });
}
