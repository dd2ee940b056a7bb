import type { Mutants } from '#mistake';

const differs = 'canonicalString(values.get(command.key)) !== canonicalString(command.expected)';
const ifMissing = 'if (!values.has(command.key))';
const ifFound = 'return values.has(command.key) ?';
const put = `values.set(command.key, command.value);
      return OK;
    case 'get':`;
const casWrite = `values.set(command.key, command.value);
      return OK;
    case 'noop':`;
const remove = 'values.delete(command.key);';
const unknown = "return { ok: false, error: 'unknown operation' };";
const anotherValue = "return { ok: false, error: 'another value' };";
const digest = 'return canonicalString(Object.fromEntries(values));';
const report = 'ctx.apply(index, entry, result);';
const raise = 'state.lastApplied = index;';
const run = 'applyCommand(state.machine, { index, command: entry.command })';
const loop = 'while (state.lastApplied < state.commitIndex) {';
const loopInStep2 = 'while (state.lastApplied < ctx.log.lastIndex(state)) {';
const isOutOfOrder = 'index !== expectedIndex';
const count = 'store.lastApplied = index;';
const copy = 'structuredClone(values.get(command.key))';
const wholeLoop = `while (state.lastApplied < state.commitIndex) {
    const index = state.lastApplied + 1;
    const entry = ctx.log.entriesFrom(state, index)[0];
    if (!entry) return;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`;
