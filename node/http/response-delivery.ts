/**
 * Delivers responses through `node:http`. A response stays charged to memory until it is delivered, and a client that
 * reads it too slowly is disconnected.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Clock } from "../../core/clock.js";
import type { Scheduler } from "../../core/scheduler.js";
import type { MemoryAccount } from "../memory/memory-account.js";
import type { HttpLimits } from "./limits.js";
import { sendResponse, type Reply } from "./response.js";

export interface DeliveryOptions {
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly limits: Pick<HttpLimits, "httpSendTimeoutMs">;
  readonly memory: MemoryAccount;
}

export function deliverResponse(
  { socket }: IncomingMessage,
  response: ServerResponse,
  reply: Reply,
  { clock, scheduler, limits, memory }: DeliveryOptions,
): void {
  sendResponse(response, reply, scheduler);
  const { heldBytes, owner } = reply;
  if (socket.destroyed || response.writableFinished) return memory.responses.of(owner).release(heldBytes);
  const cancel = clock.after(limits.httpSendTimeoutMs, () => socket.destroy());
  let isHeld = true;
  const end = (): void => {
    if (!isHeld) return;
    isHeld = false;
    cancel();
    socket.off("close", end);
    memory.responses.of(owner).release(heldBytes);
  };
  response.once("finish", end);
  // Listen on the socket too, because a response that is queued behind another emits no event when the socket closes.
  // The server limits that queue, so turn off Node's warning, which any client could use to fill the log.
  socket.setMaxListeners(0).once("close", end);
}
