/** `covey region`. The functions reject with CommandError. */
import { AdminClient, AdminError } from "../admin/admin-client.js";
import { CommandError } from "../command-context.js";
import { Connection } from "../connection.js";
import { confirmOrStop, endpointOf } from "../data/session.js";
import { escapeLines, formatDuration, table } from "../format.js";
import { jsonOf, type InspectOptions } from "../inspect/options.js";
import type { Grant } from "./link-user.js";
import { linkClusters, openCluster } from "./link.js";
import { peerOf, type GlobalContext, type OwnOptions, type PairOptions } from "./options.js";

export async function link(context: GlobalContext, options: PairOptions & Grant): Promise<void> {
  const own = { ...options, endpoint: await endpointOf(options, context) };
  for (const line of await linkClusters(own, peerOf(options), options))
    context.print(escapeLines(`${line}\n`));
}

export async function list({ print }: GlobalContext, options: InspectOptions): Promise<void> {
  const admin = new AdminClient(options.admin, Connection.of(options));
  const check = (region: string) =>
    admin.call("checkLink", { region }).catch((error: unknown) => {
      if (!(error instanceof AdminError)) throw error;
      return { problem: error.message };
    });
  const { region, links: stored } = await admin.call("regions");
  const links = await Promise.all(stored.map(async (one) => ({ ...one, ...(await check(one.region)) })));
  if (options.output === "json") return print(jsonOf({ region, links }));
  if (links.length === 0) return print(`${region} has no links; see "covey region link --help"\n`);
  const rows = links.map((one) => [
    one.region,
    one.urls.join(),
    one.accessKeyId ?? "none",
    "problem" in one ? one.problem : `works (${formatDuration(one.roundTripMs)})`,
  ]);
  print(
    escapeLines(`this cluster is ${region}\n${table([["REGION", "URLS", "ACCESS KEY", "LINK"], ...rows])}`),
  );
}

/** Does not call the other cluster, which may be lost. */
export async function unlink(
  context: GlobalContext,
  region: string,
  options: OwnOptions & { readonly force?: true },
): Promise<void> {
  const endpoint = await endpointOf(options, context);
  const cluster = await openCluster({ ...options, endpoint });
  const { force } = options;
  const used = cluster.tables.filter(
    ({ replicas }) => force && replicas.some((one) => one.region === region),
  );
  for (const { name } of used)
    context.print(`"${name}" loses ${region}, and the writes that it has not sent\n`);
  await confirmOrStop(context, options, `In ${cluster.region}, delete the link to ${region} and its user?`);
  // This comes first, because it is refused while a table uses the link.
  await cluster.admin.call("unlinkRegion", { region, force });
  const user = cluster.userFor(region);
  if (await user?.delete()) context.print(`deleted the user ${user!.name}\n`);
  else if (!cluster.linkTo(region) && used.length === 0)
    throw new CommandError(`${cluster.region} has no link to ${region}`);
  else if (user)
    context.print(
      `WARNING: ${endpoint} has no user ${user.name}. If that is not the endpoint of ${cluster.region}, the user's key still works: repeat the command with --endpoint.\n`,
    );
  context.print(
    `unlinked ${region}; if that cluster still exists, run "covey region unlink ${cluster.region}" there\n`,
  );
}
