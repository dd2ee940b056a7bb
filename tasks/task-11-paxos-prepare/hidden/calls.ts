import {
  attributeToCall,
  ballotText,
  canonicalText,
  paxosRules,
  results,
  wrong,
  type Call,
  type CallOutcome,
  type Row,
  type WrongFact,
} from '#harness/suite';
import type { AcceptorState, Ballot, NodeId, Plain, Promised, ProposerState } from '#tasks/task-11-paxos-prepare';

export type Outcome = CallOutcome<ProposerState>;

export type ProposerRow = Row<ProposerState>;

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

export const startPrepare: Call = { call: 'startPrepare', mayWait: true };

export interface SentPrepares {
  readonly to: readonly NodeId[];
  readonly n: Ballot | undefined;
  readonly isPersistedFirst: boolean;
}

/** Returns the recipients and ballot of a call's prepares, and whether a write preceded the first send. */
export function preparesSentBy({ effects }: Outcome): SentPrepares {
  const prepares = effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === 'prepare'
      ? [{ to: effect.to, n: (effect.message as unknown as { n: Ballot }).n }]
      : [],
  );
  const [firstWrite, firstSend] = [
    effects.findIndex(({ kind }) => kind === 'persist'),
    effects.findIndex(({ kind }) => kind === 'send'),
  ];
  return {
    to: [...new Set(prepares.map(({ to }) => to))],
    n: prepares.at(-1)?.n,
    isPersistedFirst: firstWrite >= 0 && firstWrite < firstSend,
  };
}

export const prepare = (n: Ballot | undefined): Call => ({ call: 'onPrepare', with: { type: 'prepare', n } });

export const acceptedState = (
  acceptedN: Ballot | null | undefined,
  acceptedV: Plain = null,
): Partial<AcceptorState> => ({
  acceptedN: acceptedN ?? null,
  acceptedV,
});

/** Returns the promises that `onPromise` passed to phase 2, or undefined if the call did not start phase 2. */
export const returnedQuorum = ({ result }: Outcome): readonly Promised[] | undefined =>
  Array.isArray(result) ? (result as Promised[]) : undefined;

/** States that the ballot `n` of a call's prepares is wrong. */
export const wrongBallotSent = (n: Ballot | undefined): WrongFact => wrong.action('send', { type: 'prepare', n }, 'n');

/** States that a prepare is missing. It names no recipient, because any majority is enough. */
export const missingPrepare = wrong.missing('send', { type: 'prepare' });
