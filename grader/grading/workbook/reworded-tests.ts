import type { Task } from '../results/model.ts';
import rewordedTests from './reworded-tests.json' with { type: 'json' };

/** By task id, the current name of each test that stored data may have under another name. */
type RewordedTests = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const REWORDED_TESTS_PATH = 'grader/grading/workbook/reworded-tests.json';

/** Only the loaders of stored data read this. */
export const REWORDED_TESTS: RewordedTests = rewordedTests;

/** Returns the rows for these tasks' tests. An edition ships only those, because the others name withheld tests. */
export function rewordedTestsOf(tasks: readonly Task[]): RewordedTests {
  const table = tasks.map(({ id, manifest: { tests } }) => {
    const rows = Object.entries(REWORDED_TESTS[id] ?? {}).filter(([, name]) =>
      tests.some((test) => test.name === name),
    );
    return [id, Object.fromEntries(rows)] as const;
  });
  return Object.fromEntries(table);
}
