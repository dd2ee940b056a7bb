import { isEqual } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import type { RequestVote, RequestVoteReply } from '../messages.ts';
import type { StepObservation } from './logs.ts';
import {
  readAll,
  type ObservationSite,
  type TestTrace,
  type WrongRow,
} from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';
import type { RaftTypes } from '../trace-types.ts';

/**
 * Facts from traces about votes and elections, used to diagnose mistakes. PreVotes are excluded because they are not
 * binding.
 */
export interface VoteObservations {
  /** A vote was granted. */
  readonly granted: readonly GrantedVote[];
  /** A server became leader. */
  readonly wins: readonly ElectionWin[];
  /** A server cleared or changed its vote within a term while handling a message, reply or timer. */
  readonly forgotten: readonly StepObservation[];
}

export interface GrantedVote extends ObservationSite {
  readonly request: RequestVote;
  /** Whether the vote was sent before it was on disk. */
  readonly wasUnwritten: boolean;
}

export interface ElectionWin extends StepObservation {
  /** Number of distinct votes received in this term, including the self-vote. */
  readonly votes: number;
  /** Number of vote replies received since the last restart, including denials, duplicates and other terms. */
  readonly answers: number;
  readonly servers: number;
  /** Whether the winner's self-vote was only in memory. */
  readonly wasUnwritten: boolean;
}

/** A wrong decision on whether a candidate's log is up to date. */
export interface WrongVote {
  readonly granted: boolean;
  /** The candidate's last log term (`byTerm`) and last index (`byLength`), minus the voter's. */
  readonly byTerm: number;
  readonly byLength: number;
}

export function observeVotes(traces: readonly TestTrace[]): VoteObservations {
  return readAll<VoteObservations>(traces, VoteObserver);
}

/**
 * Extracts wrong votes from the failed table-test rows that compare the ends of two logs. `value` is a row's actual
 * result and `should` the expected one.
 */
export function observeWrongVotes(rows: readonly WrongRow[]): readonly WrongVote[] {
  return rows.flatMap(({ inputs: { byTerm, byLength }, value, should }) => {
    if (typeof byTerm !== 'number' || typeof byLength !== 'number') return [];
    return typeof value === 'boolean' && typeof should === 'boolean' ? [{ granted: value, byTerm, byLength }] : [];
  });
}

/** Collects observations while tracking each server's disk and received votes. */
class VoteObserver extends ClusterObserver<RaftTypes> implements VoteObservations {
  readonly granted: GrantedVote[] = [];
  readonly wins: ElectionWin[] = [];
  readonly forgotten: StepObservation[] = [];
  /** The voters for each candidate and term, since the candidate's last restart. */
  readonly #voters = new Map<string, Set<NodeId>>();
  /** Number of vote replies that each server has received since its last restart. */
  readonly #replyCounts = new Map<NodeId, number>();

  protected override onCrash(node: NodeId): void {
    for (const key of this.#voters.keys()) if (key.startsWith(`${node} `)) this.#voters.delete(key);
    this.#replyCounts.delete(node);
  }

  protected onStep({ node, event, before, after }: StepEvent<RaftTypes>): void {
    const step = { ...this.at(node), before, after };
    if (event.kind === 'reply' && isRequestVote(event.request)) {
      this.#replyCounts.set(node, (this.#replyCounts.get(node) ?? 0) + 1);
      if (isGranted(event.reply)) this.#votersOf(node, event.request.term).add(event.from);
    }
    const isSameTerm = before.currentTerm === after.currentTerm;
    // Exclude write completions: a vote that changes then was decided in an earlier step.
    const isNewInput = event.kind === 'message' || event.kind === 'reply' || event.kind === 'timer';
    if (isNewInput && isSameTerm && before.votedFor !== null && !isEqual(before.votedFor, after.votedFor))
      this.forgotten.push(step);
    if (after.role !== 'leader' || (before.role === 'leader' && isSameTerm)) return;
    const voters = new Set(this.#votersOf(node, after.currentTerm)).add(node);
    const disk = this.disks.get(node);
    this.wins.push({
      ...step,
      votes: voters.size,
      answers: this.#replyCounts.get(node) ?? 0,
      servers: this.disks.size,
      wasUnwritten: after.votedFor === node && (disk?.currentTerm !== after.currentTerm || disk.votedFor !== node),
    });
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    if (effect.kind !== 'reply' || !isRequestVote(effect.request) || !isGranted(effect.reply)) return;
    const { request } = effect;
    const disk = this.disks.get(node);
    const isWritten =
      disk &&
      (disk.currentTerm > request.term || (disk.currentTerm === request.term && disk.votedFor === request.candidateId));
    this.granted.push({ ...this.at(node), request, wasUnwritten: !isWritten });
  }

  #votersOf(node: NodeId, term: number): Set<NodeId> {
    const key = `${node} ${term}`;
    return this.#voters.getOrInsertComputed(key, () => new Set());
  }
}

/** Excludes PreVotes, and malformed messages from submitted code. */
function isRequestVote(message: unknown): message is RequestVote {
  const { type, term, preVote } = message as Partial<Record<keyof RequestVote, unknown>>;
  return type === 'RequestVote' && typeof term === 'number' && preVote !== true;
}

function isGranted(reply: unknown): boolean {
  return (reply as Partial<RequestVoteReply> | null | undefined)?.voteGranted === true;
}
