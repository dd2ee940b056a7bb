import { expect, test } from 'vitest';
import { raftSpace } from '../../../protocols/raft/space.ts';
import { raftView } from '../../../protocols/raft/view.ts';
import { raftNode } from '../../../testing/harness/reference-parts.ts';
import { openWith } from '../../../testing/harness/small-cluster.ts';
import type { Rounds } from '../../cluster/search/round-driver.ts';
import { runScenario } from '../../cluster/simulation.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { outlastingRuns } from './outlasting-runs.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

function runsWith(overrides: Partial<Rounds>, seeds = SEEDS) {
  const {
    scenarios: [scenario = expect.fail()],
  } = outlastingRuns({ ...raftSpace, rounds: { ...(raftSpace.rounds as Rounds), ...overrides } });
  const options = { open: openWith(raftNode()), protocol: raftView, checkers: [] };
  return Promise.all(seeds.map((seed) => runScenario({ ...options, scenario, seed })));
}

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
