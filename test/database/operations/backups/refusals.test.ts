/** Requests about backups, restores, exports and imports are refused as DynamoDB refuses them, in its words. */
import { describe, expect, it } from "vitest";
import { TABLES } from "../../../support/policies.js";
import { createTable, globalIndex, tableRequest } from "../../../support/tables.js";
import { vectorIndex } from "../../../support/vectors.js";
import { BackupNode, DAY_MS, TableName } from "./backup-node.js";

const TableArn = TABLES + TableName;
const ID = "01700000000000-0123abcd";
const BACKUP = `${TableArn}/backup/${ID}`;
const EXPORT = "ExportTableToPointInTime";
const NO_NAME = "The parameter 'TableName' is required but was not present in the request";
const ofOtherAccount = (arn: string) => arn.replace("000000000000", "111122223333");
const ofOtherRegion = (arn: string) => arn.replace("us-east-1", "eu-west-1");

type Case = readonly [request: object, message: string | RegExp, code?: string];

async function expectRefused(node: BackupNode, operation: string, common: object, cases: readonly Case[]) {
  for (const [request, text, code = "ValidationException"] of cases) {
    const message = typeof text === "string" ? text : expect.stringMatching(text);
    await expect(
      node.run(operation, { ...common, ...request }),
      JSON.stringify(request),
    ).rejects.toMatchObject({ code, message });
  }
}

it.each([
  ["DescribeBackup", "Backup"],
  ["DeleteBackup", "Backup"],
  ["RestoreTableFromBackup", "Backup"],
  ["DescribeExport", "Export"],
  ["DescribeImport", "Import"],
])("%s refuses bad ARNs", async (operation, kind) => {
  const arn = `${TableArn}/${kind.toLowerCase()}/${ID}`;
  const named = (text: string | undefined) => ({ [`${kind}Arn`]: text });
  await expectRefused(await BackupNode.start(), operation, { TargetTableName: "Copy" }, [
    ...[undefined, "x", "x".repeat(1_025), TableArn, `${arn}/more`].map((text): Case => [
      named(text),
      `Invalid ${kind} ARN`,
    ]),
    ...[arn.slice(0, -1), `${arn.slice(0, -1)}g`].map((text): Case => [
      named(text),
      kind === "Backup" ? "Invalid Request: BackupArn is not valid" : `Invalid ${kind} ARN`,
    ]),
    [named(ofOtherAccount(arn)), "Access is denied", "AccessDeniedException"],
    [named(ofOtherRegion(arn)), /not found/, `${kind}NotFoundException`],
  ]);
});

it("ListBackups checks its bounds and its start", async () => {
  const node = await BackupNode.start();
  await expectRefused(node, "ListBackups", {}, [
    [
      { TimeRangeLowerBound: 2_000, TimeRangeUpperBound: 1_000 },
      /Time range lower bound must be less than or equal to upper bound$/,
    ],
    [{ TimeRangeLowerBound: -1 }, /TimeRangeLowerBound must not be before 1970-01-01T00:00:00Z$/],
    [{ TimeRangeUpperBound: -1 }, /TimeRangeUpperBound must not be before/],
    [{ TimeRangeUpperBound: 1e11 }, /must not be after 5138-11-16T09:46:39.999Z$/],
    [{ ExclusiveStartBackupArn: BACKUP.slice(0, -1) }, /is not a valid backup arn$/],
    [{ ExclusiveStartBackupArn: ofOtherAccount(BACKUP) }, /does not match the account$/],
    [{ ExclusiveStartBackupArn: ofOtherRegion(BACKUP) }, /does not match the region$/],
    [{ ExclusiveStartBackupArn: BACKUP, TableName: "Other" }, /does not match the table name predicate$/],
  ]);
  expect(await node.list({ TimeRangeLowerBound: 0, TimeRangeUpperBound: 0 })).toEqual([]);
});

it("point-in-time recovery needs one table, and one time in its window", async () => {
  const node = await BackupNode.start();
  await node.enableRecovery();
  for (const operation of ["CreateBackup", "DescribeContinuousBackups", "UpdateContinuousBackups"])
    await expectRefused(node, operation, {}, [[{}, NO_NAME]]);
  await expect(node.setRecovery(false, 7)).rejects.toThrow(
    "Cannot specify RecoveryPeriodInDays when disabling",
  );
  await expectRefused(
    node,
    "RestoreTableToPointInTime",
    { SourceTableName: TableName, TargetTableName: "Copy" },
    [
      [{ SourceTableName: undefined }, NO_NAME],
      [{ TargetTableName: undefined }, NO_NAME],
      [{ SourceTableName: undefined, SourceTableArn: TableName }, /sourceTableArn is not a valid ARN$/],
      [{ SourceTableArn: TableArn }, /Must provide exactly one of/],
      [{}, /Either one of RestoreDateTime or/],
      [{ RestoreDateTime: 1, UseLatestRestorableTime: true }, /Both RestoreDateTime and/],
      [
        { RestoreDateTime: 1 },
        /^RestoreDateTime '1970-01-01T00:00:01Z' must be within/,
        "InvalidRestoreTimeException",
      ],
    ],
  );
});

