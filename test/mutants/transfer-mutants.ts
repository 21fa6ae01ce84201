/** Mutants of transfers and of the ids that must differ across restarts. Nearly all of them reproduce past bugs. */
import { caughtBy, patch, type Mutant, type Patch } from "./mutant.js";

const CATCH_UP = "replication/catch-up/catch-up.ts";
const RECEIVER = "replication/catch-up/transfer-receiver.ts";
const SOURCE = "replication/catch-up/transfer-source.ts";

/**
 * Some mutants let two transfers overlap. The checks on each chunk's applied index and first key would reject the
 * overlap and hide the bug, so these patches make both checks compare only chunks of the same transfer. On their own,
 * the patches are harmless.
 */
const CHECKS_PER_TRANSFER: readonly Patch[] = [
  patch(CATCH_UP, "isNext(chunk)", "isNext(chunk, asked)"),
  patch(RECEIVER, "isNext(chunk: TransferChunk)", "isNext(chunk, asked)"),
  {
    file: RECEIVER,
    from: "this.#installing !== undefined && chunk.appliedIndex !== this.#installing.applied.index",
    to: "chunk.appliedIndex !== (asked.index ??= chunk.appliedIndex)",
  },
  {
    file: RECEIVER,
    from: "return !isRepeated(chunk, this.lastKey);",
    to: "if (isRepeated(chunk, asked.lastKey)) return false; asked.lastKey = chunk.rows.at(-1)?.key; return true;",
  },
];

const mutant = caughtBy("transfers");

export const TRANSFER_MUTANTS: readonly Mutant[] = [
  mutant(
    "R18",
    "a transfer times out while its own disk stalls",
    ...CHECKS_PER_TRANSFER,
    patch(CATCH_UP, "asked.atMs = Infinity;"),
  ),
  mutant(
    "R18",
    "a late reply with entries ends a transfer",
    ...CHECKS_PER_TRANSFER,
    patch(CATCH_UP, " || this.#asked.transferId !== undefined"),
  ),
  mutant(
    "R18",
    "a transfer goes on from a second snapshot",
    patch(RECEIVER, "chunk.appliedIndex !== this.#installing.applied.index", "false"),
  ),
  mutant(
    "R18",
    "a chunk of the last transfer is taken as the reply to a request for entries",
    patch(CATCH_UP, "chunk.transferId !== asked.transferId", "chunk.transferId !== this.lastId"),
    patch(CATCH_UP, "this.#context.newTransferId()", "(this.lastId = this.#context.newTransferId())"),
  ),
  mutant(
    "R18",
    "a reopened replica repeats its transfer ids",
    patch(
      CATCH_UP,
      "this.#context.newTransferId()",
      "(this.lastId = (this.lastId ?? this.#context.boot * 2 ** 21) + 1)",
    ),
  ),
  mutant(
    "R11",
    "a transfer skips an operation between two chunks",
    patch(SOURCE, "indexOfLogKey(afterKey) + 1", "indexOfLogKey(afterKey) + 2"),
  ),
  mutant(
    "R11",
    "a second snapshot skips the operations that were trimmed since the first",
    patch(SOURCE, "if (!isOperationsKey(afterKey)) return [];", "return [];"),
  ),
  mutant(
    "R20",
    "a replica fetches entries faster than its disk writes them",
    patch(CATCH_UP, "writer.unsyncedBytes > settings.consensus.windowBytesMax", "false"),
  ),
  mutant(
    "R20",
    "a leader proposes entries faster than its disk writes them",
    patch("replication/partition/write-pipeline.ts", "this.#options.writer.unsyncedBytes", "0"),
  ),
  mutant(
    "R20",
    "a stand-in fetches entries faster than its disk writes them",
    patch("replication/catch-up/stand-ins.ts", "kept.resting = true;"),
  ),
  mutant(
    "R17",
    "a long transfer loses the entries after its snapshot",
    patch(CATCH_UP, "return this.#source.trimLimit;", "return Infinity;"),
  ),
  mutant(
    "R17",
    "a long transfer starts over although its source has the entries",
    patch(CATCH_UP, "this.#snapshotSource() ?? best.peer", "best.peer"),
  ),
  mutant(
    "R17",
    "a long transfer waits forever for its source's entries",
    patch(CATCH_UP, "SOURCE_TIMEOUTS = 3", "SOURCE_TIMEOUTS = Infinity"),
  ),
  mutant(
    "R17",
    "a long transfer lets its source's log grow without limit",
    patch(SOURCE, "if (fits && index", "if (index"),
  ),
  mutant(
    "R38",
    "every start repeats the transfer ids",
    patch("replication/replication-driver.ts", "firstIdOf(boot)", "0"),
  ),
  mutant(
    "R38",
    "every start repeats the numbers of commit questions",
    patch("replication/partition/eventual-reads.ts", "firstIdOf(options.boot)", "0"),
  ),
  mutant(
    "R38",
    "every start repeats the ids of forwarded requests",
    patch("replication/requests/forwarding.ts", "firstIdOf(options.boot)", "0"),
  ),
  mutant(
    "R38",
    "every start that has lost its memory asks the same question",
    patch("replication/partition/voter-state-query.ts", "boot: context.boot", "boot: 0"),
  ),
  mutant(
    "R18",
    "the timeout of a transfer does not grow",
    patch(CATCH_UP, "2 * this.#replyMs", "this.#replyMs"),
  ),
];
