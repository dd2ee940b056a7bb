import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import { formatIfDefined } from '../../harness/protocol/diagram-adapter.ts';
import { action } from '../../harness/protocol/state-change.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { raftAdapter } from '../raft/adapter.ts';
import { raftOutcomes, raftSummary } from '../raft/cluster-view.ts';
import { storageDurableFields } from './assemble.ts';
import type { ClientMessage, LockCommand, LockEntry } from './messages.ts';
import { summarizeResult } from './specification.ts';

export function formatLockCommand(command: LockCommand, formatToken?: (token: number) => string): string {
  const operation = formatOperation(command, formatToken);
  return command.op === 'expire' ? operation : `${operation} (${command.client}, request ${command.seq})`;
}

function formatOperation(command: LockCommand, formatToken = (token: number): string => `token ${token}`): string {
  if (command.op === 'expire') return `expire ${command.lock} since entry ${command.since}`;
  const token = 'token' in command ? ` with ${formatToken(command.token)}` : '';
  return `${command.op} ${command.lock}${token}${'ttlMs' in command ? ` for ${command.ttlMs} ms` : ''}`;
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
  return request.type.startsWith('Storage') ? raftAdapter.answer?.(reply) : undefined;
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

/** Describes the storage server and the clients, and leaves the replicas to Raft's adapter. */
export const lockAdapter: ProtocolAdapter = {
  toldFields: [...raftAdapter.toldFields, ...storageDurableFields],
  freeFields: [...raftAdapter.freeFields, 'fences', 'granted'],
  privateFields: ['machine', 'fences'],
  disk: (disk) =>
    isReplica(disk) ? raftAdapter.disk(disk) : disk['values'] === undefined ? 'nothing' : describeStorage(disk),
  changes: (step) =>
    changesStorage(step) ? [action(`has ${describeStorage(step.after)}`)] : raftAdapter.changes(step),
  isTurningPoint: (step) => changesStorage(step) || raftAdapter.isTurningPoint(step),
  isProgress: (step) => raftAdapter.isProgress?.(step) === true,
  reached: (step) => (isReplica(step.after) ? raftAdapter.reached(step) : coverageLabels(step)),
  message: describeMessage,
  reply: describeReply,
  request: (message) =>
    isRecord(message) && 'increment' in message ? `increment ${inlineValue(message['increment'])}` : undefined,
  outcome: (answer) => (isRecord(answer) && 'incremented' in answer ? raftAdapter.answer?.(answer) : undefined),
  applied: ({ index, entry, result }) => {
    const command = (entry as Partial<LockEntry> | null | undefined)?.command;
    if (!isRecord(command) || !('lock' in command)) return undefined;
    return `applies entry ${index}, ${formatLockCommand(command)}: ${summarizeResult(command, result)}`;
  },
  fields: (state, eraOf) => {
    if (isReplica(state)) return raftAdapter.fields(state, eraOf);
    const { values, fences, lockPhase, token } = state;
    return {
      role: values === undefined ? undefined : 'storage',
      values: values === undefined ? undefined : formatByLock(values),
      fences: fences === undefined ? undefined : formatByLock(fences),
      phase: formatIfDefined(lockPhase),
      token: formatIfDefined(token),
    };
  },
  standing: raftAdapter.standing,
  // The arrow already shows the client.
  label: (message) => {
    const known = message as ClientMessage;
    return known.type === 'LockRequest' ? formatOperation(known.command) : undefined;
  },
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
