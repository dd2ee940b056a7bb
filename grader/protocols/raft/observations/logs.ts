import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { NodeId } from '../../../harness/node/node.ts';
import { ClusterObserver } from '../../cluster-observer.ts';
import type { Answer, AppendEntries, AppendEntriesReply, ClientCommand, InstallSnapshot } from '../messages.ts';
import { entryOf, firstDifference, lastIndexOf, termOf, type RaftStateCopy, type RaftDisk } from '../accessors.ts';
import type { Index, Term } from '../state.ts';
import { readAll, type ObservationSite, type TestTrace } from '../../../harness/protocol/observations.ts';
import type { Emission, StepEvent, TypedEffect } from '../../../harness/trace/typed-events.ts';
import type { RaftTypes } from '../trace-types.ts';

/** Facts from traces about Raft logs, used to diagnose mistakes. Each list has one item per occurrence. */
export interface LogObservations {
  /** A server became leader. */
  readonly elections: readonly StepObservation[];
  /** A leader received an AppendEntries reply. */
  readonly answers: readonly AppendReplyObservation[];
  /** A server handled AppendEntries. */
  readonly appends: readonly AppendObservation[];
  /** A leader received a client's command. */
  readonly commands: readonly (StepObservation & { readonly message: ClientCommand })[];
  /** A leader changed its log for a command, and began no write for the rest of the run. */
  readonly unpersistedCommands: readonly StepObservation[];
  /** A leader raised its commitIndex. */
  readonly commits: readonly CommitObservation[];
  /** A server sent AppendEntries in its current term. */
  readonly sent: readonly SentAppendObservation[];
  /** A server handled InstallSnapshot. */
  readonly installs: readonly InstallObservation[];
  /** A server applied an entry. */
  readonly applies: readonly ApplyObservation[];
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

export interface AppendObservation extends StepObservation {
  readonly message: AppendEntries;
  /** The reply, if one was sent. */
  readonly reply?: AppendEntriesReply;
  /** Whether the reply was sent before its term, or the in-memory entries that it acknowledges, were on disk. */
  readonly wasUnwritten: boolean;
  /** The term of the receiver's entry at prevLogIndex; undefined if it had none. */
  readonly previous: Term | undefined;
  /** Whether the receiver deleted entries that did not conflict with the message. */
  readonly lostEntries: boolean;
  /** Whether the receiver changed its log but left an old entry at or after the first conflict. */
  readonly keptConflict: boolean;
}

export interface InstallObservation extends StepObservation {
  readonly message: InstallSnapshot;
  /** Whether lastApplied or commitIndex decreased. */
  readonly wentBack: boolean;
  /** Whether the receiver had the snapshot's last entry, yet deleted entries after it. */
  readonly lostSuffix: boolean;
}

export interface CommitObservation extends StepObservation {
  /** The new commitIndex, and the term of that entry. */
  readonly index: Index;
  readonly term: Term | undefined;
  readonly servers: number;
  /** The number of servers with the entry on disk, and whether the leader is one of them. */
  readonly copies: number;
  readonly hasOwnCopy: boolean;
}

export interface SentAppendObservation {
  readonly test: string;
  readonly message: AppendEntries;
  /** Whether prevLogIndex, prevLogTerm and `entries` match the sender's log. */
  readonly fitsLog: boolean;
  /**
   * Whether a non-leader sent the message right after a write completed, which suggests a stale check before an
   * `await`.
   */
  readonly isLate: boolean;
}

export interface ApplyObservation extends ObservationSite {
  readonly index: Index;
  /** Whether the index was at most the server's commitIndex. */
  readonly isCommitted: boolean;
  /** Whether the server had already applied the entry since its last restart. */
  readonly isAgain: boolean;
}

export function observeLogs(traces: readonly TestTrace[]): LogObservations {
  return readAll<LogObservations>(traces, LogObserver);
}

/** Collects observations while tracking each server's state and disk. */
class LogObserver extends ClusterObserver<RaftTypes> implements LogObservations {
  readonly elections: StepObservation[] = [];
  readonly answers: AppendReplyObservation[] = [];
  readonly appends: AppendObservation[] = [];
  readonly commands: (StepObservation & { readonly message: ClientCommand })[] = [];
  unpersistedCommands: StepObservation[] = [];
  readonly commits: CommitObservation[] = [];
  readonly sent: SentAppendObservation[] = [];
  readonly installs: InstallObservation[] = [];
  readonly applies: ApplyObservation[] = [];
  readonly lateChanges: StepObservation[] = [];
  readonly #lastSteps = new Map<NodeId, StepEvent['event']['kind']>();
  /** The indices that each server has applied since its last restart. */
  readonly #applied = new Map<NodeId, ReadonlySet<Index>>();

