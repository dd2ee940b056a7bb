import { expect, test } from 'vitest';
import { raftSpace } from '../../../protocols/raft/space.ts';
import { raftView } from '../../../protocols/raft/view.ts';
import { raftNode } from '../../../testing/harness/reference-parts.ts';
import { openWith } from '../../../testing/harness/small-cluster.ts';
import { runScenario } from '../../cluster/simulation.ts';
import { isEqual } from '../../kernel/plain.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Rounds } from './rounds.ts';
import { outlastingRuns, repeatedRoles } from './search-runs.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

function runsWith(overrides: Partial<Rounds>, seeds = SEEDS, servers = 3) {
  const space = { ...raftSpace, rounds: { ...(raftSpace.rounds as Rounds), ...overrides } };
  const [outlasting = expect.fail()] = outlastingRuns(space).scenarios;
  const scenario = overrides.holds ? outlasting : repeatedRoles(space, { servers }, 1).scenario;
  const options = { open: openWith(raftNode()), protocol: raftView, checkers: [] };
  return Promise.all(seeds.map((seed) => runScenario({ ...options, scenario, seed })));
}

const cutAt = (events: readonly TraceEvent[], end: number | undefined) =>
  events.slice(0, end).findLast((event) => event.kind === 'links')?.cut ?? [];
const isElection = (event: TraceEvent) =>
  event.kind === 'step' && event.after['role'] === 'leader' && event.before['role'] !== 'leader';
const leadersIn = (events: readonly TraceEvent[]) =>
  events.flatMap((event) => (event.kind === 'step' && isElection(event) ? event.node : []));

test('a held write ends after another server has been elected, and the cluster recovers', async () => {
  const runs = await runsWith({ holds: ['write'] });
  const hasOutlasted = (events: readonly TraceEvent[]) =>
    events.some((start, i) => {
      if (start.kind !== 'leave' || start.departure.kind !== 'persist') return false;
      const end = events.findIndex((event, j) => j > i && event.kind === 'written' && event.node === start.node);
      return (events[end]?.at ?? 0) - start.at > 25 && events.slice(i, end).some(isElection);
    });
  expect(runs.filter(({ trace }) => hasOutlasted(trace.events)).length).toBeGreaterThanOrEqual(SEEDS.length / 2);
  expect(runs.flatMap(({ broken, error }) => broken ?? error ?? [])).toEqual([]);
});

test('after a second change, the first leader leads again, usually after another', async () => {
  const leaders = (await runsWith({ holds: ['incoming'] }, [1, 5, 9])).map(({ trace }) => leadersIn(trace.events));
  for (const [first, ...later] of leaders) expect(later).toContain(first);
  expect(leaders.filter(([first, second]) => first !== second).length).toBeGreaterThan(1);
});

test('a request that never gets a result fails the run', async () => {
  const rule = { id: 'RETRY', name: 'Retries', source: 'a test' };
  const [run] = await runsWith({ holds: ['outgoing'], retries: { isResult: () => false, rule } }, [2]);
  expect(run?.broken).toMatchObject({
    rule,
    violation: { summary: expect.stringContaining('kept retrying') as string },
  });
});

test('a leader returns with a shorter log, and without knowing of the last commit', async () => {
  for (const { trace, broken } of await runsWith({ holds: [] })) {
    const steps = trace.events.filter((event) => event.kind === 'step');
    const [first, ...later] = steps.filter(isElection);
    const again = later.find(({ node }) => node === first?.node) ?? expect.fail('The leader did not return.');
    const [state, earlier] = [again.after, steps.slice(0, steps.indexOf(again)).map(({ after }) => after)];
    const lengthOf = (one: typeof state) => (one['log'] as unknown[]).length;
    expect(lengthOf(state)).toBeLessThan(Math.max(...earlier.map(lengthOf)));
    expect(state['commitIndex']).toBeLessThan(Math.max(...earlier.map((one) => Number(one['commitIndex']))));
    expect(broken).toBeFalsy();
  }
});

test('in most runs, a server leads again after another, without a crash', async () => {
  const runs = await runsWith({});
  const returns = (leaders: readonly string[]) =>
    leaders.some((leader, i) => i > 0 && leader !== leaders[i - 1] && leaders.indexOf(leader) < i);
  expect(runs.filter(({ trace }) => returns(leadersIn(trace.events))).length).toBeGreaterThan(SEEDS.length / 2);
  expect(runs.flatMap(({ trace }) => trace.events.filter(({ kind }) => kind === 'crash'))).toEqual([]);
  expect(runs.flatMap(({ broken, error }) => broken ?? error ?? [])).toEqual([]);
});

test('progress is required before the faults heal', async () => {
  // Two of five servers can't commit anything, although the whole cluster could.
  const [run] = await runsWith({ isQuorum: (group) => group.length >= 2 }, [1], 5);
  expect(run?.broken?.rule).toBe(raftView.liveness);
  expect(run?.broken?.violation.expected).toMatch(/because S\d, S\d are a connected quorum/);
  expect(cutAt(run?.trace.events ?? [], run?.broken?.step)).toHaveLength(5 * 4 - 2);
});

test('a leader that is cut off gets a read after its successor has committed an entry', async () => {
  const read = { command: { op: 'get', key: 'x' } };
  const runs = await runsWith({ directRead: { request: () => read, checker: 'SMS' } });
  const hasStaleRead = (events: readonly TraceEvent[]) =>
    events.some((step, i) => {
      if (step.kind !== 'step' || step.event.kind !== 'client' || !isEqual(step.event.message, read)) return false;
      const { role, currentTerm, commitIndex } = step.before;
      const isAhead = (other: TraceEvent) =>
        other.kind === 'step' &&
        Number(other.after['currentTerm']) > Number(currentTerm) &&
        Number(other.after['commitIndex']) > Number(commitIndex);
      const isCutOff = cutAt(events, i).filter(([from]) => from === step.node).length === 2;
      return role === 'leader' && isCutOff && events.slice(0, i).some(isAhead);
    });
  expect(runs.filter(({ trace }) => hasStaleRead(trace.events)).length).toBeGreaterThan(SEEDS.length / 2);
});

test('a server that a script has crashed is back before a quorum needs it', async () => {
  const space = { ...raftSpace, base: { ...raftSpace.base, script: [{ do: 'crash', node: 'S1' } as const] } };
  const { scenario } = repeatedRoles(space, { servers: 3 }, 1);
  const run = await runScenario({ open: openWith(raftNode()), protocol: raftView, checkers: [], scenario, seed: 1 });
  expect(run.broken).toBeUndefined();
  expect(run.trace.events.find(({ kind }) => kind === 'restart')?.at).toBe(0);
});

test('a server campaigns with too few voters', async () => {
  const campaignsInMinority = (events: readonly TraceEvent[]) =>
    events.some(
      (step, i) =>
        step.kind === 'step' &&
        step.event.kind === 'reply' &&
        step.after['role'] === 'candidate' &&
        cutAt(events, i).filter(([from]) => from === step.node).length === 3,
    );
  expect((await runsWith({}, SEEDS, 5)).some(({ trace }) => campaignsInMinority(trace.events))).toBe(true);
});
