import { CoveyError } from "../../../core/errors.js";
import { STORE_UNUSABLE } from "../../backup/store/store-errors.js";
import type { RequestContext } from "../../database.js";
import type { Services } from "../operation.js";

/** For a request without a deadline. */
const WAIT_MS = 10_000;

/**
 * Runs a step that uses the object store. Its signal is aborted halfway to the request's deadline, which leaves time for
 * the rest of the request. A tenant is not told why backups are unavailable, because that names nodes and secrets.
 */
export async function beforeDeadline<T>(
  { deadlineMs, tenant }: RequestContext,
  { clock }: Services,
  step: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const waitMs = deadlineMs === undefined ? WAIT_MS : Math.max(0, deadlineMs - clock.monotonicMs()) / 2;
  const cancel = clock.after(waitMs, () => controller.abort());
  try {
    return await step(controller.signal);
  } catch (error) {
    if (tenant === undefined) throw error;
    const isUnusable = error instanceof CoveyError && error.code === "ContinuousBackupsUnavailableException";
    throw isUnusable ? new CoveyError(error.code, STORE_UNUSABLE) : error;
  } finally {
    cancel();
  }
}
