// Runs the learner's detector in a PBFT cluster. Every correct replica must report an equivocator that a script
// exposes, and only valid evidence may be reported (ACCURACY). PBFT's invariants must still hold: correct replicas
// don't contradict themselves (NO-EQUIV), agree on what they prepare and execute (PREP-AGREE, BFT-AGREE), and execute
// in order and once (EXECUTION), and clients accept only correct results (BFT-RESULT).

import { inOrder, invoke, pbftMessages, pbftRules, putOp, repeatedRoles, replicasOf, simulate } from '#harness/suite';
import { requestOf, sample, simulateAll, test } from '#harness/suite';
import { ask, hold, release, say, wait } from '#harness/suite';
import { detectionTarget, space } from './fuzz.ts';
import { checkers, equivocatesAgain, equivocatingPrimary, evidenceSpreads, falseEvidence } from './scenarios.ts';
import { faultyScenario, framingScenario, gossipOf, mustComplete, opX, opY, puppetScenario } from './scenarios.ts';
import { realEquivocation, relayedForgeries, requestX, requestY, submitBoth } from './scenarios.ts';
import { swappedSignatures, underLoad, until, untilEvidence, x, y, y2 } from './scenarios.ts';

test('accuses no replica unless one equivocates', async () => {
  await simulateAll({
    scenarios: [
      // Duplicated and reordered votes must not count as conflicts.
      { ...underLoad, ...mustComplete, name: 'four replicas, two clients', servers: 4 },
      // A replica's votes for different sequence numbers must not count as conflicts either.
      {
        name: 'seven replicas, and three requests',
        situations: [inOrder('S2 executed all three requests', { node: 'S2', after: { lastExecuted: 3 } })],
        servers: 7,
        clients: 1,
        script: [1, 2, 3].flatMap((n) => [ask('C1', invoke(putOp('x', n))), wait(100)]),
      },
      // Code that never accuses anyone would pass the runs above.
      realEquivocation,
    ],
    checkers,
    seeds: 2,
  });
  // Replicas are paused in turn, old messages arrive again, and any 2f + 1 replicas must serve the clients.
  await simulate(repeatedRoles(space, { servers: 4 }, 2));
});

test('detects a primary that sends conflicting pre-prepares to the backups', async () => {
  await simulateAll({
    scenarios: [
      // No backup gets both pre-prepares from the primary, so the backups must show each other what they accepted.
      equivocatingPrimary({
        name: 'the primary proposes one request to S2 and S3, another to S4',
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
      }),
      equivocatingPrimary({
        name: 'the primary proposes one request to S2, another to S3 and S4',
        recipients: { x: ['S2'], y: ['S3', 'S4'] },
      }),
      equivocatingPrimary({
        name: 'the primary proposes different requests to S2 and S3, and nothing to S4',
        recipients: { x: ['S2'], y: ['S3'] },
      }),
      // The conflict must still be found if the other pre-prepare arrives late, even after the request is executed.
      equivocatingPrimary({
        name: 'the primary equivocates, and messages from S2 and S3 reach S4 late',
        before: hold(['S2', 'S3'], ['S4']),
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
        after: [wait(300), release],
      }),
      equivocatingPrimary({
        name: "the primary equivocates, and S4's messages are delayed",
        before: hold(['S4'], ['S2', 'S3']),
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
        after: [wait(300), release],
      }),
      equivocatingPrimary({
        name: "the primary equivocates, and sends S2 and S3 its commit before S4's messages arrive",
        before: hold(['S4'], ['S2', 'S3']),
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
        after: [...say('S1', ['S2', 'S3'], x.commit('S1')), wait(300), release],
      }),
      // A solution that gossips only new pre-prepares must also forward those that it first receives as gossip.
      equivocatingPrimary({
        name: 'the primary equivocates, and sends each pre-prepare as gossip first',
        before: [...say('S1', ['S2', 'S3'], gossipOf(x.prePrepare())), ...say('S1', ['S4'], gossipOf(y.prePrepare()))],
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
      }),
      // A solution that gossips each pre-prepare once must not let a forgery suppress the real one.
      equivocatingPrimary({
        name: 'the primary equivocates, and sends each pre-prepare with an invalid signature first',
        before: say('S1', ['S2', 'S3', 'S4'], ...swappedSignatures),
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
      }),
      // Detection must go on after the first sequence number, also for requests that the backups have seen before.
      puppetScenario(
        'S1',
        'the primary proposes two requests normally, then proposes both again for sequence number 3',
        [
          ...say('S1', ['S2', 'S3', 'S4'], x.prePrepare(), y2.prePrepare()),
          wait(1000),
          ...say('S1', ['S2', 'S3'], pbftMessages(requestX, { seq: 3 }).prePrepare()),
          ...say('S1', ['S4'], pbftMessages(requestY, { seq: 3 }).prePrepare()),
          untilEvidence(['S2', 'S3', 'S4'], 'S1'),
        ],
      ),
      puppetScenario('S1', 'the primary behaves correctly for sequence number 1, then equivocates for 2', [
        ...say('S1', ['S2', 'S3', 'S4'], x.prePrepare()),
        wait(1000),
        ...say('S1', ['S2', 'S3'], y2.prePrepare()),
        ...say('S1', ['S4'], pbftMessages(requestOf('C1', 2), { seq: 2 }).prePrepare()),
        untilEvidence(['S2', 'S3', 'S4'], 'S1'),
      ]),
    ],
    checkers,
    seeds: 2,
  });
  // Random splits of the backups, with up to ten replicas, later views and higher sequence numbers.
  await sample(detectionTarget, 3);
});

