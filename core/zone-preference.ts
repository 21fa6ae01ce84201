/**
 * Keeps requests that several nodes could serve in the sender's zone, because traffic between zones costs money. A node
 * that is slow or fails a request loses the preference for a moment, so that it cannot hold up all requests of its zone.
 */
import type { Clock } from "./clock.js";
import type { ErrorCode } from "./errors.js";
import type { NodeId } from "./ids.js";

/** Well above the time for a full page of a Scan, whose bytes cost the most. */
const SLOW_MS = 250;

/** How long a node is not preferred after a slow or failed request. */
const COOLDOWN_MS = 2_000;

/** The errors that may be the fault of the node, and not of the request. */
const NODE_ERRORS: ReadonlySet<ErrorCode | undefined> = new Set<ErrorCode>([
  "ServiceUnavailable",
  "InternalServerError",
  "ThrottlingException",
]);

interface Health {
  inFlight: number;
  /** The time of the last reply, or of the first request after the node was idle. */
  silentSinceMs: number;
  cooldownUntilMs: number;
}

export class ZonePreference {
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #isInZone: (nodeId: NodeId) => boolean;
  /** One entry for each node of the zone that has been sent a request. */
  readonly #health = new Map<NodeId, Health>();

  constructor(clock: Pick<Clock, "monotonicMs">, isInZone: (nodeId: NodeId) => boolean) {
    this.#clock = clock;
    this.#isInZone = isInZone;
  }

  /** Returns the healthy candidates in the zone. Returns all if there are none, or if no candidate is in another zone. */
  narrow(candidates: readonly NodeId[]): readonly NodeId[] {
    const inZone = candidates.filter(this.#isInZone);
    if (inZone.length === candidates.length) return candidates;
    const healthy = inZone.filter((nodeId) => this.#isHealthy(nodeId));
    return healthy.length > 0 ? healthy : candidates;
  }

  /** Times a request, if the node is in the zone. Call the result once when it ends, with the code of any error. */
  begin(nodeId: NodeId): ((code?: ErrorCode) => void) | undefined {
    if (!this.#isInZone(nodeId)) return undefined;
    const beganMs = this.#clock.monotonicMs();
    const health = this.#health.get(nodeId) ?? { inFlight: 0, silentSinceMs: 0, cooldownUntilMs: -Infinity };
    this.#health.set(nodeId, health);
    if (health.inFlight++ === 0) health.silentSinceMs = beganMs;
    return (code) => {
      const nowMs = this.#clock.monotonicMs();
      health.inFlight--;
      health.silentSinceMs = nowMs;
      if (NODE_ERRORS.has(code) || nowMs - beganMs > SLOW_MS) health.cooldownUntilMs = nowMs + COOLDOWN_MS;
    };
  }

  #isHealthy(nodeId: NodeId): boolean {
    const health = this.#health.get(nodeId);
    if (health === undefined) return true;
    const nowMs = this.#clock.monotonicMs();
    const isSilent = health.inFlight > 0 && nowMs - health.silentSinceMs > SLOW_MS;
    return !isSilent && nowMs >= health.cooldownUntilMs;
  }
}
