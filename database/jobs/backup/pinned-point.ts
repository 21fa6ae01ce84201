import { reached } from "../../../core/reached.js";
import type { Point } from "../../backup/objects/point.js";
import type { Archives } from "../../backup/records/archives.js";
import type { BulkRun } from "../bulk/bulk-job-driver.js";
import { JobFailed } from "../bulk/job-failure.js";

const POLL_MS = 200;

/**
 * Waits until the archive has a job's pinned point. Throws JobFailed if the archive ends first (B13). `showProgress` must
 * change the job's record every few seconds, and so throws if the job was canceled or taken over.
 */
export async function pinnedPoint<State>(
  archives: Archives,
  pin: string,
  run: BulkRun<State>,
  showProgress: () => Promise<void>,
): Promise<Point> {
  for (;;) {
    const point = archives.pointOf(pin);
    if (point === "lost")
      throw new JobFailed("PointLost", "The table's archive ended before it had the point in time");
    if (point !== "pending") return point;
    reached("a job waits for its point");
    await run.pause(POLL_MS);
    // Waiting for the store cannot crash a node, so takeovers during the wait do not count against the job.
    if (run.job.takeovers !== undefined) await run.save({ takeovers: undefined });
    await showProgress();
  }
}
