/** Runs dynalite, an independent DynamoDB implementation, in this process as a test oracle. */
import { createRequire } from "node:module";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";

const dynalite = createRequire(import.meta.url)("dynalite") as (options: object) => Server;

/**
 * dynalite uses DynamoDB's error wording from before mid-2026. DynamoDB now reports any problem with a write request as
 * a validation error, not only shape violations. `currentWording` converts the old messages to the new form.
 */
const WRITES: readonly string[] = ["PutItem", "UpdateItem", "DeleteItem"];
/** Matches the errors that a write detects only after it has loaded its table or item. */
const WITH_TABLE =
  /^\d+ validation error|part of the key|does not match the schema|update expression|in the item$|Number \w+flow|Type mismatch/;

export function currentWording(operation: string, response: OracleResponse): OracleResponse {
  if (response.ok || response.code !== "ValidationException" || !WRITES.includes(operation)) return response;
  if (WITH_TABLE.test(response.message)) return response;
  return { ...response, message: `1 validation error detected: ${response.message}` };
}

/** dynalite's response: either a body, or an error code and message. */
export type OracleResponse =
  | { readonly ok: true; readonly body: unknown }
  | { readonly ok: false; readonly code: string; readonly message: string };

export class DynaliteOracle {
  readonly #server = dynalite({ createTableMs: 0, deleteTableMs: 0, updateTableMs: 0 });
  #url = "";

  async start(): Promise<void> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    this.#url = `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  async stop(): Promise<void> {
    await new Promise<void>((resolve, reject) =>
      this.#server.close((error) => (error ? reject(error) : resolve())),
    );
  }

  async run(operation: string, input: unknown): Promise<OracleResponse> {
    const response = await fetch(this.#url, {
      method: "POST",
      headers: {
        "content-type": "application/x-amz-json-1.0",
        "x-amz-target": `DynamoDB_20120810.${operation}`,
        "x-amz-date": "20261122T000000Z",
        authorization:
          "AWS4-HMAC-SHA256 Credential=a/20261122/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=a",
        connection: "close",
      },
      body: JSON.stringify(input),
    });
    const text = await response.text();
    const body = (text === "" ? {} : JSON.parse(text)) as Record<string, string>;
    if (response.ok) return { ok: true, body };
    return {
      ok: false,
      code: body["__type"]!.replace(/^.*#/, ""),
      message: body["message"] ?? body["Message"] ?? "",
    };
  }
}
