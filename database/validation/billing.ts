/** Throughput and billing validation for CreateTable and UpdateTable. */
import { validationError, type CoveyError } from "../../core/errors.js";
import type { OnDemandThroughput, Throughput } from "../tables/index-settings.js";
import type { BillingMode } from "../tables/table-definition.js";
import { invalid } from "./problems.js";

export interface ProvisionedThroughput {
  readonly ReadCapacityUnits: number;
  readonly WriteCapacityUnits: number;
}

export interface OnDemandSpec {
  readonly MaxReadRequestUnits?: number;
  readonly MaxWriteRequestUnits?: number;
}

export interface WarmSpec {
  readonly ReadUnitsPerSecond?: number;
  readonly WriteUnitsPerSecond?: number;
}

/** An index's throughput settings in a CreateTable or UpdateTable request. */
export interface IndexThroughput {
  readonly IndexName: string;
  readonly ProvisionedThroughput?: ProvisionedThroughput;
  readonly OnDemandThroughput?: OnDemandSpec;
  readonly WarmThroughput?: WarmSpec;
}

const NO_LIMIT = -1;
const UNITS_MAX = 1_000_000_000_000;

/** Throws ValidationException if the throughput is inconsistent with the billing mode or exceeds the maximum. */
export function checkBilling(mode: BillingMode, throughput: ProvisionedThroughput | undefined): void {
  if (mode === "PAY_PER_REQUEST") {
    if (throughput === undefined) return;
    throw validationError(
      "One or more parameter values were invalid: Neither ReadCapacityUnits nor WriteCapacityUnits can be specified " +
        "when BillingMode is PAY_PER_REQUEST",
    );
  }
  if (throughput === undefined) {
    throw validationError(
      "One or more parameter values were invalid: ReadCapacityUnits and WriteCapacityUnits must both be specified " +
        "when BillingMode is PROVISIONED",
    );
  }
  checkThroughputBounds(throughput);
}

/** Throws ValidationException if the throughput exceeds the maximum. */
export function checkThroughputBounds(throughput: ProvisionedThroughput): void {
  checkUnits("ReadCapacityUnits", throughput.ReadCapacityUnits);
  checkUnits("WriteCapacityUnits", throughput.WriteCapacityUnits);
}

/** Throws ValidationException if `units` exceeds the maximum. */
export function checkUnits(member: string, units: number): void {
  if (units <= UNITS_MAX) return;
  throw validationError(`Given value ${units} for ${member} is out of bounds`);
}

/** Throws ValidationException if a new global index's throughput settings do not match the billing mode. */
export function checkNewIndexThroughput(
  { IndexName: name, ProvisionedThroughput: provisioned, OnDemandThroughput: onDemand }: IndexThroughput,
  mode: BillingMode,
  operation: "CreateTable" | "UpdateTable",
): void {
  const isNewTable = operation === "CreateTable";
  if (mode === "PAY_PER_REQUEST" && provisioned !== undefined) {
    throw invalid(
      isNewTable
        ? `ProvisionedThroughput should not be specified for index: ${name} when BillingMode is PAY_PER_REQUEST`
        : `Neither ReadCapacityUnits nor WriteCapacityUnits can be specified for index: ${name} when BillingMode is PAY_PER_REQUEST`,
    );
  }
  if (mode === "PROVISIONED" && provisioned === undefined) {
    throw invalid(
      isNewTable
        ? `ProvisionedThroughput is not specified for index: ${name}`
        : `Both ReadCapacityUnits and WriteCapacityUnits must be specified for index: ${name}`,
    );
  }
  if (provisioned !== undefined) checkThroughputBounds(provisioned);
  if (onDemand !== undefined) checkOnDemand(name, onDemand, mode, { isNew: true });
}

/**
 * Validates the on-demand limits of a table, or of `index` if given. Unless that is new, -1 is allowed and removes a
 * limit. Throws ValidationException.
 */
export function checkOnDemand(
  index: string | undefined,
  { MaxReadRequestUnits: read, MaxWriteRequestUnits: write }: OnDemandSpec,
  mode: BillingMode,
  { isNew }: { readonly isNew: boolean },
): void {
  const forIndex = index === undefined ? undefined : ` for index : ${index}`;
  for (const [member, units] of Object.entries({ MaxReadRequestUnits: read, MaxWriteRequestUnits: write })) {
    if (units === undefined) continue;
    if (mode === "PROVISIONED") {
      const when =
        isNew && index === undefined
          ? "table BillingMode is PROVISIONED."
          : "the table BillingMode is PROVISIONED";
      throw invalid(`${member} for OnDemandThroughput${forIndex ?? ""} cannot be specified when ${when}`);
    }
    if (units < 1 && (isNew || units !== NO_LIMIT))
      throw invalid(
        `Requested ${member} for OnDemandThroughput${forIndex ?? " for table"} is outside of valid range`,
      );
  }
}

/** Returns the new throughput of a table, or of `index` if given. Throws ValidationException if it is unchanged. */
export function changedThroughput(
  before: Throughput,
  asked: ProvisionedThroughput,
  index: string | undefined,
  nowMs: number,
): Throughput {
  const read = asked.ReadCapacityUnits - before.readUnits;
  const write = asked.WriteCapacityUnits - before.writeUnits;
  if (read === 0 && write === 0) throw unchangedThroughput(before, index);
  return {
    ...before,
    readUnits: asked.ReadCapacityUnits,
    writeUnits: asked.WriteCapacityUnits,
    ...((read > 0 || write > 0) && { increasedAtMs: nowMs }),
    ...((read < 0 || write < 0) && { decreasedAtMs: nowMs }),
  };
}

function unchangedThroughput({ readUnits, writeUnits }: Throughput, index: string | undefined): CoveyError {
  const what = index === undefined ? "the table" : `index ${index}`;
  return validationError(
    `The provisioned throughput for ${index === undefined ? what : `the ${what}`} will not change. ` +
      "The requested value equals the current value. " +
      `Current ReadCapacityUnits provisioned for ${what}: ${readUnits}. Requested ReadCapacityUnits: ${readUnits}. ` +
      `Current WriteCapacityUnits provisioned for ${what}: ${writeUnits}. Requested WriteCapacityUnits: ${writeUnits}. ` +
      "Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.",
  );
}

/** Merges `spec` into the previous limits. Omitted limits keep their values. */
export function onDemandThroughputOf(spec: OnDemandSpec, before?: OnDemandThroughput): OnDemandThroughput {
  return {
    readUnits: spec.MaxReadRequestUnits ?? before?.readUnits ?? NO_LIMIT,
    writeUnits: spec.MaxWriteRequestUnits ?? before?.writeUnits ?? NO_LIMIT,
  };
}
