import { ballotText, canonicalText, differingFieldPath, orderOf } from '#harness/suite';
import { persistsBeforeReply, plainProblem, wrong } from '#harness/suite';
import type { Check, CheckResult, WrongFact } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, Promised, ProposerState } from '#tasks/task-11-paxos-prepare';
import { acceptedState, preparesSentBy, type Outcome } from './calls.ts';

/** Returns the promises that `onPromise` passed to phase 2, or undefined if the call did not start phase 2. */
export const returnedQuorum = ({ result }: Outcome): readonly Promised[] | undefined =>
  Array.isArray(result) ? (result as Promised[]) : undefined;

/** States that the ballot `n` of a call's prepares is wrong. */
export const wrongBallotSent = (n: Ballot | undefined): WrongFact => wrong.action('send', { type: 'prepare', n }, 'n');

/** States that a prepare is missing. It names no recipient, because any majority is enough. */
export const missingPrepare = wrong.missing('send', { type: 'prepare' });

/** Returns a problem unless the last call sent a prepare with a ballot above `highest`. */
export const checkBallotAbove = (outcomes: readonly Outcome[], highest: Ballot): CheckResult => {
  const { n } = preparesSentBy(outcomes.at(-1) as Outcome);
  if (n === undefined) return plainProblem('it sent no prepare with a ballot', missingPrepare);
  return orderOf(n, highest) > 0
    ? undefined
    : {
        kind: 'ballot-not-higher',
        message: `it sent a prepare with ballot ${ballotText(n)}; expected a ballot above ${ballotText(highest)}`,
        details: {
          isReused: orderOf(n, highest) === 0,
        },
        wrong: wrongBallotSent(n),
      };
};

/** Returns a problem unless the call's prepares carry `state.ballot`. */
export function checkCurrentBallot(outcome: Outcome): CheckResult {
  const { n } = preparesSentBy(outcome);
  return canonicalText(n) === canonicalText(outcome.state.ballot)
    ? undefined
    : plainProblem(
        `it sent a prepare with ballot ${ballotText(n)}, but state.ballot is ${ballotText(outcome.state.ballot)}`,
        n === undefined ? missingPrepare : wrong.state('ballot'),
      );
}

/** Requires either no reply or a nack with the correct ballots. */
export const rejectsPrepare =
  (n: Ballot | undefined, promised: Ballot | undefined): Check<AcceptorState> =>
  (outcomes) => {
    const result = outcomes.at(-1)?.result as
      | { readonly type?: unknown; readonly n?: unknown; readonly promised?: unknown }
      | null
      | undefined;
    if (result === undefined) return undefined;
    if (result?.type !== 'nack')
      return plainProblem(
        `it replied to prepare(${ballotText(n)}) with ${canonicalText(result)}; expected a nack or no reply`,
        wrong.result('type'),
      );
    const isCorrect = canonicalText([result.n, result.promised]) === canonicalText([n, promised]);
    return isCorrect
      ? undefined
      : plainProblem(
          `its nack has n ${ballotText(result.n)} and promised ${ballotText(result.promised)}; expected n ${ballotText(n)} and promised ${ballotText(promised)}`,
          wrong.result(...differingFieldPath(result, { n, promised })),
        );
  };

export const persistsPromise: Check<AcceptorState> = (outcomes) => {
  const problem = persistsBeforeReply(outcomes);
  return problem && { ...problem, wrong: wrong.disk('promised') };
};

/** Requires the last call to start phase 2 with a promise from `sender` that reports the vote (`n`, `v`). */
export const passesOnVote =
  (sender: NodeId, n: Ballot, v: Plain): Check<ProposerState> =>
  (outcomes) => {
    const quorum = returnedQuorum(outcomes.at(-1) as Outcome) ?? [];
    const found = quorum.find(({ from }) => from === sender);
    return canonicalText([found?.acceptedN, found?.acceptedV]) === canonicalText([n, v])
      ? undefined
      : {
          kind: 'wrong-promise-passed-on',
          message: `${found ? `it passed ${sender}'s promise to phase 2 as ${canonicalText(found)}` : `the last call passed no promise from ${sender} to phase 2`}; expected acceptedN ${ballotText(n)} and acceptedV ${canonicalText(v)}`,
          details: { isMissing: found === undefined },
          wrong: found
            ? wrong.result(quorum.indexOf(found), ...differingFieldPath(found, acceptedState(n, v)))
            : wrong.result(),
        };
  };
