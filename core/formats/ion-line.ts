/** Converts one record of Ion text, such as `$ion_1_0 {Item:{Id:103.}}`, to DynamoDB JSON. Load this file lazily. */
import { IonTypes, makeReader, type Reader } from "ion-js";
import {
  attributeOf,
  setAttribute,
  type AttributeValue,
  type MutableItem,
} from "../items/attribute-value.js";
import { NESTING_LEVELS_MAX, TOO_DEEP } from "../items/nesting.js";
import { InvalidInput, nameCounter, type Within } from "./invalid-input.js";

const SET_TYPES: ReadonlyMap<string, "S" | "N" | "B"> = new Map([
  ["$dynamodb_SS", "S"],
  ["$dynamodb_NS", "N"],
  ["$dynamodb_BS", "B"],
]);

/**
 * The library takes many seconds for some long lines, and never returns for some short ones. The largest valid item
 * takes a fraction of this.
 */
const LINE_MS_MAX = 1_000;

type Counted = ReturnType<typeof nameCounter>;

/** Throws InvalidInput, or the error of `within`. */
export function parseIonLine(text: string, within: Within): { readonly Item: MutableItem } {
  return within(LINE_MS_MAX, () => parse(text));
}

function parse(text: string): { readonly Item: MutableItem } {
  try {
    const reader = makeReader(text);
    const line = reader.next() === IonTypes.STRUCT ? valueOf(reader, -1, nameCounter()).M : undefined;
    const item = line && attributeOf(line, "Item")?.M;
    if (item === undefined) throw new InvalidInput("The line is not a struct with the field Item");
    if (reader.next() !== null) throw new InvalidInput("The line has more than one value");
    return {
      ...Object.fromEntries(Object.entries(line!).map(([name, value]) => [name, memberOf(name, value)])),
      Item: item,
    };
  } catch (error) {
    // The library throws plain errors, which may quote the input.
    throw error instanceof InvalidInput ? error : new InvalidInput("The line is not valid Ion text");
  }
}

/** Returns a member of the record as JSON has it: expressions and attribute names are plain strings. */
function memberOf(name: string, value: AttributeValue): unknown {
  if (name !== "ExpressionAttributeNames" || value.M === undefined) return value.S ?? value.M ?? value;
  return Object.fromEntries(
    Object.entries(value.M).map(([alias, attribute]) => [alias, attribute.S ?? attribute]),
  );
}

/** The item's attributes are at level 1. */
function valueOf(reader: Reader, level: number, counted: Counted): AttributeValue {
  if (level > NESTING_LEVELS_MAX) throw new InvalidInput(TOO_DEEP);
  if (reader.isNull()) return { NULL: true };
  switch (reader.type()) {
    case IonTypes.STRING:
      return { S: reader.stringValue()! };
    case IonTypes.BOOL:
      return { BOOL: reader.booleanValue()! };
    case IonTypes.INT:
      return { N: String(reader.bigIntValue()) };
    case IonTypes.DECIMAL: {
      const decimal = reader.decimalValue()!;
      return { N: `${decimal.getCoefficient()}e${decimal.getExponent()}` };
    }
    case IonTypes.BLOB:
      return { B: btoa(Array.from(reader.uInt8ArrayValue()!, (byte) => String.fromCharCode(byte)).join("")) };
    case IonTypes.LIST:
      return listOf(reader, level, counted);
    case IonTypes.STRUCT:
      return mapOf(reader, level, counted);
    default:
      throw new InvalidInput(`DynamoDB has no type for an Ion ${reader.type()!.name}`);
  }
}

function listOf(reader: Reader, level: number, counted: Counted): AttributeValue {
  const setType = SET_TYPES.get(reader.annotations()[0] ?? "");
  const values: AttributeValue[] = [];
  for (reader.stepIn(); reader.next() !== null;) values.push(valueOf(reader, level + 1, counted));
  reader.stepOut();
  if (setType === undefined) return { L: values };
  const members = values.map((value) => value[setType]);
  if (!members.every((member) => member !== undefined))
    throw new InvalidInput("A set has a member of another type");
  return { S: { SS: members }, N: { NS: members }, B: { BS: members } }[setType];
}

function mapOf(reader: Reader, level: number, counted: Counted): AttributeValue {
  const map: MutableItem = {};
  for (reader.stepIn(); reader.next() !== null;)
    setAttribute(map, counted(reader.fieldName()!), valueOf(reader, level + 1, counted));
  reader.stepOut();
  return { M: map };
}
