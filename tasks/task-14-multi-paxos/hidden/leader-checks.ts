import { ballotText, canonicalText, highestVote, isEqual, noop, orderOf, plainProblem, wrong } from '#harness/suite';
import type { Call, CheckResult } from '#harness/suite';
import type { AcceptedSlot, Ballot, Command, From, NodeId } from '#tasks/task-14-multi-paxos';
import type { PromiseSlots, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { acceptsOf, decidesOf, preparesOf, slotsBetween, slotVotesOf, type Outcome } from './calls.ts';
import { findAnnouncement, wrongAnnouncement } from './checks.ts';

/** What a server knows about its latest ballot. */
interface LatestBallot {
  readonly n: Ballot;
  readonly fromSlot: Slot;
  /** Whether phase 1 covers slots in batches. If so, a new command's slot depends on which batches are complete. */
  readonly isBatched: boolean;
  /** Whether the server has become the leader. A candidate with a majority may still wait briefly for more promises. */
  hasLed: boolean;
  readonly promisers: Set<NodeId>;
  readonly reported: SlotVote[];
  readonly commands: Command[];
  readonly voters: Map<Slot, Set<NodeId>>;
  readonly proposed: Map<Slot, Command>;
}

/**
 * Tracks the calls of a server that tries to become the leader, and checks what it proposes and announces as chosen.
 */
export class LeaderChecker {
  readonly #majority: number;
  /**
   * The peers that are known to have accepted, by slot and ballot. Replies for any ballot can prove that a slot is
   * chosen.
   */
  readonly #knownVoters = new Map<string, Set<NodeId>>();
  readonly #provablyChosen = new Set<Slot>();
  #latest: LatestBallot | undefined;

  constructor(servers: number) {
    this.#majority = Math.floor(servers / 2) + 1;
  }

  check(call: Call, outcome: Outcome): CheckResult {
    if (call.call === 'startPrepare') return this.#checkStartPrepare(outcome);
    // The generator calls onBallot only with a higher ballot.
    if (call.call === 'onBallot') this.#latest = undefined;
    const latest = this.#latest;
    if (!latest)
      return outcome.state.role === 'leader'
        ? plainProblem("the server's role is leader, although it has seen a higher ballot", wrong.state('role'))
        : undefined;
    this.#record(latest, call);
    latest.hasLed ||= outcome.state.role === 'leader';
    if (!this.#isMajority(latest.promisers))
      return outcome.state.role === 'leader'
        ? plainProblem('it became the leader without promises from a majority', wrong.state('role'))
        : undefined;
    return (
      checkSkipsPhase1(latest, outcome) ??
      checkProposals(latest, outcome) ??
      this.#checkNoEarlyDecision(latest, outcome) ??
      // A solution that polls its votes has had time to do so by the next heartbeat.
      (call.call === 'onHeartbeat' ? this.#checkChosenSlotsLearned(latest, outcome) : undefined)
    );
  }

  /** Counts the server itself in addition to its peers. */
  #isMajority(peers: ReadonlySet<NodeId> | undefined): boolean {
    return (peers?.size ?? 0) + 1 >= this.#majority;
  }

  #checkStartPrepare(outcome: Outcome): CheckResult {
    const [first] = preparesOf([outcome]);
    if (!first) return plainProblem('it sent no prepare', wrong.missing('send', { type: 'prepare' }));
    const { n, fromSlot, toSlot = Infinity } = first.message;
    const { role, accepted: votes, lastApplied } = outcome.state;
    if (role !== 'candidate')
      return plainProblem(`the server's role is ${role}; expected candidate`, wrong.state('role'));
    if (fromSlot !== lastApplied + 1)
      return plainProblem(
        `its prepare has fromSlot ${fromSlot}; expected lastApplied + 1, which is ${lastApplied + 1}`,
        wrong.effect(first, 'fromSlot'),
      );
    if (toSlot < fromSlot + 9)
      return plainProblem(
        `its prepare covers slots ${fromSlot} to ${toSlot}; a batch must cover at least ten slots`,
        wrong.effect(first, 'toSlot'),
      );
    this.#latest = {
      n,
      fromSlot,
      isBatched: toSlot !== Infinity,
      hasLed: false,
      promisers: new Set(),
      reported: [...slotVotesOf(votes)],
      commands: [],
      voters: new Map(),
      proposed: new Map(),
    };
    return undefined;
  }

  #record({ n, isBatched, hasLed, promisers, reported, commands, voters }: LatestBallot, call: Call): void {
    if (call.call === 'propose') commands.push(call.with as Command);
    if (call.call !== 'onPromise' && call.call !== 'onAccepted') return;
    const { from, reply } = call.with as From<unknown, PromiseSlots | AcceptedSlot>;
    for (const vote of reply.type === 'accepted' ? [reply] : reply.accepted) this.#recordVote(from, vote);
    if (!isEqual(reply.n, n)) return;
    if (reply.type === 'accepted') voters.set(reply.slot, new Set(voters.get(reply.slot)).add(from));
    else if (isBatched || !hasLed) {
      promisers.add(from);
      reported.push(...reply.accepted);
    }
  }

  #recordVote(from: NodeId, { slot, n }: Pick<SlotVote, 'slot' | 'n'>): void {
    const key = `${slot} ${ballotText(n)}`;
    this.#knownVoters.set(key, new Set(this.#knownVoters.get(key)).add(from));
    if (this.#isMajority(this.#knownVoters.get(key))) this.#provablyChosen.add(slot);
  }

  #checkChosenSlotsLearned({ voters, proposed }: LatestBallot, outcome: Outcome): CheckResult {
    const missed = [...proposed].find(
      ([slot, v]) => this.#isMajority(voters.get(slot)) && !isEqual(outcome.state.chosen[slot], v),
    );
    return (
      missed &&
      plainProblem(
        `a majority has accepted ${canonicalText(missed[1])} in slot ${missed[0]}, but state.chosen has ${canonicalText(outcome.state.chosen[missed[0]])} there`,
        wrong.state('chosen', missed[0]),
      )
    );
  }

  #checkNoEarlyDecision({ n, fromSlot }: LatestBallot, outcome: Outcome): CheckResult {
    const early = decidesOf([outcome])
      .filter(({ message }) => isEqual(message.n, n))
      .flatMap(({ message }) =>
        'slot' in message ? [message.slot] : slotsBetween(fromSlot, Math.min(message.chosenUpTo, fromSlot + 1000)),
      )
      .concat(Object.keys(outcome.state.chosen).map(Number))
      .find((slot) => slot >= fromSlot && !this.#provablyChosen.has(slot));
    if (early === undefined) return undefined;
    const announcement = early in outcome.state.chosen ? undefined : findAnnouncement([outcome], early);
    return plainProblem(
      `it treated slot ${early} as chosen without knowing that a majority accepted it under one ballot`,
      announcement ? wrongAnnouncement(announcement) : wrong.state('chosen', early),
    );
  }
}

