import { expect, test } from 'vitest';
import { onPrepare } from '../../../../solutions/task-11-paxos-prepare/paxos-prepare.ts';
import { checkTrace, explain, explore } from '../../../../solutions/task-13-paxos-safety/paxos-safety.ts';
import { paxosHistory } from '../../../protocols/paxos/history.ts';
import type { Prepare } from '../../../protocols/paxos/messages.ts';
import { createAbstractModel } from '../../../protocols/paxos/models/create-model.ts';
import type { PaxosContext } from '../../../protocols/paxos/parts.ts';
import type { PaxosEvent } from '../../../protocols/paxos/safety.ts';
import { propose } from '../../../protocols/paxos/script.ts';
import type { AcceptorState } from '../../../protocols/paxos/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type Cell } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<AcceptorState>;

const start = (setup: Partial<LessonSetup> = {}): Promise<Run> =>
  LessonRun.start('task-11-paxos-prepare', { servers: 3, clients: 4, ...setup });

/** Runs one ballot, in which only `promisers` get the prepare and only `voters` get the accept request. */
async function attempt(run: Run, proposer: string, value: string, promisers: string[], voters: string[]) {
  await run.ask(proposer, propose(value));
  await run.deliverAll({ type: 'prepare', among: [proposer, ...promisers] });
  await run.deliverAll({ type: 'accept', among: [proposer, ...voters] });
}

function cellOf(event: PaxosEvent): Cell {
  if (event.type !== 'promise')
    return { text: `${event.type === 'accept' ? 'propose' : 'vote'} (${event.n}, ${event.v})`, fill: event.n };
  const report = event.acceptedN === null ? '' : `, report (${event.acceptedN}, ${event.acceptedV})`;
  return { text: `promise ${event.n}${report}`, fill: event.n };
}

test('only the history shows that two values were chosen', async () => {
  const omitVote = (state: AcceptorState, prepare: Prepare, ctx: PaxosContext) => {
    const reply = onPrepare(state, prepare, ctx);
    return ctx.id === 'S2' && reply?.type === 'promise' ? { ...reply, acceptedN: null, acceptedV: null } : reply;
  };
  const run = await start({ replace: { onPrepare: omitVote }, checkers: [] });
  await attempt(run, 'C1', 'a', ['S1', 'S2'], ['S1', 'S2']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S2', 'S3']);
  const history = paxosHistory(run.events);
  const { acceptors, events } = history;
  const votes = events.filter((event) => event.type === 'accepted');
  const lastVotes = (among: typeof votes) =>
    acceptors.map((acceptor): Cell => {
      const vote = among.findLast(({ from }) => from === acceptor);
      return vote ? { text: `(${vote.n}, ${vote.v})`, fill: vote.n } : { text: '–' };
    });
  const rows = explain(history).map(({ n, v }) => {
    const cast = votes.filter((vote) => vote.n === n);
    const isChosen = cast.length > acceptors.length / 2;
    return { label: `ballot ${n}`, cells: lastVotes(cast), note: isChosen ? `"${v}" is chosen` : '' };
  });

  expect(checkTrace(history)).toMatchObject({ violated: 'AGREE' });
  expect(acceptors.map((acceptor) => run.state(acceptor).acceptedV)).toEqual(['a', 'b', 'b']);
  await expectFigure(
    'task-13-overwritten',
    gridFigure('An overwritten vote hides a violation', [
      { caption: 'All votes', headings: ['', ...acceptors], rows },
      { caption: 'The final state', rows: [{ label: 'last vote', cells: lastVotes(votes) }] },
    ]),
  );
});

test('S2 forces the value of ballot 3', async () => {
  const run = await start();
  await attempt(run, 'C1', 'a', ['S1', 'S2'], ['S1']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S2', 'S3']);
  await attempt(run, 'C3', 'c', ['S1', 'S2'], []);
  const history = paxosHistory(run.events);
  const { acceptors, events } = history;
  const columns = ['proposers', ...acceptors];
  const rows = events.map((event, i) => ({
    label: String(i),
    cells: columns.map((column) => (column === ('from' in event ? event.from : 'proposers') ? cellOf(event) : null)),
  }));

  expect(events).toHaveLength(12);
  expect(checkTrace(history)).toEqual({ ok: true });
  expect(explain(history).map(({ forcedBy }) => forcedBy)).toEqual([[], [], ['S2']]);
  expect(checkTrace({ acceptors, events: events.with(11, { type: 'accept', n: 3, v: 'a' }) })).toEqual({
    ok: false,
    violated: 'P2C',
    step: 11,
    witness: [9, 10],
  });
  await expectFigure('task-13-history', gridFigure('A correct history', [{ headings: ['event', ...columns], rows }]));
});

test('any majority of promises may allow a proposal', async () => {
  const run = await start();
  await attempt(run, 'C1', 'a', ['S1', 'S3'], ['S1']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S2']);
  await attempt(run, 'C3', 'c', ['S1', 'S3'], []);
  const { acceptors, events } = paxosHistory(run.events);
  const lastProposal = events.slice(-1);
  const fromS2: PaxosEvent = { type: 'promise', from: 'S2', n: 3, acceptedN: 2, acceptedV: 'b' };
  const oneReport: PaxosEvent[] = [
    { type: 'promise', from: 'S1', n: 2, acceptedN: 1, acceptedV: 'a' },
    ...events.filter(({ n }) => n === 2),
  ];

  expect(checkTrace({ acceptors, events: [...events.filter(({ n }) => n === 1), ...oneReport] })).toEqual({ ok: true });
  expect(lastProposal).toEqual([{ type: 'accept', n: 3, v: 'a' }]);
  const isAllowed = (v: string) =>
    checkTrace({ acceptors, events: [...events.slice(0, -1), fromS2, { type: 'accept', n: 3, v }] }).ok;
  expect(['a', 'b', 'c'].filter(isAllowed)).toEqual(['a', 'b']);
});

test('two votes for a value under different ballots choose nothing', async () => {
  const run = await start();
  await attempt(run, 'C1', 'a', ['S1', 'S2'], ['S1']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S3']);
  await attempt(run, 'C3', 'c', ['S1', 'S2'], ['S2']);
  await attempt(run, 'C4', 'd', ['S1', 'S3'], ['S1', 'S3']);

  expect(run.clientReplies('C4')).toEqual([{ chosen: 'b' }]);
  expect(checkTrace(paxosHistory(run.events))).toEqual({ ok: true });
});

test('it takes three ballots to catch a proposer that picks the older value', () => {
  const model = createAbstractModel({
    kind: 'ruled',
    acceptors: ['S1', 'S2', 'S3'],
    asks: [
      ['S1', 'S2'],
      ['S2', 'S3'],
      ['S1', 'S2'],
    ],
    values: ['a', 'b', 'c'],
    habits: ['first-told'],
    at: 'S1',
  });
  const violatedWith = (ballots: number) => explore(model, { ballots, stepsMax: 20_000 }).counterexample?.violated;

  expect([violatedWith(2), violatedWith(3)]).toEqual([undefined, 'P2C']);
});
