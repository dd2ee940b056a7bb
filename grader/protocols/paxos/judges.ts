import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { describeDifferences } from '../../harness/protocol/value-differences.ts';
import type { CallOutcome } from '../../harness/suite/row.ts';
import { ballotText, isBelow, orderOf } from './ballots.ts';
import type { Ballot } from './state.ts';
import { plainProblem, type Problem } from '../../harness/suite/problem.ts';
import { wrong } from '../../harness/trace/wrong-fact.ts';

/** A prepare or accept request, and what the acceptor must do with it. */
export interface AcceptorExpectation {
  /** The acceptor's promise before the request. */
  readonly promised: Ballot | null;
  /** The expected fields of the reply, unless the request must be rejected. */
  readonly reply: { readonly type: 'promise' | 'accepted'; readonly n: Ballot; readonly [field: string]: unknown };
  /** Whether the request changes nothing, so that it needs neither a write nor a reply. */
  readonly isRepeat: boolean;
  /** The other persistent fields after the request. */
  readonly leaves: object;
}

/** Like `findAcceptorProblem`, but returns only the message. */
export function checkAcceptor(outcome: CallOutcome, expected: AcceptorExpectation): string | undefined {
  return findAcceptorProblem(outcome, expected)?.message;
}

/** Checks an acceptor's reply, write and state after one step's request, in Paxos or Multi-Paxos. */
export function findAcceptorProblem(outcome: CallOutcome, expected: AcceptorExpectation): Problem | undefined {
  const { promised, reply, leaves } = expected;
  return (
    checkReply(outcome, expected) ??
    findWrongField('state', outcome.state, { promised: isBelow(promised, reply.n) ? reply.n : promised, ...leaves })
  );
}

function checkReply(
  { result, effects }: CallOutcome,
  { promised, reply, isRepeat }: AcceptorExpectation,
): Problem | undefined {
  const { n, type } = reply;
  const mustReject = promised !== null && orderOf(n, promised) < 0;
  if (result === undefined)
    return mustReject || isRepeat
      ? undefined
      : plainProblem(`it did not reply, although it has promised nothing above ${ballotText(n)}`, wrong.result());
  const rejectsRepeatedPrepare = isRepeat && type === 'promise' && isRecord(result) && result['type'] === 'nack';
  if (mustReject || rejectsRepeatedPrepare) return findWrongField('reply', result, { type: 'nack', n, promised });
  return findWrongField('reply', result, reply) ?? (isRepeat ? undefined : checkWritesFirst(effects, reply));
}

function checkWritesFirst(
  effects: CallOutcome['effects'],
  { type, slot }: AcceptorExpectation['reply'],
): Problem | undefined {
  const vote = typeof slot === 'number' ? ['accepted', slot] : ['acceptedN'];
  const first = effects.find(({ kind }) => kind === 'persist' || kind === 'answer');
  return first?.kind === 'persist'
    ? undefined
    : plainProblem(
        'it replied without writing to disk first',
        type === 'promise' ? wrong.disk('promised') : wrong.disk(...vote),
      );
}

function findWrongField(subject: 'state' | 'reply', actual: unknown, expected: object): Problem | undefined {
  const fields = isRecord(actual) ? actual : {};
  const incorrect = Object.entries(expected).find(([field, value]) => !isEqual(fields[field], value));
  if (!incorrect) return undefined;
  const [field, value] = incorrect as [string, unknown];
  return plainProblem(
    describeDifferences(`${subject}.${field}`, fields[field], value),
    subject === 'state' ? wrong.state(field) : wrong.result(field),
  );
}
