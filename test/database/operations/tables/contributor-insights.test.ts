import { beforeEach, expect, it } from "vitest";
import { SingleNode } from "../../../support/single-node.js";
import { createTable, globalIndex } from "../../../support/tables.js";

const TableName = "Things";
const BOTH = "ACCESSED_AND_THROTTLED_KEYS";
let node: SingleNode;

const update = (ContributorInsightsAction: string, more: object = {}) =>
  node.run("UpdateContributorInsights", { TableName, ContributorInsightsAction, ...more });
const list = (request: object = {}) => node.run("ListContributorInsights", request);

beforeEach(async () => {
  node = new SingleNode();
  await createTable(node, TableName, "p:S s:S", {
    localIndexes: ["local l:S ALL"],
    globalIndexes: ["bySize size:N - ALL", "byColor color:S - ALL"],
  });
});

it.each([undefined, "byColor"])(
  "Contributor Insights are enabled, changed and disabled (index: %s)",
  async (IndexName) => {
    const target = { TableName, IndexName };
    const state = (ContributorInsightsStatus: string, ContributorInsightsMode?: string) => ({
      ...target,
      ContributorInsightsStatus,
      ContributorInsightsMode,
    });
    const described = () => node.run("DescribeContributorInsights", target);
    expect(await update("DISABLE", target)).toEqual(state("DISABLED"));
    expect(await described()).toEqual(state("DISABLED"));

    const LastUpdateDateTime = node.clock.wallMs() / 1_000;
    expect(await update("ENABLE", target)).toEqual(state("ENABLING", BOTH));
    expect(await update("ENABLE", target)).toEqual(state("ENABLED", BOTH));
    expect(await described()).toEqual({ ...state("ENABLED", BOTH), LastUpdateDateTime });

    await update("ENABLE", { ...target, ContributorInsightsMode: "THROTTLED_KEYS" });
    expect(await list()).toEqual({ ContributorInsightsSummaries: [state("ENABLED", "THROTTLED_KEYS")] });

    expect(await update("DISABLE", target)).toEqual(state("DISABLING", "THROTTLED_KEYS"));
    expect(await described()).toMatchObject({ ContributorInsightsStatus: "DISABLED" });
    expect(await list()).toEqual({ ContributorInsightsSummaries: [] });
  },
);

it("ListContributorInsights continues after its NextToken, even if that entry has been disabled", async () => {
  await createTable(node, "Things-2", "p:S");
  const targets = [
    { TableName },
    { IndexName: "byColor" },
    { IndexName: "bySize" },
    { TableName: "Things-2" },
  ];
  for (const target of targets) await update("ENABLE", target);
  expect((await list({ TableName, MaxResults: 0 })).ContributorInsightsSummaries).toHaveLength(3);
  let NextToken: string | undefined;
  for (const target of targets) {
    const page = await list({ MaxResults: 1, NextToken });
    expect(page.ContributorInsightsSummaries).toMatchObject([target]);
    NextToken = page.NextToken;
    if (target.IndexName === "byColor") await update("DISABLE", target);
  }
  expect(NextToken).toBeUndefined();
  await expect(list({ NextToken: "junk" })).rejects.toThrow("Invalid NextToken");
});

it("Contributor Insights exist only for a table or one of its global indexes", async () => {
  const notFound = { code: "ResourceNotFoundException" };
  for (const target of [{ TableName: "Missing" }, { IndexName: "missing" }, { IndexName: "local" }]) {
    await expect(update("ENABLE", target)).rejects.toMatchObject(notFound);
    expect(await node.error("DescribeContributorInsights", { TableName, ...target })).toMatchObject(notFound);
  }
  await expect(list({ TableName: "Missing" })).rejects.toMatchObject(notFound);
});

it("Contributor Insights cannot be enabled for an index that is being built", async () => {
  await node.database.stop();
  await node.run("UpdateTable", {
    TableName,
    AttributeDefinitions: [{ AttributeName: "h", AttributeType: "S" }],
    GlobalSecondaryIndexUpdates: [{ Create: globalIndex("added h:S - ALL").index }],
  });
  await expect(update("ENABLE", { IndexName: "added" })).rejects.toThrow("IndexStatus must be ACTIVE");
});
