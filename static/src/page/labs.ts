/** The labs that this page can run: today's, and those of earlier releases for the runs that were made with them. */

import type { LabSource } from "../core/protocol.ts";
import type { ReleasedLab } from "./config.ts";

/** The labs that a workshop server stores in addition to the site's. Set by class/labs.ts. */
export const workshopLabs: { all: readonly ReleasedLab[] } = { all: [] };

export class Labs {
  constructor(
    /** Every fresh run takes this one. */
    readonly today: LabSource,
    private readonly released: readonly ReleasedLab[] = [],
  ) {}

  /** of is the lab with a hash; null if this page has none of it. */
  of(sha256: string): LabSource | null {
    return sha256 === this.today.sha256 ? this.today : (this.earlier(sha256) ?? null);
  }

  /** Names an earlier lab by its release's version, or by its date if it was never released. Null for today's lab. */
  made(sha256: string): string | null {
    const lab = sha256 === this.today.sha256 ? undefined : this.earlier(sha256);
    return lab?.version ?? lab?.made ?? null;
  }

  private earlier(sha256: string): ReleasedLab | undefined {
    return [...this.released, ...workshopLabs.all].find((lab) => lab.sha256 === sha256);
  }
}