function checkSkipsPhase1({ n, isBatched, hasLed }: LatestBallot, outcome: Outcome): CheckResult {
  if (isBatched || !hasLed) return undefined;
  if (outcome.state.role !== 'leader')
    return plainProblem(`it stepped down, although it has seen no ballot above ${ballotText(n)}`, wrong.state('role'));
  const higher = preparesOf([outcome]).find(({ message }) => orderOf(message.n, n) > 0);
  return (
    higher &&
    plainProblem('it started another ballot while it was the leader; expected it to skip phase 1', wrong.effect(higher))
  );
}

function checkProposals(latest: LatestBallot, outcome: Outcome): CheckResult {
  for (const sent of acceptsOf([outcome])) {
    const { n, slot, v } = sent.message;
    if (!isEqual(n, latest.n) || slot < latest.fromSlot) continue;
    const allowed = allowedCommands(latest, slot);
    if (!allowed.some((command) => isEqual(command, v)))
      return typeof slot === 'number'
        ? {
            kind: 'wrong-proposal',
            message: `it proposed ${canonicalText(v)} in slot ${slot}; expected ${allowed.map(canonicalText).join(' or ') || 'no proposal there'}`,
            wrong: wrong.effect(sent, allowed.length > 0 ? 'v' : 'slot'),
          }
        : plainProblem(
            `it sent an accept request for slot ${canonicalText(slot)}; expected a number`,
            wrong.effect(sent, 'slot'),
          );
    latest.proposed.set(slot, v);
  }
  return undefined;
}

function allowedCommands(
  { fromSlot, isBatched, reported, commands, proposed }: LatestBallot,
  slot: Slot,
): readonly Command[] {
  const required = proposed.get(slot) ?? highestVote(reported.filter((vote) => vote.slot === slot))?.v;
  if (required) return [required];
  if (isBatched) return [noop, ...commands];
  const lastReported = Math.max(fromSlot - 1, ...reported.map((vote) => vote.slot));
  if (slot <= lastReported) return [noop];
  return slot <= lastReported + commands.length ? commands : [];
}
