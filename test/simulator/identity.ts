/** The state that a node keeps outside its store, simulating `covey.json`. Every change is durable immediately. */
import type { NodeId } from "../../core/ids.js";
import type { StoreKeeper } from "../../storage/directory/store-keeper.js";

/**
 * Returns the id of a node's nth start. The ids are unique and short enough to read, but deliberately not monotonic.
 */
export function startIdOf(start: number): string {
  return (start ^ 0b101).toString(16).padStart(8, "0");
}

export class SimulatedIdentity implements StoreKeeper {
  readonly storeId: string;
  storeEdition = 0;
  bootCount = 0;
  startEdition = 0;
  distrusted: string | undefined;
  hasDamagedTail = false;
  isLossAccepted = false;
  #isNextLossAccepted = false;
  /** Not rolled back when a copy is restored. */
  #starts = 0;

  constructor(nodeId: NodeId) {
    this.storeId = `store of ${nodeId}`;
  }

  get startId(): string {
    return startIdOf(this.#starts);
  }

  /** Called each time the node starts. */
  begin(): void {
    this.#starts++;
    this.bootCount++;
    this.startEdition = 0;
    this.isLossAccepted = this.#isNextLossAccepted;
    this.#isNextLossAccepted = false;
  }

  /** Simulates an operator running `covey accept-loss` while the node is stopped. */
  acceptLoss(): void {
    this.distrusted = undefined;
    this.hasDamagedTail = false;
    this.#isNextLossAccepted = true;
  }

  async distrust(reason: string): Promise<void> {
    this.distrusted ??= reason;
  }

  async recordStart(startEdition: number): Promise<void> {
    this.startEdition = startEdition;
    this.storeEdition = startEdition + 1;
  }

  noteEdition(edition: number): void {
    this.storeEdition = edition;
  }

  async startAfter(bootCount: number): Promise<void> {
    this.bootCount = Math.max(this.bootCount, bootCount + 1);
  }

  /** Snapshots the persistent fields. Returns a function that restores them. */
  copy(): () => void {
    const { storeEdition, bootCount, distrusted, hasDamagedTail } = this;
    return () => void Object.assign(this, { storeEdition, bootCount, distrusted, hasDamagedTail });
  }
}
