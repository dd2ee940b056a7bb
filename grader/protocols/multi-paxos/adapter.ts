import { isRecord, isEqual } from '../../harness/kernel/plain.ts';
import type { Message } from '../../harness/node/node.ts';
import type { ReplyText } from '../../harness/protocol/adapter.ts';
import { defineAdapter } from '../../harness/protocol/define.ts';
import { formatIfDefined, spansOf, type Entry } from '../../harness/protocol/diagram-adapter.ts';
import { action, fieldChange, type StateChange } from '../../harness/protocol/state-change.ts';
import { comparableValue, inlineValue } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { emptyLabel, ballotStatus, ballotLabel, voteCell } from '../paxos/adapter.ts';
import { ballotText } from '../paxos/ballots.ts';
import { commandText } from '../raft/command-text.ts';
import type { AcceptSlot, CatchUp, Decide, Heartbeat, MultiPaxosReply, PrepareSlots } from './messages.ts';
import type { ReplicaState, Vote } from './state.ts';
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

function describeChanges({ before, after, changed }: StepEvent<MultiPaxosTypes>): StateChange[] {
  const changes: StateChange[] = [];
  if (changed.includes('promised'))
    changes.push(fieldChange('promised', ballotText(before.promised), ballotText(after.promised)));
  if (changed.includes('role') || changed.includes('ballot'))
    changes.push(
      action(
        `becomes ${after.role === 'follower' ? 'a follower' : `${after.role} for ballot ${ballotText(after.ballot)}, from slot ${after.fromSlot}`}`,
      ),
    );
  if (changed.includes('accepted'))
    changes.push(action(`accepts in slot ${formatSlots(changedSlots(before.accepted, after.accepted), voteText)}`));
  if (changed.includes('chosen'))
    changes.push(action(`learns slot ${formatSlots(changedSlots(before.chosen, after.chosen), commandText)}`));
  return changes;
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

function describeReply(request: Message, reply: unknown): ReplyText | undefined {
  const requestText = describeMessage(request);
  if (requestText === undefined) return undefined;
  const answer = reply as MultiPaxosReply | null | undefined;
  switch (answer?.type) {
    case 'promise':
      return `promise(${ballotText(answer.n)}, accepted ${formatSlots(Object.fromEntries(answer.accepted.map((vote) => [vote.slot, vote])), voteText)})`;
    case 'accepted':
      return `accepted(${ballotText(answer.n)}, slot ${answer.slot})`;
    case 'nack':
      return { text: `nack(${ballotText(answer.n)}, promised ${ballotText(answer.promised)})`, request: requestText };
    case 'known':
      return `known(${ballotText(answer.n)}, slot ${formatSlots(Object.fromEntries(answer.values.map(({ slot, v }) => [slot, v])), commandText)})`;
    default:
      return { text: `reply ${comparableValue(reply)}`, request: requestText };
  }
}

/** Diagrams show only this many of the highest slots. */
const MAX_SLOTS_SHOWN = 8;
const CELL_LENGTH_MAX = 4;

/** Names a command by the value that it writes if that is short, or else by its operation, and a no-op by a dash. */
function commandName(command: unknown): string {
  if (!isRecord(command) || !('key' in command)) return emptyLabel;
  const written = inlineValue(command['value'] ?? command['to'] ?? command['op']);
  return written !== '' && written.length <= CELL_LENGTH_MAX ? written : inlineValue(command['op']);
}

/** Returns `put x 1 in slot 2`, or `values in slots 2, 3`. Empty if no slot has a new value. */
function formatChangedSlots<Item>(
  before: Readonly<Record<number, Item>> | undefined,
  after: Readonly<Record<number, Item>> | undefined,
  commandOf: (item: Item) => unknown,
): string {
  const changed = Object.entries(changedSlots<Item>(before ?? {}, after ?? {}));
  if (changed.length > 1) return `values in ${formatSlotNumbers(changed.map(([slot]) => slot))}`;
  return changed.map(([slot, item]) => `${commandText(commandOf(item))} in slot ${slot}`).join();
}

function formatSlotNumbers(slots: readonly (number | string)[]): string {
  return slots.length > MAX_SLOTS_SHOWN ? `${slots.length} slots` : `slots ${slots.join(', ')}`;
}

export const multiPaxosAdapter = defineAdapter<MultiPaxosTypes>({
  toldFields: ['promised', 'role', 'ballot', 'accepted', 'chosen'],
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
  fields: (state, eraOf) => {
    const { role, promised, ballot, accepted, chosen, nextSlot, lastApplied } = state as Partial<ReplicaState>;
    const votes = Object.entries(accepted ?? {}).slice(-MAX_SLOTS_SHOWN);
    return {
      role: formatIfDefined(role),
      promised: ballotLabel(promised),
      ballot: ballot === undefined ? undefined : ballotLabel(ballot),
      accepted:
        votes.length === 0
          ? emptyLabel
          : votes.map(([slot, { n, v }]) => voteCell(n, commandText(v), eraOf, `${slot}: `)),
      chosen:
        chosen &&
        (Object.entries(chosen)
          .slice(-MAX_SLOTS_SHOWN)
          .map(([slot, command]) => `${slot}: ${commandText(command)}`)
          .join(', ') ||
          emptyLabel),
      nextSlot: role === 'leader' ? formatIfDefined(nextSlot) : undefined,
      lastApplied: formatIfDefined(lastApplied),
    };
  },
  // The node's current ballot and its role in it.
  standing: ({ promised, ballot, role }, eraOf) =>
    ballotStatus(promised, ballot, role === 'leader' ? 'leads' : role === 'candidate' ? 'runs' : 'follows', eraOf),
  summary: (state, eraOf) => {
    const { role, promised, accepted = {}, chosen = {} } = state as Partial<ReplicaState>;
    const slots = Object.keys({ ...accepted, ...chosen }).map(Number);
    const entries = slots.map((index): Entry => {
      const [vote, command] = [accepted[index], chosen[index]];
      // A chosen value takes the colour of the node's vote only if the vote is for that value.
      const era = vote && (!command || isEqual(vote.v, command)) ? eraOf(`ballot ${ballotLabel(vote.n)}`) : undefined;
      return { index, text: commandName(command ?? vote?.v), era, status: command ? 'committed' : 'uncommitted' };
    });
    return {
      role: formatIfDefined(role),
      log: {
        unit: 'slot',
        legend: 'A write is shown as its value.',
        committedName: 'known chosen',
        spans: spansOf(entries),
      },
      note: `promised ${ballotLabel(promised)}`,
    };
  },
  outcomes: ({ changed, ...step }) => {
    const [before, after] = [step.before as Partial<ReplicaState>, step.after as Partial<ReplicaState>];
    const accepted = changed.includes('accepted')
      ? formatChangedSlots(before.accepted, after.accepted, ({ v }) => v)
      : '';
    const chosen = changed.includes('chosen')
      ? formatChangedSlots(before.chosen, after.chosen, (command) => command)
      : '';
    const isNewRole = changed.includes('role') || changed.includes('ballot');
    return [
      isNewRole && after.role === 'leader' && `becomes the leader with ballot ${ballotLabel(after.ballot)}`,
      isNewRole && after.role === 'candidate' && `starts ballot ${ballotLabel(after.ballot)}`,
      changed.includes('role') && after.role === 'follower' && 'becomes a follower',
      changed.includes('promised') &&
        !(isNewRole && after.role === 'candidate') &&
        `promises ballot ${ballotLabel(after.promised)}`,
      accepted !== '' && `accepts ${accepted}`,
      chosen !== '' && `learns ${chosen}`,
    ].filter((outcome) => outcome !== false);
  },
  label: (message) =>
    (message.type === 'accept' || message.type === 'decide') && 'slot' in message && 'n' in message
      ? `${message.type}(${ballotLabel(message.n)}, slot ${inlineValue(message.slot)})`
      : undefined,
  replyLabel: (_request, reply) => {
    const { type, n, accepted, values = accepted } = isRecord(reply) ? reply : {};
    if ((type !== 'promise' && type !== 'known') || !Array.isArray(values) || values.length < 2) return undefined;
    return `${type}(${ballotLabel(n)}, values for ${formatSlotNumbers(values.map(({ slot }: { slot: number }) => slot))})`;
  },
  token: (message) => {
    if (message.type === 'heartbeat') return { kind: 'heartbeat', text: message.type };
    if (!('slot' in message) || (message.type !== 'accept' && message.type !== 'decide')) return undefined;
    return {
      kind: message.type === 'accept' ? 'value' : 'signal',
      text: `${message.type} ${inlineValue(message.slot)}`,
    };
  },
});
