import type { Message, NodeId } from '../../harness/node/node.ts';
import {
  isTendermintMessage,
  ownMessage,
  type Proposal,
  type TendermintMessage,
  type TendermintVote,
} from './messages.ts';
import { isQuorum, powerOf } from './accessors.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { digest } from '../../harness/signing/digest.ts';
import { readAll, TraceReader, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import {
  emissionOf,
  type Emission,
  type StepEvent,
  type TypedEffect,
  type TypedEvent,
} from '../../harness/trace/typed-events.ts';
import type { TendermintTypes } from './trace-types.ts';

/**
 * Facts about correct validators, extracted from failing runs to diagnose mistakes. All lists are empty for other
 * protocols.
 */
export interface TendermintObservations {
  /** Prevotes for a value other than the one that the validator last precommitted at that height. */
  readonly turns: readonly PrevoteAgainstLock[];
  /** Cases of a validator signing two different votes of one type in one round. */
  readonly contradictions: readonly Contradiction[];
  readonly decisions: readonly Decision[];
}

export interface PrevoteAgainstLock extends ObservationSite {
  /** The `validRound` of this round's proposal for the value; -1 for a new value. */
  readonly claimed: number;
  /** The round of the validator's last non-nil precommit. */
  readonly lockedRound: number;
  /** The latest earlier round in which the validator saw a prevote quorum for this value, or -1. */
  readonly seen: number;
  /** Like `seen`, but for nil. */
  readonly nilSeen: number;
  /** Whether the validator prevoted nil after its precommit. */
  readonly wasNil: boolean;
  /** Whether the validator restarted after its precommit. */
  readonly isRestarted: boolean;
}

export interface Contradiction extends ObservationSite {
  /** Whether the validator restarted between the two votes. */
  readonly isRestarted: boolean;
  /** Whether a timeout triggered the second vote. */
  readonly byTimeout: boolean;
}

export interface Decision extends ObservationSite {
  /**
   * The greatest precommit power seen for the value in one round. `inAll` pools all rounds; `total` is the power of all
   * validators.
   */
  readonly inOne: number;
  readonly inAll: number;
  readonly total: number;
}

export function observeTendermint(traces: readonly TestTrace[]): TendermintObservations {
  return readAll<TendermintObservations>(traces, TendermintObserver);
}

/** The messages that one validator has sent and received. */
interface NodeHistory {
  readonly messages: Signed<TendermintMessage>[];
  /** The validator's votes, each with the incarnation (number of restarts) in which it was cast. */
  readonly ownVotes: { readonly vote: Signed<TendermintVote>; readonly incarnation: number }[];
  incarnation: number;
  /** Whether a timer fired more recently than a message arrived. */
  byTimeout: boolean;
}

class TendermintObserver extends TraceReader<TendermintTypes> implements TendermintObservations {
  readonly turns: PrevoteAgainstLock[] = [];
  readonly contradictions: Contradiction[] = [];
  readonly decisions: Decision[] = [];
  readonly #histories = new Map<NodeId, NodeHistory>();
  #faulty: readonly NodeId[] = [];
  #powers: Readonly<Record<NodeId, number>> = {};

  read(event: TypedEvent<TendermintTypes>): void {
    if (event.kind === 'begin') {
      this.#faulty = Object.keys(event.adversaries ?? {});
      const [state] = Object.values(event.states).filter((one) => 'config' in one);
      this.#powers = state?.config.powers ?? {};
      return;
    }
    if (!('node' in event) || this.#faulty.includes(event.node)) return;
    const history = this.#historyOf(event.node);
    if (event.kind === 'restart') history.incarnation++;
    else if (event.kind === 'step') this.#onStep(history, event.event);
    const emission = emissionOf(event);
    if (emission) this.#onEffect(emission);
  }

  #historyOf(node: NodeId): NodeHistory {
    return this.#histories.getOrInsertComputed(node, () => ({
      messages: [],
      ownVotes: [],
      incarnation: 0,
      byTimeout: false,
    }));
  }

  #onStep(history: NodeHistory, event: StepEvent['event']): void {
    if (event.kind === 'timer' || event.kind === 'message') history.byTimeout = event.kind === 'timer';
    const received: readonly Message[] =
      event.kind === 'message'
        ? [event.message]
        : event.kind === 'reply'
          ? ((event.reply as { readonly messages?: readonly Message[] } | null)?.messages ?? [])
          : [];
    for (const message of received) if (isTendermintMessage(message)) history.messages.push(message);
  }

  #onEffect({ node, effect }: Emission<TypedEffect<TendermintTypes>>): void {
    if (effect.kind === 'decide') return this.#recordDecision(node, effect.value);
    const sent = effect.kind === 'send' ? ownMessage(effect.message, node) : undefined;
    if (!sent) return;
    const history = this.#historyOf(node);
    history.messages.push(sent);
    if (sent.type === 'proposal' || history.ownVotes.some(({ vote }) => vote.signature === sent.signature)) return;
    this.#recordContradiction(node, history, sent);
    if (sent.type === 'prevote') this.#recordPrevoteAgainstLock(node, history, sent);
    history.ownVotes.push({ vote: sent, incarnation: history.incarnation });
  }

  #recordContradiction(
    node: NodeId,
    { ownVotes: sent, incarnation, byTimeout }: NodeHistory,
    vote: Signed<TendermintVote>,
  ): void {
    const other = sent.find(
      (one) => one.vote.type === vote.type && one.vote.height === vote.height && one.vote.round === vote.round,
    );
    if (other)
      this.contradictions.push({ ...this.at(node), isRestarted: other.incarnation !== incarnation, byTimeout });
  }

  #recordPrevoteAgainstLock(node: NodeId, history: NodeHistory, { height, round, id }: Signed<TendermintVote>): void {
    const earlier = history.ownVotes.filter(({ vote }) => vote.height === height && vote.round < round);
    const lock = earlier.filter(({ vote }) => vote.type === 'precommit' && vote.id !== null).at(-1);
    if (id === null || !lock || lock.vote.id === id) return;
    const proposals = history.messages.filter(
      (message): message is Signed<Proposal> =>
        message.type === 'proposal' &&
        message.height === height &&
        message.round === round &&
        digest(message.value) === id,
    );
    this.turns.push({
      ...this.at(node),
      claimed: Math.max(-1, ...proposals.map(({ validRound }) => validRound)),
      lockedRound: lock.vote.round,
      seen: this.#lastQuorumRound(history, 'prevote', height, id, round),
      nilSeen: this.#lastQuorumRound(history, 'prevote', height, null, round),
      wasNil: earlier.some(({ vote }) => vote.type === 'prevote' && vote.id === null && vote.round > lock.vote.round),
      isRestarted: lock.incarnation !== history.incarnation,
    });
  }

  #lastQuorumRound(
    history: NodeHistory,
    type: TendermintVote['type'],
    height: number,
    id: string | null,
    before: number,
  ): number {
    const rounds = this.#votersByRound(history, type, height, id);
    return Math.max(
      -1,
      ...[...rounds]
        .filter(([round, voters]) => round < before && isQuorum(powerOf(this.#powers, voters), this.#totalPower))
        .map(([round]) => round),
    );
  }

  #votersByRound(
    { messages }: NodeHistory,
    type: TendermintVote['type'],
    height: number,
    id: string | null,
  ): ReadonlyMap<number, ReadonlySet<NodeId>> {
    const rounds = new Map<number, Set<NodeId>>();
    for (const message of messages) {
      if (message.type !== type || message.height !== height || message.id !== id) continue;
      rounds.set(message.round, (rounds.get(message.round) ?? new Set()).add(message.signer));
    }
    return rounds;
  }

  #recordDecision(node: NodeId, { height, id }: { readonly height: number; readonly id: string }): void {
    const rounds = [...this.#votersByRound(this.#historyOf(node), 'precommit', height, id).values()];
    const inAll = powerOf(this.#powers, new Set(rounds.flatMap((voters) => [...voters])));
    this.decisions.push({
      ...this.at(node),
      inOne: Math.max(0, ...rounds.map((voters) => powerOf(this.#powers, voters))),
      inAll,
      total: this.#totalPower,
    });
  }

  get #totalPower(): number {
    return powerOf(this.#powers, Object.keys(this.#powers));
  }
}
