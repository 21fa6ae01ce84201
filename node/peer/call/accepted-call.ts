/** The server's end of a call that another node opened. */
import { status } from "@grpc/grpc-js";
import type { ServerHttp2Stream } from "node:http2";
import type { Clock } from "../../../core/clock.js";
import { CONTENT_TYPE, FrameCall } from "./frame-call.js";

export class AcceptedCall extends FrameCall {
  readonly isOpener = false;
  readonly #stream: ServerHttp2Stream;

  constructor(stream: ServerHttp2Stream, clock: Clock) {
    super(stream, clock);
    this.#stream = stream;
    stream.once("wantTrailers", () => {
      stream.sendTrailers({ "grpc-status": status.OK });
      // Close the stream once the trailers have been sent, at the end of the turn. Otherwise a caller that keeps its
      // side open would hold on to a connection slot.
      clock.atTurnEnd(() => stream.close());
    });
  }

  override write(frame: Buffer): void {
    this.#respond();
    super.write(frame);
  }

  override end(): void {
    this.#respond();
    super.end();
  }

  cancel(): void {
    this.#stream.destroy();
  }

  /**
   * Sends the response headers if they have not been sent yet. They are delayed until the first write, so that
   * `GrpcIntake` can still refuse the call with its own status.
   */
  #respond(): void {
    const stream = this.#stream;
    if (stream.headersSent || stream.closed || stream.destroyed) return;
    stream.respond({ ":status": 200, "content-type": CONTENT_TYPE }, { waitForTrailers: true });
  }
}
