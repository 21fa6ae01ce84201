import { ROOT_CONTEXT, SpanKind, trace, type Span, type Tracer } from "@opentelemetry/api";
import { describe, expect, it } from "vitest";
import { createLogger } from "../../../node/logging.js";
import { RequestTracer } from "../../../node/tracing/request-tracer.js";
import { ManualClock } from "../../support/manual-clock.js";

const clock = new ManualClock();
const CLIENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

function loggerAt(level: "info" | "debug", lines: string[] = []) {
  return createLogger({ level, node: "n1" }, { write: (line) => void lines.push(line) });
}

describe("a request tracer", () => {
  it("is not created if there is no tracing SDK and the log level is not debug", () => {
    expect(RequestTracer.create("n1", loggerAt("info"), clock)).toBeUndefined();
    expect(RequestTracer.create("n1", loggerAt("debug"), clock)).toBeDefined();
  });

  it("logs each span of a request with the request id, including spans continued on another node", () => {
    const lines: string[] = [];
    const tracer = RequestTracer.create("n1", loggerAt("debug", lines), clock)!;
    const request = tracer.begin("PutItem", "ID1")!;
    const forward = request.begin("forward", { to: "n2" });
    const elsewhere = tracer.continueTrace(forward.text)!.begin("write");
    clock.advance(3);
    elsewhere.end("unknown");
    forward.end();
    const logged = lines.map((line) => JSON.parse(line) as object);
    expect(logged).toMatchObject([
      { requestId: "ID1", part: "write", durationMs: 3, problem: "unknown" },
      { requestId: "ID1", part: "forward", to: "n2", durationMs: 3 },
    ]);
  });

  it("traces only requests that the tracing SDK samples, as children of the client's span", () => {
    const started: { readonly kind: SpanKind | undefined; readonly parent: string | undefined }[] = [];
    const tracer = (isRecording: boolean) =>
      new RequestTracer({ node: "n1", logger: undefined, clock, tracer: sdkTracer(isRecording, started) });
    expect(tracer(false).begin("PutItem", "ID1", CLIENT)).toBeUndefined();
    expect(tracer(true).begin("PutItem", "ID1", CLIENT)!.text).toMatch(
      /^ID1 00-0af7651916cd43dd8448eb211c80319c-/,
    );
    expect(started[1]).toEqual({ kind: SpanKind.SERVER, parent: "b7ad6b7169203331" });
    expect(tracer(true).begin("PutItem", "ID1", "nonsense")).toBeDefined();
    expect(started[2]!.parent).toBeUndefined();
  });
});

/** A minimal stub of a tracing SDK. */
function sdkTracer(
  isRecording: boolean,
  started: { kind: SpanKind | undefined; parent: string | undefined }[],
): Tracer {
  const startSpan: Tracer["startSpan"] = (_name, options, context = ROOT_CONTEXT) => {
    const parent = trace.getSpanContext(context);
    started.push({ kind: options?.kind, parent: parent?.spanId });
    const traceId = parent?.traceId ?? "1".repeat(32);
    const span = {
      isRecording: () => isRecording,
      spanContext: () => ({ traceId, spanId: "2".repeat(16), traceFlags: 1 }),
    };
    return span as unknown as Span;
  };
  return { startSpan } as Tracer;
}
