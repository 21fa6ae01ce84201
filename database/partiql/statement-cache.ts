/** Parses each statement only once, because applications send the same few again and again. */
import { parseStatement } from "../../core/partiql/parser.js";
import type { ParsedStatement } from "../../core/partiql/statement.js";
import { ParseCache } from "../expressions/parse-cache.js";

/**
 * Kept small because a statement can be 8 KB, and applications that inline their values fill the cache without ever
 * getting a hit.
 */
const CACHED_STATEMENTS = 200;

const statements = new ParseCache(parseStatement, CACHED_STATEMENTS);

/** Returns the statement's tree, which is shared between callers. Throws ValidationException if it is invalid. */
export function cachedStatement(text: string): ParsedStatement {
  return statements.get(text);
}
