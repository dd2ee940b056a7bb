import type { TaskResult, TaskStep, TestResult } from '../grading/results/model.ts';
import { fakeFailure, type FailureFields } from './fake-failure.ts';

const STEPS: readonly TaskStep[] = [
  { title: 'Write', functions: ['first'] },
  { title: 'Extend', functions: ['first'] },
  { title: 'Add', functions: ['second'] },
  { title: 'Break', functions: ['first'], example: '4.1', question: 'Why?', plannedMistakes: ['TRAP'] },
];

const FAILURES: Readonly<Record<string, FailureFields>> = {
  '-': { summary: 'It is wrong.' },
  '.': { summary: 'second is not written yet', finding: 'NOT-WRITTEN', unwritten: 'second' },
};

/**
 * A result of a task with four steps and checkpoints. `marks` has a word for each step, such as `++ +- . -`, with a
 * character for each test: it passes (`+`), fails (`-`) or stops at a stub (`.`). Step 2's first test is named `2.1`.
 */
export function steppedResult(marks: string, ...mistakes: readonly string[]): TaskResult {
  const tests = marks.split(' ').flatMap((word, i) =>
    word.split('').map((mark, j): TestResult => {
      const failure = FAILURES[mark];
      const test = { name: `${i + 1}.${j + 1}`, step: i + 1, suite: 'unit', source: '', points: 1, runs: 1, events: 0 };
      return failure ? { ...test, verdict: 'fail', failure: fakeFailure(failure) } : { ...test, verdict: 'pass' };
    }),
  );
  return {
    task: 'task-01-a',
    title: 'A fixture',
    file: 'a.ts',
    steps: STEPS.map((step) => ({ ...step, hasCheckpoint: true })),
    tests,
    diagnoses: mistakes.map((mistake) => ({ mistake, title: mistake, signals: [] })),
    points: tests.filter(({ failure }) => !failure).length,
    maxPoints: tests.length,
  };
}
