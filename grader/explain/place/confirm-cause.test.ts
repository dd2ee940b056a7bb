import { expect, test } from 'vitest';
import type { Cause, Deviation } from '../findings.ts';
import { confirmCause } from './confirm-cause.ts';

const causeWith = (deviation: Deviation): Cause => ({
  function: 'onPrepare',
  did: 'did',
  should: 'should',
  missing: 'missing',
  deviations: [deviation],
});
const writes = { changes: [], actions: [{ kind: 'persist', with: {}, text: '' }] } as const;
const sends = { changes: [], actions: [{ kind: 'send', with: { type: 'vote', to: 'S2' }, text: '' }] } as const;
const clearsVote = { changes: [{ path: ['votedFor'], text: '' }], actions: [] };
const missingSend = (to: string): Deviation => ({
  kind: 'missing-effect',
  value: { kind: 'send', to, message: { type: 'vote' } },
});

test.for<[string, Deviation, string[]]>([
  ['a write that the code makes', { kind: 'missing-effect', value: { kind: 'persist' } }, []],
  ['a message that it sends', missingSend('S2'), []],
  ['a message that it sends only to another node', missingSend('S3'), ['did', 'should', 'missing']],
  ['a field that it changes', { kind: 'state', field: 'votedFor', changed: false }, []],
  ['a field that it changes, but not on disk', { kind: 'state', field: 'votedFor' }, ['did', 'should']],
  ['a field that it leaves alone', { kind: 'state', field: 'role', changed: false }, ['did', 'should', 'missing']],
])('of the sentences that miss %s, only the true ones stay', ([, deviation, kept]) => {
  const { did, should, missing, deviations } = confirmCause(causeWith(deviation), [writes, sends, clearsVote]);
  expect([did, should, missing].filter(Boolean)).toEqual(kept);
  expect(deviations).toEqual([deviation]);
});
