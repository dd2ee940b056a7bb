import { expect, test } from 'vitest';
import { put, raftRules, raftSpace } from '../../../api/suite.ts';
import { bindTo } from '../../../testing/harness/fake-binding.ts';
import { allReferenceParts } from '../../../testing/harness/reference-parts.ts';
import { generateRunConditions } from '../../cluster/run-conditions.ts';
import { randomFor, type Random } from '../../kernel/random.ts';
import { commonDimensions, drawConfiguration, simulationOf, type ConfigurationSpace } from './space.ts';

const { commitment } = allReferenceParts;
const space: ConfigurationSpace = {
  servers: [1, 2, 3, 4],
  faults: raftSpace.faults,
  base: { checkers: ['MAJORITY'], settleWithinMs: 2000, command: (count) => put(`key ${count}`) },
  dimensions: commonDimensions,
};
const seeds = Array.from({ length: 200 }, (_, i) => i + 1);

const singleServer = (expected: (index: number) => number) => ({
  rule: raftRules.commitment,
  row: (random: Random) => {
    const index = random.between(0, 1000);
    const view = { self: 'S1', voters: ['S1'], matchIndex: {}, lastDurableSelf: index };
    return {
      name: `index ${index}`,
      calls: [{ call: 'quorumMatch', with: view }],
      returns: expected(index),
      because: 'It is alone.',
    };
  },
});
const truncatesToByte = () => ({
  ...commitment,
  quorumMatch: (view: Parameters<typeof commitment.quorumMatch>[0]) => commitment.quorumMatch(view) & 255,
});

test('a failing sample is shrunk and its function is named', async () => {
  const { runTest, sample, property } = bindTo(truncatesToByte, import.meta.filename);
  expect(await runTest(() => sample(property(singleServer((index) => index)), 20))).toMatchObject({
    verdict: 'fail',
    failure: { during: 'index 256', cause: { function: 'quorumMatch' } },
  });
});

test('a case that the reference fails too is discarded and reported to the author', async () => {
  const { runTest, sample, property, lines } = bindTo(() => ({ ...commitment }), import.meta.filename);
  await runTest(() => sample(property(singleServer(() => -1)), 2));
  expect(lines.at(-1)).toMatchObject({ verdict: 'pass', suiteFaults: [{ seed: 1 }, { seed: 2 }] });
});

test('a discarded case does not fail when whole runs are replayed', async () => {
  const { runTest, fuzz, property } = bindTo(() => ({ ...commitment }), import.meta.filename, {
    options: { seeds: 1, firstSeed: 1, tell: 'whole' },
  });
  expect(await runTest(() => fuzz([property(singleServer(() => -1))]))).toMatchObject({ verdict: 'pass' });
});

test('shrinking never ends at a case that the reference fails too', async () => {
  const { runTest, sample, property } = bindTo(truncatesToByte, import.meta.filename);
  const { failure } = await runTest(() => sample(property(singleServer((index) => (index < 300 ? -1 : index))), 20));
  expect(failure?.during).toBe('index 300');
});

test('a swarm finds a bug of one cluster size, shrinks the configuration, and replays from the seed', async () => {
  const wrongForTwo = () => ({
    ...commitment,
    nextCommitIndex: (view: Parameters<typeof commitment.nextCommitIndex>[0]) =>
      view.voters.length === 2 ? view.lastDurableSelf : commitment.nextCommitIndex(view),
  });
  const fuzzWith = async (binding: object) => {
    const { runTest, fuzz, swarm } = bindTo(wrongForTwo, import.meta.filename, binding);
    return (await runTest(() => fuzz([swarm(space)]))).failure;
  };
  const found = await fuzzWith({ fuzzSeeds: () => seeds });
  expect(found).toMatchObject({ during: '2 servers; no injected faults', rule: { id: 'MAJORITY' } });
  expect(await fuzzWith({ options: { seeds: 1, firstSeed: found?.seed } })).toEqual(found);
});

test('draws every size and level, and both no faults and all of them', () => {
  const drawn = seeds.map((seed) => drawConfiguration(space, randomFor(seed, 'test')));
  expect(new Set(drawn.map(({ servers }) => servers))).toEqual(new Set(space.servers));
  expect(new Set(drawn.flatMap(({ levels }) => levels))).toEqual(
    new Set(Object.values(commonDimensions).flatMap((dimension) => Object.keys(dimension).slice(1))),
  );
  expect(drawn.map(({ faults }) => faults)).toEqual(expect.arrayContaining([[], space.faults]));
});

test.each([[['slow disk']], [['slow disks', 'instant writes']]])('rejects the levels %j', (levels) => {
  expect(() => simulationOf(space, { servers: 3, levels })).toThrow(levels.at(-1));
});

test('a burst gives the leader its requests at one instant', () => {
  const { scenario } = simulationOf({ ...space, base: { ...space.base, burst: 3, forMs: 50 } }, { servers: 3 });
  const { requests } = generateRunConditions(scenario, 1);
  expect(requests).toEqual([requests[0], requests[0], requests[0]]);
});

test.each([
  [{ stabilizes: true }, 'pass'],
  [{ safetyOnly: true }, 'pass'],
  [{}, 'grader-error'],
])('a cluster that loses every message, with %j: %s', async (settings, verdict) => {
  const { runTest, simulate } = bindTo(() => ({ ...commitment }), import.meta.filename);
  const base = { ...space.base, network: { loss: 1 }, ...settings };
  expect(await runTest(() => simulate(simulationOf({ ...space, base }, { servers: 2 })))).toMatchObject({ verdict });
});

test('a run whose faults are reactions is not named as one without faults', () => {
  const reactive = { ...space, base: { ...space.base, reactions: () => [] } };
  expect(simulationOf(reactive, { servers: 3 }).scenario.name).toBe('3 servers');
});
