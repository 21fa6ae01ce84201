/** Deployment details that appear in responses. */
import { DEFAULT_ARN_SCOPE, type ArnScope } from "../core/ids.js";

export interface DatabaseConfig extends ArnScope {
  /** The address at which clients reach the cluster, as returned by DescribeEndpoints. */
  readonly endpoint: string;
}

export const DEFAULT_CONFIG: DatabaseConfig = { ...DEFAULT_ARN_SCOPE, endpoint: "localhost:8000" };
