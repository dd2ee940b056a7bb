import { isRecord } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { Accept, PaxosReply, Prepare } from './messages.ts';
import { ballotText } from './ballots.ts';
import type { ProposerState } from './state.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { clip, comparableValue, valueText } from '../../harness/protocol/value-text.ts';
import type { TraceFormatter } from '../../harness/protocol/trace-formatter.ts';
import type { ProtocolTypes, StepEvent } from '../../harness/trace/typed-events.ts';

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
const MAX_VALUE_LENGTH = 60;

/** Strings keep their quotes, so that an empty one stays visible. */
const proposalText = (value: unknown): string => clip(valueText(value), MAX_VALUE_LENGTH);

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

function describeChanges(event: StepEvent): string[] {
  return isProposerStep(event) ? describeProposerChanges(event) : describeAcceptorChanges(event);
}

function describeAcceptorChanges({ node, before, after, changed }: StepEvent): string[] {
  const lines: string[] = [];
  if (changed.includes('promised'))
    lines.push(`  ${node} promised ${ballotText(before['promised'])} → ${ballotText(after['promised'])}`);
  if (changed.includes('acceptedN') || changed.includes('acceptedV'))
    lines.push(`  ${node} accepted ${acceptedText(before)} → ${acceptedText(after)}`);
  return lines;
}

function describeProposerChanges({ node, before, after, changed }: StepEvent<ProposerTypes>): string[] {
  const { ballot, lastBallot, promises, chosen } = after;
  const lines: string[] = [];
  if (changed.includes('ballot'))
    lines.push(
      ballot === null
        ? `  ${node} abandons ballot ${ballotText(before.ballot)}`
        : `  ${node} starts ballot ${ballotText(ballot)}`,
    );
  if (changed.includes('lastBallot') && !(changed.includes('ballot') && ballot !== null))
    lines.push(`  ${node} has seen ballot ${ballotText(lastBallot)}`);
  const promisers = Object.keys(promises);
  if (changed.includes('promises') && promisers.length > 0)
    lines.push(`  ${node} has promises from ${promisers.join(' and ')}`);
  if (changed.includes('chosen'))
    lines.push(
      `  ${node} ${chosen === null ? 'forgets the chosen value' : `learns that ${proposalText(chosen.v)} is chosen`}`,
    );
  return lines;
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

function describeReply(request: Message, reply: unknown): string | undefined {
  const requestText = describeMessage(request);
  if (requestText === undefined) return undefined;
  const answer = reply as PaxosReply | null | undefined;
  switch (answer?.type) {
    case 'promise':
      return `promise(${ballotText(answer.n)}, accepted ${acceptedText(answer)})`;
    case 'nack':
      return `nack(${ballotText(answer.n)}, promised ${ballotText(answer.promised)}) for ${requestText}`;
    case 'accepted':
      return `accepted(${ballotText(answer.n)}, ${proposalText(answer.v)})`;
    default:
      return `reply ${comparableValue(reply)} for ${requestText}`;
  }
}

function describeRequest(message: unknown): string | undefined {
  return isRecord(message) && 'propose' in message ? `propose ${proposalText(message['propose'])}` : undefined;
}

function describeOutcome(reply: unknown): string | undefined {
  return isRecord(reply) && 'chosen' in reply ? `${proposalText(reply['chosen'])} is chosen` : undefined;
}

/** Trace formatter for single-decree Paxos. */
export const paxosFormatter: TraceFormatter = {
  // The state fields that `changes` reports.
  toldFields: ['promised', 'acceptedN', 'acceptedV', 'lastBallot', 'ballot', 'promises', 'chosen'],
  // Fields with implementation-defined contents, ignored when two solutions are compared.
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
};
