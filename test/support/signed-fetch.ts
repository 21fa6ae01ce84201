/** A `fetch` that also reaches secured nodes, so that the same workloads and checks run on open and secured clusters. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { ANY_NODE_NAME } from "../../access/tls/authority.js";
import { signRequest, type Credentials } from "../../core/signature.js";

export interface Access {
  /** The cluster's authorities, as PEM. */
  readonly ca: string;
  readonly credentials: Omit<Credentials, "sessionToken">;
}

const accessByOrigin = new Map<string, Access>();

/** Makes `signedFetch` use `access` for these origins, such as "https://127.0.0.1:8000". */
export function signIn(origins: readonly string[], access: Access): void {
  for (const origin of origins) accessByOrigin.set(origin, access);
}

/** Like `fetch`, and with the same errors. Headers must be a plain object, and the body a string. */
export async function signedFetch(url: string, init: RequestInit): Promise<Response> {
  const { origin, host, pathname, search } = new URL(url);
  const access = accessByOrigin.get(origin);
  if (access === undefined) return fetch(url, init);
  const [method, body, signal] = [
    init.method ?? "GET",
    init.body as string | undefined,
    init.signal ?? undefined,
  ];
  const unsigned: Record<string, string> = { ...(init.headers as Record<string, string>), host };
  delete unsigned["authorization"];
  const service = "x-amz-target" in unsigned ? "dynamodb" : "covey";
  const headers = signRequest(
    { method, path: pathname + search, headers: unsigned, body },
    { credentials: access.credentials, service, region: "local", nowMs: Date.now() },
  );
  try {
    const sent = request(url, { method, headers, signal, ca: access.ca, servername: ANY_NODE_NAME }).end(
      body,
    );
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    sent.on("error", (error) => response.destroy(error));
    return new Response(await text(response), {
      status: response.statusCode!,
      headers: response.headers as Record<string, string>,
    });
  } catch (cause) {
    signal?.throwIfAborted();
    throw new TypeError("fetch failed", { cause });
  }
}
