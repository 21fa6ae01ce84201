/**
 * Starts the slowest file first, so that neither worker is idle at the end of a run. On a fresh clone, Vitest orders
 * files by size, and this one is small.
 */
import { BaseSequencer, type TestSpecification } from "vitest/node";

const SLOWEST = "test/end-to-end/docs/pages.test.ts";

export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const groupOf = ({ project }: TestSpecification): number => project.config.sequence.groupOrder;
    const isSlow = ({ moduleId }: TestSpecification): boolean => moduleId.endsWith(SLOWEST);
    return (await super.sort(files)).sort(
      (a, b) => groupOf(a) - groupOf(b) || Number(isSlow(b)) - Number(isSlow(a)),
    );
  }
}
