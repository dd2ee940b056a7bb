import { canonicalText, checkFields, plainProblem, sentBy, wrong } from '#harness/suite';
import type { CallOutcome, Check, Problem, WrongFact } from '#harness/suite';
import type { AppendEntries, Index, LogEntry, Term } from '#tasks/task-01-log-replication';
import { heartbeatsFor2s, longLog, putCommand, type Log } from './calls.ts';

type Outcomes = readonly CallOutcome[];

/** Returns the AppendEntries messages that a call sent or returned. */
export function messagesOf(outcome: CallOutcome): AppendEntries[] {
  const sent = sentBy([outcome]).map(({ message }) => message);
  return [...sent, outcome.result].filter(
    (value): value is AppendEntries => (value as AppendEntries | undefined)?.type === 'AppendEntries',
  );
}

/** Compares an AppendEntries with the leader's state after the call that sent or returned it. */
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

function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  const text = (entry: LogEntry | undefined): string => canonicalText(entry?.command);
  return a?.term === b?.term && text(a) === text(b);
}

/** The fact that a message is wrong, which the call either sent or returned. */
export function wrongMessage(message: AppendEntries, { effects }: CallOutcome, field?: keyof AppendEntries): WrongFact {
  const sent = effects.find((effect) => effect.kind === 'send' && effect.message === message);
  return sent ? wrong.effect(sent, field) : wrong.result(...(field ? [field] : []));
}

/** Requires every AppendEntries of every call to agree with the leader's state and log. */
export const wellFormed: Check = (outcomes) => {
  for (const [i, outcome] of outcomes.entries()) {
    for (const message of messagesOf(outcome)) {
      const problem = findMessageProblem(message, outcome);
      if (problem) return { ...problem, kind: problem.kind || 'malformed-message', callNumber: i + 1 };
    }
  }
  return undefined;
};

/**
 * Checks the heartbeats in reverse order, because the last one starts at the same index with every backtracking
 * strategy.
 */
export const heartbeatsAreWellFormed: Check = (outcomes) => {
  const problem = wellFormed(outcomes.map((outcome) => ({ ...outcome, effects: [] })).reverse());
  if (typeof problem !== 'object' || !problem.wrong) return problem;
  return { ...problem, wrong: { ...problem.wrong, call: outcomes.length + 1 - (problem.callNumber ?? 1) } };
};

export const returnsMessage: Check = (outcomes) =>
  checkFields(
    wrong.result(),
    outcomes.at(-1)?.result,
    { type: 'AppendEntries' },
    'every heartbeat needs a message',
    "the result's ",
  );

export const leaderCommitIs =
  (index: Index): Check =>
  (outcomes) => {
    const actual = (outcomes.at(-1)?.result as AppendEntries | undefined)?.leaderCommit;
    return actual === index
      ? undefined
      : plainProblem(`it sent leaderCommit ${actual}; expected ${index}`, wrong.result('leaderCommit'));
  };

/** Requires the heartbeat that the last call returned to have a prevLogIndex in the inclusive range. */
export const prevIndexBetween =
  (min: Index, max: Index): Check =>
  (outcomes) => {
    const prevLogIndex = (outcomes.at(-1)?.result as AppendEntries | undefined)?.prevLogIndex ?? NaN;
    if (prevLogIndex >= min && prevLogIndex <= max) return undefined;
    return {
      kind: 'prev-index',
      message: `the next message to S2 has prevLogIndex ${prevLogIndex}; expected ${min === max ? min : `${min} to ${max}`}`,
      details: { actual: prevLogIndex },
      wrong: wrong.result('prevLogIndex'),
    };
  };

/**
 * Requires a message from the last `callCount` calls to have a prevLogIndex in the inclusive range. The first of these
 * calls delivers the rejection. Any of the messages counts, because a pipelining leader's next message starts after its
 * in-flight entries (thesis §10.2.2).
 */
export const probesBetween =
  (min: Index, max: Index, callCount = 2): Check =>
  (outcomes) => {
    const probes = outcomes.slice(-callCount).flatMap(messagesOf);
    return probes.some(({ prevLogIndex }) => prevLogIndex >= min && prevLogIndex <= max)
      ? undefined
      : prevIndexBetween(min, max)(outcomes);
  };

export const sendsEntry =
  (index: Index): Check =>
  (outcomes) => {
    const carries = ({ prevLogIndex, entries }: AppendEntries): boolean =>
      prevLogIndex < index && index <= prevLogIndex + entries.length;
    return outcomes.flatMap(messagesOf).some(carries)
      ? undefined
      : plainProblem(`no message carries entry ${index}`, wrong.result('entries'));
  };

