/**
 * An invariant of replication is broken, which only a bug in Covey can cause. Anything that a peer or a damaged disk can
 * cause is ignored, refused or quarantined instead.
 *
 * Throw it before the bad state is written, from a plain `if`, so that a check that passes builds no message. The node
 * then writes no further turn and exits with code 70. Never retry after it.
 */
export class FailedAssertion extends Error {
  override readonly name = "FailedAssertion";

  /** `rule` is the id of a rule in docs/protocol.md. */
  constructor(rule: `R${number}`, problem: string, partition?: number) {
    super(`rule ${rule} is broken${partition === undefined ? "" : ` in partition ${partition}`}: ${problem}`);
  }
}
