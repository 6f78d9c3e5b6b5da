/** A static host on loopback that adds a comment to every page, applies `_headers`, and sends no brotli. */

import { once } from "node:events";
import { readFileSync, statSync } from "node:fs";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { mediaTypes } from "./visit.ts";

export class RewritingHost {
  /** Every response, with the size of its body on the network. */
  readonly sent: { path: string; bytes: number }[] = [];
  rewrites = true;
  private readonly server = createServer((request, response) => this.respond(request, response));

  /** A test deploys another site by changing `directory`. */
  constructor(public directory: string) {}

  /** Returns the host's URL. */
  async start(): Promise<string> {
    await once(this.server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private respond(request: IncomingMessage, response: ServerResponse): void {
    const path = new URL(request.url ?? "/", "http://host").pathname;
    const candidates = [join(this.directory, path), join(this.directory, path, "index.html")];
    const found = candidates.find((name) => statSync(name, { throwIfNoEntry: false })?.isFile());
    const file = found ?? join(this.directory, "404.html");
    const type = mediaTypes[extname(file)] ?? "application/octet-stream";
    let body = readFileSync(file);
    if (this.rewrites && file.endsWith(".html")) {
      body = Buffer.from(String(body).replace(/<meta charset[^>]*>/, "$&<!-- added by the host -->"));
    }
    if (/^text\/|json|svg/.test(type)) {
      body = gzipSync(body);
      response.setHeader("Content-Encoding", "gzip");
    }
    this.sent.push({ path, bytes: request.method === "HEAD" ? 0 : body.length });
    response.writeHead(found ? 200 : 404, { "Content-Type": type, "Cache-Control": "no-cache", ...this.headers(path) });
    response.end(body);
  }

  private headers(path: string): Record<string, string> {
    const headers: Record<string, string> = {};
    let applies = false;
    for (const line of readFileSync(join(this.directory, "_headers"), "utf8").split("\n")) {
      const [, name, value = ""] = /^ +([\w-]+): (.*)/.exec(line) ?? [];
      if (name === undefined) {
        applies = line.endsWith("*") ? path.startsWith(line.slice(0, -1)) : path === line;
      } else if (applies) {
        headers[name] = value;
      }
    }
    return headers;
  }
}
