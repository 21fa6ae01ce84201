/** With synchronous indexes, searches through another node for each item as soon as it is written (V12). */
import { withServers } from "../cluster/with-servers.js";
import { formatCost, runSearches } from "./cost.js";
import { randomVector, searchIds, tableInput, vectorItem } from "./requests.js";
import { VectorCluster } from "./vector-cluster.js";

const SEARCH = { table: "fresh", distance: "COSINE" } as const;

/** Sets the exit code if a search misses its item. */
export function measureFreshness(items: number): Promise<void> {
  return withServers([VectorCluster.start()], async ([covey]) => {
    const Tags = [{ Key: "covey:indexes", Value: "synchronous" }];
    await covey!.createTable({ ...tableInput(SEARCH.table, [SEARCH.distance]), Tags });
    const vectors = Array.from({ length: items }, (_, id) => randomVector(id));
    const searches = await covey!.withCalls((calls) =>
      runSearches(covey!.nodes, vectors, async (vector, id) => {
        await calls[id % calls.length]!("PutItem", { TableName: SEARCH.table, Item: vectorItem(id, vector) });
        return searchIds(calls[(id + 1) % calls.length]!, SEARCH, vector);
      }),
    );
    const found = searches.results.filter(([best], id) => best === id).length;
    console.log(`${found} of ${items} searches found the item just written through another node`);
    console.log(`write and search together: ${formatCost(searches)}`);
    if (found < items) process.exitCode = 1;
  });
}
