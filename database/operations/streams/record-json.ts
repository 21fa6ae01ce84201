/** Builds the JSON of stream records by splicing in the stored item images. */
import { createHash } from "node:crypto";
import { encodeItem } from "../../../core/items/item-codec.js";
import { itemSize } from "../../../core/items/item-size.js";
import type { StreamPageRecord } from "../../commands/stream-request.js";
import { addressOfItemKey } from "../../records/record-key.js";
import { jsonOfStored, sizeOfStored } from "../../records/stored-item.js";
import { decodeStreamRecordHead } from "../../records/stream-record.js";
import { openItem } from "../../sealing/sealed-item.js";
import { keyItemOf } from "../../tables/table-key.js";
import type { DatabaseConfig } from "../../database-config.js";
import { sequenceNumberOf } from "./sequence-number.js";
import type { FoundStream } from "./stream-lookup.js";

const EVENT_ID_LENGTH = 32;
/** The identity reported for deletions of expired items. */
const SERVICE = `,"userIdentity":{"PrincipalId":"dynamodb.amazonaws.com","Type":"Service"}`;

export interface Shard extends FoundStream {
  readonly shard: string;
  readonly config: DatabaseConfig;
}

/** Returns the records as a JSON array, split into chunks. */
export function recordsJson(records: readonly StreamPageRecord[], shard: Shard): readonly Uint8Array[] {
  const pieces: Uint8Array[] = [];
  let text = "[";
  records.forEach((record, i) => {
    if (i > 0) text += ",";
    const { itemKey, timeMs, hadOld, hasNew, byService, oldImage, origin } = decodeStreamRecordHead(
      record.head,
    );
    const add = (name: string, stored: Uint8Array | undefined): void => {
      if (stored === undefined) return;
      pieces.push(
        Buffer.from(`${text},"${name}":`, "utf8"),
        jsonOfStored(openItem(shard.table, itemKey, stored)),
      );
      text = "";
    };
    const { newImage } = record;
    const keys = keyItemOf(shard.table, addressOfItemKey(itemKey));
    const sequenceNumber = sequenceNumberOf(record.point);
    const name = hadOld ? (hasNew ? "MODIFY" : "REMOVE") : "INSERT";
    text +=
      `{"eventID":"${eventId(shard, sequenceNumber)}","eventName":"${name}","eventVersion":"1.1",` +
      `"eventSource":"aws:dynamodb","awsRegion":"${shard.config.region}",` +
      `"dynamodb":{"ApproximateCreationDateTime":${Math.floor(timeMs / 1000)},"Keys":`;
    pieces.push(Buffer.from(text, "utf8"), encodeItem(keys));
    text = "";
    add("NewImage", newImage);
    add("OldImage", oldImage);
    const size =
      itemSize(keys) + (newImage ? sizeOfStored(newImage) : 0) + (oldImage ? sizeOfStored(oldImage) : 0);
    text +=
      `,"SequenceNumber":"${sequenceNumber}","SizeBytes":${size},"StreamViewType":"${shard.stream.view}"}` +
      `${byService ? SERVICE : ""}${origin ? `,"covey":${JSON.stringify(origin)}` : ""}}`;
  });
  pieces.push(Buffer.from(`${text}]`, "utf8"));
  return pieces;
}

/** Derives a record's event id from its position, so the id is the same on every read and every node. */
function eventId({ arn, shard }: Shard, sequenceNumber: string): string {
  const hash = createHash("sha256").update(`${arn} ${shard} ${sequenceNumber}`).digest("hex");
  return hash.slice(0, EVENT_ID_LENGTH);
}
