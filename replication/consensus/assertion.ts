import { groupName } from "../../core/errors.js";

/**
 * Signals a broken replication invariant, which only a bug in Covey can cause. Problems that a peer or a damaged disk
 * can cause are ignored, rejected or quarantined instead.
 *
 * Throw it before the bad state is written, and from a plain `if`, so that a passing check does not build a message.
 * The node then stops writing and exits with code 70. Never retry after it.
 */
export class FailedAssertion extends Error {
  override readonly name = "FailedAssertion";

  /** `rule` is the id of a rule in docs/protocol.md. */
  constructor(rule: `R${number}`, problem: string, partition?: number) {
    super(
      `rule ${rule} is broken${partition === undefined ? "" : ` in ${groupName(partition)}`}: ${problem}`,
    );
  }
}
