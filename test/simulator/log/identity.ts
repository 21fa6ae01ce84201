/** The state that a node keeps outside its store, simulating `covey.json`. Every change is durable immediately. */
import type { NodeId } from "../../../core/ids.js";
import type { GenerationRecord } from "../../../storage/directory/store-admission.js";

/**
 * Returns the id of a node's nth start. The ids are unique and short enough to read, but deliberately not monotonic.
 */
export function startIdOf(start: number): string {
  return (start ^ 0b101).toString(16).padStart(8, "0");
}

export class SimulatedIdentity implements GenerationRecord {
  readonly storeId: string;
  storeGeneration = 0;
  bootCount = 0;
  startGeneration = 0;
  distrusted: string | undefined;
  hasDamagedTail = false;
  isLossAccepted = false;
  #isNextLossAccepted = false;
  /**
   * Number of times the node has started. Unlike `bootCount`, it is not rolled back when an old copy of the data
   * directory is restored.
   */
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
    this.startGeneration = 0;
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

  async recordStart(startGeneration: number): Promise<void> {
    this.startGeneration = startGeneration;
    this.storeGeneration = startGeneration + 1;
  }

  noteGeneration(generation: number): void {
    this.storeGeneration = generation;
  }

  async startAfter(bootCount: number): Promise<void> {
    this.bootCount = Math.max(this.bootCount, bootCount + 1);
  }

  /** Snapshots the persistent fields. Returns a function that restores them. */
  copy(): () => void {
    const { storeGeneration, bootCount, distrusted, hasDamagedTail } = this;
    return () => void Object.assign(this, { storeGeneration, bootCount, distrusted, hasDamagedTail });
  }
}
