import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Small test files that take minutes. */
const LONG_TESTS: readonly string[] = [
  'grader/quality/gallery/gallery.slow.test.ts',
  'grader/quality/proof/fuzz-targets.slow.test.ts',
  'grader/quality/proof/proof.slow.test.ts',
  'grader/runner/scorecard.slow.test.ts',
  'grader/web/build/site/editor-input.slow.test.ts',
  'grader/web/build/site/same-results.slow.test.ts',
];

/** Without earlier timings, Vitest starts the smallest files last. A long one among them leaves the other cores idle. */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification): boolean => LONG_TESTS.some((file) => moduleId.endsWith(file));
    return (await super.sort(files)).toSorted((a, b) => Number(isLong(b)) - Number(isLong(a)));
  }
}
