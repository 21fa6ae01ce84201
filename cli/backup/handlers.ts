/** What `commands.ts` loads when a backup command runs. */
export { withSession } from "../data/session.js";
export { adoptStore } from "./adopt-store.js";
export * as backups from "./backups.js";
export { cancelJob, listJobs } from "./jobs.js";
export { restoreCluster } from "./restore-cluster.js";
export { restoreTable } from "./restore-table.js";
export { verify } from "./verify.js";
export { skipLast } from "./skip-last.js";
