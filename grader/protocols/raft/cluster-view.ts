import { isRecord } from '../../harness/kernel/plain.ts';
import { isKvRequest } from '../../harness/node/kv.ts';
import type { Message } from '../../harness/node/node.ts';
import {
  formatIfDefined,
  formatEntryRange,
  spansOf,
  type EraOf,
  type LogRow,
  type MessageToken,
  type NodeSummary,
} from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { lastIndexOf, snapshotIndexOf, type RaftStateCopy } from './trace-types.ts';
import { deletionFrom, logOutcomes } from './log-change.ts';
import type { AppendEntries, RequestVote } from './messages.ts';

export function raftSummary(state: StateCopy, eraOf: EraOf, node: string): NodeSummary | undefined {
  const {
    role,
    votedFor,
    log,
    lastDiscardedIndex = 0,
    commitIndex,
    nextIndex,
    matchIndex,
  } = state as Partial<RaftStateCopy>;
  if (log === undefined) return undefined;
  const vote = role === 'leader' || !votedFor ? '' : `, votedFor ${inlineValue(votedFor)}`;
  const peerNotes = Object.entries(nextIndex ?? {}).map(
    ([peer, next]) =>
      [peer, `${node} thinks: match ${inlineValue(matchIndex?.[peer])}, next ${inlineValue(next)}`] as const,
  );
  const toIndex = (value: unknown): number => (Number.isInteger(value) ? (value as number) : 0);
  const peerIndexes = Object.entries(nextIndex ?? {}).map(
    ([peer, next]) => [peer, [toIndex(matchIndex?.[peer]), toIndex(next)]] as const,
  );
  return {
    role: formatIfDefined(role),
    log: termLogRow(log, lastDiscardedIndex, commitIndex ?? 0, eraOf),
    note: commitIndex === undefined ? undefined : `commitIndex ${inlineValue(commitIndex)}${vote}`,
    peerNotes: role === 'leader' && log.length + lastDiscardedIndex > 0 ? Object.fromEntries(peerNotes) : undefined,
    peerIndexes: role === 'leader' ? Object.fromEntries(peerIndexes) : undefined,
  };
}

/** Shows a log as in the paper. Its first entry follows the `discarded` ones, which a snapshot has replaced. */
function termLogRow(
  log: readonly { readonly term: number }[],
  discarded: number,
  commitIndex: number,
  eraOf: EraOf,
): LogRow {
  // A long log has few terms.
  const looks = new Map(
    [...new Set(log.map(({ term }) => term))].map((term) => [
      term,
      { text: inlineValue(term), era: eraOf(`term ${term}`, term) },
    ]),
  );
  const spans = spansOf(
    log.map(({ term }, i) => {
      const index = discarded + i + 1;
      const { text = '', era } = looks.get(term) ?? {};
      return { index, text, era, status: index <= commitIndex ? 'committed' : 'uncommitted' };
    }),
  );
  const snapshot = discarded > 0 ? [{ first: 1, last: discarded, text: '', status: 'snapshot' } as const] : [];
  return {
    unit: 'index',
    legend: 'Entries show their term.',
    committedName: 'known committed',
    spans: [...snapshot, ...spans],
  };
}

export function raftOutcomes({ node, changed, ...step }: StepEvent): readonly string[] {
  const [before, after] = [step.before as RaftStateCopy, step.after as RaftStateCopy];
  const { role, currentTerm, votedFor, commitIndex } = after;
  if (!('log' in step.after)) return [];
  const isNewTerm = changed.includes('currentTerm');
  const outcomes: string[] = [];
  if (isNewTerm || changed.includes('role')) {
    if (role === 'leader') outcomes.push(`becomes the leader of term ${currentTerm}`);
    else if (role === 'candidate') outcomes.push(`stands for election in term ${currentTerm}`);
    else
      outcomes.push(
        changed.includes('role') ? `becomes a follower in term ${currentTerm}` : `enters term ${currentTerm}`,
      );
  }
  if ((isNewTerm || changed.includes('votedFor')) && votedFor !== null && votedFor !== node)
    outcomes.push(`votes for ${votedFor}`);
  if (changed.includes('snapshot'))
    outcomes.push(
      `${step.event.kind === 'message' ? 'installs' : 'then takes'} a snapshot up to entry ${snapshotIndexOf(after)}`,
    );
  else if (changed.includes('log')) outcomes.push(...logOutcomes(before, after));
  if (changed.includes('snapshot')) outcomes.push(...deletionFrom(lastIndexOf(after) + 1, before));
  if (commitIndex > before.commitIndex) {
    const range = formatEntryRange(before.commitIndex + 1, commitIndex);
    outcomes.push(role === 'leader' ? `commits ${range}` : `marks ${range} as committed`);
  } else if (changed.includes('commitIndex')) outcomes.push(`sets commitIndex to ${inlineValue(commitIndex)}`);
  return outcomes;
}

export function raftToken(message: Message): MessageToken | undefined {
  if (message.type === 'RequestVote')
    return { kind: 'signal', text: (message as RequestVote).preVote ? 'pre-vote?' : 'vote?' };
  if (message.type === 'InstallSnapshot') return { kind: 'value', text: 'snapshot' };
  if (isKvRequest(message)) return { kind: message.type === 'read' ? 'signal' : 'value', text: message.type };
  if (message.type !== 'AppendEntries') return undefined;
  const { prevLogIndex, entries } = message as AppendEntries;
  return Array.isArray(entries) && entries.length > 0
    ? { kind: 'value', text: formatEntryRange(prevLogIndex + 1, prevLogIndex + entries.length) }
    : { kind: 'heartbeat', text: 'heartbeat' };
}

export function raftReplyToken(request: Message, reply: unknown): MessageToken | undefined {
  if (!isRecord(reply)) return undefined;
  if (request.type === 'RequestVote')
    return reply['voteGranted'] ? { kind: 'signal', text: 'yes' } : { kind: 'refusal', text: 'no' };
  if (request.type !== 'AppendEntries') return undefined;
  if (!reply['success']) return { kind: 'refusal', text: 'rejection' };
  return raftToken(request)?.kind === 'heartbeat'
    ? { kind: 'heartbeat', text: 'heartbeat reply' }
    : { kind: 'signal', text: 'success' };
}
