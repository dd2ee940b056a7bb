import { expect, test } from 'vitest';
import { onProposal } from '../../../../solutions/task-20-tendermint/tendermint.ts';
import { isQuorum, timerNameOf } from '../../../protocols/tendermint/accessors.ts';
import type { Step, TendermintVote } from '../../../protocols/tendermint/messages.ts';
import { votesOn } from '../../../protocols/tendermint/script.ts';
import type { ValidatorState } from '../../../protocols/tendermint/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Cell, type Panel } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<ValidatorState>;

/** A is the value that S1 proposes in round 0. */
const [A, B] = ['block 1 of S1, round 0', 'B'];
const nameOf = (id: string | null) => (id === null ? 'nil' : id === votesOn(A, 0).id ? 'A' : 'B');
const cellOf = (text: string | undefined): Cell | null =>
  text === undefined ? null : { text, fill: text === 'A' ? 1 : text === 'B' ? 2 : 'plain' };

const start = (setup: Partial<LessonSetup>) =>
  LessonRun.start<ValidatorState>('task-20-tendermint', { servers: 4, ...setup });
const timeOut = (run: Run, node: string, step: Step) => run.fire(node, timerNameOf({ step, height: 1, round: 0 }));

/** Returns the name of the value that a node has voted for, if it has voted. */
function voteOf(run: Run, node: string, type: Step, round: number) {
  const votes = run.events.flatMap((event) =>
    event.kind === 'step' && event.node === node
      ? Object.values(event.after['signed'] as Record<string, TendermintVote>)
      : [],
  );
  const vote = votes.find((one) => one.type === type && one.round === round);
  return vote && nameOf(vote.id);
}

function decisionOf(run: Run, node: string) {
  const value = run.state(node).decisions[1];
  return value === undefined ? undefined : nameOf(votesOn(value, 0).id);
}

function panelOf(run: Run, round: number, caption: string, nodes: readonly string[]): Panel {
  return {
    caption,
    headings: ['', 'prevotes', 'precommits', 'decides'],
    rows: nodes.map((node) => ({
      label: node,
      cells: [voteOf(run, node, 'prevote', round), voteOf(run, node, 'precommit', round), decisionOf(run, node)].map(
        cellOf,
      ),
      note: run.state(node).lockedValue === A ? 'locked on A' : '',
    })),
  };
}

/** With the help of the Byzantine S2, only S1 decides A. S3 has locked A, and S4 has not. */
async function decideAtS1(replace: LessonSetup['replace'] = {}) {
  const run = await start({ adversaries: { S2: { do: 'puppet' } }, checkers: ['TM-AGREE'], replace });
  const nil = votesOn(null, 0);
  await run.deliverAll({ type: 'proposal' });
  await run.lose({ from: 'S3', to: 'S4' });
  await run.deliverAll({ type: 'prevote' });
  await run.inject('S2', 'S4', nil.prevote('S2'));
  await timeOut(run, 'S4', 'prevote');
  await run.deliverAll();
  await run.inject('S2', 'S1', votesOn(A, 0).precommit('S2'));
  for (const node of ['S3', 'S4']) {
    await run.inject('S2', node, nil.precommit('S2'));
    await timeOut(run, node, 'precommit');
  }
  return run;
}

async function pushB(run: Run) {
  const onB = votesOn(B, 1);
  for (const node of ['S3', 'S4'])
    for (const message of [onB.proposal('S2'), onB.prevote('S2')]) await run.inject('S2', node, message);
  await run.deliverAll({ among: ['S3', 'S4'] });
  await run.inject('S2', 'S4', onB.precommit('S2'));
}

test('a lock prevents a fork', async () => {
  const locking = await decideAtS1();
  const roundZero = panelOf(locking, 0, 'Round 0: S1 proposes A', ['S1', 'S3', 'S4']);
  expect(roundZero.rows.map(({ cells }) => cells.map((cell) => cell?.text))).toEqual([
    ['A', 'A', 'A'],
    ['A', 'A', undefined],
    ['A', 'nil', undefined],
  ]);
  await pushB(locking);
  expect(['S3', 'S4'].map((node) => voteOf(locking, node, 'prevote', 1))).toEqual(['nil', 'B']);
  expect(decisionOf(locking, 'S4')).toBeUndefined();

  const ignoreLock: typeof onProposal = (state, message, ctx) =>
    onProposal(Object.assign(state, { lockedValue: null, lockedRound: -1 }), message, ctx);
  const forking = await decideAtS1({ onProposal: ignoreLock });
  await pushB(forking);
  expect(decisionOf(forking, 'S4')).toBe('B');
  expect(forking.violatedRule).toBe('AGREE');

  await expectFigure(
    'task-20-lock',
    gridFigure('A lock prevents a fork', [
      roundZero,
      panelOf(forking, 1, 'Round 1 without locks: S2 proposes B and votes for it', ['S3', 'S4']),
      panelOf(locking, 1, 'Round 1 with locks: S2 proposes B and votes for it', ['S3', 'S4']),
    ]),
  );
});

/** S1 locks A in round 1, and receives a proposal in round 3. Returns its prevote. */
async function prevoteWhileLocked(value: string, validRound: number, hasQuorum: boolean) {
  const run = await start({ checkers: [] });
  const messages = [
    votesOn(A, 1).proposal('S2'),
    ...['S2', 'S3'].map(votesOn(A, 1).prevote),
    votesOn(null, 3).prevote('S2'),
    votesOn(value, 3, { validRound }).proposal('S4'),
    ...(hasQuorum ? ['S2', 'S3', 'S4'].map(votesOn(value, validRound).prevote) : []),
  ];
  for (const message of messages) await run.inject(message.signer, 'S1', message);
  expect(run.state('S1')).toMatchObject({ round: 3, lockedValue: A, lockedRound: 1 });
  return voteOf(run, 'S1', 'prevote', 3);
}

test('only a newer quorum overrides a lock', async () => {
  const cases = [
    [A, -1, false, 'A', 'the locked value'],
    [B, -1, false, 'nil', 'a new value'],
    [B, 0, true, 'nil', 'older than the lock'],
    [B, 2, false, undefined, 'no proof yet'],
    [B, 2, true, 'B', 'newer than the lock'],
  ] as const;
  const rows = [];
  for (const [value, validRound, hasQuorum, expected, note] of cases) {
    const prevote = await prevoteWhileLocked(value, validRound, hasQuorum);
    expect(prevote).toBe(expected);
    const proof = validRound < 0 ? undefined : hasQuorum ? 'received' : 'missing';
    const texts = [nameOf(votesOn(value, 0).id), String(validRound), proof, prevote ?? 'wait'];
    rows.push({ label: '', cells: texts.map(cellOf), note });
  }
  await expectFigure(
    'task-20-override',
    gridFigure('How a locked validator prevotes', [
      {
        caption: 'You locked A in round 1. Five possible proposals in round 3:',
        headings: ['', 'value', 'validRound', 'its quorum', 'your prevote'],
        rows,
      },
    ]),
  );
});

test('a quorum is more than two thirds of the power', () => {
  expect([isQuorum(2, 4), isQuorum(3, 4)]).toEqual([false, true]);
  expect([isQuorum(4, 6), isQuorum(5, 6)]).toEqual([false, true]);
  expect([isQuorum(3, 7), isQuorum(4, 7), isQuorum(5, 7)]).toEqual([false, false, true]);
});
