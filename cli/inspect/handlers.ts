/** What the commands in this folder do. They load this module when one of them runs. */
export { doctor } from "./doctor.js";
export { ring } from "./ring.js";
export { top } from "./top.js";
export { showStatus } from "./status.js";
