/** Goal: a bound almost never exceeds the true distance, even if the data makes rounding errors add up (V6). */
import { expect, it } from "vitest";
import { nextBetween, SeededRandom } from "../../../core/random.js";
import { CodeMemory, PAGE_BYTES } from "../../../database/vectors/code-memory.js";
import { CodeTable } from "../../../database/vectors/code-table.js";
import { dot } from "../../../database/vectors/distance.js";
import { Quantizer } from "../../../database/vectors/quantizer.js";
import { SEED } from "../../harness/mode.js";

const DIMENSIONS = 1_024;
const PAIRS = 500;

const random = new SeededRandom(SEED);
const anyElements = () => new Float32Array(DIMENSIONS).map(() => nextBetween(random, -1, 1));
/** The first element sets the scale, and the others are all equal. */
const equalElements = () => new Float32Array(DIMENSIONS).fill(random.next()).fill(1, 0, 1);
/** The first element is so large that all the others round to 0 or 1, even with a query's 12 bits. */
const tinyElements = () => equalElements().fill(2_047, 0, 1);

it.each([
  { name: "random vectors", vectorOf: anyElements, queryOf: anyElements },
  { name: "vectors with equal elements", vectorOf: equalElements, queryOf: equalElements },
  { name: "vectors with tiny elements", vectorOf: tinyElements, queryOf: equalElements },
  { name: "queries with tiny elements", vectorOf: equalElements, queryOf: tinyElements },
  {
    name: "queries that lose more to rounding than the vectors",
    vectorOf: () => anyElements().map(Math.sign),
    queryOf: () => anyElements().fill(2_047, 0, 1),
  },
])("bounds hold for $name", ({ vectorOf, queryOf }) => {
  const quantizer = new Quantizer("DOT_PRODUCT", [new Float32Array(DIMENSIONS)]);
  const [code, rounded] = [new Int8Array(DIMENSIONS), new Int16Array(DIMENSIONS)];
  let failures = 0;
  for (let pair = 0; pair < PAIRS; pair++) {
    const [vector, query] = [vectorOf(), queryOf()];
    const { scale, norm } = quantizer.encode(vector, code);
    const bounds = quantizer.prepare(query, rounded);
    const sum = code.reduce((total, element, i) => total + element * rounded[i]!, 0);
    if (bounds.of(sum, scale, norm) > -dot(vector, query)) failures++;
  }
  expect(failures).toBeLessThanOrEqual(1);
});

it("a search subtracts the dither, so its estimate of a single element is off by at most half a step", () => {
  const quantizer = new Quantizer("DOT_PRODUCT", [new Float32Array(DIMENSIONS)]);
  const [code, rounded] = [new Int8Array(DIMENSIONS), new Int16Array(DIMENSIONS)];
  const vector = anyElements();
  const { scale, norm } = quantizer.encode(vector, code);
  const margins = vector.map((element, i) => {
    const bounds = quantizer.prepare(new Float32Array(DIMENSIONS).fill(1, i, i + 1), rounded);
    return (-element - bounds.of(code[i]! * rounded[i]!, scale, norm)) / scale;
  });
  expect(Math.max(...margins) - Math.min(...margins)).toBeLessThan(1.001);
});

it("a sample of the codes restores every element to within half a step", () => {
  const quantizer = new Quantizer("EUCLIDEAN", [new Float32Array(DIMENSIONS)]);
  const floats = anyElements();
  const { scale } = quantizer.encode(floats, new Int8Array(DIMENSIONS));
  const codes = new CodeTable({
    memory: new CodeMemory(2 * PAGE_BYTES),
    dimensions: DIMENSIONS,
    quantizer,
    hashOf: () => 0,
  });
  codes.set({ key: Uint8Array.of(1), floats, filterValues: new Uint8Array(), rowBytes: 0 });
  const errors = codes.sample(1)[0]!.floats.map((element, i) => Math.abs(element - floats[i]!) / scale);
  expect(Math.max(...errors)).toBeLessThan(0.501);
});
