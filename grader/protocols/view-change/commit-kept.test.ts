import { expect, test } from 'vitest';
import { Broken } from '../../harness/trace/checker.ts';
import { pbftMessages, requestOf } from '../pbft/script.ts';
import { commitKept } from './commit-kept.ts';
import { freshReplica } from './state.ts';

const [a, b] = [requestOf('C1', 1), requestOf('C2', 1)];

/** Four replicas, of which S1 is faulty, send these messages. */
function isViolatedBy(...messages: { signer: string }[]) {
  const begin = { kind: 'begin', states: { S2: freshReplica(4) }, disks: {}, adversaries: { S1: { do: 'puppet' } } };
  let memory = commitKept.start;
  for (const event of [
    begin,
    ...messages.map((message) => ({ kind: 'leave', node: message.signer, departure: { kind: 'send', message } })),
  ]) {
    const next = commitKept.step(memory, event as never);
    if (next instanceof Broken) return true;
    memory = next;
  }
  return false;
}

const commitsOf = (...nodes: string[]) => nodes.map(pbftMessages(a).commit);

test('a request that prepared at f + 1 correct replicas keeps its number', () => {
  expect(isViolatedBy(...commitsOf('S2', 'S3'), pbftMessages(b, { view: 1 }).prepare('S4'))).toBe(true);
  expect(isViolatedBy(...commitsOf('S2', 'S3'), pbftMessages(a, { view: 1 }).prepare('S4'))).toBe(false);
  expect(isViolatedBy(...commitsOf('S2', 'S3'), pbftMessages(b, { view: 1, seq: 2 }).prepare('S4'))).toBe(false);
});

test('faulty and repeated commits do not count', () => {
  expect(isViolatedBy(...commitsOf('S1', 'S2', 'S2'), pbftMessages(b, { view: 1 }).prepare('S4'))).toBe(false);
});

test('a backup may be deceived within the same view', () => {
  expect(isViolatedBy(...commitsOf('S2', 'S3'), pbftMessages(b).prepare('S4'))).toBe(false);
});
