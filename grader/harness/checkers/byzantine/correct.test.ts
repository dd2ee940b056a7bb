import { expect, test } from 'vitest';
import { TraceBuilder } from '../../../testing/harness/trace-builder.ts';
import { electionSafety } from '../../../protocols/raft/checkers/election-safety.ts';
import { ofCorrect } from './correct.ts';

const twoLeadersTrace = (faulty: string): TraceBuilder =>
  new TraceBuilder({ S1: {}, S2: {}, S3: {} }, undefined, { [faulty]: { do: 'equivocate', to: [] } })
    .step('S1', { role: 'leader', currentTerm: 1 })
    .step('S2', { role: 'leader', currentTerm: 1 });

test('ignores faulty servers even if the wrapped checker does not subscribe to the begin event', () => {
  expect(electionSafety.hears).not.toContain('begin');
  expect(twoLeadersTrace('S1').violation(ofCorrect(electionSafety))).toBeUndefined();
  expect(twoLeadersTrace('S2').violation(ofCorrect(electionSafety))).toBeUndefined();
  expect(twoLeadersTrace('S3').violation(ofCorrect(electionSafety))).toMatchObject({ nodes: ['S1', 'S2'] });
});
