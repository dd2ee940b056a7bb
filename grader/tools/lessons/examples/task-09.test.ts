import { expect, test } from 'vitest';
import * as reference from '../../../../solutions/task-09-snapshots/snapshots.ts';
import { logOf, put } from '../../../protocols/raft/script.ts';
import type { AppendEntries, InstallSnapshot } from '../../../protocols/raft/messages.ts';
import type { RaftContext } from '../../../protocols/raft/parts.ts';
import { freshRaftState, type RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, logCells } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

const ctx = { log: reference.log, persist: () => Promise.resolve() } as RaftContext;
const eightEntries = logOf(1, 1, 2, 2, 2, 3, 3, 3);
const range = (first: number, last: number) => `${first} to ${last}`;

function compacted(): RaftState {
  const state = { ...freshRaftState(), currentTerm: 3, log: eightEntries, commitIndex: 5, lastApplied: 5 };
  reference.compact(state, ctx);
  return state;
}

test('a snapshot replaces the five applied entries', async () => {
  const { log, lastDiscardedIndex, lastApplied, snapshot } = compacted();
  expect(snapshot).toMatchObject({ lastIncludedIndex: 5, lastIncludedTerm: 2 });
  expect(log[2]).toEqual(eightEntries[7]);

  const gap = Array.from({ length: lastDiscardedIndex }, () => null);
  const headings = indexHeadings(eightEntries.length);
  const panels = [
    {
      caption: `Before: lastApplied ${lastApplied}`,
      headings,
      rows: [{ label: 'log', cells: logCells(eightEntries) }],
    },
    {
      caption: `After: lastDiscardedIndex ${lastDiscardedIndex}`,
      headings,
      rows: [
        {
          label: 'snapshot',
          cells: gap.map(() => ({ text: '' })),
          note: `lastIncludedIndex ${snapshot?.lastIncludedIndex}, lastIncludedTerm ${snapshot?.lastIncludedTerm}`,
        },
        { label: 'log', cells: [...gap, ...logCells(log)] },
        { label: 'array position', cells: [...gap, ...log.map((_, i) => ({ text: `[${i}]` }))] },
      ],
    },
  ];
  await expectFigure('task-09-compaction', gridFigure('A log before and after compaction', panels));
});

test('trim drops the entries that the snapshot covers', () => {
  const message: AppendEntries = {
    type: 'AppendEntries',
    term: 3,
    leaderId: 'S1',
    prevLogIndex: 3,
    prevLogTerm: 2,
    entries: eightEntries.slice(3, 7),
    leaderCommit: 5,
  };
  expect(reference.trim(compacted(), message, ctx)).toMatchObject({
    prevLogIndex: 5,
    prevLogTerm: 2,
    entries: eightEntries.slice(5, 7),
  });
});

test('a follower that needs a discarded entry gets the snapshot', async () => {
  const ahead = { currentTerm: 2, log: eightEntries.slice(0, 5) };
  const run = await LessonRun.start<RaftState>('task-09-snapshots', {
    servers: 3,
    start: { S1: ahead, S2: ahead, S3: { currentTerm: 2, log: eightEntries.slice(0, 2) } },
  });
  await run.fire('S1', 'election');
  await run.deliverAll({ type: 'RequestVote' });
  // S3's rejections lower its nextIndex to 3. After that, S3 is cut off.
  while (run.state('S1').nextIndex['S3'] !== 3) await run.deliver({ among: ['S1', 'S3'] });
  while (reference.log.lastIndex(run.state('S1')) < 8) await run.ask('S1', put('x'));
  await run.deliverAll({ among: ['S1', 'S2'] });
  await run.lose();
  expect(run.state('S1')).toMatchObject({ lastDiscardedIndex: 5, commitIndex: 8, nextIndex: { S3: 3 } });

  const contentsOf = (state: RaftState) => {
    const { snapshot, log, lastDiscardedIndex } = state;
    const entries = log.length > 0 ? range(lastDiscardedIndex + 1, reference.log.lastIndex(state)) : 'empty';
    return `snapshot: ${snapshot ? range(1, snapshot.lastIncludedIndex) : 'none'}\nlog: ${entries}`;
  };
  run.startDrawing({
    columns: { S1: `S1, leader\n${contentsOf(run.state('S1'))}`, S3: 'S3, follower' },
    label: ({ message, reply }) => {
      if (message.type === 'InstallSnapshot')
        return reply ? 'reply' : `InstallSnapshot: ${range(1, (message as InstallSnapshot).lastIncludedIndex)}`;
      const { prevLogIndex, entries } = message as AppendEntries;
      return reply ? 'success' : `AppendEntries: ${range(prevLogIndex + 1, prevLogIndex + entries.length)}`;
    },
    summary: (state, node) =>
      node === 'S1' ? `nextIndex ${state.nextIndex['S3']}, matchIndex ${state.matchIndex['S3']}` : contentsOf(state),
  });
  for (const matchIndex of [5, 8]) {
    await run.fire('S1', 'heartbeat');
    await run.deliverAll({ among: ['S1', 'S3'] });
    expect(run.state('S1').matchIndex['S3']).toBe(matchIndex);
  }
  await expectFigure('task-09-install', run.figure('A follower catches up with a snapshot and three entries'));

  await run.play({ do: 'crash', node: 'S3' });
  await run.play({ do: 'restart', node: 'S3' });
  expect(run.state('S3')).toMatchObject({ lastApplied: 5, commitIndex: 5, log: { length: 3 } });
});

test('a late snapshot leaves the later entries in the log', async () => {
  const message = reference.makeInstallSnapshot({ ...compacted(), nextIndex: { S3: 3 } }, 'S3', ctx) as InstallSnapshot;
  const installInto = (log: RaftState['log']) => {
    const state = { ...freshRaftState(), currentTerm: 3, log, commitIndex: 2 };
    reference.onInstallSnapshot(state, message, ctx);
    return state;
  };
  const [emptied, kept] = [installInto([]), installInto(eightEntries)];
  expect([emptied, kept].map((state) => reference.log.lastIndex(state))).toEqual([5, 8]);

  const cellsOf = ({ lastDiscardedIndex, log }: RaftState) => [
    ...Array.from({ length: lastDiscardedIndex }, () => ({ text: '' })),
    ...logCells(log),
  ];
  const rows = [
    { label: 'before', cells: logCells(eightEntries), note: 'all acknowledged' },
    { label: 'whole log replaced', cells: cellsOf(emptied), note: '6 to 8 are lost' },
    { label: 'later entries kept', cells: cellsOf(kept) },
  ];
  const panel = {
    caption: 'Grey boxes are covered by the snapshot',
    headings: indexHeadings(eightEntries.length),
    rows,
  };
  await expectFigure('task-09-late-snapshot', gridFigure('A follower installs a late snapshot', [panel]));
});

test('a snapshot ends at lastApplied, not at commitIndex', () => {
  const log = logOf(...Array.from({ length: 30 }, () => 1));
  const state = { ...freshRaftState(), log, commitIndex: 30, lastApplied: 27 };
  expect(reference.takeSnapshot(state, ctx).lastIncludedIndex).toBe(27);
});
