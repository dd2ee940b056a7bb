// Each fault in these scenarios follows an event of C1's operation, so it strikes at the same point whichever server
// the client asks first, and whatever its timeouts.

import { allHoldEntry1, inOrder, raftRules, wrong } from '#harness/suite';
import { ask, connect, crash, heal, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import type { Scenario, ScriptStep } from '#harness/suite';
import type { KvOperation, NodeId } from '#tasks/task-10-linearizable-kv';
import { casOp, readOp, serverIds, writeOp } from './calls.ts';
import { appendsUpdate, becomes, begins, commits, crashes, finishes } from './event-checks.ts';
import { receivesReply, sends, successFor, undelivered, waitFor } from './event-checks.ts';
import type { EventTest, ObservedRun, Reaction, Steps } from './event-checks.ts';
import { dropRepliesToC1, elect, LEASE_EXPIRY_MS, takeOver } from './scenarios.ts';

/** How long a scenario waits for a client. */
const CLIENT_MS = 120_000;
/** A client that tries one server per operation needs several operations to find the leader. */
const OPERATIONS_MAX = 5;

const ledByS1: Omit<Scenario, 'name'> = {
  ...allHoldEntry1(serverIds),
  clients: 2,
  network: { delayMsMin: 2, delayMsMax: 2 },
  script: [wait(LEASE_EXPIRY_MS), ...elect('S1', 2)],
};

/** Once the faults have healed, the clients must find the new leader, and get results. */
const withFinalOperations = { ...ledByS1, settleWithinMs: 20_000, mustAnswer: true };

/** Submits the operation and waits for the event. Submits it again if the client gives up before that. */
function* submitUntil(run: ObservedRun, client: NodeId, message: KvOperation, isAwaited: EventTest): Steps {
  const start = run.events.length;
  const isOver: EventTest = (event) => isAwaited(event) || finishes(client)(event);
  for (let i = 0; i < OPERATIONS_MAX && run.isFree(client) && !run.events.slice(start).some(isAwaited); i++)
    yield* waitFor(run, isOver, CLIENT_MS, ask(client, message));
}

function* finish(run: ObservedRun, client: NodeId): Steps {
  if (!run.isFree(client)) yield* waitFor(run, finishes(client), CLIENT_MS);
}

function* complete(run: ObservedRun, client: NodeId, operation: KvOperation): Steps {
  yield* submitUntil(run, client, operation, successFor(client, operation));
  yield* finish(run, client);
}

/** Sets x to 0. Then C1's operation is executed, and its reply is lost. */
function* loseResult(run: ObservedRun, operation: KvOperation): Steps {
  yield* complete(run, 'C1', writeOp('x', 0));
  yield* submitUntil(run, 'C1', operation, successFor('C1', operation));
  yield* waitFor(run, undelivered('C1'), CLIENT_MS, dropRepliesToC1);
}

/** Sets x to 0. Then S1 appends C1's operation, and steps down before it learns that S3 has it too. */
function* deposeAfterAppend(run: ObservedRun, operation: KvOperation): Steps {
  yield* complete(run, 'C1', writeOp('x', 0));
  yield* submitUntil(run, 'C1', operation, appendsUpdate('S1'));
  yield* waitFor(run, appendsUpdate('S3'), LEASE_EXPIRY_MS, {
    do: 'cut',
    links: [
      ['S1', 'S2'],
      ['S3', 'S1'],
    ],
  });
  yield note('S2 lacks the entry, so its election only makes S1 step down');
  yield timeout('S2', 'election');
  yield* waitFor(run, becomes('S1', 'follower'), LEASE_EXPIRY_MS, { do: 'cut', links: [['S3', 'S1']] });
  yield heal;
}

/** If S3 has disregarded S2's election, its first term is one in which S2 has already voted. */
const electS3: readonly ScriptStep[] = [...takeOver('S3'), ...takeOver('S3')];

export const deposedThenLeaderless: Scenario = {
  ...withFinalOperations,
  name: 'the leader steps down right after it appends a write; the next leader commits it once the client has given up',
  situations: [
    inOrder(
      'S1 stepped down with the write in its log, and C1 got a reply before S3 took over',
      appendsUpdate('S1'),
      becomes('S1', 'follower'),
      receivesReply('C1'),
      becomes('S3', 'leader'),
      commits('S3'),
    ),
  ],
  *reactions(run) {
    yield* deposeAfterAppend(run, writeOp('x', 1));
    yield* finish(run, 'C1');
    yield* electS3;
    yield { do: 'free-timers' };
  },
};

export const deposedThenRetried: Scenario = {
  ...withFinalOperations,
  name: 'the leader steps down right after it appends a cas; the next leader commits it before the client retries',
  situations: [
    inOrder(
      'S1 stepped down with the cas in its log, and S3 committed it before C1 finished',
      appendsUpdate('S1'),
      becomes('S1', 'follower'),
      becomes('S3', 'leader'),
      commits('S3'),
      finishes('C1'),
    ),
  ],
  *reactions(run) {
    yield* deposeAfterAppend(run, casOp('x', 0, 1));
    yield* waitFor(run, receivesReply('C1'), LEASE_EXPIRY_MS);
    yield { do: 'pause', node: 'C1' };
    yield* electS3;
    yield { do: 'resume', node: 'C1' };
    yield* finish(run, 'C1');
    yield { do: 'free-timers' };
  },
};

/** C2 overwrites x between C1's lost result and its retry, so a second execution would be visible. */
export const overwrittenBeforeRetry: Scenario = {
  ...ledByS1,
  name: 'the result of a cas is lost, and its client is paused while another client reads and writes',
  situations: [
    inOrder(
      'C2 overwrote the value between the lost result and the retry, and then read it',
      successFor('C1', casOp('x', 0, 1)),
      undelivered('C1'),
      successFor('C2', writeOp('x', 2)),
      sends('C1'),
      finishes('C1'),
      successFor('C2', readOp('x')),
    ),
  ],
  *reactions(run) {
    yield* loseResult(run, casOp('x', 0, 1));
    yield { do: 'pause', node: 'C1' };
    yield heal;
    yield* complete(run, 'C2', readOp('x'));
    yield* complete(run, 'C2', writeOp('x', 2));
    yield { do: 'resume', node: 'C1' };
    yield* finish(run, 'C1');
    yield* complete(run, 'C2', readOp('x'));
  },
};

export const duplicatedResult: Scenario = {
  ...ledByS1,
  name: 'a copy of the reply to an earlier read arrives just after the client has started its next read',
  situations: [
    inOrder(
      'the write ended between the two reads of C1',
      successFor('C1', readOp('x')),
      successFor('C2', writeOp('x', 1)),
      finishes('C2'),
      begins('C1'),
      receivesReply('C1'),
    ),
  ],
  *reactions(run) {
    yield* complete(run, 'C1', writeOp('x', 0));
    for (const from of serverIds) yield { do: 'hold', from, to: 'C1', duplicates: true };
    yield* complete(run, 'C1', readOp('x'));
    yield* complete(run, 'C2', writeOp('x', 1));
    yield ask('C1', readOp('x'));
    yield release;
    yield* finish(run, 'C1');
  },
};

/** Catches a client that awaits after a reply, and so completes its operation once per reply. */
export const twoResultsAtOnce: Scenario = {
  ...ledByS1,
  name: 'the results of two attempts reach a client with a slow disk at once, and it starts its next operation',
  situations: [
    inOrder(
      'two attempts succeeded before C1 finished',
      successFor('C1', writeOp('x', 1)),
      successFor('C1', writeOp('x', 1)),
      finishes('C1'),
      begins('C1', readOp('x')),
    ),
  ],
  *reactions(run) {
    yield* hold(serverIds, ['C1']);
    yield* submitUntil(run, 'C1', writeOp('x', 1), successFor('C1'));
    if (!run.isFree('C1')) yield* waitFor(run, (event) => successFor('C1')(event) || finishes('C1')(event), CLIENT_MS);
    yield slowDisk('C1', 20);
    yield release;
    yield* finish(run, 'C1');
    yield* complete(run, 'C1', readOp('x'));
    yield wait(100);
  },
};

export const resultLostThenRejected: Scenario = {
  ...withFinalOperations,
  name: 'the result of a write is lost; all servers restart, and reject the retries',
  situations: [
    inOrder(
      'C1 got a reply after its result was lost and the leader had crashed',
      successFor('C1', writeOp('x', 1)),
      undelivered('C1'),
      crashes('S1'),
      receivesReply('C1'),
    ),
  ],
  *reactions(run) {
    yield* loseResult(run, writeOp('x', 1));
    yield* serverIds.map(crash);
    yield* serverIds.map(restart);
    yield heal;
    yield* finish(run, 'C1');
    yield* takeOver('S2');
    yield { do: 'free-timers' };
  },
};

export const resultLostThenSilence: Scenario = {
  ...ledByS1,
  name: 'all replies to a write are lost, and the servers crash once it is executed',
  situations: [
    inOrder('the write was executed before the servers crashed', successFor('C1', writeOp('x', 1)), crashes('S1')),
  ],
  *reactions(run) {
    yield* complete(run, 'C1', writeOp('x', 0));
    yield dropRepliesToC1;
    yield* submitUntil(run, 'C1', writeOp('x', 1), successFor('C1', writeOp('x', 1)));
    yield* serverIds.map(crash);
    yield* finish(run, 'C1');
  },
};

export const writeAfterLostResult: Scenario = {
  ...ledByS1,
  name: 'the result of a write is lost; the client then writes another value, and reads it',
  situations: [
    inOrder(
      'C1 wrote and read again after its result was lost',
      successFor('C1', writeOp('x', 1)),
      undelivered('C1'),
      successFor('C1', writeOp('x', 2)),
      successFor('C1', readOp('x')),
    ),
  ],
  *reactions(run) {
    yield* loseResult(run, writeOp('x', 1));
    yield* finish(run, 'C1');
    yield heal;
    yield* finish(run, 'C1');
    // Without this read, the first write could seem to take effect after the second.
    yield* complete(run, 'C2', readOp('x'));
    yield* complete(run, 'C1', writeOp('x', 2));
    yield* complete(run, 'C1', readOp('x'));
  },
};

type Envelope = Extract<Reaction, { do: 'deliver' }>['envelope'];

/** Ends the run of a client that never gives up. */
const ERRORS_MAX = 60;

/**
 * Catches a client that starts an attempt for each copy of an error, and reports `fail` while one is under way. Whether
 * that happens depends on its number of attempts, so the copies begin with error number `firstCopied`.
 */
export const duplicatedErrors = (firstCopied: number): Scenario => ({
  ...ledByS1,
  name: `no server leads, and the errors from number ${firstCopied} on arrive twice; a last attempt reaches a new leader`,
  script: [],
  *reactions(run) {
    const errors: Envelope[] = [];
    const lateAttempts: Envelope[] = [];
    const admits = (envelope: Envelope): boolean => {
      const isLate = envelope.from === 'C1' && run.isFree('C1');
      if (isLate) lateAttempts.push(envelope);
      if (envelope.to === 'C1') errors.push(envelope);
      return !isLate;
    };
    yield { do: 'filter', admits };
    yield ask('C1', writeOp('x', 1));
    for (let i = firstCopied - 1; i < ERRORS_MAX; i++) {
      if (!errors[i]) yield* waitFor(run, () => i < errors.length || run.isFree('C1'), CLIENT_MS);
      const envelope = errors[i];
      if (!envelope || run.isFree('C1')) break;
      yield { do: 'deliver', envelope };
    }
    yield wait(LEASE_EXPIRY_MS);
    const [envelope] = lateAttempts;
    if (!envelope) return;
    yield { do: 'filter', admits: undefined };
    yield* takeOver(envelope.to);
    yield* waitFor(run, successFor('C1'), LEASE_EXPIRY_MS, { do: 'deliver', envelope });
  },
});

/** Far more operations than the few in which a client must find the leader. */
const FAILOVER_OPERATIONS = 15;

/**
 * `follower` keeps hinting at `oldLeader`, which never replies. Only finished operations count, so a slow client
 * passes.
 */
export function failover(oldLeader: NodeId, follower: NodeId, newLeader: NodeId): Scenario {
  const servers = [...serverIds, 'S4', 'S5'];
  const majority = servers.filter((id) => id !== oldLeader && id !== follower);
  return {
    ...ledByS1,
    ...allHoldEntry1(servers),
    name: `the leader ${oldLeader} crashes, and ${follower} is cut off from the new leader ${newLeader}`,
    script: [wait(LEASE_EXPIRY_MS), ...elect(oldLeader, 2)],
    situations: [
      inOrder('C1 wrote under both leaders', successFor('C1'), crashes(oldLeader), successFor('C1', writeOp('x', 1))),
    ],
    *reactions(run) {
      yield* complete(run, 'C1', writeOp('x', 0));
      yield wait(LEASE_EXPIRY_MS);
      yield crash(oldLeader);
      yield connect(majority);
      yield wait(LEASE_EXPIRY_MS);
      yield* elect(newLeader, 3);
      for (let i = 0; i < FAILOVER_OPERATIONS; i++) {
        yield ask('C1', writeOp('x', 1));
        yield* finish(run, 'C1');
        if (!run.isFree('C1') || run.events.some(successFor('C1', writeOp('x', 1)))) return;
      }
      yield {
        do: 'fail',
        rule: raftRules.clientRetries,
        summary: `C1 must find the new leader, so that ${newLeader} applies one of its writes`,
        got: `${FAILOVER_OPERATIONS} operations without a result`,
        expected: 'a result within a few operations',
        nodes: ['C1', newLeader],
        wrong: wrong.missing('send', { type: 'write', to: newLeader }),
      };
    },
  };
}
