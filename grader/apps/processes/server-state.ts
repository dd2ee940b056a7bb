import { inlineValue } from '../../harness/protocol/value-text.ts';
import type { StateCopy } from '../../harness/trace/events.ts';
import { commandText } from '../../protocols/raft/command-text.ts';
import type { RaftState } from '../../protocols/raft/state.ts';
import type { Status } from '../../protocols/whole-raft/parts.ts';

export type { Status as ServerStatus };

/** Reads the state of either kind of Raft server: one built from the tasks' parts, or one that reports its status. */
export function statusOfState(state: StateCopy): Status | null {
  if ('$status' in state) return state['$status'] as Status | null;
  const { role, currentTerm: term, lastApplied } = state;
  return typeof term === 'number' && typeof lastApplied === 'number'
    ? { term, isLeader: role === 'leader', lastApplied }
    : null;
}

const ENTRIES_SHOWN_MAX = 10;

/** Describes the end of a server's log. A learner who writes the whole server names its fields, so all are shown. */
export function describeLog(state: StateCopy): readonly string[] {
  const { $durable: durableFields } = state;
  if (Array.isArray(durableFields)) return durableFields.flatMap((name: string) => fieldLines(name, state[name]));
  const { log = [], lastDiscardedIndex = 0, commitIndex = 0 } = state as Partial<RaftState>;
  const entries = lastItems(log, ({ term, command }, position) => {
    const index = lastDiscardedIndex + position + 1;
    return `${index}: term ${term}, ${commandText(command, inlineValue)}${index > commitIndex ? ', not known to be committed' : ''}`;
  });
  if (lastDiscardedIndex > 0) return [`up to ${lastDiscardedIndex}: replaced by a snapshot`, ...entries];
  return entries.length > 0 ? entries : ['no entries'];
}

function fieldLines(name: string, value: unknown): readonly string[] {
  return Array.isArray(value) && value.length > 0
    ? lastItems(value, (item: unknown, position) => `${name}[${position}]: ${inlineValue(item)}`)
    : [`${name}: ${inlineValue(value)}`];
}

function lastItems<T>(items: readonly T[], describe: (item: T, position: number) => string): readonly string[] {
  const omitted = Math.max(0, items.length - ENTRIES_SHOWN_MAX);
  const lines = items.slice(omitted).map((item, i) => describe(item, omitted + i));
  return omitted > 0 ? [`… ${omitted} not shown`, ...lines] : lines;
}
