/**
 * Limits the data that an update expression sets to the maximum item size, even if `if_not_exists` means that some of
 * it is never written. The size includes the target names and every supplied value, counted once per use.
 */
import { ITEM_BYTES_MAX, utf8Size, valueSize } from "../../core/items/item-size.js";
import type { BoundUpdate, UpdateValue } from "../expressions/expressions.js";
import { UnfitItemError } from "../tables/unfit-item.js";

/** Throws ValidationException if the update sets too much data. */
export function checkStatementSize(update: BoundUpdate): void {
  let size = 0;
  for (const action of update.actions) {
    if (action.kind === "set") size += utf8Size(action.path[0] as string) + givenSize(action.value);
  }
  if (size > ITEM_BYTES_MAX) {
    throw new UnfitItemError("Item size to update has exceeded the maximum allowed size");
  }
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
