/** A node with running jobs, for the tests of restores and imports. */
import { onTestFinished } from "vitest";
import type { Item } from "../../../../core/items/attribute-value.js";
import { unevenMap } from "../../../support/local-partitions.js";
import { runThrough, runUntil } from "../../../support/run-clock.js";
import { SingleNode } from "../../../support/single-node.js";

export class LoadingNode extends SingleNode {
  constructor(options: ConstructorParameters<typeof SingleNode>[0] = {}) {
    super({ map: unevenMap(2, 3), ...options });
    this.database.start();
    onTestFinished(() => this.database.stop());
  }

  /** Like `run`, but lets time pass until the response. */
  call(...request: Parameters<SingleNode["run"]>): ReturnType<SingleNode["run"]> {
    return runThrough(this.clock, this.run(...request));
  }

  async untilJobsEnd(): Promise<void> {
    const { restores, imports, bulkLoads } = this.database.backup;
    await runUntil(this.clock, () =>
      [restores, imports, bulkLoads].every((jobs) => jobs.running().length === 0),
    );
  }

  /** Resolves to undefined if there is no such table. */
  async statusOf(TableName: string): Promise<string | undefined> {
    if (this.tables.byName(TableName) === undefined) return undefined;
    return (await this.run("DescribeTable", { TableName })).Table.TableStatus;
  }

  /** Returns the items of a table or index, ordered by their attribute `p`. */
  async itemsOf(TableName: string, IndexName?: string): Promise<Item[]> {
    const items: Item[] = [];
    let ExclusiveStartKey: unknown;
    do {
      const page = await this.run("Scan", { TableName, IndexName, ExclusiveStartKey });
      items.push(...page.Items);
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (ExclusiveStartKey !== undefined);
    return items.sort((a, b) => (JSON.stringify(a["p"]) < JSON.stringify(b["p"]) ? -1 : 1));
  }

  /** Calls `hook` before each write to a partition. It can delay the write, or fail it. */
  beforeWrites(hook: (command: Uint8Array, partition: number) => void | Promise<void>): void {
    const write = this.partitions.write.bind(this.partitions);
    this.partitions.write = async (partition, command, options) => {
      await hook(command, partition);
      return await write(partition, command, options);
    };
  }
}
