/** The client library's public API. */
export { CoveyError, type ErrorCode, type Outcome } from "../core/errors.js";
export type { Credentials } from "../core/signature.js";
export type { CredentialsSource } from "./call-signer.js";
export { CoveyClient, type CoveyClientOptions } from "./covey-client.js";
export { DecimalNumber } from "./decimal-number.js";
export {
  ConditionalCheckFailedError,
  TransactionCanceledError,
  UnknownOutcomeError,
  type ActionFailure,
} from "./errors.js";
export type { NativeItem, NativeNumber, NativeValue } from "./marshalling.js";
export type * from "./requests.js";
export { DEFAULT_RETRY_POLICY, type RetryPolicy } from "./retry-policy.js";
export { StreamConsumer, type ConsumerOptions, type ConsumerStats } from "./consumer/consumer.js";
export type * from "./streams/stream-requests.js";
export type { TlsOptions } from "./tls.js";
export type * from "./transactions/actions.js";
export type { SqlTransaction, Transaction } from "./transactions/transaction.js";
