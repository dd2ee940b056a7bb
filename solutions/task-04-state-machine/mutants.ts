import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L4-UNCOMMITTED',
    puzzle: {
      name: 'too-eager',
      wrong: 'A server applies every entry in its log, even if the entry is not committed.',
      goal: 'Make two servers apply different commands at the same index.',
      breaks: 'SMS',
      fix: 'Apply entries only up to commitIndex.',
      level: 1,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'while (state.lastApplied < ctx.log.lastIndex(state)) {',
      },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'for (let left = state.log.length - state.lastApplied; left > 0; left--) {',
      },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace: 'while (state.lastApplied <= state.commitIndex) {',
      },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'bare-object',
    second: true,
    edits: [
      { find: '.slice(0, Math.max(0, commitIndex - lastApplied));', replace: ';' },
      { find: 'const { lastApplied, commitIndex } = state;', replace: 'const { lastApplied } = state;' },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'single-drain',
    second: true,
    edits: [{ find: 'index <= state.commitIndex; index++', replace: 'index <= ctx.log.lastIndex(state); index++' }],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'copy-on-write',
    second: true,
    edits: [
      {
        find: '  while (state.commitIndex > state.lastApplied) {',
        replace: `  const end = state.role === 'leader' ? state.log.length : state.commitIndex;
  while (end > state.lastApplied) {`,
      },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'one-by-one',
    second: true,
    edits: [
      {
        find: '    while (state.lastApplied < state.commitIndex) {',
        replace: '    while (ctx.log.termAt(state, state.lastApplied + 1) !== undefined) {',
      },
    ],
  },

  {
    mistake: 'L4-THROW',
    edits: [{ find: "return { ok: false, error: 'another value' };", replace: "throw new Error('another value');" }],
  },
  {
    mistake: 'L4-THROW',
    edits: [
      { find: "return { ok: false, error: 'unknown operation' };", replace: "throw new Error('unknown operation');" },
    ],
  },
  {
    mistake: 'L4-THROW',
    edits: [
      { find: "return { ok: false, error: 'unknown operation' };", replace: "throw new Error('unknown operation');" },
      { find: "return { ok: false, error: 'another value' };", replace: "throw new Error('another value');" },
      {
        find: `    const result = applyCommand(state.machine, { index, command: entry.command });
`,
        replace: `    let result: ApplyResult;
    try {
      result = applyCommand(state.machine, { index, command: entry.command });
    } catch {
      return;
    }
`,
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    edits: [
      { find: "return { ok: false, error: 'unknown operation' };", replace: "throw new Error('unknown operation');" },
      { find: "return { ok: false, error: 'another value' };", replace: "throw new Error('another value');" },
      {
        find: `    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
`,
        replace: `    state.lastApplied = index;
    try {
      ctx.apply(index, entry, applyCommand(state.machine, { index, command: entry.command }));
    } catch {
      continue;
    }
`,
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    design: 'single-drain',
    second: true,
    edits: [
      {
        find: '  return operation?.(store.table, command as never) ?? { ok: false, error: `cannot ${command.op}` };',
        replace: '  return operation!(store.table, command as never);',
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    design: 'one-by-one',
    second: true,
    edits: [
      {
        find: `  try {
    return { ok: true, value: runCommand(store, entry.command) };
  } catch (error) {
    return { ok: false, error: (error as Error).message };
  }
`,
        replace: '  return { ok: true, value: runCommand(store, entry.command) };\n',
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    design: 'copy-on-write',
    second: true,
    edits: [
      {
        find: `  store.table = table;
  store.applied = index;
`,
        replace: `  if (!result.ok) return result;
  store.table = table;
  store.applied = index;
`,
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    design: 'bare-object',
    second: true,
    edits: [
      {
        find: '    if (!(command.key in cells)) return { ok: false, error: `${command.key} is not there` };\n',
        replace: '    if (!(command.key in cells)) throw new Error(`${command.key} is not there`);\n',
      },
    ],
  },

  {
    mistake: 'L4-NONDET',
    edits: [
      { find: 'return canonicalString(Object.fromEntries(values));', replace: 'return canonicalString([...values]);' },
    ],
  },
  {
    mistake: 'L4-NONDET',
    edits: [
      {
        find: 'return canonicalString(Object.fromEntries(values));',
        replace: 'return canonicalString([...values].sort(([a], [b]) => a.localeCompare(b)));',
      },
    ],
  },
  {
    mistake: 'L4-NONDET',
    step: 2,
    puzzle: {
      name: 'own-clock',
      wrong: 'When a server applies a put, it stores its local time with the value.',
      goal: 'Make two servers apply the same entries but end up in different states.',
      breaks: 'REPLICAS',
      fix: 'Compute the new state from the old state and the command alone; a timestamp belongs in the log entry.',
      level: 1,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: '    const result = applyCommand(state.machine, { index, command: entry.command });\n',
        replace: `    const { command } = entry;
    const timestamped = command.op === 'put' ? { ...command, value: { value: command.value, atMs: ctx.now() } } : command;
    const result = applyCommand(state.machine, { index, command: timestamped });
`,
      },
    ],
  },
  {
    mistake: 'L4-NONDET',
    step: 2,
    edits: [
      {
        find: '    const result = applyCommand(state.machine, { index, command: entry.command });\n',
        replace: `    const { command } = entry;
    const isLate = command.op === 'cas' && state.role === 'leader' && ctx.now() - state.heardAtMs > 400;
    const result = applyCommand(state.machine, { index, command: isLate ? { op: 'noop' } : command });
`,
      },
    ],
  },
  {
    mistake: 'L4-NONDET',
    design: 'copy-on-write',
    second: true,
    edits: [
      {
        find: `  const position = rows.findIndex(([other]) => other > key);
  return rows.toSpliced(position < 0 ? rows.length : position, 0, [key, frozenCopy(value)]);`,
        replace: '  return [...rows, [key, frozenCopy(value)]];',
      },
    ],
  },
  {
    mistake: 'L4-NONDET',
    design: 'bare-object',
    second: true,
    edits: [{ find: 'return fields.sort(([a], [b]) => (a < b ? -1 : 1));', replace: 'return fields;' }],
  },
  {
    mistake: 'L4-NONDET',
    design: 'single-drain',
    second: true,
    edits: [
      {
        find: 'const keys = [...table.keys()].sort();',
        replace: 'const keys = [...table.keys()].sort(new Intl.Collator().compare);',
      },
    ],
  },
  {
    mistake: 'L4-NONDET',
    step: 2,
    design: 'one-by-one',
    second: true,
    edits: [
      {
        find: '      const result = await ctx.execute(state.machine, { index, command: entry.command });\n',
        replace: `      const isSampled = entry.command.op === 'put' && ctx.random() < 0.5;
      const result = await ctx.execute(state.machine, { index, command: isSampled ? { ...entry.command, key: \`\${entry.command.key} \` } : entry.command });
`,
      },
    ],
  },

  {
    mistake: 'L4-REENTRANT',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: 'const result = applyCommand(state.machine, {',
        replace: 'const result = await ctx.execute(state.machine, {',
      },
    ],
  },
  {
    mistake: 'L4-REENTRANT',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: '    const result = applyCommand(state.machine, {',
        replace: '    await ctx.persist();\n    const result = applyCommand(state.machine, {',
      },
    ],
  },
  {
    about: 'raises lastApplied before the state machine has finished the command',
    step: 4,
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: `    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
`,
        replace: `    state.lastApplied = index;
    const result = await ctx.execute(state.machine, { index, command: entry.command });
`,
      },
    ],
  },
  {
    mistake: 'L4-REENTRANT',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: `    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
`,
        replace: `    const result = applyCommand(state.machine, { index, command: entry.command });
    await ctx.persist();
    state.lastApplied = index;
    ctx.apply(index, entry, result);
`,
      },
    ],
  },
  {
    mistake: 'L4-REENTRANT',
    design: 'single-drain',
    second: true,
    edits: [
      {
        find: `  if (state.own['isDraining']) return;
  state.own['isDraining'] = true;
`,
        replace: '',
      },
      { find: "  state.own['isDraining'] = false;\n", replace: '' },
    ],
  },
  {
    mistake: 'L4-REENTRANT',
    design: 'single-drain',
    second: true,
    step: 4,
    edits: [
      {
        find: `  state.own['isDraining'] = true;
`,
        replace: `  await ctx.after(5);
  state.own['isDraining'] = true;
`,
      },
    ],
  },
  {
    mistake: 'L4-REENTRANT',
    design: 'one-by-one',
    second: true,
    edits: [
      { find: '  return ctx.runExclusive(async () => {', replace: '  return (async () => {' },
      {
        find: `    }
  });
}`,
        replace: `    }
  })();
}`,
      },
    ],
  },
  {
    about: 'raises lastApplied, and applies the entry after an await',
    step: 4,
    design: 'bare-object',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      { find: '    state.lastApplied++;\n', replace: '    state.lastApplied++;\n    await ctx.after(1);\n' },
    ],
  },

  {
    mistake: 'L4-ALIAS',
    edits: [{ find: 'value: structuredClone(values.get(command.key)) }', replace: 'value: values.get(command.key) }' }],
  },
  {
    mistake: 'L4-ALIAS',
    step: 1,
    edits: [
      {
        find: `      values.set(command.key, command.value);
      return OK;
    case 'noop':`,
        replace: `      replace(values, command.key, command.value);
      return OK;
    case 'noop':`,
      },
      {
        find: 'function canonicalString(',
        replace: `function replace(values: Map<string, Plain>, key: string, value: Plain): void {
  const old = values.get(key) as Record<string, Plain>;
  if (typeof old !== 'object' || old === null || typeof value !== 'object' || value === null || Array.isArray(old) || Array.isArray(value)) values.set(key, value);
  else {
    for (const field of Object.keys(old)) delete old[field];
    Object.assign(old, value);
  }
}

function canonicalString(`,
      },
    ],
  },
  {
    mistake: 'L4-ALIAS',
    step: 1,
    edits: [
      {
        find: '  store.lastApplied = index;\n',
        replace: '  store.lastApplied = index;\n  Object.assign(command, { appliedAt: index });\n',
      },
    ],
  },
  {
    mistake: 'L4-ALIAS',
    design: 'bare-object',
    second: true,
    edits: [
      {
        find: 'const copy = <T>(value: T): T => structuredClone(value);',
        replace: 'const copy = <T>(value: T): T => value;',
      },
    ],
  },
  {
    mistake: 'L4-ALIAS',
    design: 'copy-on-write',
    second: true,
    edits: [
      { find: '[key, frozenCopy(value)]);', replace: '[key, value]);' },
      { find: '{ ok: true, value: frozenCopy(current[1]) }', replace: '{ ok: true, value: current[1] }' },
      { find: 'function frozenCopy(', replace: 'export function frozenCopy(' },
    ],
  },
  {
    mistake: 'L4-ALIAS',
    design: 'one-by-one',
    second: true,
    edits: [{ find: 'structuredClone(current)', replace: 'current' }],
  },
  {
    mistake: 'L4-ALIAS',
    step: 1,
    design: 'single-drain',
    second: true,
    edits: [
      {
        find: '  const operation = Object.hasOwn(',
        replace: `  const plain = command as { op?: string; expected?: Plain };
  if (plain.op === 'cas') plain.expected = canonicalJson(plain.expected);
  const operation = Object.hasOwn(`,
      },
      { find: 'if (table.get(key) !== canonicalJson(expected))', replace: 'if (table.get(key) !== expected)' },
    ],
  },

  {
    mistake: 'L4-FOLLOWER-REPLY',
    edits: [
      {
        find: '    ctx.apply(index, entry, result);\n',
        replace: '    ctx.apply(index, entry, result);\n    ctx.reply(result);\n',
      },
    ],
  },
  {
    mistake: 'L4-FOLLOWER-REPLY',
    edits: [
      {
        find: '    ctx.apply(index, entry, result);\n',
        replace: '    ctx.apply(index, entry, result);\n    ctx.reply(result, index);\n',
      },
    ],
  },
  {
    mistake: 'L4-FOLLOWER-REPLY',
    step: 4,
    edits: [
      {
        find: '  while (state.lastApplied < state.commitIndex) {',
        replace: '  let last: ApplyResult | undefined;\n  while (state.lastApplied < state.commitIndex) {',
      },
      {
        find: '    ctx.apply(index, entry, result);\n  }\n',
        replace: '    ctx.apply(index, entry, result);\n    last = result;\n  }\n  if (last) ctx.reply(last);\n',
      },
    ],
  },
  {
    mistake: 'L4-FOLLOWER-REPLY',
    design: 'single-drain',
    second: true,
    edits: [
      {
        find: '    ctx.apply(index, entry, result);\n',
        replace: '    ctx.apply(index, entry, result);\n    ctx.reply({ index, ...result });\n',
      },
    ],
  },
  {
    mistake: 'L4-FOLLOWER-REPLY',
    design: 'bare-object',
    second: true,
    edits: [
      {
        find: 'ctx.apply(state.lastApplied, entry, applyCommand(state.machine, { index: state.lastApplied, command: entry.command }));',
        replace: `const result = applyCommand(state.machine, { index: state.lastApplied, command: entry.command });
    if (ctx.request !== undefined) ctx.reply(result, ctx.request);
    ctx.apply(state.lastApplied, entry, result);`,
      },
    ],
  },
  {
    mistake: 'L4-FOLLOWER-REPLY',
    design: 'copy-on-write',
    second: true,
    edits: [
      {
        find: '    if (entry) ctx.apply(state.lastApplied, entry, applyCommand(state.machine, { index: state.lastApplied, command: entry.command }));\n',
        replace: `    if (!entry) continue;
    const result = applyCommand(state.machine, { index: state.lastApplied, command: entry.command });
    ctx.apply(state.lastApplied, entry, result);
    if (entry.command.op !== 'noop') ctx.reply(result.ok ? result.value : result.error, state.lastApplied + ctx.peers.length);
`,
      },
    ],
  },

  {
    mistake: 'G-NONDET',
    step: 1,
    edits: [
      {
        find: "      values.set(command.key, command.value);\n      return OK;\n    case 'get':",
        replace:
          "      values.set(command.key, command.value ?? Date.now());\n      if (Date.now() < 0) values.clear();\n      return OK;\n    case 'get':",
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      {
        find: 'export function newMachine(',
        replace: 'const sharedValues = new Map<string, Plain>();\n\nexport function newMachine(',
      },
      { find: 'return runCommand(store.values, command);', replace: 'return runCommand(sharedValues, command);' },
      {
        find: '  const { values } = machine as unknown as Store;\n  return canonicalString(Object.fromEntries(values));',
        replace: '  return canonicalString([machine, Object.fromEntries(sharedValues)]);',
      },
    ],
  },
  {
    about: 'depends on the field order of an object inside an array',
    step: 1,
    edits: [{ find: 'value.map(canonicalString)', replace: 'value.map((item) => JSON.stringify(item))' }],
  },
  {
    about: 'deletes the last key when asked to delete a missing key',
    step: 1,
    design: 'copy-on-write',
    edits: [
      {
        find: 'table.filter((row) => row !== current)',
        replace: 'table.filter((row) => row !== (current ?? table.at(-1)))',
      },
    ],
  },
  {
    about: 'keeps its busy flag set during a write after its last entry',
    step: 4,
    design: 'single-drain',
    edits: [
      { find: "state.own['isDraining'] = false;", replace: "await ctx.persist(); state.own['isDraining'] = false;" },
    ],
  },
  {
    about: 'joins keys and values in the digest with characters that a key may contain',
    step: 3,
    edits: [
      {
        find: 'return canonicalString(Object.fromEntries(values));',
        replace:
          "return [...values.keys()].sort().map((key) => key + '=' + canonicalString(values.get(key))).join(';');",
      },
    ],
  },
  {
    about: "doesn't quote field names in the digest",
    step: 1,
    edits: [{ find: '${JSON.stringify(key)}:', replace: '${key}:' }],
  },
  {
    about: 'rejects a command without a key before it records the index',
    step: 1,
    edits: [
      {
        find: '  store.lastApplied = index;\n  return runCommand(',
        replace:
          "  if (command.op !== 'noop' && !('key' in command)) return { ok: false, error: 'no key' };\n  store.lastApplied = index;\n  return runCommand(",
      },
    ],
  },
  {
    about: 'looks up operations in an object that has inherited properties',
    step: 1,
    edits: [
      {
        find: "      return { ok: false, error: 'unknown operation' };",
        replace: "      return (command as Command).op in {} ? OK : { ok: false, error: 'unknown operation' };",
      },
    ],
  },
  {
    about: 'applies at most 256 entries per call',
    step: 4,
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex)',
        replace: 'for (let count = 0; count < 256 && state.lastApplied < state.commitIndex; count++)',
      },
    ],
  },
  {
    about: 'accepts a get out of order',
    step: 5,
    edits: [{ find: 'index !== expectedIndex', replace: "index !== expectedIndex && command.op !== 'get'" }],
  },
  {
    about: 'skips the comparison if a cas would change nothing',
    step: 1,
    edits: [
      {
        find: "    case 'cas':",
        replace:
          "    case 'cas':\n      if (canonicalString(values.get(command.key)) === canonicalString(command.value)) return OK;",
      },
    ],
  },
  {
    about: 'compares only the start of a long string',
    step: 1,
    edits: [{ find: 'return JSON.stringify(value);', replace: 'return JSON.stringify(value.slice(0, 256));' }],
  },
  {
    about: 'treats a missing key as null in a cas',
    edits: [
      { find: 'if (!values.has(command.key))', replace: 'if (!values.has(command.key) && command.expected !== null)' },
      { find: 'canonicalString(values.get(command.key))', replace: 'canonicalString(values.get(command.key) ?? null)' },
    ],
  },
  {
    about: 'returns the old value from a delete',
    edits: [
      {
        find: 'values.delete(command.key); return OK;',
        replace:
          '{ const value = values.get(command.key) ?? null; values.delete(command.key); return { ok: true, value: structuredClone(value) }; }',
      },
    ],
  },
  {
    about: 'includes the last index in the digest',
    edits: [
      {
        find: 'canonicalString(Object.fromEntries(values))',
        replace: 'canonicalString(Object.fromEntries(values)) + (machine as unknown as Store).lastApplied',
      },
    ],
  },
  {
    about: 'leaves keys with the value null out of the digest',
    edits: [
      {
        find: 'Object.fromEntries(values)',
        replace: 'Object.fromEntries([...values].filter(([, value]) => value !== null))',
      },
    ],
  },
  {
    about: 'loses the key __proto__ in the digest',
    edits: [{ find: 'Object.fromEntries(values)', replace: 'Object.assign({}, Object.fromEntries(values))' }],
  },
  {
    about: 'applies nothing as a candidate',
    step: 4,
    edits: [
      {
        find: 'state.lastApplied < state.commitIndex',
        replace: "state.lastApplied < state.commitIndex && state.role !== 'candidate'",
      },
    ],
  },
  {
    about: 'advances its index before it throws',
    edits: [{ find: 'store.lastApplied + 1;', replace: '++store.lastApplied;' }],
  },
  {
    about: 'does not report a no-op',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace: "if (entry.command.op !== 'noop') ctx.apply(index, entry, result);",
      },
    ],
  },
  {
    about: 'reads lastApplied before it has the lock',
    design: 'one-by-one',
    edits: [
      { find: 'return ctx.runExclusive(', replace: 'let applied = state.lastApplied; return ctx.runExclusive(' },
      { find: 'while (state.lastApplied <', replace: 'while (applied <' },
      { find: 'const index = state.lastApplied + 1;', replace: 'const index = ++applied;' },
    ],
  },
  {
    'about': 'applies at most 256 entries in one call, and relies on later calls for the rest',
    'firstSuite': 'cluster',
    'edits': [
      {
        'find': 'while (state.lastApplied < state.commitIndex) {',
        'replace':
          'const last = Math.min(state.commitIndex, state.lastApplied + 256);\n  while (state.lastApplied < last) {',
      },
    ],
  },
  {
    about: 'reads uncommitted entries ahead, and applies them after they were replaced',
    step: 4,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {\n while (state.lastApplied < state.commitIndex) {',
        replace:
          "export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> { if (state.own['isBusy']) return;\nstate.own['isBusy'] = true;\nconst queue = [...ctx.log.entriesFrom(state, state.lastApplied + 1)];\nwhile (state.lastApplied < state.commitIndex) {",
      },
      {
        find: 'const entry = ctx.log.entriesFrom(state, index)[0];',
        replace: 'const entry = queue.shift() ?? ctx.log.entriesFrom(state, index)[0];',
      },
      {
        find: 'applyCommand(state.machine, { index, command: entry.command });',
        replace: 'await ctx.execute(state.machine, { index, command: entry.command });',
      },
      {
        find: 'ctx.apply(index, entry, result);\n }',
        replace: "ctx.apply(index, entry, result); } state.own['isBusy'] = false;",
      },
    ],
  },
  {
    about: 'applies uncommitted entries as a single server',
    step: 4,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace:
          "while (state.lastApplied < (ctx.peers.length === 0 && state.role === 'leader' ? ctx.log.lastIndex(state) : state.commitIndex)) {",
      },
    ],
  },
];
