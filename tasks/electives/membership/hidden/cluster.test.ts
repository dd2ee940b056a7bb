// Runs the learner's membership changes in a Raft cluster whose other parts are the references. `membershipInvariants`
// has the lesson's rules and Raft's safety properties. Among those, a committed entry must be in the log of every later
// leader (LC), and no two servers may apply different entries at one index (SMS).

import { addServer, foundedBy, idleRuns, inOrder, membershipInvariants, membershipRules } from '#harness/suite';
import { membershipSpace, outlastingRuns, put, removeServer, repeatedRoles, sample } from '#harness/suite';
import { simulate, simulateAll, simulationOf, sizedRuns, test } from '#harness/suite';
import { ask, connect, crash, expect, heal, note, restart, timeout, wait } from '#harness/suite';
import { ids } from './calls.ts';
import { anyChanges } from './fuzz.ts';
import { ledByS1, puts, untilCommitted, untilConfiguration, untilSteppedDown, waitAndElect } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('grows a one-server cluster and removes the original server', () =>
  simulateAll({
    checkers: membershipInvariants,
    seeds: 1,
    scenarios: [
      // S2 catches up from the log, and S3 from a snapshot. In the end, the two must commit without the founder.
      {
        ...ledByS1('S1 adds S2 and S3, then removes itself', foundedBy(1, 2), [
          ask('S1', addServer('S2')),
          untilCommitted('S1', 2),
          ...puts('S1', 6),
          untilCommitted('S1', 8),
          note('S3 needs the snapshot'),
          ask('S1', addServer('S3')),
          untilCommitted('S1', 9),
          ask('S1', removeServer('S1')),
          untilSteppedDown('S1'),
          crash('S1'),
          ...waitAndElect('S3'),
          untilCommitted('S3', 11),
          untilConfiguration(ids(2, 3), ids(2, 3)),
        ]),
        situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
      },
      // If S4 became a member before it had caught up, S1 and S2 would no longer be a majority.
      ledByS1('S3 has failed, and the server to be added is unreachable', foundedBy(3, 1), [
        connect(ids(1, 2)),
        ask('S1', addServer('S4')),
        ask('S1', put('x')),
        untilCommitted('S1', 2),
        wait(2200),
        note('S4 becomes reachable, and the administrator tries again'),
        connect(ids(1, 2, 4)),
        ask('S1', addServer('S4')),
        untilCommitted('S1', 3),
        ask('S1', removeServer('S3')),
        untilCommitted('S1', 4),
      ]),
      // S2 can't win without the entry, so S1 must campaign although it is no longer a member.
      {
        ...ledByS1('S1 removes itself from a two-server cluster, and restarts before S2 has the entry', foundedBy(2), [
          connect(ids(1)),
          ask('S1', removeServer('S1')),
          wait(30),
          crash('S1'),
          restart('S1'),
          heal,
          ...waitAndElect('S1'),
          untilSteppedDown('S1'),
          ...waitAndElect('S2'),
        ]),
        situations: [
          inOrder(
            'S1 crashed in the new configuration',
            { node: 'S1', after: { configuration: { servers: { length: 1 } } } },
            { node: 'S1', kind: 'crash' },
          ),
        ],
      },
    ],
  }));

test('keeps the right configuration after truncation, snapshots and restarts', () =>
  simulateAll({
    checkers: membershipInvariants,
    seeds: 1,
    scenarios: [
      // S1 must return to the earlier configuration when its uncommitted entry is deleted.
      ledByS1('a new leader overwrites a configuration', foundedBy(3), [
        connect(ids(1), ids(2, 3)),
        ask('S1', removeServer('S3')),
        untilConfiguration(ids(1), ids(1, 2)),
        ...waitAndElect('S2'),
        untilCommitted('S2', 2),
        heal,
        untilConfiguration(ids(1), ids(1, 2, 3)),
      ]),
      // The entry is discarded, so the configuration must come from the snapshot.
      {
        ...ledByS1('a change reaches S3 only in a snapshot, then all restart', foundedBy(4), [
          crash('S3'),
          ask('S1', removeServer('S4')),
          ...puts('S1', 10),
          untilCommitted('S1', 12),
          restart('S3'),
          untilCommitted('S3', 12),
          wait(20),
          ...ids(1, 2, 3).flatMap((node) => [crash(node), restart(node)]),
          untilConfiguration(ids(1, 2, 3), ids(1, 2, 3)),
        ]),
        situations: [inOrder('S3 got a snapshot', { node: 'S3', event: { message: { type: 'InstallSnapshot' } } })],
      },
    ],
  }));

