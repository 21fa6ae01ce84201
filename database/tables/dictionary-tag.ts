/**
 * The tag `covey:dictionary = off` keeps a table from learning attribute names (E11). Restored tables and replicas inherit it,
 * because they get their items before a client can tag them.
 */
import type { Tag } from "./table-definition.js";

export function turnsDictionaryOff({ Key, Value }: Partial<Tag>): boolean {
  return Key === "covey:dictionary" && Value === "off";
}
