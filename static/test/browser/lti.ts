/** A workshop server behind TLS, and the fake LMS. They are on different sites: 127.0.0.1 and localhost. */

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request as forward, type IncomingMessage, type RequestListener, type ServerResponse } from "node:http";
import { createServer, request } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { stop } from "./programs.ts";
import { type Scope, WorkshopServer } from "./workshop.ts";

/** A self-signed certificate for both sites. */
export class Certificate {
  readonly certFile: string;
  readonly keyFile: string;

  constructor(dir: string) {
    this.certFile = join(dir, "cert.pem");
    this.keyFile = join(dir, "key.pem");
    const subject = "-subj /CN=localhost -addext subjectAltName=DNS:localhost,IP:127.0.0.1";
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key.pem";
    execFileSync("openssl", `req -x509 ${subject} ${key} -out cert.pem`.split(" "), { cwd: dir, stdio: "pipe" });
  }

  /** Serves https on loopback until the test ends, and returns the port. */
  async serve(t: Scope, listener: RequestListener): Promise<number> {
    const server = createServer({ cert: readFileSync(this.certFile), key: readFileSync(this.keyFile) }, listener);
    t.after(() => server.close().closeAllConnections());
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }

  /** Calls a server that has this certificate, and returns the body of its response. */
  async call(method: string, url: string, body = ""): Promise<string> {
    const sent = request(url, { method, ca: readFileSync(this.certFile), family: 4, agent: false }).end(body);
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    const received = await text(response);
    assert.equal(response.statusCode, 200, received);
    return received;
  }
}

/** The workshop server as an LTI tool, behind a reverse proxy. */
export class Tool {
  readonly server: WorkshopServer;
  readonly certificate: Certificate;
  /** The public URL. */
  url = "";
  /** The cookies of each page that a browser has requested. */
  pages: { path: string; framed: boolean; cookies: string }[] = [];
  /** Whether the proxy drops the cookie of /lti/login, as a browser without partitioned cookies does in a frame. */
  dropsLoginCookie = false;

  private constructor(t: Scope) {
    this.server = new WorkshopServer(t);
    this.certificate = new Certificate(this.server.dir);
    this.server.env = { SSL_CERT_FILE: this.certificate.certFile };
  }

  static async start(t: Scope, subpath = ""): Promise<Tool> {
    const tool = new Tool(t);
    const port = await tool.certificate.serve(t, (incoming, outgoing) => tool.proxy(incoming, outgoing));
    tool.url = `https://127.0.0.1:${port}${subpath}`;
    await tool.server.start("--url", tool.url);
    return tool;
  }

  /** The server stops gracefully, because a killed one could hold a course's lease for two more minutes. */
  async restart(meanwhile: () => Promise<void>, ...flags: string[]): Promise<void> {
    await this.server.kill("SIGTERM");
    await meanwhile();
    await this.server.start("--url", this.url, ...flags);
  }

  /** Forgets what an earlier test has set or observed. Its registration stays. */
  reset(): this {
    this.pages = [];
    this.dropsLoginCookie = false;
    this.server.log = [];
    return this;
  }

  registrationLink(): string {
    return this.server.admin("lti", "link").trim();
  }

  private proxy(incoming: IncomingMessage, outgoing: ServerResponse): void {
    const { method, url = "", headers } = incoming;
    const path = new URL(url, this.url).pathname;
    if (headers["sec-fetch-mode"] === "navigate") {
      this.pages.push({ path, framed: headers["sec-fetch-dest"] === "iframe", cookies: headers.cookie ?? "" });
    }
    const options = { host: "127.0.0.1", port: this.server.port, method, path: url, headers, agent: false };
    const upstream = forward(options, (response) => {
      if (this.dropsLoginCookie && path.endsWith("/lti/login")) {
        delete response.headers["set-cookie"];
      }
      response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers));
    });
    upstream.on("error", () => outgoing.destroy());
    outgoing.on("close", () => upstream.destroy());
    incoming.pipe(upstream);
  }
}

export type Mode = "moodle" | "canvas";

/** The platform of internal/test/ltitest, whose doc.go describes its pages. */
export class FakeLms {
  private constructor(
    readonly url: string,
    private readonly certificate: Certificate,
  ) {}

  static async start(t: Scope, mode: Mode, certificate: Certificate): Promise<FakeLms> {
    const tls = ["--tls-cert", certificate.certFile, "--tls-key", certificate.keyFile];
    const child = spawn("dist/fakelms", ["--mode", mode, "--url", "https://localhost", ...tls], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(child, "spawn"); // `make test-build` builds it
    t.after(() => stop(child));
    for await (const url of createInterface(child.stdout)) {
      return new FakeLms(url, certificate);
    }
    return assert.fail("fakelms exited");
  }

  coursePage(user: string): string {
    return `${this.url}/courses/course-1?user=${user}`;
  }

  async setOutage(down: boolean): Promise<void> {
    await this.certificate.call("PUT", `${this.url}/control/outage`, String(down));
  }

  /** Returns one line per filled cell. */
  async gradebook(): Promise<string[]> {
    const grades: { user: string; label: string; points: number; maximum: number }[] = JSON.parse(
      await this.certificate.call("GET", `${this.url}/control/courses/course-1/gradebook`),
    );
    return grades.map(({ user, label, points, maximum }) => `${user}, ${label}: ${points} of ${maximum}`);
  }
}
