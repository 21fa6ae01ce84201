/**
 * The lines of an export's data files, as DynamoDB writes them. Images are canonical DynamoDB JSON, and each line ends
 * with a line break.
 *
 * Source: "DynamoDB table export output format" in the Amazon DynamoDB Developer Guide.
 */
import { asBuffer } from "../../../core/bytes.js";
import type { AttributeValue, Item } from "../../../core/items/attribute-value.js";

export type ExportFormat = "DYNAMODB_JSON" | "ION";

/** One item of an incremental export. An image is absent if the item did not exist, or if the view leaves it out. */
export interface ExportRecord {
  /** Unix second of the item's last change. */
  readonly second: number;
  readonly keys: Item;
  readonly oldImage: Uint8Array | undefined;
  readonly newImage: Uint8Array | undefined;
}

const ITEM_START = Buffer.from('{"Item":');
const LINE_END = Buffer.from("}\n");
const ION_KEYWORDS: ReadonlySet<string> = new Set(["null", "true", "false", "nan"]);

const textOf = (json: Uint8Array): string => asBuffer(json).toString();

export const parseImage = (json: Uint8Array): Item => JSON.parse(textOf(json)) as Item;

/** Returns a line of a full export. */
export function itemLine(format: ExportFormat, item: Uint8Array): Buffer {
  return format === "ION"
    ? Buffer.from(`$ion_1_0 {Item:${ionStruct(parseImage(item))}}\n`)
    : Buffer.concat([ITEM_START, item, LINE_END]);
}

/** Returns a line of an incremental export. */
export function recordLine(format: ExportFormat, { second, keys, oldImage, newImage }: ExportRecord): Buffer {
  const metadata = { WriteTimestampMicros: { N: `${second}000000` } };
  const images = Object.entries({ OldImage: oldImage, NewImage: newImage }).flatMap(([name, image]) =>
    image === undefined
      ? []
      : format === "ION"
        ? `,${name}:${ionStruct(parseImage(image))}`
        : `,"${name}":${textOf(image)}`,
  );
  return Buffer.from(
    format === "ION"
      ? `$ion_1_0 {Record:{Keys:${ionStruct(keys)},Metadata:${ionStruct(metadata)}${images.join("")}}}\n`
      : `{"Metadata":${JSON.stringify(metadata)},"Keys":${JSON.stringify(keys)}${images.join("")}}\n`,
  );
}

function ionStruct(item: Item): string {
  const fields = Object.entries(item).map(([name, value]) => {
    const isIdentifier = /^[A-Za-z_]\w*$/.test(name) && !ION_KEYWORDS.has(name);
    return `${isIdentifier ? name : ionSymbol(name)}:${ionValue(value)}`;
  });
  return `{${fields.join(",")}}`;
}

function ionValue(value: AttributeValue): string {
  if (value.S !== undefined) return ionString(value.S);
  if (value.N !== undefined) return ionDecimal(value.N);
  if (value.B !== undefined) return ionBlob(value.B);
  if (value.BOOL !== undefined) return String(value.BOOL);
  if (value.M !== undefined) return ionStruct(value.M);
  if (value.L !== undefined) return `[${value.L.map(ionValue).join(",")}]`;
  if (value.SS !== undefined) return `$dynamodb_SS::[${[...new Set(value.SS.map(ionString))].join(",")}]`;
  if (value.NS !== undefined) return `$dynamodb_NS::[${value.NS.map(ionDecimal).join(",")}]`;
  if (value.BS !== undefined) return `$dynamodb_BS::[${value.BS.map(ionBlob).join(",")}]`;
  return "null";
}

/** A JSON string is also an Ion string, unless it has a lone surrogate. That becomes U+FFFD, as it does in a key. */
const ionString = (text: string): string => JSON.stringify(text.replace(/\p{Surrogate}/gu, "\ufffd"));

/** Amazon's reader takes a field name such as `$10` for the id of a symbol, unless it is in single quotes. */
const ionSymbol = (name: string): string => `'${ionString(name).slice(1, -1).replaceAll("'", "\\'")}'`;

const ionBlob = (base64: string): string => `{{${base64}}}`;

/** Without a point or an exponent, Ion would read an integer. Trailing zeros would count as significant digits. */
function ionDecimal(canonical: string): string {
  if (canonical.includes(".")) return canonical;
  const [, digits, zeros] = /^(.*[1-9])(0+)$/.exec(canonical) ?? [];
  return zeros === undefined ? `${canonical}.` : `${digits}d${zeros.length}`;
}
