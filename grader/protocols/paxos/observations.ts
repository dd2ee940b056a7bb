import { canonicalText, isRecord } from '../../harness/kernel/plain.ts';
import { isClient, type Message, type NodeId } from '../../harness/node/node.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../harness/trace/typed-events.ts';
import { ClusterObserver } from '../cluster-observer.ts';
import { isBelow } from './ballots.ts';
import type { Accept, Prepare } from './messages.ts';
import type { PaxosTypes } from './trace-types.ts';

/** Facts extracted from Paxos traces, used to diagnose mistakes. Each list has one item per occurrence. */
export interface PaxosObservations {
  /** An acceptor sent a promise before it was on disk. */
  readonly unwrittenPromises: readonly ObservationSite[];
  /** A proposer reported a value as chosen that a majority has accepted, but only if all ballots count together. */
  readonly mixedQuorums: readonly ObservationSite[];
}

interface Vote {
  readonly from: NodeId;
  readonly n: string;
  readonly v: string;
}

export function observePaxos(traces: readonly TestTrace[]): PaxosObservations {
  return readAll<PaxosObservations>(traces, PaxosObserver);
}

class PaxosObserver extends ClusterObserver<PaxosTypes> implements PaxosObservations {
  readonly unwrittenPromises: ObservationSite[] = [];
  readonly mixedQuorums: ObservationSite[] = [];
  /** The votes that each proposer has received since its last restart. */
  readonly #votes = new Map<NodeId, Vote[]>();

  protected override onRestart(node: NodeId): void {
    this.#votes.delete(node);
  }

  protected onStep({ node, event }: StepEvent<PaxosTypes>): void {
    if (event.kind !== 'reply' || !isAccept(event.request) || !hasType(event.reply, 'accepted')) return;
    const { n, v } = event.request;
    this.#votes.getOrInsert(node, []).push({ from: event.from, n: canonicalText(n), v: canonicalText(v) });
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<PaxosTypes>>): void {
    if (effect.kind === 'decide' && isClient(node)) this.#readDecision(node, canonicalText(effect.value));
    if (effect.kind !== 'reply' || !isPrepare(effect.request) || !hasType(effect.reply, 'promise')) return;
    const disk = this.disks.get(node);
    if (disk && isBelow(disk.promised, effect.request.n)) this.unwrittenPromises.push(this.at(node));
  }

  #readDecision(node: NodeId, value: string): void {
    const acceptors = [...this.disks.keys()].filter((id) => !isClient(id));
    const isQuorum = (votes: readonly Vote[]): boolean =>
      2 * new Set(votes.map(({ from }) => from)).size > acceptors.length;
    const votes = (this.#votes.get(node) ?? []).filter(({ v }) => v === value);
    const byBallot = Map.groupBy(votes, ({ n }) => n);
    if (isQuorum(votes) && !byBallot.values().some(isQuorum)) this.mixedQuorums.push(this.at(node));
  }
}

function hasType(reply: unknown, type: string): boolean {
  return isRecord(reply) && reply['type'] === type;
}

/** Also checks for `n`, because submitted code may send malformed messages. */
function isPrepare(message: Message): message is Prepare {
  return message.type === 'prepare' && 'n' in message;
}

function isAccept(message: Message): message is Accept {
  return message.type === 'accept' && 'n' in message;
}
