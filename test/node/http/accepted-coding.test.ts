/** The compression chosen for each `Accept-Encoding` must match DynamoDB's, as recorded at the end of 2025. */
import { expect, it } from "vitest";
import { acceptedCoding } from "../../../node/http/accepted-coding.js";

it.each<[string, string | undefined]>([
  ["gzip", "gzip"],
  ["deflate", "deflate"],
  ["GZIP, identity", "gzip"],
  ["dog, gzip ,, cat", "gzip"],
  ["gzip, deflate", "gzip"],
  ["br, identity, deflate, gzip", "deflate"],
  ["deflate;q=0.5, gzip;q=0.2", "deflate"],
  ["br, gzip;q=0, deflate; q = 0.5 , identity;q=0", "deflate"],
  ["gzip;q=0, gzip;q=1, gzip;q=0", "gzip"],
  ["gzip;q=0.5, identity;q=0.8", "gzip"],
  ["*", "gzip"],
  ["*, deflate", "deflate"],
  ["*, deflate;q=0.5", "gzip"],
  ["*, gzip;q=0.5", "deflate"],
  ["*;q=0.5, identity", "gzip"],
  ["gzip;q=31, deflate;q=51", "gzip"],
  ["deflate;q=0.5, gzip;q=0.x", "gzip"],
  ["deflate;q=-0.5, gzip;q=0.2", "gzip"],
  ["deflate;q=0.5, gzip;q=1;q=0.2", "gzip"],
  ["gzip;q=0.0001", "gzip"],
  ["", undefined],
  ["identity", undefined],
  ["br", undefined],
  ["x-gzip", undefined],
  ["gzip br", undefined],
  ["gzip;q=0", undefined],
  ["gzip ;q=0.", undefined],
  ["gzip; q=0;q=1", undefined],
  ["identity;q=0", undefined],
  ["br;q=0.8, identity;q=0.5, *;q=0", undefined],
])("the header Accept-Encoding: %j selects the response compression %s", (acceptEncoding, coding) => {
  expect(acceptedCoding(acceptEncoding)).toBe(coding);
});
