import { expect, test } from 'vitest';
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
