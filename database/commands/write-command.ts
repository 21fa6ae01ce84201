/**
 * The writes that travel to a partition's proposer.
 *
 *     put, update, delete  1 to 3, see item-command.ts
 *     sweep   4, keys: deletes rows, whatever they are
 *     close   5, table ids: refuses every later write to dropped tables, for good
 *     expire  see expire-command.ts
 *     retain  see retain-command.ts
 *     feed, fence  see feed-command.ts
 *     adopt, fill  see attachment-commands.ts
 *     reseal  see reseal-command.ts
 *     transactions  see transaction-command.ts
 */
import { ByteReader, ByteWriter, MalformedRecordError } from "../../core/byte-writer.js";
import {
  ADOPT_CODE,
  encodeAdopt,
  encodeFill,
  FILL_CODE,
  readAdopt,
  readFill,
  type AdoptCommand,
  type FillCommand,
} from "./attachment-commands.js";
import { encodeExpire, EXPIRE_CODE, readExpire, type ExpireCommand } from "./expire-command.js";
import { encodeReseal, readReseal, RESEAL_CODE, type ResealCommand } from "./reseal-command.js";
import { encodeRetain, readRetain, RETAIN_CODE, type RetainCommand } from "./retain-command.js";
import {
  encodeFeed,
  encodeFenceCommand,
  FEED_CODE,
  FENCE_CODE,
  readFeed,
  readFenceCommand,
  type FeedCommand,
  type FenceCommand,
} from "./feed-command.js";
import {
  decodeItemCommand,
  encodeItemCommand,
  isItemCommand,
  type ItemWriteCommand,
} from "./item-command.js";
import { readTableIds, writeTableIds } from "./table-ids.js";
import {
  encodeTransaction,
  readTransaction,
  TRANSACTION_CODE,
  type TransactionCommand,
} from "./transaction-command.js";

export interface SweepCommand {
  readonly kind: "sweep";
  readonly keys: readonly Uint8Array[];
}

export interface CloseCommand {
  readonly kind: "close";
  readonly tableIds: readonly number[];
}

export type DatabaseCommand =
  | ItemWriteCommand
  | SweepCommand
  | CloseCommand
  | ExpireCommand
  | RetainCommand
  | FeedCommand
  | FenceCommand
  | AdoptCommand
  | FillCommand
  | ResealCommand
  | TransactionCommand;

const Code = { sweep: 4, close: 5 } as const;

export function encodeCommand(command: DatabaseCommand): Uint8Array {
  switch (command.kind) {
    case "put":
    case "update":
    case "delete":
      return encodeItemCommand(command);
    case "sweep": {
      const writer = new ByteWriter(1024).byte(Code.sweep).varint(command.keys.length);
      for (const key of command.keys) writer.bytes(key);
      return writer.finish();
    }
    case "close":
      return writeTableIds(new ByteWriter(8).byte(Code.close), command.tableIds).finish();
    case "expire":
      return encodeExpire(command);
    case "retain":
      return encodeRetain(command);
    case "feed":
      return encodeFeed(command);
    case "fence":
      return encodeFenceCommand(command);
    case "adopt":
      return encodeAdopt(command);
    case "fill":
      return encodeFill(command);
    case "reseal":
      return encodeReseal(command);
    case "transaction":
      return encodeTransaction(command);
  }
}

/** Byte arrays of the command alias `bytes`. Throws MalformedRecordError on bytes that `encodeCommand` cannot make. */
export function decodeCommand(bytes: Uint8Array): DatabaseCommand {
  const reader = new ByteReader(bytes);
  const code = reader.byte();
  if (isItemCommand(code)) return decodeItemCommand(bytes);
  switch (code) {
    case Code.sweep: {
      const keys = Array.from({ length: reader.varint() }, () => reader.bytes());
      return { kind: "sweep", keys };
    }
    case Code.close:
      return { kind: "close", tableIds: readTableIds(reader) };
    case EXPIRE_CODE:
      return readExpire(reader);
    case RETAIN_CODE:
      return readRetain(reader);
    case FEED_CODE:
      return readFeed(reader);
    case FENCE_CODE:
      return readFenceCommand(reader);
    case ADOPT_CODE:
      return readAdopt(reader);
    case FILL_CODE:
      return readFill(reader);
    case RESEAL_CODE:
      return readReseal(reader);
    case TRANSACTION_CODE:
      return readTransaction(reader);
    default:
      throw new MalformedRecordError(`unknown database command code ${code}`);
  }
}
