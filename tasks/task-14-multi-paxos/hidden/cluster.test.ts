// Runs a cluster of the learner's servers. Each slot must obey Paxos (BALLOT-UNIQUE, SLOT-DUR, SLOT-PROMISE-MONO,
// SLOT-ONE-VALUE, SLOT-P2C; see exhaustive.test.ts), so that only one value is chosen there (SLOT-AGREE). All servers
// must execute the slots in order (SLOT-ORDER) and each request once (RESULT), and reach the same state (REPLICAS). A
// client must get its own command's result, and only once that command is chosen (ANSWER).

import { idleRuns, inOrder, multiPaxosSpace, noop, outlastingRuns, read, roundOf, sample } from '#harness/suite';
import { changingGroups } from '#harness/suite';
import { simulate, simulateAll, simulationOf, sizedRuns, swap, test, write, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, heal, hold, note, release, repeatedRoles, restart, timeout, wait } from '#harness/suite';
import type { Scenario } from '#harness/suite';
import { commandIn, fiveServers, oldBallot, threeServers } from './calls.ts';
import { leaderTarget } from './fuzz.ts';
import { crashAfterEachWrite, crashWhileReplacingVotes } from './last-write-scenarios.ts';
import { acceptThenPrepare, checkers, elect, keepOnlyLinks, newBallotDuringWrite } from './scenarios.ts';
import { persistedState, preemptedWhileWriting, retriedCommand, retryAtNewLeader } from './scenarios.ts';
import { scripted, submitRange, takeoverScenarios, threeOpenSlots, untilAccepted } from './scenarios.ts';
import { untilExecuted, untilFollower, v1, v2, v3, v4 } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('completes the slots that a crashed leader left open', async () => {
  await simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      // Slots from 4 on may be chosen without anyone knowing. S2 has votes there, and S3 has none.
      threeOpenSlots('S2'),
      threeOpenSlots('S3'),
      // Slot 2 is a gap between two chosen slots.
      ...takeoverScenarios({
        name: 'slots 1 and 3 are chosen, and slot 2 was never proposed',
        votes: { S2: { 1: v1, 3: v3 }, S3: { 1: v1, 3: v3 } },
        lastSlot: 3,
      }),
      // The new leader must combine its own votes with its peer's, and fill slot 3.
      ...takeoverScenarios({
        name: 'S2 has accepted only slot 4, and S3 has accepted slots 1 and 2',
        votes: { S2: { 4: v4 }, S3: { 1: v1, 2: v2 } },
        lastSlot: 4,
      }),
      // Two successive leaders have left slots open under different ballots.
      scripted(
        'S1 left slots 1 and 3 open; the next leader, S2, stopped after slot 2; now S3 starts an election',
        [...elect('S3'), ask('S3', { command: write('new', 'c2') }), untilExecuted(threeServers, 4)],
        {
          servers: 3,
          start: {
            S1: persistedState(oldBallot, { 1: v1, 3: v3 }),
            S2: {
              promised: roundOf(2, 'S2'),
              accepted: {
                1: { n: roundOf(2, 'S2'), v: v1 },
                2: { n: roundOf(2, 'S2'), v: noop },
                3: { n: oldBallot, v: v3 },
              },
            },
            S3: { promised: roundOf(2, 'S2'), accepted: {} },
          },
        },
      ),
      // More commands than fit in one batch, for solutions that run phase 1 on batches of slots.
      scripted(
        'S1 crashes with slot 1 open; S2 starts an election and gets 25 commands at once',
        [
          crash('S1'),
          ...elect('S2'),
          ...submitRange('S2', 2, 26),
          untilExecuted(['S2', 'S3'], 26),
          restart('S1'),
          untilExecuted(threeServers, 26),
        ],
        {
          start: {
            S1: persistedState(oldBallot, { 1: v1 }),
            S2: persistedState(oldBallot, { 1: v1 }),
            S3: persistedState(oldBallot, {}),
          },
        },
      ),
    ],
  });
  // Takeovers among two to seven servers, with up to 1,100 executed slots and 130 open ones.
  await simulateAll(sizedRuns(sizes));
});

