/** `npm run test:long` sets these two variables. `npm test` uses the defaults, so every run tests the same cases. */

/** Whether tests run their long versions. */
export const IS_LONG = process.env["TEST_LONG"] === "1";

/** Seed for all random choices of test cases. */
export const SEED = Number(process.env["TEST_SEED"] ?? 1);