describe.each(["RestoreTableFromBackup", "RestoreTableToPointInTime"])("the overrides of %s", (operation) => {
  const units = { ReadCapacityUnits: 1, WriteCapacityUnits: 2 };
  const limits = { MaxWriteRequestUnits: 5 };
  const projecting = (...NonKeyAttributes: string[]) => ({
    Projection: { ProjectionType: "INCLUDE", NonKeyAttributes },
  });
  const gsi = { ...globalIndex("gsi g:S - ALL").index, ...projecting("x", "y") };
  const withIndex = (more: object) => ({ GlobalSecondaryIndexOverride: [{ ...gsi, ...more }] });
  const provisioned = { BillingModeOverride: "PROVISIONED", ProvisionedThroughputOverride: units };

  async function withSource(request: object) {
    const node = await BackupNode.start();
    await createTable(node, "Source", "p:S s:S", {
      localIndexes: ["lsi l:S ALL"],
      globalIndexes: ["gsi g:S - ALL"],
      request: { GlobalSecondaryIndexes: [gsi], ...request },
    });
    await node.database.backup.archiver.setRecovery("Source", 35, {});
    const BackupArn = await node.backUp("first", "Source");
    return {
      node,
      common: {
        BackupArn,
        SourceTableName: "Source",
        UseLatestRestorableTime: true,
        TargetTableName: "Copy",
      },
    };
  }

  it("may leave indexes out, but not add or change any", async () => {
    const near = vectorIndex("near", "COSINE");
    const { node, common } = await withSource({ VectorIndexes: [near] });
    const changes = [
      withIndex({ IndexName: "new" }),
      withIndex(projecting("x")),
      withIndex({ KeySchema: [{ AttributeName: "l", KeyType: "HASH" }] }),
      withIndex(globalIndex("lsi p:S l:S ALL").index),
      { LocalSecondaryIndexOverride: [globalIndex("lsi p:S l:S KEYS_ONLY").index] },
      { LocalSecondaryIndexOverride: [globalIndex("new p:S l:S ALL").index] },
      { VectorIndexOverride: [{ ...near, Dimensions: 7 }] },
    ];
    await expectRefused(node, operation, common, [
      ...changes.map((change): Case => [
        change,
        /^Invalid Request: Index \w+ does not match a secondary index/,
      ]),
      [withIndex({ WarmThroughput: { ReadUnitsPerSecond: 13_000 } }), /WarmThroughput is not supported/],
    ]);
    const { TableDescription: table } = await node.run(operation, {
      ...common,
      ...withIndex(projecting("y", "x")),
      LocalSecondaryIndexOverride: [],
      VectorIndexOverride: [near],
      SSESpecificationOverride: { Enabled: true, SSEType: "KMS" },
    });
    expect(table.LocalSecondaryIndexes).toBeUndefined();
    expect(table.SSEDescription).toMatchObject({ SSEType: "KMS", KMSMasterKeyArn: expect.any(String) });
  });

  it("must fit the billing mode of an on-demand source", async () => {
    const { node, common } = await withSource({});
    const missing =
      "Invalid Request: Must override ProvisionedThroughput if BillingMode is overridden to PROVISIONED";
    await expectRefused(node, operation, common, [
      [{ BillingModeOverride: "PROVISIONED" }, missing],
      [provisioned, `${missing} for index gsi`],
      [{ ...provisioned, ...withIndex({}) }, `${missing} for index gsi`],
      [{ ...provisioned, OnDemandThroughputOverride: limits }, /MaxWrite.* when BillingMode is PROVISIONED$/],
      [{ ...provisioned, BillingModeOverride: "PAY_PER_REQUEST" }, /is overridden to PAY_PER_REQUEST$/],
      [{ ProvisionedThroughputOverride: units }, /unless BillingMode is PROVISIONED$/],
      [withIndex({ ProvisionedThroughput: units }), /unless BillingMode is PROVISIONED for index gsi$/],
    ]);
  });

  it("must fit the billing mode of a provisioned source", async () => {
    const capacity = { ProvisionedThroughput: units };
    const { node, common } = await withSource({
      BillingMode: "PROVISIONED",
      ...capacity,
      GlobalSecondaryIndexes: [{ ...gsi, ...capacity }],
    });
    await expectRefused(node, operation, common, [
      [{ OnDemandThroughputOverride: limits }, /unless BillingModeOverride is PAY_PER_REQUEST$/],
      [withIndex({}), "Invalid Request: Must specify provisioned throughput for index gsi"],
      [withIndex({ ...capacity, OnDemandThroughput: limits }), /Override is present for index gsi$/],
    ]);
    const { TableDescription } = await node.run(operation, { ...common, OnDemandThroughputOverride: {} });
    expect(TableDescription).toMatchObject({ ...capacity, GlobalSecondaryIndexes: [capacity] });
  });
});

