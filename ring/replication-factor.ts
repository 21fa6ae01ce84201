/** The valid replication factors. The admin API uses this file in browsers too, so it imports only zod. */
import { z } from "zod";

export const REPLICATION_FACTOR_MAX = 7;

const RANGE = `must be a whole number from 1 to ${REPLICATION_FACTOR_MAX}`;
export const replicationFactorSchema = z.int(RANGE).min(1, RANGE).max(REPLICATION_FACTOR_MAX, RANGE);
