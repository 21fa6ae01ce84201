/**
 * Sends a node's traces to an OpenTelemetry collector. Preload this file when starting the node:
 *
 *     NODE_OPTIONS="--import ./dist/examples/tracing.js" OTEL_SERVICE_NAME=covey covey start …
 *
 * `docs/tracing.md` lists the supported environment variables.
 */
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-http";
import { defaultResource, detectResources, envDetector, hostDetector } from "@opentelemetry/resources";
import { BatchSpanProcessor, NodeTracerProvider } from "@opentelemetry/sdk-trace-node";

new NodeTracerProvider({
  resource: defaultResource().merge(detectResources({ detectors: [envDetector, hostDetector] })),
  spanProcessors: [new BatchSpanProcessor(new OTLPTraceExporter())],
}).register();
