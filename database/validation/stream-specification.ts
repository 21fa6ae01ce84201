/** Handles StreamSpecification in CreateTable and UpdateTable. */
import { CoveyError, validationError } from "../../core/errors.js";
import {
  addStream,
  derivedDataOf,
  disableStream,
  globalOf,
  latestStream,
  type DerivedData,
  type StreamView,
} from "../tables/derived-data.js";
import type { TableDefinition } from "../tables/table-definition.js";
import { invalid } from "./problems.js";

export interface StreamSpecification {
  readonly StreamEnabled: boolean;
  readonly StreamViewType?: StreamView;
}

/** The revision of a new table. */
const FIRST_REVISION = 1;
/** Maximum streams per table, including disabled ones, which are kept for a day. */
const STREAMS_MAX = 50;

/** Adds a stream to a new table's derived data if the request enables one. Throws ValidationException. */
export function withFirstStream(
  derived: DerivedData | undefined,
  specification: StreamSpecification | undefined,
  nowMs: number,
): DerivedData | undefined {
  if (specification === undefined) return derived;
  const { StreamEnabled: isEnabled, StreamViewType: view } = specification;
  if (isEnabled && view === undefined) {
    throw invalid("Table is being created with a stream enabled, UpdateViewType is required");
  }
  if (!isEnabled && view !== undefined) {
    throw invalid("Table is being created with a stream disabled, UpdateViewType should not be specified");
  }
  if (view === undefined) return derived;
  return {
    ...addStream(derivedDataOf({ ...(derived && { derived }) }), view, {
      changedBy: FIRST_REVISION,
      nowMs,
    }),
    revision: FIRST_REVISION,
  };
}

/** Throws ValidationException if the view type is missing when enabling a stream, or present when disabling one. */
export function checkStreamChange(specification: StreamSpecification | undefined): void {
  if (specification === undefined) return;
  const { StreamEnabled: isEnabled, StreamViewType: view } = specification;
  if (isEnabled && view === undefined) {
    throw invalid("If stream is being enabled then UpdateViewType is required");
  }
  if (!isEnabled && view !== undefined) {
    throw invalid("If stream is being disabled, then UpdateViewType must not be specified");
  }
}

/**
 * Enables or disables the stream and returns the table's new derived data. Call `checkStreamChange` first. Throws
 * ValidationException or LimitExceededException.
 */
export function changedStream(
  table: TableDefinition,
  { StreamViewType: view }: StreamSpecification,
  nowMs: number,
): DerivedData {
  const derived = derivedDataOf(table);
  const latest = latestStream(table);
  const change = { changedBy: table.revision + 1, nowMs };
  const isEnabled = latest !== undefined && latest.disabledAtMs === undefined;
  if (view === undefined) {
    if (globalOf(table) !== undefined)
      throw invalid("Disabling Stream is not allowed for a Global Table replica.");
    if (isEnabled) return disableStream(derived, change);
    throw validationError(`Table has no stream to disable: TableName: ${table.name}`);
  }
  if (isEnabled) throw validationError(`Table already has an enabled stream: TableName: ${table.name}`);
  if (derived.streams.length >= STREAMS_MAX) {
    throw new CoveyError(
      "LimitExceededException",
      `Subscriber limit exceeded: A table can have ${STREAMS_MAX} streams in 24 hours`,
    );
  }
  return addStream(derived, view, change);
}
