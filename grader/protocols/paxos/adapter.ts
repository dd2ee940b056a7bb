import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ProtocolAdapter, ReplyText } from '../../harness/protocol/adapter.ts';
import type { Cell, EraOf, EraRole } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { clip, comparableValue, valueText, inlineValue, fittedText } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { ProtocolTypes, StepEvent } from '../../harness/trace/typed-events.ts';
import { ballotText } from './ballots.ts';
import type { Accept, PaxosReply, Prepare } from './messages.ts';
import type { ProposerState } from './state.ts';
import type { AcceptorDisk } from './trace-types.ts';

interface ProposerTypes extends ProtocolTypes {
  readonly state: Readonly<ProposerState>;
}

/** Recognizes an acceptor's or proposer's state, in memory or on disk. */
export function isPaxosState(state: StateCopy): boolean {
  return 'promised' in state || 'lastBallot' in state;
}

const isProposer = (state: StateCopy): boolean => 'lastBallot' in state && !('promised' in state);

const isProposerStep = (step: StepEvent): step is StepEvent<ProposerTypes> => isProposer(step.after);

const ballotFields = ['promised', 'acceptedN', 'lastBallot', 'ballot'];
const VALUE_LENGTH_MAX = 60;

/** Strings keep their quotes, so that an empty one stays visible. */
const proposalText = (value: unknown): string => clip(valueText(value), VALUE_LENGTH_MAX);

/** Formats a vote, for example `1.C2 "a"` or `nothing`. */
function acceptedText({
  acceptedN,
  acceptedV,
}: {
  readonly acceptedN?: unknown;
  readonly acceptedV?: unknown;
}): string {
  return acceptedN === null || acceptedN === undefined
    ? 'nothing'
    : `${ballotText(acceptedN)} ${proposalText(acceptedV)}`;
}

/** Recognizes only a well-formed ballot, so that a malformed one is shown field by field. */
function ballotNotation(value: Readonly<Record<string, unknown>>): string | undefined {
  const { round, id, ...others } = value;
  const isBallot = Number.isInteger(round) && typeof id === 'string' && /^[A-Z]\d+$/.test(id);
  return isBallot && Object.keys(others).length === 0 ? ballotText(value) : undefined;
}

function describeDisk(state: StateCopy): string {
  if (isProposer(state)) return `last ballot ${ballotText(state['lastBallot'])}`;
  return `promised ${ballotText(state['promised'])}, accepted ${acceptedText(state)}`;
}

function describeChanges(event: StepEvent): StateChange[] {
  return isProposerStep(event) ? describeProposerChanges(event) : describeAcceptorChanges(event);
}

function describeAcceptorChanges({ before, after, changed }: StepEvent): StateChange[] {
  const changes: StateChange[] = [];
  if (changed.includes('promised'))
    changes.push(fieldChange('promised', ballotText(before['promised']), ballotText(after['promised'])));
  if (changed.includes('acceptedN') || changed.includes('acceptedV'))
    changes.push(fieldChange('accepted', acceptedText(before), acceptedText(after)));
  return changes;
}

function describeProposerChanges({ before, after, changed }: StepEvent<ProposerTypes>): StateChange[] {
  const { ballot, lastBallot, promises, chosen } = after;
  const changes: StateChange[] = [];
  if (changed.includes('ballot'))
    changes.push(
      ballot === null
        ? action(`abandons ballot ${ballotText(before.ballot)}`)
        : action(`starts ballot ${ballotText(ballot)}`),
    );
  if (changed.includes('lastBallot') && !(changed.includes('ballot') && ballot !== null))
    changes.push(action(`has seen ballot ${ballotText(lastBallot)}`));
  const promisers = Object.keys(promises);
  if (changed.includes('promises') && promisers.length > 0)
    changes.push(action(`has ${promisers.length === 1 ? 'a promise' : 'promises'} from ${promisers.join(' and ')}`));
  if (changed.includes('chosen'))
    changes.push(
      action(chosen === null ? 'forgets the chosen value' : `learns that ${proposalText(chosen.v)} is chosen`),
    );
  return changes;
}

