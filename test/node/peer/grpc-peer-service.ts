/** The Peer service as grpc-js needs it, with frames as the bytes they are. */
import type { MethodDefinition } from "@grpc/grpc-js";

export const PEER_SERVICE = { exchange: streamMethod("Exchange"), bulk: streamMethod("Bulk") };

function streamMethod(name: string): MethodDefinition<Buffer, Buffer> {
  const same = (frame: Buffer): Buffer => frame;
  return {
    path: `/covey.peer.v1.Peer/${name}`,
    requestStream: true,
    responseStream: true,
    requestSerialize: same,
    requestDeserialize: same,
    responseSerialize: same,
    responseDeserialize: same,
  };
}
