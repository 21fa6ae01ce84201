/** What responses say about where the database is. */
import { DEFAULT_ARN_SCOPE, type ArnScope } from "../core/ids.js";

export interface DatabaseConfig extends ArnScope {
  /** What DescribeEndpoints returns: the address under which clients reach the cluster. */
  readonly endpoint: string;
}

export const DEFAULT_CONFIG: DatabaseConfig = { ...DEFAULT_ARN_SCOPE, endpoint: "localhost:8000" };