test('steps down when another server starts a higher ballot', () =>
  simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      // The old leader learns the new leader's decision without having seen its prepare or accept request. S2, which
      // holds the old leader's value, must not learn that value from it.
      scripted(
        'S1 gets "a" and reaches only S2, while S3 gets "b" and reaches the others; then S1 reconnects to S3, while S2 reaches only S1',
        [
          ...elect('S1'),
          connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
          ask('S1', { command: write('a', 'c1') }),
          untilAccepted(['S1', 'S2'], 1, write('a', 'c1')),
          ...elect('S3'),
          ask('S3', { command: write('b', 'c2') }),
          untilExecuted(['S3', 'S4', 'S5'], 1),
          note('S1 hears S3 and S2, S2 hears S1 alone'),
          keepOnlyLinks(fiveServers, ['S1', 'S2'], ['S1', 'S3'], ['S3', 'S4'], ['S3', 'S5']),
          wait(300),
          untilFollower('S1', 'S1 must become a follower once it can reach the new leader, S3'),
          heal,
          untilExecuted(fiveServers, 1),
        ],
        { servers: 5 },
      ),
      // Two leaders have different commands for slot 2, and only the one with a majority may get its own chosen.
      scripted(
        'the leader S1 is partitioned, and S2 starts an election; both get a command, and then the partition heals',
        [
          ...elect('S1'),
          ask('S1', { command: commandIn(1) }),
          untilExecuted(threeServers, 1),
          connect(['S1'], ['S2', 'S3']),
          ask('S1', { command: write('mine', 'c2') }),
          wait(60),
          ...elect('S2'),
          ask('S2', { command: write('theirs', 'c3') }),
          untilExecuted(['S2', 'S3'], 2),
          heal,
          untilFollower('S1', 'S1 must become a follower once it can reach the new leader, S2'),
          untilExecuted(threeServers, 2),
        ],
      ),
      // The owner of the higher ballot has crashed, so S1 learns about that ballot only from nacks. S1 may need two
      // attempts to exceed it.
      scripted('S2 starts an election that reaches only S3, and crashes; the old leader S1 gets another command', [
        ...elect('S1'),
        ask('S1', { command: commandIn(1) }),
        untilExecuted(threeServers, 1),
        connect(['S2', 'S3'], ['S1']),
        ...hold(['S3'], ['S2']),
        timeout('S2', 'election'),
        wait(60),
        crash('S2'),
        connect(['S1', 'S3']),
        ask('S1', { command: commandIn(2) }),
        untilFollower('S1', "S3 must reject S1 because of S2's higher ballot, and S1 must then become a follower"),
        timeout('S1', 'election'),
        wait(60),
        ...elect('S1'),
        ask('S1', { command: commandIn(2) }),
        untilExecuted(['S1', 'S3'], 2),
        heal,
        restart('S2'),
      ]),
      // Promises for an earlier ballot must not count for the current one.
      scripted(
        "the replies to S1's first election arrive after S1 has started its second",
        [
          ...hold(['S2', 'S3'], ['S1']),
          connect(['S1', 'S2', 'S3'], ['S4', 'S5']),
          timeout('S1', 'election'),
          wait(40),
          connect(['S1', 'S4'], ['S2', 'S3', 'S5']),
          timeout('S1', 'election'),
          wait(40),
          heal,
          release,
          wait(40),
          heal,
          ...elect('S1'),
          ask('S1', { command: commandIn(1) }),
          untilExecuted(fiveServers, 1),
        ],
        {
          servers: 5,
          situations: [
            inOrder(
              "S2 replied before S1's second election, and S1 heard from it afterwards",
              { what: 'held', from: 'S2', to: 'S1' },
              { node: 'S1', event: { name: 'election' } },
              { node: 'S1', event: { from: 'S2' } },
            ),
          ],
        },
      ),
    ],
  }));

