/**
 * What the commands for a running cluster do. Their definitions load this module with `import()` when one of them runs,
 * so that `covey --help` and `covey start` do not pay for it.
 */
export { AdminClient } from "../admin/admin-client.js";
export { printPage } from "../admin/page.js";
export { control } from "../controller/main-loop.js";
export { Connection } from "../connection.js";
export { showConsoleLink } from "./console-link.js";
export { drain, undrain } from "./drain.js";
export * as keys from "../security/keys.js";
export { changeMembers } from "./member-change.js";
export { checkPolicy } from "../security/policy-check.js";
export * as provision from "../provision/jobs.js";
export * as secret from "../security/secret.js";
export { finishUpgrade, showUpgrade } from "./upgrade.js";
export { findLocalAdmin } from "../admin/local-admin.js";
