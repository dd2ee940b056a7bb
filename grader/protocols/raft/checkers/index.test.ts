import { expect, test } from 'vitest';
import { CheckerSet } from '../../../harness/trace/checker.ts';
import { raftCheckers } from './index.ts';

test.each(['ES', 'LC', 'SMS'] as const)('%s ignores the steps of Multi-Paxos replicas', (name) => {
  const checkers = new CheckerSet([raftCheckers[name]]);
  const before = { role: 'follower', promised: null, accepted: {} };
  const step = { at: 0, event: { kind: 'start' }, changed: ['role'], output: [], before } as const;
  const violations = ['S1', 'S2'].map((node) =>
    checkers.step({ ...step, kind: 'step', node, after: { ...before, role: 'leader' } }),
  );
  expect(violations).toEqual([undefined, undefined]);
});
