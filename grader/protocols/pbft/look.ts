import { isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/short.ts';
import { seen, type Look } from '../../harness/protocol/look.ts';
import { describeRequest } from '../../harness/telling/describe.ts';
import { primaryOf } from './assemble.ts';
import { isBallot, isPbftMessage } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

/** Replicas, and clients. Which certificates a replica has is told by what it has heard. */
export const pbftLook: Look = {
  fields: (state) => {
    const { view, seq, lastExecuted, machine } = state as unknown as Partial<PbftState>;
    if (view !== undefined)
      return {
        view: seen(view),
        seq: seen(seq),
        lastExecuted: seen(lastExecuted),
        machine: machine && Object.keys(machine).length > 0 ? short(machine) : undefined,
      };
    const { timestamp, request } = state as unknown as Partial<PbftClientState>;
    return { timestamp: seen(timestamp), waits: request ? describeRequest(request) : undefined };
  },
  standing: ({ view, config }, eraOf, node) => {
    const { n } = (config ?? {}) as { readonly n?: unknown };
    if (typeof view !== 'number' || typeof n !== 'number') return undefined;
    const era = eraOf(`view ${view}`);
    return node === primaryOf(view, n)
      ? { era, role: 'leads', text: `primary of view ${view}` }
      : { era, role: 'follows', text: `view ${view}` };
  },
  explains: (message) =>
    isPbftMessage(message) && message.type === 'pre-prepare'
      ? [message.digest, `${message.request.client}'s ${operationOf(message.request.op)}`]
      : undefined,
  label: (message, nameOf) => {
    if (isBallot(message)) return `${message.type} ${message.seq}: ${nameOf(message.digest)}`;
    if (message.type === 'evidence') return message.type;
    if (!isPbftMessage(message)) return undefined;
    if (message.type === 'request') return `request ${operationOf(message.op)}`;
    return message.type === 'reply' ? `reply ${short(message.result)}` : undefined;
  },
  vote: (message, nameOf) => {
    if (!isPbftMessage(message) || (message.type !== 'prepare' && message.type !== 'commit')) return undefined;
    return { place: `${message.type}s ${message.seq}`, value: nameOf(message.digest), voter: message.signer };
  },
};

function operationOf(op: unknown): string {
  if (!isRecord(op)) return short(op);
  const { type, key, value } = op;
  return [type, key, ...(value === undefined ? [] : [value])].map(short).join(' ');
}
