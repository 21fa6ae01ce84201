import { globalIndex, tableRequest } from "../../../support/tables.js";

export const INVALID = "One or more parameter values were invalid: ";

/** Builds the error message for a member that violates an API constraint. */
export const violated = (path: string, value: string, rule: string) =>
  `1 validation error detected: Value ${value} at '${path}' failed to satisfy constraint: Member must ${rule}`;

export const units = (ReadCapacityUnits: number, WriteCapacityUnits: number) => ({
  ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits },
});

/** Defines each name as a string attribute. */
export const definitions = (...names: string[]) =>
  names.map((AttributeName) => ({ AttributeName, AttributeType: "S" }));

/** An index on `color` that projects all attributes. */
export const colorIndex = (IndexName: string, more: object = {}) => ({
  ...globalIndex("any color:S - ALL").index,
  IndexName,
  ...more,
});

/** Builds a CreateTable request for the on-demand table `Things`, with attributes `pk` and `color`. */
export const withIndexes = (GlobalSecondaryIndexes: readonly object[], more: object = {}) => ({
  ...tableRequest("Things", "pk:S"),
  AttributeDefinitions: definitions("pk", "color"),
  GlobalSecondaryIndexes,
  ...more,
});
