import { ballotText, canonicalText, orderOf, plainProblem, wrong, type Call } from '#harness/suite';
import type { Ballot, PrepareSlots, ReplicaState, Slot } from '#tasks/task-14-multi-paxos';
import { a, accept, acceptsOf, b, ballot1, electionCalls, highBallot, highPromise } from './calls.ts';
import { prepare, preparesOf, promises, proposeCommand, setupOf, slotVote } from './calls.ts';
import { startBallot, startPrepare, threeServerDefaults } from './calls.ts';
import type { BallotAttempt, ReplicaRow, Sent } from './calls.ts';
import { covers, hasSteppedDown, isLeader } from './checks.ts';

interface PrepareExample {
  readonly name: string;
  readonly state?: Partial<ReplicaState>;
  readonly priorCalls?: readonly Call[];
  /** The slots that phase 1 must cover. */
  readonly coversSlots: readonly Slot[];
  /** The new ballot must exceed this one. */
  readonly ballotAbove?: Ballot | null;
  /** Set if `because` explains the new ballot, and not the slots. */
  readonly isAboutBallot?: true;
  readonly because: string;
}

/** `startPrepare` must promise a new ballot on disk, and then send both peers a prepare from the first open slot on. */
export function prepareRow({
  name,
  state = {},
  priorCalls = [],
  coversSlots: slots,
  ballotAbove: above = state.promised ?? null,
  isAboutBallot,
  because,
}: PrepareExample): ReplicaRow {
  return {
    ...threeServerDefaults,
    name,
    state,
    calls: [...priorCalls, startPrepare],
    leaves: { role: 'candidate' },
    check: (outcomes) => {
      const last = outcomes.slice(-1);
      const sent = preparesOf(last);
      const recipients = new Set(sent.map(({ to }) => to));
      if (recipients.size < 2)
        return plainProblem(
          `it sent a prepare to ${[...recipients].join(' and ') || 'no peer'}; expected both peers`,
          wrong.missing('send', { type: 'prepare' }),
        );
      const missing = [...recipients].flatMap((to) =>
        slots.filter(
          (slot) =>
            !covers(
              sent.filter((prepared) => prepared.to === to).map(({ message }) => message),
              slot,
            ),
        ),
      );
      const [first] = sent as readonly [Sent<PrepareSlots>];
      if (missing.length > 0)
        return {
          kind: 'slot-not-prepared',
          message: `its prepare does not cover slot ${String(missing[0])}`,
          wrong: wrong.effect(first, first.message.fromSlot > (missing[0] ?? 0) ? 'fromSlot' : 'toSlot'),
        };
      const early = sent.find(({ message }) => message.fromSlot < Math.min(...slots));
      if (early)
        return plainProblem(
          `its prepare has fromSlot ${early.message.fromSlot}; expected the first open slot, ${Math.min(...slots)}`,
          wrong.effect(early, 'fromSlot'),
        );
      const incorrect = sent.find(
        ({ message }) =>
          orderOf(message.n, sent[0]?.message.n ?? ballot1) !== 0 || (above !== null && orderOf(message.n, above) <= 0),
      );
      if (incorrect)
        return {
          kind: 'wrong-prepare-ballot',
          message: `it sent a prepare with ballot ${ballotText(incorrect.message.n)}; all its prepares must use the same ballot${above === null ? '' : `, above ${ballotText(above)}`}`,
          wrong: wrong.effect(incorrect, 'n'),
        };
      const n = sent[0]?.message.n;
      const stale = (['ballot', 'promised'] as const).find(
        (field) => canonicalText(last[0]?.state[field]) !== canonicalText(n),
      );
      if (stale)
        return plainProblem(
          `it sent a prepare with ballot ${ballotText(n)}, but state.${stale} is ${ballotText(last[0]?.state[stale])}`,
          wrong.state(stale),
        );
      const kinds = last.flatMap(({ effects }) => effects.map(({ kind }) => kind));
      const firstWrite = kinds.indexOf('persist');
      return firstWrite >= 0 && firstWrite < kinds.indexOf('send')
        ? undefined
        : plainProblem('it sent the prepare before its own promise was on disk', wrong.disk('promised'));
    },
    because,
    explains: [isAboutBallot ? 'wrong-prepare-ballot' : 'slot-not-prepared'],
  };
}

interface LeaderExample extends Pick<ReplicaRow, 'name' | 'tags'> {
  /** The ballot with which S1 is elected before `call`. */
  readonly attempt: BallotAttempt;
  readonly call: Call;
}

/** A new leader gets `call`, and must step down. */
export const stepsDownRow = ({ attempt, call, ...row }: LeaderExample): ReplicaRow => ({
  ...row,
  ...setupOf(attempt),
  calls: [...electionCalls(attempt), call],
  check: hasSteppedDown,
  because:
    'A leader that sees a higher ballot must step down. To propose again, it needs a new ballot and new promises.',
});

/** A new leader gets `call`, and must still lead. */
export const staysLeaderRow = ({ attempt, call, ...row }: LeaderExample): ReplicaRow => ({
  ...row,
  ...setupOf(attempt),
  calls: [...electionCalls(attempt), call],
  check: isLeader,
  because: 'A majority has promised, so the server must lead until it sees a ballot higher than its own.',
});

/**
 * If phase 1 runs in batches, a promise for one batch must not count for the next. Returns no row if the solution uses
 * no batches, or large ones.
 */
export async function latePromiseForBatchRow(): Promise<ReplicaRow | undefined> {
  const attempt = await startBallot(highPromise);
  const lastSlot = attempt.prepares.at(-1)?.toSlot ?? Infinity;
  // Filling a larger batch would make the row slow.
  if (lastSlot > 100) return undefined;
  const votes = Array.from({ length: lastSlot }, (_, i) => slotVote(i + 1, ballot1, a));
  return {
    name: "S2 reports a vote in every slot of the first batch, and S3's promise for that batch arrives late",
    ...setupOf(attempt),
    calls: [...electionCalls(attempt, { S2: votes }), ...promises(attempt, 'S3'), proposeCommand(b)],
    check: (outcomes) => {
      const early = acceptsOf(outcomes).find(({ message }) => !covers(attempt.prepares, message.slot));
      return (
        early &&
        plainProblem(
          `it has proposed in slot ${early.message.slot}, which no peer's promise covers`,
          wrong.effect(early, undefined, outcomes),
        )
      );
    },
    because: 'A promise reports only the votes in its own batch. A later slot may already have a chosen value.',
  };
}

/** Builds rows in which one request both deposes the server and needs its reply as an acceptor. */
export async function deposedAcceptorRows(): Promise<readonly ReplicaRow[]> {
  const attempt = await startBallot();
  const requests = [
    { request: 'a prepare', call: prepare(highBallot), returns: { type: 'promise', n: highBallot } },
    {
      request: 'an accept request',
      call: accept(highBallot, 1, b),
      returns: { type: 'accepted', n: highBallot, slot: 1 },
    },
  ];
  return requests.map(({ request, call, returns }) => ({
    name: `a new leader must answer ${request} with a higher ballot`,
    ...setupOf(attempt),
    calls: [...electionCalls(attempt), call],
    returns,
    because: 'A leader is an acceptor too. The request that makes it step down must still get its promise or vote.',
  }));
}
