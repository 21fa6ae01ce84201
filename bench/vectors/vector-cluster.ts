/** Three nodes, with the means to fill, search and watch their vector indexes. */
import { setTimeout as sleep } from "node:timers/promises";
import { BenchCluster } from "../cluster/bench-cluster.js";
import { putOverHttp, TransientError, withCalls, type Call } from "../load/http-table.js";
import { cpuMicrosecondsOf, memoryOf } from "../profile/process-use.js";
import { costOf, runSearches, type Cost, type Searches } from "./cost.js";
import {
  ATTRIBUTES,
  indexInput,
  searchIds,
  type Distance,
  type Search,
  type WireVector,
} from "./requests.js";

const NODES = 3;
const POLL_MS = 500;
const WAIT_MS_MAX = 1_800_000;
const IDLE_CORES_MAX = 0.25;
const SLOW_SEARCH_MS = 500;
const PROGRESS_ITEMS = 50_000;

export class VectorCluster {
  readonly nodes: BenchCluster;

  private constructor(nodes: BenchCluster) {
    this.nodes = nodes;
  }

  static async start(): Promise<VectorCluster> {
    return new VectorCluster(await BenchCluster.start({ nodes: NODES, nodeFlags: [] }));
  }

  /** Runs `work` with one connection to each node. */
  withCalls<T>(work: (calls: readonly Call[]) => Promise<T>): Promise<T> {
    return withCalls(this.nodes.httpAddresses, NODES, work);
  }

  async createTable(input: Record<string, unknown>): Promise<void> {
    await this.withCalls(([call]) => call!("CreateTable", input));
    await this.#untilActive(input["TableName"] as string);
  }

  /** Adds an index that can filter by category, and resolves when it is built. */
  async addIndex(TableName: string, distance: Distance): Promise<void> {
    const VectorIndexUpdates = [{ Create: indexInput(distance, "INLINE_FILTER") }];
    await this.withCalls(([call]) =>
      call!("UpdateTable", { TableName, AttributeDefinitions: ATTRIBUTES, VectorIndexUpdates }),
    );
    await this.#untilActive(TableName, distance);
  }

  /** Writes items 0 to `items` - 1 in batches, and waits for their index rows. */
  put(table: string, items: number, itemOf: (id: number) => object): Promise<Cost> {
    const startMs = performance.now();
    const withProgress = (id: number) => {
      if (id > 0 && id % PROGRESS_ITEMS === 0) console.log(`  ${id} items after ${secondsSince(startMs)} s`);
      return itemOf(id);
    };
    return costOf(this.nodes, items, async () => {
      await putOverHttp(this.nodes.httpAddresses, items, withProgress, { table });
      await this.untilIdle();
    });
  }

  /** Sends the queries to the nodes in turn: first to load the codes and warm up, and then to measure. */
  async search(search: Search, queries: readonly WireVector[]): Promise<Searches> {
    const run = () =>
      this.withCalls((calls) =>
        runSearches(this.nodes, queries, (query, i) => searchIds(calls[i % NODES]!, search, query)),
      );
    await until("searches succeed", async () => {
      const slowestMs = Math.max(...(await run()).latenciesMs);
      if (slowestMs > SLOW_SEARCH_MS)
        console.log(`  a search of the warm-up took ${slowestMs.toFixed(0)} ms`);
      return true;
    });
    await this.untilIdle();
    return run();
  }

  /** Waits until the indexes are up to date and loaded, and compactions have ended. */
  untilIdle(): Promise<void> {
    return until("the nodes are idle", async () => {
      const { cpuMs } = await costOf(this.nodes, 1, () => sleep(POLL_MS));
      if (cpuMs > IDLE_CORES_MAX * POLL_MS) return false;
      const waiting = [
        ...(await this.metric("covey_outbox_bytes")),
        ...(await this.metric("covey_vector_groups_loading")),
      ];
      return waiting.every((value) => value === 0);
    });
  }

  killFirst(): void {
    process.kill(this.nodes.processIds[0]!, "SIGKILL");
  }

  /** Restarts the killed node, and prints how long it takes to load its `rows` (V11). */
  async restartFirst(rows: number): Promise<void> {
    const startMs = performance.now();
    await this.nodes.restart(0);
    const ready = secondsSince(startMs);
    await until("the node has loaded its codes", async () => {
      const [bytes] = await this.metric("covey_vector_memory_bytes");
      const [loading] = await this.metric("covey_vector_groups_loading");
      return bytes! > 0 && loading === 0;
    });
    const perRow = cpuMicrosecondsOf(this.nodes.processIds.slice(0, 1)) / rows;
    console.log(
      `restart: ready after ${ready} s, ${rows} rows loaded after ${secondsSince(startMs)} s; ` +
        `CPU ${perRow.toFixed(0)} µs a row, including the node's start (target: 40)`,
    );
    await this.printMemory();
  }

  async printMemory(): Promise<void> {
    const codes = (await this.metric("covey_vector_memory_bytes")).map((bytes) =>
      (bytes / 2 ** 20).toFixed(1),
    );
    const resident = this.nodes.processIds.map((id) => memoryOf(id).residentMib.toFixed(0));
    const scans = await this.nodes.total("covey_vector_row_scans_total");
    const exact = await this.nodes.total("covey_vector_searches_exact_total");
    console.log(
      `memory of the nodes: codes ${codes.join(" / ")} MiB, resident ${resident.join(" / ")} MiB; ` +
        `${scans} scans of rows and ${exact} exact searches so far`,
    );
  }

  /** Returns each node's value, summed over all labels. */
  async metric(name: string): Promise<number[]> {
    const line = new RegExp(`^${name}(?:\\{.*\\})? (\\S+)$`, "gm");
    const pages = await this.nodes.metrics();
    return pages.map((page) => [...page.matchAll(line)].reduce((sum, [, value]) => sum + Number(value), 0));
  }

  stop(): Promise<void> {
    return this.nodes.stop();
  }

  #untilActive(TableName: string, index?: string): Promise<void> {
    type Output = {
      Table: { TableStatus: string; VectorIndexes?: { IndexName: string; IndexStatus: string }[] };
    };
    const statusIn = ({ Table }: Output) =>
      index === undefined
        ? Table.TableStatus
        : Table.VectorIndexes?.find(({ IndexName }) => IndexName === index)?.IndexStatus;
    return until(`${index ?? TableName} is active`, () =>
      this.withCalls(async (calls) => {
        for (const call of calls)
          if (statusIn(await call("DescribeTable", { TableName })) !== "ACTIVE") return false;
        return true;
      }),
    );
  }
}

/** Polls `isMet`. Prints its transient errors, and rejects on any other. */
async function until(condition: string, isMet: () => Promise<boolean>): Promise<void> {
  const endMs = performance.now() + WAIT_MS_MAX;
  while (performance.now() < endMs) {
    try {
      if (await isMet()) return;
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      console.log(`  waiting until ${condition}: ${error.message}`);
    }
    await sleep(POLL_MS);
  }
  throw new Error(`timed out waiting until ${condition}`);
}

function secondsSince(startMs: number): string {
  return ((performance.now() - startMs) / 1_000).toFixed(1);
}
