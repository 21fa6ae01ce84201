/**
 * The steps of `covey migrate --stack` in this process, with faults. `npm run test:long backup` kills the command at each
 * step of each table, and not only at each kind of step.
 */
import { describe, expect, it } from "vitest";
import type { State } from "../../../cli/data/migrate/progress-table.js";
import type { Settings } from "../../../cli/data/migrate/run.js";
import type { Input } from "../../../toolkit/api.js";
import { sleep } from "../../../toolkit/sleep.js";
import { MIGRATING_TAG } from "../../../toolkit/stack-tags.js";
import { createTable, listTables, tagsOf } from "../../../toolkit/tables.js";
import { IS_LONG } from "../../harness/mode.js";
import { aws, covey, describeTable, Stack, type Fault } from "./migrating-stack.js";

/** Names a change of a table, a trigger or the progress. */
function stepOf(name: string, input: object): string | undefined {
  if (/^(Describe|List|Get|Scan|BatchGet)/.test(name)) return undefined;
  const {
    TableName,
    ResourceArn,
    FunctionName,
    TransactItems,
    StreamSpecification,
    TimeToLiveSpecification,
    TagKeys,
    Tags,
  } = input as Input<"UpdateTable"> & Input<"TransactWriteItems"> & Record<string, unknown>;
  const lane = TransactItems?.[0]?.Put;
  const state = lane?.Item?.["state"]?.S;
  const table = TableName ?? ResourceArn ?? FunctionName ?? lane?.TableName;
  const reached = state && Object.keys(JSON.parse(state) as State).sort();
  const tag = Array.isArray(Tags) && (Tags[0] as { Key: string }).Key;
  return JSON.stringify([
    name,
    // A repeated run makes a new stream, but its steps are the same.
    IS_LONG && (table as string | undefined)?.replace(/\/stream\/.*/, "/stream"),
    reached,
    StreamSpecification,
    TimeToLiveSpecification,
    TagKeys,
    tag,
  ]);
}

/** Runs the command until it ends, and kills each run after the first step that no earlier run was killed at. */
async function killAtEachStep(
  stack: Stack,
  settings: Partial<Settings>,
  afterKill = () => Promise.resolve(),
) {
  const steps = new Set<string>();
  for (;;) {
    let isKilled = false;
    const fault: Fault = async (name, input, send) => {
      if (isKilled) throw new Error("killed");
      const step = stepOf(name, input);
      const isNew = step !== undefined && steps.size < steps.add(step).size;
      isKilled = isNew;
      const output = await send();
      if (isNew) throw new Error("killed");
      return output;
    };
    const error = await stack.migrate(settings, { fault }).catch((error: Error) => error);
    if (error === undefined) return steps.size;
    if (error.message !== "killed") throw error;
    await afterKill();
  }
}

/** A stream gives times in whole seconds. */
const untilNextSecond = (): Promise<void> => sleep(1_010 - (Date.now() % 1_000));

async function stateOf(table: string): Promise<State | undefined> {
  const TableName = `${table}.covey-migration`;
  if (!(await listTables(covey.api)).includes(TableName)) return undefined;
  const lane = { TableName, Key: { covey_migration_lane: { N: "0" } }, ConsistentRead: true };
  const text = (await covey.api.call("GetItem", lane)).Item?.["state"]?.S;
  return text === undefined ? undefined : (JSON.parse(text) as State);
}

