/** DynamoDB operations that Covey refuses: why, and what to use instead. A test compares them with docs/compatibility.md. */

const NO_KINESIS = "Covey cannot write to Kinesis; use `covey sink kafka` to send a table's changes to Kafka";

const REASONS: ReadonlyMap<string, string> = new Map([
  ["DisableKinesisStreamingDestination", NO_KINESIS],
  ["EnableKinesisStreamingDestination", NO_KINESIS],
  ["UpdateKinesisStreamingDestination", NO_KINESIS],
  [
    "UpdateTableReplicaAutoScaling",
    "capacity is only a limit, which does not scale by itself; use UpdateTable to change it, or to switch to `PAY_PER_REQUEST`",
  ],
]);

/** Returns the message of a refused operation's UnknownOperationException, or undefined for any other name. */
export function refusalMessage(operation: string): string | undefined {
  const reason = REASONS.get(operation);
  return reason && `${operation} is not supported: ${reason}`;
}
