import { canonicalText, plainProblem, wrong, type CallOutcome, type Problem, type WrongFact } from '#harness/suite';
import type { AppendEntries, LogEntry } from '#tasks/task-01-log-replication';

/** Returns the AppendEntries messages that a call sent or returned. */
export function messagesOf({ result, effects }: CallOutcome): AppendEntries[] {
  const sent = effects.map((effect) => (effect.kind === 'send' ? effect.message : undefined));
  return [...sent, result].filter(
    (value): value is AppendEntries => (value as AppendEntries | undefined)?.type === 'AppendEntries',
  );
}

export function findMessageProblem(message: AppendEntries, outcome: CallOutcome, self = 'S1'): Problem | undefined {
  const { log, currentTerm, commitIndex } = outcome.state;
  const wrongField = (field: keyof AppendEntries): WrongFact => wrongMessage(message, outcome, field);
  const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  if (term !== currentTerm)
    return plainProblem(
      `it sent a message with term ${term}; expected currentTerm, ${currentTerm}`,
      wrongField('term'),
    );
  if (leaderId !== self)
    return plainProblem(`it sent leaderId ${leaderId}; expected its own id, ${self}`, wrongField('leaderId'));
  if (!Array.isArray(entries))
    return plainProblem('it sent a message whose entries field is not an array', wrongField('entries'));
  const expected = prevLogIndex === 0 ? 0 : log[prevLogIndex - 1]?.term;
  if (expected === undefined)
    return {
      kind: 'prev-index-outside-log',
      message: `the message has prevLogIndex ${prevLogIndex}, but it should be between 0 and the log's last index, ${log.length}`,
      details: {
        prevLogIndex,
      },
      wrong: wrongField('prevLogIndex'),
    };
  if (prevLogTerm !== expected)
    return {
      kind: 'wrong-prev-term',
      message: `the message has prevLogTerm ${prevLogTerm}, but the term at its prevLogIndex ${prevLogIndex} is ${expected}`,
      wrong: wrongField('prevLogTerm'),
    };
  const wrongAt = entries.findIndex((entry: LogEntry, i) => !isSameEntry(entry, log[prevLogIndex + i]));
  if (wrongAt >= 0)
    return {
      kind: 'wrong-entries',
      message: `entry ${prevLogIndex + 1 + wrongAt} in the message (prevLogIndex ${prevLogIndex}) differs from entry ${prevLogIndex + 1 + wrongAt} in the leader's log`,
      wrong: wrongField('entries'),
    };
  if (leaderCommit > commitIndex)
    return plainProblem(
      `it sent leaderCommit ${leaderCommit}; expected at most its commitIndex, ${commitIndex}`,
      wrongField('leaderCommit'),
    );
  return undefined;
}

export function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  const text = (entry: LogEntry | undefined): string => canonicalText(entry?.command);
  return a?.term === b?.term && text(a) === text(b);
}

/** The fact that a message is wrong, which the call either sent or returned. */
export function wrongMessage(message: AppendEntries, { effects }: CallOutcome, field?: keyof AppendEntries): WrongFact {
  const sent = effects.find((effect) => effect.kind === 'send' && effect.message === message);
  return sent ? wrong.effect(sent, field) : wrong.result(...(field ? [field] : []));
}
