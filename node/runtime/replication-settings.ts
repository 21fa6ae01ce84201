import { DEFAULT_REPLICATION_SETTINGS, type ReplicationSettings } from "../../replication/settings.js";
import type { NodeConfig } from "../config/settings.js";

/** Returns the default replication settings, with the operator-configurable ones taken from `config`. */
export function replicationSettingsOf(config: NodeConfig): ReplicationSettings {
  const { requestTimeoutMs, scrubIntervalMs } = config;
  const { quorumReadAfterMs, standInAfterMs, hintWindowMs, hintBytesMax } = config;
  return {
    ...DEFAULT_REPLICATION_SETTINGS,
    requestTimeoutMs,
    scrubIntervalMs,
    quorumReadAfterMs,
    standInAfterMs,
    hintWindowMs,
    hintBytesMax,
  };
}
