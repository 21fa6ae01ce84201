/** `covey sink` keeps a search index in sync with a table, despite a lost node and a temporary outage of the index. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { CoveyClient } from "../../../client/index.js";
import { searchSync } from "../../../examples/search-sync.js";
import { MAIN } from "../../support/local-nodes.js";
import { SearchCluster } from "../../support/search-cluster.js";
import { useNodes } from "../support/use-nodes.js";

describe("an external search index that covey sink feeds from a table's stream", () => {
  const nodes = useNodes({ environment: { COVEY_PARTITIONS: "8" } });
  let search: SearchCluster;
  beforeEach(async () => {
    search = await new SearchCluster().start();
  });
  afterEach(() => search.stop());

  it("ends up with the same items as the table, although one node is killed halfway", async () => {
    const [first, lost, other] = nodes().grpc;
    await searchSync({
      endpoint: nodes().http[0]!,
      // List the node that will be killed first, so that the sink connects to it.
      nodes: [lost!, first!, other!],
      searchUrl: search.url,
      covey: [process.execPath, MAIN],
      halfway: () => nodes().kill(1),
    });
    await using client = new CoveyClient({ endpoints: [first!] });
    const items = new Map<string, unknown>();
    for await (const page of client.paginateScan({ tableName: "products", consistentRead: true }))
      for (const item of page.items!) items.set(item["sku"] as string, item);
    expect(items.size).toBe(200);
    expect(search.documents("products")).toEqual(items);
  });
});
