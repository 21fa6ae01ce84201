import type { StreamRecord } from "../../client/index.js";

export const STREAM_ARN =
  "arn:aws:dynamodb:us-east-1:000000000000:table/Things/stream/2026-11-22T00:00:00.000";

/** Returns the record for log entry `index`, which sets `n` to `index` in item `pk`. */
export function recordOf(
  pk: string,
  index: number,
  more: Partial<StreamRecord["dynamodb"]> = {},
): StreamRecord {
  return {
    eventID: `${pk}-${index}`,
    eventName: "MODIFY",
    eventVersion: "1.1",
    eventSource: "aws:dynamodb",
    awsRegion: "us-east-1",
    dynamodb: {
      approximateCreationDateTime: new Date(Date.UTC(2026, 10, 22, 17, 5)),
      keys: { pk },
      newImage: { pk, n: index },
      sequenceNumber: `1${"0".repeat(10)}${String(index).padStart(15, "0")}000`,
      sizeBytes: 10,
      streamViewType: "NEW_IMAGE",
      ...more,
    },
  };
}

export const NEVER: AbortSignal = new AbortController().signal;
