import { shuffled } from '../../kernel/random.ts';
import { isClient, type NodeId } from '../../node/node.ts';
import { CHANCE, RANGE, REQUEST_RATE } from './odds.ts';
import { HOP_MS, type Phase } from './phase.ts';
import type { Route, Steps } from './steered-cluster.ts';

/*
 * Consensus is safe because any two majorities share a server. These phases test that server at the worst moments:
 * just after it has promised something to one majority, the other one needs it.
 */

/** Two groups that never hear each other. Each is a majority together with the shared server. */
interface Overlap {
  readonly shared: NodeId;
  readonly sides: readonly (readonly NodeId[])[];
}

/** Enough for a pre-vote and a vote from each side. */
const MESSAGES_MAX = 6;

/** A candidate competes with the leader or with another candidate. The shared server votes, and then hears the other side. */
export function* sharedVoter(phase: Phase): Steps {
  const { cluster, random, target } = phase;
  if (target.submit) yield* phase.awaitSettledLeader();
  const overlap = yield* splitAtTimeout(phase);
  const favoured = overlap && (yield* deliverUntilVote(phase, overlap));
  if (!overlap || !favoured) return;
  const { shared } = overlap;
  const waiting = cluster.delayed.splice(0).filter(({ from }) => !favoured.includes(from));
  cluster.route = routeOf(overlap, favoured);
  const interruption = random.pick(['none', 'timeout', target.crashes ? 'restart' : 'timeout']);
  if (interruption === 'restart') yield* phase.restartSoon(shared);
  if (interruption === 'timeout') yield* phase.runAloneUntilTimeout(shared);
  for (const envelope of waiting) yield { do: 'deliver', envelope };
  yield { do: 'wait', ms: 4 * HOP_MS };
  if (!target.submit) return;
  yield* cluster.switchTo([shared, ...favoured]);
  for (const envelope of cluster.delayed.splice(0)) yield { do: 'deliver', envelope };
  yield* phase.runUntil(['commit', 1]);
}

/** Separates the sides, and delays what `slowSenders` send to the shared server. */
function routeOf({ shared, sides }: Overlap, slowSenders: readonly NodeId[]): Route {
  return ({ from, to }) => {
    if (to === shared) return slowSenders.includes(from) ? 'delayed' : 'delivered';
    const areLinked = from === shared || isClient(to) || sides.some((side) => side.includes(from) && side.includes(to));
    return areLinked ? 'delivered' : 'lost';
  };
}

/** Waits until there are two contenders, and gives each a side. Messages to the shared server are then delayed. */
function* splitAtTimeout(phase: Phase): Steps<Overlap | undefined> {
  const { cluster, random } = phase;
  const leaders = cluster.leadersAmong(cluster.servers).slice(0, 1);
  const candidates = yield* phase.awaitCandidates(2 - leaders.length);
  const contenders = [...new Set([...leaders, ...candidates])].slice(0, 2);
  const [shared, ...others] = shuffled(
    cluster.servers.filter((server) => !contenders.includes(server)),
    random,
  );
  if (shared === undefined) return undefined;
  const sides = contenders.map((contender, i) => [contender, ...others.filter((_, j) => j % 2 === i)]);
  cluster.route = routeOf({ shared, sides }, cluster.servers);
  for (const envelope of cluster.delayed.splice(0)) if (cluster.admits(envelope)) yield { do: 'deliver', envelope };
  for (const leader of leaders) yield* phase.request(leader, REQUEST_RATE.always);
  return { shared, sides };
}

/** Delivers candidates' messages until one makes the shared server raise its term or begin a write. Returns the sender's side. */
function* deliverUntilVote(phase: Phase, { shared, sides }: Overlap): Steps<readonly NodeId[] | undefined> {
  const { cluster } = phase;
  for (let left = MESSAGES_MAX; left > 0; left--) {
    yield { do: 'wait', ms: 2 * HOP_MS };
    const envelope = cluster.delayed.find(({ from }) => !cluster.reportOf(from).isLeader);
    if (!envelope) break;
    cluster.delayed.splice(cluster.delayed.indexOf(envelope), 1);
    const { term } = cluster.reportOf(shared);
    yield { do: 'deliver', envelope };
    if (cluster.reportOf(shared).term > term || cluster.latestEffectOf(shared) === 'persist')
      return sides.find((side) => side.includes(envelope.from));
  }
  return undefined;
}

/** A majority commits an entry and at once restarts. A majority that shares only one of its servers takes over. */
export function* sharedDisk(phase: Phase): Steps {
  const { cluster, random } = phase;
  yield* cluster.switchTo(phase.drawMajority());
  yield* phase.runUntil(['commit', random.between(...RANGE.commitsBeforeRestart)]);
  const next = phase.drawMajority(random.chance(CHANCE.sameLeaderAfterRestart));
  yield* cluster.restart(cluster.group);
  yield* cluster.switchTo(next);
  yield* phase.runUntil(['commit', 1]);
}

/** A follower begins an election that nobody learns of, because the others return to their leader. Then all must work together. */
export function* lostElection(phase: Phase): Steps {
  const { cluster, target } = phase;
  yield* phase.awaitSettledLeader();
  yield* cluster.switchTo(cluster.nonLeaders);
  const candidate = yield* phase.runUntil(['term', 1]);
  yield* cluster.switchTo(cluster.servers.filter((server) => server !== candidate));
  yield* phase.runUntil(target.submit ? ['commit', 1] : ['step', 12]);
  yield* cluster.switchTo(cluster.servers);
  yield* cluster.stabilize();
  yield* target.requireProgress?.(cluster.servers) ?? [];
}
