import type { Lies } from '../../harness/node/behaviour.ts';
import type { AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply } from './messages.ts';

/**
 * The messages that a Byzantine Raft server can forge. Raft trusts its peers, so each can violate a property of Fig. 3.
 */
export const raftForgeries: Lies = {
  // Vote for every candidate, or acknowledge entries without storing them.
  grant: (request, behaviour) => {
    if (behaviour === 'double-vote' && request.type === 'RequestVote')
      return { term: (request as RequestVote).term, voteGranted: true } satisfies RequestVoteReply;
    if (behaviour === 'forge-ack' && request.type === 'AppendEntries')
      return { term: (request as AppendEntries).term, success: true } satisfies AppendEntriesReply;
    return undefined;
  },
  // Send different commands under the same indices and terms.
  contradict: (message) => {
    if (message.type !== 'AppendEntries') return undefined;
    const append = message as AppendEntries;
    return append.entries.length === 0
      ? undefined
      : ({
          ...append,
          entries: append.entries.map((entry) => ({ ...entry, command: { op: 'put', key: 'x', value: 'a lie' } })),
        } as AppendEntries);
  },
};
