/** What the commands in this folder do. They load this module when one of them runs. */
export * as keys from "./keys.js";
export { checkPolicy } from "./policy-check.js";
export * as secret from "./secret.js";
