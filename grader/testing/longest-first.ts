import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The test files that take well over a minute, in the default run or the full one. They start in this order. */
const LONG_TESTS: readonly string[] = [
  'grader/tools/shipped-tasks.slow.test.ts',
  'grader/tools/gallery/gallery.slow.test.ts',
  'grader/apps/web/build/site/same-results.slow.test.ts',
  'grader/apps/web/build/site/task-page.slow.test.ts',
  'grader/apps/web/build/site/storage.slow.test.ts',
  'grader/apps/cli/commands/site.slow.test.ts',
  'grader/testing/stored/commands.slow.test.ts',
  'grader/grading/runner/cores.slow.test.ts',
  'grader/apps/web/build/site/cluster-code.slow.test.ts',
  'grader/apps/cli/commands/dev/dev-mistake.slow.test.ts',
  'grader/apps/web/build/site/pages.slow.test.ts',
  'grader/tools/course/course-commands.slow.test.ts',
  'grader/bin/package-managers.slow.test.ts',
  'grader/teaching/handout/hand-out.slow.test.ts',
  'grader/apps/cli/commands/class/recipes.slow.test.ts',
  'grader/protocols/whole-raft/paper-rules.slow.test.ts',
  'grader/grading/runner/printing.slow.test.ts',
  'grader/tools/gallery/claims.slow.test.ts',
  'grader/tools/lessons/walk.slow.test.ts',
  'grader/tools/quiz/answer-keys.slow.test.ts',
  'grader/apps/web/build/site/editor-input.slow.test.ts',
  'grader/tools/measurements/fuzz-targets.slow.test.ts',
  'grader/grading/runner/scorecard.slow.test.ts',
];

/** Without earlier timings, Vitest starts the smallest files last. A long one among them leaves the other cores idle. */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rankOf = ({ moduleId }: TestSpecification): number =>
      [...LONG_TESTS, ''].findIndex((file) => moduleId.endsWith(file));
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
