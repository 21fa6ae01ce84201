/**
 * In memory, attribute values have DynamoDB's JSON wire format: an object with exactly one property, named after the
 * type. Requests, storage and responses all use this format, so values are never converted.
 *
 * Clients choose attribute names, which may be `__proto__` or `constructor`. Items are plain objects, so read them with
 * `attributeOf` (own properties only) and write them with `setAttribute`. Copying with `{ ...item }` is safe.
 */

/**
 * The content of each type. Numbers are decimal text and binaries are base64 text. Sets are unordered and have no
 * duplicates.
 */
interface Contents {
  readonly S: string;
  readonly N: string;
  readonly B: string;
  readonly BOOL: boolean;
  readonly NULL: true;
  readonly M: Readonly<Record<string, AttributeValue>>;
  readonly L: readonly AttributeValue[];
  readonly SS: readonly string[];
  readonly NS: readonly string[];
  readonly BS: readonly string[];
}

export type AttributeType = keyof Contents;
/** The types that a key attribute can have. */
export type KeyType = "S" | "N" | "B";

/** A value of one type. The other properties are declared absent, so that `value.S !== undefined` narrows the type. */
export type ValueOf<T extends AttributeType> = { readonly [P in T]: Contents[P] } & {
  readonly [P in Exclude<AttributeType, T>]?: never;
};

export type AttributeValue = { [T in AttributeType]: ValueOf<T> }[AttributeType];

/** Attributes keyed by name. Also used for keys and for the content of maps. */
export type Item = Readonly<Record<string, AttributeValue>>;

/** An item under construction. */
export type MutableItem = Record<string, AttributeValue>;

/** Returns the type of a valid attribute value. */
export function typeOf(value: AttributeValue): AttributeType {
  for (const type in value) return type as AttributeType;
  throw new Error("attribute value has no type");
}

/** Returns the attribute's value, or `undefined` if the item has no such attribute. */
export function attributeOf(item: Item, name: string): AttributeValue | undefined {
  return Object.hasOwn(item, name) ? item[name] : undefined;
}

/** Sets an attribute. Plain assignment would lose an attribute named `__proto__`. */
export function setAttribute<Value>(item: Record<string, Value>, name: string, value: Value): void {
  if (name === "__proto__") {
    Object.defineProperty(item, name, { value, enumerable: true, configurable: true, writable: true });
  } else {
    item[name] = value;
  }
}
