import type { NodeId } from '../../../harness/node/node.ts';
import type { BallotNumber, PaxosEvent, Value } from '../safety.ts';
import type { PlainModel } from './memoize-model.ts';

/**
 * The ways in which a variant can deviate from Paxos.
 *
 * One acceptor (named by `at`):
 * - `promises-again`: answers one duplicate prepare
 * - `promises-below`: answers a lower prepare without lowering its promise
 * - `crashes`: may crash, and recovers everything it wrote
 * - `tells-nothing`: omits its vote from its promises
 * - `takes-back`: answers a lower prepare and lowers its promise
 * - `accepts-below`: accepts without checking its promise
 * - `no-raise`: does not raise its promise when it accepts
 * - `forgets-promise`, `forgets-vote`: loses its promise or its vote in a crash
 * - `loses-promise`: may crash after a promise that is neither written nor delivered, so only the history shows it
 *
 * All acceptors:
 * - `accepts-above`: accept only ballots strictly above their promise
 *
 * Proposers:
 * - `own-value`: ignore reported votes
 * - `first-told`, `most-told`: pick the first or the most frequent reported value
 * - `one-promise`: propose after a single promise
 * - `two-values`: may propose a second value under the same ballot
 */
const deviations = [
  'promises-again',
  'promises-below',
  'crashes',
  'tells-nothing',
  'takes-back',
  'accepts-below',
  'no-raise',
  'accepts-above',
  'forgets-promise',
  'forgets-vote',
  'loses-promise',
  'own-value',
  'first-told',
  'most-told',
  'one-promise',
  'two-values',
] as const;

export type Deviation = (typeof deviations)[number];

/** A serializable description of a Paxos variant. `habits` lists its deviations from Paxos. */
export interface VariantSpec {
  /** Marks a model defined by rules, as opposed to listed transitions or real node code. */
  readonly kind: 'ruled';
  readonly acceptors: readonly NodeId[];
  /** For each ballot, from 1, the acceptors that must all promise before it proposes. */
  readonly asks: readonly (readonly NodeId[])[];
  /** The value that each ballot proposes if no promise reports a vote. */
  readonly values: readonly Value[];
  readonly habits: readonly Deviation[];
  /** The acceptor to which single-acceptor deviations apply. */
  readonly at: NodeId;
}

interface Acceptor {
  readonly promised: BallotNumber;
  readonly acceptedN: BallotNumber | null;
  readonly acceptedV: Value;
}

type ReportedVote = Pick<Acceptor, 'acceptedN' | 'acceptedV'>;

interface State {
  readonly acceptors: Readonly<Record<NodeId, Acceptor>>;
  /** The promises received for each ballot that has not proposed yet. */
  readonly promises: Readonly<Record<BallotNumber, Readonly<Record<NodeId, ReportedVote>>>>;
  /** The values proposed under each ballot; at most one in correct Paxos. */
  readonly proposed: Readonly<Record<BallotNumber, readonly Value[]>>;
  readonly hasCrashed: boolean;
  readonly hasPromisedAgain: boolean;
}

type Event =
  | { readonly n: BallotNumber; readonly do: 'promise'; readonly at: NodeId }
  | { readonly n: BallotNumber; readonly do: 'propose'; readonly v: Value }
  | { readonly n: BallotNumber; readonly do: 'accept'; readonly at: NodeId; readonly v: Value }
  | { readonly n: BallotNumber; readonly do: 'crash'; readonly at: NodeId };

/** Lower than all ballots. */
const NO_BALLOT = 0;

const initialAcceptor: Acceptor = { promised: NO_BALLOT, acceptedN: null, acceptedV: null };

/**
 * An abstract model of single-decree Paxos with optional deviations. A ballot proposes once all its acceptors have
 * promised, and any acceptor may then accept. Requests may be delayed, duplicated or lost.
 *
 * The state space is deliberately small: 1,041 states for three acceptors and three ballots that each ask a bare
 * majority. States hold no history, so a search that tracks only model states misses overwritten votes.
 */
