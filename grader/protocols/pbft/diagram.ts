import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { describeRequest } from '../../harness/transcript/describe.ts';
import { primaryOf } from './assemble.ts';
import { opText } from './formatter.ts';
import { isBallot, isPbftMessage } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

/**
 * Labels PBFT replicas, clients and messages in diagrams. Vote tallies come from the messages that a replica received.
 */
export const pbftDiagram: DiagramAdapter = {
  fields: (state) => {
    const { view, seq, lastExecuted, machine } = state as Partial<PbftState>;
    if (view !== undefined)
      return {
        view: formatIfDefined(view),
        seq: formatIfDefined(seq),
        lastExecuted: formatIfDefined(lastExecuted),
        machine: machine && Object.keys(machine).length > 0 ? inlineValue(machine) : undefined,
      };
    const { timestamp, request } = state as Partial<PbftClientState>;
    return { timestamp: formatIfDefined(timestamp), pending: request ? describeRequest(request) : undefined };
  },
  // The replica's current view and its role in it. `eraOf` numbers the views, so that each gets a colour.
  standing: ({ view, config }, eraOf, node) => {
    const { n } = (config ?? {}) as { readonly n?: unknown };
    if (typeof view !== 'number' || typeof n !== 'number') return undefined;
    const era = eraOf(`view ${view}`);
    return node === primaryOf(view, n)
      ? { era, role: 'leads', text: `primary of view ${view}` }
      : { era, role: 'follows', text: `view ${view}` };
  },
  // A pre-prepare reveals the request behind a digest, which gives the digest a readable name.
  explains: (message) =>
    isPbftMessage(message) && message.type === 'pre-prepare'
      ? [message.digest, `${message.request.client}'s ${opText(message.request.op)}`]
      : undefined,
  label: (message, nameOf) => {
    if (isPbftMessage(message) && message.type === 'pre-prepare')
      return `pre-prepare ${message.seq}: ${nameOf(message.digest)} (${opText(message.request.op)})`;
    if (isBallot(message)) return `${message.type} ${message.seq}: ${nameOf(message.digest)}`;
    if (message.type === 'evidence' || message.type === 'gossip') return message.type;
    if (!isPbftMessage(message)) return undefined;
    if (message.type === 'request') return `request ${opText(message.op)}`;
    return message.type === 'reply' ? `reply ${inlineValue(message.result)}` : undefined;
  },
  // Extracts a vote, which the diagram tallies under the label `place`.
  vote: (message, nameOf) => {
    if (!isPbftMessage(message) || (message.type !== 'prepare' && message.type !== 'commit')) return undefined;
    const place = `${message.type}s, seq ${message.seq}${message.view === 0 ? '' : `, view ${message.view}`}`;
    return { place, value: nameOf(message.digest), voter: message.signer, exemptsLeader: message.type === 'prepare' };
  },
  summary: (state, eraOf, node) => {
    if (!('view' in state)) return {};
    const role = pbftDiagram.standing(state, eraOf, node)?.role === 'leads' ? 'primary' : 'backup';
    const { quorum } = (state as Partial<PbftState>).config ?? {};
    const tallyLegend =
      quorum === undefined ? undefined : `A quorum is ${quorum}; add the pre-prepare as the primary’s prepare.`;
    const note = `lastExecuted ${inlineValue(state['lastExecuted'])}`;
    return { role, tallyLegend, note, keyNote: state['lastExecuted'] === 0 ? undefined : note };
  },
  token: (message, nameOf) => {
    if (message.type === 'gossip') return { kind: 'heartbeat', text: message.type };
    if (!isPbftMessage(message)) return undefined;
    if (message.type === 'request') return { kind: 'value', text: message.type };
    if (message.type === 'pre-prepare') return { kind: 'value', text: `pre-prepare ${nameOf(message.digest)}` };
    return isBallot(message) ? { kind: 'signal', text: `${message.type} ${nameOf(message.digest)}` } : undefined;
  },
};
