import { isRecord } from '../../harness/kernel/plain.ts';
import { commandText } from '../raft/command-text.ts';
import type { AcceptSlot, CatchUp, Decide, Heartbeat, MultiPaxosReply, PrepareSlots } from './messages.ts';
import type { ReplicaState, Vote } from './state.ts';
import type { Message } from '../../harness/node/node.ts';
import { ballotText } from '../paxos/ballots.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { comparableValue, inlineValue } from '../../harness/protocol/value-text.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { defineFormatter } from '../../harness/protocol/define.ts';
import type { MultiPaxosTypes } from './trace-types.ts';

type Replica = Readonly<ReplicaState>;

/** Recognizes a Multi-Paxos replica's state, in memory or on disk. */
export function isReplicaState(state: StateCopy): boolean {
  return 'promised' in state && 'accepted' in state;
}

/** Only this many of the highest slots are listed; earlier ones are counted. */
const MAX_SLOTS_LISTED = 6;

const voteText = ({ n, v }: Vote): string => `${ballotText(n)} ${commandText(v)}`;

function formatSlots<T>(slots: Readonly<Record<string, T>>, format: (item: T) => string): string {
  const all = Object.entries(slots);
  if (all.length === 0) return 'nothing';
  return `${all
    .slice(-MAX_SLOTS_LISTED)
    .map(([slot, item]) => `${slot}: ${format(item)}`)
    .join(', ')}${all.length > MAX_SLOTS_LISTED ? `, and ${all.length - MAX_SLOTS_LISTED} earlier slots` : ''}`;
}

function describeDisk({ promised, accepted }: MultiPaxosTypes['disk']): string {
  return `promised ${ballotText(promised)}, accepted ${formatSlots(accepted, voteText)}`;
}

function changedSlots<T>(
  before: Readonly<Record<string, T>>,
  after: Readonly<Record<string, T>>,
): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(after).filter(([slot, item]) => before[slot] !== item));
}

function describeChanges({ node, before, after, changed }: StepEvent<MultiPaxosTypes>): string[] {
  const lines: string[] = [];
  if (changed.includes('promised'))
    lines.push(`  ${node} promised ${ballotText(before.promised)} → ${ballotText(after.promised)}`);
  if (changed.includes('role') || changed.includes('ballot'))
    lines.push(
      `  ${node} becomes ${after.role === 'follower' ? 'a follower' : `${after.role} for ballot ${ballotText(after.ballot)}, from slot ${after.fromSlot}`}`,
    );
  if (changed.includes('accepted'))
    lines.push(`  ${node} accepts in slot ${formatSlots(changedSlots(before.accepted, after.accepted), voteText)}`);
  if (changed.includes('chosen'))
    lines.push(`  ${node} learns slot ${formatSlots(changedSlots(before.chosen, after.chosen), commandText)}`);
  return lines;
}

/** Whether the step is important enough for the summary of a run. */
function isTurningPoint({ before, after, changed }: StepEvent<MultiPaxosTypes>): boolean {
  const wasLeader = before.role === 'leader';
  return (
    (changed.includes('role') && (wasLeader || after.role === 'leader')) ||
    changed.includes('chosen') ||
    changed.includes('accepted')
  );
}

function coverageLabels({ event, before, after, changed }: StepEvent<MultiPaxosTypes>): string[] {
  const names: string[] = [];
  if (changed.includes('role') && after.role === 'leader') names.push('leaders elected');
  if (changed.includes('role') && before.role === 'leader') names.push('leaders deposed');
  if (changed.includes('accepted')) names.push('values accepted');
  if (changed.includes('chosen'))
    names.push(
      ...Object.values(changedSlots(before.chosen, after.chosen)).map((command: unknown) =>
        isRecord(command) && command['op'] === 'noop' ? 'no-ops chosen' : 'commands chosen',
      ),
    );
  if (event.kind !== 'reply' || !isRecord(event.reply)) return names;
  const { type, accepted, values } = event.reply;
  if (type === 'promise' && Array.isArray(accepted) && accepted.length > 0) names.push('promises with values');
  if (type === 'nack') names.push('refusals');
  if (type === 'known' && Array.isArray(values) && values.length > 0) names.push('laggards caught up');
  return names;
}

function describeMessage(message: Message): string | undefined {
  switch (message.type) {
    case 'prepare': {
      if (!('fromSlot' in message)) return undefined;
      const { n, fromSlot, toSlot } = message as PrepareSlots;
      return `prepare(${ballotText(n)}, ${toSlot === undefined ? `from slot ${fromSlot}` : `slots ${fromSlot} to ${toSlot}`})`;
    }
    case 'accept': {
      if (!('slot' in message)) return undefined;
      const { n, slot, v } = message as AcceptSlot;
      return `accept(${ballotText(n)}, slot ${inlineValue(slot)}, ${commandText(v)})`;
    }
    case 'decide': {
      const decide = message as Decide;
      return `decide(${ballotText(decide.n)}, ${'chosenUpTo' in decide ? `chosen up to ${decide.chosenUpTo}` : `slot ${inlineValue(decide.slot)}, ${commandText(decide.v)}`})`;
    }
    case 'heartbeat': {
      const { n, knownUpTo } = message as Heartbeat;
      return `heartbeat(${ballotText(n)}, knows up to slot ${knownUpTo})`;
    }
    case 'catchUp':
      return `catch-up(from slot ${(message as CatchUp).fromSlot})`;
    default:
      return undefined;
  }
}

function describeReply(request: Message, reply: unknown): string | undefined {
  const requestText = describeMessage(request);
  if (requestText === undefined) return undefined;
  const answer = reply as MultiPaxosReply | null | undefined;
  switch (answer?.type) {
    case 'promise':
      return `promise(${ballotText(answer.n)}, accepted ${formatSlots(Object.fromEntries(answer.accepted.map((vote) => [vote.slot, vote])), voteText)})`;
    case 'accepted':
      return `accepted(${ballotText(answer.n)}, slot ${answer.slot})`;
    case 'nack':
      return `nack(${ballotText(answer.n)}, promised ${ballotText(answer.promised)}) for ${requestText}`;
    case 'known':
      return `known(${ballotText(answer.n)}, slot ${formatSlots(Object.fromEntries(answer.values.map(({ slot, v }) => [slot, v])), commandText)})`;
    default:
      return `reply ${comparableValue(reply)} for ${requestText}`;
  }
}

/** Trace formatter for Multi-Paxos. Client requests and replies are left to Raft's formatter. */
export const multiPaxosFormatter = defineFormatter<MultiPaxosTypes>({
  // The state fields that `changes` reports.
  toldFields: ['promised', 'role', 'ballot', 'accepted', 'chosen'],
  // Fields with implementation-defined contents, ignored when two solutions are compared.
  freeFields: ['own', 'machine', 'sessions', 'promises', 'votes', 'waiting', 'leaderId'],
  value: (field, value) => {
    if (field === 'promised' || field === 'ballot') return ballotText(value);
    if (field === 'accepted') return formatSlots(value as Replica['accepted'], voteText);
    return field === 'chosen' ? formatSlots(value as Replica['chosen'], commandText) : undefined;
  },
  disk: describeDisk,
  changes: describeChanges,
  isTurningPoint,
  reached: coverageLabels,
  message: describeMessage,
  reply: describeReply,
});
