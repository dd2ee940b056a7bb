import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Signed } from '../../harness/node/signing.ts';
import { signatureText, type DigestedValue, type ProtocolAdapter } from '../../harness/protocol/adapter.ts';
import { formatIfDefined } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { inlineValue, isSignedWithOnly, valueText } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { ProtocolTypes, StepEvent, ApplyEffect } from '../../harness/trace/typed-events.ts';
import { describeRequest } from '../../explain/transcript/describe.ts';
import { digestText, type Ballot } from './accessors.ts';
import { primaryOf } from './assemble.ts';
import { isEvidence, isPbftOrEvidenceMessage } from './evidence.ts';
import { isBallot, isPbftMessage, type PbftMessage, type PbftRequest } from './messages.ts';
import type { PbftClientState, PbftState } from './state.ts';

/** Whether the state belongs to a PBFT replica or client. */
export function isPbftState(state: StateCopy): boolean {
  return 'config' in state && ('sessions' in state || 'waiting' in state);
}

/** Formats an operation, such as `put x 1`. */
export function opText(op: unknown): string {
  if (!isRecord(op) || typeof op['type'] !== 'string') return inlineValue(op);
  const { type, key, value } = op;
  return `${type} ${String(key)}${value === undefined ? '' : ` ${valueText(value)}`}`;
}

/** Formats a request, such as `C1's request 2, put x 1`. */
function requestText({ client, timestamp, op }: PbftRequest): string {
  return `${client}'s request ${timestamp}, ${opText(op)}`;
}

function messageText(message: Signed<PbftMessage>, sender?: string): string {
  switch (message.type) {
    case 'request':
      return `request(${requestText(message)})`;
    case 'pre-prepare':
      return `pre-prepare(view ${message.view}, seq ${message.seq}, ${digestText(message.digest)}: ${requestText(message.request)})`;
    case 'prepare':
    case 'commit':
      return `${message.type}(view ${message.view}, seq ${message.seq}, ${digestText(message.digest)})${signatureText(message.replica, sender)}`;
    case 'reply':
      return `reply(request ${message.timestamp}: ${valueText(message.result)})${signatureText(message.replica, sender)}`;
  }
}

/** Formats a message, naming the signer if it differs from the claimed sender. */
function describeMessage(message: Message, sender?: string): string | undefined {
  if (!isPbftMessage(message)) return describeRelayed(message);
  const claimed = 'replica' in message ? message.replica : message.type === 'request' ? message.client : message.signer;
  // In PBFT's types, a `Ballot` is a signed vote (pre-prepare, prepare or commit), not a round number as in Paxos.
  const embeds = isBallot(message) && message.type !== 'pre-prepare' ? (message.embeds ?? []) : [];
  const carries = embeds.length === 0 ? '' : `, with ${embeds.map(voteText).join(' and ')}`;
  const suffix = `${claimed === message.signer ? '' : `, signed by ${message.signer}`}${carries}`;
  return messageText(message, suffix === '' ? sender : undefined) + suffix;
}

const MESSAGE_FIELDS = ['view', 'seq', 'digest', 'request', 'replica', 'embeds', 'client', 'timestamp', 'op', 'result'];

function messageNotation(value: unknown): string | undefined {
  return isPbftMessage(value) && isSignedWithOnly(value, MESSAGE_FIELDS) ? describeMessage(value) : undefined;
}

function digestedRequest(message: Message): DigestedValue | undefined {
  if (!isPbftMessage(message) || (message.type !== 'request' && message.type !== 'pre-prepare')) return undefined;
  const request = message.type === 'request' ? message : message.request;
  const { client, timestamp, op, signer } = request;
  const content = `${opText(op)}${signer === client ? '' : `, signed by ${signer}`}`;
  return { value: request, name: `${client}'s request ${timestamp}`, content };
}

/** Formats a pre-prepare, prepare or commit, such as `S1's prepare(view 0, seq 1, 1f2e3d)`. */
function voteText({ signer, type, view, seq, digest }: Signed<Ballot>): string {
  return `${signer}'s ${type}(view ${view}, seq ${seq}, ${digestText(digest)})`;
}

/** Formats task 18's gossip and evidence messages. */
function describeRelayed(message: Message): string | undefined {
  if (!isPbftOrEvidenceMessage(message)) return undefined;
  if (message.type === 'gossip') return `gossip(${message.ballots.map(voteText).join(', ')})`;
  return message.type === 'evidence'
    ? `evidence(${[message.evidence.first, message.evidence.second].map(voteText).join(' and ')})`
    : undefined;
}

function describeAccusations(state: StateCopy): readonly string[] {
  const { reported } = state;
  return Array.isArray(reported)
    ? reported
        .filter(isEvidence)
        .map(({ first, second }) => `${first.signer}, citing ${[first, second].map(voteText).join(' and ')}`)
    : [];
}

function describeChanges({ before, after, changed }: StepEvent): StateChange[] {
  const changes: StateChange[] = [];
  if (changed.includes('seq')) changes.push(action(`assigns sequence number ${String(after['seq'])}`));
  if (changed.includes('lastExecuted'))
    changes.push(fieldChange('lastExecuted', String(before['lastExecuted']), String(after['lastExecuted'])));
  if (changed.includes('view')) changes.push(fieldChange('view', String(before['view']), String(after['view'])));
  if (!changed.includes('reported')) return changes;
  const known = new Set(describeAccusations(before));
  return [...changes, ...describeAccusations(after).flatMap((one) => (known.has(one) ? [] : action(`accuses ${one}`)))];
}

