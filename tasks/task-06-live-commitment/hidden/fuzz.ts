// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { allOf, commonDimensions, crash, drawCluster, drawCounter, drawList } from '#harness/suite';
import { drawOperations, drawStableLeader, drawStoredValue, logOf, property } from '#harness/suite';
import { raftRules, raftSpace, simulate, swarm, wait } from '#harness/suite';
import type { Call, CallOutcome, ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import type { Applied, ApplyResult } from '#tasks/task-06-live-commitment';
import { perPeer, unknownOutcome, waiter } from './calls.ts';
import { expectReplies, expectWaiting, type ClientReply } from './checks.ts';
import { sizes } from './sizes.ts';

const checkers = [
  'ROLES',
  'MATCH-SOUND',
  'DUR',
  'COMMIT-MONO',
  'LAO',
  'LM',
  'MAJORITY',
  'ES',
  'LC',
  'SMS',
  'APPLY-ORDER',
  'ANSWER',
  'REFUSAL',
];

export const space: ConfigurationSpace = {
  ...raftSpace,
  base: { ...raftSpace.base, checkers, mustAnswer: true },
  dimensions: {
    ...raftSpace.dimensions,
    load: {
      ...commonDimensions.load,
      // A leader may resend all unconfirmed entries with each command, which is too slow to simulate with many peers.
      'a flood of requests': ({ servers }) => ({ everyMs: 800, forMs: 1200, burst: Math.ceil(110 / servers) }),
    },
    outage: {
      'no long outage': {},
      'a long outage': ({ servers }, random) => ({
        script: [wait(500), crash(`S${random.between(1, servers)}`), wait(Math.round(60_000 / servers))],
        messageLimitFactor: 20,
      }),
    },
    commands: {
      ...raftSpace.dimensions['commands'],
      'repeated operations of all kinds': (_settings, random) => {
        const operationOf = drawOperations(random);
        return { command: (count) => ({ command: operationOf(count) }) };
      },
    },
  },
};

export const timelyCommits: FuzzTarget = {
  weight: 1,
  check: (random) => simulate({ scenario: drawStableLeader(random, raftRules.commitLatency), checkers, seeds: 1 }),
};

/** Waiting requests get ids above this value, so that they don't collide with the ids of a row's own calls. */
const REQUEST_ID_BASE = 1000;

const drawResult = (random: Random): ApplyResult =>
  random.chance(0.25)
    ? { ok: false, error: random.pick(['no such key', 'another value']) }
    : { ok: true, value: random.chance(0.8) ? drawStoredValue(random) : null };

/**
 * Builds a row in which clients wait for the leader's entries. The leader applies some entries, steps down, and applies
 * the next few as a follower.
 */
function drawLeadershipRow(random: Random): Row {
  const { servers, self, peers } = drawCluster(random, 2);
  const term = drawCounter(random, 2);
  const earlierEntries = logOf(...Array<number>(random.pick([0, 1, 7, 97])).fill(1));
  const operationOf = drawOperations(random);
  const proposed = drawList(random, random.pick([4, 4, 12, 140]), (i): Applied => ({
    index: earlierEntries.length + i + 1,
    entry: { term, command: operationOf(i) },
    result: drawResult(random),
  }));
  const waiting = proposed.map(({ index }) => waiter(index, term, REQUEST_ID_BASE + index));
  const appliedCount = random.between(0, Math.min(12, proposed.length));
  const calls: Call[] = [
    ...proposed.slice(0, appliedCount).map(applyCall),
    { call: 'onSteppedDown', sets: { role: 'follower', currentTerm: term + 1 } },
    ...proposed.slice(appliedCount, appliedCount + 2).map(applyCall),
  ];
  const appended = { log: [...earlierEntries, ...proposed.map(({ entry }) => entry)], waiting };
  const replies = proposed.map(({ index, result }, i): ClientReply => [
    REQUEST_ID_BASE + index,
    i < appliedCount ? result : unknownOutcome,
  ]);
  const check = allOf(
    expectReplies(replies),
    expectWaiting(
      [],
      replies.map(([request]) => request),
    ),
  );
  return {
    name: `${self} applies ${appliedCount} of the ${proposed.length} entries that clients are waiting for, and then steps down`,
    servers,
    self,
    state: {
      role: 'leader',
      currentTerm: term,
      log: earlierEntries,
      nextIndex: perPeer(peers, earlierEntries.length + 1),
      matchIndex: perPeer(peers, 0),
    },
    calls: [
      { call: 'replicate', mayWait: true, timers: 0 },
      ...calls.map((call, i): Call => ({
        ...call,
        mayWait: true,
        timers: 4,
        sets: { ...(i === 0 && appended), ...call.sets },
      })),
    ],
    check: (outcomes) => check(outcomes.map(withoutCallResults)),
    because:
      'Each client gets one reply: the unchanged result when its entry is applied, or "unknown" if the leader steps down first.',
  };
}

function applyCall(applied: Applied): Call {
  return { call: 'onApplied', with: applied, sets: { commitIndex: applied.index, lastApplied: applied.index } };
}

function withoutCallResults(outcome: CallOutcome): CallOutcome {
  return {
    ...outcome,
    effects: outcome.effects.filter((effect) => effect.kind !== 'answer' || effect.id > REQUEST_ID_BASE),
  };
}

/**
 * Builds a row in which the leader gets commands and must not reply yet. No time passes in this row, so even a timeout
 * can't justify a reply.
 */
function drawProposalsRow(random: Random): Row {
  const { servers, self, peers } = drawCluster(random, 2, 5);
  const operationOf = drawOperations(random);
  const count = random.chance(0.05) ? 140 : random.pick([1, 2, 5, 20]);
  return {
    name: `${self} gets ${count === 1 ? 'a command' : `${count} commands`}, and no follower has replied yet`,
    servers,
    self,
    state: {
      role: 'leader',
      currentTerm: drawCounter(random, 1),
      nextIndex: perPeer(peers, 1),
      matchIndex: perPeer(peers, 0),
    },
    calls: [
      { call: 'replicate', mayWait: true, timers: 0 },
      ...Array.from({ length: count }, (_, i): Call => ({
        call: 'propose',
        with: { command: operationOf(i) },
        mayWait: true,
        timers: 0,
      })),
    ],
    leaves: { commitIndex: 0 },
    check: (outcomes) =>
      expectReplies([])(outcomes.map((outcome, i) => (i === 0 ? { ...outcome, effects: [] } : outcome))),
    because:
      'Only the leader holds these entries, and the leader has not stepped down. Nothing is committed, so every client keeps waiting.',
  };
}

export const oneReplyEach = property({ rule: raftRules.answers, row: drawLeadershipRow, weight: 3 });
export const noEarlyReply = property({ rule: raftRules.answers, row: drawProposalsRow, weight: 1 });

export const targets: readonly FuzzTarget[] = [
  { ...swarm(space, { converges: true, searches: true, outlasts: true, sizes: [sizes] }), weight: 3 },
  timelyCommits,
  oneReplyEach,
  noEarlyReply,
];
