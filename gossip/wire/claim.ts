/**
 * Encodes claims about members. A record is forwarded exactly as its owner encoded it, so older nodes preserve fields
 * they do not know.
 *
 *     claim   state u8 · accuser count u8 · accusers (id each) · age in seconds varint · record
 *     record  nodeId · incarnation · host · port · name · storeId · zone · machine · boot count · flags
 *             · cluster id · epoch · system version · expect · three addresses · (fields of later versions) · proof
 *
 * If the machine has the node's own name, it is written as an empty string.
 *
 * The proof shows that the node itself wrote the record (core/node-key.ts). It is absent if the node has no key.
 */
import { MalformedRecordError } from "../../core/byte-writer.js";
import { quoted } from "../../core/errors.js";
import type { NodeId } from "../../core/ids.js";
import { isKeyed, isProven, PROOF_BYTES, type NodeKey } from "../../core/node-key.js";
import { PacketReader } from "./packet-reader.js";
import { PacketWriter } from "./packet-writer.js";
import { INCARNATION_MAX, MEMBER_STATES, type MemberRecord, type MemberState } from "./member.js";

/** Maximum size of an encoded record, chosen so that any claim fits in a datagram along with a header and a message. */
export const RECORD_BYTES_MAX = 800;
export const TEXT_BYTES_MAX = 63;
export const HOST_BYTES_MAX = 253;
export const ACCUSERS_MAX = 8;
const CLAIM_BYTES_MAX = RECORD_BYTES_MAX + ACCUSERS_MAX * (TEXT_BYTES_MAX + 1) + 16;
const AGE_SECONDS_MAX = 2 ** 31;

const FLAG_FORMATTED = 1;
const FLAG_DRAINING = 2;
const FLAG_DISK_FULL = 4;
const FLAG_DISK_CRITICAL = 8;

/** Tags for encoding a `host:port` address. Most addresses have the same host as the gossip address. */
const ADDRESS_NONE = 0;
const ADDRESS_SAME_HOST = 1;
const ADDRESS_OTHER = 2;

export interface Claim {
  readonly state: MemberState;
  readonly record: MemberRecord;
  /** The record's bytes, exactly as its owner wrote them. */
  readonly recordBytes: Uint8Array;
  /** For a suspect, the members whose probes of it failed. Otherwise empty. */
  readonly accusers: readonly NodeId[];
  /**
   * Time since the member died or left, rounded to seconds, so that all nodes forget it at the same time. 0 for live
   * members.
   */
  readonly ageMs: number;
}

/**
 * Encodes a record, and signs it if `key` is given. Throws a RangeError that names the field if the record is invalid,
 * which catches bad settings when a node is configured.
 */
export function encodeRecord(record: MemberRecord, key?: NodeKey): Uint8Array {
  checkRecord(record);
  const writer = new PacketWriter(RECORD_BYTES_MAX);
  writer.id(record.nodeId);
  writer.varint(record.incarnation);
  writer.text(record.host);
  writer.uint16(record.port);
  writer.text(record.name);
  writer.id(record.storeId);
  writer.text(record.zone);
  writer.text(record.machine === record.name ? "" : record.machine);
  writer.varint(record.bootCount);
  const { status } = record;
  writer.varint(
    (status.formatted ? FLAG_FORMATTED : 0) |
      (status.draining ? FLAG_DRAINING : 0) |
      (status.diskFull ? FLAG_DISK_FULL : 0) |
      (status.diskCritical ? FLAG_DISK_CRITICAL : 0),
  );
  writer.id(status.clusterId);
  writer.varint(status.epoch);
  writer.varint(status.systemVersion);
  writer.varint(status.expect);
  for (const address of [record.grpcAddress, record.httpAddress, record.adminAddress]) {
    writeAddress(writer, address, record.host);
  }
  if (key !== undefined) writer.raw(key.prove("gossip record", writer.finish()));
  return writer.finish();
}

/** Whether the record was signed by its own node. Always true for node ids that were not derived from a key. */
export function isAuthentic({ record, recordBytes }: Pick<Claim, "record" | "recordBytes">): boolean {
  if (!isKeyed(record.nodeId)) return true;
  const proofAt = Math.max(0, recordBytes.length - PROOF_BYTES);
  const [statement, proof] = [recordBytes.subarray(0, proofAt), recordBytes.subarray(proofAt)];
  return isProven(record.nodeId, "gossip record", { statement, proof });
}

