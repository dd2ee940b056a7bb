// Random calls and clusters. `grade fuzz` draws from `targets`, and the graded tests take a fixed sample.

import { attributeToCall, canonicalText, drawList, inSteps, pbftMessages, pbftRules } from '#harness/suite';
import { pbftSpace, plainProblem, primaryOf, property, replicasOf, requestOf } from '#harness/suite';
import { say, shuffled, signedBy, simulate, swarm, wait, wrong } from '#harness/suite';
import type { Call, CallOutcome, CheckResult, ConfigurationSpace, FuzzTarget, Random, Row } from '#harness/suite';
import type { Candidate, EvidenceState, NodeId } from '#tasks/task-18-equivocation';
import { deliver, reordered, type Ballot } from './calls.ts';
import { checkEvidence, checkGeneratedReport, conflictsIn, culpritsIn, keyOf } from './checks.ts';
import { checkers, until } from './scenarios.ts';

type Replica = ReturnType<typeof drawReplica>;

const requests = [requestOf('C1', 1), requestOf('C2', 1), requestOf('C1', 2)] as const;
const kinds = ['prepare', 'commit', 'prePrepare'] as const;

function drawReplica(random: Random) {
  const f = random.pick([1, 1, 2, 3, 4]);
  const servers = replicasOf(3 * f + 1);
  const [self = 'S1', ...peers] = shuffled(servers, random);
  const low = random.pick([0, 0, 8, 98, 250]);
  const state = {
    view: random.pick([0, 0, 1, 11]),
    low,
    high: low + 100,
    lastExecuted: low + random.pick([0, 0, 2, 90]),
  };
  return { f, peers, byzantineIds: peers.slice(0, f), node: { self, servers, state } };
}

/**
 * Draws a view and a sequence number. It avoids future views and numbers outside the watermarks, because a solution may
 * ignore those to limit how much a Byzantine replica can make it store.
 */
function drawSlot(random: Random, { node: { state } }: Replica): Pick<Ballot, 'view' | 'seq'> {
  const view = Math.min(state.view, random.pick([11, 11, 1, 0]));
  return { view, seq: state.low + random.pick([1, 2, 11, 100, random.between(1, 100)]) };
}

/**
 * Draws two ballots that conflict, or that only resemble a conflict. Only Byzantine replicas sign two digests for the
 * same view and sequence number.
 */
function drawPair(random: Random, replica: Replica): readonly [Ballot, Ballot] {
  const [slot, kind] = [drawSlot(random, replica), random.pick(kinds)];
  const [byzantineId, peer] = [random.pick(replica.byzantineIds), random.pick(replica.peers)];
  const [original, rival] = [pbftMessages(requests[0], slot), pbftMessages(random.pick(requests.slice(1)), slot)];
  const [byzantineBallot, peerBallot] = [original[kind](byzantineId), original[kind](peer)];
  return random.pick<() => readonly [Ballot, Ballot]>([
    () => [byzantineBallot, rival[kind](byzantineId)],
    () => [byzantineBallot, signedBy(byzantineId, rival[kind](peer))],
    () => [
      byzantineBallot,
      signedBy(byzantineId, {
        ...byzantineBallot,
        digest: random.pick([rival.digest, '', `${byzantineBallot.digest.slice(0, -1)}x`]),
      }),
    ],
    () => [byzantineBallot, signedBy(byzantineId, { ...rival[kind](peer), digest: byzantineBallot.digest })],
    () => [byzantineBallot, rival[random.pick(kinds)](byzantineId)],
    () => [byzantineBallot, pbftMessages(requests[1], drawSlot(random, replica))[kind](byzantineId)],
    () => [peerBallot, reordered(peerBallot)],
    () => [peerBallot, signedBy(byzantineId, rival[kind](peer))],
    () => [peerBallot, { ...peerBallot, digest: rival.digest }],
    () => [peerBallot, { ...peerBallot, signature: rival[kind](byzantineId).signature }],
  ])();
}

function drawBallots(random: Random, replica: Replica, pairsMax: number): readonly Ballot[] {
  const morePairs = drawList(random, random.pick([3, 10, pairsMax]), () => drawPair(random, replica));
  return shuffled([...drawPair(random, replica), ...morePairs.flat()], random);
}

