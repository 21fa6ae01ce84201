/**
 * Selects the client's preferred compression (RFC 9110, section 12.5.3). This follows DynamoDB's behavior as observed
 * in late 2025, which is more lenient than the RFC: `identity` is never treated as a preference, and a weight that is
 * non-numeric or above 1 counts as 1.
 */
import type { Coding } from "./compression.js";

/** Supported codings, in the order of preference used for `*`. */
const CODINGS: readonly Coding[] = ["gzip", "deflate"];

/** Returns the preferred coding, or undefined if the response should not be compressed. */
export function acceptedCoding(acceptEncoding: string): Coding | undefined {
  const weights = new Map<string, number>();
  for (const choice of acceptEncoding.toLowerCase().split(",")) {
    const [name, ...parameters] = choice.split(";");
    const coding = name!.trim();
    weights.set(coding, Math.max(weights.get(coding) ?? 0, weightOf(parameters.join(";"))));
  }
  const others = weights.get("*") ?? 0;
  for (const coding of CODINGS) if (!weights.has(coding)) weights.set(coding, others);
  let best: Coding | undefined;
  let bestWeight = 0;
  // On a tie, the first coding listed wins.
  for (const [name, weight] of weights) {
    const coding = CODINGS.find((known) => known === name);
    if (coding === undefined || weight <= bestWeight) continue;
    best = coding;
    bestWeight = weight;
  }
  return best;
}

function weightOf(parameters: string): number {
  const text = /q=([^;]*)/.exec(parameters)?.[1];
  const weight = text === undefined ? 1 : Number(text);
  return Number.isNaN(weight) ? 1 : Math.min(weight, 1);
}
