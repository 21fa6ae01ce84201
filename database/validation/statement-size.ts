/**
 * Limits the data that an update expression sets to the maximum item size, even if `if_not_exists` means that some of
 * it is never written. The size includes the target names and every supplied value, counted once per use.
 */
import { ITEM_BYTES_MAX, utf8Size, valueSize } from "../../core/items/item-size.js";
import type { BoundUpdate, UpdateValue } from "../expressions/expressions.js";
import { UPDATE_TOO_LARGE } from "../expressions/update.js";
import { UnfitItemError } from "../tables/unfit-item.js";

/** What DynamoDB was measured to add in UpdateItem, but not in a transaction or statement. It documents none of it. */
const OVERHEAD_BYTES = { update: 3, set: 19, add: 19, remove: 2, delete: 2, nesting: 4 };

/** Throws ValidationException if the update sets too much data. */
export function checkStatementSize({ actions }: BoundUpdate, hasOverhead: boolean): void {
  let [size, overhead] = [0, OVERHEAD_BYTES.update];
  for (const action of actions) {
    overhead += OVERHEAD_BYTES[action.kind];
    if (action.kind !== "set" && action.kind !== "add") continue;
    const [name, ...steps] = action.path;
    size +=
      utf8Size(name as string) + (action.kind === "set" ? givenSize(action.value) : valueSize(action.value));
    for (const step of steps)
      overhead += OVERHEAD_BYTES.nesting + (typeof step === "string" ? utf8Size(step) : 1);
  }
  if (size + (hasOverhead ? overhead : 0) > ITEM_BYTES_MAX) throw new UnfitItemError(UPDATE_TOO_LARGE);
}

function givenSize(value: UpdateValue): number {
  switch (value.kind) {
    case "value":
      return valueSize(value.value);
    case "path":
      return 0;
    case "ifNotExists":
      return givenSize(value.fallback);
    case "listAppend":
    case "arithmetic":
      return givenSize(value.left) + givenSize(value.right);
  }
}
