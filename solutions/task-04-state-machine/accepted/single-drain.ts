// Another correct design: `applyCommitted` awaits a slow state machine. Only one call runs the loop at a time. Other
// calls return at once, because the loop reads commitIndex again after every entry.

import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

interface Store {
  next: Index;
  readonly table: Map<string, string>;
}

export function newMachine(): Machine {
  const store: Store = { next: 1, table: new Map() };
  return store as unknown as Machine;
}

const OK: ApplyResult = { ok: true, value: null };

/** The table stores values as JSON strings, so `cas` compares strings and `get` returns a new copy. */
const operations: Record<string, (table: Map<string, string>, command: never) => ApplyResult> = {
  put: (table, { key, value }: { key: string; value: Plain }) => {
    table.set(key, canonicalJson(value));
    return OK;
  },
  get: (table, { key }: { key: string }) => {
    const text = table.get(key);
    return text === undefined ? OK : { ok: true, value: JSON.parse(text) as Plain };
  },
  delete: (table, { key }: { key: string }) => {
    table.delete(key);
    return OK;
  },
  cas: (table, { key, expected, value }: { key: string; expected: Plain; value: Plain }) => {
    if (table.get(key) !== canonicalJson(expected)) return { ok: false, error: 'not as expected' };
    table.set(key, canonicalJson(value));
    return OK;
  },
  noop: () => OK,
};

export function applyCommand(
  machine: Machine,
  { index, command }: { readonly index: Index; readonly command: Command },
): ApplyResult {
  const store = machine as unknown as Store;
  if (index !== store.next) throw new Error(`entry ${store.next} is due, not ${index}`);
  store.next++;
  const operation = Object.hasOwn(operations, command.op) ? operations[command.op] : undefined;
  return operation?.(store.table, command as never) ?? { ok: false, error: `cannot ${command.op}` };
}

/** Returns JSON in which the order of an object's fields doesn't depend on the input. */
function canonicalJson(value: Plain): string {
  return JSON.stringify(value, (_key, item: unknown) => {
    if (typeof item !== 'object' || item === null || Array.isArray(item)) return item;
    return Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)));
  });
}

export function digest(machine: Machine): string {
  const { table } = machine as unknown as Store;
  const keys = [...table.keys()].sort();
  return JSON.stringify(keys.map((key) => [key, table.get(key)]));
}

export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
  if (state.own['isDraining']) return;
  state.own['isDraining'] = true;
  for (let index = state.lastApplied + 1; index <= state.commitIndex; index++) {
    const [entry] = ctx.log.entriesFrom(state, index);
    if (!entry) break;
    const result = await ctx.execute(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }
  state.own['isDraining'] = false;
}
