/** State shared by a replica's acceptor, candidate and leader roles. */
import type { NodeId, PartitionId } from "../../core/ids.js";
import type { Random } from "../../core/random.js";
import type { Configuration } from "../../ring/configuration.js";
import type { BallotPromise } from "./ballot-promise.js";
import type { MessageHeader } from "./messages.js";
import type { OutgoingMessages } from "./outgoing-messages.js";
import type { ReplicaLog } from "./replica-log.js";
import type { ReplicaSettings } from "./replica-settings.js";
import type { Standing } from "./standing.js";

export interface ReplicaParts {
  readonly partition: PartitionId;
  readonly self: NodeId;
  readonly random: Random;
  readonly settings: ReplicaSettings;
  readonly log: ReplicaLog;
  readonly promise: BallotPromise;
  readonly outgoing: OutgoingMessages;
  /** Only replica.ts replaces these two. */
  configuration: Configuration;
  standing: Standing;
}

/** Returns the header for this replica's messages. */
export function headerOf({ partition, configuration }: ReplicaParts): MessageHeader {
  return { partition, epoch: configuration.epoch };
}
