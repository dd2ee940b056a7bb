// Runs the learner's snapshots in a Raft cluster. After every write, a snapshot on disk must cover the discarded
// entries (SNAPSHOT), and a server must persist before it replies (DUR). A follower's disk must match the leader's log
// up to its matchIndex (MATCH-SOUND). Servers must apply entries in order (APPLY-ORDER), keep equal machines and
// sessions (REPLICAS), and give a retry its original result (RESULT). The rest are Raft's safety properties.

import { changingGroups, idleRuns, inOrder, outlastingRuns, overtakenByTerm, put, repeatedRoles } from '#harness/suite';
import { simulate, simulateAll, sizedRuns, test, writesOvertaken } from '#harness/suite';
import { ask, connect, crash, hold, note, release, restart, slowDisk, timeout, wait } from '#harness/suite';
import { clientCas, initialPut, MANY_COMMANDS, requestOfClient } from './calls.ts';
import { allCheckers } from './checks.ts';
import { space } from './fuzz.ts';
import { crashBeforeLastChunk, crashesWithLongerLog } from './interrupted-install-scenarios.ts';
import { campaignInTurn, elect, expectBoundedLogs, laggingFollower, leaveS3Behind, restartAll } from './scenarios.ts';
import { s3HasTwoEntries, sendPuts, servers, simultaneousSnapshots, threeServers, until } from './scenarios.ts';
import { untilApplied, untilCompacted } from './scenarios.ts';
import { interruptedInstalls, sizes } from './sizes.ts';

test('keeps the log short and restarts from its snapshot', () =>
  simulate({
    scenario: {
      ...threeServers,
      name: 'forty commands, then all servers restart',
      script: [
        ...elect('S1', 2),
        ...sendPuts('S1', 40, 8),
        untilApplied(servers, 42),
        wait(150),
        expectBoundedLogs,
        note('all servers lose their memory'),
        ...restartAll,
        ...elect('S2', 3),
        untilApplied(servers, 43),
        ...sendPuts('S2', MANY_COMMANDS, 8, 41),
        untilApplied(servers, 43 + MANY_COMMANDS),
        wait(150),
        expectBoundedLogs,
      ],
    },
    checkers: allCheckers,
    seeds: 1,
  }));

test('uses a snapshot to update a follower that is far behind', async () => {
  // S3 must catch up from a snapshot, continue with AppendEntries, and then lead.
  await simulate({ scenario: laggingFollower, checkers: allCheckers, seeds: 1 });
  // The reply handler awaits its write, and resumes in a later term. It must not undo that term or its vote (ONE-VOTE).
  await simulate({
    scenario: {
      ...threeServers,
      name: 'S1 has a slow disk; it sees term 3 in an InstallSnapshot reply, and term 4 right afterwards',
      situations: [
        inOrder(
          'term 4 arrived while S1 wrote term 3',
          { node: 'S1', event: { kind: 'reply', from: 'S3', request: { type: 'InstallSnapshot' } } },
          { node: 'S1', event: { message: { term: 4 } }, isWriting: true },
        ),
      ],
      script: [
        ...leaveS3Behind(),
        timeout('S3', 'election'),
        wait(60),
        ...hold(['S3'], ['S1']),
        connect(['S1', 'S3']),
        wait(120),
        ...overtakenByTerm('S1', 'S2', 4),
      ],
    },
    checkers: [...allCheckers, 'ONE-VOTE'],
    seeds: 1,
  });
  // Every server must catch up, although no further command arrives.
  await simulateAll(idleRuns(space));
  // Clusters of one, two, three or five servers, with logs that differ by up to 1,100 entries, and up to 130 entries
  // between a request and its retry.
  await simulateAll(sizedRuns(sizes));
});

