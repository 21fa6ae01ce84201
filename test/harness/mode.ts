/** `npm run test:long` sets these two variables. `npm test` uses the defaults, so every run tests the same cases. */

/** Whether tests run their long versions. */
export const IS_LONG = process.env["TEST_LONG"] === "1";

/** The seed of every random choice that selects a test case. */
export const SEED = Number(process.env["TEST_SEED"] ?? 1);