export class VariantModel implements PlainModel<State, Event> {
  readonly acceptors: readonly NodeId[];
  readonly start: State;
  readonly #spec: VariantSpec;

  constructor(spec: VariantSpec) {
    this.#spec = spec;
    this.acceptors = spec.acceptors;
    this.start = {
      acceptors: Object.fromEntries(spec.acceptors.map((id) => [id, initialAcceptor])),
      promises: {},
      proposed: {},
      hasCrashed: false,
      hasPromisedAgain: false,
    };
  }

  events(state: State): readonly Event[] {
    const { acceptors, asks } = this.#spec;
    const ballots = asks.map((asked, i) => ({ n: i + 1, asked }));
    return [
      // Two paths lead to the same crashed state: with and without a lost promise. List the plain crash both first and
      // last, so that a search in either order takes it first, and misses the promise unless it tracks history.
      ...(this.#hasDeviation('loses-promise') ? this.#crashEvents(state) : []),
      ...ballots.flatMap(({ n, asked }) =>
        asked.filter((at) => this.#canPromise(state, n, at)).map((at): Event => ({ n, do: 'promise', at })),
      ),
      ...ballots.flatMap(({ n }) => this.#proposals(state, n).map((v): Event => ({ n, do: 'propose', v }))),
      ...ballots.flatMap(({ n }) =>
        acceptors.flatMap((at) => this.#acceptableValues(state, n, at).map((v): Event => ({ n, do: 'accept', at, v }))),
      ),
      ...this.#crashEvents(state),
    ];
  }

  step(state: State, event: Event): { readonly state: State; readonly happened: readonly PaxosEvent[] } {
    switch (event.do) {
      case 'promise':
        return this.#promise(state, event);
      case 'propose':
        return this.#propose(state, event);
      case 'accept': {
        const { n, at, v } = event;
        const before = state.acceptors[at] ?? initialAcceptor;
        const promised = this.#hasDeviation('no-raise', at) ? before.promised : Math.max(before.promised, n);
        return {
          state: withAcceptor(state, at, { promised, acceptedN: n, acceptedV: v }),
          happened: [{ type: 'accepted', from: at, n, v }],
        };
      }
      case 'crash':
        return {
          state: {
            ...withAcceptor(state, event.at, this.#afterCrash(state.acceptors[event.at] ?? initialAcceptor)),
            hasCrashed: true,
          },
          happened: [],
        };
    }
  }

  /** Whether the variant has this deviation and, if `acceptor` is given, whether it applies to that acceptor. */
  #hasDeviation(deviation: Deviation, acceptor: NodeId = this.#spec.at): boolean {
    return acceptor === this.#spec.at && this.#spec.habits.includes(deviation);
  }

  #canPromise(
    { acceptors, promises, proposed, hasCrashed, hasPromisedAgain }: State,
    n: BallotNumber,
    at: NodeId,
  ): boolean {
    // A ballot that has proposed takes no more promises.
    if (proposed[n]) return false;
    const { promised, acceptedN } = acceptors[at] ?? initialAcceptor;
    if (n > promised) return !hasCrashed || !this.#hasDeviation('loses-promise', at);
    if (n === promised) return this.#hasDeviation('promises-again', at) && !hasPromisedAgain;
    if (promises[n]?.[at]) return false;
    return (
      this.#hasDeviation('takes-back', at) ||
      (this.#hasDeviation('promises-below', at) && (acceptedN === null || acceptedN < n))
    );
  }

  #promise(state: State, { n, at }: { readonly n: BallotNumber; readonly at: NodeId }) {
    const { promised, acceptedN, acceptedV } = state.acceptors[at] ?? initialAcceptor;
    const reported: ReportedVote = this.#hasDeviation('tells-nothing', at)
      ? { acceptedN: null, acceptedV: null }
      : { acceptedN, acceptedV };
    const after = this.#hasDeviation('takes-back', at) ? n : Math.max(promised, n);
    const promises = { ...state.promises, [n]: { ...state.promises[n], [at]: reported } };
    const happened: PaxosEvent = { type: 'promise', from: at, n, ...reported };
    if (this.#hasDeviation('loses-promise', at)) return { state: { ...state, hasCrashed: true }, happened: [happened] };
    const hasPromisedAgain = state.hasPromisedAgain || n === promised;
    return {
      state: { ...withAcceptor(state, at, { promised: after, acceptedN, acceptedV }), promises, hasPromisedAgain },
      happened: [happened],
    };
  }

  /** Returns the values that the proposer of ballot `n` may propose now. */
  #proposals({ promises, proposed }: State, n: BallotNumber): readonly Value[] {
    const { asks, values } = this.#spec;
    const ownValue = values[n - 1] ?? null;
    if (proposed[n])
      return this.#hasDeviation('two-values') && proposed[n].length === 1 ? [`${String(ownValue)}!`] : [];
    const received = promises[n] ?? {};
    const quorum = asks[n - 1] ?? [];
    const needed = this.#hasDeviation('one-promise') ? 1 : quorum.length;
    if (Object.keys(received).length < needed) return [];
    // Reported votes, in the order of `asks`.
    const reported = quorum.flatMap((at) => (received[at] && received[at].acceptedN !== null ? [received[at]] : []));
    return [this.#chooseValue(reported, ownValue)];
  }

  #chooseValue(reported: readonly ReportedVote[], ownValue: Value): Value {
    if (reported.length === 0 || this.#hasDeviation('own-value')) return ownValue;
    const ballot = ({ acceptedN }: ReportedVote): BallotNumber => acceptedN ?? NO_BALLOT;
    const count = ({ acceptedV }: ReportedVote): number =>
      reported.filter((vote) => vote.acceptedV === acceptedV).length;
    const pickBest = (better: (a: ReportedVote, b: ReportedVote) => boolean): Value =>
      reported.reduce((best, vote) => (better(vote, best) ? vote : best)).acceptedV;
    if (this.#hasDeviation('first-told')) return pickBest(() => false);
    if (this.#hasDeviation('most-told')) return pickBest((a, b) => count(a) > count(b));
    return pickBest((a, b) => ballot(a) > ballot(b));
  }

  #propose(state: State, { n, v }: { readonly n: BallotNumber; readonly v: Value }) {
    const { [n]: _consumed, ...promises } = state.promises;
    const proposed = { ...state.proposed, [n]: [...(state.proposed[n] ?? []), v] };
    const happened: PaxosEvent = { type: 'accept', n, v };
    return { state: { ...state, promises, proposed }, happened: [happened] };
  }

  /** Returns the values that the acceptor would now accept under ballot `n`, except its current vote. */
  #acceptableValues({ acceptors, proposed }: State, n: BallotNumber, at: NodeId): readonly Value[] {
    const { promised, acceptedN, acceptedV } = acceptors[at] ?? initialAcceptor;
    if (this.#hasDeviation('accepts-above') ? n <= promised : n < promised && !this.#hasDeviation('accepts-below', at))
      return [];
    return (proposed[n] ?? []).filter((v) => acceptedN !== n || acceptedV !== v);
  }

  #crashEvents({ acceptors, hasCrashed }: State): readonly Event[] {
    const { at } = this.#spec;
    const { promised } = acceptors[at] ?? initialAcceptor;
    if (this.#hasDeviation('loses-promise')) return hasCrashed ? [] : [{ n: Math.max(promised, 1), do: 'crash', at }];
    const mayCrash =
      this.#hasDeviation('crashes') || this.#hasDeviation('forgets-promise') || this.#hasDeviation('forgets-vote');
    return mayCrash && !hasCrashed && promised !== NO_BALLOT ? [{ n: promised, do: 'crash', at }] : [];
  }

  #afterCrash(acceptor: Acceptor): Acceptor {
    if (this.#hasDeviation('forgets-promise')) return { ...acceptor, promised: acceptor.acceptedN ?? NO_BALLOT };
    return this.#hasDeviation('forgets-vote') ? { ...acceptor, acceptedN: null, acceptedV: null } : acceptor;
  }
}

function withAcceptor(state: State, at: NodeId, acceptor: Acceptor): State {
  return { ...state, acceptors: { ...state.acceptors, [at]: acceptor } };
}
