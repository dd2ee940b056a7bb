import { wrong, type Call, type CallOutcome, type WrongFact } from '#harness/suite';
import type { Ballot, NodeId, Plain, Promised, ProposerState } from '#tasks/task-12-paxos-accept';

export type Outcome = CallOutcome<ProposerState>;

export interface ReportedVote {
  readonly from?: NodeId;
  readonly n?: Ballot;
  readonly v?: Plain;
}

export const toPromises = (reported: readonly ReportedVote[]): readonly Promised[] =>
  reported.map(({ from, n = null, v = null }, i) => ({ from: from ?? `S${i + 1}`, acceptedN: n, acceptedV: v }));

interface SentAccept {
  readonly to: NodeId;
  readonly n: Ballot;
  readonly v: Plain;
}

export const acceptsSentBy = ({ effects }: Outcome): readonly SentAccept[] =>
  effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.type === 'accept'
      ? [{ to: effect.to, ...(effect.message as unknown as Omit<SentAccept, 'to'>) }]
      : [],
  );

export const accept = (n: Ballot, v: Plain = 'a'): Call => ({ call: 'onAccept', with: { type: 'accept', n, v } });

/** States that one field of an accept request is wrong. */
export const wrongAccept = (request: SentAccept, field: 'n' | 'v'): WrongFact => wrong.action('send', request, field);