function drawObserveRow(random: Random): Row<EvidenceState> {
  const replica = drawReplica(random);
  const received = drawBallots(random, replica, 90);
  const conflicts = conflictsIn(received);
  const checkCall = ({ result }: CallOutcome<EvidenceState>, i: number): CheckResult => {
    const ballot = received[i] as Ballot;
    const conflictAt = conflicts.get(keyOf(ballot)) ?? Infinity;
    if (i !== conflictAt && (result ?? null) === null) return undefined;
    if (i < conflictAt) return plainProblem(`it returned ${canonicalText(result)}; expected null`, wrong.result());
    return (
      checkEvidence(result, ballot.signer) &&
      plainProblem(`it returned ${canonicalText(result)}; expected the conflicting ${keyOf(ballot)}`, wrong.result())
    );
  };
  return {
    ...replica.node,
    name: 'generated votes',
    ...inSteps<EvidenceState>(
      received.map((ballot, i) => ({
        calls: [{ call: 'observe', with: ballot }],
        check: (outcome) => checkCall(outcome, i),
      })),
    ),
    because:
      'Two validly signed votes are evidence if they have the same signer, kind, view and sequence number, but different digests.',
  };
}

function drawVerifyRow(random: Random): Row<EvidenceState> {
  const replica = drawReplica(random);
  const pair = shuffled(drawPair(random, replica), random);
  return {
    ...replica.node,
    name: 'a generated pair of votes',
    state: {},
    calls: [{ call: 'verifyEvidence', with: { first: pair[0], second: pair[1] }, stateless: true }],
    returns: conflictsIn(pair).size > 0,
    because:
      'Evidence is two validly signed votes with the same signer, kind, view and sequence number, but different digests. Nothing else is required.',
  };
}

const deliverAndReport = (message: unknown): readonly Call[] => [deliver(message), { call: 'report' }];

/**
 * Builds a row that delivers random ballots, some directly and some relayed. Only conflicts between direct ballots must
 * be reported, because a design may ignore the relay formats that it doesn't use.
 */
function drawReportRow(random: Random, relayedMax = 3): Row<EvidenceState> {
  const replica = drawReplica(random);
  const direct = drawBallots(random, replica, 20);
  const relayed = drawList(random, relayedMax, () => {
    const [first, second] = drawPair(random, replica);
    const byzantineId = random.pick(replica.byzantineIds);
    const carrier = signedBy(byzantineId, {
      ...pbftMessages(requests[0], first).prepare(byzantineId),
      embeds: [first, second],
    });
    return random.pick([
      { type: 'evidence', evidence: { first, second } },
      { type: 'gossip', ballots: [first, second] },
      carrier,
      requests[0],
    ]);
  });
  return {
    ...replica.node,
    name: 'generated messages',
    calls: shuffled([...direct, ...relayed], random).flatMap(deliverAndReport),
    check: (outcomes) => checkGeneratedReport(culpritsIn(direct), replica.byzantineIds, outcomes),
    because: 'A replica stores, reports and forwards evidence against every equivocator, and accuses no other replica.',
  };
}

/**
 * Draws a candidate whose number of votes is close to the quorum. The verdict is the same whether or not a solution
 * counts the votes of the `accused` replicas.
 */
function drawCandidate(
  random: Random,
  { f, node }: Replica,
  accused: readonly NodeId[],
  target: Pick<Candidate, 'phase' | 'seq'>,
) {
  const slot = { view: node.state.view, seq: target.seq };
  const [original, rival] = [pbftMessages(requests[0], slot), pbftMessages(requests[1], slot)];
  const primary = primaryOf(slot.view, node.servers.length);
  const order = [
    ...new Set([...(target.phase === 'prepared' ? [primary] : []), node.self, ...shuffled(node.servers, random)]),
  ];
  const isCertified = random.chance(0.5);
  const lastQuorumMember = order.filter((id) => !accused.includes(id))[2 * f] as NodeId;
  const supporters = order.slice(0, isCertified ? order.indexOf(lastQuorumMember) + random.between(1, 2) : 2 * f);
  const dissenters = order.filter(
    (id) => id !== primary && (accused.includes(id) || !supporters.includes(id)) && random.chance(0.5),
  );
  const kindOf = (id: NodeId): (typeof kinds)[number] =>
    target.phase === 'committed' ? 'commit' : id === primary ? 'prePrepare' : 'prepare';
  const [first, ...rest] = [
    ...supporters.map((id) => original[kindOf(id)](id)),
    ...dissenters.map((id) => rival[kindOf(id)](id)),
  ];
  const votes = target.phase === 'prepared' ? [first, ...shuffled(rest, random)] : shuffled([first, ...rest], random);
  return { isCertified, support: supporters.length, candidate: { ...target, ...slot, digest: original.digest, votes } };
}

