/**
 * A client for Marionette, which is Firefox's built-in transport for WebDriver commands. Playwright does not support
 * Firefox ESR, and Debian does not package geckodriver. Each message is its length in bytes, a colon, and JSON.
 */

import { connect } from "node:net";

/** Connects to Firefox, and returns a function that runs one command at a time. */
export async function connectMarionette(port: number) {
  const socket = connect(port, "127.0.0.1");
  const chunks = socket[Symbol.asyncIterator]();
  let buffer = Buffer.alloc(0);
  let lastId = 0;

  async function receive() {
    for (;;) {
      const start = buffer.indexOf(":") + 1;
      const end = start + Number.parseInt(buffer.toString("ascii", 0, start), 10);
      if (start > 0 && end <= buffer.length) {
        const message = buffer.toString("utf8", start, end);
        buffer = buffer.subarray(end);
        return JSON.parse(message);
      }
      const { done, value } = await chunks.next();
      if (done) {
        throw new Error("Firefox closed the connection");
      }
      buffer = Buffer.concat([buffer, value]);
    }
  }

  await receive(); // The protocol version.
  return async <T>(name: string, parameters: object): Promise<T> => {
    const message = JSON.stringify([0, ++lastId, `WebDriver:${name}`, parameters]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = await receive();
    if (error) {
      throw new Error(`WebDriver ${name}: ${error.message}`);
    }
    return result?.value;
  };
}
