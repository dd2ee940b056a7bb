import { FUZZ_TEST } from '../../../../grading/results/fuzz-test.ts';
import { taskFolder } from '../../../../grading/workbook/task-folders.ts';

/** The phrases that send the learner elsewhere. They differ between the terminal and the site. */
export interface Pointers {
  /** Where to find the lines that a counterexample omits, such as `shown by --details`. With null, it omits none. */
  readonly omittedLines: string | null;
  /** Ends a sentence that asks the learner to read the lesson. */
  readonly lesson: string;
  /** Says that any event of a run can be opened, without choosing one. */
  readonly anyEvent: string;
}

/** Returns the pointers for a failure of the given task and suite. */
export type PointersFor = (task: string, suite: string) => Pointers;

export const terminalPointers: PointersFor = (task, suite) => {
  const isFuzz = suite === FUZZ_TEST.suite;
  return {
    omittedLines: `shown by ${isFuzz ? 'replay' : '--details'}`,
    lesson: `the lesson: ${taskFolder(task)}/README.md`,
    anyEvent: 'To see your code in any event, add --event and its number to the replay command.',
  };
};

/** For the first page of watch mode. */
export const watchPointers: PointersFor = (task, suite) => ({
  ...terminalPointers(task, suite),
  omittedLines: 'shown by key m',
});

/** For the later pages of watch mode, which have every line. */
export const unabridgedPointers: PointersFor = (task, suite) => ({
  ...terminalPointers(task, suite),
  omittedLines: null,
});
