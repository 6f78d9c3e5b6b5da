/** A minimal LMS on loopback: scorm-again as the run-time, a record for each learner, and an unhelpful file server. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { text } from "node:stream/consumers";

export const CONTENT = "/files/7/package";

const TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".svg": "image/svg+xml",
};

/** The least that docs/teach/scorm.md asks of a host. */
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data:";

export interface Cmi {
  readonly suspend_data: string;
  readonly core: {
    readonly lesson_status: string;
    readonly lesson_location: string;
    readonly score: { readonly raw: string };
  };
}

export class FakeLms {
  url = "";
  /** What each learner has committed last. */
  readonly records = new Map<string, Cmi>();
  refusesCommits = false;
  private readonly server = createServer((request, response) => void this.respond(request, response));

  /** `folder` has the files that are served under CONTENT. */
  constructor(private readonly folder: string) {}

  async start(): Promise<void> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private async respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "/", this.url);
    const learner = searchParams.get("learner") ?? "";
    const send = (type: string, body: string | Buffer) => response.writeHead(200, { "Content-Type": type }).end(body);
    if (pathname === "/player") {
      send("text/html", this.player(learner));
    } else if (pathname === "/frame") {
      send("text/html", framing(`${CONTENT}/launch.html`));
    } else if (pathname === "/scorm12.js") {
      send("text/javascript", readFileSync("static/node_modules/scorm-again/dist/scorm12.min.js"));
    } else if (pathname === "/commit") {
      const { cmi } = JSON.parse(await text(request)) as { cmi: Cmi };
      if (!this.refusesCommits) {
        this.records.set(learner, cmi);
      }
      send(
        "application/json",
        JSON.stringify({ result: !this.refusesCommits, errorCode: this.refusesCommits ? 101 : 0 }),
      );
    } else {
      try {
        const body = readFileSync(
          pathname.startsWith(CONTENT) ? join(this.folder, pathname.slice(CONTENT.length)) : "",
        );
        response.setHeader("Content-Security-Policy", POLICY);
        send(TYPES[extname(pathname)] ?? "application/octet-stream", body);
      } catch {
        response.writeHead(404).end();
      }
    }
  }

  /** The page with the API. It lists the calls that start and end a session in `sessionCalls`. */
  private player(learner: string): string {
    const { core, suspend_data } = this.records.get(learner) ?? {};
    const { lesson_status, lesson_location, score } = core ?? {};
    const cmi = { suspend_data, core: { student_id: learner, lesson_status, lesson_location, score } };
    return `<!doctype html><script src="/scorm12.js"></script><script>
      window.API = new Scorm12API({ lmsCommitUrl: "/commit?learner=${learner}", logLevel: "NONE" });
      API.loadFromJSON(${JSON.stringify(cmi)}, "cmi");
      window.sessionCalls = [];
      for (const name of ["LMSInitialize", "LMSFinish"]) API.on(name, () => sessionCalls.push(name));
      </script>${framing("/frame")}`;
  }
}

function framing(address: string): string {
  return `<link rel="icon" href="data:,"><body style="margin: 0">
    <iframe src="${address}" style="display: block; border: 0; width: 100vw; height: 100vh"></iframe>`;
}
