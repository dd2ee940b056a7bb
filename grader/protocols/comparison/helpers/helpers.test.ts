import { expect, test } from 'vitest';
import * as withoutHelpers from '../../../../solutions/task-15-raft-vs-multi-paxos/accepted/without-helpers.ts';
import { runAndObserve } from '../../../testing/harness/stacks.ts';
import { stacks, type Lab } from '../lab.ts';
import { benchmarkStack, buildReport } from './benchmark.ts';
import { countDistinct } from './counting.ts';
import { phasesOf } from './phases.ts';
import { readMessage } from './read-message.ts';

const { raft, multiPaxos, measure, runComparison } = withoutHelpers;
const lab: Lab = { run: async (request) => (await runAndObserve(request)).trace };
const conditions = { n: 3, workload: { entries: 2, everyMs: 70 }, faults: { loss: 0, uncommitted: 2 } };

test.each(stacks)('splits a run of %s into phases, and knows its old entries', async (stack) => {
  const trace = await lab.run({ stack, seed: 1, ...conditions });
  const { steady, beforeCrash, untilElected, untilNewCommit } = phasesOf(trace, raft, multiPaxos);
  expect([steady, beforeCrash, untilElected, untilNewCommit].map(({ commits }) => commits.length)).toEqual([
    2, 2, 0, 1,
  ]);
  expect(beforeCrash.submitted).toBe(4);
  const carried = untilNewCommit.messages.flatMap(({ entries }) => entries);
  const positions = new Set(carried.filter((entry) => entry.isOld && entry.hasNewStamp).map(({ at }) => at));
  expect([...positions]).toEqual(stack === 'raft' ? [] : [3, 4]);
});

test('assembles the same figures as a design without helpers, and pairs them by seed', async () => {
  const options = { seeds: [4, 1], ...conditions };
  const seen: unknown[] = [];
  const report = buildReport(
    await benchmarkStack('raft', options, lab, measure),
    await benchmarkStack('multi-paxos', options, lab, measure),
    (pairs) => {
      seen.push(pairs);
      return 'mixed';
    },
  );
  expect(report.stacks).toEqual((await runComparison(options, lab)).stacks);
  const [one, other] = stacks.map((stack) => report.stacks[stack].metrics['change.msToNewCommit'].samples);
  expect(seen).toContainEqual([0, 1].map((run) => ({ raft: one?.[run], multiPaxos: other?.[run] })));
});

test('counts equal contents once', () => {
  expect(countDistinct([{ a: 1, b: [2] }, { b: [2], a: 1 }, 1, '1'])).toBe(3);
});

test('a wrong call says how to call the helper', async () => {
  const wrong = Promise.resolve() as never;
  expect(() => readMessage({ type: 'prepare' } as never)).toThrow('readMessage(sent)');
  expect(() => phasesOf(wrong, raft, multiPaxos)).toThrow('phasesOf(trace, raft, multiPaxos)');
  expect(() => buildReport(wrong, wrong)).toThrow('await benchmarkStack');
  await expect(benchmarkStack('raft', wrong, lab, measure)).rejects.toThrow('(stack, options, lab, measure)');
});
