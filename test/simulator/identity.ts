/** What a simulated node remembers beside its store, as a real one does in covey.json: each change is durable at once. */
import type { NodeId } from "../../core/ids.js";
import type { StoreKeeper } from "../../storage/directory/store-keeper.js";

/** The id of a node's nth start. The boot ids are unique, go down as well as up, and are short enough to read. */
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
  /** Over all copies. */
  #starts = 0;

  constructor(nodeId: NodeId) {
    this.storeId = `store of ${nodeId}`;
  }

  get startId(): string {
    return startIdOf(this.#starts);
  }

  /** A life of the node begins. */
  begin(): void {
    this.#starts++;
    this.bootCount++;
    this.startEdition = 0;
    this.isLossAccepted = this.#isNextLossAccepted;
    this.#isNextLossAccepted = false;
  }

  /** What an operator does while the node is stopped. */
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

  /** The returned function puts back what is on disk now. */
  copy(): () => void {
    const { storeEdition, bootCount, distrusted, hasDamagedTail } = this;
    return () => void Object.assign(this, { storeEdition, bootCount, distrusted, hasDamagedTail });
  }
}
