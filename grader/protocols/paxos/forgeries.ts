import type { Lies } from '../../harness/node/behaviour.ts';
import type { Accept, Accepted, Prepare, PromiseReply } from './messages.ts';

/**
 * The replies that a Byzantine acceptor can forge: a promise for any ballot that hides its vote, or an acceptance that
 * never happened.
 */
export const paxosForgeries: Lies = {
  grant: (request, behaviour) => {
    if (request.type === 'prepare')
      return { type: 'promise', n: (request as Prepare).n, acceptedN: null, acceptedV: null } satisfies PromiseReply;
    if (behaviour !== 'forge-ack' || request.type !== 'accept') return undefined;
    const { n, v } = request as Accept;
    return { type: 'accepted', n, v } satisfies Accepted;
  },
};
