/** The load PutItem for etcd: the same keys, with the other attributes as one value in plain JSON. */
import { EtcdStore } from "../ycsb/etcd-store.js";
import { itemOf, keyOf } from "./items.js";
import type { LoadOptions, Session } from "./load.js";
import { stepsOf, type Step } from "./operations.js";
import { checkNativeItem } from "./response-check.js";
import { Revisions } from "./revisions.js";

const VERIFIED_ITEMS = 200;

export class EtcdPutSession implements Session {
  readonly #store: EtcdStore;
  readonly #nextStep: () => Step;
  readonly #revisions: Revisions;

  constructor(options: LoadOptions<"PutItem">) {
    this.#store = new EtcdStore(options.addresses);
    this.#nextStep = stepsOf(options);
    this.#revisions = new Revisions(options.items);
  }

  async perform(worker: number): Promise<void> {
    const { item } = this.#nextStep();
    const { pk, sk, ...fields } = itemOf(item, this.#revisions.begin(item));
    await this.#store.insert(worker, { pk, sk }, fields);
    this.#revisions.acknowledge(item);
  }

  async verify(): Promise<number> {
    const sample = this.#revisions.sample(VERIFIED_ITEMS);
    for (const { item, revision } of sample) {
      const [record] = (await this.#store.read(0, keyOf(item))).parse();
      checkNativeItem({ ...record?.key, ...record?.fields }, item, revision);
    }
    return sample.length;
  }

  close(): void {
    this.#store.close();
  }
}
