/** Reads S3's responses, which are flat enough to need no XML parser. */
import type { ListedObject } from "../../core/object-store.js";

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

interface ListPage {
  readonly objects: readonly ListedObject[];
  /** Asks for the next page. The last page has none. */
  readonly token: string | undefined;
}

/** Returns undefined if this is not a response to ListObjectsV2. */
export function readListPage(xml: string): ListPage | undefined {
  const token = textOf(xml, "NextContinuationToken");
  const isLast = textOf(xml, "IsTruncated") === "false";
  if (!isLast && !token) return undefined;
  const objects: ListedObject[] = [];
  for (const [entry] of xml.matchAll(/<Contents>.*?<\/Contents>/gs)) {
    const name = textOf(entry, "Key")!;
    // Web consoles create such objects to stand for folders.
    if (!name.endsWith("/")) objects.push({ name, bytes: Number(textOf(entry, "Size")) });
  }
  return { objects, token: isLast ? undefined : token };
}

/** Returns the text of the first element with this name. */
export function textOf(xml: string, element: string): string | undefined {
  return new RegExp(`<${element}>([^<]*)</${element}>`)
    .exec(xml)?.[1]!
    .replace(/&(?:#(x[0-9a-f]{1,5}|\d{1,6})|(\w+));/gi, (whole, number?: string, name?: string) =>
      number === undefined ? (ENTITIES[name!] ?? whole) : String.fromCodePoint(Number(`0${number}`)),
    );
}
