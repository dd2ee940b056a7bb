import { attributeToCall, ballotText, canonicalText, differingFieldPath } from '#harness/suite';
import { isEqual, plainProblem, sentBy, wrong } from '#harness/suite';
import type { Check, WrongFact } from '#harness/suite';
import type { Accept, AcceptorState, Ballot, NodeId, Plain, ProposerState } from '#tasks/task-12-paxos-accept';
import type { Outcome } from './calls.ts';

interface SentAccept {
  readonly to: NodeId;
  readonly n: Ballot;
  readonly v: Plain;
}

export const acceptsSentBy = (outcome: Outcome): readonly SentAccept[] =>
  sentBy<Accept>([outcome], 'accept').map(({ to, message }) => ({ to, ...message }));

/** States that one field of an accept request is wrong. */
export const wrongAccept = (request: SentAccept, field: 'n' | 'v'): WrongFact => wrong.action('send', request, field);

/** Returns the values that these calls passed to ctx.decide, in order. */
export const decisionsIn = (outcomes: readonly Outcome[]): readonly unknown[] =>
  outcomes.flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === 'decide' ? [effect.value] : [])));

/** Requires the last call to ask a majority of `servers` to accept `value` under ballot `n`, and nothing else. */
export const sendsAccepts =
  (servers: readonly NodeId[], n: Ballot, value: Plain): Check<ProposerState> =>
  (outcomes) => {
    const proposals = acceptsSentBy(outcomes.at(-1) as Outcome);
    const recipients = new Set(proposals.map(({ to }) => to));
    if (2 * recipients.size <= servers.length)
      return plainProblem(
        `it sent an accept request to ${[...recipients].join(' and ') || 'no acceptor'}; expected at least a majority`,
        wrong.missing('send', { type: 'accept' }),
      );
    const incorrect = proposals.find((request) => canonicalText([request.n, request.v]) !== canonicalText([n, value]));
    return (
      incorrect && {
        kind: 'wrong-proposal',
        message: `it has asked ${incorrect.to} to accept ${canonicalText(incorrect.v)} under ballot ${ballotText(incorrect.n)}; expected ${canonicalText(value)} under ballot ${ballotText(n)}`,
        details: { value: incorrect.v },
        wrong: wrongAccept(incorrect, isEqual(incorrect.n, n) ? 'v' : 'n'),
      }
    );
  };

/** Requires either no reply or a nack with the correct ballots. */
export const rejectsAccept =
  (n: Ballot, v: Plain, promised: Ballot | null | undefined): Check<AcceptorState> =>
  (outcomes) => {
    const result = outcomes.at(-1)?.result as
      | { readonly type?: unknown; readonly n?: unknown; readonly promised?: unknown }
      | null
      | undefined;
    if (result === undefined) return undefined;
    if (result?.type !== 'nack')
      return plainProblem(
        `it replied to accept(${ballotText(n)}, ${canonicalText(v)}) with ${canonicalText(result)}; expected a nack or no reply`,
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

/** Requires exactly one call of ctx.decide, with the chosen value, or no call if `chosen` is null. */
export const announces =
  (chosen: ProposerState['chosen']): Check<ProposerState> =>
  (outcomes) => {
    const decided = decisionsIn(outcomes);
    const callIndexes = outcomes.flatMap(({ effects }, i) =>
      effects.filter(({ kind }) => kind === 'decide').map(() => i),
    );
    const wrongDecision = (index: number, field?: string): WrongFact =>
      attributeToCall(callIndexes[index] ?? -1, wrong.action('decide', decided[index], field));
    if (chosen === null)
      return decided.length === 0
        ? undefined
        : plainProblem(`it has reported ${canonicalText(decided[0])} as chosen without enough votes`, wrongDecision(0));
    if (decided.length === 0)
      return plainProblem(`it did not report ${canonicalText(chosen.v)} as chosen`, wrong.missing('decide'));
    if (decided.length > 1)
      return plainProblem(`it called ctx.decide ${decided.length} times; expected one call`, wrongDecision(1));
    const incorrect = decided.find((v) => canonicalText(v) !== canonicalText(chosen.v));
    return incorrect === undefined
      ? undefined
      : plainProblem(
          `it has reported ${canonicalText(incorrect)} as chosen; expected ${canonicalText(chosen.v)}`,
          wrongDecision(0, 'value'),
        );
  };
