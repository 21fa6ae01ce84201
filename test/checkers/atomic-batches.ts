/** Checks that a strong read of all the keys in a batch sees either the whole batch or none of it (R25). */
import { InvariantViolation } from "./violation.js";

export function checkAtomicRead(keys: readonly string[], values: readonly (number | null)[]): void {
  if (new Set(values).size > 1) {
    const seen = keys.map((key, i) => `${key} = ${values[i]}`).join(", ");
    throw new InvariantViolation("atomicity", `a read saw half of a batch: ${seen}`);
  }
}