test('spreads evidence to all correct replicas', () =>
  simulateAll({
    scenarios: [
      // Only one replica receives the conflicting votes, so the others depend on its messages.
      evidenceSpreads({
        name: 'S4 sends S2 two conflicting prepares',
        culprit: 'S4',
        to: ['S2'],
        votes: [x.prepare('S4'), y.prepare('S4')],
      }),
      evidenceSpreads({
        name: 'S4 sends S3 two conflicting commits',
        culprit: 'S4',
        to: ['S3'],
        votes: [x.commit('S4'), x.prepare('S4'), y.commit('S4')],
      }),
      evidenceSpreads({
        name: 'the primary proposes both requests to S3, and none to the others',
        culprit: 'S1',
        to: ['S3'],
        votes: [x.prePrepare(), y.prePrepare()],
      }),
      // Catches a replica that doesn't forward the evidence it receives. The replica that found the evidence may be
      // slow, or may be Byzantine and inform only one peer.
      puppetScenario('S4', "S4 sends S2 two conflicting prepares; S2's messages reach S1, but not yet S3", [
        ...hold(['S2'], ['S3']),
        ...say('S4', ['S2'], x.prepare('S4'), y.prepare('S4')),
        untilEvidence(['S1', 'S2', 'S3'], 'S4'),
        release,
      ]),
      // Both culprits equivocate in prepares, so the check for a second report does not depend on the order of reports.
      {
        name: 'seven replicas; S6 sends S2 conflicting prepares, and later S7 does the same',
        servers: 7,
        clients: 2,
        adversaries: { S6: { do: 'puppet' }, S7: { do: 'puppet' } },
        script: [
          ...say('S6', ['S2'], x.prepare('S6'), y.prepare('S6')),
          untilEvidence(replicasOf(5), 'S6'),
          ...say('S7', ['S2'], x.prepare('S7'), y.prepare('S7')),
          until(
            replicasOf(5).map((node) => ({ node, field: 'reported.1.first.type', is: 'prepare' })),
            'S1 to S5 must report evidence against both S6 and S7',
            pbftRules.detection,
          ),
        ],
      },
    ],
    checkers,
    seeds: 2,
  }));

