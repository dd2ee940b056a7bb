import type { NodeId } from '../../harness/node/node.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { readAll, TraceReader, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import { emissionOf, type TypedEvent } from '../../harness/trace/typed-events.ts';
import { ownMessage, type TendermintVote } from './messages.ts';
import type { TendermintTypes } from './state.ts';

/** Facts about correct validators, extracted from failing runs to diagnose mistakes. */
export interface TendermintObservations {
  /** Prevotes for a value other than the one that the validator last precommitted at that height. */
  readonly turns: readonly ConflictingVote[];
  /** Second votes of one type in one round. */
  readonly contradictions: readonly ConflictingVote[];
}

export interface ConflictingVote extends ObservationSite {
  /** Whether the validator restarted after the earlier vote. */
  readonly isRestarted: boolean;
}

interface SentVote {
  readonly vote: Signed<TendermintVote>;
  isRestarted: boolean;
}

export function observeTendermint(traces: readonly TestTrace[]): TendermintObservations {
  return readAll<TendermintObservations>(traces, TendermintObserver);
}

class TendermintObserver extends TraceReader<TendermintTypes> implements TendermintObservations {
  readonly turns: ConflictingVote[] = [];
  readonly contradictions: ConflictingVote[] = [];
  readonly #sent = new Map<NodeId, SentVote[]>();
  #faulty: readonly NodeId[] = [];

  read(event: TypedEvent<TendermintTypes>): void {
    if (event.kind === 'begin') this.#faulty = Object.keys(event.adversaries ?? {});
    if (!('node' in event) || this.#faulty.includes(event.node)) return;
    const sent = this.#sent.getOrInsert(event.node, []);
    if (event.kind === 'restart') for (const earlier of sent) earlier.isRestarted = true;
    const effect = emissionOf(event)?.effect;
    const vote = effect?.kind === 'send' ? ownMessage(effect.message, event.node) : undefined;
    if (!vote || vote.type === 'proposal' || sent.some((one) => one.vote.signature === vote.signature)) return;
    this.#compare(event.node, vote, sent);
    sent.push({ vote, isRestarted: false });
  }

  #compare(node: NodeId, { type, height, round, id }: Signed<TendermintVote>, sent: readonly SentVote[]): void {
    const atHeight = sent.filter(({ vote }) => vote.height === height);
    const other = atHeight.find(({ vote }) => vote.type === type && vote.round === round);
    if (other) this.contradictions.push({ ...this.at(node), isRestarted: other.isRestarted });
    const lock = atHeight.findLast(({ vote }) => vote.round < round && vote.type === 'precommit' && vote.id !== null);
    if (type === 'prevote' && id !== null && lock && lock.vote.id !== id)
      this.turns.push({ ...this.at(node), isRestarted: lock.isRestarted });
  }
}
