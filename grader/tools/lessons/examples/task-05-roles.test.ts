import { expect, test } from 'vitest';
import type { RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { ROLE_FILLS } from '../figures/svg.ts';
import { arrow, box, label, sketchFigure } from '../figures/sketch-figure.ts';
import { LessonRun } from '../lesson-run.ts';

function transitionsFigure() {
  const roleBox = (text: RaftState['role'], x: number) => ({ text, x, y: 130, width: 90, fill: ROLE_FILLS[text] });
  const [follower, candidate, leader] = [roleBox('follower', 60), roleBox('candidate', 255), roleBox('leader', 450)];
  return sketchFigure('How a Raft server changes its role', { width: 510, height: 280 }, [
    ...[follower, candidate, leader].map(box),
    arrow({ x: 60, y: 70 }, follower),
    label('starts or\nrestarts', { x: 60, y: 48 }),
    arrow(follower, candidate),
    label('times out:\nnext term', { x: 156, y: 108 }),
    arrow({ x: 230, y: 111 }, { x: 280, y: 111 }, { bend: 40 }),
    label('times out again:\nnext term', { x: 255, y: 48 }),
    arrow(candidate, leader),
    label('votes from\na majority', { x: 351, y: 108 }),
    arrow(candidate, follower, { bend: 26 }),
    label("hears from this term's leader,\nor sees a higher term", { x: 245, y: 187 }),
    arrow({ x: 465, y: 149 }, { x: 45, y: 149 }, { bend: 92 }),
    label('sees a higher term', { x: 255, y: 257 }),
  ]);
}

test('a server takes every transition between the three roles', async () => {
  const run = await LessonRun.start<RaftState>('task-05-election-restriction', { servers: 3 });
  const roleOf = (node: string) => `${run.state(node).role} ${run.state(node).currentTerm}`;
  expect(roleOf('S1')).toBe('follower 0');
  await run.fire('S1', 'election');
  expect(roleOf('S1')).toBe('candidate 1');
  await run.lose();
  await run.fire('S1', 'election');
  expect(roleOf('S1')).toBe('candidate 2');

  for (const rival of ['S2', 'S3', 'S3']) await run.fire(rival, 'election');
  await run.deliverAll({ among: ['S1', 'S2'], type: 'RequestVote' });
  expect(['S1', 'S2', 'S3'].map(roleOf)).toEqual(['leader 2', 'follower 2', 'candidate 2']);
  await run.deliver({ to: 'S3', type: 'AppendEntries' });
  expect(roleOf('S3')).toBe('follower 2');

  await run.fire('S3', 'election');
  await run.deliverAll({ to: 'S1' });
  expect(roleOf('S1')).toBe('follower 3');
  await expectFigure('task-05-roles', transitionsFigure());
});