const wholeLoopInStep2 = `while (state.lastApplied < ctx.log.lastIndex(state)) {
    const index = state.lastApplied + 1;
    const entry = ctx.log.entriesFrom(state, index)[0];
    if (!entry) return;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`;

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
    edits: [
      { find: '.slice(0, Math.max(0, commitIndex - lastApplied));', replace: ';' },
      { find: 'const { lastApplied, commitIndex } = state;', replace: 'const { lastApplied } = state;' },
    ],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'single-drain',
    edits: [{ find: 'index <= state.commitIndex; index++', replace: 'index <= ctx.log.lastIndex(state); index++' }],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    design: 'copy-on-write',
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
    edits: [
      {
        find: '    while (state.lastApplied < state.commitIndex) {',
        replace: '    while (ctx.log.termAt(state, state.lastApplied + 1) !== undefined) {',
      },
    ],
  },
  ...[
    "while (state.lastApplied < (state.role === 'leader' ? ctx.log.lastIndex(state) : state.commitIndex)) {",
    "while (state.lastApplied < (state.role === 'leader' ? state.commitIndex : ctx.log.lastIndex(state))) {",
    `if (state.lastApplied >= state.commitIndex) return;
  while (state.lastApplied < ctx.log.lastIndex(state)) {`,
  ].map((replace) => ({
    mistake: 'L4-UNCOMMITTED',
    edits: [{ find: loop, replace }],
  })),
  {
    mistake: 'L4-UNCOMMITTED',
    edits: [{ find: loop, replace: 'while (state.lastApplied < (state.commitIndex || ctx.log.lastIndex(state))) {' }],
  },
  {
    mistake: 'L4-UNCOMMITTED',
    edits: [
      {
        find: wholeLoop,
        replace: `for (const entry of ctx.log.entriesFrom(state, state.lastApplied + 1).slice(0, state.commitIndex)) {
    const index = state.lastApplied + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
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
    design: 'bare-object',
    edits: [
      {
        find: '    if (!(command.key in cells)) return { ok: false, error: `${command.key} is not there` };\n',
        replace: '    if (!(command.key in cells)) throw new Error(`${command.key} is not there`);\n',
      },
    ],
  },
  {
    mistake: 'L4-THROW',
    edits: [{ find: "return { ok: false, error: 'no such key' };", replace: "throw new Error('no such key');" }],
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
    step: 2,
    design: 'one-by-one',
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
    edits: [
      { find: '[key, frozenCopy(value)]);', replace: '[key, value]);' },
      { find: '{ ok: true, value: frozenCopy(current[1]) }', replace: '{ ok: true, value: current[1] }' },
      { find: 'function frozenCopy(', replace: 'export function frozenCopy(' },
    ],
  },
  {
    mistake: 'L4-ALIAS',
    design: 'one-by-one',
    edits: [{ find: 'structuredClone(current)', replace: 'current' }],
  },
  {
    mistake: 'L4-ALIAS',
    step: 1,
    design: 'single-drain',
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
    mistake: 'L4-ALIAS',
    edits: [
      { find: copy, replace: 'values.get(command.key)' },
      {
        find: put,
        replace: `values.set(command.key, structuredClone(command.value));
      return OK;
    case 'get':`,
      },
      {
        find: casWrite,
        replace: `values.set(command.key, structuredClone(command.value));
      return OK;
    case 'noop':`,
      },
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
    about: "doesn't quote field names in the digest",
    step: 1,
    edits: [{ find: '${JSON.stringify(key)}:', replace: '${key}:' }],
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
    about: 'reads lastApplied before it has the lock',
    design: 'one-by-one',
    edits: [
      { find: 'return ctx.runExclusive(', replace: 'let applied = state.lastApplied; return ctx.runExclusive(' },
      { find: 'while (state.lastApplied <', replace: 'while (applied <' },
      { find: 'const index = state.lastApplied + 1;', replace: 'const index = ++applied;' },
    ],
  },
  {
    about: 'applies at most 256 entries in one call, and relies on later calls for the rest',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex) {',
        replace:
          'const last = Math.min(state.commitIndex, state.lastApplied + 256);\n  while (state.lastApplied < last) {',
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
  {
    mistake: 'L4-CAS-IDENTITY',
    edits: [{ find: differs, replace: 'values.get(command.key) !== command.expected' }],
  },
  {
    mistake: 'L4-CAS-IDENTITY',
    edits: [{ find: differs, replace: 'values.get(command.key) != command.expected' }],
  },
  {
    mistake: 'L4-CAS-ORDER',
    edits: [{ find: differs, replace: 'JSON.stringify(values.get(command.key)) !== JSON.stringify(command.expected)' }],
  },
  {
    mistake: 'L4-CAS-ORDER',
    edits: [{ find: 'value.map(canonicalString)', replace: 'value.map((item) => JSON.stringify(item))' }],
  },
  {
    mistake: 'L4-CAS-TEXT',
    edits: [{ find: differs, replace: 'String(values.get(command.key)) !== String(command.expected)' }],
  },
  {
    mistake: 'L4-CAS-OPERAND',
    edits: [{ find: differs, replace: 'canonicalString(values.get(command.key)) !== canonicalString(command.value)' }],
  },
  {
    mistake: 'L4-CAS-INVERTED',
    edits: [
      { find: differs, replace: 'canonicalString(values.get(command.key)) === canonicalString(command.expected)' },
    ],
  },
  {
    mistake: 'L4-CAS-NO-WRITE',
    edits: [
      {
        find: casWrite,
        replace: `return OK;
    case 'noop':`,
      },
    ],
  },
  {
    mistake: 'L4-CAS-NO-WRITE',
    edits: [
      {
        find: casWrite,
        replace: `values.set(command.key, command.expected);
      return OK;
    case 'noop':`,
      },
    ],
  },
  {
    mistake: 'L4-CAS-ALWAYS',
    edits: [
      {
        find: anotherValue,
        replace: `{
        values.set(command.key, command.value);
        return { ok: false, error: 'another value' };
      }`,
      },
    ],
  },
  {
    mistake: 'L4-CAS-ALWAYS',
    edits: [{ find: anotherValue, replace: ';' }],
  },
  {
    mistake: 'L4-CAS-QUIET',
    edits: [{ find: anotherValue, replace: 'return OK;' }],
  },
  {
    mistake: 'L4-CAS-QUIET',
    edits: [{ find: anotherValue, replace: 'return { ok: true, value: false };' }],
  },
  {
    mistake: 'L4-CAS-FALSY',
    edits: [{ find: ifMissing, replace: 'if (!values.get(command.key))' }],
  },
  {
    mistake: 'L4-CAS-FALSY',
    edits: [{ find: ifMissing, replace: 'if ((values.get(command.key) ?? null) === null)' }],
  },
  {
    mistake: 'L4-CAS-MISSING',
    edits: [
      { find: 'if (!values.has(command.key))', replace: 'if (!values.has(command.key) && command.expected !== null)' },
      { find: 'canonicalString(values.get(command.key))', replace: 'canonicalString(values.get(command.key) ?? null)' },
    ],
  },
  {
    mistake: 'L4-CAS-MISSING',
    edits: [
      { find: "if (!values.has(command.key)) return { ok: false, error: 'no such key' };", replace: '' },
      {
        find: differs,
        replace:
          'values.has(command.key) && canonicalString(values.get(command.key)) !== canonicalString(command.expected)',
      },
    ],
  },
  {
    mistake: 'L4-GET-FALSY',
    edits: [{ find: ifFound, replace: 'return values.get(command.key) ?' }],
  },
  {
    mistake: 'L4-GET-MISSING',
    edits: [{ find: '} : OK;', replace: '} : { ok: true, value: undefined };' }],
  },
  {
    mistake: 'L4-GET-MISSING',
    edits: [{ find: '} : OK;', replace: "} : { ok: false, error: 'no such key' };" }],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: 'values.delete(command.key); return OK;',
        replace:
          '{ const value = values.get(command.key) ?? null; values.delete(command.key); return { ok: true, value: structuredClone(value) }; }',
      },
    ],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: put,
        replace: `values.set(command.key, command.value);
      return { ok: true, value: command.value };
    case 'get':`,
      },
    ],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: put,
        replace: `{
      const value = values.get(command.key) ?? null;
      values.set(command.key, command.value);
      return { ok: true, value };
    }
    case 'get':`,
      },
    ],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: casWrite,
        replace: `values.set(command.key, command.value);
      return { ok: true, value: command.value };
    case 'noop':`,
      },
    ],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: casWrite,
        replace: `values.set(command.key, command.value);
      return { ok: true, value: true };
    case 'noop':`,
      },
    ],
  },
  {
    mistake: 'L4-RESULT-VALUE',
    edits: [
      {
        find: 'values.delete(command.key); return OK;',
        replace: 'return { ok: true, value: values.delete(command.key) };',
      },
    ],
  },
  {
    mistake: 'L4-DELETE-FAILS',
    edits: [{ find: remove, replace: "if (!values.delete(command.key)) return { ok: false, error: 'no such key' };" }],
  },
  {
    mistake: 'L4-DELETE-KEEPS',
    edits: [{ find: remove, replace: '' }],
  },
  {
    mistake: 'L4-PUT-KEEPS',
    edits: [
      {
        find: put,
        replace: `if (!values.has(command.key)) values.set(command.key, command.value);
      return OK;
    case 'get':`,
      },
    ],
  },
  {
    mistake: 'L4-FALLS-THROUGH',
    edits: [{ find: 'values.delete(command.key); return OK;', replace: 'values.delete(command.key);' }],
  },
  {
    mistake: 'L4-FALLS-THROUGH',
    edits: [
      {
        find: put,
        replace: `values.set(command.key, command.value);
      
    case 'get':`,
      },
    ],
  },
  {
    mistake: 'L4-NOOP',
    edits: [
      {
        find: `case 'noop':
      return OK;`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L4-NOOP',
    edits: [
      {
        find: `case 'noop':
      return OK;`,
        replace: `case 'noop':
      return undefined as never;`,
      },
    ],
  },
  {
    mistake: 'L4-UNKNOWN-OK',
    edits: [{ find: unknown, replace: 'return OK;' }],
  },
  {
    mistake: 'L4-UNKNOWN-OK',
    edits: [{ find: unknown, replace: 'return undefined as never;' }],
  },
  {
    mistake: 'L4-INHERITED',
    edits: [
      {
        find: "      return { ok: false, error: 'unknown operation' };",
        replace: "      return (command as Command).op in {} ? OK : { ok: false, error: 'unknown operation' };",
      },
    ],
  },
  {
    mistake: 'L4-INHERITED',
    edits: [
      {
        find: ifFound,
        replace: `if (command.key in {}) return { ok: true, value: ({} as Record<string, Plain>)[command.key] };
      return values.has(command.key) ?`,
      },
    ],
  },
  {
    mistake: 'L4-WRONG-ENTRY',
    edits: [{ find: 'ctx.log.entriesFrom(state, index)[0]', replace: 'state.log[index]' }],
  },
  {
    mistake: 'L4-WRONG-ENTRY',
    edits: [
      {
        find: 'ctx.log.entriesFrom(state, index)[0]',
        replace: 'ctx.log.entriesFrom(state, Math.max(1, index - 1))[0]',
      },
    ],
  },
  {
    mistake: 'L4-REAPPLIES',
    edits: [
      {
        find: wholeLoop,
        replace: `for (const [i, entry] of state.log.slice(0, state.commitIndex).entries()) {
    const index = i + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `for (const [i, entry] of state.log.slice(0, ctx.log.lastIndex(state)).entries()) {
    const index = i + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-REAPPLIES',
    edits: [
      {
        find: wholeLoop,
        replace: `for (const entry of state.log.slice(Math.max(0, state.lastApplied - 1), state.commitIndex)) {
    const index = state.lastApplied + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `for (const entry of state.log.slice(Math.max(0, state.lastApplied - 1), ctx.log.lastIndex(state))) {
    const index = state.lastApplied + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-REAPPLIES',
    edits: [
      {
        find: wholeLoop,
        replace: `const first = Math.max(1, state.lastApplied);
  for (const [i, entry] of state.log.slice(first - 1, state.commitIndex).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `const first = Math.max(1, state.lastApplied);
  for (const [i, entry] of state.log.slice(first - 1, ctx.log.lastIndex(state)).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-LOOP-POSITION',
    edits: [
      {
        find: wholeLoop,
        replace: `for (const [i, entry] of state.log.slice(state.lastApplied, state.commitIndex).entries()) {
    const index = i + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `for (const [i, entry] of state.log.slice(state.lastApplied, ctx.log.lastIndex(state)).entries()) {
    const index = i + 1;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-LOOP-POSITION',
    edits: [
      {
        find: wholeLoop,
        replace: `for (const [i, entry] of state.log.slice(state.lastApplied, state.commitIndex).entries()) {
    const index = state.lastApplied + 1 + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `for (const [i, entry] of state.log.slice(state.lastApplied, ctx.log.lastIndex(state)).entries()) {
    const index = state.lastApplied + 1 + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-NOT-RAISED',
    edits: [
      {
        find: wholeLoop,
        replace: `const first = state.lastApplied + 1;
  for (const [i, entry] of state.log.slice(first - 1, state.commitIndex).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `const first = state.lastApplied + 1;
  for (const [i, entry] of state.log.slice(first - 1, ctx.log.lastIndex(state)).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-FAILURE-STOPS',
    edits: [
      {
        find: raise,
        replace: `if (!result.ok) return;
    state.lastApplied = index;`,
      },
    ],
  },
  {
    mistake: 'L4-FAILURE-STOPS',
    edits: [
      {
        find: report,
        replace: `ctx.apply(index, entry, result);
    if (!result.ok) return;`,
      },
    ],
  },
  {
    mistake: 'L4-FAILURE-STOPS',
    edits: [
      {
        find: report,
        replace: `ctx.apply(index, entry, result);
    if (!result.ok) {
      state.lastApplied--;
      return;
    }`,
      },
    ],
  },
  {
    mistake: 'L4-UNREPORTED',
    edits: [
      {
        find: 'ctx.apply(index, entry, result);',
        replace: "if (entry.command.op !== 'noop') ctx.apply(index, entry, result);",
      },
    ],
  },
  ...[
    'if (result.ok) ctx.apply(index, entry, result);',
    '',
    'if (index === state.commitIndex) ctx.apply(index, entry, result);',
  ].map((replace) => ({
    mistake: 'L4-UNREPORTED',
    edits: [{ find: report, replace }],
  })),
  {
    mistake: 'L4-REPORT-INDEX',
    edits: [{ find: report, replace: 'ctx.apply(index - 1, entry, result);' }],
  },
  {
    mistake: 'L4-REPORT-INDEX',
    edits: [{ find: report, replace: 'ctx.apply(index + 1, entry, result);' }],
  },
  {
    mistake: 'L4-OTHER-STORE',
    edits: [{ find: run, replace: 'applyCommand(structuredClone(state.machine), { index, command: entry.command })' }],
  },
  {
    mistake: 'L4-OTHER-STORE',
    edits: [
      {
        find: loop,
        replace: `const machine = { ...(newMachine() as object), lastApplied: state.lastApplied };
  while (state.lastApplied < state.commitIndex) {`,
      },
      { find: run, replace: 'applyCommand(machine, { index, command: entry.command })' },
    ],
    checkpointEdits: [
      {
        find: loopInStep2,
        replace: `const machine = newMachine();
  while (state.lastApplied < ctx.log.lastIndex(state)) {`,
      },
      { find: run, replace: 'applyCommand(machine, { index, command: entry.command })' },
    ],
  },
  {
    mistake: 'L4-ONE-PER-CALL',
    edits: [
      {
        find: report,
        replace: `ctx.apply(index, entry, result);
    return;`,
      },
    ],
  },
  {
    mistake: 'L4-ONE-PER-CALL',
    step: 4,
    edits: [
      {
        find: 'while (state.lastApplied < state.commitIndex)',
        replace: 'for (let count = 0; count < 256 && state.lastApplied < state.commitIndex; count++)',
      },
    ],
  },
  {
    mistake: 'L4-STOPS-SHORT',
    edits: [{ find: loop, replace: 'while (state.lastApplied + 1 < state.commitIndex) {' }],
    checkpointEdits: [{ find: loopInStep2, replace: 'while (state.lastApplied + 1 < ctx.log.lastIndex(state)) {' }],
  },
  {
    mistake: 'L4-STOPS-SHORT',
    edits: [
      {
        find: wholeLoop,
        replace: `const first = state.lastApplied + 1;
  for (const [i, entry] of state.log.slice(first - 1, state.commitIndex).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index - 1;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
    checkpointEdits: [
      {
        find: wholeLoopInStep2,
        replace: `const first = state.lastApplied + 1;
  for (const [i, entry] of state.log.slice(first - 1, ctx.log.lastIndex(state)).entries()) {
    const index = first + i;
    const result = applyCommand(state.machine, { index, command: entry.command });
    state.lastApplied = index - 1;
    ctx.apply(index, entry, result);
  }`,
      },
    ],
  },
  {
    mistake: 'L4-SOME-ROLES',
    step: 4,
    edits: [
      {
        find: 'state.lastApplied < state.commitIndex',
        replace: "state.lastApplied < state.commitIndex && state.role !== 'candidate'",
      },
    ],
  },
  {
    mistake: 'L4-SOME-ROLES',
    edits: [
      {
        find: 'const index = state.lastApplied + 1;',
        replace: `if (state.role !== 'leader') return;
    const index = state.lastApplied + 1;`,
      },
    ],
  },
  {
    mistake: 'L4-SOME-ROLES',
    edits: [
      {
        find: 'const index = state.lastApplied + 1;',
        replace: `if (state.role === 'leader') return;
    const index = state.lastApplied + 1;`,
      },
    ],
  },
  {
    mistake: 'L4-RAISED-EARLY',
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
    mistake: 'L4-RAISED-EARLY',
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
    mistake: 'L4-SAME-DIGEST',
    edits: [{ find: digest, replace: 'return JSON.stringify(values);' }],
  },
  {
    mistake: 'L4-DIGEST-HISTORY',
    edits: [
      {
        find: 'canonicalString(Object.fromEntries(values))',
        replace: 'canonicalString(Object.fromEntries(values)) + (machine as unknown as Store).lastApplied',
      },
    ],
    checkpointEdits: [
      {
        find: 'const store = machine as unknown as Store;',
        replace: `const store = machine as unknown as Store & { count?: number };
  store.count = (store.count ?? 0) + 1;`,
      },
      {
        find: digest,
        replace: 'return canonicalString([Object.fromEntries(values), (machine as { count?: number }).count ?? 0]);',
      },
    ],
  },
  ...[
    'return JSON.stringify([...values].sort(([a], [b]) => (a < b ? -1 : 1)));',
    'return JSON.stringify([...values].sort());',
    'return JSON.stringify([...values].sort(([a], [b]) => a.localeCompare(b)));',
    "return [...values].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => `${key}=${JSON.stringify(value)}`).join(',');",
  ].map((replace) => ({
    mistake: 'L4-NESTED-ORDER',
    edits: [{ find: digest, replace }],
  })),
  {
    mistake: 'L4-UNQUOTED',
    edits: [
      {
        find: 'return canonicalString(Object.fromEntries(values));',
        replace:
          "return [...values.keys()].sort().map((key) => key + '=' + canonicalString(values.get(key))).join(';');",
      },
    ],
  },
  {
    mistake: 'L4-UNQUOTED',
    edits: [
      {
        find: digest,
        replace:
          "return [...values].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, value]) => `${key}=${String(value)}`).join(',');",
      },
    ],
  },
  {
    mistake: 'L4-UNQUOTED',
    edits: [{ find: digest, replace: 'return [...values].sort(([a], [b]) => (a < b ? -1 : 1)).join();' }],
  },
  {
    mistake: 'L4-PARTIAL-DIGEST',
    edits: [{ find: digest, replace: 'return canonicalString([...values.keys()].sort());' }],
  },
  {
    mistake: 'L4-PARTIAL-DIGEST',
    edits: [{ find: digest, replace: 'return canonicalString([...values.values()].map(canonicalString).sort());' }],
  },
  {
    mistake: 'L4-DIGEST-SKIPS',
    edits: [
      {
        find: 'Object.fromEntries(values)',
        replace: 'Object.fromEntries([...values].filter(([, value]) => value !== null))',
      },
    ],
  },
  {
    mistake: 'L4-DIGEST-SKIPS',
    edits: [{ find: 'Object.fromEntries(values)', replace: 'Object.assign({}, Object.fromEntries(values))' }],
  },
  {
    mistake: 'L4-DIGEST-SKIPS',
    edits: [
      { find: 'Object.fromEntries(values)', replace: 'Object.fromEntries([...values].filter(([, value]) => value))' },
    ],
  },
  {
    mistake: 'L4-TOMBSTONE',
    edits: [{ find: remove, replace: 'values.set(command.key, null);' }],
  },
  {
    mistake: 'L4-OWN-TERM',
    edits: [{ find: 'if (!entry) return;', replace: 'if (!entry || entry.term !== state.currentTerm) return;' }],
  },
  {
    mistake: 'L4-MISSES-COMMITS',
    design: 'single-drain',
    edits: [
      { find: "state.own['isDraining'] = false;", replace: "await ctx.persist(); state.own['isDraining'] = false;" },
    ],
  },
  {
    mistake: 'L4-MISSES-COMMITS',
    edits: [
      {
        find: 'export function applyCommitted(state: RaftState, ctx: RaftContext): void {',
        replace: `export async function applyCommitted(state: RaftState, ctx: RaftContext): Promise<void> {
  if (state.own['isBusy']) return;
  state.own['isBusy'] = true;
  const { commitIndex } = state;`,
      },
      { find: loop, replace: 'while (state.lastApplied < commitIndex) {' },
      { find: run, replace: 'await ctx.execute(state.machine, { index, command: entry.command })' },
      {
        find: 'ctx.apply(index, entry, result); }',
        replace: `ctx.apply(index, entry, result);
  }
  state.own['isBusy'] = false;`,
      },
    ],
  },
  {
    mistake: 'L4-READS-AHEAD',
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
    mistake: 'L4-SHALLOW-COPY',
    edits: [
      {
        find: copy,
        replace:
          "((value: Plain) => (Array.isArray(value) ? [...value] : value && typeof value === 'object' ? { ...value } : value) as Plain)(values.get(command.key))",
      },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (result.ok) store.lastApplied = index;
  return result;`,
      },
    ],
    checkpointEdits: [
      { find: '{ command }:', replace: '{ index, command }:' },
      {
        find: 'const store = machine as unknown as Store;',
        replace: `const store = machine as unknown as Store & { lastApplied?: Index };
  if (index !== (store.lastApplied ?? 0) + 1) throw new RangeError(\`entry \${index} is out of order\`);`,
      },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (result.ok) store.lastApplied = index;
  return result;`,
      },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      {
        find: '  store.lastApplied = index;\n  return runCommand(',
        replace:
          "  if (command.op !== 'noop' && !('key' in command)) return { ok: false, error: 'no key' };\n  store.lastApplied = index;\n  return runCommand(",
      },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    design: 'copy-on-write',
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
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (result.ok) store.lastApplied = index;
  return result;`,
      },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (command.op !== 'noop') store.lastApplied = index;
  return result;`,
      },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (command.op !== 'noop' && command.op !== 'get') store.lastApplied = index;
  return result;`,
      },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (result.ok || command.op !== 'cas') store.lastApplied = index;
  return result;`,
      },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      {
        find: 'return runCommand(store.values, command);',
        replace: `const result = runCommand(store.values, command);
  if (result.ok || command.op === 'cas') store.lastApplied = index;
  return result;`,
      },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-NOT-RAISED',
    edits: [
      { find: count, replace: '' },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-INDEX-START',
    edits: [{ find: ', lastApplied: 0', replace: ', lastApplied: 1' }],
    checkpointEdits: [
      { find: '{ command }:', replace: '{ index, command }:' },
      {
        find: 'const store = machine as unknown as Store;',
        replace: `const store = machine as unknown as Store & { lastApplied?: Index };
  if (index !== (store.lastApplied ?? 1) + 1) throw new RangeError(\`entry \${index} is out of order\`);
  store.lastApplied = index;`,
      },
    ],
  },
  {
    mistake: 'L4-INDEX-START',
    edits: [
      { find: ', lastApplied: 0', replace: ', lastApplied: 1' },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-CHANGES-FIRST',
    edits: [{ find: 'store.lastApplied + 1;', replace: '++store.lastApplied;' }],
  },
  {
    mistake: 'L4-CHANGES-FIRST',
    edits: [
      {
        find: 'const expectedIndex = store.lastApplied + 1;',
        replace: `const expectedIndex = store.lastApplied + 1;
  store.lastApplied = index;`,
      },
    ],
  },
  {
    mistake: 'L4-CHANGES-FIRST',
    edits: [
      {
        find: 'const expectedIndex = store.lastApplied + 1;',
        replace: `const expectedIndex = store.lastApplied + 1;
  if (index !== expectedIndex) runCommand(store.values, command);`,
      },
    ],
  },
  {
    mistake: 'L4-CHANGES-FIRST',
    edits: [
      { find: 'store.lastApplied + 1;', replace: '++store.lastApplied;' },
      { find: 'new RangeError(', replace: 'new Error(' },
    ],
  },
  {
    mistake: 'L4-ALLOWS-GAP',
    edits: [{ find: isOutOfOrder, replace: 'index < expectedIndex' }],
  },
  {
    mistake: 'L4-ALLOWS-REPEAT',
    edits: [{ find: isOutOfOrder, replace: 'index > expectedIndex' }],
  },
  {
    mistake: 'L4-ALLOWS-REPEAT',
    edits: [{ find: isOutOfOrder, replace: 'index > expectedIndex || index < store.lastApplied' }],
  },
  {
    mistake: 'L4-ALLOWS-FIRST',
    edits: [{ find: isOutOfOrder, replace: 'store.lastApplied && index !== expectedIndex' }],
  },
  {
    mistake: 'L4-RETURNS-ERROR',
    edits: [
      {
        find: 'throw new RangeError(`expected entry ${expectedIndex}, but got entry ${index}`);',
        replace: "return { ok: false, error: 'out of order' };",
      },
    ],
  },
  {
    mistake: 'L4-BUSY-FLAG',
    edits: [
      {
        find: loop,
        replace: `if (state.own['isBusy']) return;
  state.own['isBusy'] = true;
  while (state.lastApplied < state.commitIndex) {`,
      },
    ],
    checkpointEdits: [
      {
        find: loopInStep2,
        replace: `if (state.own['isBusy']) return;
  state.own['isBusy'] = true;
  while (state.lastApplied < ctx.log.lastIndex(state)) {`,
      },
    ],
  },
  {
    mistake: 'L4-BUSY-FLAG',
    edits: [
      {
        find: loop,
        replace: `if (state.own['isBusy']) return;
  state.own['isBusy'] = true;
  if (state.lastApplied >= state.commitIndex) return;
  while (state.lastApplied < state.commitIndex) {`,
      },
      {
        find: 'ctx.apply(index, entry, result); }',
        replace: `ctx.apply(index, entry, result);
  }
  state.own['isBusy'] = false;`,
      },
    ],
  },
  {
    mistake: 'L4-KEY-ORDER',
    edits: [
      { find: 'return canonicalString(Object.fromEntries(values));', replace: 'return canonicalString([...values]);' },
    ],
  },
  {
    mistake: 'L4-KEY-ORDER',
    edits: [
      {
        find: 'return canonicalString(Object.fromEntries(values));',
        replace: 'return canonicalString([...values].sort(([a], [b]) => a.localeCompare(b)));',
      },
    ],
  },
  {
    mistake: 'L4-KEY-ORDER',
    design: 'copy-on-write',
    edits: [
      {
        find: `  const position = rows.findIndex(([other]) => other > key);
  return rows.toSpliced(position < 0 ? rows.length : position, 0, [key, frozenCopy(value)]);`,
        replace: '  return [...rows, [key, frozenCopy(value)]];',
      },
    ],
  },
  {
    mistake: 'L4-KEY-ORDER',
    design: 'bare-object',
    edits: [{ find: 'return fields.sort(([a], [b]) => (a < b ? -1 : 1));', replace: 'return fields;' }],
  },
  {
    mistake: 'L4-KEY-ORDER',
    design: 'single-drain',
    edits: [
      {
        find: 'const keys = [...table.keys()].sort();',
        replace: 'const keys = [...table.keys()].sort(new Intl.Collator().compare);',
      },
    ],
  },
  {
    mistake: 'L4-KEY-ORDER',
    edits: [{ find: digest, replace: 'return JSON.stringify([...values]);' }],
  },
  {
    mistake: 'L4-KEY-ORDER',
    edits: [{ find: digest, replace: 'return JSON.stringify(Object.fromEntries(values));' }],
  },
];
