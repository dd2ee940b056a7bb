import { expect, test } from 'vitest';
import { runSteps, selectSteps, type Step } from './steps.ts';

const steps: readonly Step[] = [
  { name: 'broken', subject: 'one file', run: () => Promise.reject(new Error('No disk.')) },
  { name: 'noting', subject: 'another file', run: () => Promise.resolve(['Left a file.']) },
];

test('selects all steps, or the named ones in their own order', () => {
  expect(selectSteps(steps, [])).toEqual(steps);
  expect(selectSteps(steps, ['noting', 'broken'])).toEqual(steps);
  expect(selectSteps(steps, ['noting'])).toEqual(steps.slice(1));
});

test('lists the steps if a name is unknown', () => {
  expect(() => selectSteps(steps, ['noting', 'typo'])).toThrow(/"typo".*\n +broken +one file\n +noting +another file/);
});

test("continues after a failure, and reports each step's time and notes", async () => {
  const { summary, failed } = await runSteps('.', steps, () => undefined);
  expect(failed).toEqual(['broken']);
  expect(summary.join('\n')).toMatch(/^broken +[\d.]+ s\n +Failed: No disk\.\nnoting +[\d.]+ s\n +Left a file\.$/);
});
