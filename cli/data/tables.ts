/** `covey table …`. Commands that change a table return when the change is complete. */
import { setTimeout as sleep } from "node:timers/promises";
import type {
  AttributeDefinition,
  GlobalSecondaryIndex,
  KeySchemaElement,
  StreamViewType,
} from "@aws-sdk/client-dynamodb";
import { hasCode, type Input, type Item, type TableDescription } from "../../client/dynamodb/api.js";
import {
  formatKeySchema,
  keySchemaOf,
  parseKeyAttributes,
  type KeyAttribute,
} from "../../client/dynamodb/keys.js";
import type { Row } from "../../client/dynamodb/values.js";
import { CommandError, EXIT_TIMEOUT } from "../command-context.js";
import { counted, formatBytes } from "../format.js";
import type { DataOptions } from "./context.js";
import { pagesOf, projection } from "./items.js";
import { printRow, printRows } from "./output.js";
import { confirmOrStop, describeTable, type Session } from "./session.js";

/** The most items that BatchWriteItem takes. */
const BATCH_ITEMS = 25;
const BATCHES_IN_FLIGHT = 8;

export interface TableOptions extends DataOptions {
  /** How long to wait for each change to complete, in milliseconds. */
  readonly timeout: number;
  readonly key?: string;
  readonly index?: readonly string[];
  readonly localIndex?: readonly string[];
  readonly addIndex?: readonly string[];
  readonly removeIndex?: readonly string[];
  /** Such as "new-image", or "off". */
  readonly stream?: string;
  /** False with --no-ttl. */
  readonly ttl?: string | false;
  readonly deletionProtection?: boolean;
}

interface Index {
  readonly name: string;
  readonly key: readonly KeyAttribute[];
}

export async function list(session: Session, { output }: DataOptions): Promise<void> {
  const rows: Row[] = [];
  let start: string | undefined;
  do {
    const page = await session.api.call("ListTables", { ExclusiveStartTableName: start });
    rows.push(...(page.TableNames ?? []).map((name) => ({ name })));
    start = page.LastEvaluatedTableName;
  } while (start !== undefined);
  await printRows(session, [rows], { output, columns: ["name"] });
}

export async function create(session: Session, name: string, options: TableOptions): Promise<void> {
  const key = parseKeyAttributes(options.key!);
  const [globals, locals] = [options.index?.map(parseIndex), options.localIndex?.map(parseIndex)];
  const indexes = [...(globals ?? []), ...(locals ?? [])];
  await session.api.call("CreateTable", {
    TableName: name,
    BillingMode: "PAY_PER_REQUEST",
    KeySchema: keyElements(key),
    AttributeDefinitions: definitions([...key, ...indexes.flatMap((index) => index.key)]),
    GlobalSecondaryIndexes: globals?.map(indexInput),
    LocalSecondaryIndexes: locals?.map(indexInput),
    DeletionProtectionEnabled: options.deletionProtection,
    ...(options.stream !== undefined && streamInput(options.stream)),
  });
  await untilActive(session, name, options);
  if (options.ttl) await setTtl(session, name, options.ttl, true);
  session.note(`created table "${name}"`);
}

export async function describe(session: Session, name: string, options: DataOptions): Promise<void> {
  const table = await describeTable(session, name);
  const { TimeToLiveDescription } = await session.api.call("DescribeTimeToLive", { TableName: name });
  const output = options.output ?? (session.stdout().isTTY ? "table" : "jsonl");
  if (output.startsWith("json"))
    return await printRow(session, { ...table, TimeToLiveDescription }, { output });
  const keyOf = (index?: string): string => formatKeySchema(keySchemaOf(table, index));
  const properties = [
    ["name", table.TableName],
    ["status", table.TableStatus],
    ["key", keyOf()],
    ...(table.GlobalSecondaryIndexes ?? []).map(({ IndexName, IndexStatus }) => [
      `index ${IndexName}`,
      `${keyOf(IndexName)} (${IndexStatus})`,
    ]),
    ...(table.LocalSecondaryIndexes ?? []).map(({ IndexName }) => [
      `local index ${IndexName}`,
      keyOf(IndexName),
    ]),
    ["items (estimate)", table.ItemCount ?? 0],
    ["size (estimate)", formatBytes(table.TableSizeBytes ?? 0)],
    ["stream", table.StreamSpecification?.StreamEnabled ? table.StreamSpecification.StreamViewType : "off"],
    ["TTL attribute", TimeToLiveDescription?.AttributeName ?? "none"],
    ["deletion protection", table.DeletionProtectionEnabled ? "on" : "off"],
  ];
  await printRows(session, [properties.map(([property, value]) => ({ property, value }))], { output });
}

