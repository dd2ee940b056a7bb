import { expect, test } from 'vitest';
import { encode } from '../../../harness/kernel/json.ts';
import { traceTail } from '../../../explain/transcript/trace-tail.ts';
import type { FailedTestResult } from '../../../grading/results/counterexample.ts';
import type { Cause } from '../../../grading/results/model.ts';
import { exampleRun, exampleTrace } from '../../../testing/example-run.ts';
import { fakeFailure, type FailureFields } from '../../../testing/fake-failure.ts';
import { headlineOf } from '../views/failure/headline.ts';
import { diagramOf } from './diagram-of.ts';

const cause = {
  function: 'onRequestVote',
  node: 'S2',
  event: 'S1 ──RequestVote(term 1, last entry 0 of term 0)──▶ S2',
  did: 'votes',
};

function markOf(failure: FailureFields, taskCause?: Cause) {
  const { fault, rows = [] } =
    diagramOf(fakeFailure({ summary: 'Broken.', trace: exampleTrace(), ...failure }), taskCause) ?? {};
  return fault && [rows[fault.row]?.number, fault.place, fault.did];
}

test('marks the faulty event, and describes the cause there only if it belongs to that event', () => {
  expect(markOf({ faultyEvent: 2, cause: { ...cause, eventNumber: 2 } })).toEqual([2, 'onRequestVote, at S2', 'votes']);
  expect(markOf({ faultyEvent: 4, cause: { ...cause, eventNumber: 2 } })).toEqual([4, 'event 4', undefined]);
  expect(markOf({ faultyEvent: 1 })).toEqual([1, 'event 1', undefined]);
});

test('names a line only if the place proves it', () => {
  const failure = { faultyEvent: 2, cause: { ...cause, line: 12, eventNumber: 2 } };
  const call = { kind: 'call', proof: 'trial', function: 'onRequestVote', node: 'S2', number: 2 } as const;
  const slip = { ...call, kind: 'line', proof: 'slip', line: 15 } as const;
  expect(markOf(failure)).toEqual([2, 'onRequestVote, at S2', 'votes']);
  expect(markOf({ ...failure, place: call })).toEqual([2, 'onRequestVote, at S2', 'votes']);
  expect(markOf({ ...failure, place: slip })).toEqual([2, 'onRequestVote (line 15), at S2', 'votes']);
  expect(markOf({ ...failure, place: { ...slip, function: 'onVote' } })).toEqual([
    2,
    'onVote (line 15), at S2',
    undefined,
  ]);
});

test('ends with the words and notation of the summary', () => {
  const violation = 'the client got ok for {"key":"x","op":"put","value":"x"}';
  const failure = {
    summary: `Answer: ${violation}.`,
    violation,
    rule: { id: 'ANSWER', name: 'Answer', source: 'Raft §8' },
    got: '{"ok":true}',
    trace: exampleTrace(),
  };
  const { summary, got } = diagramOf(fakeFailure(failure))?.ending ?? {};
  expect([summary, got]).toEqual(['The client got ok for put x.', '{ok: true}']);
  expect(summary).toBe(headlineOf({ verdict: 'fail', failure: fakeFailure(failure) } as FailedTestResult));
});

test('keeps the numbering in the tail of a trace, and marks nothing before it', () => {
  const trace = encode(traceTail(exampleRun(), 4));
  expect(markOf({ trace, faultyEvent: 2 })?.[0]).toBe(2);
  expect(markOf({ trace, faultyEvent: 1, cause })).toBeUndefined();
});

test("marks nothing if the cause is not the task's", () => {
  expect(markOf({ faultyEvent: 2, cause }, { function: 'onTimeout' })).toBeUndefined();
});

test('marks the event of the cause in a failure without faultyEvent', () => {
  expect(markOf({ cause })).toBeUndefined();
  expect(markOf({ cause: { ...cause, eventNumber: 2 } })).toEqual([2, 'onRequestVote, at S2', 'votes']);
});
