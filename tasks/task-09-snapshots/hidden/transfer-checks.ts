// Checks on the servers that send and receive a snapshot.

import { describeDifferences, plainProblem, wrong, type Check } from '#harness/suite';
import type { Index, InstallSnapshot, RaftState, Term } from '#tasks/task-09-snapshots';
import { history } from './calls.ts';
import { appliedUpTo, commitIndexIs, hasValidSnapshot, last, logEndsAt, snapshotReasons } from './checks.ts';

/** The reasons for the checks that most rows about InstallSnapshot share. */
export const installReasons = {
  'cut-beyond-snapshot': snapshotReasons['cut-beyond-snapshot'],
  term: "The reply carries the server's currentTerm, after the server has adopted any higher term.",
  'reply-before-write': 'Persist a new term or snapshot before replying, because the leader relies on the reply.',
  'commit-index':
    'An accepted snapshot raises commitIndex to its last index. commitIndex never decreases, and a rejected snapshot leaves it unchanged.',
  'wrong-machine': 'The state machine must always be as it was after entry lastApplied.',
  'wrong-sessions': 'The sessions must always be as they were after entry lastApplied.',
};

export const roleIs =
  (role: RaftState['role'], currentTerm: Term, votedFor: string | null): Check =>
  (outcomes) => {
    const { state } = last(outcomes);
    const expected = { currentTerm, role, votedFor };
    const field = (['currentTerm', 'role', 'votedFor'] as const).find((name) => state[name] !== expected[name]);
    if (field === undefined) return undefined;
    return plainProblem(
      `the server has role ${state.role}, currentTerm ${state.currentTerm}, votedFor ${state.votedFor}; expected role ${role}, currentTerm ${currentTerm}, votedFor ${votedFor}`,
      wrong.state(field),
    );
  };

const describeSnapshot = (index: Index): string => (index === 0 ? 'no snapshot' : `a snapshot up to entry ${index}`);

export const snapshotIs =
  (index: Index): Check =>
  (outcomes) => {
    const found = last(outcomes).state.snapshot?.lastIncludedIndex ?? 0;
    return found === index
      ? undefined
      : {
          kind: 'wrong-snapshot',
          message: `the server has ${describeSnapshot(found)}; expected ${describeSnapshot(index)}`,
          details: {
            index: found,
          },
          wrong: wrong.state('snapshot', 'lastIncludedIndex'),
        };
  };

/** Requires S1's InstallSnapshot of term 3, for the entries up to 24, from offset 0. */
export const sendsSnapshot: Check = (outcomes) => {
  const message = last(outcomes).result as Partial<InstallSnapshot> | null | undefined;
  if (message === undefined || message === null)
    return {
      kind: 'no-snapshot-sent',
      message: `makeInstallSnapshot returned ${String(message)}; expected an InstallSnapshot message`,
      wrong: wrong.result(),
    };
  const { type, term, leaderId, lastIncludedIndex, lastIncludedTerm, offset } = message;
  const actual = { type, term, leaderId, lastIncludedIndex, lastIncludedTerm, offset };
  const expected = {
    type: 'InstallSnapshot',
    term: 3,
    leaderId: 'S1',
    lastIncludedIndex: 24,
    lastIncludedTerm: 3,
    offset: 0,
  };
  const [field] =
    Object.entries(actual).find(([name, value]) => value !== expected[name as keyof typeof expected]) ?? [];
  return field && plainProblem(describeDifferences('result', actual, expected), wrong.result(field));
};

export const sendsNothing: Check = (outcomes) =>
  last(outcomes).result === undefined
    ? undefined
    : plainProblem(
        `makeInstallSnapshot returned ${last(outcomes).result === null ? 'null' : 'a message'}; expected undefined`,
        wrong.result(),
      );

/** Requires request 105 either to get a reply or to stay in `state.waiting`. */
export const keepsWaitingClient: Check = (outcomes) => {
  const { state, effects } = last(outcomes);
  const hasReplied = effects.some((effect) => effect.kind === 'answer' && effect.id === 105);
  return hasReplied || state.waiting.length > 0
    ? undefined
    : plainProblem('request 105 was removed from state.waiting without a reply', wrong.state('waiting'));
};

/** The snapshot up to entry 24 has replaced the server's state and its whole log. */
export const installedChecks: readonly Check[] = [
  snapshotIs(24),
  appliedUpTo(history, 24),
  commitIndexIs(24),
  logEndsAt(history, 24),
  hasValidSnapshot(history),
];

/** The server has kept its state and its log, and has stored no snapshot. */
export const unchangedChecks = (lastApplied: Index, length: number): readonly Check[] => [
  appliedUpTo(history, lastApplied),
  commitIndexIs(lastApplied),
  logEndsAt(history, length),
  snapshotIs(0),
];

/** Requires matchIndex 24 and nextIndex 25 for S2. If the request was not the last chunk, matchIndex must stay 0. */
export const countsSnapshot: Check = (outcomes) => {
  const { matchIndex, nextIndex } = last(outcomes).state;
  const { done } = outcomes[2]?.result as InstallSnapshot;
  const [match, next] = done ? [24, 25] : [0, nextIndex['S2']];
  return matchIndex['S2'] === match && nextIndex['S2'] === next
    ? undefined
    : plainProblem(
        `matchIndex[S2] is ${matchIndex['S2']} and nextIndex[S2] is ${nextIndex['S2']}; expected ${done ? 'matchIndex 24, nextIndex 25' : 'matchIndex 0 until the last chunk is acknowledged'}`,
        wrong.state(matchIndex['S2'] === match ? 'nextIndex' : 'matchIndex', 'S2'),
      );
};
