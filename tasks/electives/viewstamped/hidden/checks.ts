import { canonicalText, isEqual, sentBy, wrong, type Call, type CallOutcome, type Problem } from '#harness/suite';
import type { Command, NodeId, VrMessage, VrState } from '#tasks/electives/viewstamped';

export type ExpectedState = Pick<VrState, 'status' | 'view' | 'log' | 'lastNormalView' | 'commitNumber'>;

export interface Send {
  readonly to: NodeId;
  readonly message: VrMessage;
}

/** A call, and its required outcome. */
export interface Step {
  readonly call: Call;
  readonly text: string;
  readonly after: ExpectedState;
  readonly required: readonly Send[];
  /** Messages that the replica may send or resend, because they match its current state. */
  readonly optional: readonly Send[];
  /** Whether correct designs differ after this call. If so, its messages are checked with those of the next call. */
  readonly isCheckDeferred?: boolean;
}

export function formatValue(value: unknown): string {
  if (!Array.isArray(value)) return typeof value === 'string' ? value : canonicalText(value);
  return `[${(value as (Extract<Command, { op: 'put' }> | null)[]).map((command) => command?.key ?? '?').join(' ')}]`;
}

export function formatFields(fields: object): string {
  const shown = Object.entries(fields).filter(([name]) => !['type', 'replica', 'crashVector'].includes(name));
  return shown.map(([name, value]) => `${name} ${formatValue(value)}`).join(', ');
}

export const formatMessage = (message: { readonly type: string }): string =>
  `${message.type}(${formatFields(message)})`;

/** Returns the first expected field that differs. Additional fields are allowed. */
const findDifference = (actual: object, expected: object): string | undefined =>
  Object.entries(expected).find(([name, value]) => !isEqual(Reflect.get(actual, name), value))?.[0];

/** Requires the state in `after` and every required message, and allows no other messages but the optional ones. */
export function checkStep(
  { after, required, optional }: Step,
  { state, effects }: CallOutcome<VrState>,
): Problem | undefined {
  const field = findDifference(state, after.status === 'recovering' ? { status: after.status } : after) as
    | keyof ExpectedState
    | undefined;
  if (field)
    return {
      kind: field === 'status' ? `status-${state.status}` : field,
      message: `${field} is ${formatValue(state[field])}; expected ${formatValue(after[field])}`,
      wrong: wrong.state(field),
    };
  const sent = sentBy([{ effects }]);
  const isSent = ({ to, message }: Send): boolean =>
    sent.some((send) => send.to === to && send.message.type === message.type);
  for (const { to, message } of sent) {
    const allowed = [...required, ...optional].find((send) => send.to === to && send.message.type === message.type);
    const action = `it sent ${formatMessage(message)} to ${to}`;
    const isMisaddressed = required.some((due) => due.message.type === message.type && !isSent(due));
    if (!allowed)
      return {
        kind: `unexpected-${message.type}`,
        message: `${action}; expected no such message`,
        wrong: wrong.effect({ to, message }, isMisaddressed ? 'to' : undefined),
      };
    const wrongField = findDifference(message, allowed.message);
    if (wrongField !== undefined)
      return {
        kind: `${message.type}-${wrongField}`,
        message: `${action}; expected ${formatMessage(allowed.message)}`,
        wrong: wrong.effect({ to, message }, wrongField),
      };
  }
  const missing = required.find((due) => !isSent(due));
  return (
    missing && {
      kind: `missing-${missing.message.type}`,
      message: `it did not send ${formatMessage(missing.message)} to ${missing.to}`,
      wrong: wrong.missing('send', {
        type: missing.message.type,
        to: missing.to,
        ...('view' in missing.message && { view: missing.message.view }),
      }),
    }
  );
}
