/** Everything that needs the AWS SDK. `commands.ts` loads this module when a data command runs. */
export * as items from "./items.js";
export { withSession } from "./session.js";
export * as tables from "./tables.js";
