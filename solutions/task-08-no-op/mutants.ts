import type { Mutants } from '#mistake';

const guard = '  if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;\n';
const append = "  ctx.log.append(state, { term: state.currentTerm, command: { op: 'noop' } });\n";
const persist = '  void ctx.persist();\n';
const read = "return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;";

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  { mistake: 'L8-NONE', edits: [{ find: `${append}${persist}`, replace: '' }] },
  {
    mistake: 'L8-NONE',
    design: 'after-applying',
    edits: [{ find: '  state.log.push(entry);\n', replace: '  state.own.first = entry;\n' }],
  },
  {
    mistake: 'L8-WRONG-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command',
        replace: '{ term: ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0, command',
      },
    ],
  },
  {
    mistake: 'L8-WRONG-TERM',
    edits: [{ find: '{ term: state.currentTerm, command', replace: '{ term: state.currentTerm - 1, command' }],
  },
  {
    mistake: 'L8-WRONG-TERM',
    edits: [{ find: '{ term: state.currentTerm, command', replace: '{ term: state.currentTerm + 1, command' }],
  },
  {
    mistake: 'L8-WRONG-TERM',
    design: 'after-applying',
    edits: [
      {
        find: '{ term: state.currentTerm, command',
        replace: '{ term: state.log.at(-1)?.term ?? state.currentTerm, command',
      },
    ],
  },
  {
    mistake: 'L8-WRONG-TERM',
    design: 'zero-delay',
    edits: [
      {
        find: 'ctx.log.append(state, { term, command',
        replace: 'const before = term - 1;\n  ctx.log.append(state, { term: before, command',
      },
    ],
  },
  {
    mistake: 'L8-WRONG-TERM',
    design: 'own-record',
    edits: [
      {
        find: 'ctx.log.append(state, { term, command });',
        replace: 'ctx.log.append(state, { term: ctx.log.termAt(state, index - 1) ?? term, command });',
      },
    ],
  },
  {
    mistake: 'L8-WRONG-TERM',
    edits: [
      { find: '{ term: state.currentTerm, command', replace: '{ term: (state.log.at(-1)?.term ?? 0) + 1, command' },
    ],
  },
  { mistake: 'L8-REPEATED', edits: [{ find: guard, replace: '' }] },
  { mistake: 'L8-REPEATED', edits: [{ find: guard, replace: "  if (state.role !== 'leader') return;\n" }] },
  {
    mistake: 'L8-REPEATED',
    design: 'zero-delay',
    edits: [
      { find: '  if (ctx.log.entriesFrom(state, 1).some((entry) => entry.term === term)) return;\n', replace: '' },
    ],
  },
  {
    mistake: 'L8-LEAKS',
    edits: [{ find: "command: { op: 'noop' }", replace: "command: { op: 'put', key: 'leader', value: ctx.id }" }],
  },
  {
    mistake: 'L8-LEAKS',
    edits: [{ find: "command: { op: 'noop' }", replace: "command: { op: 'new-leader' } as never" }],
  },
  {
    mistake: 'L8-LEAKS',
    edits: [
      { find: "command: { op: 'noop' }", replace: "command: { op: 'noop', clientId: ctx.id, seq: state.currentTerm }" },
    ],
  },
  {
    mistake: 'L8-LEAKS',
    design: 'own-record',
    edits: [{ find: "{ op: 'noop', by: ctx.id,", replace: "{ op: 'config', by: ctx.id," }],
  },
  {
    mistake: 'L8-LEAKS',
    design: 'zero-delay',
    edits: [{ find: "{ op: 'noop' }", replace: "{ op: 'put', key: '', value: null }" }],
  },
  {
    mistake: 'L8-LEAKS',
    design: 'after-applying',
    edits: [{ find: "{ op: 'noop' }", replace: "{ op: 'noop', clientId: 'leader', seq: state.currentTerm }" }],
  },
  { mistake: 'L8-LEAKS', edits: [{ find: "command: { op: 'noop' }", replace: "command: 'noop' as never" }] },
  { mistake: 'L8-LEAKS', edits: [{ find: "{ op: 'noop' }", replace: "{ op: 'no-op' } as never" }] },
  { mistake: 'L8-LEAKS', edits: [{ find: "{ op: 'noop' }", replace: "{ op: 'noop', clientId: ctx.id, seq: 0 }" }] },
  { mistake: 'L8-LEAKS', edits: [{ find: "{ op: 'noop' }", replace: "{ op: 'noop', clientId: '', seq: 0 }" }] },
  { mistake: 'L8-READ-EARLY', edits: [{ find: read, replace: "return state.role === 'leader';" }] },
  {
    mistake: 'L8-READ-EARLY',
    edits: [{ find: read, replace: "return state.role === 'leader' && state.commitIndex > 0;" }],
  },
  {
    mistake: 'L8-READ-EARLY',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm;',
        replace: 'ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm;',
      },
    ],
  },
  {
    mistake: 'L8-READ-EARLY',
    edits: [{ find: read, replace: "return state.role === 'leader' && state.lastApplied === state.commitIndex;" }],
  },
  {
    mistake: 'L8-READ-EARLY',
    edits: [{ find: 'state.commitIndex) === state.currentTerm;', replace: 'state.commitIndex) !== undefined;' }],
  },
  {
    mistake: 'L8-READ-EARLY',
    design: 'own-record',
    edits: [{ find: '  return state.commitIndex >= record.index;', replace: '  return true;' }],
  },
  {
    mistake: 'L8-READ-EARLY',
    design: 'zero-delay',
    edits: [
      {
        find: 'const committed = log.slice(0, commitIndex);',
        replace: 'const committed = log.slice(commitIndex - 1);',
      },
    ],
  },
  {
    mistake: 'L8-READ-EARLY',
    design: 'after-applying',
    edits: [{ find: 'first < state.lastApplied;', replace: 'first < state.log.length;' }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    checkpointEdits: [{ find: "state.role === 'leader'", replace: 'state.leaderId !== null' }],
    edits: [{ find: "state.role === 'leader' && ctx", replace: 'ctx' }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    edits: [{ find: "state.role === 'leader' &&", replace: "state.role !== 'candidate' &&" }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    design: 'zero-delay',
    edits: [{ find: "role === 'leader' && committed", replace: 'committed' }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    design: 'after-applying',
    edits: [{ find: "  if (state.role !== 'leader') return false;\n", replace: '' }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    edits: [
      {
        find: "return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;",
        replace: "return state.role !== 'follower';",
      },
    ],
    checkpointEdits: [{ find: "state.role === 'leader'", replace: "state.role !== 'follower'" }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    edits: [
      {
        find: "return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;",
        replace: "return state.role !== 'candidate';",
      },
    ],
    checkpointEdits: [{ find: "state.role === 'leader'", replace: "state.role !== 'candidate'" }],
  },
  {
    mistake: 'L8-FOLLOWER-READ',
    edits: [{ find: "state.role === 'leader' &&", replace: "state.role === 'leader' ||" }],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    edits: [{ find: append, replace: `  state.commitIndex = ctx.log.lastIndex(state);\n${append}` }],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    edits: [{ find: append, replace: `${append}  state.commitIndex = ctx.log.lastIndex(state);\n` }],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    puzzle: {
      name: 'instant-commit',
      wrong: 'A new leader immediately commits all entries from earlier terms in its log.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: "Leave commitIndex alone: the earlier entries commit when the new leader's no-op does.",
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
      ],
    },
    edits: [
      {
        find: persist,
        replace: `${persist}  state.commitIndex = Math.max(state.commitIndex, ctx.log.lastIndex(state) - 1);\n`,
      },
    ],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    design: 'own-record',
    edits: [
      {
        find: '  void ctx.persist();\n',
        replace: '  void ctx.persist();\n  Object.assign(state, { commitIndex: index });\n',
      },
    ],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    design: 'zero-delay',
    edits: [
      {
        find: '  await ctx.persist();\n',
        replace: '  await ctx.persist();\n  state.commitIndex = state.log.length;\n',
      },
    ],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    design: 'after-applying',
    edits: [
      {
        find: '  await ctx.persist();\n',
        replace: '  const winner = state;\n  winner.commitIndex = winner.log.length - 1;\n  await ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    edits: [{ find: 'void ctx.persist();', replace: 'void ctx.persist();\n  state.commitIndex++;' }],
  },
  {
    mistake: 'L8-ADOPT-COMMIT',
    edits: [
      {
        find: 'void ctx.persist();',
        replace: 'void ctx.persist();\n  state.commitIndex = state.lastApplied = ctx.log.lastIndex(state);',
      },
    ],
  },

  {
    mistake: 'L8-SKIP-COMMITTED',
    edits: [{ find: guard, replace: `${guard}  if (state.commitIndex === ctx.log.lastIndex(state)) return;\n` }],
  },
  {
    mistake: 'L8-SKIP-COMMITTED',
    design: 'zero-delay',
    edits: [
      {
        find: '  await ctx.after(0);\n',
        replace: '  await ctx.after(0);\n  if (ctx.log.lastIndex(state) <= state.commitIndex) return;\n',
      },
    ],
  },
  {
    mistake: 'L8-SKIP-COMMITTED',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: 'if (state.commitIndex >= ctx.log.lastIndex(state)) return;\n  ctx.log.append(state,',
      },
    ],
  },
  {
    mistake: 'L8-SKIP-COMMITTED',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace:
          'if (state.commitIndex > 0 && state.commitIndex === state.log.length) return;\n  ctx.log.append(state,',
      },
    ],
  },

  {
    mistake: 'L8-SKIP-EMPTY',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: 'if (ctx.log.lastIndex(state) === 0) return;\n  ctx.log.append(state,',
      },
    ],
  },

  {
    mistake: 'L8-EMPTY-THROWS',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: 'if (state.log.at(-1)!.term === state.currentTerm) return;\n  ctx.log.append(state,',
      },
    ],
  },

  {
    mistake: 'L8-OLD-NOOP',
    edits: [
      {
        find: guard,
        replace: `  const last = ctx.log.entriesFrom(state, ctx.log.lastIndex(state))[0];
  if (last?.term === state.currentTerm || last?.command.op === 'noop') return;
`,
      },
    ],
  },
  {
    mistake: 'L8-OLD-NOOP',
    edits: [
      { find: 'ctx.log.append(', replace: "if (state.log.at(-1)?.command.op === 'noop') return; ctx.log.append(" },
    ],
  },
  {
    mistake: 'L8-OLD-NOOP',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: "if (state.log.some(({ command }) => command.op === 'noop')) return;\n  ctx.log.append(state,",
      },
    ],
  },

  {
    mistake: 'L8-ONCE-ONLY',
    design: 'own-record',
    edits: [
      { find: 'if (recordOf(state)?.term === term) return;', replace: 'if (recordOf(state) !== undefined) return;' },
    ],
  },
  {
    mistake: 'L8-ONCE-ONLY',
    edits: [
      {
        find: 'export function onElected(state: RaftState, ctx: RaftContext): void {',
        replace:
          "export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {\n  if (state.own['isWaiting']) return;\n  state.own['isWaiting'] = true;\n  await ctx.after(0);\n  if (state.role !== 'leader') return;\n  state.own['isWaiting'] = false;",
      },
    ],
  },
  {
    mistake: 'L8-ONCE-ONLY',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: "if (state.own['hasNoOp']) return;\n  state.own['hasNoOp'] = true;\n  ctx.log.append(state,",
      },
    ],
  },

  {
    mistake: 'L8-NO-PERSIST',
    edits: [{ find: 'void ctx.persist();', replace: '' }],
  },

  {
    mistake: 'L8-PERSIST-FIRST',
    edits: [
      { find: 'void ctx.persist();', replace: '' },
      { find: 'ctx.log.append(state,', replace: 'void ctx.persist();\n  ctx.log.append(state,' },
    ],
  },

  {
    mistake: 'L8-ENTRY-SHAPE',
    edits: [{ find: "{ term: state.currentTerm, command: { op: 'noop' } }", replace: "{ op: 'noop' } as never" }],
  },
  {
    mistake: 'L8-ENTRY-SHAPE',
    edits: [
      {
        find: "{ term: state.currentTerm, command: { op: 'noop' } }",
        replace: "{ term: state.currentTerm, op: 'noop' } as never",
      },
    ],
  },
  {
    mistake: 'L8-ENTRY-SHAPE',
    edits: [
      { find: "{ term: state.currentTerm, command: { op: 'noop' } }", replace: "{ command: { op: 'noop' } } as never" },
    ],
  },

  {
    mistake: 'L8-APPEND-AS-FOLLOWER',
    design: 'zero-delay',
    edits: [{ find: "  if (state.role !== 'leader' || state.currentTerm !== term) return;\n", replace: '' }],
  },
  {
    mistake: 'L8-APPEND-AS-FOLLOWER',
    edits: [
      {
        find: 'export function onElected(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      { find: 'ctx.log.append(state,', replace: 'await ctx.after(0);\n  ctx.log.append(state,' },
    ],
  },
  {
    mistake: 'L8-APPEND-AS-FOLLOWER',
    edits: [
      {
        find: 'export function onElected(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: 'ctx.log.append(state,',
        replace: 'const term = state.currentTerm;\n  await ctx.after(0);\n  ctx.log.append(state,',
      },
      { find: '{ term: state.currentTerm, command', replace: '{ term, command' },
    ],
  },

  {
    mistake: 'L8-ADVANCE-APPLIED',
    edits: [
      { find: 'void ctx.persist();', replace: 'void ctx.persist();\n  state.lastApplied = ctx.log.lastIndex(state);' },
    ],
  },

  {
    mistake: 'L8-DROPS-TAIL',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: 'state.log = state.log.slice(0, state.commitIndex);\n  ctx.log.append(state,',
      },
    ],
  },

  {
    mistake: 'L8-ONLY-IF-LAST',
    design: 'own-record',
    edits: [
      {
        find: 'if (recordOf(state)?.term === term) return;',
        replace: 'if (recordOf(state)?.term === term && recordOf(state)?.index === ctx.log.lastIndex(state)) return;',
      },
    ],
  },
  {
    mistake: 'L8-ONLY-IF-LAST',
    design: 'after-applying',
    edits: [
      {
        find: '  if (firstOfTerm(state) !== undefined) return;\n',
        replace:
          "  const last = state.log.at(-1);\n  if (last?.command.op === 'noop' && last.term === state.currentTerm) return;\n",
      },
    ],
  },
  {
    mistake: 'L8-ONLY-IF-LAST',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;',
        replace:
          "const last = state.log.at(-1);\n  if (last?.term === state.currentTerm && last.command.op === 'noop') return;",
      },
    ],
  },

  {
    mistake: 'L8-ONLY-IF-COMMITTED',
    edits: [
      { find: guard, replace: '  if (ctx.log.termAt(state, state.commitIndex) === state.currentTerm) return;\n' },
    ],
  },

  {
    mistake: 'L8-ONLY-IF-UNCOMMITTED',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;',
        replace:
          'if (ctx.log.entriesFrom(state, state.commitIndex + 1).some(({ term }) => term === state.currentTerm)) return;',
      },
    ],
  },

  {
    mistake: 'L8-MISSES-LAST',
    edits: [{ find: 'ctx.log.lastIndex(state))', replace: 'ctx.log.lastIndex(state) - 1)' }],
  },

  {
    mistake: 'L8-RECORDED-LATE',
    edits: [
      {
        find: 'export function onElected(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function onElected(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: 'if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;',
        replace: "const term = state.currentTerm;\n  if (state.own['noOpTerm'] === term) return;",
      },
      { find: 'void ctx.persist();', replace: "await ctx.persist();\n  state.own['noOpTerm'] = term;" },
    ],
  },

  {
    mistake: 'L8-PENDING-BLOCKS',
    edits: [
      { find: read, replace: "return state.role === 'leader' && state.commitIndex === ctx.log.lastIndex(state);" },
    ],
  },
  {
    mistake: 'L8-PENDING-BLOCKS',
    edits: [
      {
        find: "return state.role === 'leader'",
        replace: "return state.commitIndex === ctx.log.lastIndex(state) && state.role === 'leader'",
      },
    ],
  },

  {
    mistake: 'L8-NOT-BOOLEAN',
    edits: [
      {
        find: "return state.role === 'leader'",
        replace: "if (state.role !== 'leader') return undefined as never;\n  return state.role === 'leader'",
      },
    ],
  },
  {
    mistake: 'L8-NOT-BOOLEAN',
    edits: [
      { find: 'export function canServeRead', replace: 'export async function canServeRead' },
      { find: '): boolean {', replace: '): Promise<boolean> {' },
    ],
  },

  {
    mistake: 'L8-LEADER-REFUSES',
    edits: [{ find: "state.role === 'leader'", replace: "(state.role as string) === 'Leader'" }],
  },
  {
    mistake: 'L8-LEADER-REFUSES',
    edits: [{ find: 'termAt(state, state.commitIndex)', replace: 'termAt(state, state.commitIndex - 1)' }],
  },

  {
    mistake: 'L8-READ-NEXT-ENTRY',
    edits: [{ find: 'ctx.log.termAt(state, state.commitIndex)', replace: 'state.log[state.commitIndex]?.term' }],
    checkpointEdits: [
      {
        find: "state.role === 'leader'",
        replace: "state.role === 'leader' && state.log[state.commitIndex]?.term === state.currentTerm",
      },
    ],
  },

  {
    mistake: 'L8-READY-OUTLIVES',
    design: 'zero-delay',
    edits: [
      {
        find: '  ctx.log.append(state, { term,',
        replace: "  state.own['noop'] = ctx.log.lastIndex(state) + 1;\n  ctx.log.append(state, { term,",
      },
      { find: 'currentTerm }: RaftState', replace: 'currentTerm, own }: RaftState' },
      {
        find: 'committed.some(({ term }) => term === currentTerm)',
        replace:
          "(committed.some(({ term }) => term === currentTerm) || commitIndex >= Number(own['noop'] ?? Infinity))",
      },
    ],
  },
  {
    mistake: 'L8-READY-OUTLIVES',
    edits: [
      {
        find: "return state.role === 'leader' && ctx.log.termAt(state, state.commitIndex) === state.currentTerm;",
        replace:
          "if (ctx.log.termAt(state, state.commitIndex) === state.currentTerm) state.own['isReady'] = true;\n  return state.role === 'leader' && state.own['isReady'] === true;",
      },
    ],
  },

  {
    mistake: 'L8-READ-OLD-NOOP',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: "state.log.slice(0, state.commitIndex).some(({ command }) => command.op === 'noop')",
      },
    ],
  },
  {
    mistake: 'L8-READ-OLD-NOOP',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: "state.log[state.commitIndex - 1]?.command.op === 'noop'",
      },
    ],
  },

  {
    mistake: 'L8-READ-ONE-EARLY',
    edits: [
      {
        find: 'ctx.log.append(state,',
        replace: "state.own['noOpIndex'] = ctx.log.lastIndex(state);\n  ctx.log.append(state,",
      },
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: "state.commitIndex >= Number(state.own['noOpIndex'])",
      },
    ],
  },
  {
    mistake: 'L8-READ-ONE-EARLY',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace:
          '(ctx.log.termAt(state, state.commitIndex) === state.currentTerm || state.commitIndex >= ctx.log.lastIndex(state) - 1)',
      },
    ],
  },

  {
    mistake: 'L8-READ-EMPTY',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex)',
        replace: 'ctx.log.termAt(state, Math.max(1, state.commitIndex))',
      },
    ],
  },
  {
    mistake: 'L8-READ-EMPTY',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: '(state.commitIndex === 0 || ctx.log.termAt(state, state.commitIndex) === state.currentTerm)',
      },
    ],
  },

  {
    mistake: 'L8-READ-ALONE',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: '(ctx.peers.length === 0 || ctx.log.termAt(state, state.commitIndex) === state.currentTerm)',
      },
    ],
  },

  {
    mistake: 'L8-READ-AT-NOOP-ONLY',
    edits: [
      {
        find: "state.role === 'leader' &&",
        replace: "state.role === 'leader' && state.log[state.commitIndex - 1]?.command.op === 'noop' &&",
      },
    ],
  },

  {
    mistake: 'L8-VOTE-BLOCKS-READS',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;',
        replace:
          "state.own['noOpIndex'] = ctx.log.lastIndex(state) + 1;\n  if (ctx.log.termAt(state, ctx.log.lastIndex(state)) === state.currentTerm) return;",
      },
      {
        find: 'ctx.log.termAt(state, state.commitIndex) === state.currentTerm',
        replace: "state.commitIndex >= Number(state.own['noOpIndex'])",
      },
    ],
  },

  {
    mistake: 'L8-READ-THROWS',
    edits: [{ find: 'ctx.log.termAt(state, state.commitIndex)', replace: 'state.log[state.commitIndex - 1]!.term' }],
  },
  {
    mistake: 'G-TOCTOU',
    step: 2,
    design: 'zero-delay',
    edits: [
      {
        find: "  await ctx.after(0);\n  if (state.role !== 'leader' || state.currentTerm !== term) return;\n",
        replace: '  await ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'G-TOCTOU',
    step: 2,
    design: 'after-applying',
    second: true,
    edits: [{ find: '  state.log.push(entry);\n', replace: '  await ctx.persist();\n  state.log.push(entry);\n' }],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      {
        find: "import type { RaftContext, RaftState } from '#harness';\n",
        replace: "import type { RaftContext, RaftState } from '#harness';\n\nlet wonTerm = 0;\n",
      },
      { find: guard, replace: '  if (wonTerm === state.currentTerm) return;\n  wonTerm = state.currentTerm;\n' },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    design: 'own-record',
    second: true,
    edits: [
      {
        find: 'export function onElected(',
        replace: 'const records = new Map<string, NoOpRecord>();\n\nexport function onElected(',
      },
      {
        find: '  const { currentTerm: term } = state;\n',
        replace:
          "  const { currentTerm: term } = state;\n  const known = records.get(ctx.id);\n  if (known) state.own['noop'] = known;\n",
      },
      { find: '  const command = {', replace: '  records.set(ctx.id, { term, index });\n  const command = {' },
    ],
  },
  {
    about: 'records the no-op after the write, under a term that may have changed',
    step: 2,
    design: 'own-record',
    edits: [
      {
        find: '  void ctx.persist();',
        replace: "  void ctx.persist().then(() => (state.own['noop'] = { term: state.currentTerm, index }));",
      },
    ],
  },
  {
    about: 'serves no reads while its log has more than 1,024 entries',
    firstSuite: 'cluster',
    edits: [
      {
        find: "return state.role === 'leader'",
        replace: "return state.log.length <= 1024 && state.role === 'leader'",
      },
    ],
  },
];
