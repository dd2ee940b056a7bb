import { shuffled } from '../../kernel/random.ts';
import type { NodeId } from '../../node/node.ts';
import { CHANCE, CHOICES, RANGE, REQUEST_RATE } from './odds.ts';
import { HOP_MS, type Ending, type Phase } from './phase.ts';
import { probeFormerLeaders, probeProgress } from './probes.ts';
import type { SearchTarget } from './search-target.ts';
import type { Steps } from './steered-cluster.ts';

/*
 * Small groups of servers take turns. Each is interrupted at a milestone, when its work is half done. The others are
 * paused, so few events are spent on waiting. Each run enables only some kinds of phase and fault, because one kind can
 * hide the effects of another.
 */

/** Returns `stuck` if a majority should have committed an entry and has not. */
type PhaseKind = (phase: Phase) => Steps<'stuck' | undefined>;

// In the lists of endings and of phases, an item's weight is the number of times that it appears.
const EARLY_ENDINGS: readonly Ending[] = [
  ['step', 3],
  ['step', 12],
  ['write', 3],
];
const ELECTION_ENDINGS: readonly Ending[] = [
  ['term', 1],
  ['term', 2],
  ['write', 2],
  ['leader', 1],
  ['leader', 1],
];
const REPLICATION_ENDINGS: readonly Ending[] = [
  ['commit', 1],
  ['commit', 1],
  ['commit', 1],
  ['commit', 4],
  ['answer', 1],
  ['answer', 2],
  ['catch-up', 1],
  ['catch-up', 3],
];

const RECOVERY_ENDINGS: readonly Ending[] = [
  ['catch-up', 1],
  ['write', 2],
  ['step', 8],
  ['commit', 1],
  ['commit', 1],
  ['commit', 3],
];

/** Every step copies a server's state, so a long history is slow. */
const ENTRIES_MAX = 80;
/** How many messages of the election in `rivals` arrive in any order, for each peer of a candidate. */
const RIVAL_MESSAGES_PER_PEER = 5;

/** Gives each phase a kind, and then requires progress of a bare majority. */
export function* mixPhases(phases: readonly Phase[], whole: Phase, seed: number): Steps {
  const { cluster, target } = whole;
  // Consecutive seeds take turns, so that even a few runs have every mix.
  const mixes = mixesFor(target, cluster.servers.length);
  const kinds = mixes[seed % mixes.length] ?? [];
  for (const phase of phases) {
    // The next change of leader could hide a stall.
    if ((yield* phase.random.pick(kinds)(phase)) === 'stuck') return yield* probeProgress(whole);
    if (cluster.lastAppliedAmong(cluster.servers) > ENTRIES_MAX) break;
  }
  yield* cluster.switchTo(whole.drawMajority());
  yield* probeProgress(whole);
}

/** A run draws its phases from one of these lists. */
function mixesFor({ submit, compacts }: SearchTarget, serverCount: number): readonly (readonly PhaseKind[])[] {
  const all = [majority, majority, succession, minority, oneWayLink, reordering, rivals, challenge];
  if (compacts) return [[straggler], [straggler, majority], [straggler, majority, majority, reordering, challenge]];
  if (!submit) return [all, [majority, minority], [rivals], [rivals]];
  // Large clusters are slow, so they concentrate on split votes. With three servers, no peer votes for the loser.
  if (serverCount > 3) return [all, [majority, succession], [rivals], [rivals], [rivals]];
  return [all, [majority], [succession], [majority, oneWayLink, reordering], [rivals]];
}

/** A bare majority runs until some milestone. */
function* majority(phase: Phase): ReturnType<PhaseKind> {
  const { cluster, random, target } = phase;
  yield* cluster.switchTo(phase.drawMajority());
  const ending = random.pick([
    ...EARLY_ENDINGS,
    ...(cluster.hasLeader() ? [] : ELECTION_ENDINGS),
    ...(target.submit ? REPLICATION_ENDINGS : []),
  ]);
  return yield* runAndInterrupt(phase, ending);
}

function* runAndInterrupt(phase: Phase, ending: Ending): ReturnType<PhaseKind> {
  const lastActive = yield* phase.runUntil(ending);
  if (lastActive === undefined && ending[0] === 'commit') return 'stuck';
  yield* probeFormerLeaders(phase);
  yield* phase.restartSome(lastActive);
  return undefined;
}

