// Runs the learner's detector in a PBFT cluster. Every correct replica must report an equivocator that a script
// exposes, and only valid evidence may be reported (ACCURACY). PBFT's invariants must still hold: correct replicas
// don't contradict themselves (NO-EQUIV), agree on what they prepare and execute (PREP-AGREE, BFT-AGREE), and execute
// in order and once (EXECUTION), and clients accept only correct results (BFT-RESULT).

import { pbftMessages, repeatedRoles, sample, simulate, simulateAll, test } from '#harness/suite';
import { hold, release, say, wait } from '#harness/suite';
import { detectionTarget, space } from './fuzz.ts';
import { checkers, equivocatesAgain, equivocatingPrimary, evidenceSpreads, falseEvidence } from './scenarios.ts';
import { faultyScenario, framingScenario, gossipOf, mustComplete, puppetScenario } from './scenarios.ts';
import { realEquivocation, relayedForgeries, requestX, requestY, swappedSignatures, underLoad } from './scenarios.ts';
import { untilEvidence, x, y, y2 } from './scenarios.ts';

test('accuses no replica unless one equivocates', async () => {
  await simulateAll({
    scenarios: [
      // Duplicated votes, and votes for different sequence numbers, must not count as conflicts.
      { ...underLoad, ...mustComplete, name: 'four replicas, two clients', servers: 4 },
      // Code that never accuses anyone would pass the run above.
      realEquivocation,
    ],
    checkers,
    seeds: 1,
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
    ],
    checkers,
    seeds: 1,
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
      // Catches a replica that doesn't forward the evidence it receives. The replica that found the evidence may be
      // slow, or may be Byzantine and inform only one peer.
      puppetScenario('S4', "S4 sends S2 two conflicting prepares; S2's messages reach S1, but not yet S3", [
        ...hold(['S2'], ['S3']),
        ...say('S4', ['S2'], x.prepare('S4'), y.prepare('S4')),
        untilEvidence(['S1', 'S2', 'S3'], 'S4'),
        release,
      ]),
    ],
    checkers,
    seeds: 1,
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
      // Corrupted messages under load.
      faultyScenario('S4 flips a bit in every message', { S4: { do: 'bit-flip' } }),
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
      // A Byzantine primary can prevent progress, so this scenario requires only the invariants.
      faultyScenario(
        'the primary equivocates, sending S2 conflicting messages',
        { S1: { do: 'equivocate', to: ['S2'] } },
        {},
      ),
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
      // Code that never accuses anyone would pass the runs above.
      realEquivocation,
    ],
    checkers,
    seeds: 1,
  }));