  protected override onRestart(node: NodeId): void {
    this.#applied.delete(node);
  }

  protected onStep({ node, event, before, after, changed }: StepEvent<RaftTypes>): void {
    const step = { ...this.at(node), before, after };
    this.#lastSteps.set(node, event.kind);
    if (event.kind === 'durable' && isLateChange(step, changed)) this.lateChanges.push(step);
    if (event.kind === 'message' && isInstallSnapshot(event.message))
      this.installs.push(observeInstall(step, event.message));
    if (event.kind === 'message' && isAppendEntries(event.message))
      this.appends.push(observeAppend(step, event.message, changed.includes('log')));
    if (event.kind === 'reply' && isAppendEntries(event.request) && step.before.role === 'leader') {
      this.answers.push(
        observeReply(step, { from: event.from, request: event.request, reply: event.reply as AppendEntriesReply }),
      );
    }
    if (step.after.role !== 'leader') return;
    const wasLeader = step.before.role === 'leader' && step.before.currentTerm === step.after.currentTerm;
    if (!wasLeader) this.elections.push(step);
    if (wasLeader && event.kind === 'client') this.commands.push({ ...step, message: event.message as ClientCommand });
    if (wasLeader && event.kind === 'client' && changed.includes('log')) this.unpersistedCommands.push(step);
    if (step.after.commitIndex > step.before.commitIndex) this.commits.push(this.#observeCommit(step));
  }

  #observeCommit(step: StepObservation): CommitObservation {
    const index = step.after.commitIndex;
    const term = termOf(step.after, index);
    const disksWithEntry = [...this.disks].filter(
      ([, disk]) => index <= lastIndexOf(disk) && termOf(disk, index) === term,
    );
    const hasOwnCopy = disksWithEntry.some(([node]) => node === step.node);
    return { ...step, index, term, servers: this.disks.size, copies: disksWithEntry.length, hasOwnCopy };
  }

  #readApply(node: NodeId, index: Index, state: RaftStateCopy | undefined): void {
    const applied = this.#applied.get(node) ?? new Set();
    const isCommitted = state !== undefined && index <= state.commitIndex;
    this.applies.push({ ...this.at(node), index, isCommitted, isAgain: applied.has(index) });
    this.#applied.set(node, new Set(applied).add(index));
  }

  protected onEffect({ node, effect }: Emission<TypedEffect<RaftTypes>>): void {
    const state = this.states.get(node);
    const disk = this.disks.get(node);
    if (effect.kind === 'persist')
      this.unpersistedCommands = this.unpersistedCommands.filter((step) => step.node !== node);
    if (effect.kind === 'apply') this.#readApply(node, effect.index, state);
    if (effect.kind === 'send' && isAppendEntries(effect.message) && state?.currentTerm === effect.message.term) {
      this.sent.push({
        test: this.at(node).test,
        message: effect.message,
        fitsLog: fitsLog(effect.message, state),
        isLate: state.role !== 'leader' && this.#lastSteps.get(node) === 'durable',
      });
    }
    if (effect.kind !== 'reply' || !isAppendEntries(effect.request)) return;
    const reply = effect.reply as AppendEntriesReply | null | undefined;
    if (!isRecord(reply)) return;
    // Match the reply to the latest equal message that this server has not answered.
    const position = this.appends.findLastIndex(
      (append) => append.node === node && !append.reply && isEqual(append.message, effect.request),
    );
    const found = this.appends[position];
    if (found && disk) this.appends[position] = { ...found, reply, wasUnwritten: isUnwritten(found, reply, disk) };
  }
}

