/** Runs before every test file. */
import fc from "fast-check";
import { SEED } from "./mode.js";

fc.configureGlobal({ seed: SEED });
