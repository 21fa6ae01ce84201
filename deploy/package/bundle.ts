/** Bundles the `covey` program. */
import { chmod, rm } from "node:fs/promises";
import { join } from "node:path";
import { build, type Plugin } from "rolldown";

export interface BundleOptions {
  /** The root of the repository. */
  readonly root: string;
  /** The output directory, which is emptied first. */
  readonly directory: string;
  /** Plugins that run before the bundler reads a file. Tests use them to replace sources. */
  readonly plugins?: readonly Plugin[];
}

/** Writes `covey.cjs` and the files that it loads. Rejects on any warning of the bundler. */
export async function bundle({ root, directory, plugins = [] }: BundleOptions): Promise<void> {
  await rm(directory, { recursive: true, force: true });
  await build({
    cwd: root,
    input: { covey: "node/main.ts" },
    platform: "node",
    // The node must share the OpenTelemetry API with the SDK that its user preloads.
    external: ["rocksdb-native", "sodium-native", "@opentelemetry/api"],
    plugins: [...plugins],
    onLog: (level, log, handle) => handle(level === "warn" ? "error" : level, log),
    output: {
      dir: directory,
      format: "cjs",
      strict: true,
      entryFileNames: "[name].cjs",
      chunkFileNames: "chunks/[name].cjs",
      comments: false,
      sourcemap: true,
      sourcemapExcludeSources: true,
    },
  });
  await chmod(join(directory, "covey.cjs"), 0o755);
}
