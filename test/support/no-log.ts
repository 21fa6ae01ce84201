import type { JobContext } from "../../database/jobs/runner/job.js";

/** A logger for jobs that discards everything. */
export const NO_LOG: JobContext["logger"] = {
  info: () => undefined,
  warn: () => undefined,
  error: () => undefined,
};
