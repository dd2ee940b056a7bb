import { expect, test } from 'vitest';
import * as preVote from '../../../../solutions/electives/whole-raft/accepted/pre-vote.ts';
import type { KvReply } from '../../../harness/node/kv.ts';
import type { NodeFields } from '../../../protocols/whole-raft/trace-types.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

interface State extends NodeFields {
  readonly role: string;
  readonly currentTerm: number;
  readonly votedFor: string | null;
}

/** S3 votes for S1, restarts, and then gets S2's request of the same term. */
async function restartBetweenTwoRequests(replace: LessonSetup['replace'] = {}) {
  const run = await LessonRun.start<State>('whole-raft', { servers: 3, replace });
  await run.fire('S1', 'election');
  await run.fire('S2', 'election');
  run.startDrawing({
    columns: { S1: 'S1', S3: 'S3', S2: 'S2' },
    label: ({ reply }) => (reply ? 'vote granted' : 'RequestVote, term 1'),
    summary: ({ role, currentTerm, votedFor }, node) =>
      node === 'S3' ? `term ${currentTerm}, votedFor ${votedFor}` : `${role}, term ${currentTerm}`,
  });
  await run.deliverAll({ type: 'RequestVote', among: ['S1', 'S3'] });
  await run.play({ do: 'crash', node: 'S3' });
  run.note('crashes and restarts', { node: 'S3' });
  await run.play({ do: 'restart', node: 'S3' });
  await run.deliverAll({ type: 'RequestVote', among: ['S2', 'S3'] });
  return run;
}

test('a vote that is not saved gives a term two leaders', async () => {
  const run = await restartBetweenTwoRequests({ durableFields: () => ['currentTerm', 'log', 'snapshot'] });
  expect(run.violatedRule).toBe('ES');
  await expectFigure('whole-raft-lost-vote', run.figure('A server forgets its vote in a crash'));
});

test('a saved vote leaves the term with one leader', async () => {
  const run = await restartBetweenTwoRequests();
  expect([run.state('S1').role, run.state('S2').role]).toEqual(['leader', 'candidate']);
});

/**
 * Elects S1, which from then on can send but not receive. Runs for two seconds, with a write to every server each
 * half second. Returns the servers that acknowledged a write.
 */
async function writeWithDeafLeader(replace: LessonSetup['replace'] = {}) {
  const servers = ['S1', 'S2', 'S3'];
  const run = await LessonRun.start<State>('whole-raft', { servers: servers.length, replace });
  await run.fire('S1', 'election');
  await run.deliverAll();
  expect(run.state('S1').role).toBe('leader');

  let nowMs = await run.fireNext();
  for (let seq = 1; seq <= 4; seq++) {
    for (const server of servers) await run.ask(server, { type: 'write', key: 'x', value: seq, clientId: server, seq });
    for (const endMs = nowMs + 500; nowMs < endMs; nowMs = await run.fireNext()) {
      await run.deliverAll({ from: 'S1' });
      await run.deliverAll({ among: ['S2', 'S3'] });
      await run.lose({ to: 'S1' });
    }
  }
  const isAcknowledgement = (reply: unknown) => (reply as KvReply).type === 'write_ok';
  return { run, writers: servers.filter((server) => run.clientReplies(server).some(isAcknowledgement)) };
}

test('a leader that can send but not receive blocks all writes', async () => {
  const { run, writers } = await writeWithDeafLeader();
  expect(writers).toEqual([]);
  expect(run.state('S1').role).toBe('leader');
  expect([run.state('S2').currentTerm, run.state('S3').currentTerm]).toEqual([1, 1]);
});

test('CheckQuorum with pre-vote replaces that leader', async () => {
  const { run, writers } = await writeWithDeafLeader({ ...preVote });
  expect(writers).not.toEqual([]);
  expect(run.state('S1').role).not.toBe('leader');
});