/** Whether a shortened transcript should keep the step: it starts a ballot, or accepts or learns a value. */
function isTurningPoint({ after, changed }: StepEvent): boolean {
  if (!isProposer(after)) return changed.includes('acceptedN') || changed.includes('acceptedV');
  return (changed.includes('ballot') && after['ballot'] !== null) || changed.includes('chosen');
}

function coverageLabels({ event, after, changed }: StepEvent): string[] {
  if (!isProposer(after)) return changed.includes('acceptedN') ? ['values accepted'] : [];
  const names: string[] = [];
  if (changed.includes('ballot') && after['ballot'] !== null) names.push('ballots begun');
  if (event.kind !== 'reply') return names;
  const { type, acceptedN } = (event.reply ?? {}) as { readonly type?: unknown; readonly acceptedN?: unknown };
  if (type === 'promise') names.push('promises heard', ...(acceptedN === null ? [] : ['promises with a value']));
  if (type === 'nack') names.push('refusals');
  return names;
}

function describeMessage(message: Message): string | undefined {
  if (message.type === 'prepare') return `prepare(${ballotText((message as Prepare).n)})`;
  if (message.type !== 'accept') return undefined;
  const { n, v } = message as Accept;
  return `accept(${ballotText(n)}, ${proposalText(v)})`;
}

function describeReply(request: Message, reply: unknown): ReplyText | undefined {
  const requestText = describeMessage(request);
  if (requestText === undefined) return undefined;
  const answer = reply as PaxosReply | null | undefined;
  switch (answer?.type) {
    case 'promise':
      return `promise(${ballotText(answer.n)}, accepted ${acceptedText(answer)})`;
    case 'nack':
      return { text: `nack(${ballotText(answer.n)}, promised ${ballotText(answer.promised)})`, request: requestText };
    case 'accepted':
      return `accepted(${ballotText(answer.n)}, ${proposalText(answer.v)})`;
    default:
      return { text: `reply ${comparableValue(reply)}`, request: requestText };
  }
}

function describeRequest(message: unknown): string | undefined {
  return isRecord(message) && 'propose' in message ? `propose ${proposalText(message['propose'])}` : undefined;
}

function describeOutcome(reply: unknown): string | undefined {
  return isRecord(reply) && 'chosen' in reply ? `${proposalText(reply['chosen'])} is chosen` : undefined;
}

export const emptyLabel = '–';

/** Quotes a string, as messages and lessons do. */
const valueLabel = (value: unknown): string => fittedText(value, VALUE_LENGTH_MAX);

export const ballotLabel = (ballot: unknown): string =>
  ballot === null || ballot === undefined ? emptyLabel : ballotText(ballot);

/** Builds a diagram cell for an accepted value. `eraOf` maps its ballot to a number that determines the colour. */
export function voteCell(n: unknown, value: string, eraOf: EraOf, prefix = ''): Cell {
  return { text: `${prefix}${value} (${ballotText(n)})`, era: eraOf(`ballot ${ballotText(n)}`) };
}

/** Returns a node's current ballot and its role in it: leader (`leads`), candidate (`runs`) or follower. */
export function ballotStatus(
  promised: unknown,
  ballot: unknown,
  role: EraRole['role'],
  eraOf: EraOf,
): EraRole | undefined {
  const current = role === 'follows' ? (promised ?? ballot) : (ballot ?? promised);
  if (current === null || current === undefined) return undefined;
  const name = `ballot ${ballotText(current)}`;
  return { era: eraOf(name), role, text: role === 'leads' ? `leads ${name}` : name };
}

