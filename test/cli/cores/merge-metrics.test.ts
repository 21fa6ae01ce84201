import { expect, it } from "vitest";
import { mergeMetrics } from "../../../cli/cores/merge-metrics.js";

it("the merged metrics of a machine's nodes list each metric once, with the samples of all nodes", () => {
  const first = '# HELP up Up.\n# TYPE up gauge\nup 1\n\n# TYPE took histogram\ntook_sum{table="a b"} 2\n';
  const pages = [first, "# TYPE up gauge\nup 0\n"].map((text, i) => ({ core: i + 1, text }));
  expect(mergeMetrics(pages)).toBe(
    '# HELP up Up.\n# TYPE up gauge\nup{core="1"} 1\nup{core="2"} 0\n\n# TYPE took histogram\ntook_sum{core="1",table="a b"} 2\n',
  );
});
