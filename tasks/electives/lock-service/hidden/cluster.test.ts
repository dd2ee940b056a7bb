// Runs the lock service on the reference's Raft, with clients that increment a counter on the storage server. Results
// must follow from the log (LOCK-RESULTS), no lease may end early (FULL-LEASE), the storage server must reject outdated
// tokens (FENCING), and no increment may be lost (NO-LOST-UPDATE). `lockInvariants` lists these four.

import { inOrder, lockInvariants, lockSpace, repeatedRoles, simulate } from '#harness/suite';
import { simulateAll, simulationOf, sizedRuns, test } from '#harness/suite';
import { crash, hold, note, release, restart, wait } from '#harness/suite';
import type { ScriptStep } from '#harness/suite';
import { ledByS1, startIncrement, untilPhase } from './scenarios.ts';
import { sizes } from './sizes.ts';

test('loses no update when a lock holder pauses', () => {
  // C1 has read the counter when it is paused. C2 gets the lock once the lease has expired.
  const pauseHolder: ScriptStep[] = [
    startIncrement('C1'),
    untilPhase('C1', 'renew'),
    { do: 'pause', node: 'C1' },
    note('C1 is paused until its lease has expired'),
    startIncrement('C2'),
  ];
  const resumeHolder: ScriptStep[] = [{ do: 'resume', node: 'C1' }, untilPhase('C1', 'idle')];
  return simulateAll({
    // Check only for lost updates, so that a failing run continues until it shows the bug's consequence.
    checkers: ['NO-LOST-UPDATE'],
    seeds: 1,
    scenarios: [
      // The storage server has the new token from C2's write.
      ledByS1('C1 writes after C2 has finished', [...pauseHolder, untilPhase('C2', 'idle'), ...resumeHolder]),
      // It has the new token only from C2's read.
      ledByS1("C1 writes between C2's read and write", [...pauseHolder, untilPhase('C2', 'renew'), ...resumeHolder]),
      // The token of that read must also be on its disk.
      ledByS1('the storage server restarts before C1 writes', [
        ...pauseHolder,
        untilPhase('C2', 'renew'),
        crash('S4'),
        restart('S4'),
        ...resumeHolder,
      ]),
    ],
  });
});

test('handles lost replies, crashed lock holders and leader changes', () =>
  simulateAll({
    checkers: lockInvariants,
    seeds: 1,
    scenarios: [
      // The retry must get the original grant, and C1 must finish although it hears of that grant 600 ms late.
      {
        ...ledByS1('C1 retries its acquire, and renews too late', [
          ...hold(['S1'], ['C1']),
          startIncrement('C1'),
          wait(600),
          release,
          untilPhase('C1', 'idle'),
        ]),
        situations: [
          inOrder(
            'S1 got a retry while its reply was held back',
            { what: 'held', from: 'S1', to: 'C1' },
            { node: 'S1', event: { from: 'C1', kind: 'message' } },
            { what: 'held', from: 'S1', to: 'C1' },
          ),
        ],
      },
      // The next leader must expire a lease that began under its predecessor.
      ledByS1('the holder and the leader crash', [
        startIncrement('C1'),
        untilPhase('C1', 'read'),
        crash('C1'),
        crash('S1'),
        startIncrement('C2'),
        untilPhase('C2', 'idle'),
      ]),
    ],
  }));

test('keeps the lock service correct under random faults', async () => {
  // Three replicas, with pauses, restarts, retried requests and very late messages.
  // Catches a storage server that accepts a paused holder's outdated token (LS-UNFENCED).
  await simulate({
    ...simulationOf(lockSpace, { servers: 4, faults: ['pause', 'reboot', 'retry'], levels: ['very late messages'] }),
    seeds: 3,
  });
  // The same replicas lead several terms, and clients must finish with a bare majority of them.
  await simulate(repeatedRoles(lockSpace, { servers: 4 }, 4));
  // A retry after up to 1,100 other requests, and up to 130 leases that must end although no client sends anything.
  await simulateAll(sizedRuns(sizes));
});
