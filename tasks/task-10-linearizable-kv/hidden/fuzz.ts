// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { allHoldEntry1, allOf, canonicalText, commonDimensions, drawCluster, drawCounter } from '#harness/suite';
import { drawKvOperations, drawList, drawSimilarValue, drawStoredValue, oddKeys, property } from '#harness/suite';
import {
  isReadResult,
  raftRules,
  raftSpace,
  sessionDimensions,
  shuffled,
  simulate,
  swarm,
  withFieldsReversed,
} from '#harness/suite';
import { ask, connect, crash, wait } from '#harness/suite';
import type { ConfigurationSpace, FuzzTarget, Random, Row, Scenario, ScriptStep } from '#harness/suite';
import type { Command, KvOperation, Plain } from '#tasks/task-10-linearizable-kv';
import { casOp, failed, fromClient, leaderState, ok, readOp, writeOp } from './calls.ts';
import { appends, asReply, casOk, errorReply, noEarlyResult, readOk, writeOk } from './checks.ts';
import { failedCasRow, replyRow, requestRow, specRow } from './rows.ts';
import { checkers, elect, LEASE_EXPIRY_MS, takeOver, until } from './scenarios.ts';
import { sizes } from './sizes.ts';

export const space: ConfigurationSpace = {
  ...raftSpace,
  // Leases rely on election timers that never fire early.
  faults: [...raftSpace.faults.filter((kind) => kind !== 'election'), 'slow-machine'],
  rounds: {
    name: 'term',
    endedBy: 'partition',
    holds: ['write', 'execution', 'incoming', 'outgoing'],
    // The solution's own client may give up, which would hide a request that can never succeed. It never uses these
    // keys.
    directRequest: (count) => fromClient(`D${count}`, 1, writeOp(`d${count}`, count)),
    directRead: {
      request: (write, count) => fromClient(`R${count}`, 1, readOp(`d${write}`)),
      checker: 'CONFIRMED-WRITES',
      isResult: isReadResult,
    },
    directSender: 'C1',
    retries: { isResult: (reply) => asReply(reply)?.type === 'write_ok', rule: raftRules.progress },
  },
  base: { ...raftSpace.base, checkers, mustAnswer: true, forMs: 2000, faultEveryMs: 500 },
  dimensions: {
    ...commonDimensions,
    machines: sessionDimensions.machines,
    load: {
      ...commonDimensions.load,
      'few requests, and faults that outlast their retries': { forMs: 9000, faultEveryMs: 4500, everyMs: 400 },
    },
    clients: { 'three clients': { clients: 3 }, 'one client': { clients: 1 }, 'five clients': { clients: 5 } },
    commands: {
      'odd keys and repeated values': (_settings, random) => ({ command: drawKvOperations(random) }),
      'distinct values of one key': { command: (count) => (count % 3 === 0 ? writeOp('x', count) : readOp('x')) },
    },
  },
};

/**
 * Draws a scenario in which C1's leader fails permanently. Followers fail too, until only the smallest possible
 * majority remains.
 */
function drawFailover(random: Random): Scenario {
  const { servers, self: oldLeader, peers } = drawCluster(random, 3, 7);
  const majority = (random.chance(0.5) ? shuffled(peers, random) : peers.toReversed()).slice(
    0,
    (servers.length >> 1) + 1,
  );
  const minority = servers.filter((id) => !majority.includes(id));
  const newLeader = random.pick(majority);
  const isPartition = random.chance(0.5);
  const writeAndWait = (value: number, ms: number): ScriptStep[] => [ask('C1', writeOp('x', value)), wait(ms)];
  return {
    ...allHoldEntry1(servers),
    clients: 1,
    name: `a cluster of ${servers.length} loses ${minority.join(', ')} to a ${isPartition ? 'partition' : 'crash'}, and ${newLeader} takes over from ${oldLeader}`,
    script: [
      wait(LEASE_EXPIRY_MS),
      ...elect(oldLeader, 2),
      ...writeAndWait(0, 1000),
      ...(isPartition ? [connect(minority, majority)] : minority.map((node) => crash(node))),
      ...takeOver(newLeader),
      { do: 'free-timers' },
      // A client that gives up after a few servers needs several operations.
      ...servers.flatMap((_, i) => writeAndWait(i + 1, 3000)),
      until(
        // Entry 1, two no-ops and two writes.
        [{ node: newLeader, field: 'lastApplied', atLeast: 5 }],
        `C1 must find the new leader, so that ${newLeader} applies one of its writes`,
        raftRules.clientRetries,
      ),
    ],
  };
}

