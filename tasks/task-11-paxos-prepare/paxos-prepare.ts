// Task 11: Paxos: prepare and promise. The statement is in README.md beside this file; `npx grade task-11` grades it.

import {
  notWritten,
  type Accept,
  type AcceptorState,
  type Ballot,
  type From,
  type Nack,
  type PaxosContext,
  type Prepare,
  type Promised,
  type PromiseReply,
  type ProposerState,
} from '#harness';

/**
 * Compares two ballots: below 0 if `a` is lower, above 0 if it is higher, 0 if they are the same. A pure function;
 * other parts call it as `ctx.compare`.
 */
export function compareBallots(a: Ballot, b: Ballot): number {
  return notWritten('compareBallots');
}

/**
 * A ballot above `highest` (null if none is known) that only the proposer `id` can ever make. A pure function; `id` is
 * C1 to C99, and in task 15 S1 to S99. Paxos Made Simple §2.5.
 */
export function nextBallot(highest: Ballot | null, id: string): Ballot {
  return notWritten('nextBallot');
}

/**
 * Phase 1 (a): there is something to propose, or the timer `retry` fired. Begins a new ballot, and asks the acceptors,
 * `ctx.peers`, to promise it. Paxos Made Simple §2.2, §2.5.
 */
export function startPrepare(state: ProposerState, ctx: PaxosContext): void {
  return notWritten('startPrepare');
}

/**
 * Phase 1 (b), at an acceptor: a proposer asks for a promise. What the answer promises must be on disk before the
 * answer leaves; return undefined to give no answer. Paxos Made Simple §2.2, §2.5.
 */
export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {
  return notWritten('onPrepare');
}

/**
 * An acceptor's promise arrives, perhaps late, perhaps twice. If it completes a majority for the
 * current ballot, returns that ballot's promises, and phase 2 begins; otherwise returns undefined.
 * Paxos Made Simple §2.2 (phase 2 (a)).
 */
export function onPromise(state: ProposerState, { from, reply }: From<Prepare, PromiseReply>, ctx: PaxosContext): readonly Promised[] | undefined {
  return notWritten('onPromise');
}

/**
 * An acceptor refuses a prepare or an accept, because it has promised a higher ballot. The next attempt
 * must be above that ballot, and must not start at once; the current ballot may still get its majority.
 * Paxos Made Simple §2.2 (end), §2.4.
 */
export function onNack(state: ProposerState, { reply }: From<Prepare | Accept, Nack>, ctx: PaxosContext): void {
  return notWritten('onNack');
}
