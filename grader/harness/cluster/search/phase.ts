import { defined } from '../../kernel/invariant.ts';
import { shuffled, type Random } from '../../kernel/random.ts';
import { isClient, type NodeId } from '../../node/node.ts';
import type { Envelope } from '../fleet-environment.ts';
import type { Reaction } from '../reactions.ts';
import type { Milestone, MilestoneReader } from './milestones.ts';
import { CHANCE, CHOICES, DERIVED_CHANCE, FEW_COMMITS, REQUEST_RATE } from './odds.ts';
import type { SearchTarget } from './search-target.ts';
import { SILENCE_MS_MAX, type SteeredCluster, type Steps } from './steered-cluster.ts';

/** Probabilities that hold for a whole run. */
export interface Rates {
  /** Servers restart after a phase, or after a reordered message has led to a milestone. */
  readonly restart: number;
  /** A server gets old messages when its group starts, or when it reaches a milestone. */
  readonly oldMessages: number;
  /** A message within the running group is lost. */
  readonly loss: number;
  /** The next majority includes the leader. */
  readonly sameLeader: number;
}

/** What the phases of one run share. */
export interface SearchContext {
  readonly cluster: SteeredCluster;
  readonly target: SearchTarget;
  readonly milestones: MilestoneReader;
  readonly rates: Rates;
}

/** A group runs until the `count`th milestone of this kind. */
export type Ending = readonly [kind: Milestone['kind'], count: number];

/** The default delays in a search. A message can overtake a write or a batching timer. */
export const searchTiming = {
  network: { delayMsMin: 0, delayMsMax: 1 },
  disk: { writeMsMin: 0, writeMsMax: 2 },
} as const;

/** Enough for a server to finish a write and for its message to arrive. */
export const HOP_MS = searchTiming.disk.writeMsMax + searchTiming.network.delayMsMax;
/** Enough for a typical leader to send what it has batched. */
export const HEARTBEAT_MS = 60;
/** Enough for a message and its reply on an ordinary network. */
export const ROUND_TRIP_MS = 25;
/** How long to wait for a result, which held events may prevent. */
const DECISION_MS_MAX = 400;
/** How many steps each member may take while its group waits for a commit, and for anything else. */
const STEPS_MAX = { commit: 100, other: 30 } as const;
/** After this many steps per member without a milestone, a leader is taken to be idle. */
const IDLE_STEPS = 3;

const isRoutine = ({ kind }: Milestone): boolean => kind === 'step' || kind === 'write';

function requestRateAt({ kind }: Milestone, commitsLeft: number): number {
  if (kind === 'leader') return REQUEST_RATE.elected;
  return commitsLeft > FEW_COMMITS ? REQUEST_RATE.manyCommitsLeft : REQUEST_RATE.otherMilestone;
}

/** The actions of which a phase consists. They draw from the phase's own random numbers. */
export class Phase {
  readonly cluster: SteeredCluster;
  readonly target: SearchTarget;
  readonly rates: Rates;
  readonly random: Random;
  readonly #milestones: MilestoneReader;
  #lastIdleRequestMs = -Infinity;

  constructor({ cluster, target, milestones, rates }: SearchContext, random: Random) {
    this.cluster = cluster;
    this.target = target;
    this.rates = rates;
    this.random = random;
    this.#milestones = milestones;
  }

  get hasLeaders(): boolean {
    return this.target.endedBy !== 'retry' && this.target.endedBy !== 'decision';
  }

  /** Prefers a majority that shares few servers with the running group. Only the shared servers have its latest commits. */
  drawMajority(
    keepsLeader = this.random.chance(this.rates.sameLeader),
    avoided: readonly NodeId[] = [],
  ): readonly NodeId[] {
    const { cluster, random } = this;
    const [leader] = cluster.leadersAmong(cluster.group);
    const members = shuffled(
      cluster.group.filter((server) => server !== leader),
      random,
    );
    const outsidersFirst = [...shuffled(cluster.outsiders, random), ...members];
    const order = random.chance(CHANCE.unbiasedMajority) ? shuffled(outsidersFirst, random) : outsidersFirst;
    order.sort((a, b) => Number(avoided.includes(a)) - Number(avoided.includes(b)));
    if (leader !== undefined) order.splice(keepsLeader ? 0 : order.length, 0, leader);
    return order.slice(0, cluster.majority);
  }

