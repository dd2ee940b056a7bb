// Another correct design: the store is an object without a prototype, so it inherits no keys. Values are compared field
// by field, and copied both when they are stored and when they are returned.

import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

interface Store {
  at: Index;
  readonly cells: Record<string, Plain>;
}

const copy = <T>(value: T): T => structuredClone(value);

const OPERATIONS: readonly string[] = ['put', 'get', 'delete', 'cas', 'noop'];

export function newMachine(): Machine {
  return { at: 0, cells: Object.create(null) as Record<string, Plain> };
}

export function applyCommand(
  machine: Machine,
  { index, command }: { readonly index: Index; readonly command: Command },
): ApplyResult {
  const store = machine as unknown as Store;
  if (index !== store.at + 1) throw new Error(`not due: ${index}`);
  store.at += 1;
  const { cells } = store;
  if (!OPERATIONS.includes(command.op)) return { ok: false, error: 'what is that?' };
  if (command.op === 'noop') return { ok: true, value: null };
  if (command.op === 'get') return { ok: true, value: command.key in cells ? copy(cells[command.key]) : null };
  if (command.op === 'put') cells[command.key] = copy(command.value);
  else if (command.op === 'delete') Reflect.deleteProperty(cells, command.key);
  else {
    if (!(command.key in cells)) return { ok: false, error: `${command.key} is not there` };
    const current = cells[command.key];
    if (!isDeepEqual(current, command.expected))
      return { ok: false, error: `${command.key} holds ${JSON.stringify(current)}` };
    cells[command.key] = copy(command.value);
  }
  return { ok: true, value: null };
}

function isDeepEqual(a: Plain, b: Plain): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const [left, right] = [Object.entries(a), Object.entries(b)];
  const others = new Map<string, Plain>(right as [string, Plain][]);
  return (
    left.length === right.length &&
    left.every(([key, value]) => others.has(key) && isDeepEqual(value as Plain, others.get(key)))
  );
}

export function digest(machine: Machine): string {
  return JSON.stringify(canonicalForm((machine as unknown as Store).cells));
}

/** Converts each object to a list of its fields, sorted by name. */
function canonicalForm(value: Plain): unknown {
  if (Array.isArray(value)) return { list: value.map(canonicalForm) };
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([key, item]) => [key, canonicalForm(item as Plain)] as const);
  return fields.sort(([a], [b]) => (a < b ? -1 : 1));
}

export function applyCommitted(state: RaftState, ctx: RaftContext): void {
  const { lastApplied, commitIndex } = state;
  const batch = ctx.log.entriesFrom(state, lastApplied + 1).slice(0, Math.max(0, commitIndex - lastApplied));
  for (const entry of batch) {
    state.lastApplied++;
    ctx.apply(
      state.lastApplied,
      entry,
      applyCommand(state.machine, { index: state.lastApplied, command: entry.command }),
    );
  }
}