test('keeps acknowledged entries when a snapshot arrives late', async () => {
  // S2 has acknowledged many entries, but doesn't know that they are committed. It then receives a snapshot that covers
  // only some of them, and must keep the rest.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'a snapshot reaches S2, which has already acknowledged later entries',
      situations: [
        inOrder(
          'S2 got a snapshot after its replies had been held back',
          { what: 'held', from: 'S2', to: 'S1' },
          { node: 'S2', event: { message: { type: 'InstallSnapshot' } } },
        ),
      ],
      script: [
        ...elect('S1', 2),
        untilApplied(servers, 2),
        note('S2 gets many entries; what it answers is held back'),
        connect(['S1', 'S2']),
        ...hold(['S2'], ['S1']),
        ...sendPuts('S1', 2 * MANY_COMMANDS, 1),
        // Long enough for a heartbeat to deliver all entries.
        wait(70),
        note('S3 gets them too, and S1 commits them. Its machine is slow: it applies a few, and takes a snapshot'),
        connect(['S1', 'S3']),
        { do: 'slow-machine', node: 'S1', byMs: 5 },
        untilCompacted('S1', 3),
        note('S1 has not heard from S2, so it sends the snapshot there'),
        connect(['S1', 'S2']),
        wait(120),
        note('now S1 hears what S2 had confirmed'),
        release,
        wait(60),
        note('all hear each other again'),
        connect(servers),
        untilApplied(servers, 2 + 2 * MANY_COMMANDS),
      ],
    },
    checkers: allCheckers,
    seeds: 1,
  });
  // A copy of the snapshot must not roll back the entries that were applied after it.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'duplicates of a snapshot arrive late',
      situations: [
        inOrder(
          'S3 got a snapshot after it had applied later entries',
          { node: 'S3', after: { lastApplied: 3 + MANY_COMMANDS } },
          { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
        ),
      ],
      network: { duplication: 0.6, late: 0.5 },
      script: [
        ...leaveS3Behind(),
        connect(servers),
        untilApplied(servers, 2 + MANY_COMMANDS),
        ...sendPuts('S1', 8, 25, MANY_COMMANDS + 1),
        untilApplied(servers, 10 + MANY_COMMANDS),
        wait(600),
      ],
    },
    checkers: allCheckers,
    seeds: 2,
  });
  // A deposed leader gets a second snapshot during its write for the first, and must end up with the newer one.
  await simulateAll({
    scenarios: [simultaneousSnapshots('oldest'), simultaneousSnapshots('newest')],
    checkers: [...allCheckers, 'ES'],
    seeds: 1,
  });
  // Catches code that awaits the write of its own snapshot, and then uses that snapshot although a newer one was
  // installed during the write. lastDiscardedIndex must never decrease (CUT-MONO).
  await simulate({
    scenario: {
      ...threeServers,
      name: "the leader's snapshot reaches S3 while S3 is writing its own, older snapshot",
      situations: [
        inOrder("the snapshot arrived during S3's write", {
          node: 'S3',
          event: { message: { type: 'InstallSnapshot' } },
          isWriting: true,
        }),
      ],
      script: [
        ...elect('S1', 2),
        untilApplied(servers, 2),
        note('S3 hears that many entries are committed, but its machine is stuck at the first of them'),
        { do: 'slow-machine', node: 'S3', byMs: 1500 },
        ...sendPuts('S1', MANY_COMMANDS, 8),
        until(
          [{ node: 'S3', field: 'commitIndex', is: 2 + MANY_COMMANDS }],
          'S3 must learn which entries are committed, even while its state machine is busy',
        ),
        note('S1 and S2 go on without S3; the snapshot that S1 sends to it is held back'),
        connect(['S1', 'S2']),
        ...sendPuts('S1', MANY_COMMANDS + 4, 8, MANY_COMMANDS + 1),
        untilCompacted('S1', 3 + MANY_COMMANDS),
        wait(20),
        ...hold(['S1'], ['S3']),
        connect(servers),
        wait(120),
        note('the machine of S3 catches up, and its disk is slow'),
        slowDisk('S3', 100),
        { do: 'slow-machine', node: 'S3', byMs: 0 },
        until(
          [{ node: 'S3', field: 'lastApplied', is: 2 + MANY_COMMANDS }],
          'S3 must apply the committed entries once its state machine is fast again',
        ),
        wait(20),
        release,
        wait(300),
        slowDisk('S3', 0),
        untilApplied(servers, 6 + 2 * MANY_COMMANDS),
        note('S3 has to take snapshots of its own again'),
        ...sendPuts('S1', MANY_COMMANDS, 8, 2 * MANY_COMMANDS + 5),
        untilApplied(servers, 6 + 3 * MANY_COMMANDS),
        wait(150),
        expectBoundedLogs,
      ],
    },
    checkers: [...allCheckers, 'CUT-MONO'],
    seeds: 1,
  });
});

