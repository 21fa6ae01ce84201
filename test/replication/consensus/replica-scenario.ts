/**
 * What the scenarios on the pure core of a replica have in common (`replica-*.test.ts`). Each shows a rule of the
 * replication protocol (ARCHITECTURE.md, "Replication"): a few replicas, and a test that decides what arrives, what is
 * lost, and what is durable.
 */
import type { ConsensusMessage } from "../../../replication/consensus/messages.js";
import type { Configuration } from "../../../ring/configuration.js";
import type { Envelope } from "./replica-group.js";

export const THREE: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: [] };
export const FIVE: Configuration = { epoch: 1, voters: [["a", "b", "c", "d", "e"]], learners: [] };

/** Longer than a voter stays loyal to a proposer that it does not hear. */
export const SILENCE_MS = 1_001;

/** Matches messages of this kind, and of this sender and receiver if they are given. */
export const is =
  (kind: ConsensusMessage["kind"], from?: string, to?: string) =>
  (envelope: Envelope): boolean =>
    envelope.message.kind === kind &&
    (from === undefined || envelope.from === from) &&
    (to === undefined || envelope.to === to);
