/**
 * Traces requests across nodes. Each part of a request is reported as an OpenTelemetry span, if the process has an
 * OpenTelemetry SDK and the request is sampled, and as a log line if the level is `debug`. If neither is enabled, no
 * tracer is created and tracing costs nothing.
 *
 * Traces propagate between nodes as a W3C `traceparent`, together with the request id that the client received.
 */
import {
  ProxyTracerProvider,
  ROOT_CONTEXT,
  SpanKind,
  SpanStatusCode,
  trace,
  type Context,
  type Span,
  type SpanContext,
  type Tracer,
} from "@opentelemetry/api";
import type { RequestTrace, TraceAttributes, TracePart } from "../../core/request-trace.js";
import type { Clock } from "../../core/clock.js";
import type { Logger } from "../logging.js";

/** W3C Trace Context, section 3.2: version, trace id, parent id, flags. */
const TRACEPARENT = /^00-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})$/;

interface TracerParts {
  /** This node's name. */
  readonly node: string;
  /** Undefined if no OpenTelemetry SDK is registered. */
  readonly tracer: Tracer | undefined;
  /** Undefined if debug logging is off. */
  readonly logger: Logger | undefined;
  readonly clock: Pick<Clock, "monotonicMs">;
}

export class RequestTracer {
  readonly #parts: TracerParts;

  constructor(parts: TracerParts) {
    this.#parts = parts;
  }

  /** Returns undefined if there is neither an SDK nor debug logging. */
  static create(node: string, logger: Logger, clock: Pick<Clock, "monotonicMs">): RequestTracer | undefined {
    const tracer = hasSdk() ? trace.getTracer("covey") : undefined;
    const debug = logger.isLevelEnabled("debug") ? logger : undefined;
    if (tracer === undefined && debug === undefined) return undefined;
    return new RequestTracer({ node, tracer, logger: debug, clock });
  }

  /**
   * Starts tracing a client request. `traceparent` is the client's header, if it sent one. Returns undefined if the
   * request is not traced.
   */
  begin(operation: string, requestId: string, traceparent?: string): TracePart | undefined {
    const parent = contextOf(traceparent) ?? ROOT_CONTEXT;
    const place = new TraceParent(this.#parts, requestId, parent, SpanKind.SERVER);
    const part = place.begin(operation);
    return part.isReported ? part : undefined;
  }

  /** Continues a trace that another node started. */
  readonly continueTrace = (text: string): RequestTrace | undefined => {
    const [requestId = "", traceparent = ""] = text.split(" ");
    return new TraceParent(this.#parts, requestId, contextOf(traceparent), SpanKind.SERVER);
  };
}

/** A parent in a trace, under which child spans can be started. */
class TraceParent implements RequestTrace {
  readonly #parts: TracerParts;
  readonly #requestId: string;
  /** The parent's OpenTelemetry context. If undefined, no child spans are created. */
  readonly #context: Context | undefined;
  readonly #kind: SpanKind;

  constructor(parts: TracerParts, requestId: string, context: Context | undefined, kind: SpanKind) {
    this.#parts = parts;
    this.#requestId = requestId;
    this.#context = context;
    this.#kind = kind;
  }

  begin(name: string, attributes: TraceAttributes = {}): Part {
    const { node, tracer } = this.#parts;
    const kind = name === "forward" ? SpanKind.CLIENT : this.#kind;
    const span =
      this.#context &&
      tracer?.startSpan(
        name,
        { kind, attributes: prefixed({ node, request_id: this.#requestId, ...attributes }) },
        this.#context,
      );
    return new Part(this.#parts, this.#requestId, { name, attributes, span });
  }

  get text(): string {
    const parent = this.#context && trace.getSpanContext(this.#context);
    return `${this.#requestId} ${parent === undefined ? "" : traceparentOf(parent)}`;
  }
}

class Part extends TraceParent implements TracePart {
  readonly #parts: TracerParts;
  readonly #line: object;
  readonly #span: Span | undefined;
  readonly #startMs: number;

  constructor(
    parts: TracerParts,
    requestId: string,
    part: { readonly name: string; readonly attributes: TraceAttributes; readonly span: Span | undefined },
  ) {
    const span = part.span?.isRecording() === true ? part.span : undefined;
    super(parts, requestId, span && trace.setSpan(ROOT_CONTEXT, span), SpanKind.INTERNAL);
    this.#parts = parts;
    this.#line = { requestId, part: part.name, ...part.attributes };
    this.#span = span;
    this.#startMs = parts.clock.monotonicMs();
  }

  get isReported(): boolean {
    return this.#span !== undefined || this.#parts.logger !== undefined;
  }

  end(problem?: string): void {
    if (problem !== undefined) this.#span?.setStatus({ code: SpanStatusCode.ERROR, message: problem });
    this.#span?.end();
    const { logger, clock } = this.#parts;
    if (logger === undefined) return;
    const durationMs = Math.round((clock.monotonicMs() - this.#startMs) * 1_000) / 1_000;
    logger.debug({ ...this.#line, durationMs, ...(problem && { problem }) }, "request traced");
  }
}

/**
 * Returns true if an OpenTelemetry SDK is registered. Until one is, the API returns a proxy without a delegate. An SDK
 * loaded with `--import` registers before the node starts.
 */
function hasSdk(): boolean {
  const provider = trace.getTracerProvider();
  return !(provider instanceof ProxyTracerProvider) || provider.getDelegateTracer("covey") !== undefined;
}

function contextOf(traceparent: string | undefined): Context | undefined {
  const [, traceId, spanId, flags] = TRACEPARENT.exec(traceparent ?? "") ?? [];
  if (traceId === undefined || spanId === undefined) return undefined;
  return trace.setSpanContext(ROOT_CONTEXT, {
    traceId,
    spanId,
    traceFlags: parseInt(flags!, 16),
    isRemote: true,
  });
}

function traceparentOf({ traceId, spanId, traceFlags }: SpanContext): string {
  return `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, "0")}`;
}

function prefixed(attributes: TraceAttributes): TraceAttributes {
  return Object.fromEntries(Object.entries(attributes).map(([name, value]) => [`covey.${name}`, value]));
}
