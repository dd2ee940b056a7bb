import { shuffled } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import { changeRound, settleElection } from './change-round.ts';
import { ROLE_ODDS } from './odds.ts';
import { HEARTBEAT_MS, ROUND_TRIP_MS, type Phase } from './phase.ts';
import { probeFormerLeaders, probeMinority, probeProgress } from './probes.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * Private data that outlives its round does harm only if the same server has the same role again, without a crash in
 * between, and the cluster then depends on it. So each phase is a round, and one favourite leads as often as it can.
 * The rounds differ much in length, so that an old counter or index is often ahead of a new one.
 */

/** Returns `interrupted` to end its round at once, and `stuck` if something took too long. */
type Stage = (phase: Phase) => Steps<'interrupted' | 'stuck' | undefined>;

const LATER_STAGES: readonly Stage[] = [regroup, work, regroup, repeatOldMessages, probe, leaveWorkUnfinished];
const EVENTS_PER_MEMBER_MAX = 200;
const CATCH_UP_MS_MAX = 600;

/** Runs a round for each phase. Then a bare quorum with the favourite must make progress. */
export function* repeatRoles(phases: readonly Phase[], whole: Phase): Steps {
  const { cluster, random } = whole;
  const favourite = random.pick(cluster.servers);
  for (const phase of phases.slice(0, ROLE_ODDS.roundsMax))
    yield* phase.hasLeaders ? leadRound(phase, favourite) : attemptRound(phase, favourite);
  yield* cluster.switchTo(drawQuorum(whole, [favourite]));
  yield* probeProgress(whole);
}

/** Draws a bare quorum that begins with these servers, and does without `avoided` if it can. */
function drawQuorum({ cluster, random }: Phase, first: readonly NodeId[], avoided?: NodeId): readonly NodeId[] {
  const others = shuffled(cluster.except(avoided), random);
  return cluster.bareQuorumOf([...new Set([...first, ...others, ...cluster.servers])]);
}

function* leadRound(phase: Phase, favourite: NodeId): Steps {
  yield* takeOver(phase, favourite);
  if (phase.random.chance(ROLE_ODDS.endAtElection)) return yield* loseLastMessages(phase);
  yield* settleElection(phase);
  for (const stage of [serveBesideFormerLeaders, ...LATER_STAGES]) {
    if (stage !== serveBesideFormerLeaders && !phase.random.chance(ROLE_ODDS.stage)) continue;
    const outcome = yield* stage(phase);
    if (outcome === 'interrupted') return;
    // The next change could hide a stall.
    if (outcome === 'stuck') yield* probeProgress(phase);
  }
}

function* probe(phase: Phase): ReturnType<Stage> {
  yield* probeProgress(phase);
  return undefined;
}

/** Replaces the leader, preferably with the favourite. */
function* takeOver(phase: Phase, favourite: NodeId): Steps {
  const { cluster, random, target } = phase;
  const former = cluster.leader;
  const rival =
    favourite !== former && random.chance(ROLE_ODDS.favouriteRuns) ? favourite : random.pick(cluster.except(former));
  const keepsFormer = former !== undefined && cluster.outsidersRun && random.chance(ROLE_ODDS.formerLeaderVotes);
  const quorum = keepsFormer ? drawQuorum(phase, [rival, former]) : drawQuorum(phase, [rival], former);
  const hasTwoCandidates = random.chance(ROLE_ODDS.twoCandidates);
  const isBare = random.chance(ROLE_ODDS.bareElection[hasTwoCandidates ? 'twoCandidates' : 'oneCandidate']);
  const group = isBare ? quorum : [...new Set([...quorum, ...cluster.except(keepsFormer ? undefined : former)])];
  const candidates = group.filter((server) => server !== former).slice(0, hasTwoCandidates ? 2 : 1);
  if (cluster.outsidersRun && quorum.length > 2 && random.chance(ROLE_ODDS.minorityElection))
    yield* probeMinority(phase, rival, quorum.slice(2));
  yield* changeRound(phase, group, candidates);
  // A new leader doesn't know yet what its predecessor has committed.
  const { leader } = cluster;
  if (leader !== undefined && random.chance(ROLE_ODDS.requestsAtElection)) {
    yield* target.read?.(leader) ?? [];
    if (random.chance(ROLE_ODDS.resubmission)) yield* target.resubmit?.(leader) ?? [];
  }
}

