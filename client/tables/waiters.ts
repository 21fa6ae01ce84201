/** Polls until a table, an index or a job such as an export has the wanted status. */
import { backoffMs } from "../../core/async/backoff.js";
import { forwardAbort } from "../../core/async/forward-abort.js";
import { TIMER_MS_MAX, type Clock } from "../../core/clock.js";
import { CoveyError } from "../../core/errors.js";
import { pause } from "../../core/async/pause.js";
import { untilAborted } from "../../core/async/until-aborted.js";
import { WaiterFailedError, WaiterTimeoutError } from "../errors.js";
import type { TableDescription } from "../requests.js";
import type { TableClient } from "./table-client.js";

const POLL_BACKOFF = { minMs: 25, maxMs: 1_000 };
const JOB_SUCCESSES = /^(AVAILABLE|ACTIVE|UPDATING|COMPLETED)$/;
const JOB_FAILURES = /^(DELETING|DELETED|FAILED|CANCELLED)$/;

export interface WaiterOptions {
  /** How long to wait in total. Default 60,000. Use `Infinity` for no limit. */
  readonly timeoutMs?: number;
  /** Stops waiting. The waiter rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

interface Wanted {
  readonly tableName: string;
  /** The table or index, for error messages. */
  readonly subject: string;
  /** Returns the subject's status, or `undefined` if it does not exist. */
  readonly statusOf: (table: TableDescription) => string | undefined;
  /** Use `undefined` to wait until the subject does not exist. */
  readonly statuses: readonly (string | undefined)[];
}

export function tableStatus(tableName: string, ...statuses: Wanted["statuses"]): Wanted {
  return { tableName, subject: `table ${tableName}`, statusOf: (table) => table.tableStatus, statuses };
}

export function indexActive(tableName: string, indexName: string): Wanted {
  return {
    tableName,
    subject: `global or vector index ${indexName} of table ${tableName}`,
    statusOf: ({ globalSecondaryIndexes = [], vectorIndexes = [] }) =>
      [...globalSecondaryIndexes, ...vectorIndexes].find((one) => one.indexName === indexName)?.indexStatus,
    statuses: ["ACTIVE"],
  };
}

/** Resolves to the table's last description, or to `undefined` if the table does not exist. */
export async function waitFor(
  client: Pick<TableClient, "describeTable">,
  clock: Clock,
  { tableName, subject, statusOf, statuses }: Wanted,
  options?: WaiterOptions,
): Promise<TableDescription | undefined> {
  let table: TableDescription | undefined;
  const check = async (signal: AbortSignal): Promise<string | undefined> => {
    table = await client
      .describeTable({ tableName }, { signal })
      .then((response) => response.table, undefinedIfMissing);
    const status = table && statusOf(table);
    if (statuses.includes(status)) return undefined;
    return status === undefined ? "it does not exist" : `it is ${status}`;
  };
  await poll(clock, { subject, check, table: () => table }, options);
  return table;
}

interface Job<Output> {
  readonly subject: string;
  readonly describe: (signal: AbortSignal) => Promise<Output>;
  readonly stateOf: (output: Output) => {
    readonly status: string;
    readonly failureCode?: string;
    readonly failureMessage?: string;
  };
}

/** Resolves to the description of a backup, restore, export or import once it has succeeded. */
export async function waitForJob<Output>(
  clock: Clock,
  options: WaiterOptions | undefined,
  { subject, describe, stateOf }: Job<Output>,
): Promise<Output> {
  let output!: Output;
  const check = async (signal: AbortSignal): Promise<string | undefined> => {
    output = await describe(signal);
    const { status, failureCode, failureMessage } = stateOf(output);
    if (JOB_FAILURES.test(status))
      throw new WaiterFailedError(
        `${subject} is ${status}${failureMessage ? `: ${failureMessage}` : ""}`,
        failureCode,
      );
    return JOB_SUCCESSES.test(status) ? undefined : `it is ${status}`;
  };
  await poll(clock, { subject, check }, options);
  return output;
}

interface Poll {
  readonly subject: string;
  /** Resolves to the subject's state in words, or to undefined if the wait is over. */
  readonly check: (signal: AbortSignal) => Promise<string | undefined>;
  readonly table?: () => TableDescription | undefined;
}

async function poll(
  clock: Clock,
  { subject, check, table }: Poll,
  { timeoutMs = 60_000, signal: callerSignal }: WaiterOptions = {},
): Promise<void> {
  if (!(timeoutMs > 0)) throw new RangeError(`timeoutMs must be positive, not ${timeoutMs}`);
  let state: string | undefined = "the cluster did not respond";
  const ended = new AbortController();
  const expire = (): void =>
    ended.abort(new WaiterTimeoutError(`waited ${timeoutMs} ms for ${subject}: ${state}`, table?.()));
  const cancel = timeoutMs > TIMER_MS_MAX ? undefined : clock.after(timeoutMs, expire);
  const stopForwarding = forwardAbort(callerSignal, ended);
  const { signal } = ended;
  try {
    for (let retries = 0; ; retries++) {
      state = await untilAborted(check(signal), signal);
      if (state === undefined) return;
      await pause(clock, backoffMs(POLL_BACKOFF, retries), signal);
    }
  } finally {
    cancel?.();
    stopForwarding();
  }
}

function undefinedIfMissing(error: unknown): undefined {
  if (error instanceof CoveyError && error.code === "ResourceNotFoundException") return undefined;
  throw error;
}