/** Also checks the fields, because submitted code may send malformed messages. */
export function isAppendEntries(message: unknown): message is AppendEntries {
  const { type, prevLogIndex, entries } = message as Partial<Record<keyof AppendEntries, unknown>>;
  return type === 'AppendEntries' && typeof prevLogIndex === 'number' && Array.isArray(entries);
}

function isInstallSnapshot(message: unknown): message is InstallSnapshot {
  const { type, lastIncludedIndex } = message as Partial<Record<keyof InstallSnapshot, unknown>>;
  return type === 'InstallSnapshot' && typeof lastIncludedIndex === 'number';
}

function observeInstall(step: StepObservation, message: InstallSnapshot): InstallObservation {
  const { before, after } = step;
  const { lastIncludedIndex, lastIncludedTerm } = message;
  const termsMatch =
    entryOf(before, lastIncludedIndex)?.term === lastIncludedTerm && message.term >= before.currentTerm;
  return {
    ...step,
    message,
    wentBack: after.lastApplied < before.lastApplied || after.commitIndex < before.commitIndex,
    lostSuffix: termsMatch && lastIndexOf(after) < lastIndexOf(before),
  };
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

function observeAppend(step: StepObservation, message: AppendEntries, hasNewLog: boolean): AppendObservation {
  const { before, after } = step;
  const previous = termOf(before, message.prevLogIndex);
  const termsMatch = previous === message.prevLogTerm;
  // If the consistency check fails, the entries from prevLogIndex onwards may be deleted.
  const conflictIndex = termsMatch ? firstConflict(before, message) : message.prevLogIndex;
  const isChanged = hasNewLog && message.term >= before.currentTerm;
  return {
    ...step,
    message,
    previous,
    wasUnwritten: false,
    lostEntries:
      isChanged &&
      indices(before).some((index) => index < conflictIndex && termOf(after, index) !== termOf(before, index)),
    keptConflict:
      isChanged &&
      termsMatch &&
      indices(after).some((index) => index >= conflictIndex && isLeftoverEntry(index, step, message)),
  };
}

/** Returns the first index at which the log conflicts with the message, or Infinity. */
function firstConflict(before: RaftStateCopy, { prevLogIndex, entries }: AppendEntries): Index {
  const position = entries.findIndex(
    (entry, i) => prevLogIndex + 1 + i <= lastIndexOf(before) && termOf(before, prevLogIndex + 1 + i) !== entry.term,
  );
  return position < 0 ? Infinity : prevLogIndex + 1 + position;
}

function isLeftoverEntry(
  index: Index,
  { before, after }: StepObservation,
  { prevLogIndex, entries }: AppendEntries,
): boolean {
  const isSame = index <= lastIndexOf(before) && termOf(after, index) === termOf(before, index);
  return isSame && termOf(after, index) !== entries[index - prevLogIndex - 1]?.term;
}

function isUnwritten({ message, after }: AppendObservation, reply: AppendEntriesReply, disk: RaftDisk): boolean {
  const isOnlyInMemory = (term: Term, index: Index): boolean =>
    termOf(after, index) === term && termOf(disk, index) !== term;
  const confirmed = reply.success ? message.entries : [];
  return (
    reply.term > disk.currentTerm || confirmed.some(({ term }, i) => isOnlyInMemory(term, message.prevLogIndex + 1 + i))
  );
}

function indices(state: RaftStateCopy): readonly Index[] {
  return Array.from({ length: lastIndexOf(state) }, (_, i) => i + 1);
}

function fitsLog({ prevLogIndex, prevLogTerm, entries }: AppendEntries, state: RaftStateCopy): boolean {
  return (
    termOf(state, prevLogIndex) === prevLogTerm &&
    entries.every((entry, i) => isEqual(entry, entryOf(state, prevLogIndex + 1 + i)))
  );
}
