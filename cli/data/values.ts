/** Converts items to and from plain JSON and DynamoDB JSON. Numbers stay text throughout, so no digit is lost. */
import type { AttributeValue } from "@aws-sdk/client-dynamodb";
import { LosslessNumber, parse } from "lossless-json";
import { CommandError } from "../command-context.js";

export type Item = Record<string, AttributeValue>;
/** A JSON object whose numbers may be `LosslessNumber`s. */
export type Row = Readonly<Record<string, unknown>>;

const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;

/** Parses one item. Throws CommandError if the text is not a JSON object of the chosen form. */
export function parseItem(text: string, isTyped: boolean): Item {
  let json: unknown;
  try {
    json = parse(text);
  } catch (error) {
    throw new CommandError(`the item is not valid JSON: ${(error as Error).message}`);
  }
  if (!isObject(json)) throw new CommandError('the item must be a JSON object, such as {"id": 7}');
  return mapValues(json, isTyped ? fromTyped : fromPlain);
}

/**
 * Returns an item as JSON. In plain JSON, sets become arrays and binary values become base64 strings. Throws
 * CommandError if the SDK has lost a value.
 */
export function rowOf(item: Item, isTyped: boolean): Row {
  if (Object.hasOwn(item, "__proto__") && item["__proto__"] === undefined)
    throw new CommandError(
      'the AWS SDK cannot read an attribute named "__proto__"; choose others with --attributes',
    );
  return mapValues(item, isTyped ? toTyped : toPlain);
}

/** Returns undefined if the text is not base64. */
export function fromBase64(text: unknown): Uint8Array | undefined {
  const isValid = typeof text === "string" && text.length % 4 === 0 && BASE64.test(text);
  return isValid ? Buffer.from(text, "base64") : undefined;
}

function fromPlain(json: unknown): AttributeValue {
  if (typeof json === "string") return { S: json };
  if (typeof json === "boolean") return { BOOL: json };
  if (json instanceof LosslessNumber) return { N: json.value };
  if (Array.isArray(json)) return { L: json.map(fromPlain) };
  return isObject(json) ? { M: mapValues(json, fromPlain) } : { NULL: true };
}

/** Checks every value, because the SDK would convert or drop one of the wrong type. */
function fromTyped(json: unknown, path: string): AttributeValue {
  const refuse = (): never => {
    throw new CommandError(
      `${JSON.stringify(path)} is not DynamoDB JSON, such as {"N": "7"} or {"B": "aGk="}`,
    );
  };
  const text = (value: unknown): string => (typeof value === "string" ? value : refuse());
  const bytes = (value: unknown): Uint8Array => fromBase64(value) ?? refuse();
  const list = (value: unknown): unknown[] => (Array.isArray(value) ? value : refuse());
  const entries = isObject(json) ? Object.entries(json) : [];
  const [type, value] = entries.length === 1 ? entries[0]! : refuse();
  if (type === "S") return { S: text(value) };
  if (type === "N") return { N: text(value) };
  if (type === "B") return { B: bytes(value) };
  if (type === "SS") return { SS: list(value).map(text) };
  if (type === "NS") return { NS: list(value).map(text) };
  if (type === "BS") return { BS: list(value).map(bytes) };
  if (type === "BOOL" && typeof value === "boolean") return { BOOL: value };
  if (type === "NULL" && value === true) return { NULL: true };
  if (type === "L") return { L: list(value).map((element, i) => fromTyped(element, `${path}[${i}]`)) };
  if (type === "M" && isObject(value))
    return { M: mapValues(value, (member, name) => fromTyped(member, `${path}.${name}`)) };
  return refuse();
}

function toPlain(value: AttributeValue): unknown {
  if (value.N !== undefined) return new LosslessNumber(value.N);
  if (value.NS) return value.NS.map((number) => new LosslessNumber(number));
  if (value.B) return toBase64(value.B);
  if (value.BS) return value.BS.map(toBase64);
  if (value.L) return value.L.map(toPlain);
  if (value.M) return mapValues(value.M, toPlain);
  return value.S ?? value.SS ?? value.BOOL ?? null;
}

function toTyped(value: AttributeValue): unknown {
  if (value.B) return { B: toBase64(value.B) };
  if (value.BS) return { BS: value.BS.map(toBase64) };
  if (value.L) return { L: value.L.map(toTyped) };
  return value.M ? { M: mapValues(value.M, toTyped) } : value;
}

function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64");
}

function isObject(json: unknown): json is Row {
  return (
    typeof json === "object" && json !== null && !Array.isArray(json) && !(json instanceof LosslessNumber)
  );
}

function mapValues<A, B>(
  object: Readonly<Record<string, A>>,
  map: (value: A, name: string) => B,
): Record<string, B> {
  return Object.fromEntries(Object.entries(object).map(([name, value]) => [name, map(value, name)]));
}
