import { hash } from "node:crypto";
import { expect, it } from "vitest";
import { SigningKey } from "../../access/signatures/signing-key.js";

// The "get-vanilla" case from the AWS Signature Version 4 test suite.
const key = new SigningKey(
  "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY",
  "20150830/us-east-1/service/aws4_request",
);
const DATE = "20150830T123600Z";
const REQUEST = `GET\n/\n\nhost:example.amazonaws.com\nx-amz-date:${DATE}\n\nhost;x-amz-date\n${hash("sha256", "")}`;
const SIGNATURE = "5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31";

it.each([
  ["empty", ""],
  ["cut short", SIGNATURE.slice(0, -1)],
  ["extended", `${SIGNATURE}0`],
  ["altered", `${SIGNATURE.slice(0, -1)}0`],
  ["in upper case", SIGNATURE.toUpperCase()],
  ["ended by a wide character with the right low byte", `${SIGNATURE.slice(0, -1)}\u0131`],
])(
  "signature verification refuses a bad request signature, even right after accepting the valid one: %s",
  (_, signature) => {
    expect(key.accepts(SIGNATURE, DATE, REQUEST)).toBe(true);
    expect(key.accepts(signature, DATE, REQUEST)).toBe(false);
  },
);