export const paxosAdapter: ProtocolAdapter = {
  toldFields: ['promised', 'acceptedN', 'acceptedV', 'lastBallot', 'ballot', 'promises', 'chosen'],
  freeFields: ['own', 'votes', 'request'],
  value: (field, value) =>
    ballotFields.includes(field)
      ? ballotText(value)
      : field === 'promises' && isRecord(value)
        ? `{${Object.keys(value).join(', ')}}`
        : undefined,
  notation: ballotNotation,
  disk: describeDisk,
  changes: describeChanges,
  isTurningPoint,
  reached: coverageLabels,
  message: describeMessage,
  reply: describeReply,
  request: describeRequest,
  outcome: describeOutcome,
  fields: (state, eraOf) => {
    if ('promised' in state) {
      const { promised, acceptedN, acceptedV } = state as AcceptorDisk;
      return {
        promised: ballotLabel(promised),
        accepted: acceptedN === null ? emptyLabel : [voteCell(acceptedN, valueLabel(acceptedV), eraOf)],
      };
    }
    const { lastBallot, ballot, proposal, promises = {}, chosen } = state as Partial<ProposerState>;
    return {
      lastBallot: ballotLabel(lastBallot),
      proposal: proposal ? valueLabel(proposal.v) : undefined,
      ballot: ballot === undefined ? undefined : ballotLabel(ballot),
      promises:
        Object.values(promises)
          .map(
            ({ from, acceptedN, acceptedV }) =>
              `${from}${acceptedN === null ? '' : ` with ${valueLabel(acceptedV)} (${ballotText(acceptedN)})`}`,
          )
          .join(', ') || undefined,
      chosen: chosen ? valueLabel(chosen.v) : undefined,
    };
  },
  standing: ({ promised, ballot }, eraOf) => ballotStatus(promised, ballot, ballot ? 'runs' : 'follows', eraOf),
  replyLabel: (_request, reply) => {
    if (!isRecord(reply)) return undefined;
    if (reply['type'] === 'nack') return `nack(promised ${ballotText(reply['promised'])})`;
    return reply['type'] === 'accepted' && !('slot' in reply) ? `accepted ${ballotText(reply['n'])}` : undefined;
  },
  // Extracts the vote in an `accepted` reply. The diagram tallies votes under the label `place`.
  acceptance: (reply, from) =>
    isRecord(reply) && reply['type'] === 'accepted' && 'v' in reply
      ? { place: 'accepted by', value: ballotText(reply['n']), voter: from }
      : undefined,
  summary: (state, eraOf) => {
    const { promised, accepted, proposal, chosen } = paxosAdapter.fields(state, eraOf);
    return 'promised' in state
      ? { role: 'acceptor', isPassive: true, columns: { promised, accepted } }
      : { role: 'proposer', columns: { proposal, learned: chosen } };
  },
  outcomes: ({ after, changed }) => {
    const { promised, acceptedN, acceptedV, ballot } = after;
    if (changed.includes('acceptedN') || changed.includes('acceptedV'))
      return [`accepts ${valueLabel(acceptedV)} in ballot ${ballotLabel(acceptedN)}`];
    if (changed.includes('promised')) return [`promises ballot ${ballotLabel(promised)}`];
    return changed.includes('ballot') && ballot ? [`starts ballot ${ballotLabel(ballot)}`] : [];
  },
  token: (message) =>
    message.type === 'accept' && isRecord(message) && !('slot' in message)
      ? { kind: 'value', text: `accept ${inlineValue(message['v'])}` }
      : undefined,
  replyToken: (_request, reply) => {
    if (!isRecord(reply)) return undefined;
    const { type, acceptedN, acceptedV } = reply;
    if (type === 'nack') return { kind: 'refusal', text: type };
    if (type === 'promise' && acceptedN) return { kind: 'value', text: `promise, ${inlineValue(acceptedV)}` };
    return type === 'promise' || type === 'accepted' ? { kind: 'signal', text: type } : undefined;
  },
};