function drawOperation(random: Random, from: Plain = drawStoredValue(random)): KvOperation {
  const key = random.pick(oddKeys);
  const value = random.chance(0.2) ? from : drawStoredValue(random);
  return random.pick([casOp(key, from, value), casOp(key, from, value), writeOp(key, value), readOp(key)]);
}

/**
 * Draws a row in which the leader receives writes and cas requests. It has no reads, because reads need not go through
 * the log.
 */
function drawUpdatesRow(random: Random): Row {
  const firstSeq = drawCounter(random, 1);
  const operationOf = drawKvOperations(random);
  const requests = drawList(random, 6, (i) =>
    // Catches code that concatenates clientId and seq: C1 with seq 11 and C11 with seq 1 give the same string.
    fromClient(
      ['C1', 'C11', 'C2'][i % 3] as string,
      firstSeq + (i % 3 === 0 ? 10 : 0) + Math.floor(i / 3),
      operationOf(i),
    ),
  ).filter((request) => request.type !== 'read');
  const commands = requests.map(({ key, clientId, seq, ...update }): Command =>
    update.type === 'write'
      ? { op: 'put', key, value: update.value, clientId, seq }
      : { op: 'cas', key, expected: update.from, value: update.to, clientId, seq },
  );
  return requestRow({
    name: 'the leader receives updates from several clients',
    state: leaderState,
    requests,
    check: allOf(appends(...commands), noEarlyResult),
    because:
      'Each write or cas is appended with its key, values, clientId and seq unchanged, and gets no result before it is applied.',
  });
}

/** toReply must convert a random outcome of a random operation. */
function drawOutcomeRow(random: Random): Row {
  const operation = drawOperation(random);
  const { type } = operation;
  const name = `the outcome of ${canonicalText(operation)}`;
  if (type === 'read') {
    const value = drawStoredValue(random);
    return replyRow({
      name,
      operation,
      outcome: ok(value),
      replies: readOk(value),
      because: "A successful read returns the key's value. Only null means that the key is missing.",
    });
  }
  if (type === 'write' || !random.chance(0.7))
    return replyRow({
      name,
      operation,
      outcome: ok(),
      replies: type === 'write' ? writeOk : casOk,
      because: 'The command was executed.',
    });
  const error = random.pick([
    'another value',
    'mismatch',
    'the key holds an unknown value',
    'no such value',
    'not equal',
  ]);
  return replyRow({
    name,
    operation,
    outcome: failed(error),
    replies: errorReply(22),
    because:
      'The state machine rejected the cas. Reply with error 20 only if the error text is "no such key". Any other text means a different error.',
  });
}

/** specify must execute a random operation. A cas expects the key's value or a similar one. */
function drawRegisterRow(random: Random): Row {
  const value = drawStoredValue(random);
  const operation = drawOperation(
    random,
    withFieldsReversed(random.chance(0.6) ? (drawSimilarValue(random, value) ?? 0) : value),
  );
  const before = random.chance(0.1) ? undefined : value;
  const name = `${canonicalText(operation)} on ${before === undefined ? 'a missing key' : canonicalText(before)}`;
  if (operation.type === 'write') return specRow({ name, before, operation, after: operation.value, replies: writeOk });
  if (before === undefined)
    return specRow({
      name,
      operation,
      replies: operation.type === 'cas' ? errorReply(20, { orCode: 22 }) : errorReply(20),
    });
  if (operation.type === 'read')
    return specRow({ name, before: value, operation, after: value, replies: readOk(value) });
  return canonicalText(value) === canonicalText(operation.from)
    ? specRow({ name, before: value, operation, after: operation.to, replies: casOk })
    : failedCasRow(name, value, operation);
}

export const anyFailover: FuzzTarget = {
  weight: 1,
  check: (random) => simulate({ scenario: drawFailover(random), checkers, seeds: 1 }),
};
export const anyUpdates = property({ rule: raftRules.requests, row: drawUpdatesRow });
export const anyOutcome = property({ rule: raftRules.replies, row: drawOutcomeRow });
export const anyOperation = property({ rule: raftRules.specification, row: drawRegisterRow, weight: 100 });

export const targets: readonly FuzzTarget[] = [
  { ...swarm(space, { converges: true, outlasts: true, sizes: [sizes] }), weight: 8 },
  anyFailover,
  anyUpdates,
  anyOutcome,
  anyOperation,
];
