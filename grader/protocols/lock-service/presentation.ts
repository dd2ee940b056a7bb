import { isRecord } from '../../harness/kernel/plain.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { Message } from '../../harness/node/node.ts';
import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import type { TraceFormatter } from '../../harness/protocol/trace-formatter.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { raftOutcomes, raftSummary } from '../raft/cluster-view.ts';
import { raftDiagram } from '../raft/diagram.ts';
import { raftFormatter } from '../raft/formatter.ts';
import { storageDurableFields } from './assemble.ts';
import type { ClientMessage, LockCommand, LockEntry } from './messages.ts';
import { summarizeResult } from './specification.ts';

export function formatLockCommand(
  command: LockCommand,
  formatToken = (token: number): string => `token ${token}`,
): string {
  if (command.op === 'expire') return `expire ${command.lock} since entry ${command.since}`;
  const token = 'token' in command ? ` with ${formatToken(command.token)}` : '';
  return `${command.op} ${command.lock}${token}${'ttlMs' in command ? ` for ${command.ttlMs} ms` : ''} (${command.client}, request ${command.seq})`;
}

function describeMessage(message: Message): string | undefined {
  const known = message as ClientMessage;
  if (known.type === 'LockRequest') return formatLockCommand(known.command);
  if (known.type === 'StorageRead') return `read ${known.lock} with token ${known.token}`;
  return message.type === 'StorageWrite'
    ? `write ${known.lock} = ${inlineValue(known.value)} with token ${known.token}`
    : undefined;
}

function describeReply(request: Message, reply: unknown): string | undefined {
  const known = request as ClientMessage;
  if (known.type === 'LockRequest') return `${known.command.op}: ${summarizeResult(known.command, reply)}`;
  return request.type.startsWith('Storage') ? raftFormatter.answer?.(reply) : undefined;
}

const isReplica = (state: StateCopy): boolean => state['currentTerm'] !== undefined;

/** Formats a record by lock, such as `a = 2, b = 5`. */
function formatByLock(value: unknown): string {
  if (!isRecord(value)) return inlineValue(value);
  return (
    Object.entries(value)
      .map(([lock, item]) => `${lock} = ${inlineValue(item)}`)
      .join(', ') || 'none'
  );
}

const describeStorage = (state: StateCopy): string =>
  storageDurableFields.map((field) => `${field} (${formatByLock(state[field])})`).join(', ');

const changesStorage = ({ changed }: StepEvent): boolean =>
  storageDurableFields.some((field) => changed.includes(field));

function coverageLabels({ event }: StepEvent): string[] {
  const error = event.kind === 'reply' && isRecord(event.reply) ? event.reply['error'] : undefined;
  if (error === 'fenced') return ['requests fenced'];
  return error === 'not-holder' ? ['leases lost'] : [];
}

/** Describes the storage server and the clients, and leaves the replicas to Raft's formatter. */
export const lockFormatter: TraceFormatter = {
  toldFields: [...raftFormatter.toldFields, ...storageDurableFields],
  freeFields: [...raftFormatter.freeFields, 'fences', 'granted'],
  disk: (disk) =>
    isReplica(disk) ? raftFormatter.disk(disk) : disk['values'] === undefined ? 'nothing' : describeStorage(disk),
  changes: (step) =>
    changesStorage(step) ? [`  ${step.node} has ${describeStorage(step.after)}`] : raftFormatter.changes(step),
  isTurningPoint: (step) => changesStorage(step) || raftFormatter.isTurningPoint(step),
  isProgress: (step) => raftFormatter.isProgress?.(step) === true,
  reached: (step) => (isReplica(step.after) ? raftFormatter.reached(step) : coverageLabels(step)),
  message: describeMessage,
  reply: describeReply,
  request: (message) =>
    isRecord(message) && 'increment' in message ? `increment ${inlineValue(message['increment'])}` : undefined,
  outcome: (answer) => (isRecord(answer) && 'incremented' in answer ? raftFormatter.answer?.(answer) : undefined),
  applied: ({ index, entry, result }) => {
    const command = (entry as Partial<LockEntry> | null | undefined)?.command;
    if (!isRecord(command) || !('lock' in command)) return undefined;
    return `applies entry ${index}, ${formatLockCommand(command)}: ${summarizeResult(command, result)}`;
  },
};

export const lockDiagram: DiagramAdapter = {
  fields: (state, eraOf) => {
    if (isReplica(state)) return raftDiagram.fields(state, eraOf);
    const { values, fences, lockPhase, token } = state;
    return {
      role: values === undefined ? undefined : 'storage',
      values: values === undefined ? undefined : formatByLock(values),
      fences: fences === undefined ? undefined : formatByLock(fences),
      phase: formatIfDefined(lockPhase),
      token: formatIfDefined(token),
    };
  },
  standing: raftDiagram.standing,
  summary: (state, eraOf, node) => {
    if (isReplica(state)) return raftSummary(state, eraOf, node);
    const { values, fences, lockPhase, token } = state;
    if (values !== undefined)
      return {
        role: 'storage',
        note: `fences: ${formatByLock(fences)}`,
        keyNote: `storage: ${describeStorage(state)}`,
      };
    return { role: typeof token === 'number' ? `client, token ${token}` : formatIfDefined(lockPhase) };
  },
  outcomes: (step) => (changesStorage(step) ? [`stores ${describeStorage(step.after)}`] : raftOutcomes(step)),
  token: ({ type }) => {
    if (type === 'LockRequest') return { kind: 'value', text: 'lock request' };
    if (type === 'StorageRead') return { kind: 'signal', text: 'read' };
    return type === 'StorageWrite' ? { kind: 'value', text: 'write' } : undefined;
  },
};
