// Another correct design: a mutex runs the calls of `applyCommitted` one at a time, and each call reads lastApplied
// when its turn comes. Keys get a prefix, so an ordinary object can store them.

import type { ApplyResult, Command, Index, Machine, Plain, RaftContext, RaftState } from '#harness';

interface Store {
  lastApplied: Index;
  fields: Readonly<Record<string, Plain>>;
}

export function newMachine(): Machine {
  return { lastApplied: 0, fields: {} };
}

export function applyCommand(
  machine: Machine,
  entry: { readonly index: Index; readonly command: Command },
): ApplyResult {
  const store = machine as unknown as Store;
  if (entry.index - store.lastApplied !== 1) throw new Error('out of turn');
  store.lastApplied = entry.index;
  try {
    return { ok: true, value: runCommand(store, entry.command) };
  } catch (error) {
    return { ok: false, error: (error as Error).message };
  }
}

/** Runs a command and returns its value. If the command fails, throws and leaves the store unchanged. */
function runCommand(store: Store, command: Command): Plain {
  const name = 'key' in command ? `$${command.key}` : '';
  const current = store.fields[name];
  switch (command.op) {
    case 'noop':
      return null;
    case 'get':
      return current === undefined ? null : structuredClone(current);
    case 'delete':
      store.fields = Object.fromEntries(Object.entries(store.fields).filter(([field]) => field !== name));
      return null;
    case 'cas':
      if (current === undefined || canonicalString(current) !== canonicalString(command.expected))
        throw new Error('the value is another');
      store.fields = { ...store.fields, [name]: command.value };
      return null;
    case 'put':
      store.fields = { ...store.fields, [name]: command.value };
      return null;
    default:
      throw new Error('never heard of it');
  }
}

function canonicalString(value: Plain): string {
  if (typeof value !== 'object' || value === null) return `${typeof value} ${String(value)}`;
  const items = Object.entries(value).map(([key, item]) => JSON.stringify([key, canonicalString(item as Plain)]));
  return (Array.isArray(value) ? 'list ' : 'object ') + items.sort().join(' ');
}

export function digest(machine: Machine): string {
  return canonicalString((machine as unknown as Store).fields);
}

export function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
  return ctx.runExclusive(async () => {
    while (state.lastApplied < state.commitIndex) {
      const index = state.lastApplied + 1;
      const entry = ctx.log.entriesFrom(state, index).shift();
      if (!entry) return;
      const result = await ctx.execute(state.machine, { index, command: entry.command });
      state.lastApplied = index;
      ctx.apply(index, entry, result);
    }
  });
}
