// The solution chooses the ballot representation, so every ballot in these tests comes from its own code.

import { paxosRules, results, sentBy, type Call, type CallOutcome } from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, Prepare, ProposerState } from '#tasks/task-11-paxos-prepare';

export type Outcome = CallOutcome<ProposerState>;

export const threeAcceptors: readonly NodeId[] = ['S1', 'S2', 'S3'];
export const atC1 = { self: 'C1', servers: threeAcceptors };
export const proposal = { v: 'x' };
/** Values that an acceptor may have accepted, including each falsy one. */
export const sampleValues: readonly Plain[] = ['a', 7, { k: ['v'] }, ['v'], 0, '', false, null];

export const callNextBallot = (highest: Ballot | null, id: NodeId): Call => ({
  call: 'nextBallot',
  on: 'lastBallot',
  sets: { lastBallot: highest },
  args: [id],
});

/** Returns the ballot that proposer `id` creates after seeing `highest`. */
export async function makeBallot(highest: Ballot | null, id: NodeId): Promise<Ballot> {
  const [outcome] = await results<ProposerState>({
    rule: paxosRules.ballots,
    state: {},
    calls: [callNextBallot(highest, id)],
  });
  return outcome?.result as Ballot;
}

/** Returns one ballot per proposer, each created from the previous one. */
export async function makeIncreasingBallots(...ids: readonly NodeId[]): Promise<[Ballot, ...Ballot[]]> {
  const ballots: Ballot[] = [];
  for (const id of ids) ballots.push(await makeBallot(ballots.at(-1) ?? null, id));
  return ballots as [Ballot, ...Ballot[]];
}

/** For `makeIncreasingBallots`: twelve rounds, so that they reach two digits. */
export const twelveTimesC1 = Array.from({ length: 12 }, () => 'C1');

export const startPrepare: Call = { call: 'startPrepare', mayWait: true };

interface SentPrepares {
  readonly to: readonly NodeId[];
  readonly n: Ballot | undefined;
  readonly isPersistedFirst: boolean;
}

/** Returns the recipients and ballot of a call's prepares, and whether a write preceded the first send. */
export function preparesSentBy(outcome: Outcome): SentPrepares {
  const prepares = sentBy<Prepare>([outcome], 'prepare');
  const [firstWrite, firstSend] = [
    outcome.effects.findIndex(({ kind }) => kind === 'persist'),
    outcome.effects.findIndex(({ kind }) => kind === 'send'),
  ];
  return {
    to: [...new Set(prepares.map(({ to }) => to))],
    n: prepares.at(-1)?.message.n,
    isPersistedFirst: firstWrite >= 0 && firstWrite < firstSend,
  };
}

/** Makes these calls at C1, and returns the prepares of its next attempt. */
async function preparesAfter(...calls: readonly Call[]): Promise<SentPrepares> {
  const outcomes = await results<ProposerState>({
    rule: paxosRules.ballots,
    ...atC1,
    state: { proposal },
    calls: [...calls, startPrepare],
  });
  return preparesSentBy(outcomes.at(-1) as Outcome);
}

export const ballotAfter = async (...calls: readonly Call[]): Promise<Ballot> =>
  (await preparesAfter(...calls)).n ?? makeBallot(null, 'C1');

/**
 * Returns a call that starts C1's next ballot, and that ballot. Normally the call is `startPrepare`, which may
 * initialise `state.own`. But a solution may wait for the previous attempt's RPCs, which never complete in a table. In
 * that case the call sets the ballot directly in the state.
 */
export async function attemptAfter(...calls: readonly Call[]): Promise<readonly [Call, Ballot]> {
  const n = await ballotAfter(...calls);
  const waits = (await preparesAfter(startPrepare)).n === undefined;
  return [waits ? { ...callNextBallot(n, 'C1'), sets: { lastBallot: n, ballot: n } } : startPrepare, n];
}

export const prepare = (n: Ballot | undefined): Call => ({ call: 'onPrepare', with: { type: 'prepare', n } });

export const acceptedState = (
  acceptedN: Ballot | null | undefined,
  acceptedV: Plain = null,
): Partial<AcceptorState> => ({
  acceptedN: acceptedN ?? null,
  acceptedV,
});

/** Delivers a promise for `n` from `from`. By default it reports no accepted value. */
export function promise(
  from: NodeId,
  n: Ballot | undefined,
  reported: Partial<AcceptorState> = acceptedState(null),
): Call {
  return {
    call: 'onPromise',
    with: { from, request: { type: 'prepare', n }, reply: { type: 'promise', n, ...reported } },
    mayWait: true,
  };
}

/** Delivers S1's rejection of a request with ballot `n`. */
export const nack = (requestType: 'prepare' | 'accept', n: Ballot | undefined, promised: Ballot | undefined): Call => ({
  call: 'onNack',
  with: {
    from: 'S1',
    request: { type: requestType, n, ...(requestType === 'accept' && { v: 'x' }) },
    reply: { type: 'nack', n, promised },
  },
  mayWait: true,
});
