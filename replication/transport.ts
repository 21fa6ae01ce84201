/**
 * Sends messages to other nodes. Sending never blocks or throws. A message is silently dropped if the link is down or
 * its queue is full, and the protocol tolerates that. Messages between two nodes arrive in order as long as the link
 * stays up.
 */
import type { NodeId } from "../core/ids.js";
import type { PeerMessage } from "./messages.js";

export interface Transport {
  /** Queues `message` for the frame sent at the end of this turn. It is dropped if the link is down. */
  send(to: NodeId, message: PeerMessage): void;
  /** Like `send`, but uses a separate stream so that bulk transfers cannot delay writes. */
  sendBulk(to: NodeId, message: PeerMessage): void;
  /**
   * True if the link is up and has recently carried traffic in both directions. Also true if it is idle, and is expected to open
   * for the next message (S19).
   */
  isLinked(to: NodeId): boolean;
  /** Returns the bytes queued for a node, excluding bulk transfers. The link is reset if the queue grows too large. */
  waitingBytes(to: NodeId): number;
}

/** Receives the transport's messages and link events. */
export interface TransportListener {
  onMessage(from: NodeId, message: PeerMessage): void;
  onLink(peer: NodeId, up: boolean): void;
}