test('denies votes to a removed server, but votes for a new member', () =>
  simulateAll({
    checkers: membershipInvariants,
    seeds: 1,
    scenarios: [
      // S4 gets no heartbeats and starts elections, which must not depose the leader.
      {
        ...ledByS1('S4 never learns that it was removed', foundedBy(4), [
          connect(ids(1, 2, 3)),
          ask('S1', removeServer('S4')),
          untilCommitted('S1', 2),
          wait(60),
          heal,
          { do: 'free-timers' },
          wait(700),
          expect(
            [{ node: 'S1', field: 'currentTerm', is: 1 }],
            'S1 must stay in term 1, even if the removed server S4 requests votes',
            membershipRules.disruption,
          ),
        ]),
        situations: [
          inOrder('S4 requested a vote', { node: 'S2', event: { from: 'S4', message: { type: 'RequestVote' } } }),
        ],
      },
      // Voters that refuse every non-member would leave this cluster without a leader.
      ledByS1("only the new member S4 can win, and the voters don't know that it is a member", foundedBy(3, 1), [
        connect(ids(1, 4), ids(2, 3)),
        ask('S1', addServer('S4')),
        untilConfiguration(ids(4), ids(1, 2, 3, 4)),
        crash('S1'),
        heal,
        ...waitAndElect('S4'),
        untilCommitted('S4', 3),
      ]),
    ],
  }));

test('loses no committed entry when two leaders start different changes', async () => {
  // If S2 may start its change before it commits in its own term, {S2 S4} and {S1 S3} are both majorities.
  await simulate({
    // Check only for lost entries, so that a failing run continues until it shows the bug's consequence.
    checkers: ['LC', 'SMS'],
    seeds: 2,
    scenario: {
      ...ledByS1('the bug published in 2015: S1 and S2 try to remove each other', foundedBy(4), [
        connect(ids(1), ids(2, 3, 4)),
        ask('S1', removeServer('S2')),
        wait(20),
        crash('S1'),
        restart('S1'),
        ...waitAndElect('S2'),
        note("S2 reaches only S4, so it can't commit its no-op on three of four"),
        connect(ids(1, 3), ids(2, 4)),
        ask('S2', removeServer('S1')),
        wait(200),
        timeout('S1', 'election'),
        ...waitAndElect('S1'),
      ]),
      disk: { writeMsMin: 2, writeMsMax: 2 },
    },
  });
  // Code that rejects every change loses no entry either.
  await simulate({
    checkers: membershipInvariants,
    seeds: 1,
    scenario: ledByS1('S1 removes S3 without a rival', foundedBy(3), [
      ask('S1', removeServer('S3')),
      untilCommitted('S1', 2),
    ]),
  });
});

test('stays correct under random membership changes and faults', async () => {
  // Changes and commands on four servers, which crash, restart and are cut off.
  await simulate({
    ...simulationOf(membershipSpace, { servers: 4, faults: ['crash', 'reboot', 'isolate'] }),
    seeds: 2,
  });
  // Every member must learn of the last commit, although no further command arrives.
  await simulateAll(idleRuns(membershipSpace, { servers: 4 }));
  // Random series of changes at one leader, with catch-ups, rejected requests and lost leadership.
  await sample(anyChanges, 12);
  // A write, a message or a timer is delayed until a later term.
  await simulateAll(outlastingRuns(membershipSpace, { servers: 4 }));
  // The same servers have the same roles in several terms, and bare majorities must make progress.
  await simulate(repeatedRoles(membershipSpace, { servers: 4 }, 6));
  // Each kind of change in clusters of one to seven members, after up to 130 entries, also with a minority down.
  await simulateAll(sizedRuns(sizes));
});
