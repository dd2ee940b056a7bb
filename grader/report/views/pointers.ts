import { FUZZ_TEST } from '../../results/fuzz-test.ts';
import { taskFolder } from '../../workbook/task-folders.ts';
import { shortId } from '../../workbook/task-id.ts';

/** The phrases that send the learner elsewhere. They differ between the terminal and the site. */
export interface Pointers {
  /** Where to find the lines that a counterexample omits, such as `shown by --details`. */
  readonly omittedLines: string;
  /** Ends a sentence that asks the learner to read the lesson. */
  readonly lesson: string;
  /** Ends a sentence that asks the learner to print the state. */
  readonly afterPrinting: string;
  /** A sentence that says where to find all the lines that ran. */
  readonly wholePath: string;
}

/** Returns the pointers for a failure of the given task and suite. */
export type PointersFor = (task: string, suite: string) => Pointers;

export const terminalPointers: PointersFor = (task, suite) => {
  const isFuzz = suite === FUZZ_TEST.suite;
  return {
    omittedLines: `shown by ${isFuzz ? 'replay' : '--details'}`,
    lesson: `the lesson: ${taskFolder(task)}/README.md`,
    wholePath: `To see them all: npx grade ${isFuzz ? `debug ${shortId(task)} --fuzz` : `${shortId(task)} --details`}`,
    afterPrinting: `or step through the call: npx grade debug ${shortId(task)}${isFuzz ? ' --fuzz' : ''}`,
  };
};
