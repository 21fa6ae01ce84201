/**
 * The subset of the PartiQL grammar that DynamoDB supports. Keywords are case-insensitive.
 *
 *     SELECT ( * | path, … ) FROM table [ . index ] [ WHERE condition ] [ ORDER BY path [ ASC | DESC ], … ]
 *     INSERT INTO table VALUE value
 *     UPDATE table change { change } [ WHERE condition ] [ RETURNING … ]
 *     FROM table [ WHERE condition ] change { change } [ RETURNING … ]
 *     DELETE FROM table [ WHERE condition ] [ RETURNING … ]
 *     EXISTS ( SELECT … )
 *
 *     change     =  SET path = operand [ ( + | - ) operand ], … | REMOVE path, …
 *     RETURNING    ( ALL | MODIFIED ) ( OLD | NEW ) *
 */
import type { ConditionNode, PathNode } from "../expressions/syntax.js";
import { parseSetAction } from "./set-parser.js";
import type {
  ExistsStatement,
  OrderTerm,
  ParsedStatement,
  Returns,
  SelectStatement,
  Statement,
  UpdateStatement,
} from "./statement.js";
import { StatementReader } from "./statement-reader.js";
import { parseWhere } from "./where-parser.js";

const NO_TABLE = "Expected identifier for simple path";

/** Parses a statement. Throws StatementError if it is invalid. */
export function parseStatement(text: string): ParsedStatement {
  const reader = new StatementReader(text);
  const statement = parseAny(reader);
  reader.takeSymbol(";");
  if (reader.token.kind !== "end") throw reader.syntaxError("Unexpected token after expression");
  return { statement, values: reader.values, parameterCount: reader.parameterCount };
}

function parseAny(reader: StatementReader): Statement {
  if (reader.isKeyword("SELECT")) return parseSelect(reader);
  if (reader.takeKeyword("INSERT")) return parseInsert(reader);
  if (reader.takeKeyword("UPDATE")) return parseUpdate(reader);
  if (reader.takeKeyword("FROM")) return parseUpdateFrom(reader);
  if (reader.takeKeyword("DELETE")) return parseDelete(reader);
  if (reader.isKeyword("EXISTS") && reader.isSymbol("(", 1)) return parseExists(reader);
  if (reader.isKeyword("IS", 1)) throw reader.error("Unsupported operation: IsType");
  throw reader.syntaxError("Expected data manipulation");
}

function parseSelect(reader: StatementReader): SelectStatement {
  reader.expectKeyword("SELECT");
  const paths = reader.takeSymbol("*") ? undefined : parsePaths(reader);
  reader.expectKeyword("FROM");
  const source = reader.token;
  const [table, index, more] = parseSource(reader);
  if (more !== undefined)
    throw reader.error("A path may contain at most 2 components in the FROM clause", source);
  const where = parseOptionalWhere(reader);
  const order = reader.takeKeyword("ORDER") ? parseOrder(reader) : [];
  if (reader.isKeyword("LIMIT")) throw reader.errorAt("Unsupported clause: LIMIT", reader.token);
  return { kind: "select", paths, table: table!, index, where, order };
}

function parsePaths(reader: StatementReader): readonly PathNode[] {
  const paths: PathNode[] = [];
  do {
    const first = reader.token;
    paths.push(reader.path());
    if (reader.isSymbol("(")) throw reader.errorAt("Unexpected path component", first);
    refuseAlias(reader);
  } while (reader.takeSymbol(","));
  return paths;
}

/** Parses a table name and an optional index name. */
function parseSource(reader: StatementReader, noTable?: string): readonly string[] {
  const names: string[] = [];
  do names.push(reader.name(names.length === 0 ? noTable : "Invalid path dot component"));
  while (reader.takeSymbol("."));
  if (!reader.isKeyword("LIMIT")) refuseAlias(reader);
  return names;
}

function refuseAlias(reader: StatementReader): void {
  if (reader.isKeyword("AS") || reader.isName()) throw reader.error("Aliasing is not supported");
}

