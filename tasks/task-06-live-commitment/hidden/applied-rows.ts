import { allOf, logOf, tagged, type Row } from '#harness/suite';
import type { Applied, ApplyResult, RaftState } from '#tasks/task-06-live-commitment';
import { expectReplies, expectWaiting, unknownOutcome, waiter, type Check } from './judges.ts';

export const ok = (value: string | null = null): ApplyResult => ({ ok: true, value });

interface Example {
  readonly name: string;
  readonly state: Partial<RaftState>;
  /** The entries that are applied, each with its index, term and result. */
  readonly applied: readonly (readonly [index: number, term: number, result: ApplyResult])[];
  readonly check: Check;
  readonly because: string;
}

export const waitingReasons = { waiting: 'A client stays in state.waiting until it gets its reply, and no longer.' };

export function appliedRow({ name, state, applied, check, because }: Example): Row {
  return {
    name,
    state: { log: logOf(1, 2, 2, 2), currentTerm: 2, role: 'leader', commitIndex: 4, lastApplied: 4, ...state },
    calls: applied.map(([index, term, result]) => {
      const entry: Applied['entry'] = { term, command: { op: 'get', key: `k${index}` } };
      return { call: 'onApplied', with: { index, entry, result } satisfies Applied };
    }),
    check,
    because,
    reasons: waitingReasons,
  };
}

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