/** Applies the changes one at a time, as DynamoDB requires. If one fails, the earlier ones stay. */
export async function update(session: Session, name: string, options: TableOptions): Promise<void> {
  const { removeIndex = [], stream, ttl, deletionProtection } = options;
  const added = options.addIndex?.map(parseIndex) ?? [];
  const table = await describeTable(session, name);
  for (const index of removeIndex) keySchemaOf(table, index);
  const { ReadCapacityUnits, WriteCapacityUnits } = table.ProvisionedThroughput ?? {};
  const capacity = ReadCapacityUnits
    ? { ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits } }
    : {};

  const changes: [done: string, input: Partial<Input<"UpdateTable">>][] = [];
  for (const IndexName of removeIndex)
    changes.push([
      `removed index "${IndexName}"`,
      { GlobalSecondaryIndexUpdates: [{ Delete: { IndexName } }] },
    ]);
  for (const index of added) {
    const GlobalSecondaryIndexUpdates = [{ Create: { ...indexInput(index), ...capacity } }];
    changes.push([
      `added index "${index.name}"`,
      { AttributeDefinitions: definitions(index.key), GlobalSecondaryIndexUpdates },
    ]);
  }
  if (stream !== undefined) changes.push([`set the stream to ${stream}`, streamInput(stream)]);
  if (deletionProtection !== undefined)
    changes.push([
      `turned deletion protection ${deletionProtection ? "on" : "off"}`,
      { DeletionProtectionEnabled: deletionProtection },
    ]);
  if (changes.length === 0 && ttl === undefined)
    throw new CommandError('nothing to change; "covey table update --help" lists the options');

  const losses = removeIndex.map((index) => `remove index "${index}"`);
  if (stream === "off") losses.push("end its stream");
  if (ttl) losses.push(`delete items once the time in "${ttl}" has passed`);
  if (losses.length > 0)
    await confirmOrStop(session, options, `For table "${name}", ${losses.join(" and ")}?`);
  for (const [done, input] of changes) {
    await session.api.call("UpdateTable", { ...input, TableName: name });
    await untilActive(session, name, options);
    session.note(done);
  }
  if (ttl === undefined) return;
  const attribute =
    ttl ||
    (await session.api.call("DescribeTimeToLive", { TableName: name })).TimeToLiveDescription?.AttributeName;
  if (attribute !== undefined) await setTtl(session, name, attribute, ttl !== false);
  session.note(ttl ? `items now expire at the time in "${ttl}"` : "items do not expire");
}

/** Deletes the items rather than the table, so that its settings, tags, policy and stream stay. */
export async function empty(session: Session, name: string, options: TableOptions): Promise<void> {
  const table = await unprotectedTable(session, name);
  await confirmOrStop(session, options, `Delete all items of table "${name}"?`);
  const keyNames = keySchemaOf(table).attributes.map((attribute) => attribute.name);
  const input = { TableName: name, ConsistentRead: true, ...projection(keyNames) };
  let count = 0;
  for await (const keys of pagesOf((page) => session.api.call("Scan", { ...input, ...page }))) {
    count += keys.length;
    const deleteRest = async (): Promise<void> => {
      while (keys.length > 0) await deleteBatch(session, name, keys.splice(-BATCH_ITEMS), options);
    };
    // After a failure, take the remaining keys away, so that the other workers stop too.
    await Promise.all(Array.from({ length: BATCHES_IN_FLIGHT }, deleteRest)).finally(() => keys.splice(0));
  }
  session.note(`deleted ${counted(count, "item")} from table "${name}"`);
}

