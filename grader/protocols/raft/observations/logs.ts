import type { NodeId } from '../../../harness/node/node.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import type { Answer, AppendEntries, AppendEntriesReply } from '../messages.ts';
import { firstDifference, lastIndexOf, type RaftStateCopy, type RaftTypes } from '../trace-types.ts';
import type { Index } from '../state.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';

/** Facts from traces about Raft logs, used to diagnose mistakes. Each list has one item per occurrence. */
export interface LogObservations {
  /** A server became leader. */
  readonly elections: readonly StepObservation[];
  /** A leader received an AppendEntries reply. */
  readonly answers: readonly AppendReplyObservation[];
  /** A leader changed its log for a command, and began no write for the rest of the run. */
  readonly unpersistedCommands: readonly StepObservation[];
  /** A non-leader sent AppendEntries in its term right after a write, which suggests a stale check before an `await`. */
  readonly lateSends: readonly ObservationSite[];
  /** A server changed its term, vote or log when a write completed, instead of when the triggering event arrived. */
  readonly lateChanges: readonly StepObservation[];
}

/** A server's state before and after handling one event. */
export interface StepObservation extends ObservationSite {
  readonly before: RaftStateCopy;
  readonly after: RaftStateCopy;
}

export interface AppendReplyObservation extends StepObservation, Answer<AppendEntries, AppendEntriesReply> {
  /** The peer's matchIndex (`match`) and nextIndex (`next`) before and after the step; 0 if unset. */
  readonly match: readonly [before: Index, after: Index];
  readonly next: readonly [before: Index, after: Index];
}

export function observeLogs(traces: readonly TestTrace[]): LogObservations {
  return readAll<LogObservations>(traces, LogObserver);
}

class LogObserver extends ClusterObserver<RaftTypes> implements LogObservations {
  readonly elections: StepObservation[] = [];
  readonly answers: AppendReplyObservation[] = [];
  unpersistedCommands: StepObservation[] = [];
  readonly lateSends: ObservationSite[] = [];
  readonly lateChanges: StepObservation[] = [];
  readonly #lastSteps = new Map<NodeId, StepEvent['event']['kind']>();

  protected onStep({ node, event, before, after, changed }: StepEvent<RaftTypes>): void {
    const step = { ...this.at(node), before, after };
    this.#lastSteps.set(node, event.kind);
    if (event.kind === 'durable' && isLateChange(step, changed)) this.lateChanges.push(step);
    if (event.kind === 'reply' && isAppendEntries(event.request) && step.before.role === 'leader') {
      this.answers.push(
        observeReply(step, { from: event.from, request: event.request, reply: event.reply as AppendEntriesReply }),
      );
    }
    if (step.after.role !== 'leader') return;
    const wasLeader = step.before.role === 'leader' && step.before.currentTerm === step.after.currentTerm;
    if (!wasLeader) this.elections.push(step);
    if (wasLeader && event.kind === 'client' && changed.includes('log')) this.unpersistedCommands.push(step);
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    if (effect.kind === 'persist')
      this.unpersistedCommands = this.unpersistedCommands.filter((step) => step.node !== node);
    const state = this.states.get(node);
    if (effect.kind !== 'send' || !isAppendEntries(effect.message) || state?.currentTerm !== effect.message.term)
      return;
    if (state.role !== 'leader' && this.#lastSteps.get(node) === 'durable') this.lateSends.push(this.at(node));
  }
}

/** Also checks the fields, because submitted code may send malformed messages. */
export function isAppendEntries(message: unknown): message is AppendEntries {
  const { type, prevLogIndex, entries } = message as Partial<Record<keyof AppendEntries, unknown>>;
  return type === 'AppendEntries' && typeof prevLogIndex === 'number' && Array.isArray(entries);
}

/** Whether the step changed the term, the vote or the log's contents. Compaction does not count. */
function isLateChange({ before, after }: StepObservation, changed: readonly string[]): boolean {
  if (changed.includes('currentTerm') || changed.includes('votedFor')) return true;
  return changed.includes('log') && firstDifference(before, after) <= Math.max(lastIndexOf(before), lastIndexOf(after));
}

function observeReply(
  step: StepObservation,
  { from, request, reply }: Answer<AppendEntries, AppendEntriesReply>,
): AppendReplyObservation {
  const { before, after } = step;
  return {
    ...step,
    from,
    request,
    reply,
    match: [before.matchIndex[from] ?? 0, after.matchIndex[from] ?? 0],
    next: [before.nextIndex[from] ?? 0, after.nextIndex[from] ?? 0],
  };
}
