import { countRepeats } from '../../base/count-repeats.ts';
import { isRecord } from '../../harness/kernel/plain.ts';
import { isKvRequest } from '../../harness/node/kv.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ReplyText } from '../../harness/protocol/adapter.ts';
import { defineAdapter } from '../../harness/protocol/define.ts';
import { formatIfDefined, formatEntryRange, type Cell, type EraOf } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { comparableValue, inlineValue } from '../../harness/protocol/value-text.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { describeClientReply } from '../../explain/transcript/describe.ts';
import { describeKvReply, describeOperation } from '../../explain/transcript/describe-kv.ts';
import { snapshotIndexOf, type RaftStateCopy, type RaftDisk, type RaftTypes } from './trace-types.ts';
import { raftOutcomes, raftReplyToken, raftSummary, raftToken } from './cluster-view.ts';
import { commandNotation, commandText } from './command-text.ts';
import { formatLogTerms, logFieldChange, truncatedFrom } from './log-change.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  RequestVote,
  RequestVoteReply,
} from './messages.ts';
import type { LogEntry } from './state.ts';

/** Fields whose changes are printed as `old → new`. */
const scalarFields = ['currentTerm', 'votedFor', 'commitIndex'] as const;

/** Fields with one value per peer. Only changed values are printed, and none on a role change. */
const perPeerFields = ['nextIndex', 'matchIndex'] as const;

function describeDisk(disk: RaftDisk): string {
  const { currentTerm, votedFor, snapshot } = disk;
  return `term ${currentTerm}, vote ${votedFor ?? 'none'},${snapshot ? ` snapshot up to entry ${snapshot.lastIncludedIndex},` : ''} log ${formatLogTerms(disk)}`;
}

function describeChanges({ before, after, changed }: StepEvent<RaftTypes>): StateChange[] {
  const changes: StateChange[] = [];
  for (const field of scalarFields) {
    if (changed.includes(field))
      changes.push(fieldChange(field, inlineValue(before[field]), inlineValue(after[field])));
  }
  for (const field of perPeerFields) {
    if (!changed.includes(field) || changed.includes('role')) continue;
    const peers = Object.keys(after[field]).filter((peer) => before[field][peer] !== after[field][peer]);
    changes.push(
      ...peers.map((peer) =>
        fieldChange(`${field}[${peer}]`, inlineValue(before[field][peer]), inlineValue(after[field][peer])),
      ),
    );
  }
  if (
    changed.includes('lastApplied') &&
    !(changed.includes('commitIndex') && after.lastApplied === after.commitIndex)
  ) {
    changes.push(fieldChange('lastApplied', inlineValue(before.lastApplied), inlineValue(after.lastApplied)));
  }
  if (changed.includes('snapshot')) changes.push(action(`has a snapshot up to entry ${snapshotIndexOf(after)}`));
  if (changed.includes('log')) changes.push(logFieldChange(before, after));
  if (changed.includes('role') || (after.role === 'leader' && changed.includes('currentTerm'))) {
    changes.push(
      after.role === 'leader' ? action(`leads term ${after.currentTerm}`) : action(`becomes a ${after.role}`),
    );
  }
  return changes;
}

/** Returns the most important changed field, which labels the step in a diagram. */
function headlineField({ after: { role }, changed }: StepEvent<RaftTypes>): string | undefined {
  const byImportance = [
    ...(role === 'leader' ? ['role', 'currentTerm'] : []),
    'commitIndex',
    'log',
    ...(role === 'candidate' ? ['role'] : []),
    'votedFor',
  ];
  return byImportance.find((field) => changed.includes(field));
}

function describeMessage(message: Message): string | undefined {
  if (message.type === 'AppendEntries') {
    const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message as AppendEntries;
    return `AppendEntries(term ${term}, prev ${prevLogIndex} of term ${prevLogTerm}, ${describeEntries(prevLogIndex, entries)}, commit ${leaderCommit})`;
  }
  if (message.type === 'RequestVote') {
    const { term, lastLogIndex, lastLogTerm, preVote } = message as RequestVote;
    return `RequestVote(${preVote ? 'pre-vote for ' : ''}term ${term}, last entry ${lastLogIndex} of term ${lastLogTerm})`;
  }
  if (message.type === 'InstallSnapshot') return describeSnapshot(message as InstallSnapshot);
  return describeOperation(message);
}

