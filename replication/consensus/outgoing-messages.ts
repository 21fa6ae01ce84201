/**
 * A replica's outgoing messages, in three groups: those to send immediately, those that must wait for a write (R14),
 * and those whose entries the driver must read from disk.
 */
import type { NodeId } from "../../core/ids.js";
import { appended, NONE } from "../../core/lists.js";
import type { ConsensusMessage } from "./messages.js";
import type { DiskRequest, Outgoing, Output } from "./replica-output.js";

type Messages = Pick<Output, "send" | "sendAfterWrite" | "diskRequests">;

export class OutgoingMessages {
  #immediate: Outgoing[] | undefined;
  #afterWrite: Outgoing[] | undefined;
  #fromDisk: DiskRequest[] | undefined;

  get isEmpty(): boolean {
    return this.#immediate === undefined && this.#afterWrite === undefined && this.#fromDisk === undefined;
  }

  send(to: NodeId, message: ConsensusMessage): void {
    this.#immediate = appended(this.#immediate, { to, message });
  }

  sendAfterWrite(to: NodeId, message: ConsensusMessage): void {
    this.#afterWrite = appended(this.#afterWrite, { to, message });
  }

  sendFromDisk(request: DiskRequest): void {
    this.#fromDisk = appended(this.#fromDisk, request);
  }

  /** Drops the messages that were waiting for a write that has been abandoned. */
  dropAfterWrite(): void {
    this.#afterWrite = undefined;
  }

  /** Removes and returns the queued messages. */
  take(): Messages {
    const taken = {
      send: this.#immediate ?? NONE,
      sendAfterWrite: this.#afterWrite ?? NONE,
      diskRequests: this.#fromDisk ?? NONE,
    };
    this.#immediate = this.#afterWrite = this.#fromDisk = undefined;
    return taken;
  }
}
