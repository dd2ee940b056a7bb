import { expect, test } from 'vitest';
import { HandMade } from '../../../testing/harness/hand-made.ts';
import { electionSafety } from '../../../protocols/raft/checkers/election-safety.ts';
import { ofCorrect } from './correct.ts';

const twoLead = (faulty: string): HandMade =>
  new HandMade({ S1: {}, S2: {}, S3: {} }, undefined, { [faulty]: { do: 'equivocate', to: [] } })
    .step('S1', { role: 'leader', currentTerm: 1 })
    .step('S2', { role: 'leader', currentTerm: 1 });

test('what a faulty server does breaks no rule, though the rule itself looks at steps alone', () => {
  expect(electionSafety.hears).not.toContain('begin');
  expect(twoLead('S1').violation(ofCorrect(electionSafety))).toBeUndefined();
  expect(twoLead('S2').violation(ofCorrect(electionSafety))).toBeUndefined();
  expect(twoLead('S3').violation(ofCorrect(electionSafety))).toMatchObject({ nodes: ['S1', 'S2'] });
});
