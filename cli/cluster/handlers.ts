/**
 * What the commands for a running cluster do. Their definitions load this module with `import()` when one of them runs,
 * so that `covey --help` and `covey start` do not pay for it.
 */
export { printPage } from "../admin/page.js";
export { pauseBalancing, resumeBalancing, showBalancing } from "./balancing.js";
export { showConsoleLink } from "./console-link.js";
export { drain, undrain } from "./drain.js";
export { changeMembers } from "./member-change.js";
export { split } from "./split.js";
export { finishUpgrade, showUpgrade } from "./upgrade.js";