function describeSnapshot({ term, lastIncludedIndex, lastIncludedTerm, offset, done }: InstallSnapshot): string {
  const chunk = offset === 0 && done ? '' : `, from offset ${offset}${done ? ', the last chunk' : ''}`;
  return `InstallSnapshot(term ${term}, up to entry ${lastIncludedIndex} of term ${lastIncludedTerm}${chunk})`;
}

const MAX_GROUPS_LISTED = 6;

/** Formats entries grouped by term, for example `entries 3 to 7 of term 1, 8 of term 2`. */
function describeEntries(prevLogIndex: number, entries: readonly LogEntry[] | undefined): string {
  if (!Array.isArray(entries)) return `entries ${inlineValue(entries)}`;
  if (entries.length === 0) return 'no entries';
  const list = entries as readonly (LogEntry | undefined)[];
  const starts = list.flatMap((entry, i) => (i === 0 || entry?.term !== list[i - 1]?.term ? [i] : []));
  const groups = starts.slice(0, MAX_GROUPS_LISTED).map((start, n) => {
    const [first, last] = [prevLogIndex + 1 + start, prevLogIndex + (starts[n + 1] ?? list.length)];
    return `${first}${first === last ? '' : ` to ${last}`} of term ${list[start]?.term ?? '?'}`;
  });
  return `${list.length === 1 ? 'entry' : 'entries'} ${groups.join(', ')}${starts.length > MAX_GROUPS_LISTED ? ', …' : ''}`;
}

function describeReply(request: Message, reply: unknown): ReplyText | undefined {
  const withRequest = (text: string): ReplyText => ({ text, request: describeMessage(request) ?? request.type });
  if (request.type === 'AppendEntries') {
    const { term, success } = (reply ?? {}) as Partial<AppendEntriesReply>;
    if (typeof success !== 'boolean') return withRequest(`reply ${comparableValue(reply)}`);
    return withRequest(`${success ? 'success' : 'rejection'}(term ${term ?? '?'})`);
  }
  if (request.type === 'RequestVote') {
    const { term, voteGranted } = (reply ?? {}) as Partial<RequestVoteReply>;
    return `${(request as RequestVote).preVote ? 'pre-vote' : 'vote'}${voteGranted ? '' : ' rejection'}(term ${term ?? '?'})`;
  }
  if (request.type === 'InstallSnapshot') {
    const { term, nextOffset } = (reply ?? {}) as Partial<InstallSnapshotReply>;
    return withRequest(`reply(term ${term ?? '?'}${nextOffset === undefined ? '' : `, next offset ${nextOffset}`})`);
  }
  const answer = describeKvReply(reply);
  return answer === undefined ? undefined : withRequest(answer);
}

/**
 * Formats reads and key-value operations. Returns undefined otherwise, since scripts may use any plain data as a
 * command.
 */
function describeRequest(message: unknown): string | undefined {
  const { command, read } = (message ?? {}) as { readonly command?: unknown; readonly read?: unknown };
  if (read === true) return 'read';
  if (!isRecord(command) || !('key' in command)) return describeOperation(message);
  return commandText(command);
}

/** Formats a reply to a client, or a command's result. */
function formatClientReply(reply: unknown): string | undefined {
  const { ok, value, error, readIndex } = (reply ?? {}) as {
    readonly ok?: unknown;
    readonly value?: unknown;
    readonly error?: unknown;
    readonly readIndex?: unknown;
  };
  if (ok === true && readIndex !== undefined) return `read index ${inlineValue(readIndex)}`;
  if (ok === true) return value === null || value === undefined ? 'ok' : `ok, ${inlineValue(value)}`;
  return ok === false && typeof error === 'string' ? `not ok, ${error}` : undefined;
}

/** Whether a shortened transcript should keep the step: an election win, a leader's commit or a truncation. */
function isTurningPoint(event: StepEvent<RaftTypes>): boolean {
  const { before, after } = event;
  const isElected = after.role === 'leader' && before.role !== 'leader';
  return isElected || isCommit(event) || isTruncation(event);
}

