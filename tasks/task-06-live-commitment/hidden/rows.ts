// The rows of steps 1, 4 and 5, about the replies to waiting clients.

import { allOf, logOf, tagged, type CallOutcome, type Check, type Row } from '#harness/suite';
import type { Applied, ApplyResult, RaftState } from '#tasks/task-06-live-commitment';
import { allFive, ok, perPeer, unknownOutcome, waiter } from './calls.ts';
import { expectReplies, expectWaiting } from './checks.ts';

const waitingReasons = { waiting: 'A client stays in state.waiting until it gets its reply, and no longer.' };

interface AppliedCase extends Pick<Row, 'name' | 'state' | 'because'> {
  /** The entries that are applied, each with its index, term and result. */
  readonly applied: readonly (readonly [index: number, term: number, result: ApplyResult])[];
  readonly check: Check;
}

/** Calls `onApplied` for each entry in `applied`. Unless `state` says otherwise, the server leads term 2. */
export function appliedRow({ state, applied, ...row }: AppliedCase): Row {
  return {
    ...row,
    state: { log: logOf(1, 2, 2, 2), currentTerm: 2, role: 'leader', commitIndex: 4, lastApplied: 4, ...state },
    calls: applied.map(([index, term, result]) => {
      const entry: Applied['entry'] = { term, command: { op: 'get', key: `k${index}` } };
      return { call: 'onApplied', with: { index, entry, result } satisfies Applied };
    }),
    reasons: waitingReasons,
  };
}

/** The applied entry differs from a waiting client's in its term or its index, so its result is not that client's. */
export const otherEntryRows: readonly Row[] = [
  appliedRow({
    name: 'entry 3 of term 2 was overwritten by entry 3 of term 3',
    state: { currentTerm: 3, role: 'follower', log: logOf(1, 2, 3), waiting: [waiter(3, 2, 8)] },
    applied: [[3, 3, ok('b')]],
    check: expectReplies([], [[8, unknownOutcome]]),
    because:
      "A different entry replaced this client's entry at the same index, so the client must not get the new entry's result.",
  }),
  appliedRow({
    name: 'entry 3 of term 2 was overwritten by an entry of an earlier term',
    state: { currentTerm: 4, role: 'follower', log: logOf(1, 1, 1), waiting: [waiter(3, 2, 8)] },
    applied: [[3, 1, ok('b')]],
    check: expectReplies([], [[8, unknownOutcome]]),
    because: 'An entry with a different term is a different entry, even if its term is earlier (Fig. 8).',
  }),
  appliedRow({
    name: "two clients wait for index 3; the second client's entry has replaced the first client's entry",
    state: { currentTerm: 4, log: logOf(1, 2, 4), waiting: [waiter(3, 2, 8), waiter(3, 4, 9)] },
    applied: [[3, 4, ok('c')]],
    check: expectReplies(
      [],
      [
        [9, ok('c')],
        [8, unknownOutcome],
        [9, unknownOutcome],
      ],
    ),
    because:
      "Both clients wait for index 3, but entry 3 of term 4 belongs to the second client. The first client must not get that entry's result.",
  }),
  appliedRow({
    name: 'two clients wait for index 3, and the newer client comes first in state.waiting',
    state: { currentTerm: 4, log: logOf(1, 2, 4), waiting: [waiter(3, 4, 9), waiter(3, 2, 8)] },
    applied: [[3, 4, ok('c')]],
    check: expectReplies(
      [],
      [
        [9, ok('c')],
        [8, unknownOutcome],
        [9, unknownOutcome],
      ],
    ),
    because: "Index and term together identify a client's entry, regardless of the order of state.waiting.",
  }),
  appliedRow({
    name: "the applied entry has the client's term, but a different index",
    state: { log: logOf(1, 2, 2, 2), waiting: [waiter(3, 2, 8)] },
    applied: [[2, 2, ok('a')]],
    check: allOf(expectReplies([]), expectWaiting([8], [])),
    because: 'The client waits for entry 3, so it must not get the result of entry 2, even though the terms match.',
  }),
].map((row) => tagged('other-entry', row));

/** Drops the first call's return value, which is recorded as a reply to request 1 but goes to no client. */
const withoutFirstResult = (outcome: CallOutcome): CallOutcome => ({
  ...outcome,
  effects: outcome.effects.filter((effect) => effect.kind !== 'answer' || effect.id !== 1),
});

interface DeposedCase extends Pick<Row, 'name' | 'because'> {
  /** The state in which `onSteppedDown` is called. */
  readonly state: Partial<RaftState>;
  readonly afterwards?: Row['calls'];
  readonly check: Check;
}

const followers = allFive.slice(1);

/**
 * Builds a row in which the leader steps down. The row calls `replicate` first, as a real leader does, because that
 * function may initialise `state.own`.
 */
export const deposedRow = ({ state, afterwards = [], check, ...row }: DeposedCase): Row => ({
  ...row,
  state: {
    log: logOf(1),
    currentTerm: 2,
    role: 'leader',
    nextIndex: perPeer(followers, 2),
    matchIndex: perPeer(followers, 0),
  },
  calls: [
    { call: 'replicate', mayWait: true },
    {
      call: 'onSteppedDown',
      mayWait: true,
      sets: { log: logOf(1, 2, 2, 2), currentTerm: 3, role: 'follower', ...state },
    },
    ...afterwards,
  ],
  check: (outcomes) => check(outcomes.map(withoutFirstResult)),
  reasons: waitingReasons,
});
