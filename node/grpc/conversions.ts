/**
 * Converts each unary request of covey.v1.Database to DynamoDB JSON, and the JSON result to the typed response. The
 * converters are derived from the protobuf contract, so new fields are converted automatically.
 */
import protobuf from "protobufjs/light.js";
import contract from "../../proto/generated/database.json" with { type: "json" };
import type { UnaryOperation } from "../../proto/services.js";
import { attributeValue, item } from "./attribute-values.js";
import { byName, enumeration, list, message, plain, timestamp, wrappedList, type Field } from "./fields.js";

interface Conversion {
  readonly request: Field<object>;
  readonly response: Field<object>;
}

/** Messages that have a custom converter. */
const SPECIAL = new Map<string, Field<object>>([
  ["AttributeValue", attributeValue],
  ["Item", item],
  ["Timestamp", timestamp],
]);

let service: protobuf.Service | undefined;
const conversions = new Map<UnaryOperation, Conversion>();

/** Returns an operation's converters. They are built on first use, because building all of them slows a node's start. */
export function conversionOf(operation: UnaryOperation): Conversion {
  let conversion = conversions.get(operation);
  if (conversion === undefined) {
    service ??= protobuf.Root.fromJSON(contract).lookupService("covey.v1.Database");
    const { resolvedRequestType, resolvedResponseType } = service.methods[operation]!;
    conversion = { request: messageOf(resolvedRequestType!), response: messageOf(resolvedResponseType!) };
    conversions.set(operation, conversion);
  }
  return conversion;
}

function messageOf({ name, fieldsArray }: protobuf.Type): Field<object> {
  const special = SPECIAL.get(name);
  if (special !== undefined) return special;
  const members = fieldsArray.map((field) => [field.name, fieldOf(field)] as const);
  // Protobuf has no maps of lists, so a wrapper message with one member represents the list.
  return name.endsWith("List") ? wrappedList(...members[0]!) : message(members);
}

function fieldOf(field: protobuf.Field): Field<unknown> {
  const { resolvedType, repeated, map } = field;
  const element =
    resolvedType instanceof protobuf.Type
      ? messageOf(resolvedType)
      : resolvedType instanceof protobuf.Enum
        ? enumeration(resolvedType)
        : plain;
  if (map) return byName(element);
  return repeated ? list(element) : element;
}
