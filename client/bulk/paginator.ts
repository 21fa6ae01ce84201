/** Iterators over paginated reads. */
import type * as requests from "../requests.js";
import { untilAborted } from "../../core/async/until-aborted.js";

/** Options of a read that takes several requests. */
export interface ReadAllOptions {
  /** Timeout for each request, including its retries. Defaults to the client's `requestTimeoutMs`. */
  readonly timeoutMs?: number;
  /** Stops the requests. The loop throws the signal's reason, so that a partial result never looks complete. */
  readonly signal?: AbortSignal;
}

type ItemOf<Page> = Page extends { readonly items?: readonly (infer Item)[] } ? Item : never;

/**
 * The pages of a read, for use with `for await`. Nothing is sent until a loop starts, and each loop starts from the
 * beginning. As in the AWS SDK, a page may be empty even though more follow; `items` skips such pages.
 */
export class Paginator<Page extends { readonly items?: readonly unknown[] }> implements AsyncIterable<Page> {
  readonly #pages: () => AsyncGenerator<Page, void>;
  readonly #signal: AbortSignal | undefined;

  constructor(pages: () => AsyncGenerator<Page, void>, signal: AbortSignal | undefined) {
    this.#pages = pages;
    this.#signal = signal;
  }

  /**
   * Iterates over the pages. Leaving the loop stops the requests.
   *
   * @returns One response per request.
   * @throws The errors of the method that returned this paginator.
   * @example
   * for await (const page of client.paginateScan({ tableName: "chat" })) console.log(page.count);
   */
  [Symbol.asyncIterator](): AsyncGenerator<Page, void> {
    return this.#pages();
  }

  /**
   * Iterates over the items of all pages. Leaving the loop stops the requests.
   *
   * @returns One item at a time, or nothing with `select: "COUNT"`.
   * @throws The errors of the method that returned this paginator.
   * @example
   * for await (const item of client.paginateScan({ tableName: "chat" }).items()) console.log(item["text"]);
   */
  async *items(): AsyncGenerator<ItemOf<Page>, void> {
    for await (const { items = [] } of this) {
      for (const item of items) {
        this.#signal?.throwIfAborted();
        yield item as ItemOf<Page>;
      }
    }
  }
}

type Read<Input, Page> = (input: Input, options: ReadAllOptions) => Promise<Page>;

/** Paginates a Query or a Scan. */
export function paginateByKey<Input extends object, Page extends requests.PageOutput<unknown>>(
  read: Read<Input, Page>,
  input: Input,
  options: ReadAllOptions = {},
): Paginator<Page> {
  const next = ({ lastEvaluatedKey: key }: Page) => key && { ...input, exclusiveStartKey: key };
  return new Paginator(() => pagesOf(read, input, next, options), options.signal);
}

/** Paginates a PartiQL statement. */
export function paginateByToken(
  read: Read<requests.ExecuteStatementInput, requests.ExecuteStatementOutput>,
  input: requests.ExecuteStatementInput,
  options: ReadAllOptions = {},
): Paginator<requests.ExecuteStatementOutput> {
  const next = ({ nextToken }: requests.ExecuteStatementOutput) =>
    nextToken === undefined ? undefined : { ...input, nextToken };
  return new Paginator(() => pagesOf(read, input, next, options), options.signal);
}

async function* pagesOf<Input, Page>(
  read: Read<Input, Page>,
  first: Input,
  next: (page: Page) => Input | undefined,
  options: ReadAllOptions,
): AsyncGenerator<Page, void> {
  let input: Input | undefined = first;
  while (input !== undefined) {
    const page: Page = await untilAborted(read(input, options), options.signal);
    input = next(page);
    yield page;
  }
}
