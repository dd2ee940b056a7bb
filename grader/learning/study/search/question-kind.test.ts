import { expect, test } from 'vitest';
import { askedNameOf, comparedNamesOf, questionKindOf } from './question-kind.ts';
import { termsOf } from './terms.ts';

test.each([
  ['How would you build a queue?', 'design'],
  ['system design: ledger', 'design'],
  ['How do I implement snapshots?', 'other'],
  ['Why was Raft designed?', 'reason'],
  ['How is Zab different from Raft?', 'comparison'],
  ['How many servers?', 'amount'],
])('“%s” is of the kind %s', (query, kind) => {
  expect(questionKindOf(query)).toBe(kind);
});

test.each([
  ['What’s a read index?', 'read index', false],
  ['Can you explain how gossip works in Tendermint?', 'gossip', false],
  ['Design a message queue like Kafka', 'message queue', false],
  ['what is the best timeout', 'best timeout', true],
  ['Why does Raft need a leader?', 'leader', true],
])('“%s” asks about “%s”', (query, name, mayBeDescription) => {
  expect(askedNameOf(query)).toEqual({ terms: termsOf(name), mayBeDescription });
});

test.each(['What is wrong with my log?', 'design ', 'what is', ''])('“%s” asks about no name', (query) => {
  expect(askedNameOf(query)).toBeUndefined();
});

test('a comparison names its sides', () => {
  expect(comparedNamesOf("What's the difference between a lock and a lease?")).toEqual([
    termsOf('lock'),
    termsOf('lease'),
  ]);
  expect(comparedNamesOf('locks and leases')).toEqual([]);
});
