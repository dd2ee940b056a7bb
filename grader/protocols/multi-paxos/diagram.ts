import { isEqual, isRecord } from '../../harness/kernel/plain.ts';
import { short } from '../../harness/kernel/short.ts';
import { spansOf, type Entry } from '../../harness/protocol/entry-spans.ts';
import { formatIfDefined, type DiagramAdapter } from '../../harness/protocol/diagram-adapter.ts';
import { emptyLabel, ballotStatus, ballotLabel, voteCell } from '../paxos/diagram.ts';
import { commandText } from './formatter.ts';
import type { ReplicaState } from './state.ts';

/** Diagrams show only this many of the highest slots. */
const MAX_SLOTS_SHOWN = 8;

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
        legend: 'Slots show their command’s key.',
        committedName: 'known chosen',
        spans: spansOf(entries),
      },
      note: `promised ${ballotLabel(promised)}`,
    };
  },
  outcomes: ({ changed, ...step }) => {
    const [before, after] = [step.before as Partial<ReplicaState>, step.after as Partial<ReplicaState>];
    const changedSlots = (field: 'accepted' | 'chosen'): string =>
      changed.includes(field) ? formatChangedSlots(before[field] ?? {}, after[field] ?? {}) : '';
    const [accepted, chosen] = [changedSlots('accepted'), changedSlots('chosen')];
    const isNewRole = changed.includes('role') || changed.includes('ballot');
    return [
      isNewRole && after.role === 'leader' && `becomes the leader with ballot ${ballotLabel(after.ballot)}`,
      isNewRole && after.role === 'candidate' && `starts ballot ${ballotLabel(after.ballot)}`,
      changed.includes('role') && after.role === 'follower' && 'becomes a follower',
      changed.includes('promised') && `promises ballot ${ballotLabel(after.promised)}`,
      accepted !== '' && `accepts a value for ${accepted}`,
      chosen !== '' && `learns what is chosen in ${chosen}`,
    ].filter((outcome) => outcome !== false);
  },
  token: (message) => {
    if (message.type === 'heartbeat') return { kind: 'heartbeat', text: message.type };
    if (!('slot' in message) || (message.type !== 'accept' && message.type !== 'decide')) return undefined;
    return { kind: message.type === 'accept' ? 'value' : 'signal', text: `${message.type} ${short(message.slot)}` };
  },
};

/** Names a command by its key, or a no-op by a dash. */
function commandName(command: unknown): string {
  return isRecord(command) && 'key' in command ? short(command['key']) : emptyLabel;
}

function formatChangedSlots(
  before: Readonly<Record<number, unknown>>,
  after: Readonly<Record<number, unknown>>,
): string {
  const slots = Object.keys(after).filter((slot) => before[Number(slot)] !== after[Number(slot)]);
  if (slots.length <= 1) return slots.map((slot) => `slot ${slot}`).join();
  return slots.length > MAX_SLOTS_SHOWN ? `${slots.length} slots` : `slots ${slots.join(', ')}`;
}
