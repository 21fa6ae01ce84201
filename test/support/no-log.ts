import type { JobContext } from "../../database/jobs/runner/job.js";

/** A logger for jobs that discards everything. */
export const NO_LOG: JobContext["logger"] = { warn: () => undefined, error: () => undefined };
