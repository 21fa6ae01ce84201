/**
 * Responds to requests that `node:http` cannot parse. The responses match the `node:http` defaults, except that an
 * oversized head gets status 400, as in DynamoDB, instead of 431.
 */
import type { Server, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";

const STATUSES: Readonly<Record<string, string>> = {
  ERR_HTTP_REQUEST_TIMEOUT: "408 Request Timeout",
  HPE_CHUNK_EXTENSIONS_OVERFLOW: "413 Payload Too Large",
};

/** `node:http` stores the response in progress in this private field, and has no public accessor for it. */
type HttpSocket = Duplex & { readonly _httpMessage?: ServerResponse | null };

export function rejectUnreadableRequests(server: Server): void {
  server.on("clientError", (error: NodeJS.ErrnoException, socket: HttpSocket) => {
    const isInsideResponse = socket._httpMessage?.headersSent === true;
    if (socket.writable && !isInsideResponse) {
      const status = STATUSES[error.code ?? ""] ?? "400 Bad Request";
      socket.write(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`);
    }
    socket.destroy(error);
  });
}
