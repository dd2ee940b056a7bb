import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { Plain } from '../../../harness/node/plain.ts';
import type { ProtocolTypes, BeginEvent, StepEvent, ApplyEffect } from '../../../harness/trace/typed-events.ts';
import type { ApplyResult } from '../parts.ts';
import type { Index, Command, LogEntry } from '../state.ts';
import { snapshotIndexOf, entryOf, type RaftStateCopy, type RaftTypes } from '../trace-types.ts';

/** The state fields that track applied commands. Multi-Paxos has no commitIndex, because its chosen slots may have gaps. */
export type ApplyState = Pick<RaftStateCopy, 'lastApplied' | 'sessions'> &
  Partial<Pick<RaftStateCopy, 'commitIndex' | 'snapshot'>>;

/** The types for the checkers that Raft shares with Multi-Paxos. */
export interface ApplyTypes extends ProtocolTypes {
  readonly state: ApplyState;
}

/** Returns the last index covered by the snapshot, or 0 if there is none. */
export function lastSnapshotIndex({ snapshot = null }: ApplyState): Index {
  return snapshotIndexOf({ snapshot });
}

/** A command's expected result. Error messages are not compared, and `any` means that the result is unspecified. */
export type ExpectedOutcome = { readonly ok: true; readonly value: Plain } | { readonly ok: false } | 'any';

/** A committed command and its expected result when the log is executed in order. */
export interface ExecutedCommand {
  readonly command: Command;
  readonly outcome: ExpectedOutcome;
}

/** A client's last executed request. Raft §8. */
interface Session {
  readonly seq: number;
  readonly outcome: ExpectedOutcome;
}

/** The committed log observed so far, executed on a model of the key-value store. Equal logs give equal plain data. */
export interface CommittedHistory {
  /** The contiguous prefix of the log; entry `i` is at position `i - 1`. */
  readonly executed: readonly ExecutedCommand[];
  /** Committed entries that cannot be executed yet, because a snapshot hides earlier ones. */
  readonly ahead: ReadonlyMap<Index, Command>;
  /** The highest index covered by a snapshot at the start of the run. */
  readonly hiddenThrough: Index;
  readonly contents: ReadonlyMap<string, Plain>;
  readonly sessions: ReadonlyMap<string, Session>;
}

export const emptyHistory: CommittedHistory = {
  executed: [],
  ahead: new Map(),
  hiddenThrough: 0,
  contents: new Map(),
  sessions: new Map(),
};

/** Whether the history has no known gaps. */
export function isComplete({ executed, ahead, hiddenThrough }: CommittedHistory): boolean {
  return ahead.size === 0 && executed.length >= hiddenThrough;
}

/** Records how much of the log the initial snapshots hide. */
export function recordSnapshots(history: CommittedHistory, { states }: BeginEvent<ApplyTypes>): CommittedHistory {
  return {
    ...history,
    hiddenThrough: Math.max(history.hiddenThrough, ...Object.values(states).map(lastSnapshotIndex)),
  };
}

export function recordApplied(history: CommittedHistory, { index, entry }: ApplyEffect<ApplyTypes>): CommittedHistory {
  return withEntry(history, index, toEntry(entry));
}

/** Adds the entries that a Raft step commits. Multi-Paxos entries are recorded only when they are applied. */
export function recordCommits(history: CommittedHistory, step: StepEvent<ApplyTypes>): CommittedHistory {
  if (!isRaftStep(step) || step.after.commitIndex <= step.before.commitIndex) return history;
  let next = history;
  for (let index = step.before.commitIndex + 1; index <= step.after.commitIndex; index++) {
    // The step that commits an entry may also compact it into a snapshot.
    next = withEntry(next, index, entryOf(step.after, index) ?? entryOf(step.before, index));
  }
  return next;
}

export function isRaftStep(step: StepEvent | StepEvent<ApplyTypes>): step is StepEvent<RaftTypes> {
  return !('accepted' in step.after);
}

/** Normalizes an apply effect's payload: Raft reports log entries, Multi-Paxos bare commands. */
function toEntry(applied: unknown): Pick<LogEntry, 'command'> | undefined {
  if (!isRecord(applied)) return undefined;
  return { command: (isRecord(applied['command']) ? applied['command'] : applied) as Command };
}

