/**
 * Scalar quantization (V3), and the bounds that follow from it (V6).
 *
 * A vector is normalized for `COSINE`, the group's center is subtracted, and the rest is rounded to multiples of a scale.
 *
 * With plain rounding, similar elements have similar errors, which add up in a product instead of canceling out. So each dimension
 * gets a fixed random offset (dither) before rounding, which a search subtracts again. The errors of one vector are then
 * independent and uniform, with a standard deviation of scale / √12 (subtractive dither: Gray and Stockham, "Dithered
 * Quantizers", 1993). With up to three dimensions, a bound always holds. With more, it fails less than once in 10,000,
 * unless the vector or the query is crafted to match the dither.
 */
import { SeededRandom } from "../../core/random.js";
import type { DistanceFunction } from "../tables/derived-data.js";
import { DIMENSIONS_MAX } from "../records/vector-value.js";
import { dot } from "./distance.js";

const CODE_MAX = 127;
/** With 12 bits, the kernel's sum fits in 32 bits even for DIMENSIONS_MAX. */
const QUERY_MAX = 2_047;
const STANDARD_ERRORS = 4;
/** Safety margin for the rounding error of a stored vector, as a multiple of its scale. */
const CODE_ERROR = STANDARD_ERRORS / Math.sqrt(12);
/** Safety margin for the rounding error of the query. It is larger because we don't subtract the query's dither. */
const QUERY_ERROR = STANDARD_ERRORS / 2;

const CODE_DITHER = ditherOf(0xc0de);
const QUERY_DITHER = ditherOf(0xf1d0);

/** Holds the centered vector while it is rounded. */
const centered = new Float64Array(DIMENSIONS_MAX);

export interface Rounding {
  /** The size of one rounding step. */
  readonly scale: number;
  /** The length of the centered vector. */
  readonly norm: number;
}

export class Quantizer {
  readonly #distance: DistanceFunction;
  readonly #center: Float32Array;

  /** `sample` must not be empty. */
  constructor(distance: DistanceFunction, sample: readonly Float32Array[]) {
    this.#distance = distance;
    this.#center = medianOf(
      sample.map((floats) => {
        const factor = this.#factorOf(floats);
        return floats.map((float) => float * factor);
      }),
    );
  }

  /** Quantizes the vector to 8-bit integers in `code`. */
  encode(floats: Float32Array, code: Int8Array): Rounding {
    return this.#round(floats, 1, CODE_MAX, CODE_DITHER, code);
  }

  /** Reconstructs the centered vector from its code. Each element is accurate to within `scale` / 2. */
  decode(code: Int8Array, scale: number): Float32Array {
    return this.#center.map((_, i) => (code[i]! - CODE_DITHER[i]!) * scale);
  }

  /** Writes the rounded query to `rounded`. */
  prepare(query: Float32Array, rounded: Int16Array): Bounds {
    // A zero query has cosine distance 1 to everything. A looser bound would make the search read every row.
    if (this.#factorOf(query) === 0) return { of: () => 1 };
    const isProduct = this.#distance === "DOT_PRODUCT";
    const rounding = this.#round(query, isProduct ? 0 : 1, QUERY_MAX, QUERY_DITHER, rounded);
    const ditherProduct = query.reduce((sum, _, i) => sum + rounded[i]! * CODE_DITHER[i]!, 0);
    return new QueryBounds(this.#distance, rounding, isProduct ? dot(query, this.#center) : 0, ditherProduct);
  }

  #round(
    floats: Float32Array,
    centers: 0 | 1,
    max: number,
    dither: Float64Array,
    rounded: Int8Array | Int16Array,
  ): Rounding {
    const center = this.#center;
    const factor = this.#factorOf(floats);
    let largest = 0;
    // For `COSINE`, a zero vector counts as a unit vector in a dimension of its own, so its distance to all others is 1.
    let squares = factor === 0 ? 1 : 0;
    for (let i = 0; i < center.length; i++) {
      const value = (centered[i] = floats[i]! * factor - centers * center[i]!);
      if (Math.abs(value) > largest) largest = Math.abs(value);
      squares += value * value;
    }
    const inverse = largest === 0 ? 0 : max / largest;
    for (let i = 0; i < center.length; i++)
      rounded[i] = Math.floor(centered[i]! * inverse + dither[i]! + 0.5);
    return { scale: largest / max, norm: Math.sqrt(squares) };
  }

  #factorOf(floats: Float32Array): number {
    if (this.#distance !== "COSINE") return 1;
    const norm = Math.sqrt(dot(floats, floats));
    return norm === 0 ? 0 : 1 / norm;
  }
}

/** Turns the kernel's results for one query into lower bounds of the distance. */
export type Bounds = Pick<QueryBounds, "of">;

class QueryBounds {
  readonly #distance: DistanceFunction;
  readonly #query: Rounding;
  readonly #centerProduct: number;
  readonly #ditherProduct: number;

  constructor(distance: DistanceFunction, query: Rounding, centerProduct: number, ditherProduct: number) {
    this.#distance = distance;
    this.#query = query;
    this.#centerProduct = centerProduct;
    this.#ditherProduct = ditherProduct;
  }

  /** `sum` is the product of the rounded query and a code with this `Rounding`. */
  of(sum: number, scale: number, norm: number): number {
    const query = this.#query;
    const estimate = (sum - this.#ditherProduct) * scale * query.scale;
    const product = estimate + CODE_ERROR * scale * query.norm + QUERY_ERROR * query.scale * norm;
    if (this.#distance === "DOT_PRODUCT") return -product - this.#centerProduct;
    const squared = Math.max(0, norm * norm + query.norm * query.norm - 2 * product);
    return this.#distance === "COSINE" ? squared / 2 : Math.sqrt(squared);
  }
}

/** Whether a new center would halve the length, and so the error, of most of these centered vectors. */
export function isOffCenter(sample: readonly Float32Array[]): boolean {
  const median = medianOf(sample);
  const improved = sample.filter((floats) => {
    const rest = floats.map((float, i) => float - median[i]!);
    return 4 * dot(rest, rest) < dot(floats, floats);
  });
  return 2 * improved.length > sample.length;
}

/** Returns a random offset in [-0.5, 0.5) for each dimension. */
function ditherOf(seed: number): Float64Array {
  const random = new SeededRandom(seed);
  return Float64Array.from({ length: DIMENSIONS_MAX }, () => random.next() - 0.5);
}

/** Returns the median of each dimension. Unlike the mean, it is not moved by one huge vector. */
function medianOf(sample: readonly Float32Array[]): Float32Array {
  const column = new Float32Array(sample.length);
  return sample[0]!.map((_, dimension) => {
    for (let i = 0; i < sample.length; i++) column[i] = sample[i]![dimension]!;
    return column.sort()[sample.length >>> 1]!;
  });
}