function coverageLabels({ event, changed }: StepEvent): string[] {
  const names: string[] = [];
  if (changed.includes('lastExecuted')) names.push('executions');
  if (changed.includes('reported')) names.push('accusations');
  if (event.kind === 'message' && event.message.type === 'pre-prepare') names.push('pre-prepares heard');
  if (event.kind === 'message' && event.message.type === 'prepare') names.push('prepares heard');
  return names;
}

function formatRequest(message: unknown): string | undefined {
  return isRecord(message) && 'op' in message ? opText(message['op']) : undefined;
}

function describeOutcome(reply: unknown): string | undefined {
  return isRecord(reply) && 'result' in reply && Object.keys(reply).length === 1
    ? `result ${valueText(reply['result'])}`
    : undefined;
}

function describeApplied({ index, entry, result }: ApplyEffect<ProtocolTypes>): string | undefined {
  const request = entry as PbftRequest | null | undefined;
  if (request?.type !== 'request') return undefined;
  const { client, timestamp, op } = request;
  const resultName = isRecord(op) && op['type'] === 'put' ? 'old value' : 'result';
  return `executes ${opText(op)} as seq ${index} (${client}'s request ${timestamp}; ${resultName} ${valueText(result)})`;
}

/**
 * Labels PBFT replicas, clients and messages in diagrams. Vote tallies come from the messages that a replica received.
 */

/** Describes PBFT replicas and clients in transcripts. */
export const pbftAdapter: ProtocolAdapter = {
  // The state fields that `changes` reports.
  toldFields: ['seq', 'lastExecuted', 'view', 'reported'],
  // Fields with implementation-defined contents, ignored when two solutions are compared.
  freeFields: ['own', 'log', 'sessions', 'replies', 'machine', 'waiting', 'evidence'],
  privateFields: ['log', 'sessions', 'evidence'],
  notation: messageNotation,
  digested: digestedRequest,
  disk: () => 'nothing',
  changes: describeChanges,
  isTurningPoint: ({ changed }) => ['lastExecuted', 'seq', 'reported'].some((field) => changed.includes(field)),
  reached: coverageLabels,
  // Coverage labels for sent messages.
  sent: ({ type }) => (type === 'commit' ? ['commits sent'] : type === 'reply' ? ['replies sent'] : []),
  message: describeMessage,
  request: formatRequest,
  outcome: describeOutcome,
  applied: describeApplied,
  fields: (state) => {
    const { view, seq, lastExecuted, machine } = state as Partial<PbftState>;
    if (view !== undefined)
      return {
        view: formatIfDefined(view),
        seq: formatIfDefined(seq),
        lastExecuted: formatIfDefined(lastExecuted),
        machine: machine && Object.keys(machine).length > 0 ? inlineValue(machine) : undefined,
      };
    const { timestamp, request } = state as Partial<PbftClientState>;
    return { timestamp: formatIfDefined(timestamp), pending: request ? describeRequest(request) : undefined };
  },
  // The replica's current view and its role in it. `eraOf` numbers the views, so that each gets a colour.
  standing: ({ view, config }, eraOf, node) => {
    const { n } = (config ?? {}) as { readonly n?: unknown };
    if (typeof view !== 'number' || typeof n !== 'number') return undefined;
    const era = eraOf(`view ${view}`, view);
    return node === primaryOf(view, n)
      ? { era, role: 'leads', text: `primary of view ${view}` }
      : { era, role: 'follows', text: `view ${view}` };
  },
  // A pre-prepare reveals the request behind a digest, which gives the digest a readable name.
  explains: (message) =>
    isPbftMessage(message) && message.type === 'pre-prepare'
      ? [message.digest, `${message.request.client}'s ${opText(message.request.op)}`]
      : undefined,
  label: (message, nameOf) => {
    if (isPbftMessage(message) && message.type === 'pre-prepare')
      return `pre-prepare ${message.seq}: ${nameOf(message.digest)} (${opText(message.request.op)})`;
    if (isBallot(message)) return `${message.type} ${message.seq}: ${nameOf(message.digest)}`;
    if (message.type === 'evidence' || message.type === 'gossip') return message.type;
    if (!isPbftMessage(message)) return undefined;
    if (message.type === 'request') return `request ${opText(message.op)}`;
    return message.type === 'reply' ? `reply ${inlineValue(message.result)}` : undefined;
  },
  // Extracts a vote, which the diagram tallies under the label `place`.
  vote: (message, nameOf) => {
    if (!isPbftMessage(message) || (message.type !== 'prepare' && message.type !== 'commit')) return undefined;
    const place = `${message.type}s, seq ${message.seq}${message.view === 0 ? '' : `, view ${message.view}`}`;
    return { place, value: nameOf(message.digest), voter: message.signer, exemptsLeader: message.type === 'prepare' };
  },
  summary: (state, eraOf, node) => {
    if (!('view' in state)) return {};
    const role = pbftAdapter.standing(state, eraOf, node)?.role === 'leads' ? 'primary' : 'backup';
    const { quorum } = (state as Partial<PbftState>).config ?? {};
    const tallyLegend =
      quorum === undefined
        ? undefined
        : `A quorum is ${quorum}. The pre-prepare counts as the primary's prepare, but not as its commit.`;
    const note = `lastExecuted ${inlineValue(state['lastExecuted'])}`;
    return { role, tallyLegend, note, keyNote: state['lastExecuted'] === 0 ? undefined : note };
  },
  token: (message, nameOf) => {
    if (message.type === 'gossip') return { kind: 'heartbeat', text: message.type };
    if (!isPbftMessage(message)) return undefined;
    if (message.type === 'request') return { kind: 'value', text: message.type };
    if (message.type === 'pre-prepare') return { kind: 'value', text: `pre-prepare ${nameOf(message.digest)}` };
    return isBallot(message) ? { kind: 'signal', text: `${message.type} ${nameOf(message.digest)}` } : undefined;
  },
};