function drawCertificateRow(random: Random): Row<EvidenceState> {
  const replica = drawReplica(random);
  const { view, lastExecuted } = replica.node.state;
  const accused = replica.byzantineIds.slice(0, random.between(0, replica.f));
  const conflictingCommits = accused.flatMap((id) =>
    requests.slice(1).map((request) => pbftMessages(request, { view, seq: lastExecuted + 3 }).commit(id)),
  );
  const cases = [lastExecuted + 1, lastExecuted + 2].flatMap((seq) => {
    const prepared = drawCandidate(random, replica, accused, { phase: 'prepared', seq });
    return prepared.isCertified
      ? [prepared, drawCandidate(random, replica, accused, { phase: 'committed', seq })]
      : [prepared];
  });
  const config = { n: 3 * replica.f + 1, f: replica.f, quorum: 2 * replica.f + 1 };
  return {
    ...replica.node,
    name: `generated votes of ${config.n} replicas`,
    calls: [
      ...conflictingCommits.map(deliver),
      ...cases.map(({ candidate }) => ({ call: 'isCertified', with: candidate })),
    ],
    leaves: { config },
    check: (outcomes) => {
      const incorrect = cases.find(
        ({ isCertified }, i) => outcomes[conflictingCommits.length + i]?.result !== isCertified,
      );
      return (
        incorrect &&
        plainProblem(
          `it did not return ${incorrect.isCertified} for phase "${incorrect.candidate.phase}" of number ${incorrect.candidate.seq}, with ${incorrect.support} votes for the digest`,
          attributeToCall(conflictingCommits.length + cases.indexOf(incorrect), wrong.result()),
        )
      );
    },
    because: `A certificate requires votes for one digest from ${config.quorum} different replicas, even if a replica is accused.`,
  };
}

/**
 * Simulates a primary that makes some normal proposals, and then sends conflicting pre-prepares to two groups of
 * backups. The other faulty replicas stay silent. Every correct replica must get evidence.
 */
function simulateDetection(random: Random): Promise<void> {
  const f = random.pick([1, 1, 1, 2, 3]);
  const servers = replicasOf(3 * f + 1);
  const [view, low] = [random.pick([0, 1, 2, 10]), random.pick([0, 8, 98])];
  const primary = primaryOf(view, servers.length);
  const correct = shuffled(
    servers.filter((id) => id !== primary),
    random,
  ).slice(f - 1);
  const propose = (to: readonly NodeId[], client: NodeId, seq: number) => [
    ...say(primary, to, pbftMessages(requestOf(client, seq), { view, seq }).prePrepare(primary)),
    wait(random.pick([0, 5, 100, 6000])),
  ];
  const normalProposals = drawList(random, 4 - f, (i) => propose(correct, 'C1', low + i + 1));
  const seq = low + normalProposals.length + random.pick([1, 2, 50]);
  const splitAt = random.between(1, correct.length - 1);
  const script = [
    ...normalProposals.flat(),
    ...propose(correct.slice(0, splitAt), 'C1', seq),
    ...propose(correct.slice(splitAt, random.between(splitAt + 1, correct.length)), 'C2', seq),
    until(
      correct.map((node) => ({ node, field: 'reported.0.first.signer', is: primary })),
      `Every correct replica must report evidence against ${primary}`,
      pbftRules.detection,
    ),
  ];
  const scenario = {
    name: `${servers.length} replicas; ${primary} proposes two requests for number ${seq} of view ${view}`,
    servers: servers.length,
    clients: 2,
    start: Object.fromEntries(servers.map((id) => [id, { view, low, high: low + 100, lastExecuted: low }])),
    adversaries: Object.fromEntries(
      servers.filter((id) => !correct.includes(id)).map((id) => [id, { do: 'puppet' } as const]),
    ),
    messageLimitFactor: f ** 2,
    script,
  };
  return simulate({ scenario, checkers, seeds: 1 });
}

export const observeTarget = property({ rule: pbftRules.evidence, row: drawObserveRow });
export const verifyTarget = property({ rule: pbftRules.evidence, row: drawVerifyRow });
export const reportTarget = property({ rule: pbftRules.evidence, row: drawReportRow, weight: 6 });
/** Has no notices, because a replica may believe false ones until step 5. */
export const directReportTarget = property({ rule: pbftRules.evidence, row: (random) => drawReportRow(random, 0) });
export const certificateTarget = property({ rule: pbftRules.certificate, row: drawCertificateRow });
export const detectionTarget: FuzzTarget = { weight: 3, check: simulateDetection };

/** Gossiping every vote takes n³ messages per request, so clusters stay small. */
export const space: ConfigurationSpace = { ...pbftSpace, servers: [4, 4, 4, 7], base: { ...pbftSpace.base, checkers } };

export const targets: readonly FuzzTarget[] = [
  swarm(space, { outlasts: true }),
  detectionTarget,
  observeTarget,
  verifyTarget,
  reportTarget,
  certificateTarget,
];
