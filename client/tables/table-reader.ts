import { paginateByKey, type Paginator, type ReadAllOptions } from "../bulk/paginator.js";
import {
  paginateSegments,
  type ParallelScanInput,
  type ParallelScanOptions,
  type SegmentPage,
} from "../bulk/parallel-scan.js";
import type { CallOptions, PageOutput, QueryInput, ScanInput } from "../requests.js";
import type { TableClient } from "./table-client.js";

/** A read's input without the table, and without the members that would return something other than whole items. */
export type TableRead<Input> = Omit<Input, "tableName" | "indexName" | "projectionExpression" | "select">;

/** A page that always has `items`. */
export type ItemsPage<Page extends PageOutput<unknown>> = Page & Required<Pick<Page, "items">>;

/** Typed queries and scans of a table or one of its indexes. */
export class TableReader<Item> {
  readonly #client: TableClient;
  readonly #target: { readonly tableName: string; readonly indexName?: string };

  constructor(client: TableClient, target: { readonly tableName: string; readonly indexName?: string }) {
    this.#client = client;
    this.#target = target;
  }

  /**
   * Reads one page of the items with one partition key.
   *
   * @returns `{ items, count, scannedCount, lastEvaluatedKey }`.
   * @throws The errors of `CoveyClient.query`.
   * @example
   * const { items } = await chat.query({
   *   keyConditionExpression: "chat = :chat",
   *   expressionAttributeValues: { ":chat": "garden" },
   * });
   */
  query(input: TableRead<QueryInput>, options?: CallOptions): Promise<ItemsPage<PageOutput<Item>>> {
    return this.#client.query({ ...input, ...this.#target }, options) as Promise<ItemsPage<PageOutput<Item>>>;
  }

  /**
   * Reads one page of all items.
   *
   * @returns `{ items, count, scannedCount, lastEvaluatedKey }`.
   * @throws The errors of `CoveyClient.scan`.
   * @example
   * const { items } = await chat.scan({ limit: 50 });
   */
  scan(input: TableRead<ScanInput> = {}, options?: CallOptions): Promise<ItemsPage<PageOutput<Item>>> {
    return this.#client.scan({ ...input, ...this.#target }, options) as Promise<ItemsPage<PageOutput<Item>>>;
  }

  /**
   * Reads all pages of a query, each when the loop asks for it.
   *
   * @returns The pages. Call `items()` to iterate over the items instead.
   * @throws The errors of `CoveyClient.paginateQuery`.
   * @example
   * const pages = chat.paginateQuery({
   *   keyConditionExpression: "chat = :chat",
   *   expressionAttributeValues: { ":chat": "garden" },
   * });
   * for await (const message of pages.items()) console.log(message.text);
   */
  paginateQuery(
    input: TableRead<QueryInput>,
    options?: ReadAllOptions,
  ): Paginator<ItemsPage<PageOutput<Item>>> {
    return paginateByKey((page, call) => this.query(page, call), input, options);
  }

  /**
   * Reads all pages of a scan, each when the loop asks for it.
   *
   * @returns The pages. Call `items()` to iterate over the items instead.
   * @throws The errors of `CoveyClient.paginateScan`.
   * @example
   * for await (const message of chat.paginateScan().items()) console.log(message.text);
   */
  paginateScan(
    input: TableRead<ScanInput> = {},
    options?: ReadAllOptions,
  ): Paginator<ItemsPage<PageOutput<Item>>> {
    return paginateByKey((page, call) => this.scan(page, call), input, options);
  }

  /**
   * Scans several segments at once; see `CoveyClient.paginateParallelScan`.
   *
   * @returns The pages as they arrive, each with its `segment`. Call `items()` to iterate over the items instead.
   * @throws The errors of `CoveyClient.paginateParallelScan`.
   * @example
   * for await (const message of chat.paginateParallelScan({ totalSegments: 8 }).items()) console.log(message.text);
   */
  paginateParallelScan(
    input: TableRead<ParallelScanInput>,
    options?: ParallelScanOptions,
  ): Paginator<ItemsPage<SegmentPage<Item>>> {
    const pages = paginateSegments(
      (page, call) => this.scan(page, call),
      { ...input, ...this.#target },
      options,
    );
    return pages as Paginator<ItemsPage<SegmentPage<Item>>>;
  }
}
