import { status } from "@grpc/grpc-js";
import { describe, expect, it } from "vitest";
import { ConditionalCheckFailedError } from "../../../client/index.js";
import { errorFromStatus } from "../../../client/errors.js";
import { CoveyError, type ErrorCode, type Outcome } from "../../../core/errors.js";
import { serviceError } from "../../../node/grpc/status.js";

const codes: ErrorCode[] = [
  "ValidationException",
  "ResourceNotFoundException",
  "ConditionalCheckFailedException",
  "TransactionCanceledException",
  "ThrottlingException",
  "ServiceUnavailable",
  "InternalServerError",
];

describe("an error sent as a gRPC status", () => {
  it.each(codes.flatMap((code) => (["none", "unknown"] as const).map((outcome) => [code, outcome] as const)))(
    "keeps its code %s, its write outcome (%s) and its details when the client decodes it",
    (code: ErrorCode, outcome: Outcome) => {
      const details = { Item: { a: { S: "ü" } } };
      const sent = serviceError(new CoveyError(code, "what", { outcome, details }));
      const received = errorFromStatus({ ...sent, name: "Error", message: sent.details }, true);
      expect(received).toMatchObject({ code, outcome, details, message: "what" });
      expect(received instanceof ConditionalCheckFailedError).toBe(
        code === "ConditionalCheckFailedException",
      );
    },
  );

  it("is treated as possibly applied if it has no error metadata and the request had been sent", () => {
    const { metadata } = serviceError(new CoveyError("ServiceUnavailable", ""));
    metadata.remove("covey-error-bin");
    const error = { code: status.UNAVAILABLE, details: "x", metadata, name: "Error", message: "x" };
    expect(errorFromStatus(error, true)).toMatchObject({ code: "ServiceUnavailable", outcome: "unknown" });
    expect(errorFromStatus(error, false)).toMatchObject({ code: "ServiceUnavailable", outcome: "none" });
  });
});
