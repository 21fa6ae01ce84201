import { expect, it } from "vitest";
import { CoveyError, type FollowStreamInput } from "../../../client/index.js";
import { ShardReader } from "../../../client/consumer/shard-reader.js";
import { SystemClock } from "../../../core/system.js";

it("resumes at the oldest remaining record when the records after its checkpoint were trimmed", async () => {
  const inputs: FollowStreamInput[] = [];
  const errors: unknown[] = [];
  const reader = new ShardReader({
    client: {
      async *followStream(input) {
        inputs.push(input);
        if (inputs.length === 1) throw new CoveyError("TrimmedDataAccessException", "too late");
        yield { shardId: "s", records: [], position: "new", isClosed: false };
        await new Promise((resolve) => input.signal!.addEventListener("abort", resolve));
      },
    },
    clock: new SystemClock(),
    streamArn: "arn",
    shardId: "s",
    checkpoint: "old",
    fromLatest: true,
    handle: () => undefined,
    onError: (error) => errors.push(error),
  });
  // The reader keeps the old checkpoint until it has a new one. Without a checkpoint, it would start from the latest
  // record and skip the earlier ones.
  expect(reader.checkpoint).toBe("old");
  await expect.poll(() => reader.checkpoint).toBe("new");
  await reader.stop();
  expect(inputs).toMatchObject([
    { positions: { s: "old" }, fromLatest: true },
    { positions: {}, fromLatest: false },
  ]);
  expect(errors).toHaveLength(1);
});
