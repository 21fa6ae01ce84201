/**
 * Request latency and error metrics, by protocol and operation. Each server fetches one recorder per operation at
 * startup, so requests need no lookup.
 *
 * Label cardinality is bounded, because the operation is always one that a server offers and the code is always an
 * `ErrorCode` or ON_DEMAND_MAXIMUM.
 */
import type { Registry } from "prom-client";
import type { CoveyError } from "../../core/errors.js";
import { metricsOf, type Sample } from "./collectors.js";
import { LatencyHistogram } from "./latency-histogram.js";

const DURATION = "covey_request_duration_seconds";

/** The protocol label of other regions' requests. The alerts on clients' requests leave them out. */
export const REGIONS_PROTOCOL = "regions";

const ON_DEMAND_MAXIMUM = "MaxOnDemandThroughputExceeded";

/**
 * Returns the code under which an error is counted. A table's on-demand maximum is a ThrottlingException too, but must
 * not look like an overloaded node to alerts and the controller.
 */
export function countedCodeOf({ code, details }: CoveyError): string {
  return details?.["throttlingReasons"] === undefined ? code : ON_DEMAND_MAXIMUM;
}

export class RequestRecorder {
  readonly protocol: string;
  readonly operation: string;
  readonly latency = new LatencyHistogram();
  readonly errors = new Map<string, number>();

  constructor(protocol: string, operation: string) {
    this.protocol = protocol;
    this.operation = operation;
  }

  /** Records the time from the request's first byte until the response is handed to the socket. */
  observeMs(durationMs: number): void {
    this.latency.observeMs(durationMs);
  }

  countError(code: string): void {
    this.errors.set(code, (this.errors.get(code) ?? 0) + 1);
  }
}

export interface RequestTotals {
  readonly total: number;
  /** Requests refused by a limit of this node. */
  readonly throttled: number;
  /** Requests refused by the capacity of a table or index. */
  readonly overCapacity: number;
  /** Requests that failed through the cluster's fault. */
  readonly errors: number;
  /** All other failed requests. */
  readonly clientErrors: number;
  /** Requests in each bucket of the latency histogram. */
  readonly latencies: readonly number[];
}

export class RequestMetrics {
  readonly #recorders = new Map<string, RequestRecorder>();

  constructor(registry: Registry) {
    const histogram = metricsOf(registry, "histogram");
    histogram(DURATION, "Time from receiving a request's headers to its response.", () =>
      [...this.#recorders.values()].flatMap(({ protocol, operation, latency }) =>
        latency.samples(DURATION, { protocol, operation }),
      ),
    );
    const counter = metricsOf(registry, "counter");
    counter("covey_request_errors_total", "Requests that failed, by error code.", () =>
      [...this.#recorders.values()].flatMap(errorSamples),
    );
  }

  /** Counts only clients' requests. */
  totals(): RequestTotals {
    const totals = { total: 0, throttled: 0, overCapacity: 0, errors: 0, clientErrors: 0 };
    const latencies: number[] = [];
    for (const { protocol, latency, errors } of this.#recorders.values()) {
      if (protocol === REGIONS_PROTOCOL) continue;
      totals.total += latency.count;
      [...latency.counts].forEach((count, bucket) => (latencies[bucket] = (latencies[bucket] ?? 0) + count));
      for (const [code, count] of errors) totals[kindOf(code)] += count;
    }
    return { ...totals, latencies };
  }

  /**
   * Returns the recorder for an operation, creating it on first use. Keep the result instead of calling this per
   * request.
   */
  recorder(protocol: string, operation: string): RequestRecorder {
    const key = `${protocol} ${operation}`;
    let recorder = this.#recorders.get(key);
    if (!recorder) {
      recorder = new RequestRecorder(protocol, operation);
      this.#recorders.set(key, recorder);
    }
    return recorder;
  }
}

function kindOf(code: string): "throttled" | "overCapacity" | "errors" | "clientErrors" {
  if (code === "ThrottlingException") return "throttled";
  if (code === ON_DEMAND_MAXIMUM || code === "ProvisionedThroughputExceededException") return "overCapacity";
  return code === "InternalServerError" || code === "ServiceUnavailable" ? "errors" : "clientErrors";
}

function errorSamples({ protocol, operation, errors }: RequestRecorder): Sample[] {
  return Array.from(errors, ([code, value]) => ({ labels: { protocol, operation, code }, value }));
}
