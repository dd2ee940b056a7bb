import { isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/short.ts';
import type { Cell, EraOf, Look, Standing } from '../../harness/protocol/look.ts';
import { ballotText } from './reading.ts';
import type { AcceptorState, ProposerState } from './state.ts';

export const noBallot = '–';
export const textOf = (ballot: unknown): string =>
  ballot === null || ballot === undefined ? noBallot : ballotText(ballot);

/** A value in the colour of the ballot under which it was accepted. */
export function votedCell(n: unknown, value: string, eraOf: EraOf, place = ''): Cell {
  return { text: `${place}${value} (${ballotText(n)})`, era: eraOf(`ballot ${ballotText(n)}`) };
}

/** Acceptors, and proposers that learn. */
export const paxosLook: Look = {
  fields: (state, eraOf) => {
    if ('promised' in state) {
      const { promised, acceptedN, acceptedV } = state as unknown as AcceptorState;
      return {
        promised: textOf(promised),
        accepted: acceptedN === null ? noBallot : [votedCell(acceptedN, short(acceptedV), eraOf)],
      };
    }
    const { lastBallot, ballot, proposal, promises = {}, chosen } = state as unknown as Partial<ProposerState>;
    return {
      lastBallot: textOf(lastBallot),
      proposes: proposal ? short(proposal.v) : undefined,
      ballot: ballot === undefined ? undefined : textOf(ballot),
      promises:
        Object.values(promises)
          .map(
            ({ from, acceptedN, acceptedV }) =>
              `${from}${acceptedN === null ? '' : ` with ${short(acceptedV)} of ${ballotText(acceptedN)}`}`,
          )
          .join(', ') || undefined,
      chosen: chosen ? short(chosen.v) : undefined,
    };
  },
  standing: ({ promised, ballot }, eraOf) => standingIn(promised, ballot, ballot ? 'runs' : 'follows', eraOf),
  replyLabel: (_request, reply) => {
    if (!isRecord(reply)) return undefined;
    if (reply['type'] === 'nack') return `nack, promised ${ballotText(reply['promised'])}`;
    return reply['type'] === 'accepted' ? `accepted ${ballotText(reply['n'])}` : undefined;
  },
  acceptance: (reply, from) =>
    isRecord(reply) && reply['type'] === 'accepted' && 'v' in reply
      ? { place: 'accepted by', value: ballotText(reply['n']), voter: from }
      : undefined,
};

export function standingIn(
  promised: unknown,
  ballot: unknown,
  role: Standing['role'],
  eraOf: EraOf,
): Standing | undefined {
  const current = role === 'follows' ? (promised ?? ballot) : (ballot ?? promised);
  if (current === null || current === undefined) return undefined;
  const name = `ballot ${ballotText(current)}`;
  return { era: eraOf(name), role, text: role === 'leads' ? `leads ${name}` : name };
}
