/**
 * Stands in for the database until the node belongs to a cluster. The ports are already open, and requests fail with
 * the reason why the node is not ready.
 */
import { CoveyError } from "../../core/errors.js";
import type { Database, RequestContext } from "../../database/database.js";

export class GatedDatabase implements Pick<Database, "operations" | "execute"> {
  readonly operations: ReadonlySet<string>;
  readonly #waitingFor: () => string;
  #database: Database | undefined;

  constructor(operations: ReadonlySet<string>, waitingFor: () => string) {
    this.operations = operations;
    this.#waitingFor = waitingFor;
  }

  open(database: Database): void {
    this.#database = database;
  }

  execute(operation: string, input: unknown, context: RequestContext): Promise<Uint8Array> {
    if (this.#database !== undefined) return this.#database.execute(operation, input, context);
    return Promise.reject(
      new CoveyError("ServiceUnavailable", `this node is not ready: ${this.#waitingFor()}`),
    );
  }
}
