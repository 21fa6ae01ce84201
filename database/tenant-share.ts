/**
 * Limits what one user or role holds of a quota of the whole cluster (W14). It may hold twice what is left free: two thirds while it
 * is alone. Unlike a fixed share, this also leaves room after several of them have taken all they can.
 */
import { CoveyError } from "../core/errors.js";

/** Throws LimitExceededException if a user or role may take no more. `what` names the unit, such as "tables". */
export function requireShare(what: string, { held, free }: { held: number; free: number }): void {
  if (held < 2 * free) return;
  throw new CoveyError(
    "LimitExceededException",
    `Subscriber limit exceeded: One user or role can have at most twice as many ${what} as are still free`,
  );
}
