import { isRecord } from '../../harness/kernel/plain.ts';
import { isSignedWithOnly, valueText } from '../../harness/protocol/value-text.ts';
import type { Message } from '../../harness/node/node.ts';
import { isTendermintMessage } from './messages.ts';
import { idText } from './accessors.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { DigestedValue, TraceFormatter, StepEvent } from '../../harness/protocol/trace-formatter.ts';

export function isTendermintState(state: StateCopy): boolean {
  return 'lockedRound' in state && 'validRound' in state;
}

function formatPosition({ height, round }: { readonly height: number; readonly round: number }): string {
  return `height ${height}, round ${round}`;
}

function describeMessage(message: Message): string | undefined {
  // `want` is the gossip request for missed messages.
  if (message.type === 'want') return 'want(missed messages)';
  if (!isTendermintMessage(message)) return undefined;
  const subject =
    message.type === 'proposal'
      ? `${valueText(message.value)}${message.validRound < 0 ? '' : `, valid in round ${message.validRound}`}`
      : idText(message.id);
  return `${message.type}(${formatPosition(message)}: ${subject}) by ${message.signer}`;
}

const MESSAGE_FIELDS = ['height', 'round', 'id', 'value', 'validRound'];

function messageNotation(value: unknown): string | undefined {
  return isTendermintMessage(value) && isSignedWithOnly(value, MESSAGE_FIELDS) ? describeMessage(value) : undefined;
}

function digestedValue(message: Message): DigestedValue | undefined {
  if (!isTendermintMessage(message) || message.type !== 'proposal') return undefined;
  const { value } = message;
  return { value, name: typeof value === 'string' && /^[A-Z]$/.test(value) ? value : valueText(value) };
}

function lockText(state: StateCopy): string {
  return state['lockedRound'] === -1
    ? 'not locked'
    : `locked on ${valueText(state['lockedValue'])} in round ${String(state['lockedRound'])}`;
}

function describeChanges({ node, before, after, changed }: StepEvent): string[] {
  const lines: string[] = [];
  if (changed.includes('height'))
    lines.push(`  ${node} height ${String(before['height'])} → ${String(after['height'])}`);
  if (changed.includes('round') || changed.includes('step'))
    lines.push(`  ${node} enters the ${String(after['step'])} step of round ${String(after['round'])}`);
  if (changed.includes('lockedRound')) lines.push(`  ${node} is ${lockText(after)}`);
  return lines;
}

function coverageLabels({ event, changed, after }: StepEvent): string[] {
  const names: string[] = [];
  if (changed.includes('decisions')) names.push('decisions');
  if (changed.includes('lockedRound') && after['lockedRound'] !== -1) names.push('locks');
  if (changed.includes('round') && after['round'] !== 0) names.push('later rounds');
  if (
    event.kind === 'message' &&
    isTendermintMessage(event.message) &&
    event.message.type === 'proposal' &&
    event.message.validRound >= 0
  )
    names.push('valid values proposed again');
  return names;
}

/** Describes Tendermint validators in transcripts. */
export const tendermintFormatter: TraceFormatter = {
  // The state fields that `changes` reports.
  toldFields: ['height', 'round', 'step', 'lockedValue', 'lockedRound'],
  // Fields with implementation-defined contents, ignored when two solutions are compared.
  freeFields: ['own', 'log', 'signed', 'later'],
  hiddenFields: ['archive'],
  notation: messageNotation,
  digested: digestedValue,
  disk: (state) =>
    `height ${String(state['height'])}, round ${String(state['round'])}, step ${String(state['step'])}, ${lockText(state)}`,
  changes: describeChanges,
  isTurningPoint: ({ changed }) =>
    changed.includes('decisions') || changed.includes('lockedRound') || changed.includes('round'),
  reached: coverageLabels,
  message: describeMessage,
  reply: (request, reply) =>
    request.type === 'want' && isRecord(reply) && Array.isArray(reply['messages'])
      ? `${reply['messages'].length} missed messages`
      : undefined,
};
