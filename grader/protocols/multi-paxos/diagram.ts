import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { spansOf, type Entry } from '../../harness/protocol/entry-spans.ts';
import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { inlineValue } from '../../harness/protocol/value-text.ts';
import { emptyLabel, ballotStatus, ballotLabel, voteCell } from '../paxos/diagram.ts';
import { commandText } from '../raft/command-text.ts';
import type { ReplicaState } from './state.ts';

/** Diagrams show only this many of the highest slots. */
const MAX_SLOTS_SHOWN = 8;
const CELL_LENGTH_MAX = 4;

/** Labels Multi-Paxos replicas in diagrams. `eraOf` numbers the ballots, so that each gets a colour. */
export const multiPaxosDiagram: DiagramAdapter = {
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
        legend: 'Slots show the value written, or else the operation.',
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
    return `${type}(${ballotLabel(n)}, values for ${formatSlots(values.map(({ slot }: { slot: number }) => slot))})`;
  },
  token: (message) => {
    if (message.type === 'heartbeat') return { kind: 'heartbeat', text: message.type };
    if (!('slot' in message) || (message.type !== 'accept' && message.type !== 'decide')) return undefined;
    return {
      kind: message.type === 'accept' ? 'value' : 'signal',
      text: `${message.type} ${inlineValue(message.slot)}`,
    };
  },
};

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
  const changed = Object.entries(after ?? {}).filter(([slot, item]) => before?.[Number(slot)] !== item);
  if (changed.length > 1) return `values in ${formatSlots(changed.map(([slot]) => slot))}`;
  return changed.map(([slot, item]) => `${commandText(commandOf(item))} in slot ${slot}`).join();
}

function formatSlots(slots: readonly (number | string)[]): string {
  return slots.length > MAX_SLOTS_SHOWN ? `${slots.length} slots` : `slots ${slots.join(', ')}`;
}
