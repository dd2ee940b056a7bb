import { attributeToCall, ballotText, canonicalText, orderOf } from '#harness/suite';
import { paxosRules, plainProblem, results, wrong } from '#harness/suite';
import type { Row } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, ProposerState } from '#tasks/task-11-paxos-prepare';
import { atC1, callNextBallot, prepare, proposal, startPrepare, type Outcome } from './calls.ts';
import { checkBallotAbove, rejectsPrepare, returnedQuorum } from './checks.ts';

export type ProposerRow = Row<ProposerState>;
export type AcceptorRow = Row<AcceptorState>;

/** compareBallots must put `a` in the right order with each of `others`. */
export function compareRow(a: Ballot, others: readonly Ballot[]): ProposerRow {
  return {
    name: `ballot ${ballotText(a)} is compared with ${others.length} ballots`,
    state: { lastBallot: a },
    calls: others.map((b) => ({ call: 'compareBallots', on: 'lastBallot', args: [b] })),
    check: (outcomes) => {
      const incorrect = outcomes.findIndex(
        ({ result }, i) => Math.sign(result as number) !== Math.sign(orderOf(a, others[i] as Ballot)),
      );
      if (incorrect < 0) return undefined;
      const b = others[incorrect] as Ballot;
      const order = orderOf(a, b);
      return {
        kind: 'wrong-order',
        message: `compareBallots(${ballotText(a)}, ${ballotText(b)}) returned ${canonicalText(outcomes[incorrect]?.result)}; expected ${order === 0 ? '0' : order < 0 ? 'a negative number' : 'a positive number'}`,
        details: { areEqual: order === 0 },
        callNumber: incorrect + 1,
        wrong: attributeToCall(incorrect, wrong.result()),
      };
    },
    because:
      'compareBallots(a, b) is negative if a is lower, positive if a is higher, and 0 if they are equal. Compare rounds, then names; compare integer ballots numerically.',
  };
}

export const proposerIds = ['C1', 'C2', 'C3', 'C11', 'C12', 'C99'];

/**
 * Builds a row that requires each proposer's next ballot to be above `highest`. It uses the solution's own
 * `compareBallots`, because C11 may sort either before or after C2.
 */
export async function higherBallotRow(highest: Ballot): Promise<ProposerRow> {
  const ballots = (
    await results<ProposerState>({
      rule: paxosRules.ballots,
      state: {},
      calls: proposerIds.map((id) => callNextBallot(highest, id)),
    })
  ).map(({ result }) => result as Ballot);
  // The row repeats the call that created a ballot that is too low, so that the report can show its path.
  const tooLow = ballots.findIndex((ballot) => orderOf(ballot, highest) <= 0);
  const repeated = proposerIds.filter((_, i) => i === tooLow).map((id) => callNextBallot(highest, id));
  return {
    name: `several proposers create a ballot after seeing ${ballotText(highest)}`,
    state: { lastBallot: highest },
    calls: [...ballots.map((ballot) => ({ call: 'compareBallots', on: 'lastBallot', args: [ballot] })), ...repeated],
    check: (outcomes) => {
      const incorrect = ballots.findIndex((_, i) => !((outcomes[i]?.result as number) < 0));
      return incorrect < 0
        ? undefined
        : {
            kind: 'next-ballot-not-above',
            message: `nextBallot(${ballotText(highest)}, ${proposerIds[incorrect] ?? ''}) returned ${ballotText(ballots[incorrect])}, which is not above ${ballotText(highest)} by compareBallots`,
            callNumber: (incorrect === tooLow ? ballots.length : incorrect) + 1,
            wrong: attributeToCall(incorrect === tooLow ? ballots.length : incorrect, wrong.result()),
          };
    },
    shown: [],
    because:
      'A new ballot must be higher than every ballot that the proposer has seen, and use one of the three ballot formats in #harness.',
  };
}

/**
 * Builds a row in which every proposer creates a ballot after each of `seenBallots`. No two proposers may create the
 * same ballot.
 */
