import { expect, test } from 'vitest';
import { Broken } from '../../harness/trace/checker.ts';
import { membershipCheckers } from './checkers.ts';
import { freshMembershipState } from './state.ts';

const noop = { term: 1, command: { op: 'noop' } };
const configure = (...servers: string[]) => ({ term: 1, command: { op: 'configure', servers } });
const leader = {
  ...freshMembershipState('S1', ['S2', 'S3']),
  role: 'leader',
  currentTerm: 1,
  log: [noop],
  commitIndex: 1,
};

function violation(
  name: keyof typeof membershipCheckers,
  start: object,
  change: object,
  event: object = { kind: 'durable' },
) {
  const before = { ...leader, ...start };
  const result = membershipCheckers[name].step(null, {
    kind: 'step',
    node: 'S1',
    event,
    before,
    after: { ...before, ...change },
  } as never);
  return result instanceof Broken ? JSON.stringify(result) : undefined;
}

const removal = { log: [noop, configure('S2', 'S3')] };

test('a leader changes the membership only after a commit in its term', () => {
  expect(violation('OWN-TERM-FIRST', {}, removal)).toBeUndefined();
  expect(violation('OWN-TERM-FIRST', { currentTerm: 2 }, removal)).toContain('an entry of term 2');
  expect(violation('OWN-TERM-FIRST', { currentTerm: 2, role: 'follower' }, removal)).toBeUndefined();
});

test('a change follows a committed configuration and differs by one server', () => {
  const second = { log: [...removal.log, configure('S2')] };
  expect(violation('ONE-CHANGE', { ...removal, commitIndex: 2 }, second)).toBeUndefined();
  expect(violation('ONE-CHANGE', removal, second)).toContain('not committed');
  for (const servers of [['S1'], ['S1', 'S2', 'S4'], ['S1', 'S2', 'S3'], ['S1', 'S2', 'S2']])
    expect(violation('ONE-CHANGE', {}, { log: [noop, configure(...servers)] })).toContain('exactly one server');
});

test('a deleted configuration must not stay in use', () => {
  const start = { ...removal, configuration: { index: 2, servers: ['S3', 'S2'] } };
  expect(violation('LATEST-CONFIG', start, {})).toBeUndefined();
  expect(violation('LATEST-CONFIG', start, { log: [noop] })).toContain('{S1 S2 S3} (initial)');
});

test('a snapshot includes a configuration that arrived in the same step', () => {
  const event = {
    kind: 'message',
    message: { type: 'AppendEntries', prevLogIndex: 1, entries: [configure('S2', 'S3'), configure('S2')] },
  };
  const compacted = (index: number, ...servers: string[]) => ({
    lastDiscardedIndex: 2,
    baseConfiguration: { index, servers },
  });
  expect(violation('SNAPSHOT-CONFIG', {}, compacted(2, 'S2', 'S3'), event)).toBeUndefined();
  expect(violation('SNAPSHOT-CONFIG', {}, compacted(3, 'S2'), event)).toContain('{S2 S3} (entry 2)');
});

test('a removed server counts neither its own copy nor its own vote', () => {
  expect(violation('MEMBER-QUORUM', removal, { commitIndex: 2, matchIndex: { S2: 2, S3: 2 } })).toBeUndefined();
  expect(violation('MEMBER-QUORUM', removal, { commitIndex: 2, matchIndex: { S2: 2, S3: 1 } })).toContain('1 of 2');
  expect(
    violation('MEMBER-QUORUM', { ...removal, role: 'candidate' }, { role: 'leader', votesGranted: ['S1', 'S2'] }),
  ).toContain('1 of 2');
});
