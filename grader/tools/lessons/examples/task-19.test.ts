import { expect, test } from 'vitest';
import {
  findAttack,
  maxFaults,
  quorumRange,
  verify,
} from '../../../../solutions/task-19-fault-threshold/fault-threshold.ts';
import type { PbftCommit } from '../../../protocols/pbft/messages.ts';
import { pbftMessages, put, requestOf } from '../../../protocols/pbft/script.ts';
import type { PbftState } from '../../../protocols/pbft/state.ts';
import { replicasOf } from '../../../protocols/pbft/threshold/parts.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Panel } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

/** Shows the two quorums that overlap least, with f = 1. */
function overlapPanel(n: number, quorum: number): Panel {
  const replicas = replicasOf(n);
  const [first, last] = [replicas.slice(0, quorum), replicas.slice(-quorum)];
  const shared = first.filter((replica) => last.includes(replica));
  const row = (label: string, members: readonly string[], fill: number) => ({
    label,
    cells: replicas.map((text) => (members.includes(text) ? { text, fill, isMarked: shared.includes(text) } : null)),
  });
  expect(shared).toHaveLength(2 * quorum - n);
  return {
    caption: `n = ${n}, f = 1, Q = ${quorum}: ${shared.length} shared, ${verify(n, 1, quorum).safe ? 'safe' : 'not safe'}`,
    rows: [row('quorum for x', first, 1), row('quorum for y', last, 2)],
  };
}

test('two quorums must share more than f replicas', async () => {
  expect([verify(3, 1, 2).safe, verify(4, 1, 3).safe, verify(5, 1, 3).safe]).toEqual([false, true, false]);
  const panels = [overlapPanel(3, 2), overlapPanel(4, 3), overlapPanel(5, 3)];
  await expectFigure('task-19-overlap', gridFigure('The smallest overlap of two quorums', panels));
});

test('a Byzantine primary splits three replicas with quorums of two', async () => {
  const config = { n: 3, f: 1, quorum: 2 };
  const run = await LessonRun.start<PbftState>('task-17-pbft', {
    servers: config.n,
    clients: 2,
    adversaries: { S1: { do: 'puppet' } },
    start: { S2: { config }, S3: { config } },
    checkers: ['BFT-AGREE'],
  });
  const votes = { x: pbftMessages(requestOf('C1', 1, put('x', 1))), y: pbftMessages(requestOf('C2', 1, put('y', 1))) };
  run.startDrawing({
    columns: { S2: 'S2', S1: 'S1, Byzantine primary', S3: 'S3' },
    label: ({ message }) => `${message.type} for ${(message as PbftCommit).digest === votes.x.digest ? 'x' : 'y'}`,
    summary: ({ lastExecuted, machine }, node) =>
      node === 'S1' || lastExecuted === 0
        ? undefined
        : `executes ${Object.keys(machine).join('')} at number ${lastExecuted}`,
  });
  for (const { liar, says, request, to } of findAttack(config.n, config.f, config.quorum)?.steps ?? [])
    for (const replica of to)
      await run.inject(liar, replica, votes[request][says === 'pre-prepare' ? 'prePrepare' : says](liar));

  expect([run.state('S2').machine, run.state('S3').machine]).toEqual([{ x: 1 }, { y: 1 }]);
  await expectFigure('task-19-split', run.figure('Two correct replicas execute different requests'));
});

test('three replicas with quorums of three stall', () => {
  expect(findAttack(3, 1, 3)).toMatchObject({ breaks: 'progress', steps: [] });
});

test('the sizes in step 1 and in the questions', () => {
  expect(quorumRange(7, 1)).toEqual({ least: 5, most: 6 });
  expect(quorumRange(5, 1)).toEqual({ least: 4, most: 4 });
  expect([4, 6, 7].map(maxFaults)).toEqual([1, 1, 2]);
  expect(quorumRange(6, 1)).toEqual({ least: 4, most: 5 });
  expect([verify(6, 2, 4).live, verify(6, 3, 5).safe]).toEqual([true, true]);
  expect(verify(4, 2, 3)).toMatchObject({ safe: false, live: false });
});
