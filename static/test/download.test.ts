import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type OutgoingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { type TestContext, test } from "node:test";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { loadLab, saveLab } from "../src/download/store.ts";
import { type Chunk, type Download, decodeWasm, downloadWasm } from "../src/download/wasm.ts";

type Files = Record<string, [body: Buffer, headers?: OutgoingHttpHeaders]>;

const wasm = Buffer.from("\0asm\x01\0\0\0");
const gz = gzipSync(wasm);
const br = brotliCompressSync(wasm);
const GZIP = { "Content-Encoding": "gzip" };
const BROTLI = { "Content-Encoding": "br" };
Object.assign(globalThis, { isSecureContext: true });

const read = async ({ body }: Download) => Buffer.from(await new Response(body).arrayBuffer());

/** Downloads from a server that has the given files, by extension. */
async function downloadFrom(t: TestContext, files: Files): Promise<Download> {
  const server = createServer((request, response) => {
    const [body, headers] = files[request.url?.split(".").at(-1) ?? ""] ?? [];
    response.writeHead(body ? 200 : 404, headers).end(body);
  }).listen(0, "127.0.0.1");
  t.after(() => server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return downloadWasm({ url: `http://127.0.0.1:${port}/lab.wasm`, compressed: !("wasm" in files) });
}

const hosts: [name: string, files: Files, encoding: string][] = [
  ["sends files unchanged", { gz: [gz], br: [br] }, "gzip"],
  ["adds Content-Encoding to .gz", { gz: [gz, GZIP] }, "gzip"],
  ["adds Content-Encoding to .br", { gz: [gz], br: [br, BROTLI] }, "br"],
  ["compresses both files again", { gz: [gzipSync(gz), GZIP], br: [brotliCompressSync(br), BROTLI] }, "gzip"],
  ["only negotiates .wasm", { wasm: [br, BROTLI] }, "br"],
];
for (const [name, files, encoding] of hosts) {
  test(`downloads a module from a host that ${name}`, async (t) => {
    const download = await downloadFrom(t, files);
    assert.deepEqual([await read(download), download.encoding], [wasm, encoding]);
  });
}

const failures: [name: string, files: Files, error: RegExp][] = [
  ["a missing file", {}, /404/],
  ["an empty file", { gz: [Buffer.alloc(0)] }, /not a WebAssembly module/],
  ["a captive portal", { gz: [Buffer.from("<html>"), { "Content-Type": "text/html" }] }, /sign in/],
];
for (const [name, files, error] of failures) {
  test(`reports ${name}`, (t) => assert.rejects(downloadFrom(t, files), error));
}

test("detects the format when bytes arrive one at a time", async () => {
  for (const file of [wasm, gz]) {
    let next = 0;
    const input = new ReadableStream<Chunk>({
      pull: (stream) => (next < file.length ? stream.enqueue(file.subarray(next, ++next)) : stream.close()),
    });
    const download = await decodeWasm(input);
    assert.deepEqual([await read(download), Buffer.concat(download.received)], [wasm, file]);
  }
});

test("returns to the event loop while a buffered file is processed", async (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => now);
  const file = Buffer.concat([wasm, Buffer.alloc(1 << 20, "abc")]);
  const input = new ReadableStream<Chunk>({
    start(stream) {
      stream.enqueue(file);
      stream.close();
    },
  });
  const reader = (await decodeWasm(input)).body.getReader();
  const chunks: Chunk[] = [];
  const bytesAtFirstTask = new Promise<number>((resolve) => setTimeout(() => resolve(Buffer.concat(chunks).length)));
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    chunks.push(chunk.value);
    now += 100;
  }
  assert.ok((await bytesAtFirstTask) < file.length);
  assert.ok(Buffer.concat(chunks).equals(file));
});

test("storage is optional", async () => {
  await saveLab("/lab.wasm", [wasm]);
  assert.equal(await loadLab("/lab.wasm"), undefined);
});
