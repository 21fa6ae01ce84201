/** The Peer service of peer.proto. */
export type StreamKind = "exchange" | "bulk";

export const PEER_PATHS: Readonly<Record<StreamKind, string>> = {
  exchange: "/covey.peer.v1.Peer/Exchange",
  bulk: "/covey.peer.v1.Peer/Bulk",
};
