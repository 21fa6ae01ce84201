/** The state that a node keeps outside its store, simulating `covey.json`. Every change is durable immediately. */
import type { NodeId } from "../../../core/ids.js";
import type { GenerationRecord } from "../../../storage/directory/store-admission.js";
import {
  fromStored,
  nextStoreState,
  toStored,
  type StoreEvent,
} from "../../../storage/directory/store-state.js";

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
  storeState = fromStored({});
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
    this.storeState = fromStored(toStored(this.storeState));
  }

  /** Applies an event while the node is stopped, as `covey accept-loss` does. */
  noteOffline(...event: StoreEvent): void {
    this.storeState = nextStoreState(fromStored(toStored(this.storeState)), ...event);
  }

  async noteStore(...event: StoreEvent): Promise<void> {
    this.storeState = nextStoreState(this.storeState, ...event);
  }

  async recordStart(startGeneration: number): Promise<void> {
    this.startGeneration = startGeneration;
    this.storeGeneration = startGeneration + 1;
    this.storeState = nextStoreState(this.storeState, "opened");
  }

  noteGeneration(generation: number): void {
    this.storeGeneration = generation;
  }

  async startAfter(bootCount: number): Promise<void> {
    this.bootCount = Math.max(this.bootCount, bootCount + 1);
  }

  /** Snapshots the persistent fields. Returns a function that restores them. */
  copy(): () => void {
    const { storeGeneration, bootCount, storeState } = this;
    return () => void Object.assign(this, { storeGeneration, bootCount, storeState });
  }
}
