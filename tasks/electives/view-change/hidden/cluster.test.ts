// Runs the learner's view change in a PBFT cluster with faulty replicas. `viewChangeInvariants` demands that no correct
// replica equivocates (NO-EQUIV), that a committed request keeps its number (COMMIT-KEPT), that correct replicas
// execute the same requests (BFT-AGREE), and that clients accept only their results (BFT-RESULT).

import { inOrder, outlastingRuns, pbftMessages, repeatedRoles, simulate, simulateAll } from '#harness/suite';
import { simulationOf, sizedRuns, test, viewChangeInvariants, viewChangeRules, viewChangeSpace } from '#harness/suite';
import { connect, expect, heal, note, say, wait } from '#harness/suite';
import { A, B, four } from './calls.ts';
import { mustComplete, untilExecuted, viewTimeouts, withTwoRequests } from './scenarios.ts';
import { sizes } from './sizes.ts';

const silent = { do: 'silent' } as const;

test('replaces faulty primaries, even two in a row', () =>
  simulateAll({
    checkers: viewChangeInvariants,
    seeds: 1,
    scenarios: [
      // The simplest view change.
      { name: 'the primary is silent', servers: 4, clients: 1, adversaries: { S1: silent }, ...mustComplete },
      // View 1 never starts, so the timer must also run during a view change.
      {
        name: 'the primaries of views 0 and 1 are silent',
        servers: 7,
        clients: 1,
        adversaries: { S1: silent, S2: silent },
        ...mustComplete,
      },
      // No view lasts long enough until the timeout has grown.
      {
        name: 'the primary is silent, and messages take longer than the timeout',
        servers: 4,
        clients: 1,
        adversaries: { S1: silent },
        network: { delayMsMin: 300, delayMsMax: 350 },
        ...mustComplete,
      },
    ],
  }));

test('carries committed requests into the new view', () =>
  simulateAll({
    checkers: viewChangeInvariants,
    seeds: 1,
    scenarios: [
      // The new primary S2 never saw the pre-prepare, and must learn of it from the others' certificates.
      withTwoRequests(
        'the faulty primary lets only S4 commit a request, and omits that request from its VIEW-CHANGE',
        'S1',
        [
          ...say('S1', ['S3', 'S4'], pbftMessages(B).prePrepare()),
          ...say('S1', ['S4'], pbftMessages(B).commit('S1')),
          untilExecuted('S4', 1),
          ...say('S1', ['S2'], four.viewChange('S1', 1)),
          ...viewTimeouts('S4'),
          untilExecuted('S2', 2),
        ],
      ),
      // View 2 gets two certificates for number 1, and must choose the one from view 1, whose request was committed.
      withTwoRequests('the faulty replica supports different requests for one sequence number in views 0 and 1', 'S1', [
        note("C2's request prepares at S3 alone"),
        { do: 'cut', links: [['S3', 'S4']] },
        ...say('S1', ['S3', 'S4'], pbftMessages(B).prePrepare()),
        wait(30),
        connect(['S1', 'S2', 'S4']),
        note("view 1 starts without S3, and commits C1's request"),
        ...say('S1', ['S2', 'S4'], four.viewChange('S1', 1)),
        ...viewTimeouts('S4'),
        wait(40),
        ...say(
          'S1',
          ['S2', 'S4'],
          pbftMessages(A, { view: 1 }).prepare('S1'),
          pbftMessages(A, { view: 1 }).commit('S1'),
        ),
        untilExecuted('S4', 1),
        wait(20),
        heal,
        ...viewTimeouts('S2', 'S4'),
        untilExecuted('S3', 2),
      ]),
    ],
  }));

test('does not let one faulty replica force or forge a view change', () => {
  const others = ['S1', 'S3', 'S4'];
  const viewChangeOfS2 = four.viewChange('S2', 1);
  return simulateAll({
    checkers: viewChangeInvariants,
    seeds: 1,
    scenarios: [
      // The NEW-VIEW has three copies of S2's own VIEW-CHANGE. A backup that accepts it would give number 1 to B.
      {
        ...withTwoRequests('S2 invents a NEW-VIEW that swaps two requests', 'S2', [
          ...say(
            'S2',
            others,
            four.newView(1, [viewChangeOfS2, viewChangeOfS2, viewChangeOfS2]),
            four.prePrepare(1, 1, B),
          ),
          wait(50),
        ]),
        situations: [
          inOrder("S3 had executed both requests before S2's messages arrived", {
            node: 'S3',
            event: { from: 'S2', kind: 'message' },
            before: { lastExecuted: 2 },
          }),
        ],
      },
      // However many VIEW-CHANGEs one replica sends, it counts once.
      withTwoRequests('S2 demands one view change after another', 'S2', [
        ...say('S2', others, viewChangeOfS2, viewChangeOfS2, four.viewChange('S2', 2), four.viewChange('S2', 5)),
        wait(50),
        expect(
          others.map((node) => ({ node, field: 'view', is: 0 })),
          'S1, S3 and S4 must stay in view 0, because only one replica asks for a view change',
          viewChangeRules.leaving,
        ),
      ]),
      // S1 and S4 are f + 1 replicas that have left view 0, but only S1 asks for view 4, in which it would lead again.
      withTwoRequests('S1 proposes nothing, and demands the next view in which it is the primary', 'S1', [
        ...say('S1', ['S2', 'S3', 'S4'], four.viewChange('S1', 4)),
        ...viewTimeouts('S4'),
        untilExecuted('S2', 2),
      ]),
    ],
  });
});

test('keeps agreement despite random delays and Byzantine replicas', async () => {
  // The first primary is Byzantine, replicas pause, and some messages arrive very late.
  await simulate({
    ...simulationOf(viewChangeSpace, {
      servers: 4,
      faults: ['pause'],
      levels: ['very late messages', 'lying primaries'],
      variant: 1,
    }),
    seeds: 2,
  });
  // A message or a timer is delayed until a later view.
  await simulateAll(outlastingRuns(viewChangeSpace, { servers: 4 }));
  // The primary is paused in several views, and 2f + 1 replicas must serve the clients without the others.
  await simulate(repeatedRoles(viewChangeSpace, { servers: 4 }, 3));
  // Four and seven replicas, of which one lags by up to 130 views, with up to four clients that never retry.
  await simulateAll(sizedRuns(sizes));
});