export function uniqueBallotsRow(seenBallots: readonly (Ballot | null)[], proposers: readonly NodeId[]): ProposerRow {
  const inputs = seenBallots.flatMap((highest) => proposers.map((id) => ({ highest, id })));
  return {
    name: `${proposers.length} proposers each create a ballot from ${seenBallots.length} starting points`,
    state: {},
    calls: inputs.map(({ highest, id }) => callNextBallot(highest, id)),
    check: (outcomes) => {
      const owners = new Map<string, NodeId>();
      for (const [i, { result }] of outcomes.entries()) {
        const { id } = inputs[i] as (typeof inputs)[number];
        const owner = owners.get(canonicalText(result)) ?? id;
        if (owner !== id)
          return {
            kind: 'ballot-collision',
            message: `nextBallot returned ${ballotText(result)} for both ${owner} and ${id}`,
            callNumber: i + 1,
            wrong: attributeToCall(i, wrong.result()),
          };
        owners.set(canonicalText(result), id);
      }
      return undefined;
    },
    because: 'Two proposers must never create the same ballot, or one ballot could have two values.',
  };
}

interface PrepareCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** The acceptor's promise before it gets the prepare for `n`. */
  readonly promised: Ballot | null | undefined;
  readonly n: Ballot | undefined;
}

/** onPrepare must promise `n`, and record that promise. */
export const promiseRow = ({ promised, n, ...row }: PrepareCase): AcceptorRow => ({
  ...row,
  state: { promised: promised ?? null },
  calls: [prepare(n)],
  returns: { type: 'promise', n },
  leaves: { promised: n as Ballot },
  reasons: {
    n: 'A promise repeats the ballot of the prepare, so that the proposer can tell which attempt it belongs to.',
    promised: 'An acceptor records the ballot that it promises in state.promised.',
  },
});

/** onPrepare must keep its promise, and answer `n` with a nack or not at all. */
export const rejectionRow = ({ promised, n, ...row }: PrepareCase): AcceptorRow => ({
  ...row,
  state: { promised: promised as Ballot },
  calls: [prepare(n)],
  leaves: { promised: promised as Ballot },
  check: rejectsPrepare(n, promised as Ballot),
  reasons: { n: 'A nack repeats the rejected ballot, so that the proposer can tell which attempt it belongs to.' },
});

interface QuorumCase extends Pick<ProposerRow, 'name' | 'tags' | 'servers' | 'state' | 'calls' | 'because'> {
  /** The acceptors whose promises must start phase 2 at the last call, or null if that call must not start it. */
  readonly quorum: readonly NodeId[] | null;
}

/** C1's last call must start phase 2 with the promises of `quorum`. There are three acceptors by default. */
export function quorumRow({ state, quorum, ...row }: QuorumCase): ProposerRow {
  return {
    ...atC1,
    ...row,
    state: { proposal, ...state },
    check: (outcomes) => {
      const returned = returnedQuorum(outcomes.at(-1) as Outcome);
      const senders = returned?.map(({ from }) => from) ?? [];
      if (quorum === null)
        return returned === undefined
          ? undefined
          : {
              kind: 'unexpected-phase-2',
              message: `the last call started phase 2 with promises from [${senders.join(', ')}]; expected it not to start phase 2`,
              wrong: wrong.result(),
            };
      if (returned === undefined)
        return plainProblem(
          `the last call did not start phase 2, although ${quorum.join(' and ')} have promised`,
          wrong.result(),
        );
      const isCorrect = quorum.every((from) => senders.includes(from)) && new Set(senders).size === senders.length;
      return isCorrect
        ? undefined
        : plainProblem(
            `it started phase 2 with promises from [${senders.join(', ')}]; expected one each from ${quorum.join(' and ')}`,
            wrong.result(),
          );
    },
  };
}

interface RetryCase extends Pick<Row, 'name' | 'calls' | 'because'> {
  readonly retriesAbove: Ballot;
}

/** After these calls, C1's next attempt must have a ballot above `retriesAbove`. */
export const retryRow = ({ calls, retriesAbove, ...row }: RetryCase): ProposerRow => ({
  ...atC1,
  ...row,
  state: { proposal },
  calls: [...calls, startPrepare],
  check: (outcomes) => checkBallotAbove(outcomes, retriesAbove),
  explains: ['ballot-not-higher'],
});
