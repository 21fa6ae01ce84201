/** Real embeddings and queries from a file of little-endian floats, and an exact search of them. */
import { readFileSync } from "node:fs";
import { DIMENSIONS, TOP_K, type Distance, type WireVector } from "./requests.js";

const QUERIES = 200;

export class Embeddings {
  readonly count: number;
  readonly queries: readonly WireVector[];
  readonly #vectors: readonly Float32Array[];
  readonly #norms: readonly number[];
  /** For each query, its dot product with each vector. */
  readonly #products: readonly Float64Array[];
  #rotation = 0;

  /** The first `count` vectors are items, and the next ones are queries. Throws if the file is too short. */
  constructor(file: string, count: number) {
    const floats = new Float32Array(new Uint8Array(readFileSync(file)).buffer);
    const length = count + QUERIES;
    if (floats.length < length * DIMENSIONS) throw new Error(`${file} has fewer than ${length} embeddings`);
    const vectors = Array.from({ length }, (_, i) => floats.subarray(i * DIMENSIONS, (i + 1) * DIMENSIONS));
    const queries = vectors.splice(count);
    this.count = count;
    this.queries = queries.map(toWire);
    this.#vectors = vectors;
    this.#norms = vectors.map((vector) => Math.sqrt(dot(vector, vector)));
    this.#products = queries.map((query) => Float64Array.from(vectors, (vector) => dot(query, vector)));
  }

  vectorOf(id: number): WireVector {
    return toWire(this.#vectors[this.#positionOf(id)]!);
  }

  /** Gives each item the vector of the next one. */
  rotate(): void {
    this.#rotation++;
  }

  /** Returns the share of each query's nearest `candidates` that its results contain. */
  recall(results: readonly number[][], distance: Distance, candidates: readonly number[]): number {
    const hits = results.flatMap((ids, query) =>
      this.#nearest(query, distance, candidates).filter((id) => ids.includes(id)),
    );
    return hits.length / results.length / Math.min(TOP_K, candidates.length);
  }

  #nearest(query: number, distance: Distance, candidates: readonly number[]): number[] {
    let best: { id: number; rank: number }[] = [];
    for (const id of candidates) {
      const position = this.#positionOf(id);
      const rank = rankOf(distance, this.#products[query]![position]!, this.#norms[position]!);
      if (best.length < TOP_K || rank < best[TOP_K - 1]!.rank)
        best = [...best, { id, rank }].sort((a, b) => a.rank - b.rank).slice(0, TOP_K);
    }
    return best.map(({ id }) => id);
  }

  #positionOf(id: number): number {
    return (id + this.#rotation) % this.count;
  }
}

/** Lower is better. The query's norm is left out, because it does not change the order. */
function rankOf(distance: Distance, product: number, norm: number): number {
  if (distance === "COSINE") return -product / norm;
  return distance === "EUCLIDEAN" ? norm * norm - 2 * product : -product;
}

function dot(a: Float32Array, b: Float32Array): number {
  let sum = 0;
  for (let i = 0; i < DIMENSIONS; i++) sum += a[i]! * b[i]!;
  return sum;
}

function toWire(vector: Float32Array): WireVector {
  return Array.from(vector, (number) => ({ N: number.toFixed(7) }));
}
