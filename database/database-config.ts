/** The settings that operations depend on. */
import { DEFAULT_ARN_SCOPE, type ArnScope } from "../core/ids.js";

export interface DatabaseConfig extends ArnScope {
  /** The address at which clients reach the cluster, as returned by DescribeEndpoints. */
  readonly endpoint: string;
  /** Whether a table may name a KMS key, which is recorded but never used. */
  readonly acceptKmsKeys: boolean;
  /** Whether an incremental export may cover less than 15 minutes or more than 24 hours. */
  readonly anyExportPeriod: boolean;
  /** Whether requests beyond a table's provisioned capacity are refused (S22). */
  readonly enforceProvisioned: boolean;
}

export const DEFAULT_CONFIG: DatabaseConfig = {
  ...DEFAULT_ARN_SCOPE,
  endpoint: "localhost:8000",
  acceptKmsKeys: false,
  anyExportPeriod: false,
  enforceProvisioned: false,
};