/** The new leader commits a write, and those that don't know of it get requests. */
function* serveBesideFormerLeaders(phase: Phase): ReturnType<Stage> {
  const { cluster, random } = phase;
  const { leader } = cluster;
  if (leader === undefined) return 'stuck';
  if (cluster.leadersAmong(cluster.outsiders).length === 0) return undefined;
  if (!(yield* phase.decide(1))) return 'stuck';
  yield* probeFormerLeaders(phase);
  if (!cluster.outsidersRun || !random.chance(ROLE_ODDS.requestBeforeDeposal)) return undefined;
  // A leader learns of its successor in the instant after a request, before any timer can flush a batch.
  const isDeposed = random.chance(ROLE_ODDS.deposal);
  for (const former of cluster.leadersAmong(cluster.outsiders)) {
    yield* request(phase, former, ROLE_ODDS.readsAmongLastRequests);
    if (isDeposed) yield* cluster.deliverFirstLostMessages(leader, former, random);
  }
  return isDeposed && random.chance(ROLE_ODDS.endAtDeposal) ? 'interrupted' : undefined;
}

/** Gives the leader other followers, and lets them catch up. That may suffer losses, or end with the round. */
function* regroup(phase: Phase, interruption: number = ROLE_ODDS.interruptedCatchUp.usually): ReturnType<Stage> {
  const { cluster, random } = phase;
  const { leader, outsiders } = cluster;
  if (leader === undefined) return undefined;
  if (cluster.outsidersRun && outsiders.length > 0 && random.chance(ROLE_ODDS.lostCampaign))
    yield* campaignUnheard(phase, random.pick(outsiders));
  const order = [...new Set([leader, ...shuffled(outsiders, random), ...shuffled(cluster.group, random)])];
  const loss = random.pick(ROLE_ODDS.lossesWhileCatchingUp);
  const isInterrupted = outsiders.length > 0 && random.chance(interruption);
  let messagesLeft = isInterrupted ? random.between(...ROLE_ODDS.messagesBeforeInterruption) : Infinity;
  cluster.route = ({ to }) => {
    if (random.chance(loss)) return 'lost';
    if (outsiders.includes(to)) messagesLeft--;
    return 'delivered';
  };
  yield* cluster.switchTo(
    outsiders.length > 0 && random.chance(ROLE_ODDS.allReturn) ? order : cluster.bareQuorumOf(order),
  );
  const hasCaughtUp = yield* awaitCatchUp(phase, leader, () => messagesLeft <= 0);
  cluster.route = () => 'delivered';
  if (messagesLeft <= 0) return 'interrupted';
  yield* cluster.wake(cluster.group);
  return loss > 0 || hasCaughtUp ? undefined : 'stuck';
}

/** Runs for at least a heartbeat, until the members have applied what the leader has. Returns whether they have. */
function* awaitCatchUp({ cluster }: Phase, leader: NodeId, isInterrupted = (): boolean => false): Steps<boolean> {
  const [goal, firstHeartbeatMs] = [cluster.reportOf(leader).lastApplied, cluster.now + HEARTBEAT_MS];
  const hasCaughtUp = (): boolean =>
    cluster.now >= firstHeartbeatMs && cluster.group.every((server) => cluster.reportOf(server).lastApplied >= goal);
  yield* cluster.waitUntil(() => isInterrupted() || hasCaughtUp(), EVENTS_PER_MEMBER_MAX, CATCH_UP_MS_MAX);
  return hasCaughtUp();
}

function* campaignUnheard({ cluster }: Phase, outsider: NodeId): Steps {
  const { term } = cluster.reportOf(outsider);
  yield* cluster.wake([...cluster.group, outsider]);
  yield* cluster.waitUntil(() => cluster.reportOf(outsider).term > term, EVENTS_PER_MEMBER_MAX, HEARTBEAT_MS);
  yield* cluster.wake(cluster.group);
}

