/**
 * Bundles the built program into a few files. The tests start hundreds of nodes, and most of the startup time goes to
 * resolving and reading modules. `start.test.ts` and the Kubernetes tests use the unbundled build, as shipped.
 */
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "rolldown";
import { REPOSITORY } from "../support/local-nodes.js";

/** Bundles the program and returns the path to use instead of `dist/node/main.js`. */
export async function bundle(): Promise<string> {
  const directory = join(REPOSITORY, "dist", "bundle");
  await build({
    input: join(REPOSITORY, "dist", "node", "main.js"),
    platform: "node",
    // Do not bundle native addons, or the OpenTelemetry API, which the node must share with a preloaded tracing SDK.
    external: ["rocksdb-native", "sodium-native", "@opentelemetry/api"],
    plugins: [{ name: "keep-locations", transform: { filter: { code: "import.meta." }, handler: located } }],
    output: { dir: directory, comments: false },
  });
  return join(directory, "main.js");
}

/** Pins `import.meta` to the module's original location, so that relative paths still resolve. */
function located(code: string, path: string): string {
  return code
    .replaceAll("import.meta.url", JSON.stringify(pathToFileURL(path).href))
    .replaceAll("import.meta.dirname", JSON.stringify(dirname(path)));
}
