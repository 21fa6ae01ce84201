/** Handlers for the routes in `api/global-routes.ts`. */
import { validationError } from "../../core/errors.js";
import { GlobalAdmin } from "../../database/global/global-admin.js";
import type { Regions } from "../../database/global/regions.js";
import { isLoopback } from "../config/exposure.js";
import type { GLOBAL_ROUTES } from "./api/global-routes.js";
import type { ParsedInput, RouteOutput } from "./api/routes.js";

type GlobalHandlers = {
  readonly [Name in keyof typeof GLOBAL_ROUTES]: (
    input: ParsedInput<Name>,
  ) => RouteOutput<Name> | Promise<RouteOutput<Name>>;
};

/** `regions` throws until the node belongs to a cluster. */
export function globalHandlers(regions: () => Regions): GlobalHandlers {
  const admin = (): GlobalAdmin => new GlobalAdmin(regions());
  const empty = (work: Promise<void>) => work.then(() => ({}));
  return {
    regions: () => {
      const { region, accountId, clusterId, clusterMs, clock } = regions().options;
      const links = Array.from(regions().links.all, ([name, link]) => ({
        region: name,
        clusterId: link.clusterId,
        urls: link.urls,
        accessKeyId: link.key?.id,
      }));
      return {
        region,
        accountId,
        clusterId,
        nowMs: clusterMs() ?? clock.wallMs(),
        links,
        tables: admin().status(),
      };
    },
    linkRegion: async ({ accountId, urls, checksFirst, ...rest }) => {
      const own = regions().options.accountId;
      if (accountId !== own)
        throw validationError(
          `linked clusters need the same account id, but these have ${own} and ${accountId}`,
        );
      const link = { ...rest, urls: urls.map(checkedUrl) };
      if (checksFirst) await admin().check(link.region, link);
      return await empty(admin().link(link));
    },
    checkLink: async ({ region }) => ({ roundTripMs: await admin().check(region) }),
    unlinkRegion: ({ region, force }) => empty(admin().unlink(region, force)),
    globalWait: ({ table, region, timeoutMs }) => admin().wait(table, region, timeoutMs),
    globalFreeze: ({ table }) => empty(admin().setFrozen(table, true)),
    globalThaw: ({ table }) => empty(admin().setFrozen(table, false)),
    globalResync: ({ table }) => empty(admin().resync(table)),
    globalRemove: ({ table, region }) => empty(admin().remove(table, region)),
  };
}

function checkedUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || url.href !== `${url.origin}/` || !/^https?:$/.test(url.protocol))
    throw validationError("a link's URL must have the form https://HOST:PORT");
  if (url.protocol === "http:" && !isLoopback(url.hostname.replace(/^\[|\]$/g, "")))
    throw validationError(`a link to another machine needs TLS, but ${url.origin} has none`);
  return url.origin;
}
