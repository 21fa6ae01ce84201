/** A DynamoDB endpoint that someone else runs. The benchmark touches only a table of its own there. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { TransientError, withCalls } from "../load/http-table.js";
import { createTableInput } from "../load/items.js";
import type { Access } from "../load/load.js";
import { UsageError } from "../options.js";
import { readStat } from "../profile/thread-times.js";
import type { Rival } from "./contest.js";

const POLL_MS = 200;
const POLLS_MAX = 600;

/** Creates a table that `stop` deletes. Rejects with UsageError if the URL is bad or there are no credentials. */
export async function openEndpoint(
  text: string,
  processIds: readonly number[],
  environment: NodeJS.ProcessEnv,
): Promise<Rival> {
  if (!/^https?:\/\/[\w.-]+(:\d+)?\/?$/.test(text))
    throw new UsageError(`--endpoint: "${text}" is not http://HOST[:PORT] or https://HOST[:PORT]`);
  const url = new URL(text);
  const usesTls = url.protocol === "https:";
  const access = accessOf(usesTls, environment);
  const table = `covey-bench-${randomUUID()}`;
  const server: Rival = {
    name: url.host,
    httpAddresses: [`${url.hostname}:${url.port || (usesTls ? 443 : 80)}`],
    grpcAddresses: [],
    access: () => Promise.resolve(access),
    cpuMicroseconds: () => Promise.resolve(processIds.reduce((sum, id) => sum + cpuOf(id), 0)),
    stop: () => deleteTable(server, table),
  };
  return withTable(server, table);
}

/** Creates the table for all loads, and waits until it is active. If that fails, stops the server and rejects. */
export async function withTable(server: Rival, table: string): Promise<Rival> {
  try {
    await call(server, "CreateTable", { ...createTableInput, TableName: table });
    await until(`${table} did not become active`, async () => {
      const { Table } = await call<{ Table: { TableStatus: string } }>(server, "DescribeTable", {
        TableName: table,
      });
      return Table.TableStatus === "ACTIVE";
    });
    return { ...server, table };
  } catch (error) {
    await server.stop().catch(console.error);
    throw error;
  }
}

async function deleteTable(server: Rival, TableName: string): Promise<void> {
  try {
    await call(server, "DeleteTable", { TableName });
  } catch (cause) {
    if (String(cause).includes("ResourceNotFound")) return;
    throw new Error(`the table ${TableName} may be left at ${server.name}; delete it there`, { cause });
  }
}

async function until(failure: string, isDone: () => Promise<boolean>): Promise<void> {
  let cause: unknown;
  for (let poll = 0; poll < POLLS_MAX; poll++) {
    try {
      if (await isDone()) return;
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      cause = error;
    }
    await sleep(POLL_MS);
  }
  throw new Error(failure, { cause });
}

async function call<Output>(server: Rival, operation: string, input: object): Promise<Output> {
  return withCalls(
    server.httpAddresses,
    1,
    ([send]) => send!<Output>(operation, input),
    await server.access?.(),
  );
}

function accessOf(usesTls: boolean, environment: NodeJS.ProcessEnv): Access {
  const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = environment;
  if (!accessKeyId || !secretAccessKey)
    throw new UsageError("--endpoint needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
  const { AWS_SESSION_TOKEN: sessionToken, AWS_CA_BUNDLE: bundle } = environment;
  const region = environment["AWS_REGION"] || environment["AWS_DEFAULT_REGION"] || undefined;
  return {
    credentials: { accessKeyId, secretAccessKey, sessionToken, region },
    ...(usesTls && { ca: bundle ? readFileSync(bundle, "utf8") : "" }),
  };
}

/** Coarser than `cpuMicrosecondsOf`, but it includes threads that have ended, which an unknown server may have. */
function cpuOf(processId: number): number {
  return readStat(readFileSync(`/proc/${processId}/stat`, "utf8")).microseconds;
}
