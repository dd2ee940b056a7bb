import {
  ballotText,
  canonicalText,
  drawCluster,
  drawCounter,
  drawList,
  drawPromisers,
  drawSubset,
  highestVote,
  inSteps,
  multiPaxosRules,
  noop,
  results,
  roundOf,
  shuffled,
  write,
  type Call,
  type Random,
} from '#harness/suite';
import type { AcceptSlot, NodeId, PrepareSlots, ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import {
  accept,
  accepted,
  acceptsOf,
  begin,
  heartbeat,
  preparesOf,
  promises,
  proposes,
  seesBallot,
  type Outcome,
  type ReplicaRow,
  type Sent,
} from './calls.ts';
import { LeaderJudge } from './leader-judge.ts';
import { drawLogLength, learnsUpTo, slotVotesOf, votesUpTo } from './logs.ts';

type Disk = ReplicaState['accepted'];

/** Limits the timers that fire in each call, because a solution's retry loops would otherwise run all the time. */
const withTimerLimits = (calls: readonly Call[]): readonly Call[] =>
  calls.map((call) => ({ timers: call === heartbeat || call === begin ? 60 : 1, ...call }));

/** Plays the peers of one server. It runs the calls so far to see which requests there are to answer. */
class Peers {
  readonly setup: Required<Pick<ReplicaRow, 'servers' | 'self' | 'state'>>;
  readonly calls: Call[];
  readonly #random: Random;
  readonly #peers: readonly NodeId[];
  readonly #disks: Map<NodeId, Disk>;
  readonly #executed: Slot;
  readonly #replies = new Map<string, Call>();
  #round: number;

  constructor(random: Random) {
    const { servers, self, peers } = drawCluster(random, random.chance(0.15) ? 10 : 2, 12);
    this.#random = random;
    this.#peers = peers;
    this.#round = drawCounter(random, 1);
    this.#executed = drawLogLength(random);
    const promised = roundOf(this.#round, random.pick(peers));
    this.#disks = new Map(servers.map((id) => [id, votesUpTo(this.#executed, promised)]));
    this.setup = { servers, self, state: { promised, accepted: votesUpTo(this.#executed, promised) } };
    this.calls = [...learnsUpTo(this.#executed)];
  }

  /** Lets another server lead with a higher ballot. Few of its accept requests arrive. */
  runRival(): void {
    const random = this.#random;
    const { servers, self } = this.setup;
    const n = roundOf(++this.#round, random.pick(this.#peers));
    const reported = drawPromisers(random, servers).flatMap((id) => slotVotesOf(this.#diskOf(id)));
    const lastReported = Math.max(0, ...reported.map(({ slot }) => slot));
    this.calls.push(seesBallot(n));
    drawList(random, 5, () => {
      const slot = this.#executed + random.between(1, random.chance(0.05) ? 24 : 4);
      const free = slot < lastReported ? noop : write(slot, `c${ballotText(n)}`, slot);
      const v = highestVote(reported.filter((one) => one.slot === slot))?.v ?? free;
      const voter = random.pick(servers);
      this.#vote(voter, { slot, n, v });
      if (voter === self) this.calls.push(accept(n, slot, v));
    });
  }

  /** Lets the server begin a ballot and serve clients. Some replies are lost, and some come late or twice. */
  async runLeader(): Promise<void> {
    const random = this.#random;
    const begunAt = this.calls.push(begin) - 1;
    const promisers = shuffled(this.#peers, random).slice(0, this.setup.servers.length >> 1);
    for (let left = random.between(2, 4); left >= 0; left--) {
      const outcomes = (
        await results<ReplicaState>({
          rule: multiPaxosRules.phase1Once,
          calls: withTimerLimits(this.calls),
          ...this.setup,
        })
      ).slice(begunAt);
      const { role, ballot, accepted: votes } = (outcomes.at(-1) as Outcome).state;
      for (const one of slotVotesOf(votes)) this.#vote(this.setup.self, one);
      this.#round = Math.max(this.#round, parseInt(ballotText(ballot), 10) || 0);
      if (left === 0) return;
      const requests = [
        ...preparesOf(outcomes).filter(
          ({ to, message }) => promisers.includes(to) || (role === 'leader' && message.toSlot === undefined),
        ),
        ...drawSubset(random, acceptsOf(outcomes).slice(-40)),
      ].filter(({ message }) => canonicalText(message.n) === canonicalText(ballot));
      const old = [...this.#replies.values()];
      const repeated = drawList(random, Math.min(4, old.length), () => random.pick(old));
      const commands =
        role === 'leader' ? drawList(random, 3, (i) => proposes(write(i, `c${this.calls.length}.${i}`))) : [];
      const replies = requests.flatMap((request) => this.#answer(request));
      this.calls.push(...shuffled([...replies, ...repeated, ...commands], random));
      if (role === 'leader' && (left === 1 || random.chance(0.2))) this.calls.push(heartbeat);
    }
  }

  #diskOf(id: NodeId): Disk {
    return this.#disks.get(id) ?? {};
  }

  #vote(id: NodeId, { slot, n, v }: SlotVote): void {
    this.#diskOf(id)[slot] = { n, v };
  }

  /** Returns the call that delivers the reply, unless the request was answered before. */
  #answer({ to, message }: Sent<PrepareSlots | AcceptSlot>): readonly Call[] {
    const key = canonicalText([to, message]);
    if (this.#replies.has(key)) return [];
    const { n } = message;
    if (message.type === 'accept') this.#vote(to, message);
    const calls =
      message.type === 'accept'
        ? [accepted(to, n, message.slot, message.v)]
        : promises({ asked: [message], n }, to, slotVotesOf(this.#diskOf(to)));
    for (const call of calls) this.#replies.set(key, call);
    return calls;
  }
}

export async function drawLeaderRow(random: Random): Promise<ReplicaRow> {
  const peers = new Peers(random);
  for (let left = random.between(1, 3); left > 0; left--) {
    peers.runRival();
    drawList(random, 2, () => peers.runRival());
    await peers.runLeader();
  }
  const { setup, calls } = peers;
  return {
    name: `${setup.self} takes over among ${setup.servers.length} servers`,
    ...inSteps<ReplicaState>(() => {
      const model = new LeaderJudge(setup.servers.length);
      return withTimerLimits(calls).map((call) => ({ calls: [call], check: (outcome) => model.check(call, outcome) }));
    }),
    because:
      'In each open slot, a new leader proposes the value with the highest reported ballot, or a no-op to fill ' +
      'a gap. New commands take later slots. The leader counts only replies for its current ballot.',
    ...setup,
  };
}
