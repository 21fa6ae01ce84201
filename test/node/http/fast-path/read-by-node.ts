import { createServer } from "node:http";
import { Duplex } from "node:stream";

interface NodeRequest {
  readonly method: string;
  readonly url: string;
  readonly version: string;
  readonly rawHeaders: readonly string[];
  readonly shouldKeepAlive: boolean;
  body: Buffer | undefined;
}

/** Returns the requests that `node:http` parses from these bytes. An incomplete body is undefined. */
export function readByNode(bytes: Buffer): Promise<readonly NodeRequest[]> {
  return new Promise((resolve) => {
    const requests: NodeRequest[] = [];
    const server = createServer((request, response) => {
      const { rawHeaders } = request;
      const one: NodeRequest = {
        method: request.method!,
        url: request.url!,
        version: request.httpVersion,
        rawHeaders,
        shouldKeepAlive: response.shouldKeepAlive,
        body: undefined,
      };
      requests.push(one);
      const chunks: Buffer[] = [];
      request.on("data", (chunk: Buffer) => chunks.push(chunk));
      request.on("end", () => {
        one.body = Buffer.concat(chunks);
        response.end();
      });
      request.on("error", () => undefined); // The body was truncated. The test checks the part that arrived.
    });
    const socket = new Duplex({
      read: () => undefined,
      write: (_chunk, _encoding, done) => done(),
    });
    socket.on("close", () => resolve(requests));
    server.emit("connection", socket);
    socket.push(bytes);
    socket.push(null);
  });
}
