/** Adapts the Kafka client so that it can be bundled. */
import type { Plugin } from "rolldown";

const NATIVE_CHECKSUM = "loadNativeCRC32C() ?? ";

export function kafkaClient(): Plugin {
  return {
    name: "kafka-client",
    resolveId: {
      // Its main file reads WebAssembly from a file beside it. This variant contains it.
      filter: { id: /^@platformatic\/wasm-utils$/ },
      handler(id, importer) {
        return this.resolve(`${id}/bundled`, importer);
      },
    },
    transform: {
      filter: { id: /@platformatic[/\\]kafka[/\\]/ },
      handler(code, id) {
        // This leaves out what the sink does not use, such as the consumer and the schema registry.
        if (!id.endsWith("crc32c.js")) return { moduleSideEffects: false };
        // The client would look for an optional addon outside the package.
        if (!code.includes(NATIVE_CHECKSUM)) this.error(`${id} no longer contains "${NATIVE_CHECKSUM}"`);
        return { code: code.replace(NATIVE_CHECKSUM, ""), map: null };
      },
    },
  };
}