/** A majority without the leader elects another, which serves its clients. */
function* succession(phase: Phase): ReturnType<PhaseKind> {
  const { cluster, target } = phase;
  yield* cluster.switchTo(phase.drawMajority(false));
  if (!target.submit) return yield* runAndInterrupt(phase, ['leader', 1]);
  if ((yield* phase.runUntil(['commit', 1])) === undefined) return 'stuck';
  return yield* runAndInterrupt(phase, target.read ? ['answer', 2] : ['commit', 1]);
}

/** Too few servers run to elect or commit anything. */
function* minority(phase: Phase): Steps<undefined> {
  const { cluster, random } = phase;
  yield* cluster.switchTo(phase.drawMajority().slice(0, Math.max(1, cluster.majority - 1)));
  yield* phase.restartSome(yield* phase.runUntil(['step', random.between(...RANGE.minoritySteps)]));
}

/** All servers run, but one of them can only send or only receive. */
function* oneWayLink(phase: Phase): Steps<undefined> {
  const { cluster, random } = phase;
  const [server, end] = [random.pick(cluster.servers), random.pick(CHOICES.lostDirection)];
  yield* cluster.switchTo(cluster.servers);
  yield* phase.runUntil(
    ['step', random.between(...RANGE.oneWayStepsPerServer) * cluster.servers.length],
    (envelope) => envelope[end] === server,
  );
}

/** All servers run, and their messages overtake each other. */
function* reordering(phase: Phase): Steps<undefined> {
  const { cluster, random } = phase;
  yield* cluster.switchTo(cluster.servers);
  if (!cluster.hasLeader()) yield* phase.runUntil(['leader', 1]);
  yield* phase.deliverInAnyOrder(random.between(...RANGE.reorderedMessages), REQUEST_RATE.reordering);
}

/** A follower's link fails during many commits. The leader then depends on it, and its recovery is interrupted. */
function* straggler(phase: Phase): ReturnType<PhaseKind> {
  const { cluster, random } = phase;
  if (!cluster.hasLeader() || random.chance(CHANCE.newMajorityBeforeStraggler))
    yield* cluster.switchTo(phase.drawMajority());
  if (!cluster.hasLeader() && (yield* phase.runUntil(['commit', 1])) === undefined) return 'stuck';
  const [leader] = cluster.leadersAmong(cluster.group);
  const [follower, ...others] = shuffled(
    cluster.servers.filter((server) => server !== leader),
    random,
  );
  if (leader === undefined || follower === undefined) return undefined;
  const end = random.pick(['from', 'to'] as const);
  yield* cluster.switchTo(cluster.servers);
  yield* phase.runUntil(
    ['commit', random.between(...RANGE.commitsWithoutStraggler)],
    (envelope) => envelope[end] === follower,
  );
  yield* cluster.switchTo([leader, follower, ...others].slice(0, cluster.majority));
  if (random.chance(CHANCE.reorderedRecovery))
    yield* phase.deliverInAnyOrder(random.between(...RANGE.reorderedRecoveryMessages), REQUEST_RATE.reordering);
  return yield* runAndInterrupt(phase, random.pick(RECOVERY_ENDINGS));
}

/** Two servers time out together. If one wins, it commits without the loser, and is then challenged. */
export function* rivals(phase: Phase): Steps<undefined> {
  const { cluster, target } = phase;
  const candidates = yield* phase.awaitCandidates(2);
  yield* phase.deliverInAnyOrder(RIVAL_MESSAGES_PER_PEER * (cluster.servers.length - 1), REQUEST_RATE.never);
  if (target.submit && cluster.hasLeader()) yield* challenge(phase, candidates);
}

/** A bare majority commits an entry. Then a server that lacks it is the first to ask for votes. */
function* challenge(phase: Phase, leftOut: readonly NodeId[] = []): Steps<undefined> {
  const { cluster, random, target } = phase;
  const ending: Ending = target.submit ? ['commit', 1] : ['step', 12];
  yield* cluster.switchTo(phase.drawMajority(true, leftOut));
  yield* phase.runUntil(ending);
  const { outsiders } = cluster;
  yield* cluster.switchTo(cluster.servers);
  yield* phase.awaitTimeouts(outsiders, 1);
  const term = cluster.highestTerm;
  for (const envelope of shuffled(cluster.delayed.splice(0), random)) yield { do: 'deliver', envelope };
  cluster.route = () => 'delivered';
  // Two round trips are enough for a pre-vote and a vote.
  yield { do: 'wait', ms: 4 * HOP_MS };
  if (cluster.leadersAmong(outsiders).some((server) => cluster.reportOf(server).term >= term))
    yield* phase.runUntil(ending);
}
