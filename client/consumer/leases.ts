/**
 * Who reads which shard, kept in a table with one item for each: owner, counter, checkpoint. Each worker has an item, too,
 * whose counter it raises from time to time. Whoever has seen that counter stand still for long enough, by its own monotonic
 * clock, takes the worker's leases over. Every change is conditional on the counter that was read, so that two never win at
 * once.
 *
 * An owner that was frozen may go on for a moment after it has lost its lease: its next checkpoint fails, and the new owner
 * begins at the last one. So records are delivered at least once.
 */
import type { Clock } from "../../core/clock.js";
import type { CoveyClient } from "../covey-client.js";
import { ConditionalCheckFailedError } from "../errors.js";
import type { AnsweredItem } from "../requests.js";
import { createKeyTable } from "./key-table.js";

const KEY = "lease";
const WORKER_PREFIX = "worker/";

export interface Lease {
  /** A shard id; of the item that shows that a worker is there, its id with a prefix. */
  readonly name: string;
  /** Empty: nobody. */
  readonly owner: string;
  readonly counter: number;
  /** How far the owner is; empty: not begun. */
  readonly checkpoint: string;
}

export interface LeaseTableOptions {
  readonly client: Pick<CoveyClient, "createTable" | "describeTable" | "putItem" | "deleteItem" | "scanAll">;
  readonly clock: Clock;
  readonly tableName: string;
  readonly workerId: string;
  /** A worker whose counter has stood still for so long has lost its leases. */
  readonly timeoutMs: number;
}

export class LeaseTable {
  readonly #options: LeaseTableOptions;
  /** By id: what the worker last wrote, and since when it has been seen to stand still. */
  #workers = new Map<string, { readonly presence: Lease; readonly sinceMs: number }>();
  /** What this worker last wrote. */
  #presence: Lease | undefined;

  constructor(options: LeaseTableOptions) {
    this.#options = options;
  }

  /** Makes the table when it is missing, and resolves once it can be used. */
  async open(): Promise<void> {
    await createKeyTable({ ...this.#options, key: KEY });
  }

  /** The leases of shards. */
  async list(): Promise<readonly Lease[]> {
    const { client, clock, tableName } = this.#options;
    const leases: Lease[] = [];
    for await (const page of client.scanAll({ tableName, consistentRead: true }))
      leases.push(...page.items!.map(leaseOf));
    const nowMs = clock.monotonicMs();
    const before = this.#workers;
    this.#workers = new Map(
      leases.filter(isPresence).map((presence) => {
        const seen = before.get(presence.owner);
        const isStill = seen?.presence.counter === presence.counter;
        return [presence.owner, isStill ? seen : { presence, sinceMs: nowMs }];
      }),
    );
    return leases.filter((lease) => !isPresence(lease));
  }

  /** Whether the lease has an owner that is alive, as far as `list` has shown. */
  isHeld({ owner }: Lease): boolean {
    const { clock, timeoutMs } = this.#options;
    const worker = this.#workers.get(owner);
    return worker !== undefined && clock.monotonicMs() - worker.sinceMs < timeoutMs;
  }

  /** How many workers are alive, with this one. */
  get workerCount(): number {
    const others = [...this.#workers.values()].filter(
      ({ presence }) => presence.owner !== this.#options.workerId,
    );
    return 1 + others.filter(({ presence }) => this.isHeld(presence)).length;
  }

  /** Keeps all leases of this worker. Clears away what lost ones have left. */
  async showPresence(): Promise<void> {
    const { workerId } = this.#options;
    const own = this.#workers.get(workerId)?.presence;
    this.#presence = own ? await this.keep(own) : await this.add(WORKER_PREFIX + workerId, workerId);
    for (const { presence } of this.#workers.values())
      if (presence !== own && !this.isHeld(presence)) await this.#remove(presence);
  }

  /** Tells the others that this worker is gone. */
  async leave(): Promise<void> {
    if (this.#presence !== undefined) await this.#remove(this.#presence);
  }

  /** Adds a lease, at first of nobody. `undefined`: it is there already. */
  async add(name: string, owner = ""): Promise<Lease | undefined> {
    const lease = { name, owner, counter: 0, checkpoint: "" };
    const answer = await unlessRefused(
      this.#options.client.putItem({
        tableName: this.#options.tableName,
        item: itemOf(lease),
        conditionExpression: `attribute_not_exists(${KEY})`,
      }),
    );
    return answer && lease;
  }

  /** Makes this worker the owner, or says that it still is. `undefined`: another one changed the lease. */
  keep(lease: Lease, checkpoint = lease.checkpoint): Promise<Lease | undefined> {
    return this.#change(lease, this.#options.workerId, checkpoint);
  }

  /** Lets others take the lease at once. */
  async release(lease: Lease, checkpoint = lease.checkpoint): Promise<void> {
    await this.#change(lease, "", checkpoint);
  }

  /** Unless someone has changed it. */
  async #remove({ name, counter }: Lease): Promise<void> {
    await unlessRefused(
      this.#options.client.deleteItem({
        tableName: this.#options.tableName,
        key: { [KEY]: name },
        conditionExpression: "#counter = :counter",
        expressionAttributeNames: { "#counter": "counter" },
        expressionAttributeValues: { ":counter": counter },
      }),
    );
  }

  async #change(lease: Lease, owner: string, checkpoint: string): Promise<Lease | undefined> {
    const changed = { ...lease, owner, checkpoint, counter: lease.counter + 1 };
    const answer = await unlessRefused(
      this.#options.client.putItem({
        tableName: this.#options.tableName,
        item: itemOf(changed),
        conditionExpression: "#counter = :counter",
        expressionAttributeNames: { "#counter": "counter" },
        expressionAttributeValues: { ":counter": lease.counter },
      }),
    );
    return answer && changed;
  }
}

function isPresence({ name }: Lease): boolean {
  return name.startsWith(WORKER_PREFIX);
}

async function unlessRefused<T>(write: Promise<T>): Promise<T | undefined> {
  try {
    return await write;
  } catch (error) {
    if (error instanceof ConditionalCheckFailedError) return undefined;
    throw error;
  }
}

function itemOf({ name, owner, counter, checkpoint }: Lease): AnsweredItem {
  return { [KEY]: name, owner, counter, checkpoint };
}

function leaseOf(item: AnsweredItem): Lease {
  return {
    name: item[KEY] as string,
    owner: item["owner"] as string,
    counter: item["counter"] as number,
    checkpoint: item["checkpoint"] as string,
  };
}
