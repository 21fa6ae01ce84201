/** A table with three global indexes behind the AWS SDK, plus helpers that build its items and queries. */
import { SdkNode } from "../../../support/sdk-node.js";
import { createTable } from "../../../support/tables.js";

export const TableName = "Things";

export async function startThings(): Promise<SdkNode> {
  const sdk = await SdkNode.start();
  await createTable(sdk.node, TableName, "pk:S sk:N", {
    localIndexes: ["local l:S KEYS_ONLY"],
    globalIndexes: [
      "byColor color:S,gauge:N weekday:S,clock:N ALL",
      "byDay weekday:S - KEYS_ONLY",
      "byHour weekday:S clock:N note",
    ],
  });
  return sdk;
}

export const thing = (pk: string, more: object = {}) => ({ pk: { S: pk }, sk: { N: "1" }, ...more });

export const red = { color: { S: "red" }, gauge: { N: "1" } };

/** Attributes that put an item in all three indexes. */
export const at = (weekday: string, clock: number) => ({
  ...red,
  weekday: { S: weekday },
  clock: { N: String(clock) },
});

export const condition = (KeyConditionExpression: string, ExpressionAttributeValues: object) => ({
  KeyConditionExpression,
  ExpressionAttributeValues,
});

export const isRed = condition("color = :c AND gauge = :s", { ":c": red.color, ":s": red.gauge });

export const names = ({ Items }: { readonly Items: readonly { readonly pk: { readonly S: string } }[] }) =>
  Items.map(({ pk }) => pk.S);
