import { expect, test } from 'vitest';
import { onPrepare } from '../../../../solutions/task-11-paxos-prepare/paxos-prepare.ts';
import { ballotText } from '../../../protocols/paxos/ballots.ts';
import type { PaxosMessage, PaxosReply, Prepare } from '../../../protocols/paxos/messages.ts';
import type { PaxosContext } from '../../../protocols/paxos/parts.ts';
import { propose } from '../../../protocols/paxos/script.ts';
import type { AcceptorState, ProposerState } from '../../../protocols/paxos/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<AcceptorState & ProposerState>;

const withC1 = ['C1', 'S1', 'S2'];
const withC2 = ['C2', 'S2', 'S3'];

const start = (setup: Partial<LessonSetup> = {}): Promise<Run> =>
  LessonRun.start('task-11-paxos-prepare', { servers: 3, clients: 2, ...setup });

function labelOf(message: PaxosMessage | PaxosReply) {
  const heading = `${message.type} ${ballotText(message.n)}`;
  if (message.type === 'prepare') return heading;
  if (message.type === 'nack') return `nack: promised ${ballotText(message.promised)}`;
  if (message.type !== 'promise') return `${heading}, ${JSON.stringify(message.v)}`;
  const { acceptedN, acceptedV } = message;
  return `${heading}, reports ${acceptedN === null ? 'nothing' : `${JSON.stringify(acceptedV)} from ${ballotText(acceptedN)}`}`;
}

/** S1 has accepted "a". C1's accept request and C2's prepare are in flight to S2. */
async function startRace(setup?: Partial<LessonSetup>) {
  const run = await start(setup);
  await run.ask('C1', propose('a'));
  await run.deliverAll({ type: 'prepare', among: withC1 });
  await run.deliverAll({ among: ['C1', 'S1'] });
  await run.ask('C2', propose('b'));
  await run.deliverAll({ among: ['C2', 'S3'] });
  run.startDrawing({
    columns: { C1: 'C1, wants "a"', S2: 'S2, acceptor', C2: 'C2, wants "b"' },
    label: ({ message, reply }) => labelOf((reply?.value ?? message) as PaxosMessage | PaxosReply),
    summary: ({ chosen }) => (chosen ? `learns ${JSON.stringify(chosen.v)}` : undefined),
  });
  return run;
}

const learned = (run: Run) => ['C1', 'C2'].map((node) => run.state(node).chosen?.v);

async function reboot(run: Run, node: string) {
  await run.play({ do: 'crash', node });
  await run.play({ do: 'restart', node });
}

test('without phase 1, two values are chosen', async () => {
  const startPrepare = (state: ProposerState, ctx: PaxosContext) => {
    state.ballot = { round: 1, id: ctx.id };
    return [];
  };
  const run = await start({ replace: { startPrepare }, checkers: [] });
  await run.ask('C1', propose('a'));
  await run.deliverAll({ among: withC1 });
  await run.ask('C2', propose('b'));
  await run.deliverAll({ among: withC2 });

  expect(learned(run)).toEqual(['a', 'b']);
});

test('a promise reports an earlier vote', async () => {
  const run = await startRace();
  await run.deliverAll({ among: withC1 });
  await run.deliverAll({ among: withC2 });

  expect(learned(run)).toEqual(['a', 'a']);
  await expectFigure('task-11-reported', run.figure('The accept request arrives before the prepare'));
});

test('a promise blocks a later vote', async () => {
  const run = await startRace();
  await run.deliverAll({ type: 'prepare', among: withC2 });
  await run.deliverAll({ among: withC1 });
  await run.deliverAll({ among: withC2 });

  expect(learned(run)).toEqual([undefined, 'b']);
  await expectFigure('task-11-rejected', run.figure('The prepare arrives before the accept request'));
});

test('dueling proposers preempt each other', async () => {
  const run = await startRace();
  await run.deliverAll({ type: 'prepare', among: withC2 });
  const ballots = [];
  for (const among of [withC1, withC2, withC1]) {
    const [proposer = ''] = among;
    await run.deliverAll({ type: 'accept', among });
    await run.fire(proposer, 'retry');
    await run.deliverAll({ type: 'prepare', among });
    ballots.push(ballotText(run.state(proposer).ballot));
  }

  expect(ballots).toEqual(['2.C1', '3.C2', '4.C1']);
  expect(run.state('S2').acceptedN).toBeNull();
});

test('a restarted proposer uses a new ballot', async () => {
  const run = await start();
  await run.ask('C1', propose('a'));
  await reboot(run, 'C1');
  await run.ask('C1', propose('b'));

  expect(ballotText(run.state('C1').ballot)).toBe('2.C1');
});

test('a forgotten promise lets two values be chosen', async () => {
  const withoutWrite = (state: AcceptorState, prepare: Prepare, ctx: PaxosContext) =>
    onPrepare(state, prepare, { ...ctx, persist: () => Promise.resolve() });
  const run = await startRace({ replace: { onPrepare: withoutWrite }, checkers: [] });
  await run.deliverAll({ type: 'prepare', among: withC2 });
  await reboot(run, 'S2');
  run.note('restarts, and forgets\nits promise', { node: 'S2', fill: 'bad' });
  await run.deliverAll({ among: withC1 });
  await run.deliverAll({ among: withC2 });

  expect(learned(run)).toEqual(['a', 'b']);
  run.note('Both "a" and "b" are chosen', { fill: 'bad' });
  await expectFigure('task-11-forgotten', run.figure('An acceptor forgets its promise'));
});

test('a nack lets the second attempt succeed', async () => {
  const disk = { promised: { round: 12, id: 'C2' } };
  const run = await start({ start: { S1: disk, S2: disk, S3: disk } });
  await run.ask('C1', propose('a'));
  await run.deliverAll();
  await run.fire('C1', 'retry');
  await run.deliverAll();

  expect(run.state('C1')).toMatchObject({ ballot: { round: 13, id: 'C1' }, chosen: { v: 'a' } });
});
