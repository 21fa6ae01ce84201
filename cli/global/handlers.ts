/** `commands.ts` loads this module when one of its commands runs. */
export { conflicts, verify } from "./items.js";
export { link, list, unlink } from "./regions.js";
export { freeze, remove, resync, status, thaw, wait } from "./tables.js";
