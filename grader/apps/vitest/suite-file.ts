import type { RunResult } from '../../grading/results/model.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { run } from '../../grading/runner/run-once.ts';
import { toolkitIn } from '../../grading/runner/toolkit.ts';
import { findSuite } from './find-suite.ts';
import { errorOfTest } from './test-error.ts';

/**
 * One hidden suite, bound to the learner's file. Unlike `grade`, it saves nothing. Each suite has its own process, so
 * Vitest may run tests that `grade` skips after four hangs or crashes.
 */
export interface BoundSuiteFile {
  /** Runs the tests with these titles, on the default seeds. */
  readonly grade: (titles: readonly string[]) => Promise<void>;
  /** Rejects with an explanation unless the test with this name has passed. */
  readonly assertPassed: (name: string) => Promise<void>;
}

export function bindSuiteFile(root: string, file: string): BoundSuiteFile {
  let result: RunResult | undefined;
  return {
    grade: async (titles) => {
      const { task, tests } = await findSuite(root, file);
      const names = tests.filter((test) => titles.includes(titleOf(test))).map(({ name }) => name);
      result = await run({
        root,
        tasks: [task],
        // Vitest prints every failure, so each run is worth shrinking.
        options: { firstSeed: 1, seeds: null, shrinksAll: true },
        toolkit: toolkitIn(import.meta.dirname),
        wanted: (name) => names.includes(name),
      });
    },
    assertPassed: async (name) => {
      if (!result) throw new Error('The suite has not been graded.');
      const error = await errorOfTest(root, result, name);
      if (error) throw error;
    },
  };
}
