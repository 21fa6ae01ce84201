import { CoveyError } from "../../../core/errors.js";
import { ObjectStoreError } from "../../../core/object-store.js";
import type { RequestContext } from "../../database.js";
import type { Services } from "../operation.js";

/** For a request without a deadline. */
const WAIT_MS = 10_000;
const UNUSABLE = 'The object store cannot be used now. An operator can find the reason with "covey status"';

/**
 * Runs a step that uses the object store. Its signal is aborted halfway to the request's deadline, which leaves time for
 * the rest of the request. A tenant is not told why the store has failed, because that names paths, addresses and nodes.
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
    if (error instanceof ObjectStoreError) throw new ObjectStoreError(error.reason, UNUSABLE);
    const isUnusable = error instanceof CoveyError && error.code === "ContinuousBackupsUnavailableException";
    throw isUnusable ? new CoveyError(error.code, UNUSABLE) : error;
  } finally {
    cancel();
  }
}
