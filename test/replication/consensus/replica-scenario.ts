/**
 * Shared helpers for the tests of the pure replica state machine (`replica-*.test.ts`). Each test demonstrates a rule
 * of the replication protocol (ARCHITECTURE.md, "Replication") by controlling which messages arrive and which writes
 * are durable.
 */
import type { ConsensusMessage } from "../../../replication/consensus/messages.js";
import type { Configuration } from "../../../ring/configuration.js";
import type { Envelope } from "./replica-group.js";

export const THREE: Configuration = { epoch: 1, voters: [["a", "b", "c"]], learners: [] };
export const FIVE: Configuration = { epoch: 1, voters: [["a", "b", "c", "d", "e"]], learners: [] };

/** Longer than a voter waits for a silent leader before it supports another candidate. */
export const SILENCE_MS = 1_001;

/** Matches messages by kind, and optionally by sender and receiver. */
export const is =
  (kind: ConsensusMessage["kind"], from?: string, to?: string) =>
  (envelope: Envelope): boolean =>
    envelope.message.kind === kind &&
    (from === undefined || envelope.from === from) &&
    (to === undefined || envelope.to === to);
