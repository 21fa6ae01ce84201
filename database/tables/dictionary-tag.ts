/**
 * The tag `covey:dictionary = off` keeps a table from learning attribute names (E11). Restored tables and replicas inherit it,
 * because they get their items before a client can tag them.
 */
import type { Tag } from "./table-definition.js";

export const DICTIONARY_TAG = "covey:dictionary";

export function turnsDictionaryOff({ Key, Value }: Partial<Tag>): boolean {
  return Key === DICTIONARY_TAG && Value === "off";
}
