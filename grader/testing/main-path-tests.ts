/**
 * The end-to-end tests that `npm test` runs: the main path of each kind of user. All others are in the second tier.
 * To keep `npm test` short, extend one of these or replace it instead of adding a file.
 */
export const MAIN_PATH_TESTS: readonly string[] = [
  // A learner grades a task step by step, asks for hints, and does the same in a browser.
  'grader/cli/cli.e2e.test.ts',
  'grader/cli/steps.e2e.test.ts',
  'grader/cli/commands/hint.e2e.test.ts',
  'grader/web/build/site/grading.e2e.test.ts',
  // An instructor checks the references and grades a class.
  'grader/cli/course.e2e.test.ts',
  // A candidate practises the interview questions.
  'grader/cli/commands/interview.e2e.test.ts',
];