function isCommit(event: StepEvent<RaftTypes>): boolean {
  return event.after.role === 'leader' && event.changed.includes('commitIndex');
}

function isTruncation({ before, after, changed }: StepEvent<RaftTypes>): boolean {
  return changed.includes('log') && truncatedFrom(before, after) !== undefined;
}

function coverageLabels(event: StepEvent<RaftTypes>): string[] {
  const { before, after } = event;
  const names: string[] = [];
  if (after.role === 'leader' && (before.role !== 'leader' || before.currentTerm !== after.currentTerm))
    names.push('elections won');
  if (isTruncation(event)) names.push('truncations');
  if (after.commitIndex > before.commitIndex && after.role === 'leader') names.push('commits by a leader');
  if (after.snapshot !== before.snapshot && after.snapshot !== null)
    names.push(event.event.kind === 'message' ? 'snapshots installed' : 'snapshots taken');
  const { event: cause } = event;
  if (cause.kind === 'reply' && (cause.reply as { success?: unknown } | null)?.success === false)
    names.push('refusals');
  return names;
}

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
  const terms = log.map(({ term }) => term);
  const boxes = log.length > MAX_UNGROUPED_ENTRIES ? countRepeats(terms) : terms.map((value) => ({ value, count: 1 }));
  return boxes.map(({ value: term, count }) => ({
    text: count === 1 ? String(term) : `${term} × ${count}`,
    era: eraOf(`term ${term}`, term),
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

export const raftAdapter = defineAdapter<RaftTypes>({
  // The state fields that `changes` reports.
  toldFields: [...scalarFields, ...perPeerFields, 'log', 'role'],
  // Fields with implementation-defined contents, ignored when two solutions are compared.
  freeFields: ['own', 'machine', 'sessions', 'votesGranted', 'waiting', 'requests', 'heardAtMs', 'leaderId'],
  value: (field, value) =>
    field === 'log' && Array.isArray(value)
      ? `[${(value as readonly (LogEntry | undefined)[]).map((entry) => entry?.term ?? '?').join(' ')}]`
      : undefined,
  notation: commandNotation,
  disk: describeDisk,
  changes: describeChanges,
  headlineField,
  isTurningPoint,
  isProgress: isCommit,
  reached: coverageLabels,
  message: describeMessage,
  reply: describeReply,
  request: describeRequest,
  answer: formatClientReply,
  // A read may be served through the log, by ReadIndex or under a lease, so only its reply is compared.
  isServedFreely: (message) => isRecord(message) && message['type'] === 'read',
  // A server may forward a client's request to another server.
  mayBeHandedOn: (message) => isRecord(message) && isKvRequest({ type: String(message['type']) }),
  // The reference solution doesn't use PreVote, so such steps are not compared with it.
  isForeign: (message) => isRecord(message) && message['preVote'] === true,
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
    if (role === 'leader') return { era: eraOf(term, currentTerm), role: 'leads', text: `leads ${term}` };
    return { era: eraOf(term, currentTerm), role: role === 'candidate' ? 'runs' : 'follows', text: term };
  },
  label: (message) => {
    if (message.type === 'RequestVote') return `RequestVote(term ${(message as RequestVote).term})`;
    if (message.type === 'AppendEntries') return appendLabel(message as AppendEntries);
    // The arrow already shows the client.
    return message.type === 'InstallSnapshot' ? message.type : describeOperation({ ...message, clientId: undefined });
  },
  replyLabel: (request, reply) => {
    const success = isRecord(reply) ? reply['success'] : undefined;
    if (request.type === 'AppendEntries' && typeof success === 'boolean') return success ? 'success' : 'rejection';
    return request.type === 'InstallSnapshot' ? 'snapshot reply' : describeKvReply(reply);
  },
  summary: raftSummary,
  outcomes: raftOutcomes,
  appliedOutcome: ({ index, entry, result }) => {
    const command = isRecord(entry) ? entry['command'] : undefined;
    if (!isRecord(command) || !('key' in command)) return undefined;
    return `applies entry ${index}, ${commandText(command)}: ${describeClientReply(result)}`;
  },
  token: raftToken,
  replyToken: raftReplyToken,
});
