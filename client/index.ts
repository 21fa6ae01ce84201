/**
 * Everything that the package `covey-client` exports. Start with {@link CoveyClient}. {@link Table} adds your own types to
 * one table, and {@link StreamConsumer} reads its changes.
 *
 * @module
 */
export { CoveyError, type ErrorCode, type Outcome } from "../core/errors.js";
export type { Credentials } from "../core/signature.js";
export type * from "./backup-requests.js";
export type { BatchGetAllInput, KeyAndItem } from "./bulk/batch-get.js";
export type { BatchWriteAllInput, BatchWriteAllOptions, BatchWriteAllOutput } from "./bulk/batch-write.js";
export type { Paginator, ReadAllOptions } from "./bulk/paginator.js";
export type { ParallelScanInput, ParallelScanOptions, SegmentPage } from "./bulk/parallel-scan.js";
export type { CredentialsSource } from "./call-signer.js";
export { CoveyClient, type CoveyClientOptions } from "./covey-client.js";
export { DecimalNumber } from "./decimal-number.js";
export {
  BatchWriteError,
  ConditionalCheckFailedError,
  ScanSegmentError,
  TransactionCanceledError,
  UnknownOutcomeError,
  WaiterFailedError,
  WaiterTimeoutError,
  type ActionFailure,
  type IndexedWrite,
} from "./errors.js";
export type { NativeItem, NativeNumber, NativeValue } from "./marshalling.js";
export type * from "./replica-requests.js";
export type * from "./requests.js";
export { DEFAULT_RETRY_POLICY, type RetryPolicy } from "./retry-policy.js";
export { StreamConsumer, type ConsumerOptions, type ConsumerStats } from "./consumer/consumer.js";
export type * from "./streams/stream-requests.js";
export type { KeyOf, Storable, Table } from "./tables/table.js";
export type { ItemsPage, TableRead, TableReader } from "./tables/table-reader.js";
export type { WaiterOptions } from "./tables/waiters.js";
export type { TlsOptions } from "./tls.js";
export type * from "./transactions/actions.js";
export type { SqlTransaction, Transaction } from "./transactions/transaction.js";