/** Decodes a record, ignoring any fields appended by later versions. Throws MalformedRecordError. */
function decodeRecord(bytes: Uint8Array): MemberRecord {
  if (bytes.length > RECORD_BYTES_MAX) throw new MalformedRecordError("a record is too long");
  const reader = new PacketReader(bytes);
  const nodeId = reader.id(TEXT_BYTES_MAX);
  const incarnation = reader.varint(INCARNATION_MAX);
  const host = reader.text(HOST_BYTES_MAX);
  const port = reader.uint16();
  const name = reader.text(TEXT_BYTES_MAX);
  const storeId = reader.id(TEXT_BYTES_MAX);
  const zone = reader.text(TEXT_BYTES_MAX);
  const machine = reader.text(TEXT_BYTES_MAX) || name;
  const bootCount = reader.varint(Number.MAX_SAFE_INTEGER);
  const flags = reader.varint(0xffffffff);
  const status = {
    clusterId: reader.id(TEXT_BYTES_MAX),
    formatted: (flags & FLAG_FORMATTED) !== 0,
    epoch: reader.varint(Number.MAX_SAFE_INTEGER),
    systemVersion: reader.varint(Number.MAX_SAFE_INTEGER),
    expect: reader.varint(0xffff),
    draining: (flags & FLAG_DRAINING) !== 0,
    diskFull: (flags & FLAG_DISK_FULL) !== 0,
    diskCritical: (flags & FLAG_DISK_CRITICAL) !== 0,
  };
  const grpcAddress = readAddress(reader, host);
  const httpAddress = readAddress(reader, host);
  const adminAddress = readAddress(reader, host);
  if (nodeId === "" || name === "" || host === "" || port === 0)
    throw new MalformedRecordError("a record lacks a node id, a name or an address");
  return {
    nodeId,
    storeId,
    name,
    zone,
    machine,
    host,
    port,
    grpcAddress,
    httpAddress,
    adminAddress,
    incarnation,
    bootCount,
    status,
  };
}

export function encodeClaim(claim: Omit<Claim, "record">): Uint8Array {
  const writer = new PacketWriter(CLAIM_BYTES_MAX);
  writer.byte(MEMBER_STATES.indexOf(claim.state));
  writer.byte(claim.accusers.length);
  for (const accuser of claim.accusers) writer.id(accuser);
  writer.varint(Math.min(AGE_SECONDS_MAX, Math.round(claim.ageMs / 1_000)));
  writer.raw(claim.recordBytes);
  return writer.finish();
}

/** Decodes a claim, which shares memory with `bytes`. Throws MalformedRecordError. */
export function decodeClaim(bytes: Uint8Array): Claim {
  const reader = new PacketReader(bytes);
  const state = MEMBER_STATES[reader.byte()];
  const accuserCount = reader.byte();
  if (state === undefined || accuserCount > ACCUSERS_MAX)
    throw new MalformedRecordError("unknown state or too many accusers");
  const accusers: NodeId[] = [];
  for (let i = 0; i < accuserCount; i++) accusers.push(reader.id(TEXT_BYTES_MAX));
  const ageMs = reader.varint(AGE_SECONDS_MAX) * 1_000;
  const recordBytes = bytes.subarray(reader.position);
  return { state, record: decodeRecord(recordBytes), recordBytes, accusers, ageMs };
}

function writeAddress(writer: PacketWriter, address: string, gossipHost: string): void {
  const port = Number(address.slice(gossipHost.length + 1));
  if (address === "") writer.byte(ADDRESS_NONE);
  else if (port > 0 && port < 0x10000 && address === `${gossipHost}:${port}`) {
    writer.byte(ADDRESS_SAME_HOST).uint16(port);
  } else writer.byte(ADDRESS_OTHER).text(address);
}

function readAddress(reader: PacketReader, gossipHost: string): string {
  switch (reader.byte()) {
    case ADDRESS_NONE:
      return "";
    case ADDRESS_SAME_HOST:
      return `${gossipHost}:${reader.uint16()}`;
    case ADDRESS_OTHER:
      return reader.text(HOST_BYTES_MAX);
    default:
      throw new MalformedRecordError("unknown address format");
  }
}

function checkRecord(record: MemberRecord): void {
  const texts: [field: string, value: string, bytesMax: number][] = [
    ["nodeId", record.nodeId, TEXT_BYTES_MAX],
    ["storeId", record.storeId, TEXT_BYTES_MAX],
    ["clusterId", record.status.clusterId, TEXT_BYTES_MAX],
    ["name", record.name, TEXT_BYTES_MAX],
    ["zone", record.zone, TEXT_BYTES_MAX],
    ["machine", record.machine, TEXT_BYTES_MAX],
    ["host", record.host, HOST_BYTES_MAX],
    ["grpcAddress", record.grpcAddress, HOST_BYTES_MAX],
    ["httpAddress", record.httpAddress, HOST_BYTES_MAX],
    ["adminAddress", record.adminAddress, HOST_BYTES_MAX],
  ];
  let bytes = 80 + PROOF_BYTES;
  for (const [field, value, bytesMax] of texts) {
    if (value.length > bytesMax || !/^[\x21-\x7e]*$/.test(value)) {
      throw new RangeError(
        `member ${field} must be printable ASCII of at most ${bytesMax} bytes, not ${quoted(value)}`,
      );
    }
    bytes += value.length;
  }
  if (record.nodeId === "" || record.name === "" || record.host === "") {
    throw new RangeError("member needs a nodeId, a name and a host");
  }
  if (bytes > RECORD_BYTES_MAX) {
    throw new RangeError(
      `member name, zone, machine and addresses have ${bytes} bytes together, more than ${RECORD_BYTES_MAX}`,
    );
  }
}
