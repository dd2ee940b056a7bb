import { expect, test } from 'vitest';
import { failureOfTermination, type TerminationKind } from '../../../harness/suite/termination.ts';
import { findMachineDoubts } from './machine-doubts.ts';
import type { StoredSubmission } from '../storage/stored.ts';

const tooNew = { remark: 'one.ts:1:1: `Promise.try` is not available in Node.js 20, which a course may use.' };
const throws = (summary: string) => ({ tests: [{ verdict: 'learner-error', failure: { summary } }] });
function stopped(kind: TerminationKind) {
  const [verdict, failure] = failureOfTermination({ kind, isLoading: false, limitMs: 1000, file: 'one.ts' });
  return { tests: [{ verdict, failure }] };
}

test.each([
  ['a newer feature', 20, tooNew, /on Node\.js 20/],
  ['a newer feature, and full points', 20, { ...tooNew, points: 20 }, /^$/],
  ['a newer feature that exists', 24, tooNew, /^$/],
  [
    'a newer feature that is still missing',
    22,
    { ...tooNew, ...throws('Promise.try is not a function') },
    /Node\.js 22/,
  ],
  ["an iterator's method that no warning names", 20, throws('TypeError: keys.map is not a function'), /keys\.map/],
  ['a misspelt method', 24, throws('TypeError: ctx.sned is not a function'), /^$/],
  ['a global that the sandbox lacks', 24, { remark: '`Buffer` is not available' }, /in the sandbox/],
  ['slow code', 24, stopped('slow'), /out of time/],
  ['a killed process', 24, stopped('crashed'), /lost its process/],
  ['too much output', 24, stopped('output-limit'), /^$/],
  ['an endless loop', 24, { tests: [{ verdict: 'timeout', failure: { finding: 'ENDLESS-LOOP' } }] }, /^$/],
])('%s on Node.js %i', (_, node, changes, expected) => {
  const result = { task: 'task-01-one', points: 5, maxPoints: 20, tests: [], ...changes };
  const submission = { gradedBy: { node }, tasks: [{ result }] } as unknown as StoredSubmission;
  expect(
    findMachineDoubts(submission)
      .map(({ why }) => why)
      .join(),
  ).toMatch(expected);
});
