import { expect, test } from 'vitest';
import type { LaterCode } from '../../harness/protocol/presentation.ts';
import { isPlannedUndecided, stepRecordOf, withStepHistory } from '../../learning/progress/step-arrival.ts';
import { describeSetback, stepsView } from '../../learning/report/views/steps-view.ts';
import { fakeFailure } from '../../testing/fake-failure.ts';
import { steppedResult } from '../../testing/stepped-result.ts';
import type { TaskProgress, TaskResult } from '../results/model.ts';
import { withBlamedStep } from './later-steps.ts';

const RAN: LaterCode = { step: 4 };
const FAILED: LaterCode = { step: 4, symptom: { kind: 'fails-on-snapshot', node: 'S2' } };
const THREW: LaterCode = { step: 2, symptom: { kind: 'throws-on-entries', node: 'S2' } };

function blame(marks: string, byTest: Readonly<Record<string, LaterCode>>, ...named: string[]): TaskResult {
  const result = steppedResult(marks, ...named);
  const tests = result.tests.map((one) => {
    const laterCode = byTest[one.name];
    return one.failure && laterCode ? { ...one, failure: fakeFailure({ ...one.failure, laterCode }) } : one;
  });
  return withBlamedStep({ ...result, tests }, [{ id: 'EARLY', step: 2 }]);
}

test('the report and the stored progress name the step in whose code a test fails', () => {
  const result = withStepHistory(blame('+ - - -', { '2.1': FAILED, '3.1': RAN }), undefined);
  expect(stepsView(result)).toMatchObject({ heading: 'Step 4 of 4: Break', passing: 'step 1 passes' });
  expect(describeSetback(result)).toBe('This test belongs to step 2, but S2 fails while it handles a snapshot.');
  expect(stepRecordOf(result).step?.number).toBe(4);
  expect(blame('+- - + +', { '1.2': THREW }).blamedStep).toBe(2);
});

test.each([
  ['the later code only ran', blame('+ - + -', { '2.1': RAN })],
  ['another test fails without that code', blame('+ -- + -', { '2.1': FAILED })],
  ['a step between them is not written', blame('+ - . -', { '2.1': FAILED })],
  ['the later step passes', blame('+ - + +', { '2.1': FAILED })],
  ['an earlier mistake is named', blame('+ - + -', { '2.1': FAILED }, 'EARLY')],
  ['every heartbeat may throw', blame('-- - - -', { '1.1': THREW, '1.2': THREW })],
])('blames no later step if %s', (_reason, result) => {
  expect(result.blamedStep).toBeUndefined();
});

test('the steps before a blamed one do not count as having passed', () => {
  const stored = stepRecordOf(blame('+ - + -', { '2.1': FAILED })) as TaskProgress;
  expect(withStepHistory(steppedResult('+ - + +'), stored, 'edited').reachedStep).toBeUndefined();
});

test('an early report waits until its step is known', () => {
  expect(isPlannedUndecided({ ...blame('+-', { '1.2': THREW }), isPartial: true }, undefined)).toBe(true);
});
