import { ballotText, canonicalText, describeDifferences, differingFieldPath } from '#harness/suite';
import { overlapping, plainProblem, roundOf, wrong } from '#harness/suite';
import type { Call } from '#harness/suite';
import type { AcceptSlot, Ballot, PrepareSlots, PromiseSlots } from '#tasks/task-14-multi-paxos';
import type { ReplicaState, Slot, SlotVote } from '#tasks/task-14-multi-paxos';
import { highBallot, prepare, threeServerDefaults, vote, type ReplicaRow } from './calls.ts';
import { describeWrongVote, keepsLeading } from './checks.ts';

interface PromiseExample extends Pick<ReplicaRow, 'name' | 'tags' | 'because'> {
  readonly state: Partial<ReplicaState>;
  /** Calls that make the server learn chosen slots first. */
  readonly priorCalls?: readonly Call[];
  readonly call: Call;
  /** The slots that the promise must report. */
  readonly reportedSlots: readonly Slot[];
}

/** The prepare in `call` must get a promise that is on disk first, and that reports the votes in `reportedSlots`. */
export function promiseRow({ state, priorCalls = [], call, reportedSlots, ...row }: PromiseExample): ReplicaRow {
  const { n } = call.with as PrepareSlots;
  const expected = reportedSlots.map((slot) => ({ slot, ...state.accepted?.[slot] }));
  return {
    ...threeServerDefaults,
    ...row,
    state,
    calls: [...priorCalls, call],
    returns: { type: 'promise', n },
    leaves: { promised: n, ...(state.accepted && priorCalls.length === 0 && { accepted: state.accepted }) },
    check: (outcomes) => {
      const outcome = outcomes.at(-1);
      const list = (outcome?.result as Partial<PromiseSlots> | undefined)?.accepted;
      if (!Array.isArray(list))
        return plainProblem(
          `the accepted field of its promise is ${canonicalText(list)}; expected an array`,
          wrong.result('accepted'),
        );
      const slots = list as readonly SlotVote[];
      const missing = expected.find(({ slot }) => !slots.some((reported) => reported.slot === slot));
      const asText = missing && slots.find(({ slot }) => (slot as unknown) === String(missing.slot));
      if (asText)
        return plainProblem(
          describeWrongVote(asText, state.accepted ?? {}),
          wrong.result('accepted', slots.indexOf(asText), 'slot'),
        );
      if (missing)
        return {
          kind: 'slot-not-reported',
          message: `its promise omits the value accepted in slot ${missing.slot}`,
          details: {
            slot: missing.slot,
          },
          wrong: wrong.result('accepted'),
        };
      const incorrect = slots.find(
        (reported) =>
          canonicalText({ ...state.accepted?.[reported.slot], slot: reported.slot }) !== canonicalText(reported),
      );
      if (incorrect)
        return plainProblem(
          describeWrongVote(incorrect, state.accepted ?? {}),
          wrong.result('accepted', slots.indexOf(incorrect)),
        );
      const kinds = outcome?.effects.map(({ kind }) => kind) ?? [];
      return kinds.includes('persist') && kinds.indexOf('persist') < kinds.indexOf('answer')
        ? undefined
        : plainProblem('it did not write the promise to disk before replying', wrong.disk('promised'));
    },
    explains: [reportedSlots.length > 0 ? 'slot-not-reported' : 'result'],
  };
}

interface RejectionExample extends Pick<ReplicaRow, 'name' | 'state' | 'calls' | 'because'> {
  readonly leaves: Pick<ReplicaState, 'promised' | 'accepted'>;
}

