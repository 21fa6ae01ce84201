/** Mutants of transfers and of the ids that must differ across restarts. Nearly all of them reproduce past bugs. */
import type { Mutant, Patch } from "./mutant.js";

const CATCH_UP = "replication/catch-up/catch-up.ts";

/**
 * Some mutants let two transfers overlap. The checks on each chunk's applied index and first key would reject the
 * overlap and hide the bug, so these patches make both checks compare only chunks of the same transfer. On their own,
 * the patches are harmless.
 */
const CHECKS_PER_TRANSFER: readonly Patch[] = [
  {
    file: CATCH_UP,
    from: "this.#installing !== undefined && chunk.appliedIndex !== this.#installing.applied.index",
    to: "chunk.appliedIndex !== (asked.index ??= chunk.appliedIndex)",
  },
  {
    file: CATCH_UP,
    from: "if (isRepeated(chunk, this.#installing?.lastKey)) return;",
    to: "if (isRepeated(chunk, asked.lastKey)) return; asked.lastKey = chunk.rows.at(-1)?.key;",
  },
];

function mutant(rule: string, name: string, ...patches: Patch[]): Mutant {
  return { name, rule, patches, foundBy: "transfers" };
}

export const TRANSFER_MUTANTS: readonly Mutant[] = [
  mutant("R18", "a transfer times out while its own disk stalls", ...CHECKS_PER_TRANSFER, {
    file: CATCH_UP,
    from: "asked.atMs = Infinity;",
    to: "",
  }),
  mutant("R18", "a late reply with entries ends a transfer", ...CHECKS_PER_TRANSFER, {
    file: CATCH_UP,
    from: " || this.#asked.transferId !== undefined",
    to: "",
  }),
  mutant("R18", "a transfer goes on from a second snapshot", {
    file: CATCH_UP,
    from: "chunk.appliedIndex !== this.#installing.applied.index",
    to: "false",
  }),
  mutant(
    "R18",
    "a chunk of the last transfer is taken as the reply to a request for entries",
    { file: CATCH_UP, from: "chunk.transferId !== asked.transferId", to: "chunk.transferId !== this.lastId" },
    {
      file: CATCH_UP,
      from: "this.#context.newTransferId()",
      to: "(this.lastId = this.#context.newTransferId())",
    },
  ),
  mutant("R18", "a reopened replica repeats its transfer ids", {
    file: CATCH_UP,
    from: "this.#context.newTransferId()",
    to: "(this.lastId = (this.lastId ?? this.#context.boot * 2 ** 21) + 1)",
  }),
  mutant("R11", "a transfer skips an operation between two chunks", {
    file: "replication/catch-up/transfer-source.ts",
    from: "indexOfLogKey(afterKey) + 1",
    to: "indexOfLogKey(afterKey) + 2",
  }),
  {
    ...mutant("R11", "a second snapshot skips the operations that were trimmed since the first", {
      file: "replication/catch-up/transfer-source.ts",
      from: "if (!isOperationsKey(afterKey)) return [];",
      to: "return [];",
    }),
    seed: 100_187,
  },
  mutant("R38", "every start repeats the transfer ids", {
    file: "replication/replication-driver.ts",
    from: "firstIdOf(boot)",
    to: "0",
  }),
  mutant("R38", "every start repeats the numbers of commit questions", {
    file: "replication/partition/current-reads.ts",
    from: "firstIdOf(options.boot)",
    to: "0",
  }),
  mutant("R38", "every start repeats the ids of forwarded requests", {
    file: "replication/requests/forwarding.ts",
    from: "firstIdOf(options.boot)",
    to: "0",
  }),
  mutant("R38", "every start that has lost its memory asks the same question", {
    file: "replication/partition/voter-state-query.ts",
    from: "boot: context.boot",
    to: "boot: 0",
  }),
];
