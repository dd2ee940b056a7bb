/** These files form the second tier, apart from `MAIN_PATH_TESTS`. */
export const SLOW_TESTS: readonly string[] = ['grader/**/*.{e2e,slow,suites}.test.ts'];

/**
 * The end-to-end tests that `npm test` runs: the main path of each kind of user. To keep it short, extend one of these
 * instead of adding a file.
 */
export const MAIN_PATH_TESTS: readonly string[] = [
  // A learner grades passing and failing files.
  'grader/cli/cli.e2e.test.ts',
  // An instructor checks the references and grades a class.
  'grader/cli/course.e2e.test.ts',
  // A candidate practises the interview questions.
  'grader/cli/commands/interview.e2e.test.ts',
];

/** The tests of the second tier that every `.ci/run` includes. The others rotate. */
export const GUARD_TESTS: readonly string[] = [
  // Slow unit tests, and a learner's main paths.
  'grader/**/*.slow.test.ts',
  'grader/cli/{steps,commands/hint}.e2e.test.ts',
  'grader/web/build/site/grading.e2e.test.ts',
  // Marks.
  'grader/cli/commands/class/{class,settling,term}.e2e.test.ts',
  'grader/cli/gradescope-recipe.e2e.test.ts',
  'grader/isolate/{hostile,sandbox}.e2e.test.ts',
  // Saved work.
  'grader/cli/commands/{import,reset}.e2e.test.ts',
  'grader/progress/{progress,update}.e2e.test.ts',
  'grader/support/replace-file.e2e.test.ts',
  'grader/web/build/site/storage.suites.test.ts',
  // Released formats.
  'grader/runner/{released-seeds,seed-versions}.e2e.test.ts',
  'grader/workbook/released-starters.e2e.test.ts',
  // Withheld material.
  'grader/class/output/withheld-paths.e2e.test.ts',
  'grader/authoring/hand-out.e2e.test.ts',
  'grader/cli/commands/{no-walkthroughs,site}.suites.test.ts',
];
