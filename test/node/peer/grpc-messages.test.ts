import fc from "fast-check";
import { expect, it } from "vitest";
import { MessageReader, withPrefix } from "../../../node/peer/call/grpc-messages.js";

it("the gRPC message reader returns the same messages however the byte stream is split into chunks", () => {
  const messages = fc.array(fc.oneof(fc.uint8Array(), fc.uint8Array({ minLength: 300, maxLength: 300 })));
  const sizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1 });
  fc.assert(
    fc.property(messages, sizes, (sent, chunkSizes) => {
      const read: Buffer[] = [];
      const reader = new MessageReader(300, (message) => read.push(message));
      const bytes = Buffer.concat(sent.map(withPrefix));
      for (let at = 0, i = 0; at < bytes.length; i++) {
        const chunk = bytes.subarray(at, at + chunkSizes[i % chunkSizes.length]!);
        expect(reader.read(chunk)).toBeUndefined();
        at += chunk.length;
      }
      expect(read).toEqual(sent.map((message) => Buffer.from(message)));
    }),
  );
});

it.each([
  ["compressed", [1, 0, 0, 0, 0]],
  ["too large", [0, 0, 0, 1, 45]],
  ["too large", [0, 255, 255, 255, 255]],
])("the gRPC message reader refuses a message that is %s, based on its 5-byte header %j", (why, prefix) => {
  expect(new MessageReader(300, () => expect.unreachable()).read(Buffer.from(prefix))).toContain(why);
});
