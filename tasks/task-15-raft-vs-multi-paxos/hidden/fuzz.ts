// Random messages, traces and comparisons. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { compare, comparisonRules, drawCluster, entriesRow, measureRow } from '#harness/suite';
import { messageClassifiers, property, shuffled } from '#harness/suite';
import type { FuzzTarget, Row } from '#harness/suite';
import type { Sent, Stack } from '#tasks/task-15-raft-vs-multi-paxos';
import { drawTrace, drawTraffic } from './generated-calls.ts';
import { attemptRow, changeMetrics, kindRow, steadyMetrics } from './rows.ts';

const stacks: readonly Stack[] = ['raft', 'multi-paxos'];

/** Builds rows that compare the solution's `kindOf`, `entriesIn` and `attemptIn` with the grader's. */
const classifierRows = {
  kind: (stack: Stack, sent: Sent): Row =>
    kindRow({
      name: 'a generated message',
      stack: exportNameOf(stack),
      sent,
      kind: messageClassifiers[stack].kindOf(sent),
      because: 'Step 1 of the lesson defines the kind of each request. A reply has the kind of its request.',
    }),
  entries: (stack: Stack, sent: Sent): Row =>
    entriesRow({
      name: 'a generated message',
      call: `${exportNameOf(stack)}.entriesIn`,
      sent,
      entries: messageClassifiers[stack].entriesIn(sent),
      because: 'Return every entry that the message itself carries, with its position and its stamp (term or ballot).',
    }),
  attempt: (stack: Stack, sent: Sent): Row =>
    attemptRow({
      name: 'a generated message',
      stack: exportNameOf(stack),
      sent,
      attempt: messageClassifiers[stack].attemptIn(sent),
      because:
        "Only a prepare or a RequestVote is an election attempt. A RequestVote with preVote set to true doesn't count. " +
        "The ballot's format doesn't matter.",
    }),
};

const exportNameOf = (stack: Stack): 'raft' | 'multiPaxos' => (stack === 'raft' ? 'raft' : 'multiPaxos');

export const classifierTarget = (
  aspects: readonly (keyof typeof classifierRows)[],
  allowedStacks: readonly Stack[] = stacks,
): FuzzTarget =>
  property({
    rule: aspects.every((aspect) => aspect === 'kind') ? comparisonRules.reading : comparisonRules.contents,
    weight: 40,
    row: (random) => {
      const stack = random.pick(allowedStacks);
      const sent = random.pick(drawTraffic(random, stack)(['S1', 'S2', 'S3']));
      return classifierRows[random.pick(aspects)](stack, sent);
    },
  });

export const steadyPhaseTarget: FuzzTarget = property({
  rule: comparisonRules.steady,
  weight: 15,
  row: (random) =>
    measureRow({
      name: 'random events, which need not form a possible run',
      trace: drawTrace(random),
      metrics: steadyMetrics,
      because: 'The steady phase runs from the first `asked` event to `deafened`. contract.ts defines its metrics.',
    }),
});

export const leaderChangeTarget: FuzzTarget = property({
  rule: comparisonRules.change,
  weight: 25,
  row: (random) =>
    measureRow({
      name: 'random events, which need not form a possible run',
      trace: drawTrace(random),
      metrics: changeMetrics,
      because:
        'The leader change starts at `crashed`, and ends when the first entry requested after the crash ' +
        'commits. contract.ts defines its metrics.',
    }),
});

/** Tests a whole comparison, with either a few large runs or many small ones. */
const comparisonTarget: FuzzTarget = {
  weight: 1,
  check: (random) => {
    const hasManyRuns = random.chance(0.15);
    const seeds = random.between(1, hasManyRuns ? 24 : 3);
    const uncommitted = random.between(0, hasManyRuns ? 2 : random.pick([2, 20]));
    return compare({
      name: 'a generated comparison',
      rule: comparisonRules.summary,
      looksAt: ['runs', 'steady', 'change', 'figures', 'proxies', 'claims'],
      n: [hasManyRuns ? 3 : drawCluster(random, 3, 9).servers.length],
      workload: { entries: random.between(1, hasManyRuns ? 2 : 12), everyMs: random.pick([40, 10, 100, 250]) },
      loss: random.pick([0, 0.05, 0.1, 0.2]),
      uncommitted: [uncommitted, uncommitted],
      seeds,
      seedOffsets: shuffled([...Array(30).keys()], random).slice(0, seeds),
    });
  },
};

export const targets: readonly FuzzTarget[] = [
  classifierTarget(['kind', 'entries', 'attempt']),
  steadyPhaseTarget,
  leaderChangeTarget,
  comparisonTarget,
];
