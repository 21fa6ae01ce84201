/** The Peer service definition for grpc-js, with frames passed as raw bytes. */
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
