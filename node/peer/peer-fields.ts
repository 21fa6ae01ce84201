/**
 * Protobuf wire types, and the field numbers of Frame in proto/covey/peer/v1/peer.proto. A test checks them against the
 * contract.
 */

export const VARINT = 0;
export const DELIMITED = 2;
export const FIXED32 = 5;

/** Returns the key that precedes a field's value on the wire. It takes one byte for fields 1 to 15. */
export function fieldKey(field: number, wireType: number): number {
  return (field << 3) | wireType;
}

export const FRAME = { hello: 1, goodbye: 2, ping: 3, pong: 4, bulkWanted: 5, records: 6 } as const;
