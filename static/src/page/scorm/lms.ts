/** The SCORM 1.2 run-time API, which a learning management system (LMS) provides to the launch page. */

export interface Api {
  LMSInitialize(empty: ""): unknown;
  LMSFinish(empty: ""): unknown;
  LMSCommit(empty: ""): unknown;
  LMSGetValue(element: string): unknown;
  LMSSetValue(element: string, value: string): unknown;
}

/** Searches the frames around a window, and then those around the window that opened it. */
export function findApi(from: Window): Api | undefined {
  const around = ancestors(from);
  const openers = around.flatMap((frame) => ancestors(frame.opener as Window | null));
  return [...around, ...openers].map((frame) => attempt(() => (frame as { API?: Api }).API)).find((api) => api);
}

function ancestors(frame: Window | null): Window[] {
  return frame ? [frame, ...(frame.parent === frame ? [] : ancestors(frame.parent))] : [];
}

/** A frame of another origin throws, and so do the functions of some systems. */
function attempt<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}

/** The standard requires the string "true", but some systems return a boolean. */
function succeeds(call: () => unknown): boolean {
  return String(attempt(call)) === "true";
}

const RESULTS = /suspend_data|score\.raw|lesson_status/;

/** An initialized API. No method throws. */
export class Lms {
  private failed = false;

  private constructor(private readonly api: Api) {}

  /** Returns null if the LMS refuses a session. One that it had already initialized is continued. */
  static connect(api: Api): Lms | null {
    const lms = new Lms(api);
    return succeeds(() => api.LMSInitialize("")) || lms.get("cmi.core.student_id") !== "" ? lms : null;
  }

  get(element: string): string {
    return String(attempt(() => this.api.LMSGetValue(element)) ?? "");
  }

  /**
   * Sets the values and commits, even if one is refused. Reports whether all of it succeeded. Unless the previous call
   * failed, it skips the results that the LMS has, so that an idle window does not overwrite another device's.
   */
  save(values: Readonly<Record<string, string>>): boolean {
    const set = Object.entries(values)
      .filter(([element, value]) => this.failed || !RESULTS.test(element) || this.get(element) !== value)
      .map(([element, value]) => succeeds(() => this.api.LMSSetValue(element, value)));
    this.failed = !succeeds(() => this.api.LMSCommit("")) || set.includes(false);
    return !this.failed;
  }

  finish(): void {
    attempt(() => this.api.LMSFinish(""));
  }
}
