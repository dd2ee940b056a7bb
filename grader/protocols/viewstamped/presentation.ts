import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/abridged-text.ts';
import type { Message } from '../../harness/node/node.ts';
import { defineAdapter } from '../../harness/protocol/define.ts';
import { formatIfDefined, spansOf } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { isWireMessage } from './messages.ts';
import { isActivePrimary } from './normal-operation.ts';
import type { Replica, VrTypes } from './state.ts';

const OPERATIONS_SHOWN = 8;

const keyOf = (command: unknown): string => short(isRecord(command) ? command['key'] : command);

/** Formats a log by its operations' keys. */
export function formatLog(log: unknown): string {
  if (!Array.isArray(log)) return short(log);
  const keys = log.slice(-OPERATIONS_SHOWN).map(keyOf);
  return `[${log.length > keys.length ? `(${log.length - keys.length} more) ` : ''}${keys.join(' ')}]`;
}

export function describeStatus({ status, view }: Replica): string {
  return status === 'recovering' ? status : `${status === 'normal' ? 'in' : 'changing to'} view ${view}`;
}

const formatValue = (value: unknown): string => (Array.isArray(value) ? formatLog(value) : short(value));

const MESSAGE_FIELDS = ['view', 'nonce', 'after', 'operations', 'opNumber', 'log', 'lastNormalView', 'commitNumber'];

function describeMessage(message: Message, fields: readonly string[]): string | undefined {
  if (!isWireMessage(message) || !isRecord(message)) return undefined;
  const values = fields.flatMap((field) =>
    message[field] === undefined ? [] : `${field} ${formatValue(message[field])}`,
  );
  return `${message.type}(${values.join(', ')})`;
}

const changesStatus = ({ changed }: StepEvent): boolean => changed.includes('view') || changed.includes('status');

function describeChanges(step: StepEvent<VrTypes>): StateChange[] {
  const { before, after } = step;
  const restarted = Object.keys(after.crashVector).filter((id) => after.crashVector[id] !== before.crashVector[id]);
  const fields = (['log', 'commitNumber', 'lastNormalView'] as const).filter((field) => step.changed.includes(field));
  return [
    ...restarted.sort().map((id) => action(`learns that ${id} has restarted`)),
    ...fields.map((field) => fieldChange(field, formatValue(before[field]), formatValue(after[field]))),
    ...(changesStatus(step) ? [action(`is ${describeStatus(after)}`)] : []),
  ];
}

function coverageLabels(step: StepEvent<VrTypes>): string[] {
  if (!changesStatus(step) || step.after.status !== 'normal') return [];
  return [step.before.status === 'recovering' ? 'recoveries' : 'views entered'];
}

const isReplica = (state: StateCopy): state is VrTypes['state'] => 'status' in state;

export const vrAdapter = defineAdapter<VrTypes>({
  toldFields: ['view', 'status', 'log', 'commitNumber', 'lastNormalView', 'crashVector'],
  freeFields: ['own', 'machine', 'waiting'],
  value: (field, value) =>
    field === 'log' && Array.isArray(value) && isRecord(value[0]) && 'op' in value[0] ? formatLog(value) : undefined,
  disk: () => 'nothing',
  isDiskless: true,
  changes: describeChanges,
  isTurningPoint: (step) => changesStatus(step) || step.changed.includes('commitNumber'),
  isProgress: (step) => !changesStatus(step),
  reached: coverageLabels,
  sent: ({ type }) => (type === 'GetState' ? ['state transfers'] : []),
  message: (message) => describeMessage(message, MESSAGE_FIELDS),
  fields: ({ status, view, lastNormalView, log, commitNumber }) => ({
    'status': formatIfDefined(status),
    'view': formatIfDefined(view),
    'last normal': formatIfDefined(lastNormalView),
    'log': log === undefined ? undefined : formatLog(log),
    'committed': formatIfDefined(commitNumber),
  }),
  standing: (state, eraOf, node) => {
    if (!isReplica(state)) return undefined;
    const era = eraOf(`view ${state.view}`, state.view);
    if (isActivePrimary(state, node)) return { era, role: 'leads', text: `primary of view ${state.view}` };
    return { era, role: state.status === 'normal' ? 'follows' : 'runs', text: describeStatus(state) };
  },
  label: (message) => describeMessage(message, ['view', 'nonce', 'operations', 'opNumber']),
  summary: (state, _eraOf, node) => {
    if (!isReplica(state)) return undefined;
    const { status, log, commitNumber } = state;
    const spans = spansOf(
      log.map((command: unknown, i) => ({
        index: i + 1,
        text: keyOf(command),
        status: i < commitNumber ? 'committed' : 'uncommitted',
      })),
    );
    return {
      role: status === 'normal' ? (isActivePrimary(state, node) ? 'primary' : 'backup') : formatIfDefined(status),
      log: { unit: 'op', legend: 'Operations show their key.', committedName: 'known committed', spans },
      note: `commitNumber ${short(commitNumber)}`,
    };
  },
  outcomes: (step) => {
    const { after, changed } = step;
    if (!isReplica(after)) return [];
    return [
      ...(changesStatus(step) ? [`is now ${describeStatus(after)}`] : []),
      ...(changed.includes('log') ? [`now has the log ${formatLog(after.log)}`] : []),
      ...(changed.includes('commitNumber') ? [`commits up to operation ${after.commitNumber}`] : []),
    ];
  },
  token: (message) => {
    if (!isWireMessage(message)) return undefined;
    if ('operations' in message && isEqual(message.operations, [])) return { kind: 'heartbeat', text: 'heartbeat' };
    return 'log' in message || 'operations' in message ? { kind: 'value', text: message.type } : undefined;
  },
});
