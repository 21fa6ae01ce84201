import { expect, it, onTestFinished, vi } from "vitest";
import { ApiError } from "../../toolkit/api.js";
import { followStream, type FollowOptions } from "../../toolkit/follow-stream.js";
import { StreamReader } from "../../toolkit/stream-reader.js";
import { apiOf } from "./stand-in.js";

interface Shard {
  readonly id: string;
  readonly parent?: string;
  /** Those that start with "old" were written long ago. */
  readonly records: string[];
  isClosed?: boolean;
  /** The listing lags, and lacks this shard. */
  isHidden?: boolean;
  /** It has expired. */
  isGone?: boolean;
  /** How many empty pages come before its first record. */
  readonly emptyPages?: number;
}

/** A stream that lists one shard per page and returns one record per request. It is off once all shards are closed. */
function streamOf(shards: Shard[], failures: (ApiError | undefined)[] = []) {
  const find = (id: string | undefined): Shard => shards.find((shard) => shard.id === id)!;
  return apiOf({
    DescribeStream: ({ ExclusiveStartShardId: start }) => {
      const listed = shards.filter(({ isHidden, isGone }) => !isHidden && !isGone);
      const shard = listed[listed.indexOf(find(start)) + 1]!;
      const SequenceNumberRange = { EndingSequenceNumber: shard.isClosed ? "9" : undefined };
      return {
        StreamDescription: {
          StreamStatus: shards.every(({ isClosed }) => isClosed) ? "DISABLED" : "ENABLED",
          Shards: [{ ShardId: shard.id, ParentShardId: shard.parent, SequenceNumberRange }],
          LastEvaluatedShardId: shard === listed.at(-1) ? undefined : shard.id,
        },
      };
    },
    GetShardIterator: ({ ShardId, ShardIteratorType: type, SequenceNumber }) => {
      const { records, emptyPages = 0 } = find(ShardId);
      const next = type === "LATEST" ? records.length : records.indexOf(SequenceNumber!) + 1;
      return { ShardIterator: `${ShardId} ${type === "TRIM_HORIZON" ? -emptyPages : next}` };
    },
    GetRecords: ({ ShardIterator }) => {
      const failure = failures.shift();
      if (failure) throw failure;
      const [id, at] = ShardIterator!.split(" ");
      if (find(id).isGone) throw new ApiError("ResourceNotFoundException", "no such shard", { status: 400 });
      if (Number(at) < 0) return { Records: [], NextShardIterator: `${id} ${Number(at) + 1}` };
      const page = find(id).records.slice(Number(at), Number(at) + 1);
      return {
        Records: page.map((SequenceNumber) => ({
          dynamodb: {
            SequenceNumber,
            ApproximateCreationDateTime: SequenceNumber.startsWith("old") ? 1 : Date.now() / 1_000,
          },
        })),
        NextShardIterator:
          page.length === 0 && find(id).isClosed ? undefined : `${id} ${Number(at) + page.length}`,
      };
    },
  });
}

async function follow(api: ReturnType<typeof apiOf>, options: FollowOptions): Promise<string[]> {
  const seen: string[] = [];
  for await (const records of followStream(api, "arn", { pauseMsMax: 0, ...options }))
    seen.push(...records.map(({ dynamodb }) => dynamodb!.SequenceNumber!));
  return seen;
}

const HOUR_MS = 3_600_000;
const EXPIRED = new ApiError("ExpiredIteratorException", "expired", { status: 400 });

it("the CLI's stream reader reads a parent shard to its end before its child, and returns when the stream is disabled", async () => {
  const shards = [
    { id: "child", parent: "parent", records: ["3"], isClosed: true },
    { id: "parent", parent: "trimmed", records: ["1", "2"], isClosed: true },
  ];
  expect(await follow(streamOf(shards), { fromStart: true })).toEqual(["1", "2", "3"]);
});

