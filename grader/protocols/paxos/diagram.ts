import { isRecord } from '../../harness/kernel/plain.ts';
import type { Cell, EraOf, DiagramAdapter, EraRole } from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue, fittedText } from '../../harness/protocol/value-text.ts';
import { ballotText } from './ballots.ts';
import type { ProposerState } from './state.ts';
import type { AcceptorDisk } from './trace-types.ts';

export const emptyLabel = '–';
const VALUE_LENGTH_MAX = 60;

/** Quotes a string, as messages and lessons do. */
const valueLabel = (value: unknown): string => fittedText(value, VALUE_LENGTH_MAX);

export const ballotLabel = (ballot: unknown): string =>
  ballot === null || ballot === undefined ? emptyLabel : ballotText(ballot);

/** Builds a diagram cell for an accepted value. `eraOf` maps its ballot to a number that determines the colour. */
export function voteCell(n: unknown, value: string, eraOf: EraOf, prefix = ''): Cell {
  return { text: `${prefix}${value} (${ballotText(n)})`, era: eraOf(`ballot ${ballotText(n)}`) };
}

/** Diagram labels for Paxos acceptors and proposers. */
export const paxosDiagram: DiagramAdapter = {
  fields: (state, eraOf) => {
    if ('promised' in state) {
      const { promised, acceptedN, acceptedV } = state as AcceptorDisk;
      return {
        promised: ballotLabel(promised),
        accepted: acceptedN === null ? emptyLabel : [voteCell(acceptedN, valueLabel(acceptedV), eraOf)],
      };
    }
    const { lastBallot, ballot, proposal, promises = {}, chosen } = state as Partial<ProposerState>;
    return {
      lastBallot: ballotLabel(lastBallot),
      proposal: proposal ? valueLabel(proposal.v) : undefined,
      ballot: ballot === undefined ? undefined : ballotLabel(ballot),
      promises:
        Object.values(promises)
          .map(
            ({ from, acceptedN, acceptedV }) =>
              `${from}${acceptedN === null ? '' : ` with ${valueLabel(acceptedV)} (${ballotText(acceptedN)})`}`,
          )
          .join(', ') || undefined,
      chosen: chosen ? valueLabel(chosen.v) : undefined,
    };
  },
  standing: ({ promised, ballot }, eraOf) => ballotStatus(promised, ballot, ballot ? 'runs' : 'follows', eraOf),
  replyLabel: (_request, reply) => {
    if (!isRecord(reply)) return undefined;
    if (reply['type'] === 'nack') return `nack, promised ${ballotText(reply['promised'])}`;
    return reply['type'] === 'accepted' && !('slot' in reply) ? `accepted ${ballotText(reply['n'])}` : undefined;
  },
  // Extracts the vote in an `accepted` reply. The diagram tallies votes under the label `place`.
  acceptance: (reply, from) =>
    isRecord(reply) && reply['type'] === 'accepted' && 'v' in reply
      ? { place: 'accepted by', value: ballotText(reply['n']), voter: from }
      : undefined,
  summary: (state, eraOf) => {
    const { promised, accepted, proposal, chosen } = paxosDiagram.fields(state, eraOf);
    return 'promised' in state
      ? { role: 'acceptor', isPassive: true, columns: { promised, accepted } }
      : { role: 'proposer', columns: { proposal, chosen } };
  },
  outcomes: ({ after, changed }) => {
    const { promised, acceptedN, acceptedV, ballot } = after;
    if (changed.includes('acceptedN') || changed.includes('acceptedV'))
      return [`accepts ${valueLabel(acceptedV)} in ballot ${ballotLabel(acceptedN)}`];
    if (changed.includes('promised')) return [`promises ballot ${ballotLabel(promised)}`];
    return changed.includes('ballot') && ballot ? [`starts ballot ${ballotLabel(ballot)}`] : [];
  },
  token: (message) =>
    message.type === 'accept' && isRecord(message) && !('slot' in message)
      ? { kind: 'value', text: `accept ${inlineValue(message['v'])}` }
      : undefined,
  replyToken: (_request, reply) => {
    if (!isRecord(reply)) return undefined;
    const { type, acceptedN, acceptedV } = reply;
    if (type === 'nack') return { kind: 'refusal', text: type };
    if (type === 'promise' && acceptedN) return { kind: 'value', text: `promise, ${inlineValue(acceptedV)}` };
    return type === 'promise' || type === 'accepted' ? { kind: 'signal', text: type } : undefined;
  },
};

/** Returns a node's current ballot and its role in it: leader (`leads`), candidate (`runs`) or follower. */
export function ballotStatus(
  promised: unknown,
  ballot: unknown,
  role: EraRole['role'],
  eraOf: EraOf,
): EraRole | undefined {
  const current = role === 'follows' ? (promised ?? ballot) : (ballot ?? promised);
  if (current === null || current === undefined) return undefined;
  const name = `ballot ${ballotText(current)}`;
  return { era: eraOf(name), role, text: role === 'leads' ? `leads ${name}` : name };
}
