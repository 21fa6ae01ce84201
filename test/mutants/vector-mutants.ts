/**
 * Mutants of the rules for vector indexes. Time does not pass while the simulator computes, and its checks see only results. So the
 * mutants that cost time or memory are caught by the tests in known-tests.json.
 */
import { caughtBy, patch, type Mutant } from "./mutant.js";

const ROWS = "database/replica/global-indexes.ts";
const QUANTIZER = "database/vectors/quantizer.ts";
const GROUP = "database/vectors/group.ts";
const CACHE = "database/vectors/vector-cache.ts";
const SHARES = "database/vectors/memory-shares.ts";
const READ = "database/vectors/candidates-read.ts";
const SEARCH = "database/vectors/search.ts";
const OPERATION = "database/operations/items/search-vectors.ts";
const LOADER = "database/jobs/vector-loader.ts";

const mutant = caughtBy("vectors");

export const VECTOR_MUTANTS: readonly Mutant[] = [
  mutant(
    "V1",
    "a backfill indexes vectors of the wrong size",
    patch(ROWS, "list?.length !== dimensions", "list === undefined"),
  ),
  mutant(
    "V2",
    "the partition key alone places a vector",
    patch(ROWS, "Buffer.concat([partitionKey, sortKey])", "partitionKey"),
  ),
  mutant("V3", "codes are not centered", patch(QUANTIZER, "column.sort()[sample.length >>> 1]!", "0")),
  mutant(
    "V3",
    "a group keeps its center after its vectors have moved",
    patch(LOADER, "vectors.checkCenter(group, source)", "undefined"),
  ),
  mutant(
    "V3",
    "a zero vector is normalized like any other",
    patch(QUANTIZER, "return norm === 0 ? 0 : 1 / norm;", "return 1 / norm;"),
  ),
  mutant(
    "V4",
    "a search does not wait for changed rows",
    patch(READ, "const { lastChange } = group;", "const lastChange = 0;"),
  ),
  mutant(
    "V4",
    "a group ignores writes while it loads",
    patch(GROUP, 'reached("a vector changes while its group is loaded")', "return"),
  ),
  mutant(
    "V4",
    "a group survives the deletion of its rows",
    patch(CACHE, "this.#dropRange(family, key, end)", "continue"),
  ),
  mutant(
    "V4",
    "a group keeps the vectors that a split has taken away",
    patch(CACHE, "group.range.depth === view.range.depth", "true"),
    patch(LOADER, "view?.range.depth !== range.depth", "view === undefined"),
  ),
  mutant(
    "V5",
    "the condition applies only after the scan",
    patch(READ, "clauses.condition !== undefined", "false"),
  ),
  mutant(
    "V6",
    "estimates are taken for bounds",
    patch(QUANTIZER, "STANDARD_ERRORS = 4", "STANDARD_ERRORS = 0"),
  ),
  mutant(
    "V6",
    "codes are rounded without dither",
    patch(QUANTIZER, "ditherOf(0xc0de)", "ditherOf(0).fill(0)"),
  ),
  mutant(
    "V6",
    "queries are rounded without dither",
    patch(QUANTIZER, "ditherOf(0xf1d0)", "ditherOf(0).fill(0)"),
  ),
  mutant(
    "V6",
    "a search does not subtract the dither",
    patch(QUANTIZER, "(sum - this.#ditherProduct)", "sum"),
  ),
  mutant("V6", "bounds ignore the query's rounding", patch(QUANTIZER, "STANDARD_ERRORS / 2", "0")),
  mutant(
    "V6",
    "a partition is never asked for more candidates",
    patch(SEARCH, "!this.#mayWin(remainder)", "true"),
  ),
  mutant(
    "V7",
    "a search stops as soon as it has enough results",
    patch(
      SEARCH,
      "!this.#mayWin(this.#pending[0]?.next)",
      "this.#pending.length === 0 || this.neighbors.length === topK",
    ),
  ),
  mutant(
    "V7",
    "the condition is not checked on the row",
    patch(SEARCH, "!evaluateCondition(condition, row.item)", "false"),
  ),
  mutant(
    "V8",
    "a search goes on without a partition",
    patch(SEARCH, "this.#ask(partition, count)", "this.#ask(partition, count).catch(() => {})"),
  ),
  mutant("V9", "a scan of codes never pauses", patch(READ, "while (slice.isUsedUp)", "while (false)")),
  mutant(
    "V9",
    "a scan goes on with the query of another",
    patch("database/vectors/code-table.ts", " || memory.queryOwner !== bounds"),
  ),
  mutant(
    "V10",
    "groups grow beyond the memory limit",
    patch(CACHE, "this.usedBytes + moreBytes > limitBytes", "false"),
  ),
  mutant("V10", "a search evicts groups that are in use", patch(CACHE, "isIdle(oldest!)", "true")),
  mutant(
    "V10",
    "a principal keeps all the memory that it searches",
    patch(SHARES, "return isFair ?", "return false ?"),
  ),
  mutant(
    "V10",
    "a principal takes memory from one that holds less",
    patch(SHARES, "share.bytes > largest.bytes", "share !== own"),
    patch(SHARES, "return isFair ?", "return largest !== own ?"),
  ),
  mutant(
    "V11",
    "an index is loaded only when it is searched",
    patch(LOADER, "partition.length === 0", "false"),
  ),
  mutant("V11", "a search waits for a whole load", patch(READ, "!this.#request.mayRedirect", "true")),
  mutant(
    "V12",
    "any replica serves the search of a synchronous index",
    patch(OPERATION, "pageReadOptions({}, source,", "pageReadOptions({}, { table },"),
  ),
  mutant("V13", "admission does not count scanned codes", patch(SEARCH, "work.readBytes += workBytes;")),
  mutant(
    "V14",
    "a search is authorized on the table's ARN",
    patch(OPERATION, "targetOf(services, TableName, IndexName)", "targetOf(services, TableName)"),
  ),
  mutant(
    "V15",
    "a backup with a vector index has the old format",
    patch("database/backup/records/manifests.ts", "ObjectFormat.withVectorIndexes", "ObjectFormat.first"),
  ),
];
