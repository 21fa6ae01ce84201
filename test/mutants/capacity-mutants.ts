/** Mutants of capacity limits. Each reports a write as throttled although it may have taken effect (S21). */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const CAPACITY = "database/capacity/capacity.ts";
const ATTEMPTS = "node/http/sdk-attempts.ts";

const mutant = caughtBy("capacity");

export const CAPACITY_MUTANTS: readonly Mutant[] = [
  mutant(
    "R11",
    "a refused retry counts as a refusal of all earlier attempts",
    patch(ATTEMPTS, '!retry && error.outcome === "none" && isTransient(error)', "true"),
  ),
  mutant(
    "R11",
    "one refused attempt makes every later one the first",
    patch(ATTEMPTS, "!== number - 1", "=== 0"),
  ),
  mutant(
    "S21",
    "a retry beyond the provisioned capacity is throttled",
    patch("core/errors.ts", "return isThrottling(code) ||", 'return code === "ThrottlingException" ||'),
  ),
  mutant(
    "S21",
    "a retried batch returns its throttled writes as unprocessed",
    patch(CAPACITY, "if (isRetriedWrite(batch[0]!.direction, context))", "if (batch.length === 0)"),
  ),
  mutant(
    "S21",
    "a retried statement of a batch is throttled",
    patch(CAPACITY, "? errorForRetriedWrite(error) : error", "? error : error"),
  ),
  mutant(
    "S21",
    "a retried transaction is canceled for lack of capacity",
    patch("database/operations/transactions/admission.ts", "|| isRetriedWrite(first.direction, context)"),
  ),
  mutant(
    "S21",
    "the repeat of a committed transaction is throttled",
    patch(
      "database/transactions/transactions.ts",
      'return record?.kind === "committed";',
      "return record === null;",
    ),
  ),
];
