import { expect, test } from 'vitest';
import { read, write } from '../../../protocols/multi-paxos/script.ts';
import type { ReplicaState, Vote } from '../../../protocols/multi-paxos/state.ts';
import { orderOf } from '../../../protocols/paxos/ballots.ts';
import type { Command } from '../../../protocols/raft/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Panel } from '../figures/grid-figure.ts';
import { LessonRun } from '../lesson-run.ts';

type Run = LessonRun<ReplicaState>;

const servers = ['S1', 'S2', 'S3'];
const slots = [1, 2, 3, 4, 5, 6];

/** Each value has its own client, so a repeated value is a retry. */
const submit = (run: Run, node: string, value: string) => run.ask(node, { command: write(value, `client ${value}`) });
const nameOf = (command: Command) => (command.op === 'put' ? (command.value as string) : 'no-op');
const roundIn = ({ n }: Vote) => (n as { round: number }).round;

/** Returns the vote that a majority holds in a slot, whether or not any server has learned it. */
function chosenIn(run: Run, slot: number) {
  const votes = servers.flatMap((server) => run.state(server).accepted[slot] ?? []);
  return votes.find((vote) => votes.filter(({ n }) => orderOf(n, vote.n) === 0).length > servers.length / 2);
}

const chosenValues = (run: Run) => slots.map((slot) => chosenIn(run, slot)).map((vote) => vote && nameOf(vote.v));

function panelOf(run: Run, caption: string): Panel {
  const votesOf = (server: string) =>
    slots.map((slot) => {
      const vote = run.state(server).accepted[slot];
      return vote ? { text: `(${roundIn(vote)}, ${nameOf(vote.v)})`, fill: roundIn(vote) } : { text: '–' };
    });
  return {
    caption,
    headings: ['slot', ...slots.map(String)],
    rows: [
      ...servers.map((server) => ({ label: server, cells: votesOf(server) })),
      { label: 'chosen', cells: chosenValues(run).map((text) => (text ? { text, isMarked: true } : null)) },
    ],
  };
}

/** S1 leads ballot 1 and leaves slots 4 to 6 open. */
async function leaveSlotsOpen() {
  const run: Run = await LessonRun.start('task-14-multi-paxos', { servers: 3 });
  await run.fire('S1', 'election');
  await run.deliverAll();
  for (const value of ['a', 'b', 'c']) await submit(run, 'S1', value);
  await run.deliverAll();
  for (const [value, to] of [['d', 'S3'], ['e'], ['f', 'S2']] as const) {
    await submit(run, 'S1', value);
    if (to) await run.deliver({ to, type: 'accept' });
    await run.lose();
  }
  return run;
}

async function takeOver(run: Run) {
  await run.play({ do: 'crash', node: 'S1' });
  await run.fire('S3', 'election');
  await run.deliverAll({ among: ['S2', 'S3'] });
}

test('a new leader keeps the chosen values and fills the gap', async () => {
  const run = await leaveSlotsOpen();
  const before = panelOf(run, 'When S1 crashes');

  expect(chosenValues(run)).toEqual(['a', 'b', 'c', 'd', undefined, 'f']);
  for (const server of servers) expect(Object.keys(run.state(server).chosen)).toEqual(['1', '2', '3']);
  await expectFigure('task-14-open-slots', gridFigure('A leader leaves three slots open', [before]));

  await takeOver(run);

  expect(chosenValues(run)).toEqual(['a', 'b', 'c', 'd', 'no-op', 'f']);
  expect(run.state('S3')).toMatchObject({ ballot: { round: 2 }, fromSlot: 4, lastApplied: 6 });
  await expectFigure(
    'task-14-takeover',
    gridFigure('A new leader completes the open slots', [before, panelOf(run, 'After S3 takes over')]),
  );
});

test('a lost command gets slot 7, and a duplicate has no effect', async () => {
  const run = await leaveSlotsOpen();
  await takeOver(run);
  for (const value of ['e', 'd']) await submit(run, 'S3', value);
  await run.ask('S3', { command: read('reader') });
  await run.deliverAll({ among: ['S2', 'S3'] });

  expect(run.state('S3').chosen).toMatchObject({ 7: { value: 'e' }, 8: { value: 'd' } });
  expect(run.clientReplies('S3').at(-1)).toEqual({ ok: true, value: 'e' });
});

test('a restarted leader does not execute its old vote', async () => {
  const run = await leaveSlotsOpen();
  await takeOver(run);
  await run.play({ do: 'restart', node: 'S1' });
  await run.lose();
  await run.fire('S3', 'heartbeat');
  await run.deliverAll();

  expect(run.state('S1')).toMatchObject({ accepted: { 5: { v: { value: 'e' } } }, chosen: { 5: { op: 'noop' } } });
});
