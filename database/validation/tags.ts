/** Tags of a table, with the service's own messages for them. */
import { validationError } from "../../core/errors.js";
import type { Tag } from "../tables/table-definition.js";

const TAGS_MAX = 50;
/** In UTF-16 units. */
const KEY_LENGTH_MAX = 128;
const VALUE_LENGTH_MAX = 256;
/** Letters, separators and numbers of any script, and these signs. */
const TEXT = /^[\p{L}\p{Z}\p{N}_.:/=+\-@]*$/u;
const RESERVED_PREFIX = /^aws:/i;

/** A tag as it is asked for, whose members may be absent. */
export type TagInput = Partial<Tag>;

/** Throws ValidationException for a tag that is invalid, and for two with one key. */
export function checkTags(tags: readonly TagInput[]): readonly Tag[] {
  const keys = new Set<string>();
  for (const { Key: key, Value: value } of tags) {
    checkTagKey(key);
    if (RESERVED_PREFIX.test(key)) {
      throw validationError(`Tag Key cannot be prefixed with aws:, Key: ${key}`);
    }
    if (value === undefined || value.length > VALUE_LENGTH_MAX || !TEXT.test(value)) {
      throw validationError(`The Tag Value provided is invalid, Value: ${value ?? "null"}`);
    }
    if (keys.has(key)) {
      throw validationError(`Duplicate Tag Keys provided as input: Duplicate Tag Key found ${key}`);
    }
    keys.add(key);
  }
  checkTagCount(tags);
  return (tags as readonly Tag[]).map(({ Key, Value }) => ({ Key, Value }));
}

/** Throws ValidationException. */
export function checkTagKey(key: string | undefined): asserts key is string {
  if (key !== undefined && key !== "" && key.length <= KEY_LENGTH_MAX && TEXT.test(key)) return;
  throw validationError(`The Tag Key provided is invalid, Key: ${key ?? "null"}`);
}

/** Throws ValidationException when a table would have too many. */
export function checkTagCount(tags: readonly unknown[]): void {
  if (tags.length <= TAGS_MAX) return;
  throw validationError("Number of Tags exceed the current limit for the provided ResourceArn");
}
