import { expect, test } from 'vitest';
import * as reference from '../../../../solutions/electives/membership/membership.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { formatMembers } from '../../../protocols/membership/configuration.ts';
import type { MembershipContext, MembershipPart } from '../../../protocols/membership/parts.ts';
import { addServer, foundedBy, removeServer } from '../../../protocols/membership/script.ts';
import { freshMembershipState, type MembershipState } from '../../../protocols/membership/state.ts';
import { expectFigure } from '../figures/expect-figure.ts';
import { gridFigure, indexHeadings, type Panel } from '../figures/grid-figure.ts';
import { LessonRun, type LessonSetup } from '../lesson-run.ts';

type Run = LessonRun<MembershipState>;

const machines = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Returns the smallest quorums of the first `count` machines. */
function majoritiesOf(count: number) {
  const servers = machines.slice(0, count);
  const state = { ...freshMembershipState('S1', []), configuration: { index: 0, servers } };
  const quorums = Array.from({ length: 2 ** count }, (_, bits) => servers.filter((_id, i) => (bits >> i) & 1)).filter(
    (group) => reference.isQuorum(state, group, {} as MembershipContext),
  );
  const size = Math.min(...quorums.map(({ length }) => length));
  return quorums.filter(({ length }) => length === size);
}

/** Starts a cluster in which S1 leads term 1 and has committed its no-op. */
async function ledByS1(setup: LessonSetup) {
  const run = await LessonRun.start<MembershipState>('membership', setup);
  await run.fire('S1', 'election');
  await run.deliverAll();
  return run;
}

/** Holds an election among `voters`, at a time when they no longer protect the previous leader. */
async function campaign(run: Run, node: NodeId, voters: readonly NodeId[], atMs: number) {
  await run.play({ do: 'fire', node, timer: 'election' }, atMs);
  await run.deliverAll({ type: 'RequestVote', among: [node, ...voters] });
}

/** Makes S1 append a removal that reaches no other server, and restarts S1. */
async function removeAndRestart(run: Run, server: NodeId) {
  await run.ask('S1', removeServer(server));
  await run.lose();
  await run.play({ do: 'crash', node: 'S1' });
  await run.play({ do: 'restart', node: 'S1' });
}

test('majorities overlap if one server is added, but not if two are', async () => {
  const [old = []] = majoritiesOf(3);
  const overlap = (count: number) =>
    majoritiesOf(3).every((before) => majoritiesOf(count).every((after) => after.some((id) => before.includes(id))));
  expect([overlap(4), overlap(5)]).toEqual([true, false]);
  expect([3, 4, 5].map((count) => majoritiesOf(count)[0]?.length)).toEqual([2, 3, 3]);

  const panel = (caption: string, count: number): Panel => {
    const next = majoritiesOf(count).at(-1) ?? [];
    const row = (size: number, group: readonly NodeId[], fill: number) => ({
      label: `a majority of ${formatMembers(machines.slice(0, size))}`,
      cells: machines.map((text) =>
        group.includes(text) ? { text, fill, isMarked: old.includes(text) && next.includes(text) } : null,
      ),
    });
    return { caption, rows: [row(3, old, 1), row(count, next, 2)] };
  };
  const panels = [
    panel('Add two servers: there may be no overlap', 5),
    panel('Add one server: there is always an overlap', 4),
  ];
  await expectFigure('membership-majorities', gridFigure('Majorities before and after a change', panels));
});

test('two changes replace S3 with S4', async () => {
  const run = await ledByS1(foundedBy(3, 1));
  await run.ask('S1', addServer('S4'));
  await run.fire('S1', 'heartbeat');
  await run.deliverAll();
  expect(run.state('S4').configuration.servers).toEqual(['S1', 'S2', 'S3', 'S4']);
  await run.ask('S1', removeServer('S3'));
  await run.deliverAll();

  expect(run.state('S4').configuration.servers).toEqual(['S1', 'S2', 'S4']);
  expect(run.clientReplies('S1')).toEqual([{ ok: true }, { ok: true }]);
});

test('without the not-ready rule, a leader lacks committed entries', async () => {
  // Makes the last committed entry appear to be from the current term.
  const onChangeRequest: MembershipPart['onChangeRequest'] = (state, request, ctx) =>
    reference.onChangeRequest(
      state,
      request,
      Object.create(ctx, { log: { value: { ...ctx.log, termAt: () => state.currentTerm } } }) as MembershipContext,
    );
  const run = await ledByS1({ ...foundedBy(4), replace: { onChangeRequest }, checkers: ['LC'] });
  const panel = (caption: string, leader: NodeId): Panel => ({
    caption,
    headings: indexHeadings(3),
    rows: machines.slice(0, 4).map((label) => {
      const { log, configuration } = run.state(label);
      return {
        label,
        cells: log.map(({ term, command }) => ({
          text: `term ${term}: ${command.op === 'configure' ? formatMembers(command.servers) : 'no-op'}`,
          fill: term,
        })),
        note: `${label === leader ? 'leads' : 'uses'} ${formatMembers(configuration.servers)}`,
      };
    }),
  });

  await removeAndRestart(run, 'S2');
  const first = panel('1. S1 starts to remove S2', 'S1');
  await campaign(run, 'S2', ['S3', 'S4'], 1000);
  await run.ask('S2', removeServer('S1'));
  await run.deliverAll({ among: ['S2', 'S4'] });
  await run.lose();
  expect(run.state('S2')).toMatchObject({ currentTerm: 2, commitIndex: 3 });
  const second = panel('2. S2 removes S1, and commits with S4', 'S2');
  await campaign(run, 'S1', ['S3'], 2000);
  await campaign(run, 'S1', ['S3'], 3000);

  expect(run.state('S1')).toMatchObject({ role: 'leader', currentTerm: 3 });
  expect(run.violatedRule).toBe('LC');
  const panels = [first, second, panel('3. S3 elects S1, which lacks the committed entries', 'S1')];
  await expectFigure('membership-two-changes', gridFigure('Two leaders start different changes', panels));
});

test('with the not-ready rule, S1 is not elected after the change of S2', async () => {
  const run = await ledByS1(foundedBy(4));
  await removeAndRestart(run, 'S2');
  await campaign(run, 'S2', ['S3', 'S4'], 1000);
  await run.ask('S2', removeServer('S1'));
  expect(run.clientReplies('S2')).toEqual([{ ok: false, error: 'not-ready' }]);
  await run.deliverAll({ among: ['S2', 'S3', 'S4'] });
  await run.lose();
  await campaign(run, 'S1', ['S3'], 2000);
  await campaign(run, 'S1', ['S3'], 3000);

  expect(run.state('S1')).toMatchObject({ role: 'candidate', currentTerm: 3 });
});

test('only the removed server can finish its removal from a cluster of two', async () => {
  const run = await ledByS1(foundedBy(2));
  await removeAndRestart(run, 'S1');
  await campaign(run, 'S2', ['S1'], 1000);
  expect(run.state('S2').role).toBe('candidate');
  await campaign(run, 'S1', ['S2'], 2000);
  expect(run.state('S1').role).toBe('leader');
  await run.deliverAll();

  expect(run.state('S1')).toMatchObject({ role: 'follower', commitIndex: 3, configuration: { servers: ['S2'] } });
});