it.each([
  ["no iterator expires", []],
  ["an iterator expires before the first record", [EXPIRED]],
  ["an iterator expires after a record", [undefined, EXPIRED]],
])(
  "the CLI's stream reader returns each new record exactly once when a shard closes and its child takes over (%s)",
  async (_when, failures) => {
    const open: Shard = { id: "open", parent: "closed", records: ["old2"] };
    const shards = [{ id: "closed", records: ["old1"], isClosed: true }, open];
    const onReady = (): void => {
      open.records.push("1", "2");
      open.isClosed = true;
      shards.push({ id: "new", parent: "open", records: ["3"], isClosed: true });
    };
    expect(await follow(streamOf(shards, failures), { onReady })).toEqual(["1", "2", "3"]);
  },
);

it("following a stream retries after a connection error only if asked to, and stops when aborted", async () => {
  const reset = new ApiError("ECONNRESET", "reset");
  const shards = [{ id: "a", records: ["1"] }];
  await expect(follow(streamOf(shards, [reset]), {})).rejects.toBe(reset);
  const [stopper, outages] = [new AbortController(), [] as unknown[]];
  const onOutage = (error: unknown): void => {
    if (outages.push(error) === 2) stopper.abort();
  };
  expect(
    await follow(streamOf(shards, [reset]), { fromStart: true, signal: stopper.signal, onOutage }),
  ).toEqual(["1"]);
  expect(outages).toEqual([reset, undefined]);
});

async function readRound(reader: StreamReader): Promise<string[]> {
  const seen: string[] = [];
  for await (const pages of reader.round())
    seen.push(...pages.flat().map(({ dynamodb }) => dynamodb!.SequenceNumber!));
  return seen;
}

it("a stream reader resumes from its checkpoint, which stays at a closed shard until the child shard appears", async () => {
  const shards: Shard[] = [
    { id: "parent", records: ["old1", "old2"], isClosed: true },
    { id: "other", records: [] },
  ];
  let reader = new StreamReader(streamOf(shards), "arn", {
    from: { upToMs: Date.now() - HOUR_MS, positions: {} },
  });
  const resume = async (): Promise<string[]> => {
    reader = new StreamReader(streamOf(shards), "arn", { from: JSON.parse(JSON.stringify(reader.progress)) });
    return await readRound(reader);
  };
  expect([await resume(), await resume()]).toEqual([["old1"], ["old2"]]);
  const { upToMs } = reader.progress;
  expect([await resume(), await resume(), reader.progress.upToMs]).toEqual([[], [], upToMs]);
  shards.push({ id: "child", parent: "parent", records: ["3"] });
  const beforeMs = Date.now();
  expect([await resume(), await resume()]).toEqual([["3"], []]);
  expect(reader.progress.upToMs).toBeGreaterThanOrEqual(beforeMs);
});

it("a stream reader continues past trimmed records only if it had already read them, and throws otherwise", async () => {
  const trimmed = new ApiError("TrimmedDataAccessException", "trimmed", { status: 400 });
  const readerAt = (upToMs: number, timeMs: number): StreamReader =>
    new StreamReader(streamOf([{ id: "a", records: ["2"] }], [trimmed]), "arn", {
      from: { upToMs, positions: { a: { sequenceNumber: "1", timeMs } } },
    });
  const quiet = readerAt(Date.now(), 1);
  expect([await readRound(quiet), await readRound(quiet)]).toEqual([[], ["2"]]);
  await expect(readRound(readerAt(1, 1))).rejects.toBe(trimmed);
  await expect(readRound(readerAt(Date.now(), Date.now()))).rejects.toBe(trimmed);
});

/** Returns a reader of a stream that began an hour ago. */
function readerOf(shards: Shard[], emptyPages?: number): StreamReader {
  const startMs = Date.now() - HOUR_MS;
  const from = { upToMs: startMs, provenMs: startMs, positions: {} };
  return new StreamReader(streamOf(shards), "arn", { from, ...(emptyPages && { emptyPages }) });
}

async function readUntil(reader: StreamReader, isDone: () => boolean): Promise<string[]> {
  const seen: string[] = [];
  do seen.push(...(await readRound(reader)));
  while (!isDone());
  return seen;
}

/** Returns a function that moves the date forward. */
function fakeDate(): (ms: number) => void {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  return (ms) => vi.setSystemTime(Date.now() + ms);
}