function parseOrder(reader: StatementReader): readonly OrderTerm[] {
  reader.expectKeyword("BY");
  const terms: OrderTerm[] = [];
  do {
    const path = reader.path();
    const descending = reader.takeKeyword("DESC");
    if (!descending) reader.takeKeyword("ASC");
    terms.push({ path, descending });
  } while (reader.takeSymbol(","));
  return terms;
}

function parseInsert(reader: StatementReader): Statement {
  reader.expectKeyword("INTO");
  const table = reader.name(NO_TABLE);
  if (reader.isSymbol("."))
    throw reader.error("FROM clause may only contain a single table name in data manipulation statements");
  if (reader.isName() && reader.isKeyword("VALUE", 1))
    throw reader.syntaxError("Unexpected token after expression");
  reader.expectKeyword("VALUE");
  const item = reader.value(0);
  if (reader.isKeyword("RETURNING")) throw reader.error("RETURNING is not supported in INSERT");
  return { kind: "insert", table, item };
}

function parseUpdate(reader: StatementReader): UpdateStatement {
  const table = parseTable(reader);
  const actions = parseChanges(reader);
  const where = parseOptionalWhere(reader);
  return { kind: "update", table, actions, where, returns: parseReturning(reader) };
}

/** Parses PartiQL's alternative update syntax, which starts with FROM. */
function parseUpdateFrom(reader: StatementReader): UpdateStatement {
  const table = parseTable(reader);
  const where = parseOptionalWhere(reader);
  const actions = parseChanges(reader);
  return { kind: "update", table, actions, where, returns: parseReturning(reader) };
}

function parseDelete(reader: StatementReader): Statement {
  reader.expectKeyword("FROM");
  const table = parseTable(reader);
  const where = parseOptionalWhere(reader);
  const returning = reader.token;
  const returns = parseReturning(reader);
  if (returns !== "NONE" && returns !== "ALL_OLD") {
    const clause = RETURNING.find(([, value]) => value === returns)![0];
    throw reader.error(
      `Invalid returning clause: RETURNING ${clause} *. Only RETURNING ALL OLD * is allowed in DELETE statements.`,
      returning,
    );
  }
  return { kind: "delete", table, where, returns };
}

function parseExists(reader: StatementReader): ExistsStatement {
  reader.advance();
  reader.expectSymbol("(");
  const { table, index, where } = parseSelect(reader);
  reader.expectSymbol(")");
  return { kind: "exists", table, index, where };
}

/** Parses the target of a write, which cannot be an index. */
function parseTable(reader: StatementReader): string {
  const source = reader.token;
  const [table, index] = parseSource(reader, NO_TABLE);
  if (index === undefined) return table!;
  throw reader.error("This operation is not supported on an index", source);
}

function parseChanges(reader: StatementReader): UpdateStatement["actions"] {
  const actions: UpdateStatement["actions"][number][] = [];
  for (;;) {
    if (reader.takeKeyword("SET")) {
      do actions.push(parseSetAction(reader));
      while (reader.takeSymbol(","));
    } else if (reader.takeKeyword("REMOVE")) {
      do actions.push({ kind: "remove", path: reader.path() });
      while (reader.takeSymbol(","));
    } else break;
  }
  if (actions.length === 0) throw reader.syntaxError("Expected data manipulation");
  return actions;
}

function parseOptionalWhere(reader: StatementReader): ConditionNode | undefined {
  return reader.takeKeyword("WHERE") ? parseWhere(reader) : undefined;
}

const RETURNING: readonly (readonly [clause: string, returns: Returns])[] = [
  ["ALL OLD", "ALL_OLD"],
  ["ALL NEW", "ALL_NEW"],
  ["MODIFIED OLD", "UPDATED_OLD"],
  ["MODIFIED NEW", "UPDATED_NEW"],
];

function parseReturning(reader: StatementReader): Returns {
  if (!reader.takeKeyword("RETURNING")) return "NONE";
  const [which, when] = [reader.advance(), reader.advance()];
  const clause = `${which.text} ${when.text}`.toUpperCase();
  const found = RETURNING.find(([text]) => text === clause);
  if (found === undefined || !reader.takeSymbol("*")) {
    throw reader.syntaxError("Expected ( MODIFIED | ALL ) ( NEW | OLD ) * in the returning clause", which);
  }
  return found[1];
}
