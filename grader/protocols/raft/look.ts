import { isRecord } from '../../harness/kernel/plain.ts';
import { seen, type Cell, type EraOf, type Look } from '../../harness/protocol/look.ts';
import { describeKvReply } from '../../harness/telling/narrate-kv.ts';
import type { AppendEntries, RequestVote } from './messages.ts';
import type { RaftCopy } from './reading.ts';

/** Raft's servers; a client of the store has none of these fields. */
export const raftLook: Look = {
  fields: (state, eraOf) => {
    const {
      currentTerm,
      votedFor,
      log,
      lastDiscardedIndex = 0,
      snapshot,
      role,
      commitIndex,
      lastApplied,
      nextIndex,
      matchIndex,
      votesGranted,
      seq,
      leaderId,
    } = state as Partial<RaftCopy> & { readonly seq?: unknown };
    if (log === undefined) return { seq: seen(seq), leaderId: seen(leaderId) };
    return {
      role,
      currentTerm: seen(currentTerm),
      votedFor: votedFor === null ? '–' : seen(votedFor),
      log: logOf(log, lastDiscardedIndex, eraOf),
      snapshot: snapshot ? `up to ${snapshot.lastIncludedIndex}` : undefined,
      commitIndex: seen(commitIndex),
      lastApplied: seen(lastApplied),
      votesGranted: role === 'candidate' ? votesGranted?.join(' ') : undefined,
      nextIndex: role === 'leader' ? byPeer(nextIndex) : undefined,
      matchIndex: role === 'leader' ? byPeer(matchIndex) : undefined,
    };
  },
  standing: ({ currentTerm, role }, eraOf) => {
    if (typeof currentTerm !== 'number') return undefined;
    const term = `term ${currentTerm}`;
    if (role === 'leader') return { era: eraOf(term), role: 'leads', text: `leads ${term}` };
    return { era: eraOf(term), role: role === 'candidate' ? 'runs' : 'follows', text: term };
  },
  label: (message) => {
    if (message.type === 'RequestVote') return `RequestVote(term ${(message as RequestVote).term})`;
    if (message.type === 'AppendEntries') return appendLabel(message as AppendEntries);
    return message.type === 'InstallSnapshot' ? message.type : undefined;
  },
  replyLabel: (request, reply) => {
    const success = isRecord(reply) ? reply['success'] : undefined;
    if (request.type === 'AppendEntries' && typeof success === 'boolean') return success ? 'success' : 'refusal';
    return request.type === 'InstallSnapshot' ? 'snapshot reply' : describeKvReply(reply);
  },
};

function appendLabel({ term, prevLogIndex, entries }: AppendEntries): string {
  if (!Array.isArray(entries) || entries.length === 0) return `heartbeat(term ${term})`;
  const [first, last] = [prevLogIndex + 1, prevLogIndex + entries.length];
  return `AppendEntries(${first === last ? `entry ${first}` : `entries ${first}–${last}`})`;
}

/** Of a longer log, neighbours of one term share a box. */
const ENTRIES_SHOWN = 12;

/** As the paper draws it: an entry's term in a box of the term's colour. */
function logOf(log: RaftCopy['log'], discarded: number, eraOf: EraOf): readonly Cell[] | string {
  if (log.length === 0) return discarded > 0 ? `up to ${discarded} cut off` : '–';
  const boxes: { term: number; count: number }[] = [];
  for (const { term } of log) {
    const last = boxes.at(-1);
    if (log.length > ENTRIES_SHOWN && last?.term === term) last.count++;
    else boxes.push({ term, count: 1 });
  }
  return boxes.map(({ term, count }) => ({
    text: count === 1 ? String(term) : `${term} × ${count}`,
    era: eraOf(`term ${term}`),
  }));
}

function byPeer(indexes: Readonly<Record<string, number>> | undefined): string | undefined {
  return (
    indexes &&
    Object.entries(indexes)
      .map(([peer, index]) => `${peer}:${index}`)
      .join(' ')
  );
}
