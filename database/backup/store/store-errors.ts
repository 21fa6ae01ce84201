/** The store's errors name its address or its paths. The log and the admin API show them, but no operation does. */
import { CoveyError } from "../../../core/errors.js";
import { ObjectStoreError } from "../../../core/object-store.js";

export const STORE_UNUSABLE =
  'The object store cannot be used now. An operator can find the reason with "covey status"';

/** Refuses a request because this node, or the named `nodes`, cannot use the store (B18). */
export class StoreUnusable extends CoveyError {
  readonly summary: string;

  constructor(problem: string, nodes: readonly string[] = []) {
    const summary = `${nodes.join(", ") || "this node"} cannot use the object store`;
    super("ContinuousBackupsUnavailableException", `${summary}: ${problem}`);
    this.summary = summary;
  }
}

/** Returns the error that an operation reports instead of `error`. Unless the caller is a tenant, the reason is logged. */
export function withoutStoreAddress(
  error: unknown,
  tenant: string | undefined,
  logger: { warn(fields: object, message: string): void },
): unknown {
  if (!(error instanceof ObjectStoreError || error instanceof StoreUnusable)) return error;
  if (tenant !== undefined) return new CoveyError(error.code, STORE_UNUSABLE);
  // Before the first backup, "covey status" knows of no problem.
  logger.warn({ reason: error.message }, "a request failed, because the object store cannot be used");
  const summary = error instanceof StoreUnusable ? error.summary : "this node cannot use the object store";
  return new CoveyError(error.code, `${summary}. The log of the node that got the request has the reason`);
}
