import { createContext, Script, type Context } from "node:vm";
import { CoveyError } from "../../core/errors.js";
import { SlowInput } from "../../core/formats/invalid-input.js";
import type { LazyFormats } from "../../database/backup/formats/import-lines.js";

export const LAZY_FORMATS: LazyFormats = {
  within,
  ion: () => import("../../core/formats/ion-line.js"),
  zstd: () => import("../../core/formats/zstd.js"),
};

let runner: { readonly script: Script; readonly context: Context } | undefined;

/** Implements `Within`. A script's timeout is the only way to interrupt synchronous code. */
function within<T>(limitMs: number, work: () => T): T {
  const { script, context } = (runner ??= { script: new Script("work()"), context: createContext() });
  const before = process.cpuUsage();
  context["work"] = work;
  try {
    return script.runInContext(context, { timeout: limitMs }) as T;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
    if (process.cpuUsage(before).user / 1_000 < limitMs / 2)
      throw new CoveyError("ServiceUnavailable", "this node is too busy to decode an import's file");
    throw new SlowInput("Decoding it took too long, so the file is probably damaged");
  } finally {
    context["work"] = undefined;
  }
}
