import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import { signatureText, type DigestedValue, type ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import { formatIfDefined } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { isSignedWithOnly, valueText, inlineValue } from '../../harness/protocol/value-text.ts';
import { digest } from '../../harness/signing/simulated-crypto.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { idText, parseTimerName, proposerOf } from './accessors.ts';
import { isGossipRequest, type LongRunConfig } from './gossip.ts';
import { isTendermintMessage } from './messages.ts';
import type { ValidatorState } from './state.ts';

export function isTendermintState(state: StateCopy): boolean {
  return 'lockedRound' in state && 'validRound' in state;
}

function formatPosition({ height, round }: { readonly height: number; readonly round: number }): string {
  return `height ${height}, round ${round}`;
}

function describeMessage(message: Message, sender?: string): string | undefined {
  // `want` is the gossip request for missed messages.
  if (message.type === 'want') return 'want(missed messages)';
  if (!isTendermintMessage(message)) return undefined;
  const subject =
    message.type === 'proposal'
      ? `${valueText(message.value)}${message.validRound < 0 ? '' : `, valid in round ${message.validRound}`}`
      : idText(message.id);
  return `${message.type}(${formatPosition(message)}: ${subject})${signatureText(message.signer, sender)}`;
}

/** Names the height only if the validator is at another one. */
function describeTimeout(timer: string, state: StateCopy): string | undefined {
  const timeout = parseTimerName(timer);
  if (!timeout) return undefined;
  const position = timeout.height === state['height'] ? `round ${timeout.round}` : formatPosition(timeout);
  return `${timeout.step} timeout of ${position}`;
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

function describeChanges({ before, after, changed }: StepEvent): StateChange[] {
  const changes: StateChange[] = [];
  if (changed.includes('height'))
    changes.push(fieldChange('height', String(before['height']), String(after['height'])));
  if (changed.includes('round') || changed.includes('step'))
    changes.push(action(`enters the ${String(after['step'])} step of round ${String(after['round'])}`));
  if (changed.includes('lockedRound')) changes.push(action(`is ${lockText(after)}`));
  return changes;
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
export const tendermintAdapter: ProtocolAdapter = {
  toldFields: ['height', 'round', 'step', 'lockedValue', 'lockedRound'],
  freeFields: ['own', 'log', 'signed', 'later'],
  privateFields: ['log', 'signed'],
  hiddenFields: ['archive'],
  notation: messageNotation,
  timeout: describeTimeout,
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
  fields: (state) => {
    const {
      height,
      round,
      step,
      lockedValue,
      lockedRound = -1,
      validValue,
      validRound = -1,
      decisions,
    } = state as Partial<ValidatorState>;
    const { isLongRun } = (state['config'] ?? {}) as Partial<LongRunConfig>;
    const formatValue = (value: unknown, since: number): string =>
      since === -1 ? '–' : `${inlineValue(value)} (round ${since})`;
    return {
      height: formatIfDefined(height),
      round: formatIfDefined(round),
      step,
      locked: formatValue(lockedValue, lockedRound),
      valid: formatValue(validValue, validRound),
      decided:
        decisions &&
        (Object.entries(decisions)
          .slice(isLongRun ? -1 : 0)
          .map(([at, value]) => `${at}: ${inlineValue(value)}`)
          .join(', ') ||
          undefined),
    };
  },
  // The validator's current round and its role in it. `eraOf` numbers the rounds, so that each gets a colour.
  standing: ({ height, round, config }, eraOf, node) => {
    const { powers } = (config ?? {}) as { readonly powers?: Readonly<Record<string, number>> };
    if (typeof height !== 'number' || typeof round !== 'number' || powers === undefined) return undefined;
    const roundLabel = `height ${height}, round ${round}`;
    const isProposer = node === proposerOf(height, round, Object.keys(powers));
    return {
      era: eraOf(roundLabel),
      role: isProposer ? 'leads' : 'follows',
      text: isProposer ? `proposer, ${roundLabel}` : roundLabel,
    };
  },
  // A proposal reveals the value behind a digest, which gives the digest a readable name.
  explains: (message) =>
    isTendermintMessage(message) && message.type === 'proposal'
      ? [digest(message.value), inlineValue(message.value)]
      : undefined,
  label: (message, nameOf) => {
    if (isGossipRequest(message)) return message.type;
    if (!isTendermintMessage(message)) return undefined;
    return `${message.type} r${message.round}: ${message.type === 'proposal' ? inlineValue(message.value) : nameOf(message.id)}`;
  },
  // Extracts a vote, which the diagram tallies under the label `place`.
  vote: (message, nameOf) => {
    if (!isTendermintMessage(message) || message.type === 'proposal') return undefined;
    const place = `${message.type}s, round ${message.round}${message.height === 1 ? '' : `, height ${message.height}`}`;
    return { place, value: nameOf(message.id), voter: message.signer };
  },
  summary: (state, eraOf, node) => {
    const note = state['height'] === 1 ? undefined : `height ${inlineValue(state['height'])}`;
    const { locked, decided = '–' } = tendermintAdapter.fields(state, eraOf);
    const isProposer = tendermintAdapter.standing(state, eraOf, node)?.role === 'leads';
    return {
      role: isProposer ? `proposer of round ${inlineValue(state['round'])}` : 'validator',
      tallyLegend: 'A quorum has over two thirds of the voting power.',
      columns: { locked, decided },
      keyNote: note,
      note,
    };
  },
  outcomes: ({ after, changed }) => {
    const { round, lockedRound, lockedValue } = after as Partial<ValidatorState>;
    const isLocking = changed.includes('lockedRound') && lockedRound !== -1;
    return [
      ...(isLocking ? [`locks ${inlineValue(lockedValue)} in round ${inlineValue(lockedRound)}`] : []),
      ...(changed.includes('height') ? [`then starts height ${inlineValue(after['height'])}`] : []),
      ...(changed.includes('lockedRound') && !isLocking && !changed.includes('height') ? ['gives up its lock'] : []),
      ...(changed.includes('round') && !changed.includes('height') ? [`starts round ${inlineValue(round)}`] : []),
    ];
  },
  token: (message, nameOf) => {
    if (isGossipRequest(message)) return { kind: 'heartbeat', text: message.type };
    if (!isTendermintMessage(message)) return undefined;
    if (message.type === 'proposal') return { kind: 'value', text: `proposal ${nameOf(digest(message.value))}` };
    return { kind: message.id === null ? 'refusal' : 'signal', text: `${message.type} ${nameOf(message.id)}` };
  },
  replyToken: (request) => (isGossipRequest(request) ? { kind: 'heartbeat', text: 'missed messages' } : undefined),
};
