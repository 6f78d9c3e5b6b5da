/**
 * The image of the world that a page begins with spares the lab its boot. It is
 * a download more, so it must not make a line slower that is slow anyway: it is
 * asked for when half of lab.wasm has come, if that took little time, and a
 * world that is to start waits for it no longer than it would take to boot.
 */

import type { Checkpoint } from "../core/checkpoint.ts";
import { downloadWasm } from "../download/wasm.ts";

/** Half of lab.wasm in this time: an image, a tenth of that, comes sooner than its world would boot. */
const QUICK_MILLIS = 3_000;
const PATIENCE_MILLIS = 300;

/** A checkpoint at the first prompt, made when the site is built (server/site/kit). */
export interface Image extends Checkpoint {
  /** The SHA-256 of its lab. */
  readonly lab: string;
}

/** Throws if a module is not an image. */
export function readImage(module: WebAssembly.Module): Image {
  const section = (name: string): Uint8Array => {
    const [content] = WebAssembly.Module.customSections(module, name);
    if (content === undefined) {
      throw new TypeError(`the image has no section ${name}`);
    }
    return new Uint8Array(content);
  };
  return { lab: new TextDecoder().decode(section("lab")), state: section("state"), events: section("events") };
}

export class Images {
  private url: string | undefined;
  private image: Promise<Image | undefined> | undefined;
  /** Unknown until half of the lab is there. */
  private quick: boolean | undefined;
  /** When the first part of the lab came. */
  private begun: number | undefined;

  constructor(
    private readonly fetchImage = fetched,
    private readonly now = () => performance.now(),
    private readonly patience = () => new Promise<undefined>((over) => setTimeout(over, PATIENCE_MILLIS)),
  ) {}

  /** want names the image that the next world is to start from. */
  want(url: string | undefined): void {
    if (this.url !== url) {
      this.url = url;
      this.image = undefined;
    }
    this.ask();
  }

  /** came tells what part of the lab is there. */
  came(part: number): void {
    this.begun ??= this.now();
    if (this.quick === undefined && part >= 0.5) {
      this.quick = this.now() - this.begun <= QUICK_MILLIS;
      this.ask();
    }
  }

  /** wanted gives the image, or undefined where it is better to boot. */
  wanted(): Promise<Image | undefined> {
    return Promise.race([this.image, this.patience()]);
  }

  private ask(): void {
    if (this.quick === true && this.url !== undefined) {
      this.image ??= this.fetchImage(this.url).catch(() => undefined);
    }
  }
}

async function fetched(url: string): Promise<Image> {
  const { body } = await downloadWasm({ url, compressed: true }).catch(() => downloadWasm({ url }));
  return readImage(await WebAssembly.compile(await new Response(body).arrayBuffer()));
}
