import { isRecord } from '../../harness/kernel/plain.ts';
import { formatIfDefined, type Cell, type EraOf, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { describeClientReply } from '../../harness/transcript/describe.ts';
import { describeKvReply } from '../../harness/transcript/narrate-kv.ts';
import { commandText } from './command-text.ts';
import type { AppendEntries, RequestVote } from './messages.ts';
import type { RaftStateCopy } from './accessors.ts';
import { raftOutcomes, raftReplyToken, raftSummary, raftToken } from './cluster-view.ts';
import { formatEntryRange } from '../../harness/protocol/entry-spans.ts';

/** Diagram labels for Raft servers and key-value clients. `eraOf` numbers the terms, so that each gets a colour. */
export const raftDiagram: DiagramAdapter = {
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
    } = state as Partial<RaftStateCopy> & { readonly seq?: unknown };
    if (log === undefined) return { seq: formatIfDefined(seq), leaderId: formatIfDefined(leaderId) };
    return {
      role: formatIfDefined(role),
      currentTerm: formatIfDefined(currentTerm),
      votedFor: votedFor === null ? '–' : formatIfDefined(votedFor),
      log: logCells(log, lastDiscardedIndex, eraOf),
      snapshot: snapshot ? `up to ${snapshot.lastIncludedIndex}` : undefined,
      commitIndex: formatIfDefined(commitIndex),
      lastApplied: formatIfDefined(lastApplied),
      votesGranted: role === 'candidate' ? votesGranted?.join(' ') : undefined,
      nextIndex: role === 'leader' ? formatByPeer(nextIndex) : undefined,
      matchIndex: role === 'leader' ? formatByPeer(matchIndex) : undefined,
    };
  },
  // The server's current term and its role in it.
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
    if (request.type === 'AppendEntries' && typeof success === 'boolean') return success ? 'success' : 'rejection';
    return request.type === 'InstallSnapshot' ? 'snapshot reply' : describeKvReply(reply);
  },
  summary: raftSummary,
  outcomes: raftOutcomes,
  applied: ({ index, entry, result }) => {
    const command = isRecord(entry) ? entry['command'] : undefined;
    if (!isRecord(command) || !('key' in command)) return undefined;
    return `applies entry ${index}, ${commandText(command)}: ${describeClientReply(result)}`;
  },
  token: raftToken,
  replyToken: raftReplyToken,
};

function appendLabel({ term, prevLogIndex, entries }: AppendEntries): string {
  if (!Array.isArray(entries) || entries.length === 0) return `heartbeat(term ${term})`;
  return `AppendEntries(${formatEntryRange(prevLogIndex + 1, prevLogIndex + entries.length)})`;
}

/** In logs longer than this, consecutive entries of one term share a cell. */
const MAX_UNGROUPED_ENTRIES = 12;

/** Renders a log as in the paper: a cell per entry, labelled and coloured by term. */
export function logCells(
  log: readonly { readonly term: number }[],
  discarded: number,
  eraOf: EraOf,
): readonly Cell[] | string {
  if (log.length === 0) return discarded > 0 ? `up to ${discarded} discarded` : '–';
  const boxes: { term: number; count: number }[] = [];
  for (const { term } of log) {
    const last = boxes.at(-1);
    if (log.length > MAX_UNGROUPED_ENTRIES && last?.term === term) last.count++;
    else boxes.push({ term, count: 1 });
  }
  return boxes.map(({ term, count }) => ({
    text: count === 1 ? String(term) : `${term} × ${count}`,
    era: eraOf(`term ${term}`),
  }));
}

function formatByPeer(indexes: Readonly<Record<string, number>> | undefined): string | undefined {
  return (
    indexes &&
    Object.entries(indexes)
      .map(([peer, index]) => `${peer}:${index}`)
      .join(' ')
  );
}
