/** Restrictions on how expressions may use key attributes. */
import { validationError } from "../../core/errors.js";
import type { BoundUpdate, Path } from "../expressions/expressions.js";
import {
  checkedIndexKeys,
  checkUpdatedIndexKey,
  refuseIndexKeyType,
  type IndexKey,
} from "../tables/index-keys.js";
import { keyNames, type TableDefinition } from "../tables/table-definition.js";
import { UnfitItemError } from "../tables/unfit-item.js";

/** Throws ValidationException if a path reaches inside a key attribute, since keys are scalars. */
export function refusePathsIntoKeys(table: TableDefinition, paths: readonly Path[] | undefined): void {
  const nested = paths?.filter((path) => path.length > 1).map((path) => path[0]);
  if (nested === undefined || nested.length === 0) return;
  const refuse = (name: string, what: "Key" | "IndexKey"): void => {
    if (!nested.includes(name)) return;
    throw validationError(
      `Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed: ${what}: ${name}`,
    );
  };
  for (const name of keyNames(table.key)) refuse(name, "Key");
  for (const key of checkedIndexKeys(table)) refuse(key.name, "IndexKey");
}

/** Throws ValidationException if an update targets a primary key attribute. */
export function refuseKeyUpdates(table: TableDefinition, paths: readonly Path[] | undefined): void {
  for (const name of keyNames(table.key)) {
    if (paths?.some((path) => path[0] === name) === true) {
      throw new UnfitItemError(
        `One or more parameter values were invalid: Cannot update attribute ${name}. This attribute is part of the key`,
      );
    }
  }
}

/** Validates the values that an update assigns to index key attributes, as far as possible without reading the item. */
export function checkGivenIndexKeys(table: TableDefinition, update: BoundUpdate | undefined): void {
  if (update === undefined) return;
  for (const key of checkedIndexKeys(table)) {
    for (const action of update.actions) {
      if (action.path.length !== 1 || action.path[0] !== key.name) continue;
      if (action.kind === "add" || action.kind === "delete") checkUpdatedIndexKey(key, action.value);
      else if (action.kind === "set") checkSetIndexKey(key, action.value);
    }
  }
}

function checkSetIndexKey(key: IndexKey, value: SetValue): void {
  switch (value.kind) {
    case "value":
      checkUpdatedIndexKey(key, value.value);
      return;
    case "listAppend":
      refuseIndexKeyType(key, "L");
      return;
    case "arithmetic":
      if (key.type !== "N") refuseIndexKeyType(key, "N");
      return;
    case "path":
    case "ifNotExists":
  }
}

type SetValue = Extract<BoundUpdate["actions"][number], { kind: "set" }>["value"];
