/** Coordinates the transactions of this node's clients. jobs/transaction-recovery.ts finishes abandoned ones. */
import { createHash } from "node:crypto";
import type { PartitionId } from "../../core/ids.js";
import { partitionOfToken, tokenOf } from "../../core/token.js";
import { CoveyError, refusalOfRetry } from "../../core/errors.js";
import { REPEATABLE, type Partitions } from "../../replication/partitions.js";
import { encodeReadRequest } from "../commands/read-request.js";
import type { ClaimCommand } from "../commands/transaction-command.js";
import type { RequestContext } from "../database.js";
import { tableIdOfItemKey } from "../records/record-key.js";
import { HASH_BYTES } from "../records/transaction-record.js";
import { Attempts, type CoordinatorStart } from "./attempts.js";
import { ItemReader } from "./held-items.js";
import { Participants } from "./participants.js";
import {
  mismatch,
  WriteTransaction,
  type PlacedAction,
  type TransactionOutcome,
} from "./write-transaction.js";

export interface TransactionsOptions {
  readonly partitions: Partitions;
  /** Names this life of this node: its attempts are never made again (T9). */
  readonly coordinator: CoordinatorStart;
  /** A random UUID in text. */
  readonly newUuid: () => string;
}

export class Transactions {
  readonly items: ItemReader;
  readonly #options: TransactionsOptions;
  readonly #participants: Participants;
  readonly #background = new Set<Promise<unknown>>();
  readonly #attempts: Attempts;

  constructor(options: TransactionsOptions) {
    const { partitions, coordinator } = options;
    this.#options = options;
    this.#attempts = new Attempts(coordinator);
    this.#participants = new Participants(partitions);
    this.items = new ItemReader(partitions, this.#participants);
  }

  /** Resolves when nothing is under way here any more. */
  async stop(): Promise<void> {
    await Promise.allSettled(this.#background);
  }

  /**
   * Does all actions or none. `clientToken` names the request for ten minutes; `request` is what must be the same then. Throws
   * CoveyError.
   */
  async write(
    actions: readonly PlacedAction[],
    { clientToken, request }: { readonly clientToken: string | undefined; readonly request: unknown },
    context: RequestContext,
  ): Promise<TransactionOutcome> {
    const operationId = context.operationId || this.#options.newUuid();
    // A client's token never begins like that of an operation: it has at most 36 characters, after a scope without spaces.
    const token =
      clientToken === undefined
        ? `operation without a token of its client: ${operationId}`
        : (context.clientScope ?? "") + clientToken;
    const hash = createHash("sha256").update(JSON.stringify(request)).digest().subarray(0, HASH_BYTES);
    const tableIds = [...new Set(actions.map(({ action }) => tableIdOfItemKey(action.write.key)))];
    // A refusal that is noted under it must not answer another request that reuses the id, or a new table of the same name (F4).
    const refusalId = `${operationId}/${hash.toString("base64")}/${tableIds.join()}`;
    const transaction = new WriteTransaction({ token, operationId: refusalId, hash, actions }, context, {
      participants: this.#participants,
      attempts: this.#attempts,
    });
    if (clientToken === undefined) return await transaction.run();
    if (transaction.hasPhases) {
      const claim = this.#claim({ token, hash, tableIds }, context);
      this.#inBackground(claim);
      return await transaction.run(claim);
    }
    // One entry cannot be taken back, so the claim is read first; that is faster than waiting for its write.
    if (await this.#isClaimed({ token, hash, decider: actions[0]!.partition }, context))
      return await transaction.run();
    const claim = this.#claim({ token, hash, tableIds }, context).catch((error: unknown) => {
      // The entry is under way: its outcome is the answer, whatever becomes of the claim.
      if (!(error instanceof CoveyError)) throw error;
    });
    const [outcome] = await Promise.all([transaction.run(), claim]);
    return outcome;
  }

  /** Whether the token is known to belong to this request. Throws when it belongs to another one (T13). */
  async #isClaimed(
    {
      token,
      hash,
      decider,
    }: { readonly token: string; readonly hash: Uint8Array; readonly decider: PartitionId },
    { deadlineMs, trace, retry }: RequestContext,
  ): Promise<boolean> {
    const request = encodeReadRequest({ kind: "claim", token });
    const options = { consistency: "strong", deadlineMs, trace } as const;
    const known = await this.#options.partitions
      .read(this.#partitionOf(token), request, options)
      .catch((error: unknown) => {
        throw retry === true && error instanceof CoveyError ? refusalOfRetry(error) : error;
      });
    if (known.length === 0) return false;
    if (Buffer.compare(known, hash) === 0) return true;
    // This request may have been committed without its claim, and the decider's word counts (T11).
    if ((await this.#participants.ask(decider, token, options))?.kind === "committed") return true;
    throw mismatch();
  }

  /** Gives the token to this request. Throws CoveyError when it belongs to another one (T13), or there is no reply. */
  async #claim(
    claim: Pick<ClaimCommand, "token" | "hash" | "tableIds">,
    { deadlineMs, trace }: RequestContext,
  ): Promise<void> {
    const command = { kind: "transaction", step: "claim", ...claim } as const;
    const options = { ...REPEATABLE, deadlineMs, trace };
    const { kind } = await this.#participants.tell(this.#partitionOf(claim.token), command, options);
    if (kind === "mismatch") throw mismatch();
  }

  #partitionOf(token: string): PartitionId {
    return partitionOfToken(tokenOf(Buffer.from(token)), this.#options.partitions.partitionCount);
  }

  #inBackground(work: Promise<unknown>): void {
    this.#background.add(work);
    void work.finally(() => this.#background.delete(work)).catch(() => undefined);
  }
}
