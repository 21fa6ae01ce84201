/** Replies to the store queries of other nodes (store-query-client.ts). */
import { status } from "@grpc/grpc-js";
import type { Http2Session, ServerHttp2Stream } from "node:http2";
import type { NodeCertificates } from "../../access/tls/node-certificates.js";
import type { StoreReport } from "../../cluster/peer-store-tracker.js";
import type { Clock } from "../../core/clock.js";
import type { NodeId, StoreId } from "../../core/ids.js";
import type { covey } from "../../proto/generated/peer.js";
import { storesService } from "../../proto/peer-services.js";
import { refuse } from "../grpc/call-screen.js";
import type { BareMethods } from "../grpc/grpc-server.js";
import { PeerIdentity } from "../tls/peer-tls.js";
import { AcceptedCall } from "./call/accepted-call.js";
import { STORE_QUERY_BYTES_MAX } from "./peer-limits.js";

const { path, requestDeserialize, responseSerialize } = storesService.Compare;

interface Refusal {
  readonly code: status;
  /** Goes into a header, so it must never quote the caller. */
  readonly why: string;
}

const STRANGER: Refusal = {
  code: status.UNAUTHENTICATED,
  why: "the caller has no certificate of this cluster for its store",
};

/**
 * Returns the handler of store queries. `report` returns undefined until the node has opened its store. If
 * `certificates` is given, a caller may ask only about its own store (C2).
 */
export function storeQueryMethods(
  self: NodeId,
  report: (asker: StoreId) => StoreReport | undefined,
  clock: Clock,
  certificates?: NodeCertificates,
): BareMethods {
  /** Kept for each connection, because parsing a certificate costs more than the rest of a query. */
  const identities = new WeakMap<Http2Session, PeerIdentity>();

  const replyTo = (bytes: Buffer, identity: PeerIdentity | undefined): Buffer | Refusal => {
    let request: covey.peer.v1.CompareStoresRequest.$Properties;
    try {
      request = requestDeserialize(bytes);
    } catch {
      return { code: status.INVALID_ARGUMENT, why: "the query is malformed" };
    }
    const storeId = request.storeId ?? "";
    if (identity?.problem({ storeId }) !== undefined) return STRANGER;
    if (request.targetNodeId !== self) return { code: status.NOT_FOUND, why: `this node is ${self}` };
    const found = report(storeId);
    if (found === undefined) return { code: status.FAILED_PRECONDITION, why: "the store is not open yet" };
    return responseSerialize({ own: found.own, yours: found.yours ?? null });
  };

  const compare = (stream: ServerHttp2Stream): void => {
    const call = new AcceptedCall(stream, clock);
    const session = stream.session!;
    if (certificates !== undefined && !identities.has(session))
      identities.set(session, new PeerIdentity(call, certificates));
    const identity = identities.get(session);
    const finish = (result: Buffer | Refusal): void => {
      if ("code" in result) return refuse(stream, result.code, result.why);
      call.write(result);
      call.end();
    };
    const isWaiting = (): boolean => !stream.closed && !stream.destroyed && !stream.headersSent;
    const fail = (why: string): void => {
      if (isWaiting()) finish({ code: status.INVALID_ARGUMENT, why });
    };
    call.listen(STORE_QUERY_BYTES_MAX, {
      onFrame: (bytes) => {
        if (isWaiting()) finish(replyTo(bytes, identity));
      },
      onWritten: () => undefined,
      onMalformed: fail,
      onLost: fail,
    });
    // Refuse a stranger without waiting for its message.
    if (identity?.problem({}) !== undefined) finish(STRANGER);
  };

  return new Map([[path, compare]]);
}
