/** What page.tsx offers to a test, as `window.diagram`. */

export interface Case {
  readonly seed: number;
  readonly width: number;
  readonly height: number;
}

export interface DrawnMember {
  readonly name: string;
  readonly label: string;
  /** The label is part of the accessible name. */
  readonly spoken: boolean;
  /** Path data. The badge is empty if there is none. */
  readonly shape: string;
  readonly badge: string;
  readonly timer: boolean;
}

export interface Drawing {
  readonly overlaps: readonly string[];
  /** Tiles have replaced a diagram that does not fit. */
  readonly tiled: boolean;
  readonly members: readonly DrawnMember[];
  /** The text of the compact diagram and of the table, by name. */
  readonly tiles: Readonly<Record<string, string>>;
  readonly rows: Readonly<Record<string, string>>;
}

export interface DiagramPage {
  /** Replaces the page's content with generated clusters. */
  draw(cases: readonly Case[]): Promise<Drawing[]>;
  legend(): { text: string; path: string }[];
}