test('gives every server the same log, even a server that was behind', () =>
  simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      // Only S1 has accepted its value, and a different one is chosen for the slot.
      scripted(
        'S1 is cut off and gets "a", while S2 gets "b" and reaches S3; then the partition heals',
        [
          ...elect('S1'),
          connect(['S1'], ['S2', 'S3']),
          ask('S1', { command: write('a', 'c1') }),
          wait(60),
          ...elect('S2'),
          ask('S2', { command: write('b', 'c2') }),
          untilExecuted(['S2', 'S3'], 1),
          heal,
          untilExecuted(threeServers, 1),
          ask('S2', { command: read('c3') }),
          untilExecuted(threeServers, 2),
        ],
        {
          situations: [
            inOrder('S1 accepted "a" for slot 1', { node: 'S1', after: { accepted: { 1: { v: write('a', 'c1') } } } }),
          ],
        },
      ),
      // Two of five servers have accepted values that were not chosen. They rejoin one after the other.
      scripted(
        'S1 gets "a" and "a2" and reaches only S2, while S3 gets "b", "c" and "d" and reaches the others; then the partition heals',
        [
          ...elect('S1'),
          connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
          ask('S1', { command: write('a', 'c1', 1) }),
          ask('S1', { command: write('a2', 'c1', 2) }),
          untilAccepted(['S2'], 1, write('a', 'c1', 1)),
          wait(30),
          ...elect('S3'),
          ...['b', 'c', 'd'].map((v) => ask('S3', { command: write(v, v) })),
          untilExecuted(['S3', 'S4', 'S5'], 3),
          crash('S1'),
          heal,
          untilExecuted(['S2', 'S3', 'S4', 'S5'], 3),
          restart('S1'),
          untilExecuted(fiveServers, 3),
        ],
        { servers: 5 },
      ),
      // Both followers must catch up, although no further command arrives.
      scripted('S3 misses ten commands, and S2 crashes and restarts', [
        ...elect('S1'),
        connect(['S1', 'S2'], ['S3']),
        ...submitRange('S1', 1, 10),
        untilExecuted(['S1', 'S2'], 10),
        crash('S2'),
        heal,
        restart('S2'),
        untilExecuted(threeServers, 10),
      ]),
      // The servers must execute slots 1 to 3 in order, although the accept requests arrive in reverse.
      scripted('S1 gets three commands, and its messages arrive in reverse order', [
        ...elect('S1'),
        ...hold(['S1'], ['S2', 'S3']),
        ask('S1', { command: commandIn(1) }),
        wait(1),
        ask('S1', { command: commandIn(2) }),
        ask('S1', { command: commandIn(3) }),
        wait(20),
        { do: 'release', order: 'newest-first' },
        untilExecuted(threeServers, 3),
        ask('S1', { command: read('c3') }),
        untilExecuted(threeServers, 4),
      ]),
      // No election takes place, so only retransmission can recover the slot.
      scripted(
        'S1 is cut off briefly while it gets its second command, and no other server starts an election',
        [
          ...elect('S1'),
          ask('S1', { command: commandIn(1) }),
          untilExecuted(threeServers, 1),
          connect(['S1'], ['S2', 'S3']),
          ask('S1', { command: commandIn(2) }),
          wait(20),
          heal,
          ask('S1', { command: commandIn(3) }),
          untilExecuted(threeServers, 3),
        ],
        { situations: [inOrder('an accept request was lost', { what: 'cut', from: 'S1', message: 'accept' })] },
      ),
      // The leader must resend requests that some peer has accepted, but no majority.
      scripted(
        'S1 reaches only one of its four peers while it gets two commands; no further command arrives',
        [
          ...elect('S1'),
          connect(['S1', 'S2'], ['S3', 'S4', 'S5']),
          ...submitRange('S1', 1, 2),
          wait(120),
          heal,
          untilExecuted(fiveServers, 2),
        ],
        { servers: 5 },
      ),
    ],
  }));

test('executes a request once when its client retries', () =>
  simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      // The swap is chosen before the crash. Executing the retry again would make it fail.
      retryAtNewLeader('S2'),
      retryAtNewLeader('S3'),
      // One copy arrives right after the original, and one after a write that would let the swap succeed again.
      scripted('a client sends the same request to the leader three times, while another client writes', [
        ...elect('S1'),
        ask('S1', { command: write('a', 'c1', 1) }),
        ask('S1', { command: swap('a', 'b', 'c2', 1) }),
        ask('S1', { command: swap('a', 'b', 'c2', 1) }),
        untilExecuted(threeServers, 2),
        ask('S1', { command: write('a', 'c1', 2) }),
        ask('S1', { command: swap('a', 'b', 'c2', 1) }),
        ask('S1', { command: read('c3') }),
        untilExecuted(threeServers, 4),
      ]),
    ],
  }));

