// Another correct design: a command builds a new table instead of changing the old one. Stored and returned values are
// frozen copies, so callers can't change them.

import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

interface Store {
  table: readonly (readonly [key: string, value: Plain])[];
  applied: Index;
}

export function newMachine(): Machine {
  const store: Store = { table: [], applied: 0 };
  return store as unknown as Machine;
}

export function applyCommand(
  machine: Machine,
  { index, command }: { readonly index: Index; readonly command: Command },
): ApplyResult {
  const store = machine as unknown as Store;
  if (store.applied !== index - 1) throw new RangeError(`${index} is not next after ${store.applied}`);
  const [table, result] = runCommand(store.table, command);
  store.table = table;
  store.applied = index;
  return result;
}

type Table = Store['table'];

/** Returns the table after `command`, and the result. The rows stay sorted by key, in code-unit order. */
function runCommand(table: Table, command: Command): readonly [Table, ApplyResult] {
  const success: ApplyResult = { ok: true, value: null };
  const current = 'key' in command ? table.find(([key]) => key === command.key) : undefined;
  switch (command.op) {
    case 'noop':
      return [table, success];
    case 'get':
      return [table, current ? { ok: true, value: frozenCopy(current[1]) } : success];
    case 'put':
      return [withRow(table, command.key, command.value), success];
    case 'delete':
      return [table.filter((row) => row !== current), success];
    case 'cas':
      if (!current || canonicalString(current[1]) !== canonicalString(command.expected))
        return [table, { ok: false, error: 'compared, and not set' }];
      return [withRow(table, command.key, command.value), success];
    default:
      return [table, { ok: false, error: 'unknown' }];
  }
}

function withRow(table: Table, key: string, value: Plain): Table {
  const rows = table.filter(([other]) => other !== key);
  const position = rows.findIndex(([other]) => other > key);
  return rows.toSpliced(position < 0 ? rows.length : position, 0, [key, frozenCopy(value)]);
}

/** Returns a deeply frozen copy. */
function frozenCopy(value: Plain): Plain {
  if (typeof value !== 'object' || value === null) return value;
  const copied: Plain = Array.isArray(value)
    ? value.map(frozenCopy)
    : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, frozenCopy(item as Plain)]));
  return Object.freeze(copied);
}

export function digest(machine: Machine): string {
  return canonicalString((machine as unknown as Store).table);
}

function canonicalString(value: Plain): string {
  if (Array.isArray(value)) return `[${value.map(canonicalString).join()}]`;
  if (typeof value !== 'object' || value === null)
    return typeof value === 'string' ? JSON.stringify(value) : String(value);
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonicalString((value as Record<string, Plain>)[key])}`).join()}}`;
}

export function applyCommitted(state: RaftState, ctx: RaftContext): void {
  while (state.commitIndex > state.lastApplied) {
    const [entry] = ctx.log.entriesFrom(state, ++state.lastApplied);
    if (entry)
      ctx.apply(
        state.lastApplied,
        entry,
        applyCommand(state.machine, { index: state.lastApplied, command: entry.command }),
      );
  }
}
