// Runs a cluster of the learner's servers. Each slot must obey Paxos (BALLOT-UNIQUE, SLOT-DUR, SLOT-PROMISE-MONO,
// SLOT-ONE-VALUE, SLOT-P2C; see exhaustive.test.ts), so that only one value is chosen there (SLOT-AGREE). All servers
// must execute the slots in order (SLOT-ORDER) and each request once (RESULT), and reach the same state (REPLICAS). A
// client must get its own command's result, and only once that command is chosen (ANSWER).

import { changingGroups, idleRuns, inOrder, multiPaxosSpace, outlastingRuns, repeatedRoles } from '#harness/suite';
import { sample, simulate, simulateAll, sizedRuns, test, write, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, heal, hold, restart, timeout, wait } from '#harness/suite';
import { commandIn, fiveServers, threeServers } from './calls.ts';
import { leaderTarget } from './fuzz.ts';
import { crashAfterEachWrite, crashWhileReplacingVotes } from './last-write-scenarios.ts';
import { checkers, elect, retriedCommand, retryAtNewLeader, scripted, submitRange } from './scenarios.ts';
import { gapBetweenChosenSlots, threeOpenSlots, untilAccepted, untilExecuted, untilFollower } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('completes the slots that a crashed leader left open', async () => {
  await simulateAll({ checkers, seeds: 1, scenarios: [threeOpenSlots, gapBetweenChosenSlots] });
  // Takeovers among two to seven servers, with up to 1,100 executed slots and 130 open ones.
  await simulateAll(sizedRuns(sizes));
});

test('steps down when another server starts a higher ballot', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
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
    ],
  }));

test('gives every server the same log, even a server that was behind', () =>
  simulateAll({
    checkers,
    seeds: 1,
    scenarios: [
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
  simulate({ scenario: retryAtNewLeader, checkers, seeds: 1 }));

test('agrees on one log despite crashes, lost messages and competing leaders', async () => {
  // Random faults under a steady load of retried requests.
  await simulate({
    scenario: {
      name: 'five replicas with random faults',
      servers: 5,
      network: { loss: 0.1, duplication: 0.1, late: 0.2, lateMsMax: 300 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk'],
        episodes: 5,
        forMs: 1800,
      },
      workload: { everyMs: 60, command: (count) => ({ command: retriedCommand(count) }) },
      settleWithinMs: 5000,
      mustAnswer: true,
    },
    checkers,
    seeds: 1,
  });
  // With slow disks and frequent elections, what a handler checks before an await is soon stale.
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => ({ command: retriedCommand(count) })),
    checkers,
    seeds: 2,
  });
  // Random calls to one server, which takes over from other leaders up to three times.
  await sample(leaderTarget, 3);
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
  await simulate(changingGroups(multiPaxosSpace, { servers: 3 }, 3));
  // During a takeover, a server crashes right after one of its writes, and the chosen values must survive. The runs try
  // each write in turn.
  await crashAfterEachWrite();
  // The same, while the new leader S2, or the acceptor S3, replaces older votes for other values.
  await crashWhileReplacingVotes('S2', 'S3');
  await crashWhileReplacingVotes('S3', 'S2');
});
