/**
 * An AWS SDK client that sends each attempt to a random node, as a load balancer would. It retries until it gets a
 * definite response, so the caller always knows whether a write happened.
 */
import { setTimeout as delay } from "node:timers/promises";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { nextInteger, SeededRandom } from "../../../core/random.js";
import { SEED } from "../../harness/mode.js";
import type { Access } from "../../support/signed-fetch.js";
import { WAIT_MS } from "./waiting.js";

const RETRY_MS = 50;
const SOCKETS_MAX = 128;

/** `endpoints` are URLs that differ only in their ports. A secured cluster needs `access`. The caller must destroy the client. */
export function balancedClient(endpoints: readonly string[], access?: Access): DynamoDB {
  const client = new DynamoDB({
    endpoint: endpoints[0]!,
    region: "local",
    credentials: access?.credentials ?? { accessKeyId: "any", secretAccessKey: "any" },
    requestHandler: {
      httpAgent: { maxSockets: SOCKETS_MAX },
      httpsAgent: { maxSockets: SOCKETS_MAX, ca: access?.ca },
    },
    maxAttempts: WAIT_MS / RETRY_MS,
    // Use a custom strategy, because the SDK's default has a retry budget that a dead node would exhaust.
    retryStrategy: {
      acquireInitialRetryToken: async () => retryToken(0),
      refreshRetryTokenForRetry: async (token, { errorType, error }) => {
        // A node whose clock is wrong refuses signatures, but the next node accepts them.
        const isFinal = errorType === "CLIENT_ERROR" && error?.name !== "InvalidSignatureException";
        if (isFinal || token.getRetryCount() * RETRY_MS > WAIT_MS) throw new Error("no retry");
        await delay(RETRY_MS);
        return retryToken(token.getRetryCount() + 1);
      },
      recordSuccess: () => undefined,
    },
  });
  const random = new SeededRandom(SEED);
  const ports = endpoints.map((endpoint) => Number(new URL(endpoint).port));
  client.middlewareStack.add(
    (next) => (args) => {
      (args.request as { port: number }).port = ports[nextInteger(random, ports.length)]!;
      return next(args);
    },
    { step: "deserialize" },
  );
  return client;
}

function retryToken(count: number): { getRetryCount: () => number; getRetryDelay: () => number } {
  return { getRetryCount: () => count, getRetryDelay: () => 0 };
}