/** The first entry seen at an index wins; State Machine Safety reports conflicts. */
function withEntry(
  history: CommittedHistory,
  index: Index,
  entry: Pick<LogEntry, 'command'> | undefined,
): CommittedHistory {
  if (!entry || index <= history.executed.length || history.ahead.has(index)) return history;
  if (index > history.executed.length + 1)
    return { ...history, ahead: new Map(history.ahead).set(index, entry.command) };
  let next = execute(history, entry.command);
  for (;;) {
    const following = next.executed.length + 1;
    const command = next.ahead.get(following);
    if (command === undefined) return next;
    next = execute({ ...next, ahead: new Map([...next.ahead].filter(([at]) => at !== following)) }, command);
  }
}

/** Returns the result that each command must have when a log of them is executed in order. */
export function expectedOutcomes(commands: readonly Command[]): readonly ExpectedOutcome[] {
  return commands.reduce(execute, emptyHistory).executed.map(({ outcome }) => outcome);
}

/** Executes the next command. A duplicate request gets its earlier result, and an older request is skipped. */
function execute(history: CommittedHistory, command: Command): CommittedHistory {
  const session = sessionOf(command);
  const last = session && history.sessions.get(session.clientId);
  if (last && session.seq <= last.seq) {
    return {
      ...history,
      executed: [...history.executed, { command, outcome: session.seq === last.seq ? last.outcome : 'any' }],
    };
  }
  const { outcome, contents } = applyToStore(history.contents, command);
  return {
    ...history,
    contents,
    executed: [...history.executed, { command, outcome }],
    ...(session && { sessions: new Map(history.sessions).set(session.clientId, { seq: session.seq, outcome }) }),
  };
}

/** Whether a later request of the same client has been executed, so the client no longer awaits this reply. */
export function isSuperseded({ sessions }: CommittedHistory, command: Command): boolean {
  const session = sessionOf(command);
  return session !== undefined && session.seq < (sessions.get(session.clientId)?.seq ?? session.seq);
}

function sessionOf(command: Command): { readonly clientId: string; readonly seq: number } | undefined {
  const { clientId, seq } = command as Partial<Command>;
  return clientId === undefined || seq === undefined ? undefined : { clientId, seq };
}

type Contents = CommittedHistory['contents'];

function applyToStore(
  contents: Contents,
  command: Command,
): { readonly outcome: ExpectedOutcome; readonly contents: Contents } {
  const done = { ok: true, value: null } as const;
  switch (command.op) {
    case 'put':
      return { outcome: done, contents: new Map(contents).set(command.key, command.value) };
    case 'delete': {
      const remaining = new Map(contents);
      remaining.delete(command.key);
      return { outcome: done, contents: remaining };
    }
    case 'get':
      return { outcome: { ok: true, value: contents.get(command.key) ?? null }, contents };
    case 'cas': {
      const { key, expected, value } = command;
      if (!contents.has(key) || !isEqual(contents.get(key), expected)) return { outcome: { ok: false }, contents };
      return { outcome: done, contents: new Map(contents).set(key, value) };
    }
    case 'noop':
      return { outcome: done, contents };
    default:
      return { outcome: { ok: false }, contents };
  }
}

/** Whether `result` matches the expected outcome. A missing value counts as null. */
export function matchesOutcome(result: unknown, outcome: ExpectedOutcome): boolean {
  if (outcome === 'any') return true;
  const { ok, value } = (result ?? {}) as { readonly ok?: unknown; readonly value?: unknown };
  return outcome.ok ? ok === true && isEqual(value ?? null, outcome.value) : ok === false;
}

/** Formats an outcome, omitting any error message. */
export function outcomeText(outcome: ExpectedOutcome | ApplyResult): string {
  if (outcome === 'any') return 'any result';
  return outcome.ok ? `ok, value ${JSON.stringify(outcome.value)}` : 'not ok';
}

/** Returns the command of a client's request, if it has one. */
export function commandOf(request: unknown): Command | undefined {
  return (request as { readonly command?: Command } | null | undefined)?.command;
}
