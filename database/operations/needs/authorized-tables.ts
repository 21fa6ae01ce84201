/**
 * The gate (P2). What a request needs depends on its tables: their keys, tags and policies. These can change whenever an
 * operation waits, or refreshes the catalog. So operations see the catalog through this class, which asks again before it
 * shows them anything newer than what the request was allowed on.
 */
import type { Authorize } from "../../../access/need.js";
import type { CatalogEntry, TableStatus } from "../../tables/table-catalog.js";
import type { TableProperties, TableDefinition } from "../../tables/table-definition.js";
import type { OperationNeed, Tables } from "../operation.js";

export class AuthorizedTables implements Tables {
  readonly #tables: Tables;
  readonly #needs: () => readonly OperationNeed[];
  readonly #authorize: Authorize;
  #allowedGeneration: number | undefined;

  constructor(tables: Tables, needs: () => readonly OperationNeed[], authorize: Authorize) {
    this.#tables = tables;
    this.#needs = needs;
    this.#authorize = authorize;
  }

  /**
   * Throws AccessDeniedException. Returns a promise only if the request names something that this node does not know yet,
   * whose policy or tags may allow it.
   */
  admit(): Promise<void> | undefined {
    const needs = this.#needs();
    if (needs.some((need) => need.isMissing)) return this.refresh().finally(() => this.#checked());
    this.#allow(needs);
    return undefined;
  }

  get sealsNewTables(): boolean {
    return this.#tables.sealsNewTables;
  }

  get generation(): number {
    return this.#tables.generation;
  }

  byName(name: string): CatalogEntry | undefined {
    return this.#checked().byName(name);
  }

  usable(name: string): TableDefinition {
    return this.#checked().usable(name);
  }

  described(name: string): CatalogEntry {
    return this.#checked().described(name);
  }

  names(): Promise<readonly string[]> {
    return this.#checked().names();
  }

  statusOf(entry: CatalogEntry): TableStatus {
    return this.#tables.statusOf(entry);
  }

  refresh(): Promise<void> {
    return this.#tables.refresh();
  }

  create(table: TableProperties): Promise<void> {
    return this.#checked().create(table);
  }

  change(name: string, change: (entry: CatalogEntry) => TableDefinition): Promise<CatalogEntry> {
    return this.#checked().change(name, (entry) => {
      this.#checked();
      return change(entry);
    });
  }

  #checked(): Tables {
    if (this.#allowedGeneration !== this.generation) this.#allow(this.#needs());
    return this.#tables;
  }

  #allow(needs: readonly OperationNeed[]): void {
    for (const need of needs) this.#authorize(need, needs.length);
    this.#allowedGeneration = this.generation;
  }
}
