/**
 * Two clients for the cluster. One uses the DynamoDB HTTP API the way an SDK does, and the other uses `CoveyClient`
 * over gRPC.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { CoveyClient } from "../../../client/index.js";
import { CoveyError } from "../../../core/errors.js";
import type { Item } from "../../../core/items/attribute-value.js";
import { attempt } from "../../end-to-end/support/one-attempt.js";
import type { Access } from "../../support/signed-fetch.js";

export interface ApiResponse {
  readonly Item?: Item;
  readonly Items?: readonly Item[];
  readonly Attributes?: Item;
  readonly LastEvaluatedKey?: Item;
}

/** The final outcome of an operation, after all attempts. */
export type RequestOutcome =
  | { readonly kind: "ok"; readonly response: ApiResponse }
  /** The condition failed. `item` is the current item, if there is one. */
  | { readonly kind: "unmet"; readonly item: Item | undefined }
  /** The operation had no effect and never will. */
  | { readonly kind: "failed"; readonly why: string }
  | { readonly kind: "unknown"; readonly why: string };

export interface Client {
  readonly protocol: "HTTP" | "gRPC";
  /** Sends an operation. Calls with the same `operationId` count as one operation, which takes effect at most once. */
  send(operation: string, input: object, operationId?: string): Promise<RequestOutcome>;
  close(): void;
}

/** Timeout for a whole operation. `ATTEMPT_MS` limits each attempt. */
const OPERATION_MS = 10_000;
const ATTEMPT_MS = 2_500;
const RETRY_MS_MAX = 400;
const CONDITION_FAILED = "ConditionalCheckFailedException";

/** A node whose clock is wrong refuses signatures. */
const RETRYABLE = /Throttling|InvalidSignature/;

export class HttpClient implements Client {
  readonly protocol = "HTTP";
  readonly #endpoints: readonly string[];
  readonly #waitMs: number;
  #next: number;

  /** Failed operations are retried for up to `waitMs`. */
  constructor(endpoints: readonly string[], first: number, waitMs: number = OPERATION_MS) {
    this.#endpoints = endpoints;
    this.#next = first;
    this.#waitMs = waitMs;
  }

  async send(operation: string, input: object, operationId: string = randomUUID()): Promise<RequestOutcome> {
    const deadlineMs = performance.now() + this.#waitMs;
    /** True if an earlier attempt may have taken effect. */
    let isUnknown = false;
    // Start at a different node each time, so that some requests reach a node that has not yet noticed that it is cut
    // off.
    let node = this.#next++;
    for (let number = 1; ; number++) {
      const endpoint = this.#endpoints[node++ % this.#endpoints.length]!;
      const sdk = { invocationId: operationId, number };
      const end = await attempt(endpoint, operation, input, sdk, ATTEMPT_MS);
      if (end.kind === "ok") return { kind: "ok", response: end.response as ApiResponse };
      if (end.kind === "failed" && end.why.includes(CONDITION_FAILED))
        return { kind: "unmet", item: (end.response as ApiResponse).Item };
      if (end.kind === "failed" && end.why.startsWith("400") && !RETRYABLE.test(end.why))
        throw new Error(`${operation} ${JSON.stringify(input)}: ${end.why}`);
      isUnknown ||= end.kind === "unknown";
      if (performance.now() > deadlineMs) return { kind: isUnknown ? "unknown" : "failed", why: end.why };
      await delay(Math.random() * Math.min(RETRY_MS_MAX, 20 * 2 ** number));
    }
  }

  close(): void {
    // Nothing to close, because requests are independent.
  }
}

export class GrpcClient implements Client {
  readonly protocol = "gRPC";
  readonly #client: CoveyClient;

  constructor(endpoints: readonly string[], access?: Access) {
    this.#client = new CoveyClient({
      endpoints,
      ...(access && { tls: { ca: access.ca }, credentials: access.credentials }),
      requestTimeoutMs: OPERATION_MS,
      attemptTimeoutMs: ATTEMPT_MS,
    });
  }

  async send(operation: string, input: object, operationId?: string): Promise<RequestOutcome> {
    try {
      const options = operationId === undefined ? {} : { operationId };
      const response = await this.#client.raw(operation, input as Record<string, unknown>, options);
      return { kind: "ok", response: response as ApiResponse };
    } catch (error) {
      if (!(error instanceof CoveyError)) throw error;
      const { code, outcome, details } = error;
      if (code === CONDITION_FAILED) return { kind: "unmet", item: details?.["Item"] as Item | undefined };
      if (code === "ValidationException") throw error;
      return { kind: outcome === "unknown" ? "unknown" : "failed", why: code };
    }
  }

  close(): void {
    this.#client.close();
  }
}
