import { expect, test } from 'vitest';
import { ballotText } from '../../../protocols/paxos/ballots.ts';
import { paxosHistory } from '../../../protocols/paxos/history.ts';
import type { PaxosMessage, PaxosReply } from '../../../protocols/paxos/messages.ts';
import type { PaxosContext } from '../../../protocols/paxos/parts.ts';
import { propose } from '../../../protocols/paxos/script.ts';
import type { ProposerState } from '../../../protocols/paxos/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, type GridRow } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<ProposerState>;

const start = (setup: Partial<LessonSetup> = {}): Promise<Run> =>
  LessonRun.start('task-12-paxos-accept', { servers: 3, clients: 4, ...setup });

/** Runs one ballot, in which only `promisers` get the prepare and only `voters` get the accept request. */
async function attempt(run: Run, proposer: string, value: string, promisers: string[], voters: string[]) {
  await run.ask(proposer, propose(value));
  await run.deliverAll({ type: 'prepare', among: [proposer, ...promisers] });
  await run.deliverAll({ type: 'accept', among: [proposer, ...voters] });
}

const proposalsOf = (run: Run) =>
  paxosHistory(run.events).events.flatMap((event) => (event.type === 'accept' ? [event] : []));

/** Draws each acceptor's last vote after each ballot. */
function votesFigure(title: string, run: Run) {
  const { acceptors, events } = paxosHistory(run.events);
  const votes = events.filter((event) => event.type === 'accepted');
  const promises = events.filter((event) => event.type === 'promise');
  const rows = proposalsOf(run).map(({ n, v }): GridRow => {
    const promisers = promises.filter((promise) => promise.n === n).map(({ from }) => from);
    const isChosen = votes.filter((vote) => vote.n === n).length > acceptors.length / 2;
    return {
      label: `after ballot ${n}`,
      cells: acceptors.map((acceptor) => {
        const last = votes.findLast((vote) => vote.from === acceptor && vote.n <= n);
        return last ? { text: `(${last.n}, ${last.v})`, fill: last.n } : { text: '–' };
      }),
      note: `${promisers.join(' and ')} promised; "${v}" was ${isChosen ? 'chosen' : 'proposed'}`,
    };
  });
  return gridFigure(title, [{ headings: ['last vote of', ...acceptors], rows }]);
}

async function runThreeBallots(setup?: Partial<LessonSetup>) {
  const run = await start(setup);
  await attempt(run, 'C1', 'a', ['S1', 'S2'], ['S1']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S2', 'S3']);
  await attempt(run, 'C3', 'c', ['S1', 'S2'], ['S1', 'S2']);
  return run;
}

function labelOf(message: PaxosMessage | PaxosReply) {
  const heading = `${message.type} ${ballotText(message.n)}`;
  if (message.type === 'promise' && message.acceptedN === null) return `${heading}, no vote`;
  return 'v' in message ? `${heading}, ${JSON.stringify(message.v)}` : heading;
}

test('a proposer without rivals needs two round trips to a majority', async () => {
  const run = await start({ clients: 1 });
  run.startDrawing({
    columns: { C1: 'C1, wants "a"', S1: 'S1, acceptor', S2: 'S2, acceptor', S3: 'S3, acceptor' },
    label: ({ message, reply }) => labelOf((reply?.value ?? message) as PaxosMessage | PaxosReply),
    summary: ({ chosen }) => (chosen ? `learns ${JSON.stringify(chosen.v)}` : undefined),
  });
  await run.ask('C1', propose('a'));
  run.note('Phase 1: collect promises');
  await run.deliverAll({ type: 'prepare' });
  run.note('Phase 2: collect votes');
  await run.deliverAll({ type: 'accept', isReply: false });
  await run.deliver({ from: 'S1' });
  expect(run.state('C1').chosen).toBeNull();
  await run.deliver({ from: 'S2' });
  expect(run.state('C1').chosen).toEqual({ v: 'a' });
  await run.deliverAll();

  await expectFigure('task-12-round', run.figure('One round of Paxos'));
});

test('ballot 3 proposes the value of the highest reported ballot', async () => {
  const run = await runThreeBallots();

  expect(proposalsOf(run).map(({ v }) => v)).toEqual(['a', 'b', 'b']);
  expect(run.state('C2').chosen).toEqual({ v: 'b' });
  await expectFigure('task-12-highest', votesFigure('Ballot 3 keeps the chosen value', run));
});

test('a proposer that ignores the promises gets a second value chosen', async () => {
  const startAccept = ({ ballot, proposal }: ProposerState, _promises: unknown, ctx: PaxosContext) => {
    for (const acceptor of ctx.peers) if (ballot) ctx.send(acceptor, { type: 'accept', n: ballot, v: proposal?.v });
  };
  const run = await runThreeBallots({ replace: { startAccept }, checkers: [] });

  expect([run.state('C2').chosen, run.state('C3').chosen]).toEqual([{ v: 'b' }, { v: 'c' }]);
});

test('votes from different ballots do not add up', async () => {
  const run = await start();
  await attempt(run, 'C1', 'a', ['S1', 'S2'], ['S1']);
  await attempt(run, 'C2', 'b', ['S2', 'S3'], ['S3']);
  await attempt(run, 'C3', 'c', ['S1', 'S2'], ['S2']);
  await attempt(run, 'C4', 'd', ['S1', 'S3'], ['S1', 'S3']);

  expect(proposalsOf(run).map(({ v }) => v)).toEqual(['a', 'b', 'a', 'b']);
  expect(run.state('C4').chosen).toEqual({ v: 'b' });
  await expectFigure('task-12-different-ballots', votesFigure('Two votes for a value that is never chosen', run));
});

test('two reports of a lower ballot do not outvote a higher one', async () => {
  const run = await start({ servers: 5 });
  await attempt(run, 'C1', 'a', ['S1', 'S2', 'S3'], ['S1', 'S2']);
  await attempt(run, 'C2', 'b', ['S3', 'S4', 'S5'], ['S3', 'S4', 'S5']);
  await attempt(run, 'C3', 'c', ['S1', 'S2', 'S3'], ['S1', 'S2', 'S3']);

  expect([run.state('C2').chosen, run.state('C3').chosen]).toEqual([{ v: 'b' }, { v: 'b' }]);
});
