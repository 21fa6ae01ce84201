/**
 * The client's end of a call. Each call has its own connection, which closes with it, so neither the bulk stream nor a
 * hung connection can block the exchange stream.
 */
import type { ClientHttp2Stream, IncomingHttpHeaders } from "node:http2";
import { unescape } from "node:querystring";
import type { ConnectionOptions } from "node:tls";
import type { Clock } from "../../../core/clock.js";
import { FrameCall, type CallListener } from "./frame-call.js";
import { PeerConnection } from "./peer-connection.js";

export interface CallTarget {
  /** `host:port` or `[v6]:port`. */
  readonly address: string;
  readonly path: string;
  /** If undefined, the call uses plaintext. */
  readonly tls: ConnectionOptions | undefined;
}

export class OpenedCall extends FrameCall {
  readonly isOpener = true;
  readonly #connection: PeerConnection;
  readonly #stream: ClientHttp2Stream;

  /** Never throws. Every failure, including a malformed address, is reported to the listener. */
  constructor({ address, path, tls }: CallTarget, clock: Clock) {
    const connection = new PeerConnection(address, tls);
    const stream = connection.call(path);
    super(stream, clock);
    this.#connection = connection;
    this.#stream = stream;
    stream.once("close", () => this.cancel());
  }

  override listen(frameBytesMax: number, listener: CallListener): void {
    super.listen(frameBytesMax, listener);
    const checkStatus = (headers: IncomingHttpHeaders): void => {
      const { ":status": http = 200, "grpc-status": grpc = "0", "grpc-message": message = "" } = headers;
      if (http !== 200) listener.onLost(`HTTP status ${String(http)}`);
      else if (grpc !== "0") listener.onLost(`gRPC status ${String(grpc)}: ${unescape(String(message))}`);
    };
    this.#stream.on("response", checkStatus).on("trailers", checkStatus);
    this.#connection.session.on("error", (error: Error) => listener.onLost(error.message));
  }

  cancel(): void {
    this.#connection.destroy();
  }
}
