import { ballotText, canonicalText, drawCluster, drawCounter, drawList, drawPromisers } from '#harness/suite';
import { drawSubset, highestVote, inSteps, multiPaxosRules } from '#harness/suite';
import { noop, results, roundOf, shuffled, write } from '#harness/suite';
import type { Call, Random } from '#harness/suite';
import type { AcceptSlot, NodeId, PrepareSlots, ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { accept, accepted, acceptsOf, drawLogLength, heartbeat, learnUpTo, preparesOf } from './calls.ts';
import { promises, proposeCommand, seeBallot, slotVotesOf, startPrepare, votesUpTo } from './calls.ts';
import type { Outcome, ReplicaRow, Sent } from './calls.ts';
import { LeaderChecker } from './leader-checks.ts';

type Disk = ReplicaState['accepted'];

/** Limits the timers that fire in each call, because a solution's retry loops would otherwise run all the time. */
const withTimerLimits = (calls: readonly Call[]): readonly Call[] =>
  calls.map((call) => ({ timers: call === heartbeat || call === startPrepare ? 60 : 1, ...call }));

/**
 * Simulates the peers of one server. It runs the solution on the calls so far, to find the requests that need a reply.
 */
class SimulatedPeers {
  readonly setup: Required<Pick<ReplicaRow, 'servers' | 'self' | 'state'>>;
  readonly calls: Call[];
  readonly #random: Random;
  readonly #peers: readonly NodeId[];
  readonly #disks: Map<NodeId, Disk>;
  readonly #lastExecuted: Slot;
  readonly #replies = new Map<string, Call>();
  #round: number;

  constructor(random: Random) {
    const { servers, self, peers } = drawCluster(random, random.chance(0.15) ? 10 : 2, 12);
    this.#random = random;
    this.#peers = peers;
    this.#round = drawCounter(random, 1);
    this.#lastExecuted = drawLogLength(random);
    const promised = roundOf(this.#round, random.pick(peers));
    this.#disks = new Map(servers.map((id) => [id, votesUpTo(this.#lastExecuted, promised)]));
    this.setup = { servers, self, state: { promised, accepted: votesUpTo(this.#lastExecuted, promised) } };
    this.calls = [...learnUpTo(this.#lastExecuted)];
  }

  /** Lets another server lead with a higher ballot. Few of its accept requests arrive. */
  runOtherLeader(): void {
    const random = this.#random;
    const { servers, self } = this.setup;
    const n = roundOf(++this.#round, random.pick(this.#peers));
    const reported = drawPromisers(random, servers).flatMap((id) => slotVotesOf(this.#diskOf(id)));
    const lastReported = Math.max(0, ...reported.map(({ slot }) => slot));
    this.calls.push(seeBallot(n));
    drawList(random, 5, () => {
      const slot = this.#lastExecuted + random.between(1, random.chance(0.05) ? 24 : 4);
      const fallback = slot < lastReported ? noop : write(slot, `c${ballotText(n)}`, slot);
      const v = highestVote(reported.filter((vote) => vote.slot === slot))?.v ?? fallback;
      const voter = random.pick(servers);
      this.#vote(voter, { slot, n, v });
      if (voter === self) this.calls.push(accept(n, slot, v));
    });
  }

  /** Lets the server start a ballot and serve clients. Some replies are lost, and some arrive late or twice. */
  async runLeader(): Promise<void> {
    const random = this.#random;
    const firstCallIndex = this.calls.push(startPrepare) - 1;
    const promisers = shuffled(this.#peers, random).slice(0, this.setup.servers.length >> 1);
    for (let remaining = random.between(2, 4); remaining >= 0; remaining--) {
      const outcomes = (
        await results<ReplicaState>({
          rule: multiPaxosRules.phase1Once,
          calls: withTimerLimits(this.calls),
          ...this.setup,
        })
      ).slice(firstCallIndex);
      const { role, ballot, accepted: votes } = (outcomes.at(-1) as Outcome).state;
      for (const vote of slotVotesOf(votes)) this.#vote(this.setup.self, vote);
      this.#round = Math.max(this.#round, parseInt(ballotText(ballot), 10) || 0);
      if (remaining === 0) return;
      const requests = [
        ...preparesOf(outcomes).filter(
          ({ to, message }) => promisers.includes(to) || (role === 'leader' && message.toSlot === undefined),
        ),
        ...drawSubset(random, acceptsOf(outcomes).slice(-40)),
      ].filter(({ message }) => canonicalText(message.n) === canonicalText(ballot));
      const earlierReplies = [...this.#replies.values()];
      const duplicates = drawList(random, Math.min(4, earlierReplies.length), () => random.pick(earlierReplies));
      const commands =
        role === 'leader' ? drawList(random, 3, (i) => proposeCommand(write(i, `c${this.calls.length}.${i}`))) : [];
      const replies = requests.flatMap((request) => this.#reply(request));
      this.calls.push(...shuffled([...replies, ...duplicates, ...commands], random));
      if (role === 'leader' && (remaining === 1 || random.chance(0.2))) this.calls.push(heartbeat);
    }
  }

  #diskOf(id: NodeId): Disk {
    return this.#disks.get(id) ?? {};
  }

  #vote(id: NodeId, { slot, n, v }: SlotVote): void {
    this.#diskOf(id)[slot] = { n, v };
  }

  /** Returns the call that delivers the reply, or no call if the request already has a reply. */
  #reply({ to, message }: Sent<PrepareSlots | AcceptSlot>): readonly Call[] {
    const key = canonicalText([to, message]);
    if (this.#replies.has(key)) return [];
    const { n } = message;
    if (message.type === 'accept') this.#vote(to, message);
    const calls =
      message.type === 'accept'
        ? [accepted(to, n, message.slot, message.v)]
        : promises({ prepares: [message], n }, to, slotVotesOf(this.#diskOf(to)));
    for (const call of calls) this.#replies.set(key, call);
    return calls;
  }
}

/** Draws up to three takeovers by one server, with other leaders in between. `LeaderChecker` checks every call. */
export async function drawLeaderRow(random: Random): Promise<ReplicaRow> {
  const peers = new SimulatedPeers(random);
  for (let remaining = random.between(1, 3); remaining > 0; remaining--) {
    peers.runOtherLeader();
    drawList(random, 2, () => peers.runOtherLeader());
    await peers.runLeader();
  }
  const { setup, calls } = peers;
  return {
    name: `${setup.self} takes over among ${setup.servers.length} servers`,
    ...inSteps<ReplicaState>(() => {
      const checker = new LeaderChecker(setup.servers.length);
      return withTimerLimits(calls).map((call) => ({
        calls: [call],
        check: (outcome) => checker.check(call, outcome),
      }));
    }),
    because:
      'In each open slot, a new leader proposes the value with the highest reported ballot, or a no-op to fill ' +
      'a gap. New commands take later slots. The leader counts only replies for its current ballot.',
    explains: ['wrong-proposal'],
    ...setup,
  };
}