test('agrees on one log despite crashes, lost messages and competing leaders', async () => {
  await simulateAll({
    checkers,
    seeds: 2,
    scenarios: [
      // S1 must not reuse its ballot after the restart, since promises for it may still be in flight.
      scripted(
        'S1 starts an election, crashes soon after, and starts another election',
        [timeout('S1', 'election'), wait(30), crash('S1'), restart('S1'), timeout('S1', 'election'), wait(60)],
        {
          situations: [
            inOrder(
              'S1 sent a prepare before and after its crash',
              { node: 'S1', departure: { message: { type: 'prepare' } } },
              { node: 'S1', kind: 'crash' },
              { node: 'S1', departure: { message: { type: 'prepare' } } },
            ),
          ],
        },
      ),
      // The leader's ballot is replaced while it writes its vote for a new command.
      ...[20, 40, 60].map(newBallotDuringWrite),
      // S1 has promised 1.S2 and accepts 2.S3 without a prepare. That implies a promise for 2.S3, which must survive
      // the crash.
      scripted(
        'S1 gets an accept request for a ballot that it had not promised, crashes, and then gets one for a lower ballot',
        [
          {
            do: 'inject',
            from: 'S3',
            to: 'S1',
            message: { type: 'accept', n: roundOf(2, 'S3'), slot: 1, v: v1 } as { type: 'accept' },
          },
          wait(30),
          crash('S1'),
          restart('S1'),
          note('what S2 had sent to S1 arrives'),
          {
            do: 'inject',
            from: 'S2',
            to: 'S1',
            message: { type: 'accept', n: roundOf(1, 'S2'), slot: 1, v: v2 } as { type: 'accept' },
          },
          wait(30),
          connect(['S1', 'S2']),
          ...elect('S2'),
          ask('S2', { command: v3 }),
          untilExecuted(['S1', 'S2'], 2),
          heal,
          untilExecuted(threeServers, 2),
        ],
        {
          start: {
            S1: { promised: roundOf(1, 'S2'), accepted: {} },
            S2: { promised: roundOf(2, 'S3'), accepted: {} },
            S3: persistedState(roundOf(2, 'S3'), { 1: v1 }),
          },
        },
      ),
    ],
  });
  // Random faults under a steady load of retried requests, with three servers and then with five.
  const randomFaults: Omit<Scenario, 'name' | 'servers'> = {
    network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 300 },
    faults: {
      kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
      episodes: 5,
      forMs: 1800,
    },
    workload: { everyMs: 60, command: (count) => ({ command: retriedCommand(count) }) },
    settleWithinMs: 5000,
    mustAnswer: true,
  };
  await simulate({
    scenario: { ...randomFaults, servers: 3, name: 'three replicas with random faults' },
    checkers,
    seeds: 7,
  });
  await simulate({
    scenario: { ...randomFaults, servers: 5, name: 'five replicas with random faults' },
    checkers,
    seeds: 2,
  });
  // A prepare arrives while an acceptor writes its vote, or while a candidate writes its promise.
  await simulateAll({ checkers, seeds: 2, scenarios: [acceptThenPrepare, preemptedWhileWriting] });
  // With slow disks and frequent elections, what a handler checks before an await is soon stale.
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => ({ command: retriedCommand(count) })),
    checkers,
    seeds: 4,
  });
  // Random calls to one server, which takes over from other leaders up to three times.
  await sample(leaderTarget, 3);
  // Two servers with high ballots go through frequent reboots and elections, while clients retry late.
  // No mutant needs this configuration.
  await simulate(
    simulationOf(multiPaxosSpace, {
      servers: 2,
      faults: ['reboot', 'election'],
      levels: ['frequent faults', 'late retries', 'high ballots'],
    }),
  );
  // Every server must execute the last chosen slot, although no further command arrives.
  await simulateAll(idleRuns(multiPaxosSpace));
  await simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
      // A leader that runs phase 1 in batches loses the prepares for its next batch. It may resend them, or step down
      // and drop its queued commands. So the 25 commands need replies, but need not be executed. Only the commands that
      // the simulator submits after the script must be.
      scripted(
        'the leader S1 is cut off briefly while it gets 25 commands at once',
        [
          ...elect('S1'),
          wait(30),
          connect(['S1'], ['S2', 'S3']),
          ...submitRange('S1', 1, 25),
          wait(100),
          heal,
          wait(1000),
        ],
        { situations: [inOrder('an accept request was lost', { what: 'cut', from: 'S1', message: 'accept' })] },
      ),
    ],
  });
  // A write, a message or a timer is delayed until a later ballot.
  await simulateAll(outlastingRuns(multiPaxosSpace));
  // The same servers have the same roles in several ballots, and bare majorities must make progress.
  await simulate(repeatedRoles(multiPaxosSpace, { servers: 3 }, 20));
  await simulate(repeatedRoles(multiPaxosSpace, { servers: 5 }, 5));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(multiPaxosSpace, { servers: 3 }, 5));
  // During a takeover, a server crashes right after one of its writes, and the chosen values must survive. The runs try
  // each write in turn.
  await crashAfterEachWrite();
  // The same, while the new leader S2, or the acceptor S3, replaces older votes for other values.
  await crashWhileReplacingVotes('S2', 'S3');
  await crashWhileReplacingVotes('S3', 'S2');
});