describe.concurrent("covey migrate --stack", { timeout: IS_LONG ? 1_200_000 : 240_000 }, () => {
  it("is finished by the next run after a kill at each step, and hands over no table early", async () => {
    const stack = await Stack.create("Killed", ["Carts", "Orders"]);
    const before = await stack.settings(covey);
    let count = 1;
    await stack.transact(aws, count);
    const writeUnlessComplete = async (): Promise<void> => {
      const states = await Promise.all(stack.ids.map((id) => stateOf(stack.table(covey, id))));
      const isHandingOver = stack.notes.some((line) => line.includes("back, on a new stream"));
      if (isHandingOver) expect(await stack.items(covey)).toEqual(stack.expected(count));
      else if (!states.every((state) => state?.isComplete)) await stack.transact(aws, ++count);
    };
    expect(await killAtEachStep(stack, { finish: true }, writeUnlessComplete)).toBeGreaterThan(15);
    expect(await stack.items(covey)).toEqual(stack.expected(count));
    expect(await stack.settings(covey)).toEqual(before);
    expect([await stack.streamed(covey, "Orders"), await stack.leftovers()]).toEqual([[], []]);
  });

  it("is finished by the next run after a kill at each step of the way back", async () => {
    const stack = await Stack.create("Returned", ["Carts", "Orders"]);
    const before = [await stack.settings(aws), await stack.settings(covey)];
    await stack.transact(aws, 1);
    await stack.migrate({ finish: true });
    for (const n of [2, 3, 4, 5]) await stack.transact(covey, n);
    expect(await killAtEachStep(stack, { back: true, finish: true })).toBeGreaterThan(10);
    expect(await stack.items(aws)).toEqual(stack.expected(5));
    expect([await stack.settings(aws), await stack.settings(covey)]).toEqual(before);
    expect([await stack.streamed(aws, "Orders"), await stack.leftovers()]).toEqual([[], []]);
    await expect(stack.migrate({ back: true, overwrite: true })).rejects.toThrow("has finished before");
  });

  it("keeps its tables together, repairs them, and can be given up", async () => {
    const stack = await Stack.create("Repaired", ["Carts", "Orders"]);
    const before = [await stack.settings(aws), await stack.settings(covey)];
    for (const n of [1, 2]) await stack.transact(aws, n);
    await stack.migrate({ verify: true });
    const { TableArn } = await describeTable(covey, "Repaired-Carts");
    expect(await tagsOf(covey.api, TableArn!)).toContainEqual(
      expect.objectContaining({ Key: MIGRATING_TAG }),
    );
    const alone = { tables: [`${stack.table(aws, "Carts")}=Repaired-Carts`] };
    await expect(stack.migrate({ finish: true }, alone)).rejects.toThrow(
      'moves together with "Repaired-Orders"',
    );

    await stack.put(covey, "Carts", "last");
    await stack.put(covey, "Orders", "extra");
    await covey.api.call("DeleteItem", { TableName: "Repaired-Orders", Key: { id: { S: "item-1" } } });
    await stack.migrate({ verify: true, repair: true });
    expect(stack.notes.join("\n")).toMatch(/Repaired-Orders: compared 3 items .* after repairing 2 items/);
    expect(await stack.items(covey)).toEqual(stack.expected(2));

    await killAtEachStep(stack, { abandon: true });
    expect([await stack.settings(aws), await stack.settings(covey)]).toEqual(before);
    expect([await stack.items(covey), await stack.streamed(covey, "Orders")]).toEqual([[[], []], []]);
    expect(await stack.leftovers()).toEqual([]);
  });

  it("can be given up although many attempts were killed after they had put the stream back", async () => {
    const stack = await Stack.create("Stubborn", ["Orders"]);
    const before = await stack.settings(covey);
    await stack.transact(aws, 1);
    await stack.migrate({ verify: true });
    const fault: Fault = async (name, _input, send) => {
      const output = await send();
      if (name === "PutResourcePolicy") throw new Error("killed");
      return output;
    };
    for (let attempt = 0; attempt <= 8; attempt++)
      await expect(stack.migrate({ abandon: true }, { fault })).rejects.toThrow("killed");
    await stack.migrate({ abandon: true });
    expect([await stack.items(covey), await stack.settings(covey)]).toEqual([[[]], before]);
  });

  it("gives an empty target its own stream back, in place of one that was turned on by hand", async () => {
    const stack = await Stack.create("Changed", ["Orders"]);
    const before = await stack.settings(covey);
    await stack.migrate({ verify: true });
    const StreamSpecification = { StreamEnabled: true, StreamViewType: "KEYS_ONLY" } as const;
    await covey.api.call("UpdateTable", { TableName: "Changed-Orders", StreamSpecification });
    await stack.migrate({ abandon: true });
    expect(await stack.settings(covey)).toEqual(before);
  });

  it("does not give up a migration that has finished while it asked, and frees a stack whose progress is gone", async () => {
    const stack = await Stack.create("Asked", ["Carts"]);
    await stack.transact(aws, 1);
    await stack.migrate({ verify: true });
    const confirm = () => stack.migrate({ finish: true });
    await expect(stack.migrate({ abandon: true }, { confirm })).rejects.toThrow("has taken over");
    expect([await stack.items(covey), await stack.leftovers()]).toEqual([stack.expected(1), []]);

    const before = await stack.settings(covey);
    const ResourceArn = (await describeTable(covey, "Asked-Carts")).TableArn;
    await covey.api.call("TagResource", { ResourceArn, Tags: [{ Key: MIGRATING_TAG, Value: "lost" }] });
    await stack.migrate({ abandon: true });
    expect([await stack.items(covey), await stack.settings(covey)]).toEqual([stack.expected(1), before]);
  });

  it("finds the other half of a transaction that came after one table was complete", async () => {
    const stack = await Stack.create("Late", ["Carts", "Orders"]);
    await stack.transact(aws, 1);
    await stack.migrate({ verify: true });
    let late: Promise<void> | undefined;
    const fault: Fault = async (name, input, send) => {
      if (name === "Scan" && (input as Input<"Scan">).TableName === stack.table(aws, "Orders"))
        await (late ??= stack.transact(aws, 2));
      return await send();
    };
    await expect(stack.migrate({ finish: true }, { fault })).rejects.toThrow("still being written");
    await stack.migrate({ finish: true });
    expect(await stack.items(covey)).toEqual(stack.expected(2));
  });

  it("does not go back over a write to an original, or when it cannot tell, unless told to overwrite", async () => {
    const stack = await Stack.create("Diverged", ["Orders"]);
    await stack.transact(aws, 1);
    await stack.migrate({ finish: true });
    await stack.transact(covey, 2);
    await untilNextSecond();
    await stack.put(aws, "Orders", "stray");
    const before = [await stack.settings(aws), await stack.items(aws)];
    const refusal = /has been written to since the finish, for example the item {"id":"stray"}/;
    await expect(stack.migrate({ back: true })).rejects.toThrow(refusal);
    expect([await stack.settings(aws), await stack.items(aws)]).toEqual(before);

    const ResourceArn = (await describeTable(covey, "Diverged-Orders")).TableArn!;
    const tag = (await tagsOf(covey.api, ResourceArn)).find(({ Key }) => Key === "covey:moved")!;
    const Value = tag.Value!.replace(/^\S+/, new Date(Date.now() - 86_400_000).toISOString());
    await covey.api.call("TagResource", { ResourceArn, Tags: [{ ...tag, Value }] });
    await expect(stack.migrate({ back: true })).rejects.toThrow("keeps changes for only 24 hours");
    await covey.api.call("TagResource", { ResourceArn, Tags: [tag] });

    // An open shard may hide its records behind any number of empty pages.
    let isOn = true;
    const fault: Fault = (name, input, send) => {
      isOn &&= name !== "UpdateTable";
      const NextShardIterator = (input as Input<"GetRecords">).ShardIterator;
      return name === "GetRecords" && isOn ? Promise.resolve({ Records: [], NextShardIterator }) : send();
    };
    await expect(stack.migrate({ back: true }, { fault })).rejects.toThrow(refusal);
    expect([isOn, await stack.items(aws)]).toEqual([false, before[1]]);
    await stack.migrate({ back: true, overwrite: true, finish: true });
    expect([await stack.settings(aws), await stack.items(aws)]).toEqual([before[0], stack.expected(2)]);
  });

  it("changes nothing if a pair is unclear or a target is in use, and keeps the template's indexes", async () => {
    const stack = await Stack.create("Unclear", ["Orders", "Products"]);
    const before = await stack.settings(covey);
    const twin = { name: "Unclear-Orders-ABCDEFGHIJKL", key: [{ name: "id", type: "S" as const }] };
    await createTable(aws.api, twin, { timeoutMs: Infinity });
    await expect(stack.migrate({})).rejects.toThrow('several tables that could be "Unclear-Orders"');
    await expect(stack.migrate({ stack: "None" })).rejects.toThrow('run "covey apply" first');
    const chosen = { tables: [`${twin.name}=Unclear-Orders`] };
    await stack.put(covey, "Products", "mine");
    await expect(stack.migrate({ stack: "Unclear" }, chosen)).rejects.toThrow(
      "not an empty table of a stack",
    );
    await covey.api.call("DeleteItem", { TableName: "Unclear-Products", Key: { id: { S: "mine" } } });
    await expect(stack.migrate({ stack: "Unclear", bucket: "b" }, chosen)).rejects.toThrow(
      "leave out --bucket",
    );
    expect([await stack.settings(covey), await stack.leftovers()]).toEqual([before, []]);

    // The source has no index, and this item does not fit that of the template.
    await aws.api.call("PutItem", { TableName: twin.name, Item: { id: { S: "odd" }, n: { S: "text" } } });
    await stack.migrate({ stack: "Unclear", finish: true }, chosen);
    expect([await stack.settings(covey), await stack.items(covey)]).toEqual([before, [["odd=text"], []]]);
  });
});
