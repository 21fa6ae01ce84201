/**
 * Turns the text of an export into bytes, page by page. For gzip it compresses each page by itself and joins them into
 * one member (RFC 1952), as pigz does. An export can thus resume after any page, and gunzip notices a missing end.
 */
import { promisify } from "node:util";
import { constants, crc32, deflateRaw, deflateRawSync } from "node:zlib";

const GZIP_HEADER = Buffer.from([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff]);
const deflate = promisify(deflateRaw);

/** The checksum and the length of the text so far. */
export interface TextSum {
  readonly crc: number;
  readonly length: number;
}

export const NO_TEXT: TextSum = { crc: 0, length: 0 };

/** Returns the bytes for `text`, which follows the text that `sum` describes, and the new sum. */
export async function encode(
  text: string,
  sum: TextSum,
  isGzip: boolean,
): Promise<{ bytes: Buffer; sum: TextSum }> {
  const plain = Buffer.from(text);
  if (!isGzip || plain.length === 0) return { bytes: plain, sum };
  const blocks = await deflate(plain, { finishFlush: constants.Z_SYNC_FLUSH });
  return {
    bytes: sum.length === 0 ? Buffer.concat([GZIP_HEADER, blocks]) : blocks,
    sum: { crc: crc32(plain, sum.crc), length: sum.length + plain.length },
  };
}

/** Returns the last bytes of the file. */
export function ending({ crc, length }: TextSum, isGzip: boolean): Buffer {
  if (!isGzip) return Buffer.alloc(0);
  const trailer = Buffer.alloc(8);
  trailer.writeUInt32LE(crc);
  trailer.writeUInt32LE(length % 2 ** 32, 4);
  return Buffer.concat([...(length === 0 ? [GZIP_HEADER] : []), deflateRawSync(""), trailer]);
}
