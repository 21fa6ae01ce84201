/** Table settings shared by CreateTable and UpdateTable. */
import { validationError } from "../../../core/errors.js";
import type { BillingMode, TableDefinition } from "../../tables/table-definition.js";
import {
  onDemandThroughputOf,
  type OnDemandSpec,
  type ProvisionedThroughput,
} from "../../validation/billing.js";
import type { StreamSpecification } from "../../validation/stream-specification.js";
import { unsupported } from "../../validation/unsupported.js";

/** DynamoDB's default KMS key alias. Specifying it is the same as specifying no key. */
const DEFAULT_KEY = "alias/aws/dynamodb";

export interface TableSettings {
  readonly TableName: string;
  readonly BillingMode?: BillingMode;
  readonly ProvisionedThroughput?: ProvisionedThroughput;
  readonly OnDemandThroughput?: OnDemandSpec;
  readonly StreamSpecification?: StreamSpecification;
  readonly SSESpecification?: SseSpecification;
  readonly TableClass?: string;
  readonly DeletionProtectionEnabled?: boolean;
}

interface SseSpecification {
  readonly Enabled?: boolean;
  readonly SSEType?: string;
  readonly KMSMasterKeyId?: string;
}

/** Converts the request's settings to table properties. `table` is the existing table, if this is an update. */
export function definedSettings(
  request: TableSettings,
  isEncrypted: boolean,
  table?: TableDefinition,
): Pick<TableDefinition, "deletionProtection" | "onDemandThroughput" | "tableClass" | "showsEncryption"> {
  const { OnDemandThroughput: onDemand, SSESpecification: encryption, TableClass: tableClass } = request;
  return {
    deletionProtection: request.DeletionProtectionEnabled ?? table?.deletionProtection ?? false,
    ...(onDemand && {
      onDemandThroughput: onDemandThroughputOf(onDemand, table?.onDemandThroughput),
    }),
    ...(tableClass !== undefined && { tableClass }),
    ...(encryption && { showsEncryption: showsEncryption(encryption, isEncrypted) }),
  };
}

/**
 * Whether the table's description should show encryption. The request cannot turn encryption on or off. Throws
 * ValidationException if it asks for a KMS key, or for encryption that the table does not have.
 */
function showsEncryption(
  { Enabled: isAsked, KMSMasterKeyId: key }: SseSpecification,
  isEncrypted: boolean,
): boolean {
  if (key !== undefined && key !== DEFAULT_KEY) throw unsupported("KMS keys");
  if (isAsked !== true) return false;
  if (isEncrypted) return true;
  throw validationError(
    "The table cannot be encrypted: it must be created through a node that has a cluster secret and encryptAtRest",
  );
}