  /** Lets the group run. Returns the node that has reached the ending, or undefined if the group ran out of steps. */
  *runUntil([kind, count]: Ending, isCut: (envelope: Envelope) => boolean = () => false): Steps<NodeId | undefined> {
    const { cluster, random, rates, target } = this;
    const lossOf = ({ to }: Envelope): number => (isClient(to) && target.retries ? CHANCE.lostAnswer : rates.loss);
    cluster.route = (envelope) => (isCut(envelope) || random.chance(lossOf(envelope)) ? 'lost' : 'delivered');
    this.#milestones.take();
    for (const server of cluster.group) yield* this.#disturb(server, REQUEST_RATE.groupStarts);
    let remaining = count;
    let stepsLeft = STEPS_MAX[kind === 'commit' ? kind : 'other'] * cluster.group.length;
    while (stepsLeft > 0) {
      const milestones = yield* this.#awaitMilestones((one) => one.kind === kind || !isRoutine(one));
      if (milestones.length === 0) break;
      stepsLeft -= milestones.filter((one) => one.kind === 'step').length;
      const last = milestones.find((one) => one.kind === kind && --remaining === 0);
      const notable = last ?? milestones.findLast((one) => !isRoutine(one));
      if (notable) yield* this.#disturb(notable.node, requestRateAt(notable, kind === 'commit' ? remaining : 0));
      if (last) return last.node;
      if (notable?.kind === 'term' && random.chance(DERIVED_CHANCE.restartInNewTerm(rates.restart)))
        yield* this.restartSoon(notable.node);
      const isIdle = kind !== 'step' && milestones.every((one) => one.kind === 'step');
      if (isIdle) yield* this.#requestAtIdleLeaders();
    }
    return undefined;
  }

  /** Rate-limited for a server that polls: its polls count as idle steps, and each request adds more polls. */
  *#requestAtIdleLeaders(): Steps {
    const { cluster } = this;
    if (cluster.isPolling && cluster.now < this.#lastIdleRequestMs + HEARTBEAT_MS) return;
    this.#lastIdleRequestMs = cluster.now;
    for (const leader of cluster.leadersAmong(cluster.group)) yield* this.request(leader, REQUEST_RATE.always);
  }

  /** Runs until a milestone `isWanted`, but only for a few steps. Returns all that occurred. */
  *#awaitMilestones(isWanted: (milestone: Milestone) => boolean): Steps<readonly Milestone[]> {
    const milestones: Milestone[] = [];
    const isReached = (): boolean => {
      milestones.push(...this.#milestones.take());
      return milestones.length >= IDLE_STEPS * this.cluster.group.length || milestones.some(isWanted);
    };
    yield { do: 'await', isReached, withinMs: SILENCE_MS_MAX };
    return milestones;
  }

  /** Isolates these members until `count` of them have timed out and sent something, which is delayed. */
  *awaitTimeouts(isolated: readonly NodeId[], count: number): Steps {
    const { cluster } = this;
    cluster.delayed.length = 0;
    cluster.route = ({ from, to, reply }) => {
      if (isolated.includes(from) && !reply) return 'delayed';
      return isolated.includes(from) || isolated.includes(to) ? 'lost' : 'delivered';
    };
    yield* cluster.waitUntil(() => new Set(cluster.delayed.map(({ from }) => from)).size >= count, STEPS_MAX.commit);
    // The rest of the last broadcast is still on its way.
    yield { do: 'wait', ms: 1 };
  }

  /** Pauses the leaders until `count` other servers have timed out, and returns those. All servers then run. */
  *awaitCandidates(count: number): Steps<readonly NodeId[]> {
    const { cluster } = this;
    const followers = cluster.nonLeaders;
    // Drop the last phase's messages in flight, or `awaitTimeouts` would take their senders for candidates.
    yield* cluster.switchTo([]);
    yield { do: 'wait', ms: HOP_MS + 1 };
    yield* cluster.switchTo(followers);
    yield* this.awaitTimeouts(followers, count);
    const candidates = cluster.delayed.map(({ from }) => from);
    yield* cluster.switchTo(cluster.servers);
    return candidates;
  }

  /** Lets a server finish its reply, and then pauses the others until it has timed out. What it sends then is lost. */
  *runAloneUntilTimeout(server: NodeId): Steps {
    const { cluster } = this;
    const { group, route } = cluster;
    cluster.route = (envelope) => (envelope.to === server ? 'delayed' : route(envelope));
    yield { do: 'wait', ms: 2 * HOP_MS };
    yield* cluster.switchTo([server]);
    const sentCount = cluster.sentCountOf(server);
    yield* cluster.waitUntil(() => cluster.sentCountOf(server) > sentCount, STEPS_MAX.commit);
    yield { do: 'wait', ms: HOP_MS };
    yield* cluster.switchTo(group);
    cluster.route = route;
  }

