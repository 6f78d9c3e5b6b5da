/** What a tab remembers of its run: the entry that it had at each place, and the link in its address. */

/** In sessionStorage, with a place behind it. */
const POINTER = "quorumlab.run.";

/** Returns the entry that this tab had at a place: "" if its run was fresh, and null if it had none. */
export function pointer(place: string): string | null {
  try {
    return sessionStorage.getItem(POINTER + place);
  } catch {
    return null;
  }
}

export function point(place: string, entry: string): void {
  try {
    sessionStorage.setItem(POINTER + place, entry);
  } catch {
    // Then the newest run of the place is found.
  }
}

/** Removes the run from the address, so that a reload does not return to it. */
export function dropLink(): void {
  const address = new URL(location.href);
  // Any change rewrites the whole query, which names the sandbox's place.
  if (address.searchParams.has("watch")) {
    address.searchParams.delete("watch");
  }
  if (new URLSearchParams(address.hash.slice(1)).has("run")) {
    address.hash = "";
  }
  history.replaceState(history.state, "", address);
}
