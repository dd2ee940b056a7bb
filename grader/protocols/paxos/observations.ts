import { canonicalText, isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { isClient, type Message, type NodeEvent, type NodeId } from '../../harness/node/node.ts';
import { ClusterObserver } from '../cluster-observer.ts';
import type { Accept, Prepare } from './messages.ts';
import { isBelow, orderOf } from './ballots.ts';
import type { AcceptorState, Ballot, ProposerState } from './state.ts';
import type { Plain } from '../../harness/node/plain.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import type { Emission, ReplyEffect, StepEvent, TypedEffect } from '../../harness/trace/typed-events.ts';
import type { PaxosTypes } from './trace-types.ts';

/**
 * Facts extracted from Paxos traces, used to diagnose mistakes. Each list has one item per occurrence; all are empty
 * for Raft traces.
 */
export interface PaxosObservations {
  /** An acceptor sent a promise. */
  readonly promises: readonly PromiseObservation[];
  /** An acceptor's `promised` decreased. */
  readonly lowered: readonly ObservationSite[];
  /** An acceptor updated `promised` or `acceptedN` when a write completed, instead of when the request arrived. */
  readonly late: readonly ObservationSite[];
  /** An acceptor handled an accept request. */
  readonly accepts: readonly AcceptRequestObservation[];
  /** An acceptor sent an `accepted` reply. */
  readonly acceptances: readonly AcceptedReplyObservation[];
  /** A proposer sent a ballot's prepare for the first time since its last restart. */
  readonly begun: readonly BallotStartObservation[];
  /** A proposer sent a ballot's accept request for the first time since its last restart. */
  readonly proposals: readonly ProposalObservation[];
  /** A proposer reported a value as chosen. */
  readonly learned: readonly LearnObservation[];
}

export interface PromiseObservation extends ObservationSite {
  /** Whether the promise was sent before it was on disk. */
  readonly wasUnwritten: boolean;
  /** Whether the reported vote differs from the acceptor's actual vote. */
  readonly hides: boolean;
}

export interface AcceptRequestObservation extends ObservationSite {
  /** How the request's ballot compares with the promised ballot. */
  readonly order: 'above' | 'equal' | 'below';
  /** Whether `acceptedN` is the request's ballot after the step. */
  readonly isAccepted: boolean;
  /** Whether the acceptor accepted without raising `promised` to the ballot. */
  readonly leftPromise: boolean;
  /** Whether the acceptance replaced one with a higher ballot. */
  readonly overwrites: boolean;
}

export interface AcceptedReplyObservation extends ObservationSite {
  readonly wasUnwritten: boolean;
}

export interface BallotStartObservation extends ObservationSite {
  /** Set if the ballot was used before: by this proposer before a restart (`own`), or by another proposer (`other`). */
  readonly reused: 'own' | 'other' | undefined;
}

export interface ProposalObservation extends ObservationSite {
  readonly v: Plain;
  readonly servers: number;
  /** Number of distinct acceptors whose promise for this ballot had arrived. */
  readonly promises: number;
  /** Number of promises and nacks received since the last restart, for any ballot and including duplicates. */
  readonly answers: number;
  /** Whether the proposer proposed its own value. */
  readonly isOwn: boolean;
  /**
   * Whether a received promise reported any value (`wasTold`), the proposed value (`wasToldThis`), or the proposed
   * value under the highest reported ballot (`isHighest`).
   */
  readonly wasTold: boolean;
  readonly wasToldThis: boolean;
  readonly isHighest: boolean;
}

export interface LearnObservation extends ObservationSite {
  readonly v: Plain;
  readonly servers: number;
  /**
   * Number of acceptors known to have accepted the value: the maximum under a single ballot (`votes`), and across all
   * ballots (`votesOfAll`).
   */
  readonly votes: number;
  readonly votesOfAll: number;
}

interface AcceptorTypes extends PaxosTypes {
  readonly state: Readonly<AcceptorState>;
}

const isAcceptorStep = (step: StepEvent<PaxosTypes>): step is StepEvent<AcceptorTypes> => 'promised' in step.after;

export function observePaxos(traces: readonly TestTrace[]): PaxosObservations {
  return readAll<PaxosObservations>(traces, PaxosObserver);
}

/** The messages that a proposer has received and sent since its last restart. */
interface ProposerHistory {
  answers: number;
  /** Promises by ballot, then by acceptor. */
  readonly promises: Map<string, Map<NodeId, Record<string, unknown>>>;
  /** Received votes by value. */
  readonly votes: Map<string, { readonly from: NodeId; readonly n: string }[]>;
  readonly preparedBallots: Set<string>;
  readonly proposedBallots: Set<string>;
}

class PaxosObserver extends ClusterObserver<PaxosTypes> implements PaxosObservations {
  readonly promises: PromiseObservation[] = [];
  readonly lowered: ObservationSite[] = [];
  readonly late: ObservationSite[] = [];
  readonly accepts: AcceptRequestObservation[] = [];
  readonly acceptances: AcceptedReplyObservation[] = [];
  readonly begun: BallotStartObservation[] = [];
  readonly proposals: ProposalObservation[] = [];
  readonly learned: LearnObservation[] = [];
  readonly #histories = new Map<NodeId, ProposerHistory>();
  readonly #firstProposerByBallot = new Map<string, NodeId>();

  protected override onRestart(node: NodeId): void {
    this.#histories.delete(node);
  }

  protected onStep(step: StepEvent<PaxosTypes>): void {
    if (isAcceptorStep(step)) this.#readAcceptor(step);
    else if (step.event.kind === 'reply') this.#recordReceivedReply(step.node, step.event);
  }

  #acceptorCount(): number {
    return [...this.disks.keys()].filter((id) => !isClient(id)).length;
  }

  #historyOf(node: NodeId): ProposerHistory {
    return this.#histories.getOrInsertComputed(node, () => ({
      answers: 0,
      promises: new Map(),
      votes: new Map(),
      preparedBallots: new Set(),
      proposedBallots: new Set(),
    }));
  }

  #readAcceptor({ node, event, before, after, changed }: StepEvent<AcceptorTypes>): void {
    const location = this.at(node);
    if (before.promised !== null && (after.promised === null || orderOf(after.promised, before.promised) < 0))
      this.lowered.push(location);
    if (event.kind === 'durable' && (changed.includes('promised') || changed.includes('acceptedN')))
      this.late.push(location);
    if (event.kind !== 'message' || !isAccept(event.message)) return;
    const { n } = event.message;
    const order = before.promised === null ? 1 : orderOf(n, before.promised);
    const isAccepted = isEqual(after.acceptedN, n);
    const isNew = isAccepted && !isEqual(before.acceptedN, n);
    this.accepts.push({
      ...location,
      order: order > 0 ? 'above' : order < 0 ? 'below' : 'equal',
      isAccepted,
      leftPromise: isNew && isBelow(after.promised, n),
      overwrites: isNew && before.acceptedN !== null && orderOf(before.acceptedN, n) > 0,
    });
  }

  #recordReceivedReply(node: NodeId, { from, request, reply }: Extract<NodeEvent, { kind: 'reply' }>): void {
    if (!isRecord(reply)) return;
    const received = this.#historyOf(node);
    if (reply['type'] === 'promise' || reply['type'] === 'nack') received.answers++;
    if (isPrepare(request) && reply['type'] === 'promise') {
      const key = canonicalText(request.n);
      received.promises.set(key, new Map(received.promises.get(key)).set(from, reply));
    }
    if (isAccept(request) && reply['type'] === 'accepted') {
      const value = canonicalText(request.v);
      received.votes.set(value, [...(received.votes.get(value) ?? []), { from, n: canonicalText(request.n) }]);
    }
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<PaxosTypes>>): void {
    if (effect.kind === 'send' && isPrepare(effect.message)) this.#recordPrepare(node, effect.message);
    if (effect.kind === 'send' && isAccept(effect.message)) this.#recordProposal(node, effect.message);
    if (effect.kind === 'reply') this.#recordSentReply(node, effect);
    if (effect.kind === 'decide' && isClient(node)) this.#recordLearned(node, effect.value);
  }

  #recordPrepare(node: NodeId, { n }: Prepare): void {
    const key = canonicalText(n);
    const { preparedBallots } = this.#historyOf(node);
    if (preparedBallots.has(key)) return;
    preparedBallots.add(key);
    const owner = this.#firstProposerByBallot.get(key);
    this.#firstProposerByBallot.set(key, owner ?? node);
    this.begun.push({ ...this.at(node), reused: owner === undefined ? undefined : owner === node ? 'own' : 'other' });
  }

  #recordProposal(node: NodeId, { n, v }: Accept): void {
    const key = canonicalText(n);
    const { proposedBallots, promises, answers } = this.#historyOf(node);
    if (proposedBallots.has(key)) return;
    proposedBallots.add(key);
    const received = [...(promises.get(key)?.values() ?? [])];
    const reported = received.flatMap(({ acceptedN, acceptedV }) =>
      acceptedN === null || acceptedN === undefined ? [] : [{ n: acceptedN as Ballot, v: acceptedV }],
    );
    const highest = reported.reduce<Ballot | null>((best, vote) => (isBelow(best, vote.n) ? vote.n : best), null);
    const { proposal } = this.states.get(node) as ProposerState;
    this.proposals.push({
      ...this.at(node),
      v,
      servers: this.#acceptorCount(),
      promises: received.length,
      answers,
      isOwn: isEqual(v, proposal?.v),
      wasTold: reported.length > 0,
      wasToldThis: reported.some((vote) => isEqual(vote.v, v)),
      isHighest: reported.some((vote) => isEqual(vote.n, highest) && isEqual(vote.v, v)),
    });
  }

  #recordSentReply(node: NodeId, { request, reply }: ReplyEffect<PaxosTypes>): void {
    const disk = this.disks.get(node);
    const state = this.states.get(node) as AcceptorState | undefined;
    if (!disk || !state || !isRecord(reply)) return;
    const location = this.at(node);
    if (isPrepare(request) && reply['type'] === 'promise') {
      const hides = !isEqual(
        [reply['acceptedN'] ?? null, reply['acceptedV'] ?? null],
        [state.acceptedN, state.acceptedV],
      );
      this.promises.push({ ...location, wasUnwritten: isBelow(disk.promised, request.n), hides });
    }
    if (isAccept(request) && reply['type'] === 'accepted')
      this.acceptances.push({ ...location, wasUnwritten: isBelow(disk.acceptedN, request.n) });
  }

  #recordLearned(node: NodeId, v: Plain): void {
    const votes = this.#historyOf(node).votes.get(canonicalText(v)) ?? [];
    const countVotersUnder = (n: string): number =>
      new Set(votes.filter((vote) => vote.n === n).map(({ from }) => from)).size;
    this.learned.push({
      ...this.at(node),
      v,
      servers: this.#acceptorCount(),
      votes: Math.max(0, ...votes.map(({ n }) => countVotersUnder(n))),
      votesOfAll: new Set(votes.map(({ from }) => from)).size,
    });
  }
}

/** Also checks for `n`, because submitted code may send malformed messages. */
function isPrepare(message: Message): message is Prepare {
  return message.type === 'prepare' && 'n' in message;
}

function isAccept(message: Message): message is Accept {
  return message.type === 'accept' && 'n' in message;
}
