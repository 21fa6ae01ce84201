/**
 * Protobuf wire types, and the field numbers of Frame in proto/covey/peer/v1/peer.proto. A test checks them against the
 * contract.
 */

export const VARINT = 0;
export const DELIMITED = 2;
export const FIXED32 = 5;

/** The key that precedes a field's value. Fields 1 to 15 take one byte. */
export function fieldKey(field: number, wireType: number): number {
  return (field << 3) | wireType;
}

export const FRAME = { hello: 1, goodbye: 2, ping: 3, pong: 4, bulkWanted: 5, records: 6 } as const;