/** Requires a message that carries the lost entry, or has it as prevLogIndex so that S2 can reject it. */
export const resendsLostEntry: Check = (outcomes) => {
  const messages = outcomes.slice(-heartbeatsFor2s.length).flatMap(messagesOf);
  return messages.some(({ prevLogIndex, entries }) => prevLogIndex + entries.length > longLog.length)
    ? undefined
    : plainProblem(`no heartbeat carries entry ${longLog.length + 1}`, {
        ...wrong.result('entries'),
        call: outcomes.length - 1,
      });
};

/** Returns S1's final matchIndex for a peer. A missing value counts as 0. */
// oxlint-disable-next-line typescript/no-unnecessary-condition -- the submission may have removed the field
const finalMatchIndex = (outcomes: Outcomes, peer = 'S2'): Index => outcomes.at(-1)?.state.matchIndex?.[peer] ?? 0;

// oxlint-disable-next-line typescript/no-unnecessary-condition -- the submission may have removed the field
const finalNextIndex = (outcomes: Outcomes, peer = 'S2'): Index | undefined => outcomes.at(-1)?.state.nextIndex?.[peer];

export const matchIndexIs =
  (index: Index): Check =>
  (outcomes) => {
    const actual = finalMatchIndex(outcomes);
    return actual === index
      ? undefined
      : {
          kind: 'match-index',
          message: `matchIndex[S2] is ${actual}, but it should be ${index}`,
          details: { actual, expected: index },
          wrong: wrong.state('matchIndex', 'S2'),
        };
  };

export const matchIndexAtMost =
  (index: Index): Check =>
  (outcomes) =>
    finalMatchIndex(outcomes) > index ? matchIndexIs(index)(outcomes) : undefined;

/** Requires the last call to leave the peer's matchIndex unchanged. */
export const matchIndexStays =
  (peer = 'S2'): Check =>
  (outcomes) => {
    const before = finalMatchIndex(outcomes.slice(0, -1), peer);
    const after = finalMatchIndex(outcomes, peer);
    return before === after
      ? undefined
      : {
          kind: 'match-index-changed',
          message: `matchIndex[${peer}] changed from ${before} to ${after}, but it should stay the same`,
          details: {
            before,
            after,
          },
          wrong: wrong.state('matchIndex', peer),
        };
  };

export const nextIsAboveMatch: Check = (outcomes) => {
  const match = finalMatchIndex(outcomes);
  const next = finalNextIndex(outcomes) ?? match + 1;
  return next > match
    ? undefined
    : {
        kind: 'next-not-above-match',
        message: `nextIndex[S2] is ${next}, but it must be greater than matchIndex[S2], which is ${match}`,
        details: {
          next,
          match,
        },
        wrong: wrong.state('nextIndex', 'S2'),
      };
};

/** Requires matchIndex 0 for every peer, and nextIndex (if set) just past the end of the log. */
export const progressIsReset: Check = (outcomes) => {
  const expected = (outcomes.at(-1)?.state.log.length ?? 0) + 1;
  for (const peer of ['S2', 'S3']) {
    const match = finalMatchIndex(outcomes, peer);
    if (match !== 0)
      return {
        kind: 'match-index',
        message: `matchIndex[${peer}] is ${match}, but it should be 0`,
        details: { actual: match, expected: 0 },
        wrong: wrong.state('matchIndex', peer),
      };
    const next = finalNextIndex(outcomes, peer) ?? expected;
    if (next !== expected)
      return {
        kind: 'next-index',
        message: `nextIndex[${peer}] is ${next}, but it should be ${expected}`,
        wrong: wrong.state('nextIndex', peer),
      };
  }
  return undefined;
};

/** Requires the final log to be `before`, followed by one put of `term` for each key. */
export const appended =
  (before: Log, term: Term, ...keys: readonly string[]): Check =>
  (outcomes) => {
    const log = outcomes.at(-1)?.state.log ?? [];
    if (log.length !== before.length + keys.length)
      return plainProblem(
        `the log has ${log.length} entries; expected ${before.length + keys.length}`,
        wrong.state('log'),
      );
    const changed = before.findIndex((entry, i) => !isSameEntry(entry, log[i]));
    if (changed >= 0) return plainProblem(`entry ${changed + 1} was changed`, wrong.state('log', changed));
    for (const [i, key] of keys.entries()) {
      const index = before.length + 1 + i;
      const entry = log[index - 1];
      if (entry?.term !== term)
        return {
          kind: 'entry-term',
          message: `entry ${index} has term ${String(entry?.term)}; expected ${term}`,
          details: {
            actual: entry?.term,
          },
          wrong: wrong.state('log', index - 1, 'term'),
        };
      if (!isSameEntry(entry, { term, command: putCommand(key) as LogEntry['command'] }))
        return plainProblem(
          `entry ${index} does not hold the client's command`,
          wrong.state('log', index - 1, 'command'),
        );
    }
    return undefined;
  };

export const persistsTerm: Check = (outcomes) =>
  outcomes.at(-1)?.effects.some((effect) => effect.kind === 'persist')
    ? undefined
    : plainProblem('the higher term was not written to disk', wrong.disk('currentTerm'));
