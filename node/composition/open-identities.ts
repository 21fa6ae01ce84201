/** Builds a node's IAM API, and starts its background work: fetching providers' keys, and storing times of last use. */
import type { Registry } from "prom-client";
import { IamApi } from "../../access/iam/iam-api.js";
import type { Identities } from "../../access/identities/identities.js";
import { kubernetesProvider } from "../../access/web-identities/provider.js";
import { TokenVerifier } from "../../access/web-identities/token-verifier.js";
import { within } from "../../core/async/within.js";
import { metricsOf } from "../metrics/collectors.js";
import { issuerFetch } from "../security/issuer-fetch.js";
import type { ProcessContext } from "./process-context.js";

const INTERVAL_MS = 5_000;
/** How long a node that stops waits until its last uses are stored. */
const FLUSH_MS = 1_000;

export interface OpenIdentities {
  readonly iam: IamApi;
  /** Stores the uses that this node has noted. Never rejects. */
  readonly flush: () => Promise<void>;
  /** Returns the names of the providers whose keys this node could not fetch at its last attempt. */
  readonly failingProviders: () => string[];
  readonly stop: () => void;
}

export function openIdentities(
  { config, clock, logger }: ProcessContext,
  identities: Identities,
  registry: Registry,
  { agreedMs, isOpen }: { readonly agreedMs: () => number | undefined; readonly isOpen: () => boolean },
): OpenIdentities {
  const { kubernetesApiUrl, kubernetesAudiences, kubernetesCredentialsDirectory } = config;
  let fetches = 0;
  const tokens = new TokenVerifier({
    clock,
    account: () => (identities.isAttached ? identities.catalog.account : undefined),
    kubernetes:
      kubernetesApiUrl === undefined ? undefined : kubernetesProvider(kubernetesApiUrl, kubernetesAudiences),
    fetchDocument: issuerFetch(kubernetesCredentialsDirectory),
    onFetch: ({ provider: { name: provider }, problem }, problemBefore) => {
      fetches++;
      if (problem === problemBefore) return;
      if (problem === undefined) logger.info({ provider }, "keys of an identity provider fetched again");
      else logger.warn({ provider, problem }, "cannot fetch the keys of an identity provider");
    },
  });
  metricsOf(registry, "counter")(
    "covey_auth_key_fetches_total",
    "Attempts to fetch the keys of OpenID Connect providers.",
    () => fetches,
  );
  metricsOf(registry, "gauge")(
    "covey_auth_provider_failing",
    "1 if this node's last attempt to fetch the provider's keys failed.",
    () =>
      tokens.providers().map((provider) => ({
        labels: { provider: provider.name },
        value: Number(tokens.keysOf(provider).problem !== undefined),
      })),
  );

  let isStoreFailing = false;
  const storeUses = async (): Promise<void> => {
    if (config.auth !== "verify" || !isOpen() || !identities.isAttached || !identities.catalog.hasVersion4)
      return;
    try {
      await identities.lastUses!.store(clock.wallMs());
      isStoreFailing = false;
    } catch (error) {
      if (!isStoreFailing) logger.warn({ err: error }, "cannot store the times of last use yet");
      isStoreFailing = true;
    }
  };
  const stop = clock.every(INTERVAL_MS, () => {
    void tokens.maintain();
    void storeUses();
  });
  return {
    failingProviders: () =>
      tokens.providers().flatMap((one) => (tokens.keysOf(one).problem === undefined ? [] : one.name)),
    iam: new IamApi({ identities, clock, agreedMs, tokens }),
    flush: () => within(clock, FLUSH_MS, storeUses),
    stop,
  };
}
