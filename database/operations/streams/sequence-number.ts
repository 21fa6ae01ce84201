/**
 * A sequence number is the digit 1, followed by the recovery epoch (10 digits), the log index (15 digits) and the
 * record's number within the log entry (3 digits). A shard's starting and ending sequence numbers are constants, so
 * they can be reported without reading the partition.
 */
import { validationError } from "../../../core/errors.js";
import { STREAM_END, STREAM_START, type StreamPoint } from "../../records/stream-record.js";

const FORM = /^1(\d{10})(\d{15})(\d{3})$/;

/** The starting sequence number of every shard. No record uses it. */
export const FIRST_SEQUENCE_NUMBER = sequenceNumberOf(STREAM_START);
/** The ending sequence number of every closed shard. */
export const LAST_SEQUENCE_NUMBER = "9".repeat(FIRST_SEQUENCE_NUMBER.length);

export function sequenceNumberOf({ position, number }: StreamPoint): string {
  const digits = (value: number, count: number): string => String(value).padStart(count, "0");
  return `1${digits(position.recoveryEpoch, 10)}${digits(position.index, 15)}${digits(number, 3)}`;
}

/** Parses a sequence number. Throws ValidationException if it is malformed or out of range. */
export function pointOfSequenceNumber(text: string): StreamPoint {
  if (text === LAST_SEQUENCE_NUMBER) return STREAM_END;
  const [recoveryEpoch, index, number] = (FORM.exec(text) ?? []).slice(1).map(Number);
  if (
    recoveryEpoch === undefined ||
    recoveryEpoch > STREAM_END.position.recoveryEpoch ||
    index! > STREAM_END.position.index
  ) {
    throw validationError("Invalid SequenceNumber for the shard");
  }
  return { position: { recoveryEpoch, index: index! }, number: number! };
}