  /** Lets the group run undisturbed until it has a leader, and then until the leader has probably replicated its log. */
  *awaitSettledLeader(): Steps {
    const { cluster } = this;
    cluster.route = () => 'delivered';
    yield* cluster.waitUntil(() => cluster.hasLeader(), STEPS_MAX.commit);
    yield { do: 'wait', ms: HEARTBEAT_MS };
  }

  /** Delays every message, and delivers up to `count` in any order. A receiver may then restart. */
  *deliverInAnyOrder(count: number, requestRate: number): Steps {
    const { cluster, random, rates } = this;
    const { delayed } = cluster;
    cluster.route = () => 'delayed';
    for (let left = count; left > 0; left--) {
      for (const leader of cluster.leadersAmong(cluster.group)) yield* this.request(leader, requestRate);
      if (delayed.length === 0) yield { do: 'wait', ms: HOP_MS };
      if (delayed.length === 0) continue;
      const newest = delayed.length - 1;
      const position = random.chance(CHANCE.newestMessageFirst) ? newest : random.between(0, newest);
      const envelope = defined(delayed[position], 'a delayed message');
      if (!random.chance(DERIVED_CHANCE.duplicate(rates.oldMessages))) delayed.splice(position, 1);
      this.#milestones.take();
      yield { do: 'deliver', envelope };
      if (!this.#milestones.take().every(isRoutine) && random.chance(rates.restart))
        yield* this.restartSoon(envelope.to);
      yield { do: 'wait', ms: HOP_MS };
    }
    delayed.length = 0;
  }

  /** Gives the cluster `count` requests, unless it needs a leader and has none. */
  *submit(count: number): Steps {
    const { cluster, random, target } = this;
    const server = target.endedBy === 'partition' || !target.endedBy ? cluster.leader : cluster.servers[0];
    if (server === undefined) return;
    for (let left = count; left > 0; left--) yield* target.submit?.(server, random) ?? [];
  }

  /** Submits requests, and runs until the last has its result, or else one more entry is applied. Returns whether it has. */
  *decide(count: number): Steps<boolean> {
    return (this.cluster.leader !== undefined || !this.hasLeaders) && (yield* this.serve(this.submit(count)));
  }

  /** Like `decide`, for any requests. */
  *serve(requests: Iterable<Reaction>): Steps<boolean> {
    const { cluster, target } = this;
    const before = cluster.lastAppliedAmong(cluster.group);
    yield* requests;
    const isServed = (): boolean => target.isServed?.() ?? cluster.lastAppliedAmong(cluster.group) > before;
    yield* cluster.waitUntil(isServed, STEPS_MAX.commit, DECISION_MS_MAX);
    return isServed();
  }

  *hurryClients(): Steps {
    for (const node of this.target.clients ?? []) yield { do: 'timeout', node, timer: 'retry' };
  }

  /** May restart some members. What `lastActive` has just reported must survive that. */
  *restartSome(lastActive: NodeId | undefined): Steps {
    const { cluster, random, rates } = this;
    if (!random.chance(rates.restart)) return;
    const share = random.pick(CHOICES.restartedShare);
    yield* cluster.restart(
      cluster.group.filter((server) => (share === 'last-active' ? server === lastActive : random.chance(share))),
    );
  }

  /** Restarts a server at once, or around the end of its write. */
  *restartSoon(server: NodeId): Steps {
    if (this.random.chance(CHANCE.delayedRestart)) yield { do: 'wait', ms: this.random.between(1, HOP_MS) };
    yield* this.cluster.restart([server]);
  }

  /** May give a leader requests, and any server old messages. */
  *#disturb(node: NodeId, requestRate: number): Steps {
    if (isClient(node)) return;
    if (this.cluster.reportOf(node).isLeader) yield* this.request(node, requestRate);
    if (this.random.chance(this.rates.oldMessages)) yield* this.cluster.deliverOldMessages(node, this.random);
  }

  *request(leader: NodeId, rate: number): Steps {
    const { random, target } = this;
    if (random.chance(DERIVED_CHANCE.read(rate))) yield* target.read?.(leader) ?? [];
    if (random.chance(rate)) yield* target.submit?.(leader, random) ?? [];
  }
}