it("an export needs a table and a past time, or a period of 15 minutes to 24 hours", async () => {
  const node = await BackupNode.start();
  await node.enableRecovery();
  const from = (await node.latestRestorable())!;
  await node.skip(DAY_MS);
  const common = { TableArn, S3Bucket: "out" };
  const period = (seconds: number | undefined, ExportFromTime = from) => ({
    ExportType: "INCREMENTAL_EXPORT",
    IncrementalExportSpecification: {
      ExportFromTime,
      ExportToTime: seconds === undefined ? undefined : from + seconds,
    },
  });
  const code = "InvalidExportTimeException";
  await expectRefused(node, EXPORT, common, [
    [period(0), /should not be greater or equal/, code],
    [period(2), /less than 15 minutes$/, code],
    [period(899), /less than 15 minutes$/, code],
    [period(86_401), /24 hours$/, code],
    [period(undefined), /24 hours$/, code],
    [period(1e6), /cannot be greater than the current time/, code],
    [period(900, 1), /less than the table creation time : 1970-01-01T00:00:01Z$/, code],
    [{ ExportTime: from + 1e6 }, "Export Time is invalid", code],
    [{ ...period(900), ExportType: undefined }, /Export Type expected to be Incremental Export/],
    [{ ...period(900), ExportType: "FULL_EXPORT" }, /When Export Type is Full Export/],
    [{ ExportType: "INCREMENTAL_EXPORT" }, /Incremental Export Specification expected/],
    [{ TableArn: `${TableArn}/index/gsi` }, "Invalid Request: Table ARN is invalid."],
    [{ TableArn: `${TableArn}2` }, `Table not found: ${TableArn}2`, "TableNotFoundException"],
    [{ TableArn: "QWERTY" }, /tableArn is not a valid ARN$/],
    [{ TableArn: TableName }, /tableArn is not a valid ARN$/],
    [{ S3Prefix: "" }, /'s3Prefix' failed to satisfy constraint/],
    [{ TableArn: ofOtherAccount(TableArn) }, "Access is denied", "AccessDeniedException"],
  ]);
  for (const seconds of [900, 86_400]) await node.run(EXPORT, { ...common, ...period(seconds) });
});

it("a ClientToken cannot be used again for another table or export, even after its job has failed", async () => {
  const node = await BackupNode.start();
  await node.enableRecovery();
  node.objects.missingBuckets.add("none");
  const source = { ClientToken: "a", S3BucketSource: { S3Bucket: "none" }, InputFormat: "CSV" };
  const into = (name: string) => ({ TableCreationParameters: tableRequest(name, "p:S") });
  const { ImportArn } = (await node.run("ImportTable", { ...source, ...into("First") }))
    .ImportTableDescription;
  await node.until(() => node.database.backup.imports.running().length === 0);
  const { ImportTableDescription } = await node.run("DescribeImport", { ImportArn });
  expect(ImportTableDescription.FailureMessage).toBe("The specified bucket does not exist");
  const again = await node.run("ImportTable", { ...source, InputFormat: "ION", ...into("First") });
  expect(again.ImportTableDescription).toMatchObject({ ImportArn, InputFormat: "CSV" });
  const conflict = "conflict: Duplicate request detected with conflicting parameters";
  await expectRefused(node, "ImportTable", source, [
    [into("Second"), `Import ${conflict}`, "ImportConflictException"],
  ]);
  const target = { ClientToken: "a", TableArn, S3Bucket: "none" };
  await node.run(EXPORT, target);
  await expectRefused(node, EXPORT, target, [
    [{ S3Bucket: "out" }, `Export ${conflict}`, "ExportConflictException"],
  ]);
});

it.each(["RestoreTableFromBackup", "RestoreTableToPointInTime"])(
  "%s checks the length of the new name first",
  async (operation) => {
    const message = "TableName must be at least 3 characters long and at most 255 characters long";
    const cases = ["", "xy", "x".repeat(256)].map((TargetTableName): Case => [{ TargetTableName }, message]);
    const BackupArn = `${TABLES}${TableName}/backup/01893456000000-0a1b2c3d`;
    await expectRefused(await BackupNode.start(), operation, { BackupArn }, cases);
  },
);

it("an import's index cannot have warm throughput", async () => {
  const table = tableRequest("New", "p:S", { globalIndexes: ["gsi g:S - ALL"] });
  const index = { ...globalIndex("gsi g:S - ALL").index, WarmThroughput: { ReadUnitsPerSecond: 20_000 } };
  const source = { ClientToken: "a", S3BucketSource: { S3Bucket: "data" }, InputFormat: "CSV" };
  await expectRefused(await BackupNode.start(), "ImportTable", source, [
    [
      { TableCreationParameters: { ...table, GlobalSecondaryIndexes: [index] } },
      /WarmThroughput is not supported .* via ImportTable$/,
    ],
  ]);
});
