import { canonicalText, type Call, type CallOutcome } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, Promised, ProposerState } from '#tasks/task-12-paxos-accept';

export type Outcome = CallOutcome<ProposerState>;

export const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
export const fiveAcceptors: readonly NodeId[] = [...threeAcceptors, 'S4', 'S5'];
export const atC1 = { self: 'C1', servers: threeAcceptors };

/** A ballot in the format of task 11's reference, which also provides `ctx.compare` in these tests. */
export const ballot = (round: number, id: NodeId = 'C1'): Ballot => ({ round, id });
export const [ballot1, ballot2, ballot3] = [ballot(1), ballot(2), ballot(3)];

/** Values that code may mistake for a missing one. */
export const edgeCaseValues: readonly Plain[] = [0, '', false, null, [], {}];

/** The vote that a promise reports. `{}` reports none. */
export interface ReportedVote {
  readonly from?: NodeId;
  readonly n?: Ballot;
  readonly v?: Plain;
}

/** The promises come from S1, S2 and so on, unless a report names its sender. */
export const toPromises = (reported: readonly ReportedVote[]): readonly Promised[] =>
  reported.map(({ from, n = null, v = null }, i) => ({ from: from ?? `S${i + 1}`, acceptedN: n, acceptedV: v }));

export const accept = (n: Ballot, v: Plain = 'a'): Call => ({ call: 'onAccept', with: { type: 'accept', n, v } });

/** Calls task 11's onPrepare. */
export const prepare = (n: Ballot): Call => ({ call: 'parts.prepare.onPrepare', with: { type: 'prepare', n } });

export const acceptedState = (n: Ballot, v: Plain): Partial<AcceptorState> => ({ acceptedN: n, acceptedV: v });

/** The state of an acceptor that has voted for `v` under ballot `n`, and has promised nothing higher. */
export const votedFor = (n: Ballot, v: Plain): Partial<AcceptorState> => ({ promised: n, ...acceptedState(n, v) });

export type Vote = readonly [from: NodeId, n: Ballot, v: Plain];

/**
 * Returns a `startAccept` call for each ballot, because a solution may initialise its vote count there. The last vote's
 * ballot comes last, so it is the current ballot.
 */
export function startAcceptCalls(votes: readonly Vote[], servers: readonly NodeId[]): readonly Call[] {
  const lastVotePerBallot = votes.filter(
    ([, n], i) => !votes.slice(i + 1).some(([, later]) => canonicalText(later) === canonicalText(n)),
  );
  return lastVotePerBallot.map(([, n, v], i) => ({
    call: 'startAccept',
    sets: { ballot: n, lastBallot: n },
    with: toPromises(servers.map((from) => (from === 'S1' ? { n: ballot(0, `C${i + 2}`), v } : {}))),
    mayWait: true,
  }));
}
