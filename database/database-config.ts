/** What responses say about where the database is. */
import { ACCOUNT_ID } from "../access/principal.js";

export interface DatabaseConfig {
  /** In ARNs. Default "us-east-1", which every client accepts. */
  readonly region: string;
  /** In ARNs: 12 digits. Default "000000000000". */
  readonly accountId: string;
  /** What DescribeEndpoints returns: the address under which clients reach the cluster. */
  readonly endpoint: string;
}

export const DEFAULT_CONFIG: DatabaseConfig = {
  region: "us-east-1",
  accountId: ACCOUNT_ID,
  endpoint: "localhost:8000",
};
