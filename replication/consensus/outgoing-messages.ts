/**
 * A replica's outgoing messages, in three groups: those to send immediately, those that must wait for a write (R14),
 * and those whose entries the driver must read from disk.
 */
import type { NodeId } from "../../core/ids.js";
import type { ConsensusMessage } from "./messages.js";
import type { DiskRequest, Outgoing, Output } from "./replica-output.js";

type Messages = Pick<Output, "send" | "sendAfterWrite" | "diskRequests">;

const NOTHING: Messages = { send: [], sendAfterWrite: [], diskRequests: [] };

export class OutgoingMessages {
  #immediate: Outgoing[] = [];
  #afterWrite: Outgoing[] = [];
  #fromDisk: DiskRequest[] = [];

  get isEmpty(): boolean {
    return this.#immediate.length === 0 && this.#afterWrite.length === 0 && this.#fromDisk.length === 0;
  }

  send(to: NodeId, message: ConsensusMessage): void {
    this.#immediate.push({ to, message });
  }

  sendAfterWrite(to: NodeId, message: ConsensusMessage): void {
    this.#afterWrite.push({ to, message });
  }

  sendFromDisk(request: DiskRequest): void {
    this.#fromDisk.push(request);
  }

  /** Drops the messages that were waiting for a write that has been abandoned. */
  dropAfterWrite(): void {
    this.#afterWrite = [];
  }

  /** Removes and returns the queued messages. The empty result is shared, so callers must not modify it. */
  take(): Messages {
    if (this.isEmpty) return NOTHING;
    const taken = { send: this.#immediate, sendAfterWrite: this.#afterWrite, diskRequests: this.#fromDisk };
    this.#immediate = [];
    this.#afterWrite = [];
    this.#fromDisk = [];
    return taken;
  }
}