test('never accuses a correct replica, even if messages are forged', () =>
  simulateAll({
    scenarios: [
      // Forged votes, and real votes that do not conflict, in each kind of message that can carry a vote.
      framingScenario('S4 sends invalid evidence', ...falseEvidence),
      framingScenario(
        "S4 gossips and embeds forged ballots, and votes under other replicas' names",
        ...relayedForgeries,
      ),
      // Corrupted and replayed messages under load.
      faultyScenario('S4 flips a bit in every message', { S4: { do: 'bit-flip' } }),
      faultyScenario("S4 replays its own and other replicas' messages", { S4: { do: 'replay' } }),
      // Code that never accuses anyone would pass the runs above.
      realEquivocation,
    ],
    checkers,
    seeds: 1,
  }));

test('keeps agreement and makes progress while a replica equivocates', () =>
  simulateAll({
    scenarios: [
      // Every request must be answered although a backup equivocates.
      faultyScenario('S4 sends false messages to all replicas', { S4: { do: 'equivocate', to: ['S1', 'S2', 'S3'] } }),
      faultyScenario('S4 votes for every proposal', { S4: { do: 'double-vote' } }),
      // The next two require no detection, because the conflicting messages may never reach the same replica.
      puppetScenario(
        'S4',
        'S4 sends S2 a prepare for one request, and S3 a prepare for another',
        [...submitBoth, ...say('S4', ['S2'], x.prepare('S4')), ...say('S4', ['S3'], y.prepare('S4'))],
        mustComplete,
      ),
      puppetScenario(
        'S4',
        'S4 sends conflicting commits only to S2, whose messages are delayed',
        [
          ...submitBoth,
          ...hold(['S2'], ['S1', 'S3']),
          ...say('S4', ['S2'], x.commit('S4'), y.commit('S4')),
          wait(200),
          release,
        ],
        mustComplete,
      ),
      // A Byzantine primary can prevent progress, so this scenario requires only the invariants.
      faultyScenario(
        'the primary equivocates, sending S2 conflicting messages',
        { S1: { do: 'equivocate', to: ['S2'] } },
        {},
      ),
      // Seven replicas must tolerate two Byzantine backups at once.
      {
        name: 'seven replicas; S6 votes for every proposal, and S7 sends half of the others conflicting messages',
        servers: 7,
        clients: 1,
        adversaries: { S6: { do: 'double-vote' }, S7: { do: 'equivocate', to: ['S1', 'S2', 'S3'] } },
        script: [ask('C1', invoke(opX)), wait(100), ask('C1', invoke(opY)), wait(100)],
        ...mustComplete,
      },
      // Code that never accuses anyone would pass the runs above.
      realEquivocation,
    ],
    checkers,
    seeds: 1,
  }));

test('keeps agreement when one replica is accused and another is slow', () =>
  simulateAll({
    scenarios: [
      // With a smaller quorum after the accusation, backups could prepare different requests for sequence number 2.
      equivocatesAgain({
        name: 'the primary equivocates, and does so again while S4 is slow',
        delays: hold(['S4'], ['S2', 'S3']),
        recipients: { x: ['S2'], y: ['S3'] },
      }),
      equivocatesAgain({
        name: "the primary equivocates, and does so again while the backups can't reach each other",
        delays: hold(['S2', 'S3', 'S4'], ['S2', 'S3', 'S4']),
        recipients: { x: ['S2', 'S3'], y: ['S4'] },
      }),
      // While its peers are cut off, each backup has votes for only one request, and too few for a certificate.
      puppetScenario('S1', 'one request has more votes than the other, but no certificate', [
        ...hold(['S2', 'S3', 'S4'], ['S2', 'S3', 'S4']),
        ...say('S1', ['S2', 'S3'], x.prePrepare(), x.commit('S1')),
        ...say('S1', ['S4'], y.prePrepare(), y.commit('S1')),
        wait(100),
        release,
      ]),
      // Code that never accuses anyone would pass the runs above.
      realEquivocation,
    ],
    checkers,
    seeds: 2,
  }));
