import { isRecord } from '../../harness/kernel/plain.ts';
import type { Sent } from '../comparison/lab.ts';
import type { Carried, ReplicatedLog } from '../comparison/replicated-log.ts';
import type { AppendEntries, RaftMessage } from './messages.ts';

/** Returns the message itself or, for a reply, the request that it answers. */
const requestOf = ({ message, request }: Sent): Partial<RaftMessage> =>
  isRecord(request ?? message) ? ((request ?? message) as RaftMessage) : {};

const isAppend = (message: Partial<RaftMessage>): message is AppendEntries => message.type === 'AppendEntries';

/**
 * Classifies Raft messages for the protocol comparison task. An AppendEntries without entries counts as a heartbeat.
 */
export const raftClassifier: ReplicatedLog = {
  kindOf: (sent) => {
    const rpc = requestOf(sent);
    if (rpc.type === 'RequestVote') return 'election';
    return isAppend(rpc) && rpc.entries.length === 0 ? 'heartbeat' : 'replication';
  },
  entriesIn: (sent) => {
    const rpc = requestOf(sent);
    if (sent.request || !isAppend(rpc)) return [];
    return rpc.entries.map(({ term, command }, i): Carried => ({
      at: rpc.prevLogIndex + 1 + i,
      stamp: term,
      command,
    }));
  },
  // An election attempt is identified by the term of its vote request.
  attemptIn: (sent) => {
    const rpc = requestOf(sent);
    return !sent.request && rpc.type === 'RequestVote' && rpc.preVote !== true ? rpc.term : undefined;
  },
};