/** The last call must get either no reply, or a nack that names its ballot and the promised one. */
export function rejectionRow(row: RejectionExample): ReplicaRow {
  const { promised } = row.leaves;
  const { n } = row.calls.at(-1)?.with as { readonly n: Ballot };
  return {
    ...threeServerDefaults,
    ...row,
    explains: ['state', 'not-rejected'],
    check: (outcomes) => {
      const result = outcomes.at(-1)?.result as
        | { readonly type?: unknown; readonly n?: Ballot; readonly promised?: Ballot }
        | null
        | undefined;
      if (result === undefined) return undefined;
      if (result?.type !== 'nack')
        return {
          kind: 'not-rejected',
          message: `it replied ${canonicalText(result)}; expected a nack or no reply`,
          wrong: wrong.result('type'),
        };
      return canonicalText([result.n, result.promised]) === canonicalText([n, promised])
        ? undefined
        : plainProblem(
            `its nack has n ${ballotText(result.n)} and promised ${ballotText(result.promised)}; expected n ${ballotText(n)} and promised ${ballotText(promised)}`,
            wrong.result(...differingFieldPath(result, { n, promised })),
          );
    },
  };
}

interface AcceptanceExample extends Pick<ReplicaRow, 'name' | 'state' | 'because'> {
  readonly call: Call;
}

/** The accept request in `call` must get a vote that is on disk first, and its ballot must become the promised one. */
export function acceptanceRow({ call, ...row }: AcceptanceExample): ReplicaRow {
  const { n, slot, v } = call.with as AcceptSlot;
  return {
    ...threeServerDefaults,
    ...row,
    calls: [call],
    returns: { type: 'accepted', n, slot },
    leaves: { promised: n },
    check: (outcomes) => {
      const last = outcomes.at(-1);
      const storedVote = last?.state.accepted[slot];
      if (canonicalText(storedVote) !== canonicalText(vote(n, v)))
        return {
          kind: 'wrong-vote',
          message: describeDifferences(`state.accepted[${slot}]`, storedVote, vote(n, v)),
          wrong: wrong.state('accepted', slot),
        };
      const kinds = last?.effects.map(({ kind }) => kind) ?? [];
      return kinds.includes('persist') && kinds.indexOf('persist') < kinds.indexOf('answer')
        ? undefined
        : plainProblem('it did not write the accepted value to disk before replying', wrong.disk('accepted', slot));
    },
    explains: ['result', 'state', 'wrong-vote'],
  };
}

/** The ballot of the leader and the candidate in `seenBallotRows`. */
export const ownBallot = roundOf(5, 'S1');

interface SeenBallotExample {
  /** The words before the ballot in the row's name. */
  readonly event: string;
  readonly tags: readonly string[];
  /** Passes a ballot, or a message with one. */
  readonly call: Call;
  readonly stepsDown: boolean;
}

/** A leader and a candidate each get `call`. Each must give up its ballot if `stepsDown`, and otherwise keep it. */
export function seenBallotRows({ event, tags, call, stepsDown }: SeenBallotExample): readonly ReplicaRow[] {
  const n = call.call === 'onBallot' ? (call.with as Ballot) : (call.with as PrepareSlots | AcceptSlot).n;
  return (['leader', 'candidate'] as const).map((role) => ({
    ...threeServerDefaults,
    name: `a ${role} with ballot ${ballotText(ownBallot)} ${event} ballot ${ballotText(n)}`,
    tags,
    state: { role, ballot: ownBallot, promised: ownBallot },
    // A design may throw here, because it misses the private data that its startPrepare creates. Step 4 tests it then.
    calls: [{ ...call, catchesError: true }],
    ...(!stepsDown && { leaves: { role, ballot: ownBallot, promised: ownBallot } }),
    check: ([outcome]) => {
      if (!stepsDown || !outcome || outcome.result === 'refused') return undefined;
      return keepsLeading(outcome.state, n)
        ? {
            kind: 'still-leader',
            message: `the server's role is ${outcome.state.role}; expected follower`,
            wrong: wrong.state('role'),
          }
        : undefined;
    },
    because: stepsDown
      ? 'A candidate or leader that sees a higher ballot must become a follower.'
      : 'Only a higher ballot changes the promise or the role.',
  }));
}

/** A prepare for `highBallot` interrupts `call`. The server must end with that promise. */
export const overtakenByPrepareRow = ({ name, call }: { readonly name: string; readonly call: Call }): ReplicaRow => ({
  ...threeServerDefaults,
  name,
  self: 'S2',
  calls: [overlapping(call), prepare(highBallot)],
  leaves: { promised: highBallot },
  because: 'The server must keep the higher promise. state.promised may rise during an await, and must never fall.',
});
