/** Signs the opening of gRPC calls (A6): a POST without a body, to the method's path. */
import { Metadata } from "@grpc/grpc-js";
import type { Clock } from "../core/clock.js";
import { CoveyError } from "../core/errors.js";
import { signRequest, type Credentials } from "../core/signature.js";
import { SIGNING_SERVICE } from "../proto/services.js";

/** A function is called whenever a call or stream is opened, so it should cache what is slow to get. */
export type CredentialsSource = Credentials | (() => Credentials | Promise<Credentials>);

const PROVIDER_TIMEOUT_MS = 10_000;

/** The metadata of a call to `host`. Rejects with MissingAuthenticationTokenException if the source fails. */
export async function signCall(
  source: CredentialsSource | undefined,
  { host, path }: { readonly host: string; readonly path: string },
  clock: Clock,
): Promise<Metadata> {
  const metadata = new Metadata();
  if (source === undefined) return metadata;
  let cancel = (): void => undefined;
  try {
    const credentials = await new Promise<Credentials>((resolve, reject) => {
      cancel = clock.after(PROVIDER_TIMEOUT_MS, () =>
        reject(new Error("the provider did not respond in time")),
      );
      Promise.resolve(typeof source === "function" ? source() : source).then(resolve, reject);
    });
    const options = { credentials, service: SIGNING_SERVICE, region: "covey", nowMs: clock.wallMs() };
    const headers = signRequest({ method: "POST", path, headers: { host } }, options);
    // The host travels as `:authority`.
    for (const [name, value] of Object.entries(headers)) if (name !== "host") metadata.set(name, value);
    return metadata;
  } catch (cause) {
    throw new CoveyError("MissingAuthenticationTokenException", "the client cannot get usable credentials", {
      cause,
    });
  } finally {
    cancel();
  }
}
