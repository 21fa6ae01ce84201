/** A delayed attempt at a table change does not reach a later table with the same name (F8). */
import { beforeEach, describe, expect, it } from "vitest";
import { tableRequest } from "../../../support/tables.js";
import { startCluster, type SimulatedCluster } from "../../cluster.js";
import type { Attempt } from "../../node.js";

const TableName = "Things";
const ResourceArn = `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`;
const Policy = JSON.stringify({
  Version: "2012-10-17",
  Statement: {
    Effect: "Allow",
    Principal: { AWS: "000000000000" },
    Action: "dynamodb:*",
    Resource: ResourceArn,
  },
});
const SETTINGS = { operationWindowMs: 15_000, arrivalMs: 1_000, requestTimeoutMs: 2_000 };
const FIRST = { operationId: "operation", retry: false };
const RETRY = { ...FIRST, retry: true };
const CHANGES = Object.entries({
  DeleteTable: { TableName },
  UpdateTable: { TableName, DeletionProtectionEnabled: false },
  UpdateTimeToLive: { TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: "ttl" } },
  TagResource: { ResourceArn, Tags: [{ Key: "team", Value: "old" }] },
  UntagResource: { ResourceArn, TagKeys: ["team"] },
  PutResourcePolicy: { ResourceArn, Policy },
  DeleteResourcePolicy: { ResourceArn },
});

let cluster: SimulatedCluster;

/** Resolves to "ok", or to the error's code. */
async function send(node: number, operation: string, input: object, attempt?: Attempt) {
  const { end, error } = await cluster.world.within(
    20_000,
    cluster.nodes[node]!.send(operation, input, attempt),
  );
  return error?.code ?? end;
}

const create = async () => expect(await send(0, "CreateTable", tableRequest(TableName, "pk:S"))).toBe("ok");

beforeEach(async () => {
  cluster = await startCluster({ nodeCount: 3, partitionCount: 2, settings: SETTINGS });
});

describe("a table change whose delayed first attempt arrives after its retry", () => {
  it.each(CHANGES)("does not apply %s to a newer table of the same name", async (operation, input) => {
    await create();
    expect(await send(0, operation, input, RETRY)).toBe("ok");
    await send(0, "DeleteTable", { TableName });
    await create();

    expect(await send(1, operation, input, FIRST)).toBe("ResourceNotFoundException");
    expect(await send(0, "DescribeTable", { TableName })).toBe("ok");
  });

  it("does not delete a table that was created after the retry found none", async () => {
    expect(await send(0, "DeleteTable", { TableName }, RETRY)).toBe("ResourceNotFoundException");
    await create();

    expect(await send(1, "DeleteTable", { TableName }, FIRST)).toBe("ResourceNotFoundException");
    expect(await send(0, "DescribeTable", { TableName })).toBe("ok");
  });
});

describe("a table change whose first attempt stalls in a node beyond the deduplication window", () => {
  it.each(CHANGES)("does not apply %s to a newer table of the same name", async (operation, input) => {
    const { world } = cluster;
    await create();
    expect(await send(0, operation, input, RETRY)).toBe("ok");
    await send(0, "DeleteTable", { TableName });
    await create();
    await world.run(world.nowMs + 30_000);

    expect(await send(1, operation, input, { ...FIRST, heldMs: 30_000 })).toBe("ServiceUnavailable");
    expect(await send(0, "DescribeTable", { TableName })).toBe("ok");
  });

  it("is refused if it is a CreateTable, which could bring back a deleted table", async () => {
    const held = { ...FIRST, heldMs: 30_000 };
    expect(await send(1, "CreateTable", tableRequest(TableName, "pk:S"), held)).toBe("ServiceUnavailable");
  });
});

describe("a retried DeleteTable", () => {
  it("succeeds if deletion protection refused the first attempt and has since been turned off", async () => {
    const protect = (DeletionProtectionEnabled: boolean) =>
      send(0, "UpdateTable", { TableName, DeletionProtectionEnabled });
    await create();
    await protect(true);
    expect(await send(0, "DeleteTable", { TableName }, FIRST)).toBe("ValidationException");
    await protect(false);

    expect(await send(1, "DeleteTable", { TableName }, RETRY)).toBe("ok");
  });
});
