/** Reads this cluster's folder as a new cluster would, which has nothing but the store and the secret (B21). */
import { DamagedObjectError } from "../../core/object-store.js";
import type { BackupServices } from "./backup-services.js";
import type { Inspection } from "./objects/inspection.js";
import { OtherCluster, type LastState } from "./records/other-clusters.js";

/**
 * Reads the keys, the newest head and its catalog, and reports what is damaged. It then stores the catalog's damaged parts
 * again. Resolves to undefined if nothing can be read. Rejects with the store's other errors.
 */
export async function readAsNewCluster(
  { stores, archiver, catalog, clusterId }: BackupServices,
  inspection: Pick<Inspection, "report">,
  signal: AbortSignal,
): Promise<{ readonly cluster: OtherCluster; readonly state: LastState } | undefined> {
  try {
    const cluster = new OtherCluster(clusterId, await stores.withStoredKeys(signal));
    const state = await cluster.lastState(signal);
    if (state === undefined) throw new DamagedObjectError("head/", "is missing");
    for (const name of state.damaged) inspection.report(new DamagedObjectError(name, "is damaged"));
    const errors = state.catalog.unreadable.map(({ error }) => error);
    for (const error of errors) inspection.report(error);
    if (errors.length > 0) {
      await archiver.rounds.storeHead();
      const names = errors.map(({ objectName }) => objectName);
      await catalog.repair(await stores.own(signal), names, signal);
    }
    return { cluster, state };
  } catch (error) {
    inspection.report(error);
    return undefined;
  }
}
