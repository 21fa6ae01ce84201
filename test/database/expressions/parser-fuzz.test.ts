/**
 * For any input, a parser either accepts it or throws a ValidationException. `npm run test:long properties` runs more cases.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import fc from "fast-check";
import { build } from "rolldown";
import { describe, expect, it } from "vitest";
import { arbitraryItem } from "../../core/items/arbitrary-values.js";
import { runsFor } from "../../harness/fuzz-runs.js";
import { accepted, runAll } from "./run-all.js";

const words = fc.constantFrom(
  ...'a b c.d e[0] #n :s :n :l :ss AND OR NOT BETWEEN IN and ( ) [ ] . , = <> < <= > >= + - size( contains( begins_with( SET REMOVE ADD DELETE set 0 99999999999 abort _ ! " é 😀 # :'.split(
    " ",
  ),
  "attribute_exists(",
  "attribute_type(",
  "if_not_exists(",
  "list_append(",
  "\u0000",
);
const tokens = fc
  .array(words, { maxLength: 24 })
  .chain((parts) => fc.constantFrom("", " ").map((separator) => parts.join(separator)));
const phrase = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.constantFrom("a = :s", "size(c.d) > :n", "NOT contains(e[0], b)", "(a <> b OR c <= :n)"),
  },
  {
    weight: 3,
    arbitrary: fc.constantFrom("a", "c.d", "e[0]", "#n.a", "SET a = :n", "b = if_not_exists(b, :n) + :n"),
  },
  { weight: 1, arbitrary: words },
);
const phrases = fc
  .array(phrase, { minLength: 1, maxLength: 4 })
  .chain((parts) => fc.constantFrom(" AND ", " OR ", ", ", " ").map((separator) => parts.join(separator)));
const text = fc.oneof(
  { weight: 5, arbitrary: tokens },
  { weight: 5, arbitrary: phrases },
  { weight: 1, arbitrary: fc.string({ unit: "binary", maxLength: 40 }) },
);

/** `%` stands for a number that rises with each repetition. */
const REPEATED = "(|NOT |a.|a[0]|size(|a=b AND |((a)|list_append(|a,|a%,|a.b%,|a[%],|a[%],a.b%,|#|:|<".split(
  "|",
);
/** For all five kinds of expression together. It is twice what the costliest input takes. */
const STEPS_PER_BYTE_MAX = 120;

/** Counts in a thread of its own, because V8 counts loops only in code that it compiles after counting has begun. */
async function stepsOf(sources: string[]): Promise<number[]> {
  const input = `${import.meta.dirname}/step-counter.ts`;
  const { output } = await build({
    input,
    platform: "node",
    write: false,
    output: { format: "cjs", codeSplitting: false },
  });
  const worker = new Worker(output[0].code, { eval: true, workerData: sources });
  const [[steps]] = await Promise.all([once(worker, "message"), once(worker, "exit")]);
  return steps as number[];
}

describe("the expression parsers", () => {
  it("either parse random text or refuse it with a proper error", () => {
    fc.assert(fc.property(text, arbitraryItem, runAll), runsFor(60_000, 4_000));
    expect(accepted).toBeGreaterThan(100);
  });

  it("take a bounded number of steps for each byte of 4 KB of hostile, repetitive input", async () => {
    const sources = ["", "SET a = ", "REMOVE ", "a IN ("].flatMap((start) =>
      // Each shape comes twice: cut off anywhere, and with an end that lets it get past the parser.
      REPEATED.flatMap((part) => {
        const parts = Array.from({ length: 4096 }, (_, i) => part.replace("%", String(i)));
        const cut = (start + parts.join("")).slice(0, 4096);
        return [cut, cut.replace(/(,|\.| AND )[^,.]{0,12}$/, "")];
      }),
    );
    const steps = await stepsOf(sources);
    expect(Math.min(...steps)).toBeGreaterThan(1_000);
    const costly = sources.flatMap((source, i) =>
      steps[i]! > STEPS_PER_BYTE_MAX * source.length ? `${source.slice(0, 30)}: ${steps[i]} steps` : [],
    );
    expect(costly).toEqual([]);
  });
});