/** The leader serves a few requests, or so many that the outsiders need a snapshot when they return. */
function* work(phase: Phase): ReturnType<Stage> {
  const { cluster, random, target } = phase;
  const { leader, outsiders } = cluster;
  const { filler } = target;
  if (leader === undefined) return undefined;
  if (filler && outsiders.length > 0 && random.chance(ROLE_ODDS.filler)) {
    for (let left = filler.parts; left > 0; left--) yield* phase.serve(filler.submit(leader));
    return yield* regroup(phase, ROLE_ODDS.interruptedCatchUp.afterFiller);
  }
  const readShare = random.pick(ROLE_ODDS.readShares);
  for (let left = random.pick(ROLE_ODDS.requestCounts); left > 0; left--)
    if (!(yield* phase.serve(request(phase, leader, readShare)))) return 'stuck';
  return undefined;
}

function* repeatOldMessages({ cluster, random, target }: Phase): ReturnType<Stage> {
  for (const node of [...cluster.group, ...(target.clients ?? [])]) yield* cluster.deliverOldMessages(node, random);
  return undefined;
}

/** The leader gets requests that reach nobody or only some, or it serves one whose commit nobody else hears of. */
function* leaveWorkUnfinished(phase: Phase): ReturnType<Stage> {
  const { cluster, random } = phase;
  const { leader } = cluster;
  if (leader === undefined) return undefined;
  if (random.chance(ROLE_ODDS.unannouncedCommit)) return (yield* phase.decide(1)) ? undefined : 'stuck';
  if (random.chance(ROLE_ODDS.scatteredWrites)) return yield* scatterWrites(phase, leader);
  for (let left = random.pick(ROLE_ODDS.unfinishedCounts); left > 0; left--)
    yield* request(phase, leader, ROLE_ODDS.readsAmongLastRequests);
  yield { do: 'wait', ms: random.pick(ROLE_ODDS.lastMomentsMs) };
  return undefined;
}

/** All servers catch up. Then each gets other parts of the leader's last writes. */
function* scatterWrites(phase: Phase, leader: NodeId): ReturnType<Stage> {
  const { cluster, random } = phase;
  yield* cluster.switchTo(cluster.servers);
  yield* awaitCatchUp(phase, leader);
  yield* phase.submit(random.between(2, 3));
  yield* loseLastMessages(phase);
  return undefined;
}

/** Loses about half of the messages that are on their way, and lets the others arrive. */
function* loseLastMessages({ cluster, random }: Phase): Steps {
  cluster.route = () => (random.chance(ROLE_ODDS.lossOfLastMessages) ? 'lost' : 'delivered');
  yield { do: 'wait', ms: ROUND_TRIP_MS >> 1 };
}

function* request({ random, target }: Phase, server: NodeId, readShare: number): Steps {
  if (target.read && random.chance(readShare)) {
    yield* target.read(server);
    return;
  }
  if (random.chance(ROLE_ODDS.resubmission)) yield* target.resubmit?.(server) ?? [];
  yield* target.submit?.(server, random) ?? [];
}

/** Without leaders, a round is an attempt by a quorum or by too few servers, which is cut short. */
function* attemptRound(phase: Phase, favourite: NodeId): Steps {
  const { cluster, random } = phase;
  const quorum = drawQuorum(phase, random.chance(ROLE_ODDS.favouriteRuns) ? [favourite] : []);
  const loss = random.pick(ROLE_ODDS.lossesInAttempt);
  cluster.route = () => (random.chance(loss) ? 'lost' : 'delivered');
  yield* cluster.switchTo(random.chance(ROLE_ODDS.tooFewServers) ? quorum.slice(0, -1) : quorum);
  if (random.chance(ROLE_ODDS.hurriedClients)) yield* phase.hurryClients();
  yield* phase.submit(random.between(1, 2));
  yield* cluster.waitUntil(() => false, random.pick(ROLE_ODDS.eventsPerMemberInAttempt), CATCH_UP_MS_MAX);
  if (random.chance(ROLE_ODDS.stage)) yield* repeatOldMessages(phase);
  if (!random.chance(ROLE_ODDS.probeAfterAttempt)) return;
  yield* cluster.switchTo(drawQuorum(phase, [favourite]));
  yield* probeProgress(phase);
  yield { do: 'wait', ms: random.pick([0, ROUND_TRIP_MS]) };
}
