import { expect, test } from 'vitest';
import { onProposal } from '../../../../solutions/task-20-tendermint/tendermint.ts';
import { isQuorum, timerNameOf } from '../../../protocols/tendermint/accessors.ts';
import type { Step, TendermintVote } from '../../../protocols/tendermint/messages.ts';
import { votesOn } from '../../../protocols/tendermint/script.ts';
import type { ValidatorState } from '../../../protocols/tendermint/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Cell, type GridRow, type Panel } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<ValidatorState>;
type VoteType = TendermintVote['type'];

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

/** The votes that the Byzantine S2 sends to each validator, by round. */
const VOTES_OF_S2 = [
  { S1: { precommit: A }, S3: { precommit: null }, S4: { prevote: null, precommit: null } },
  { S3: { prevote: B }, S4: { prevote: B, precommit: B } },
] as readonly Readonly<Record<string, Partial<Record<VoteType, string | null>>>>[];

async function sendVotesOfS2(run: Run, round: number, type: VoteType) {
  for (const [to, { [type]: value }] of Object.entries(VOTES_OF_S2[round] ?? {}))
    if (value !== undefined) await run.inject('S2', to, votesOn(value, round)[type]('S2'));
}

function panelOf(run: Run, round: number, caption: string): Panel {
  const received = Object.entries(VOTES_OF_S2[round] ?? {});
  const correct = received.map(([node]): GridRow => {
    const texts = [voteOf(run, node, 'prevote', round), voteOf(run, node, 'precommit', round), decisionOf(run, node)];
    return { label: node, cells: texts.map(cellOf), note: run.state(node).lockedValue === A ? 'locked on A' : '' };
  });
  const byzantineCells = (['prevote', 'precommit'] as const).map((type): Cell => {
    const receivers = new Map<string, readonly string[]>();
    for (const [to, { [type]: value }] of received) {
      if (value === undefined) continue;
      const name = nameOf(votesOn(value, round).id);
      receivers.set(name, [...(receivers.get(name) ?? []), to]);
    }
    return { text: [...receivers].map(([name, nodes]) => `${name} to ${nodes.join(', ')}`).join('; '), fill: 'bad' };
  });
  return {
    caption,
    headings: ['', 'prevotes', 'precommits', 'decides'],
    rows: [...correct, { label: 'S2, Byzantine', cells: byzantineCells }],
  };
}

/** With the help of the Byzantine S2, only S1 decides A. S3 has locked A, and S4 has not. */
async function decideAtS1(replace: LessonSetup['replace'] = {}) {
  const run = await start({ adversaries: { S2: { do: 'puppet' } }, checkers: ['TM-AGREE'], replace });
  await run.deliverAll({ type: 'proposal' });
  await run.lose({ from: 'S3', to: 'S4' });
  await run.deliverAll({ type: 'prevote' });
  await sendVotesOfS2(run, 0, 'prevote');
  await timeOut(run, 'S4', 'prevote');
  await run.deliverAll();
  await sendVotesOfS2(run, 0, 'precommit');
  for (const node of ['S3', 'S4']) await timeOut(run, node, 'precommit');
  return run;
}

async function pushB(run: Run) {
  for (const node of ['S3', 'S4']) await run.inject('S2', node, votesOn(B, 1).proposal('S2'));
  await sendVotesOfS2(run, 1, 'prevote');
  await run.deliverAll({ among: ['S3', 'S4'] });
  await sendVotesOfS2(run, 1, 'precommit');
}

test('a round decides although one validator is silent', async () => {
  const run = await start({ adversaries: { S2: { do: 'silent' } } });
  const correct = ['S1', 'S3', 'S4'];
  run.startDrawing({
    columns: { S1: 'S1, proposer', S2: 'S2, faulty', S3: 'S3', S4: 'S4' },
    label: ({ message }) => `${message.type} A`,
  });
  await run.deliverAll({ type: 'proposal' });
  run.note('stays silent', { node: 'S2', fill: 'bad' });
  await run.deliverAll({ type: 'prevote' });
  run.note('S1, S3 and S4 each have three prevotes for A', { fill: 1 });
  await run.deliverAll({ type: 'precommit' });
  run.note('They each have three precommits, and decide A', { fill: 'good' });

  expect(correct.map((node) => decisionOf(run, node))).toEqual(['A', 'A', 'A']);
  await expectFigure('task-20-round', run.figure('One round of Tendermint'));
});

test('three timeouts end a round whose proposal reaches too few validators', async () => {
  const run = await start({ adversaries: { S1: { do: 'puppet' } } });
  const among = ['S2', 'S3', 'S4'];
  const timeOutS4 = (step: Step) => {
    run.note(`${step} timeout fires`, { node: 'S4', fill: 2 });
    return timeOut(run, 'S4', step);
  };
  const deliverVotes = async (step: VoteType) => {
    expect(run.deadlineOf('S4', timerNameOf({ step, height: 1, round: 0 }))).toBeUndefined();
    await run.deliverAll({ from: 'S4', among });
    await run.deliverAll({ among });
    run.note(`has three ${step}s:\n${step} timeout starts`, { node: 'S4' });
  };
  run.startDrawing({
    columns: { S1: 'S1, faulty\nproposer', S2: 'S2', S3: 'S3', S4: 'S4' },
    label: ({ from, to, message }) => {
      if (message.type === 'proposal') return 'proposal A';
      return [from, to].includes('S4') ? `${message.type} ${nameOf((message as TendermintVote).id)}` : null;
    },
    summary: ({ round, step }, node) => (node === 'S4' ? `round ${round}, step '${step}'` : undefined),
  });
  run.note('propose timeout starts', { node: 'S4' });
  for (const to of ['S2', 'S3']) await run.inject('S1', to, votesOn(A, 0).proposal('S1'));
  await timeOutS4('propose');
  await deliverVotes('prevote');
  await timeOutS4('prevote');
  for (const node of ['S2', 'S3']) await timeOut(run, node, 'prevote');
  await deliverVotes('precommit');
  await timeOutS4('precommit');

  expect([voteOf(run, 'S4', 'prevote', 0), voteOf(run, 'S4', 'precommit', 0)]).toEqual(['nil', 'nil']);
  expect(run.state('S4')).toMatchObject({ height: 1, round: 1, step: 'propose' });
  await expectFigure('task-20-timeouts', run.figure('The steps and timeouts of a round at S4'));
});

test('a lock prevents a fork', async () => {
  const locking = await decideAtS1();
  const roundZero = panelOf(locking, 0, 'Round 0: S1 proposes A');
  expect(roundZero.rows.map(({ cells }) => cells.map((cell) => cell?.text))).toEqual([
    ['A', 'A', 'A'],
    ['A', 'A', undefined],
    ['A', 'nil', undefined],
    ['nil to S4', 'A to S1; nil to S3, S4'],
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
      panelOf(forking, 1, 'Round 1 without locks: S2 proposes B'),
      panelOf(locking, 1, 'Round 1 with locks: S2 proposes B'),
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
