/**
 * Dials a peer: one gRPC channel, and on it one stream.
 *
 * A channel serves one attempt and is closed with its stream. A channel that is kept would decide by its own, slower
 * backoff when to connect again, and would hand a new stream to a connection that hangs.
 */
import { dialPeer } from "../tls/peer-tls.js";
import type { PeerAddress, PeerContext } from "./peer-context.js";
import { openerOptions, PEER_SERVICE, type StreamKind } from "./peer-service.js";
import { PeerStream, type StreamOwner } from "./peer-stream.js";

export function openStream(
  kind: StreamKind,
  peer: PeerAddress,
  context: PeerContext,
  owner: StreamOwner,
): PeerStream {
  const client = dialPeer(peer, context.certificates, openerOptions(context.limits));
  const { path, requestSerialize, responseDeserialize } = PEER_SERVICE[kind];
  const call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize);
  const stream = new PeerStream(call, context.streamLimits[kind], owner, context);
  void stream.finished.then(() => client.close());
  context.track(stream);
  return stream;
}
