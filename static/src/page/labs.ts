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

  /** made is the date of an earlier release's lab; null for today's. */
  made(sha256: string): string | null {
    return sha256 === this.today.sha256 ? null : (this.earlier(sha256)?.made ?? null);
  }

  private earlier(sha256: string): ReleasedLab | undefined {
    return [...this.released, ...workshopLabs.all].find((lab) => lab.sha256 === sha256);
  }
}