it.each([
  ["closed", 1, true],
  ["open", 6, false],
])(
  "a stream reader does not take the empty pages of a shard that is %s for its end",
  async (_state, pages, isClosed) => {
    const shards = [
      { id: "a", records: ["old1"], emptyPages: 5, isClosed },
      ...(isClosed ? [{ id: "b", parent: "a", records: [] }] : []),
    ];
    const [reader, nowMs] = [readerOf(shards, pages), Date.now()];
    expect(await readUntil(reader, () => reader.progress.upToMs >= nowMs)).toEqual(["old1"]);
  },
);

it.each([
  [2, true],
  [23, false],
])(
  "empty pages prove nothing: a stream that ends %i hours later is complete: %s",
  async (hours, isComplete) => {
    const pass = fakeDate();
    const shard: Shard = { id: "a", records: [] };
    const reader = readerOf([shard]);
    await readRound(reader);
    expect(reader.progress.upToMs).toBe(Date.now());
    pass(hours * HOUR_MS);
    shard.isClosed = true;
    await readUntil(reader, () => reader.hasEnded);
    expect(reader.isComplete).toBe(isComplete);
  },
);

it("a quiet stream stays complete for days if its shards end every few hours", async () => {
  const pass = fakeDate();
  const shards: Shard[] = [{ id: "0", records: [] }];
  const reader = readerOf(shards);
  for (let i = 1; i <= 8; i++) {
    await readRound(reader);
    pass(4 * HOUR_MS);
    shards.at(-1)!.isClosed = true;
    shards.push({ id: `${i}`, parent: `${i - 1}`, records: [] });
    await readRound(reader);
  }
  shards.at(-1)!.isClosed = true;
  await readUntil(reader, () => reader.hasEnded);
  expect(reader.isComplete).toBe(true);
});

it("a shard that a listing lacks is neither dropped nor read again", async () => {
  const parent: Shard = { id: "a", records: ["1", "2"], isClosed: true };
  const reader = readerOf([parent, { id: "b", parent: "a", records: ["3", "4"], isClosed: true }]);
  const seen = await readRound(reader);
  parent.isHidden = true;
  await reader.list();
  while (!seen.includes("3")) seen.push(...(await readRound(reader)));
  parent.isHidden = false;
  seen.push(...(await readUntil(reader, () => reader.hasEnded)));
  expect([seen, reader.isComplete]).toEqual([["1", "2", "3", "4"], true]);
});

it("a stream is not complete if a parent was listed only after its child had been read", async () => {
  const parent: Shard = { id: "a", records: ["1"], isClosed: true, isHidden: true };
  const reader = readerOf([parent, { id: "b", parent: "a", records: ["2"], isClosed: true }]);
  await readRound(reader);
  parent.isHidden = false;
  expect(await readUntil(reader, () => reader.hasEnded)).toEqual(["1"]);
  expect(reader.isComplete).toBe(false);
});

it("following a stream from its start goes on if its oldest shard expires meanwhile", async () => {
  const oldest: Shard = { id: "a", records: ["old1"], isClosed: true };
  const api = streamOf([oldest, { id: "b", parent: "a", records: ["2"], isClosed: true }]);
  expect(await follow(api, { fromStart: true, onReady: () => (oldest.isGone = true) })).toEqual(["2"]);
});

it("following a stream fails, and skips nothing in silence, if it has been held for a day", async () => {
  const pass = fakeDate();
  const api = streamOf([{ id: "a", records: [] }], [EXPIRED]);
  await expect(follow(api, { onReady: () => pass(25 * HOUR_MS) })).rejects.toThrow("may have expired");
});

it("following a stream is ready only when the stream has started, and outlasts its throttling", async () => {
  const inner = streamOf(
    [{ id: "a", records: ["1"], isClosed: true }],
    [new ApiError("LimitExceededException", "", { status: 400 })],
  );
  const events: string[] = [];
  const api = {
    call: (name, input) =>
      events.push(name) === 1
        ? Promise.resolve({ StreamDescription: { StreamStatus: "ENABLING" } })
        : inner.call(name, input),
  } as typeof inner;
  const options = { fromStart: true, onReady: () => events.push("ready"), onOutage: () => undefined };
  expect(await follow(api, options)).toEqual(["1"]);
  expect(events.slice(0, 3)).toEqual(["DescribeStream", "DescribeStream", "ready"]);
});