export async function remove(session: Session, name: string, options: TableOptions): Promise<void> {
  const { TableId } = await unprotectedTable(session, name);
  await confirmOrStop(session, options, `Delete table "${name}" and all its items?`);
  await session.api.call("DeleteTable", { TableName: name });
  await until(session, options, `table "${name}" to be deleted`, () =>
    session.api.call("DescribeTable", { TableName: name }).then(
      ({ Table }) => Table?.TableId !== TableId,
      (error: Error) => hasCode(error, "ResourceNotFoundException") || Promise.reject(error),
    ),
  );
  session.note(`deleted table "${name}"`);
}

async function unprotectedTable(session: Session, name: string): Promise<TableDescription> {
  const table = await describeTable(session, name);
  if (!table.DeletionProtectionEnabled) return table;
  throw new CommandError(
    `table "${name}" is protected; first run "covey table update ${name} --no-deletion-protection"`,
  );
}

async function deleteBatch(
  session: Session,
  name: string,
  keys: readonly Item[],
  options: TableOptions,
): Promise<void> {
  let RequestItems: NonNullable<Input<"BatchWriteItem">["RequestItems"]> = {
    [name]: keys.map((Key) => ({ DeleteRequest: { Key } })),
  };
  await until(session, options, `table "${name}" to accept more deletes`, async () => {
    RequestItems = (await session.api.call("BatchWriteItem", { RequestItems })).UnprocessedItems ?? {};
    return Object.keys(RequestItems).length === 0;
  });
}

function untilActive(session: Session, name: string, options: TableOptions): Promise<void> {
  return until(session, options, `table "${name}" and its indexes to become active`, async () => {
    const { TableStatus, GlobalSecondaryIndexes = [] } = await describeTable(session, name);
    return (
      TableStatus === "ACTIVE" && GlobalSecondaryIndexes.every(({ IndexStatus }) => IndexStatus === "ACTIVE")
    );
  });
}

/** Repeats `isDone` with growing pauses until it returns true. Rejects with CommandError after the timeout. */
async function until(
  session: Session,
  { timeout }: TableOptions,
  what: string,
  isDone: () => Promise<boolean>,
): Promise<void> {
  const deadlineMs = session.clock.monotonicMs() + timeout;
  for (let pauseMs = 25; !(await isDone()); pauseMs = Math.min(2 * pauseMs, 2_000)) {
    if (session.clock.monotonicMs() >= deadlineMs)
      throw new CommandError(
        `timed out waiting for ${what}; check with "covey table describe"`,
        EXIT_TIMEOUT,
      );
    if (pauseMs === 1_600) session.note(`waiting for ${what}`);
    await sleep(pauseMs);
  }
}

async function setTtl(
  { api }: Session,
  TableName: string,
  AttributeName: string,
  Enabled: boolean,
): Promise<void> {
  await api.call("UpdateTimeToLive", { TableName, TimeToLiveSpecification: { AttributeName, Enabled } });
}

function parseIndex(text: string): Index {
  const [, name, key] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (name === undefined)
    throw new CommandError(`"${text}" is not an index such as by_user=user_id:S,message_id:N`);
  return { name, key: parseKeyAttributes(key!) };
}

function indexInput({ name, key }: Index): GlobalSecondaryIndex {
  return { IndexName: name, KeySchema: keyElements(key), Projection: { ProjectionType: "ALL" } };
}

function keyElements(key: readonly KeyAttribute[]): KeySchemaElement[] {
  return key.map(({ name }, i) => ({ AttributeName: name, KeyType: i === 0 ? "HASH" : "RANGE" }));
}

function definitions(attributes: readonly KeyAttribute[]): AttributeDefinition[] {
  const types = new Map(attributes.map(({ name, type }) => [name, type]));
  const conflict = attributes.find(({ name, type }) => types.get(name) !== type);
  if (conflict) throw new CommandError(`${conflict.name} must have the same type in every key`);
  return [...types].map(([AttributeName, AttributeType]) => ({ AttributeName, AttributeType }));
}

function streamInput(view: string): Pick<Input<"UpdateTable">, "StreamSpecification"> {
  if (view === "off") return { StreamSpecification: { StreamEnabled: false } };
  const StreamViewType = view.toUpperCase().replaceAll("-", "_") as StreamViewType;
  return { StreamSpecification: { StreamEnabled: true, StreamViewType } };
}
