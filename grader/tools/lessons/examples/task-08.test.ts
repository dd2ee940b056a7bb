import { expect, test } from 'vitest';
import type { LogEntry, RaftState } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, type Cell, type GridRow } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

const start = (setup: LessonSetup) => LessonRun.start<RaftState>('task-08-no-op', setup);
const put = (value: number) => ({ command: { op: 'put', key: 'x', value } });
const valueOfX = ({ machine }: RaftState) => (machine['values'] as Map<string, number>).get('x');
const survivors = { among: ['S2', 'S3'] };

const cellOf = ({ term, command }: LogEntry): Cell => ({
  text: `${command.op === 'put' ? `x = ${JSON.stringify(command.value)}` : 'no-op'} (${term})`,
  fill: term,
});

/** S1 commits x = 1 with both followers. Then it commits x = 2 with S2, and tells only the client. */
async function commitTwoWrites(setup: Omit<LessonSetup, 'servers'> = {}) {
  const run = await start({ servers: 3, ...setup });
  await run.fire('S1', 'election');
  await run.deliverAll();
  await run.ask('S1', put(1));
  await run.deliverAll();
  await run.ask('S1', put(2));
  await run.deliverAll({ among: ['S1', 'S2'] });
  await run.lose();
  expect(run.clientReplies('S1')).toMatchObject([{ ok: true }, { ok: true }]);
  return run;
}

async function failOver(run: LessonRun<RaftState>) {
  await run.play({ do: 'crash', node: 'S1' });
  await run.fire('S2', 'election');
  await run.deliverAll({ ...survivors, type: 'RequestVote' });
}

async function readAtS2(run: LessonRun<RaftState>) {
  await run.ask('S2', { read: true });
  return run.clientReplies('S2').at(-1);
}

test('the no-op commits the last write of the previous leader', async () => {
  const run = await commitTwoWrites();
  const rowOf = (node: string): GridRow => {
    const { log, commitIndex } = run.state(node);
    return { label: node, cells: log.map(cellOf), note: `commitIndex ${commitIndex}` };
  };
  const beforeCrash = ['S1', 'S2', 'S3'].map(rowOf);

  await failOver(run);
  const afterElection = survivors.among.map(rowOf);
  expect(run.state('S2')).toMatchObject({ currentTerm: 2, commitIndex: 2 });
  expect(valueOfX(run.state('S2'))).toBe(1);
  expect(await readAtS2(run)).toEqual({ ok: false, error: 'not-ready' });

  await run.deliverAll(survivors);
  expect(await readAtS2(run)).toEqual({ ok: true, readIndex: 4 });
  expect(valueOfX(run.state('S2'))).toBe(2);

  const panels = [
    { caption: '1. S1 commits entry 3, then crashes', headings: indexHeadings(4), rows: beforeCrash },
    { caption: '2. S2 wins term 2, appends a no-op and rejects reads', rows: afterElection },
    { caption: '3. S2 commits the no-op and serves reads', rows: survivors.among.map(rowOf) },
  ];
  await expectFigure('task-08-no-op', gridFigure('A no-op commits the entries of the previous leader', panels));
});

test('without a no-op, the last write stays unapplied although every log has it', async () => {
  const run = await commitTwoWrites({ checkers: [], replace: { onElected: () => undefined } });
  await failOver(run);
  await run.deliverAll(survivors);

  expect(run.state('S3').log).toEqual(run.state('S2').log);
  expect(valueOfX(run.state('S2'))).toBe(1);
});
