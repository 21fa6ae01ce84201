/** State shared by a replica's acceptor, candidate and leader roles. */
import type { NodeId, PartitionId } from "../../core/ids.js";
import type { Random } from "../../core/random.js";
import type { Configuration } from "../../ring/configuration.js";
import type { BallotPromise } from "./ballot-promise.js";
import type { MessageHeader } from "./messages.js";
import type { OutgoingMessages } from "./outgoing-messages.js";
import type { ReplicaLog } from "./replica-log.js";
import type { ReplicaSettings } from "./replica-settings.js";

export interface ReplicaParts {
  readonly partition: PartitionId;
  readonly self: NodeId;
  readonly random: Random;
  readonly settings: ReplicaSettings;
  readonly log: ReplicaLog;
  readonly promise: BallotPromise;
  readonly outgoing: OutgoingMessages;
  /** The latest configuration. Only replica.ts replaces it. */
  configuration: Configuration;
}

/** Returns the header for this replica's messages. */
export function headerOf({ partition, configuration }: ReplicaParts): MessageHeader {
  return { partition, epoch: configuration.epoch };
}