test('never persists a compacted log without its snapshot', async () => {
  // A follower that has lost the earlier chunks must reject the last one, and the leader must notice that.
  await simulate({ scenario: crashBeforeLastChunk, checkers: allCheckers, seeds: 1 });
  // A follower with a matching, longer, short or conflicting log crashes after each of the first three writes that
  // change its log or snapshot.
  await simulateAll(sizedRuns(interruptedInstalls));
  // The same for a follower whose log goes on beyond the snapshot, and which restarts in isolation.
  // LM would fail at the restart itself, before a solution has had time to repair its log.
  await simulateAll({ scenarios: crashesWithLongerLog, checkers: allCheckers.filter((id) => id !== 'LM'), seeds: 1 });
});

test('takes consistent snapshots while entries are being applied', async () => {
  // State machines keep applying during slow writes. Then every server must recover from its disk.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'slow disks while commands stream in, then all servers restart',
      situations: [inOrder('a server crashed during a write', { kind: 'crash', isWriting: true })],
      machine: { workMsMin: 1, workMsMax: 4 },
      script: [
        ...elect('S1', 2),
        ...sendPuts('S1', 4, 10),
        ...servers.map((node) => slowDisk(node, 25)),
        ...sendPuts('S1', 30, 9, 5),
        ...restartAll,
        ...servers.map((node) => slowDisk(node, 0)),
        wait(5),
        ...campaignInTurn,
        wait(300),
      ],
      settleWithinMs: 3000,
    },
    checkers: allCheckers,
    seeds: 1,
  });
});

test('does not execute a retried request again after a snapshot', async () => {
  // S3 catches up from a snapshot, and must answer a retry with the original result (ANSWER). So many commands
  // follow the request that every solution has discarded its entry.
  await simulate({
    scenario: {
      ...threeServers,
      name: 'S3 catches up from a snapshot, and then a client retries its last request there',
      situations: [
        inOrder(
          'S3 got a snapshot before the retry',
          { node: 'S3', event: { message: { type: 'InstallSnapshot' } } },
          { node: 'S3', event: { kind: 'client' } },
        ),
      ],
      script: [
        ...elect('S1', 2),
        s3HasTwoEntries,
        connect(['S1', 'S2']),
        ask('S1', initialPut),
        ...[1, 2].flatMap((seq) => [wait(8), ask('S1', clientCas(seq))]),
        ...sendPuts('S1', MANY_COMMANDS, 8),
        untilCompacted('S1', 5),
        connect(servers),
        untilApplied(servers, 5 + MANY_COMMANDS),
        crash('S1'),
        ...elect('S3', 3),
        note('the client has not heard of its last two requests, and repeats them'),
        ask('S3', clientCas(2)),
        wait(30),
        ask('S3', clientCas(1)),
        wait(30),
        ask('S3', clientCas(3)),
        wait(300),
        note('everybody who is left restarts, and it repeats the last one'),
        crash('S3'),
        crash('S2'),
        restart('S2'),
        restart('S3'),
        ...elect('S2', 4),
        ask('S2', clientCas(3)),
        wait(300),
      ],
    },
    checkers: [...allCheckers, 'ANSWER'],
    seeds: 1,
  });
  // Random faults under a steady load of requests and retries.
  await simulate({
    scenario: {
      name: 'five servers with lost, duplicated and late messages, crashes, partitions, slow disks and slow state machines',
      servers: 5,
      network: { loss: 0.05, duplication: 0.1, late: 0.05 },
      machine: { workMsMin: 0, workMsMax: 3 },
      faults: {
        kinds: ['crash', 'crash', 'pause', 'split', 'isolate', 'one-way', 'bridge', 'slow-disk', 'slow-machine'],
        episodes: 4,
        forMs: 1600,
      },
      workload: { everyMs: 40, command: requestOfClient },
      settleWithinMs: 10_000,
      mustAnswer: true,
    },
    checkers: [...allCheckers, 'ANSWER'],
    seeds: 1,
  });
  // Writes are slow and elections frequent. A server may lead only a term that it has won (ROLES), must not lower a
  // matchIndex in that term (MATCH-MONO), and may vote only once per term (ONE-VOTE).
  await simulateAll({
    scenarios: writesOvertaken('election', (count) => put(`key ${count}`)),
    checkers: ['ROLES', 'MATCH-MONO', 'ONE-VOTE', ...allCheckers],
    seeds: 5,
  });
  // A write, a message, a timer or the execution of a command is delayed until a later term.
  await simulateAll(outlastingRuns(space));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(space, { servers: 3 }, 16));
  await simulate(repeatedRoles(space, { servers: 5 }, 14));
  // Small groups take turns, and are interrupted by restarts and old messages.
  await simulate(changingGroups(space, { servers: 3 }, 3));
});
