import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L9-NEVER',
    edits: [
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.lastApplied >= 0 || ctx.id === '') return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    edits: [
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0) < snapshotThreshold) return;
  state.snapshot = takeSnapshot(state, ctx);
  void ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    edits: [
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.snapshot !== null || state.lastApplied < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    design: 'trailing-entries',
    edits: [
      {
        find: `  discardThrough(state, state.lastApplied - TRAILING_ENTRIES);
`,
        replace: '',
      },
      {
        find: 'state.lastApplied - state.lastDiscardedIndex < SNAPSHOT_THRESHOLD',
        replace: 'state.lastApplied - (state.snapshot?.lastIncludedIndex ?? 0) < SNAPSHOT_THRESHOLD',
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    design: 'serialised-text',
    edits: [
      {
        find: '  if (state.lastApplied < state.lastDiscardedIndex + thresholdOf(ctx.id)) return;',
        replace: `  if (state.role !== 'leader' || state.lastApplied < state.lastDiscardedIndex + thresholdOf(ctx.id)) return;`,
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    design: 'two-writes',
    edits: [
      {
        find: `  discardCovered(state, ctx);
  state.own['isWritingSnapshot'] = false;
  await`,
        replace: `  discardCovered(state, ctx);
  await`,
      },
    ],
  },
  {
    mistake: 'L9-NEVER',
    edits: [
      {
        find: 'state.lastApplied - state.lastDiscardedIndex < snapshotThreshold',
        replace: "state.role !== 'leader' || state.lastApplied - state.lastDiscardedIndex < snapshotThreshold",
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: '    return state.lastDiscardedIndex + state.log.length;',
        replace: '    return state.log.length;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: '    return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace: '    return state.log[index - 1]?.term;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: '[] : state.log.slice(index - state.lastDiscardedIndex - 1);',
        replace: '[] : state.log.slice(index - 1);',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));',
        replace: 'state.log.slice(0, Math.max(0, index - 1));',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    design: 'serialised-text',
    edits: [
      {
        find: '    const position = index - state.lastDiscardedIndex - 1;',
        replace: '    const position = index - 1;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    design: 'chunks',
    edits: [
      {
        find: 'truncateFrom: (state, index) => void state.log.splice(index - state.lastDiscardedIndex - 1),',
        replace: 'truncateFrom: (state, index) => void state.log.splice(index - 1),',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'return state.lastDiscardedIndex + state.log.length;',
        replace: 'return state.lastDiscardedIndex + state.log.length - 1;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'return state.lastDiscardedIndex + state.log.length;',
        replace: 'return state.log.length === 0 ? 0 : state.lastDiscardedIndex + state.log.length;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace: 'return state.log[index - state.lastDiscardedIndex]?.term;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1)',
        replace: 'index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex)',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    edits: [
      {
        find: 'state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));',
        replace: 'state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex));',
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    edits: [
      {
        find: `  if (lastIncludedIndex > state.commitIndex) {
`,
        replace: `  if (lastIncludedIndex > 0) {
`,
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    edits: [
      {
        find: `  if (lastIncludedIndex > state.commitIndex) {
`,
        replace: `  if (lastIncludedIndex > (state.snapshot?.lastIncludedIndex ?? 0)) {
`,
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    edits: [
      {
        find: `  if (lastIncludedIndex > state.commitIndex) {
`,
        replace: `  if (lastIncludedIndex > 0) {
`,
      },
      {
        find: 'Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);',
        replace: 'state.snapshot.lastIncludedIndex;',
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    design: 'serialised-text',
    edits: [
      {
        find: '  if (lastIncludedIndex > state.lastApplied) {',
        replace: '  if (term >= 0) {',
      },
      {
        find: 'const { lastIncludedIndex, lastIncludedTerm, data } = message;',
        replace: 'const { term, lastIncludedIndex, lastIncludedTerm, data } = message;',
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    design: 'chunks',
    edits: [
      {
        find: '  if (lastIncludedIndex <= state.commitIndex) return',
        replace: '  if (lastIncludedIndex < state.lastDiscardedIndex) return',
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    design: 'two-writes',
    edits: [
      {
        find: '  const isNew = lastIncludedIndex > state.commitIndex && lastIncludedIndex > (state.snapshot?.lastIncludedIndex ?? 0);',
        replace: '  const isNew = lastIncludedIndex !== state.snapshot?.lastIncludedIndex;',
      },
    ],
  },
  {
    mistake: 'L9-ROLLBACK',
    edits: [
      { find: 'lastIncludedIndex > state.commitIndex', replace: 'lastIncludedIndex >= state.lastDiscardedIndex' },
    ],
  },
  {
    mistake: 'L9-DROP-SUFFIX',
    edits: [
      {
        find: `    if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
`,
        replace: `    state.log = [];
`,
      },
    ],
  },
  {
    mistake: 'L9-DROP-SUFFIX',
    edits: [
      {
        find: `    if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
`,
        replace: `    if (ctx.log.lastIndex(state) !== lastIncludedIndex || lastIncludedTerm === 0) state.log = [];
`,
      },
    ],
  },
  {
    mistake: 'L9-DROP-SUFFIX',
    design: 'chunks',
    edits: [
      {
        find: `  if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];
`,
        replace: `  state.log.length = 0;
`,
      },
    ],
  },
  {
    mistake: 'L9-DROP-SUFFIX',
    design: 'trailing-entries',
    edits: [
      {
        find: '  if (log.termAt(state, lastIncludedIndex) === lastIncludedTerm) {',
        replace: '  if (lastIncludedIndex <= state.commitIndex) {',
      },
    ],
  },
  {
    mistake: 'L9-DROP-SUFFIX',
    design: 'two-writes',
    edits: [
      {
        find: `    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
`,
        replace: `    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };
    Object.assign(state, { log: [], lastDiscardedIndex: lastIncludedIndex });
`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    edits: [
      {
        find: `    lastIncludedIndex: state.lastApplied,
    lastIncludedTerm: ctx.log.termAt(state, state.lastApplied) ?? 0,`,
        replace: `    lastIncludedIndex: state.commitIndex,
    lastIncludedTerm: ctx.log.termAt(state, state.commitIndex) ?? 0,`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    step: 3,
    edits: [
      {
        find: 'export function compact(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function compact(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.own['busy'] === true || state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  state.own['busy'] = true;
  const { data } = takeSnapshot(state, ctx);
  await ctx.persist();
  state.own['busy'] = false;
  saveSnapshot(state, { ...takeSnapshot(state, ctx), data }, ctx);
`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    step: 3,
    edits: [
      {
        find: 'export function compact(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function compact(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.own['busy'] === true || state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  state.own['busy'] = true;
  const { lastIncludedIndex, lastIncludedTerm } = takeSnapshot(state, ctx);
  await ctx.after(2);
  state.own['busy'] = false;
  saveSnapshot(state, { ...takeSnapshot(state, ctx), lastIncludedIndex, lastIncludedTerm }, ctx);
`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    step: 3,
    design: 'two-writes',
    edits: [
      {
        find: `  state.snapshot = takeSnapshot(state, ctx);
  await ctx.persist();
  discardCovered(state, ctx);`,
        replace: `  const contents = takeSnapshot(state, ctx).data;
  await ctx.persist();
  const index = state.lastApplied;
  state.snapshot = { lastIncludedIndex: index, lastIncludedTerm: ctx.log.termAt(state, index) ?? 0, data: contents };
  discardCovered(state, ctx);`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    design: 'serialised-text',
    edits: [
      {
        find: `  const lastIncludedTerm = log.termAt(state, state.lastApplied) ?? 0;
  return { lastIncludedIndex: state.lastApplied,`,
        replace: `  const lastIncludedTerm = log.termAt(state, state.commitIndex) ?? 0;
  return { lastIncludedIndex: state.commitIndex,`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    design: 'chunks',
    edits: [
      {
        find: `  const { lastApplied, machine, sessions } = state;
  return {`,
        replace: `  const { machine, sessions, commitIndex: lastApplied } = state;
  return {`,
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    edits: [
      { find: 'lastIncludedIndex: state.lastApplied,', replace: 'lastIncludedIndex: ctx.log.lastIndex(state),' },
      {
        find: 'ctx.log.termAt(state, state.lastApplied) ?? 0',
        replace: 'ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0',
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions }) as Plain',
        replace: 'structuredClone({ machine: state.machine, sessions: {} }) as Plain',
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    edits: [
      {
        find: `  const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as SnapshotData;
  state.machine = machine;
  state.sessions = sessions;
`,
        replace: `  const { machine } = structuredClone(state.snapshot.data) as unknown as SnapshotData;
  state.machine = machine;
`,
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    design: 'serialised-text',
    edits: [
      {
        find: 'data: serialise({ machine: state.machine, sessions: state.sessions }) };',
        replace: 'data: serialise({ machine: state.machine, sessions: {} }) };',
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    design: 'chunks',
    edits: [
      {
        find: 'data: serialise({ machine, sessions }) };',
        replace: 'data: serialise({ machine }) };',
      },
      {
        find: '  const { lastApplied, machine, sessions } = state;',
        replace: '  const { lastApplied, machine } = state;',
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    design: 'two-writes',
    edits: [
      {
        find: `  state.machine = machine;
  state.sessions = sessions;
`,
        replace: `  state.machine = machine;
  if (sessions === null) return;
`,
      },
    ],
  },
  {
    mistake: 'L9-NO-SESSIONS',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions })',
        replace: 'structuredClone({ machine: state.machine })',
      },
      { find: 'state.sessions = sessions;', replace: '' },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    edits: [
      {
        find: `  state.lastApplied = state.snapshot.lastIncludedIndex;
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    edits: [
      {
        find: `  state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    edits: [
      {
        find: `  state.lastApplied = state.snapshot.lastIncludedIndex;
  state.commitIndex = Math.max(state.commitIndex, state.snapshot.lastIncludedIndex);
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    design: 'trailing-entries',
    edits: [
      {
        find: `  state.lastApplied = snapshot.lastIncludedIndex;
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    design: 'serialised-text',
    edits: [
      {
        find: '{ machine, sessions, lastApplied: index, commitIndex: Math.max(index, state.commitIndex) }',
        replace: '{ machine, sessions, commitIndex: Math.max(index, state.commitIndex) }',
      },
    ],
  },
  {
    mistake: 'L9-LASTAPPLIED',
    design: 'two-writes',
    edits: [
      {
        find: `  state.lastApplied = state.snapshot.lastIncludedIndex;
  state.commitIndex = Math.max(state.lastApplied, state.commitIndex);
`,
        replace: `  state.lastApplied = state.commitIndex;
`,
      },
    ],
  },
  {
    mistake: 'L9-TRUNC-FIRST',
    puzzle: {
      name: 'half-a-snapshot',
      wrong: 'When a server takes a snapshot, it persists the shortened log first and the snapshot second.',
      goal: 'Reach a state where a disk has neither the discarded entries nor a snapshot of them.',
      breaks: 'SNAPSHOT',
      fix: 'Persist the snapshot and the shortened log in one write.',
      level: 3,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: `  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  state.snapshot = snapshot;
  void ctx.persist();
`,
        replace: `  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  void ctx.persist();
  state.snapshot = snapshot;
  void ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L9-TRUNC-FIRST',
    edits: [
      {
        find: `  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  state.snapshot = snapshot;
  void ctx.persist();
`,
        replace: `  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  void ctx.persist();
  state.snapshot = snapshot;
`,
      },
    ],
  },
  {
    mistake: 'L9-TRUNC-FIRST',
    edits: [
      {
        find: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  saveSnapshot(state, takeSnapshot(state, ctx), ctx);
`,
        replace: `  if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;
  const snapshot = takeSnapshot(state, ctx);
  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  void ctx.persist();
  saveSnapshot(state, snapshot, ctx);
`,
      },
    ],
  },
  {
    mistake: 'L9-TRUNC-FIRST',
    design: 'trailing-entries',
    edits: [
      {
        find: `  state.snapshot = takeSnapshot(state);
  discardThrough(state, state.lastApplied - TRAILING_ENTRIES);
  void ctx.persist();`,
        replace: `  const snapshot = takeSnapshot(state);
  discardThrough(state, state.lastApplied - TRAILING_ENTRIES);
  void ctx.persist();
  state.snapshot = snapshot;
  void ctx.persist();`,
      },
    ],
  },
  {
    mistake: 'L9-TRUNC-FIRST',
    design: 'chunks',
    edits: [
      {
        find: `  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  state.snapshot = snapshot;
  void ctx.persist();`,
        replace: `  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);
  state.lastDiscardedIndex = snapshot.lastIncludedIndex;
  void ctx.persist().then(() => { state.snapshot = snapshot; return ctx.persist(); });`,
      },
    ],
  },

  {
    mistake: 'L9-TRUNCATE-ONE',
    edits: [
      {
        find: 'state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));',
        replace: 'state.log.splice(index - state.lastDiscardedIndex - 1, 1);',
      },
    ],
  },

  {
    mistake: 'L9-ENTRIES-DISCARDED',
    edits: [
      {
        find: 'index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1)',
        replace: 'state.log.slice(index - state.lastDiscardedIndex - 1)',
      },
    ],
  },
  {
    mistake: 'L9-ENTRIES-DISCARDED',
    edits: [
      {
        find: 'index <= state.lastDiscardedIndex ? [] : state.log.slice(index - state.lastDiscardedIndex - 1)',
        replace: 'state.log.slice(Math.max(0, index - state.lastDiscardedIndex - 1))',
      },
    ],
  },

  {
    mistake: 'L9-SNAPSHOT-TERM',
    edits: [
      {
        find: '    if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;',
        replace: '    if (index === 0) return 0;',
      },
    ],
  },
  {
    mistake: 'L9-SNAPSHOT-TERM',
    design: 'two-writes',
    edits: [
      {
        find: `  const { lastDiscardedIndex, snapshot } = state;
    if (index === 0) return 0;
    if (index > lastDiscardedIndex) return state.log[index - lastDiscardedIndex - 1]?.term;
    return snapshot?.lastIncludedIndex === index ? snapshot.lastIncludedTerm : undefined;`,
        replace: '  return index === 0 ? 0 : state.log[index - state.lastDiscardedIndex - 1]?.term;',
      },
    ],
  },
  {
    mistake: 'L9-SNAPSHOT-TERM',
    edits: [
      { find: 'if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;', replace: '' },
    ],
  },
  {
    mistake: 'L9-SNAPSHOT-TERM',
    edits: [
      {
        find: 'index === state.lastDiscardedIndex)',
        replace: 'index === state.lastDiscardedIndex && (index === 0 || state.log.length === 0))',
      },
    ],
  },

  {
    mistake: 'L9-DISCARDED-TERM',
    edits: [{ find: 'index === state.lastDiscardedIndex', replace: 'index <= state.lastDiscardedIndex' }],
  },
  {
    mistake: 'L9-DISCARDED-TERM',
    edits: [
      {
        find: 'return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace: 'return state.log.at(index - state.lastDiscardedIndex - 1)?.term;',
      },
    ],
  },

  {
    mistake: 'L9-MISSING-TERM',
    edits: [
      {
        find: 'return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace: 'return state.log[index - state.lastDiscardedIndex - 1]?.term ?? 0;',
      },
    ],
  },
  {
    mistake: 'L9-MISSING-TERM',
    edits: [
      {
        find: 'return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace: 'return state.log[index - state.lastDiscardedIndex - 1]!.term;',
      },
    ],
  },
  {
    mistake: 'L9-MISSING-TERM',
    edits: [
      {
        find: 'return state.log[index - state.lastDiscardedIndex - 1]?.term;',
        replace:
          'if (index < state.lastDiscardedIndex) return undefined;\n    return state.log[index - state.lastDiscardedIndex - 1]!.term;',
      },
    ],
  },

  {
    mistake: 'L9-INDEX-ZERO',
    edits: [{ find: 'state.snapshot?.lastIncludedTerm ?? 0', replace: 'state.snapshot?.lastIncludedTerm' }],
  },
  {
    mistake: 'L9-INDEX-ZERO',
    edits: [{ find: 'state.snapshot?.lastIncludedTerm ?? 0', replace: 'state.snapshot!.lastIncludedTerm' }],
  },

  {
    mistake: 'L9-LOG-NOT-STORED',
    edits: [{ find: 'state.log = [...state.log, ...entries];', replace: 'state.log.concat(entries);' }],
  },
  {
    mistake: 'L9-LOG-NOT-STORED',
    edits: [
      {
        find: 'state.log = state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));',
        replace: 'state.log.slice(0, Math.max(0, index - state.lastDiscardedIndex - 1));',
      },
    ],
  },

  {
    mistake: 'L9-APPEND-ARRAY',
    edits: [{ find: 'state.log = [...state.log, ...entries];', replace: 'state.log.push(entries as never);' }],
  },
  {
    mistake: 'L9-APPEND-ARRAY',
    edits: [{ find: 'state.log = [...state.log, ...entries];', replace: 'state.log.push(...entries.slice(0, 1));' }],
  },

  {
    mistake: 'L9-TAKE-SHARES',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions }) as Plain',
        replace: '({ machine: state.machine, sessions: state.sessions }) as Plain',
      },
    ],
  },
  {
    mistake: 'L9-TAKE-SHARES',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions })',
        replace: '{ machine: structuredClone(state.machine), sessions: state.sessions }',
      },
    ],
  },
  {
    mistake: 'L9-TAKE-SHARES',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions })',
        replace: '{ machine: { ...state.machine }, sessions: { ...state.sessions } }',
      },
    ],
  },

  {
    mistake: 'L9-RESTORE-SHARES',
    edits: [
      {
        find: 'const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as SnapshotData;',
        replace: 'const { machine, sessions } = state.snapshot.data as unknown as SnapshotData;',
      },
    ],
  },
  {
    mistake: 'L9-RESTORE-SHARES',
    design: 'two-writes',
    edits: [
      {
        find: 'state.sessions = sessions;',
        replace: 'state.sessions = (state.snapshot.data as unknown as [unknown, typeof sessions])[1];',
      },
    ],
  },
  {
    mistake: 'L9-RESTORE-SHARES',
    edits: [
      { find: 'structuredClone(state.snapshot.data)', replace: 'state.snapshot.data' },
      { find: 'state.machine = machine;', replace: 'state.machine = { ...machine };' },
      { find: 'state.sessions = sessions;', replace: 'state.sessions = { ...sessions };' },
    ],
  },

  {
    mistake: 'L9-JSON-COPY',
    design: 'serialised-text',
    edits: [{ find: '    if (item instanceof Set) return { $set: [...item] };\n', replace: '' }],
  },
  {
    mistake: 'L9-JSON-COPY',
    edits: [{ find: 'sessions: state.sessions }', replace: 'sessions: JSON.parse(JSON.stringify(state.sessions)) }' }],
  },
  {
    mistake: 'L9-JSON-COPY',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions })',
        replace: 'JSON.parse(JSON.stringify({ machine: state.machine, sessions: state.sessions }))',
      },
    ],
  },
  {
    mistake: 'L9-JSON-COPY',
    edits: [
      { find: 'structuredClone(state.snapshot.data)', replace: 'JSON.parse(JSON.stringify(state.snapshot.data))' },
    ],
  },
  {
    mistake: 'L9-JSON-COPY',
    edits: [{ find: 'machine: state.machine,', replace: 'machine: JSON.parse(JSON.stringify(state.machine)),' }],
  },

  {
    mistake: 'L9-INCLUDED-TERM',
    edits: [{ find: 'ctx.log.termAt(state, state.lastApplied) ?? 0', replace: 'state.currentTerm' }],
  },
  {
    mistake: 'L9-INCLUDED-TERM',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.lastApplied) ?? 0',
        replace: 'ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0',
      },
    ],
  },
  {
    mistake: 'L9-INCLUDED-TERM',
    edits: [
      { find: 'ctx.log.termAt(state, state.lastApplied) ?? 0', replace: 'state.log[state.lastApplied - 1]?.term ?? 0' },
    ],
  },

  {
    mistake: 'L9-RESTORE-MERGES',
    edits: [{ find: 'state.machine = machine;', replace: 'Object.assign(state.machine, machine);' }],
  },
  {
    mistake: 'L9-RESTORE-MERGES',
    edits: [
      { find: 'state.machine = machine;', replace: 'Object.assign(state.machine, machine);' },
      { find: 'state.sessions = sessions;', replace: 'Object.assign(state.sessions, sessions);' },
    ],
  },

  {
    mistake: 'L9-COMMIT-LOWERED',
    edits: [
      {
        find: 'Math.max(state.commitIndex, state.snapshot.lastIncludedIndex)',
        replace: 'state.snapshot.lastIncludedIndex',
      },
      { find: 'lastIncludedIndex > state.commitIndex', replace: 'lastIncludedIndex > state.lastApplied' },
    ],
  },

  {
    mistake: 'L9-MARK-FIRST',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-THRESHOLD',
    edits: [
      {
        find: 'state.lastApplied - state.lastDiscardedIndex < snapshotThreshold',
        replace: 'state.log.length < snapshotThreshold',
      },
    ],
  },
  {
    mistake: 'L9-THRESHOLD',
    edits: [
      {
        find: 'state.lastApplied - state.lastDiscardedIndex < snapshotThreshold',
        replace: 'state.lastApplied < snapshotThreshold',
      },
    ],
  },
  {
    mistake: 'L9-THRESHOLD',
    edits: [{ find: 'if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;', replace: '' }],
  },
  {
    mistake: 'L9-THRESHOLD',
    edits: [
      {
        find: 'if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return;',
        replace: 'if (state.lastApplied - state.lastDiscardedIndex < snapshotThreshold) return void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-CUT-POSITION',
    design: 'trailing-entries',
    edits: [
      {
        find: '  state.log = log.entriesFrom(state, index + 1);',
        replace: '  state.log = state.log.slice(index);',
      },
    ],
  },
  {
    mistake: 'L9-CUT-POSITION',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = state.log.slice(snapshot.lastIncludedIndex);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L9-CUT-POSITION',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L9-CUT-POSITION',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = state.log.slice(snapshotThreshold);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-DROPS-UNAPPLIED',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = [];\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-MARK-NOT-MOVED',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);\n  state.snapshot = snapshot;\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-SNAPSHOT-NOT-STORED',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-COMPACT-NO-PERSIST',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'const snapshot = takeSnapshot(state, ctx);\n  state.log = ctx.log.entriesFrom(state, snapshot.lastIncludedIndex + 1);\n  state.lastDiscardedIndex = snapshot.lastIncludedIndex;\n  state.snapshot = snapshot;',
      },
    ],
  },

  {
    mistake: 'L9-COMPACT-OLD-LOG',
    edits: [
      { find: 'export function compact(', replace: 'export async function compact(' },
      {
        find: 'ctx: RaftContext): void {\n  if (state.lastApplied -',
        replace:
          "ctx: RaftContext): Promise<void> {\n  if (state.own['isCompacting'] === true) return;\n  if (state.lastApplied -",
      },
      {
        find: '  saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          "  const snapshot = takeSnapshot(state, ctx);\n  const entries = state.log;\n  state.own['isCompacting'] = true;\n  await ctx.persist();\n  state.own['isCompacting'] = false;\n  state.log = entries;\n  saveSnapshot(state, snapshot, ctx);",
      },
    ],
  },

  {
    mistake: 'L9-COMPACT-PROGRESS',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'saveSnapshot(state, takeSnapshot(state, ctx), ctx);\n  for (const peer of ctx.peers) state.matchIndex[peer] = Math.max(state.matchIndex[peer] ?? 0, state.lastDiscardedIndex);',
      },
    ],
  },
  {
    mistake: 'L9-COMPACT-PROGRESS',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'saveSnapshot(state, takeSnapshot(state, ctx), ctx);\n  for (const peer of ctx.peers) state.nextIndex[peer] = Math.max(state.nextIndex[peer] ?? 1, state.lastDiscardedIndex + 1);',
      },
    ],
  },
  {
    mistake: 'L9-COMPACT-PROGRESS',
    edits: [
      {
        find: 'saveSnapshot(state, takeSnapshot(state, ctx), ctx);',
        replace:
          'saveSnapshot(state, takeSnapshot(state, ctx), ctx);\n  for (const peer of ctx.peers) {\n    state.matchIndex[peer] = Math.max(state.matchIndex[peer] ?? 0, state.lastDiscardedIndex);\n    state.nextIndex[peer] = Math.max(state.nextIndex[peer] ?? 1, state.lastDiscardedIndex + 1);\n  }',
      },
    ],
  },

  {
    mistake: 'L9-TRIM-NOTHING',
    edits: [
      {
        find: '  if (prevLogIndex >= lastDiscarded) return message;',
        replace: '  if (prevLogIndex >= 0) return message;',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-NOTHING',
    design: 'serialised-text',
    edits: [
      {
        find: `  const covered = state.lastDiscardedIndex - message.prevLogIndex;
  if (covered <= 0) return message;`,
        replace: `  const covered = 0;
  if (covered <= message.prevLogIndex) return message;`,
      },
    ],
  },
  { mistake: 'L9-TRIM-NOTHING', edits: [{ find: 'prevLogIndex: lastDiscarded,', replace: '' }] },

  {
    mistake: 'L9-TRIM-EMPTY',
    edits: [
      {
        find: 'if (prevLogIndex >= lastDiscarded) return message;',
        replace: 'if (prevLogIndex >= lastDiscarded || entries.length === 0) return message;',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-EMPTY',
    edits: [
      {
        find: 'if (prevLogIndex >= lastDiscarded) return message;',
        replace: 'if (prevLogIndex >= lastDiscarded || prevLogIndex + entries.length <= lastDiscarded) return message;',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-EMPTY',
    edits: [
      {
        find: 'if (prevLogIndex >= lastDiscarded) return message;',
        replace: 'if (prevLogIndex >= lastDiscarded || prevLogIndex + entries.length < lastDiscarded) return message;',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-EMPTY',
    edits: [
      {
        find: 'prevLogIndex: lastDiscarded,',
        replace: 'prevLogIndex: Math.min(lastDiscarded, prevLogIndex + entries.length),',
      },
    ],
  },

  {
    mistake: 'L9-TRIM-TERM',
    edits: [{ find: 'prevLogTerm: ctx.log.termAt(state, lastDiscarded) ?? 0,', replace: '' }],
  },
  {
    mistake: 'L9-TRIM-TERM',
    edits: [{ find: 'prevLogTerm: ctx.log.termAt(state, lastDiscarded) ?? 0,', replace: 'prevLogTerm: message.term,' }],
  },
  {
    mistake: 'L9-TRIM-TERM',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, lastDiscarded) ?? 0,',
        replace: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,',
      },
    ],
  },

  {
    mistake: 'L9-TRIM-COUNT',
    edits: [
      {
        find: 'entries: entries.slice(lastDiscarded - prevLogIndex) };',
        replace: 'entries: entries.slice(lastDiscarded - prevLogIndex - 1) };',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-COUNT',
    edits: [
      {
        find: 'entries.slice(lastDiscarded - prevLogIndex)',
        replace: 'entries.slice(lastDiscarded - prevLogIndex + 1)',
      },
    ],
  },
  {
    mistake: 'L9-TRIM-COUNT',
    edits: [{ find: 'entries.slice(lastDiscarded - prevLogIndex)', replace: 'entries.slice(lastDiscarded)' }],
  },
  { mistake: 'L9-TRIM-COUNT', edits: [{ find: 'entries.slice(lastDiscarded - prevLogIndex)', replace: 'entries' }] },
  { mistake: 'L9-TRIM-COUNT', edits: [{ find: 'entries.slice(lastDiscarded - prevLogIndex)', replace: '[]' }] },

  { mistake: 'L9-TRIM-ALWAYS', edits: [{ find: 'if (prevLogIndex >= lastDiscarded) return message;', replace: '' }] },

  {
    mistake: 'L9-SENDS-TOO-RARELY',
    edits: [
      {
        find: 'nextIndex > state.lastDiscardedIndex) return undefined;',
        replace: 'nextIndex >= state.lastDiscardedIndex) return undefined;',
      },
    ],
  },
  {
    mistake: 'L9-SENDS-TOO-RARELY',
    design: 'cut-later',
    edits: [
      {
        find: ' && log.termAt(state, prevLogIndex) !== undefined;\n  if (canSendEntries',
        replace: ';\n  if (canSendEntries',
      },
    ],
  },

  {
    mistake: 'L9-SENDS-TOO-OFTEN',
    edits: [{ find: 'nextIndex > state.lastDiscardedIndex', replace: 'nextIndex > state.lastDiscardedIndex + 1' }],
  },
  { mistake: 'L9-SENDS-TOO-OFTEN', edits: [{ find: ' || nextIndex > state.lastDiscardedIndex', replace: '' }] },
  {
    mistake: 'L9-SENDS-TOO-OFTEN',
    edits: [
      {
        find: 'nextIndex > state.lastDiscardedIndex',
        replace: '(state.matchIndex[peer] ?? 0) >= state.lastDiscardedIndex',
      },
    ],
  },

  {
    mistake: 'L9-MESSAGE-TERM',
    edits: [
      {
        find: "  return { type: 'InstallSnapshot', term: state.currentTerm,",
        replace:
          "  const term = Number((state.own[`term of ${state.snapshot.lastIncludedIndex}`] ??= state.currentTerm));\n  return { type: 'InstallSnapshot', term,",
      },
    ],
  },
  {
    mistake: 'L9-MESSAGE-TERM',
    edits: [
      {
        find: "type: 'InstallSnapshot',\n    term: state.currentTerm,",
        replace: "type: 'InstallSnapshot',\n    term: state.snapshot.lastIncludedTerm,",
      },
    ],
  },

  {
    mistake: 'L9-MATCH-NOT-SENT',
    edits: [{ find: '?? 0, request.lastIncludedIndex)', replace: '?? 0, state.lastDiscardedIndex)' }],
  },
  {
    mistake: 'L9-MATCH-NOT-SENT',
    edits: [
      {
        find: 'Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex)',
        replace: 'Math.max(state.matchIndex[from] ?? 0, ctx.log.lastIndex(state))',
      },
    ],
  },

  {
    mistake: 'L9-REPLY-LOWERS',
    edits: [
      {
        find: 'Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex)',
        replace: 'request.lastIncludedIndex',
      },
    ],
  },
  {
    mistake: 'L9-REPLY-LOWERS',
    edits: [
      {
        find: 'Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1)',
        replace: 'request.lastIncludedIndex + 1',
      },
    ],
  },
  {
    mistake: 'L9-REPLY-LOWERS',
    edits: [
      { find: 'export function onInstallSnapshotReply(', replace: 'export async function onInstallSnapshotReply(' },
      { find: '  ctx: RaftContext,\n): void {', replace: '  ctx: RaftContext,\n): Promise<void> {' },
      {
        find: '  state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0,',
        replace:
          '  const matchIndex = state.matchIndex[from] ?? 0;\n  await ctx.persist();\n  state.matchIndex[from] = Math.max(matchIndex,',
      },
    ],
  },
  {
    mistake: 'L9-REPLY-LOWERS',
    edits: [
      {
        find: 'Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex)',
        replace: 'request.lastIncludedIndex',
      },
      {
        find: 'Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1)',
        replace: 'request.lastIncludedIndex + 1',
      },
    ],
  },

  {
    mistake: 'L9-NEXT-INDEX',
    edits: [
      {
        find: 'state.nextIndex[from] = Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1);',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-NEXT-INDEX',
    edits: [
      {
        find: 'Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1)',
        replace: 'Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from])',
      },
    ],
  },

  {
    mistake: 'L9-MATCH-INDEX',
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex);',
        replace: '',
      },
      { find: 'state.matchIndex[from] + 1', replace: 'request.lastIncludedIndex + 1' },
    ],
  },

  {
    mistake: 'L9-OLD-REQUEST',
    edits: [
      {
        find: "state.role !== 'leader' || request.term !== state.currentTerm",
        replace: "state.role !== 'leader' || reply.term !== state.currentTerm",
      },
    ],
  },
  {
    mistake: 'L9-OLD-REQUEST',
    edits: [
      { find: "state.role !== 'leader' || request.term !== state.currentTerm", replace: "state.role !== 'leader'" },
    ],
  },

  {
    mistake: 'L9-REPLY-NOT-LEADER',
    edits: [{ find: "if (state.role !== 'leader' || request.term !== state.currentTerm) return;", replace: '' }],
  },

  {
    mistake: 'L9-REPLY-STEP-DOWN',
    edits: [
      {
        find: '    adoptTerm(state, reply.term);\n    void ctx.persist();',
        replace:
          "    state.currentTerm = reply.term;\n    state.votedFor = null;\n    void ctx.persist().then(() => { state.role = 'follower'; });",
      },
    ],
  },
  {
    mistake: 'L9-REPLY-STEP-DOWN',
    edits: [
      { find: 'adoptTerm(state, reply.term);', replace: 'state.currentTerm = reply.term;\n    state.votedFor = null;' },
    ],
  },
  {
    mistake: 'L9-REPLY-STEP-DOWN',
    edits: [{ find: 'adoptTerm(state, reply.term);', replace: "state.role = 'follower';\n    state.votedFor = null;" }],
  },
  {
    mistake: 'L9-REPLY-STEP-DOWN',
    edits: [{ find: 'adoptTerm(state, reply.term);\n    void ctx.persist();', replace: '' }],
  },

  {
    mistake: 'L9-REPLY-KEEPS-VOTE',
    edits: [
      {
        find: 'adoptTerm(state, reply.term);',
        replace: "state.currentTerm = reply.term;\n    state.role = 'follower';",
      },
    ],
  },

  {
    mistake: 'L9-REPLY-NO-PERSIST',
    edits: [{ find: 'adoptTerm(state, reply.term); void ctx.persist();', replace: 'adoptTerm(state, reply.term);' }],
  },

  {
    mistake: 'L9-EQUAL-TERM-REPLY',
    edits: [{ find: 'reply.term > state.currentTerm', replace: 'reply.term >= state.currentTerm' }],
  },

  {
    mistake: 'L9-STALE-LEADER',
    edits: [{ find: 'if (message.term < state.currentTerm) return { term: state.currentTerm };', replace: '' }],
  },

  {
    mistake: 'L9-EQUAL-TERM-REFUSED',
    edits: [{ find: 'message.term < state.currentTerm', replace: 'message.term <= state.currentTerm' }],
  },

  {
    mistake: 'L9-REPLY-TERM',
    edits: [
      {
        find: 'if (message.term < state.currentTerm) return { term: state.currentTerm };',
        replace: 'if (message.term < state.currentTerm) return { term: message.term };',
      },
    ],
  },
  {
    mistake: 'L9-REPLY-TERM',
    edits: [
      {
        find: 'if (message.term < state.currentTerm) return { term: state.currentTerm };',
        replace: 'const answer = { term: state.currentTerm };\n  if (message.term < state.currentTerm) return answer;',
      },
      { find: '}\n  return { term: state.currentTerm };', replace: '}\n  return answer;' },
    ],
    checkpointEdits: [
      {
        find: 'if (message.term < state.currentTerm) return { term: state.currentTerm };',
        replace: 'const answer = { term: state.currentTerm };\n  if (message.term < state.currentTerm) return answer;',
      },
      { find: 'ctx);\n  return { term: state.currentTerm };', replace: 'ctx);\n  return answer;' },
    ],
  },

  {
    mistake: 'L9-LOG-KEPT',
    edits: [
      { find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];', replace: '' },
    ],
    checkpointEdits: [{ find: 'state.log = [];', replace: '' }],
  },
  {
    mistake: 'L9-LOG-KEPT',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];\n    saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    void ctx.persist();',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.log = [];\n  saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L9-LOG-KEPT',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace:
          'const later = ctx.log.entriesFrom(state, lastIncludedIndex + 1);\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    state.log = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm ? [] : later;',
      },
    ],
  },
  {
    mistake: 'L9-LOG-KEPT',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace:
          'state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
      },
    ],
  },
  {
    mistake: 'L9-LOG-KEPT',
    edits: [
      {
        find: 'ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm',
        replace: 'ctx.log.lastIndex(state) < lastIncludedIndex',
      },
    ],
  },

  {
    mistake: 'L9-INSTALL-NO-PERSIST',
    edits: [
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'state.log = ctx.log.entriesFrom(state, lastIncludedIndex + 1);\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;',
      },
    ],
  },
  {
    mistake: 'L9-INSTALL-NO-PERSIST',
    edits: [
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'void ctx.persist();\n    state.log = ctx.log.entriesFrom(state, lastIncludedIndex + 1);\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;',
      },
    ],
  },

  {
    mistake: 'L9-INSTALL-MARK',
    edits: [
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'state.log = ctx.log.entriesFrom(state, lastIncludedIndex + 1);\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-NOT-RESTORED',
    edits: [
      {
        find: `    restore(state, ctx);
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-NOT-RESTORED',
    edits: [
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);\n    restore(state, ctx);',
        replace: 'restore(state, ctx);\n    saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
      },
    ],
  },

  {
    mistake: 'L9-STAYS-CANDIDATE',
    edits: [
      {
        find: "state.role = 'follower';\n  if (message.term > state.currentTerm) {",
        replace: 'if (message.term > state.currentTerm) {',
      },
    ],
  },

  {
    mistake: 'L9-ROLE-KEPT',
    edits: [
      {
        find: "state.role = 'follower';\n  if (message.term > state.currentTerm) {",
        replace: 'if (message.term > state.currentTerm) {',
      },
      {
        find: 'adoptTerm(state, message.term);',
        replace: 'state.currentTerm = message.term;\n    state.votedFor = null;',
      },
    ],
  },

  {
    mistake: 'L9-VOTE-CLEARED',
    design: 'chunks',
    edits: [
      {
        find: "  state.role = 'follower';\n  if (message.term >",
        replace: "  state.role = 'follower';\n  state.votedFor = null;\n  if (message.term >",
      },
    ],
  },
  {
    mistake: 'L9-VOTE-CLEARED',
    edits: [{ find: 'message.term > state.currentTerm', replace: 'message.term >= state.currentTerm' }],
  },

  {
    mistake: 'L9-VOTE-KEPT',
    edits: [{ find: 'adoptTerm(state, message.term);', replace: 'state.currentTerm = message.term;' }],
  },

  { mistake: 'L9-TERM-NOT-ADOPTED', edits: [{ find: 'adoptTerm(state, message.term);', replace: '' }] },

  {
    mistake: 'L9-TERM-AFTER-WAIT',
    edits: [
      { find: 'export function onInstallSnapshot(', replace: 'export async function onInstallSnapshot(' },
      { find: 'adoptTerm(state, message.term);', replace: 'await ctx.persist(); adoptTerm(state, message.term);' },
    ],
  },

  {
    mistake: 'L9-CONFLICT-KEPT',
    edits: [
      {
        find: 'ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm',
        replace: '(ctx.log.termAt(state, lastIncludedIndex) ?? 0) < lastIncludedTerm',
      },
    ],
  },

  {
    mistake: 'L9-WRONG-TERM-COMPARED',
    edits: [
      {
        find: 'ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace: 'ctx.log.termAt(state, lastIncludedIndex) !== message.term) state.log = [];',
      },
    ],
  },

  {
    mistake: 'L9-SUFFIX-SHIFTED',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];\n    saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'const conflicts = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm;\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    state.log = conflicts ? [] : state.log;\n    void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L9-SUFFIX-SHIFTED',
    edits: [
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'state.log = ctx.log.entriesFrom(state, lastIncludedIndex);\n    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    state.lastDiscardedIndex = lastIncludedIndex;\n    void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L9-OLD-SNAPSHOT-IGNORED',
    edits: [
      { find: 'adoptTerm(state, message.term); void ctx.persist();', replace: 'adoptTerm(state, message.term);' },
    ],
  },
  {
    mistake: 'L9-OLD-SNAPSHOT-IGNORED',
    edits: [
      {
        find: "state.role = 'follower'; if (message.term",
        replace: "if (message.lastIncludedIndex > state.commitIndex) state.role = 'follower'; if (message.term",
      },
    ],
  },
  {
    mistake: 'L9-OLD-SNAPSHOT-IGNORED',
    edits: [
      {
        find: 'message.term < state.currentTerm',
        replace: 'message.term < state.currentTerm || message.lastIncludedIndex <= state.commitIndex',
      },
    ],
  },

  {
    mistake: 'L9-CHECK-BEFORE-WAIT',
    edits: [
      { find: 'export function onInstallSnapshot(', replace: 'export async function onInstallSnapshot(' },
      {
        find: '): InstallSnapshotReply {',
        replace: '): Promise<InstallSnapshotReply> {\n  const isNew = message.lastIncludedIndex > state.commitIndex;',
      },
      {
        find: '    adoptTerm(state, message.term);\n    void ctx.persist();',
        replace: '    adoptTerm(state, message.term);\n    await ctx.persist();',
      },
      {
        find: 'if (lastIncludedIndex > state.commitIndex) {',
        replace: 'if (isNew && message.term === state.currentTerm) {',
      },
    ],
  },
  {
    mistake: 'L9-CHECK-BEFORE-WAIT',
    edits: [
      { find: 'export function onInstallSnapshot(', replace: 'export async function onInstallSnapshot(' },
      { find: '): InstallSnapshotReply {', replace: '): Promise<InstallSnapshotReply> {' },
      {
        find: 'if (message.term > state.currentTerm) { adoptTerm(state, message.term); void ctx.persist();',
        replace: `const heldTerm = ctx.log.termAt(state, message.lastIncludedIndex);
  if (message.term > state.currentTerm) {
    adoptTerm(state, message.term);
    await ctx.persist();
    if (message.term < state.currentTerm) return { term: state.currentTerm };`,
      },
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm)',
        replace: 'if (heldTerm !== lastIncludedTerm)',
      },
    ],
  },

  {
    mistake: 'L9-CONFLICT-ON-DISK',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace:
          'const conflicts = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm;\nstate.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\nvoid ctx.persist();\nif (conflicts) state.log = [];',
      },
      {
        find: 'if (state.snapshot === null) return;',
        replace:
          'if (state.snapshot === null) return;\nconst covered = state.snapshot.lastIncludedIndex - state.lastDiscardedIndex;\nconst term = state.snapshot.lastIncludedTerm;\nif (covered > 0) { state.log = state.log.slice(covered);\nstate.lastDiscardedIndex += covered; }',
      },
    ],
  },
  {
    mistake: 'L9-CONFLICT-ON-DISK',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace: 'const conflicts = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm;',
      },
      {
        find: 'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);',
        replace:
          'saveSnapshot(state, { lastIncludedIndex, lastIncludedTerm, data }, ctx);\nif (conflicts) state.log = [];',
      },
    ],
  },
  {
    about: "compares a reply's term before a write, and adopts it afterwards",
    step: 7,
    edits: [
      { find: 'export function onInstallSnapshotReply(', replace: 'export async function onInstallSnapshotReply(' },
      { find: 'adoptTerm(state, reply.term);', replace: 'await ctx.persist(); adoptTerm(state, reply.term);' },
    ],
  },
  {
    about: 'sets matchIndex to a value that it computed before a write',
    step: 7,
    design: 'cut-later',
    edits: [
      { find: 'state.matchIndex[from] = match;', replace: 'await ctx.persist(); state.matchIndex[from] = match;' },
    ],
  },
  {
    about: 'compacts to its own snapshot after the write, although a newer snapshot was installed meanwhile',
    step: 7,
    design: 'two-writes',
    edits: [
      {
        find: '  await ctx.persist();\n  discardCovered(state, ctx);',
        replace:
          '  const index = state.lastApplied;\n  await ctx.persist();\n  state.log = state.log.slice(index - state.lastDiscardedIndex);\n  state.lastDiscardedIndex = index;',
      },
    ],
  },
  {
    about: 'restores a snapshot only after a write, and treats an older snapshot as new meanwhile',
    step: 7,
    design: 'trailing-entries',
    edits: [
      {
        find: 'export function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): InstallSnapshotReply {',
        replace:
          'export async function onInstallSnapshot(state: RaftState, message: InstallSnapshot, ctx: RaftContext): Promise<InstallSnapshotReply> {',
      },
      { find: '    restore(state);', replace: '    await ctx.persist();\n    restore(state);' },
    ],
  },
  {
    about: "compacts to its own snapshot's index, although the leader's snapshot arrived during the write",
    step: 7,
    design: 'two-writes',
    edits: [
      {
        find: '  state.snapshot = takeSnapshot(state, ctx);\n  await ctx.persist();\n  discardCovered(state, ctx);',
        replace:
          '  state.snapshot = takeSnapshot(state, ctx);\n  const end = state.lastApplied;\n  await ctx.persist();\n  state.log = state.log.slice(end - state.lastDiscardedIndex);\n  state.lastDiscardedIndex = end;',
      },
    ],
  },
  {
    about: 'drops the waiting clients when it restores a snapshot',
    step: 6,
    edits: [
      { find: '  state.sessions = sessions;\n', replace: '  state.sessions = sessions;\n  state.waiting = [];\n' },
    ],
  },
  {
    about: "never compacts again after the leader's snapshot has superseded its own",
    step: 7,
    design: 'two-writes',
    edits: [
      {
        find: "  await ctx.persist();\n  discardCovered(state, ctx);\n  state.own['isWritingSnapshot'] = false;",
        replace:
          "  const { lastIncludedIndex } = state.snapshot;\n  await ctx.persist();\n  if (state.snapshot.lastIncludedIndex > lastIncludedIndex) return;\n  discardCovered(state, ctx);\n  state.own['isWritingSnapshot'] = false;",
      },
    ],
  },
  {
    about: 'never compacts its log as a candidate',
    step: 3,
    edits: [
      {
        find: '  saveSnapshot(state, takeS',
        replace: "  if (state.role === 'candidate') return;\n  saveSnapshot(state, takeS",
      },
    ],
  },
  {
    about: 'returns at most 64 entries from entriesFrom',
    step: 1,
    edits: [
      {
        find: 'state.log.slice(index - state.lastDiscardedIndex - 1);',
        replace: 'state.log.slice(index - state.lastDiscardedIndex - 1).slice(0, 64);',
      },
    ],
  },
  {
    about: 'raises matchIndex after any chunk',
    design: 'chunks',
    edits: [{ find: 'request.done && nextOffset === end', replace: 'nextOffset === end' }],
  },
  {
    about: 'raises matchIndex when the follower rejects the last chunk',
    design: 'chunks',
    edits: [{ find: 'request.done && nextOffset === end', replace: 'request.done' }],
  },
  {
    about: 'appends a chunk after a missing one',
    design: 'chunks',
    edits: [{ find: 'offset === prefix.length', replace: 'offset >= prefix.length' }],
  },
  {
    about: 'joins the chunks of different snapshots from one leader',
    design: 'chunks',
    edits: [{ find: '`${term} ${leaderId} ${lastIncludedIndex}`', replace: '`${term} ${leaderId}`' }],
  },
  {
    about: "commits its own entries up to a snapshot's index without comparing the term",
    design: 'trailing-entries',
    step: 7,
    edits: [
      {
        find: 'if (log.termAt(state, lastIncludedIndex) === lastIncludedTerm)',
        replace: 'if (log.lastIndex(state) >= lastIncludedIndex)',
      },
    ],
  },
  {
    about:
      'writes a received snapshot before the shorter log, and after a crash keeps a long log that conflicts with it',
    design: 'two-writes',
    firstSuite: 'cluster',
    edits: [
      {
        find: '    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    restore(state, ctx);',
        replace:
          '    state.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\n    void ctx.persist();\n    discardCovered(state, ctx);\n    restore(state, ctx);',
      },
      {
        find: '  if (state.snapshot === null) return;\n  discardCovered(state, ctx);',
        replace:
          '  if (state.snapshot === null) return;\n  if (ctx.log.lastIndex(state) < state.snapshot.lastIncludedIndex) discardCovered(state, ctx);',
      },
    ],
  },
  {
    about: 'after a crash, keeps the entries that follow a snapshot if their term is higher',
    step: 7,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace:
          'const conflicts = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm;\nstate.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\nvoid ctx.persist();\nif (conflicts) state.log = [];',
      },
      {
        find: 'if (state.snapshot === null) return;',
        replace:
          'if (state.snapshot === null) return;\nconst covered = state.snapshot.lastIncludedIndex - state.lastDiscardedIndex;\nconst term = state.snapshot.lastIncludedTerm;\nif (covered > 0) { state.log = (state.log[covered - 1]?.term ?? 0) >= term ? state.log.slice(covered) : [];\nstate.lastDiscardedIndex += covered; }',
      },
    ],
  },
  {
    about: 'saves a received snapshot first, and after a crash drops the matching entries that follow it',
    step: 7,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace:
          'const conflicts = ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm;\nstate.snapshot = { lastIncludedIndex, lastIncludedTerm, data };\nvoid ctx.persist();\nif (conflicts) state.log = [];',
      },
      {
        find: 'if (state.snapshot === null) return;',
        replace:
          'if (state.snapshot === null) return;\nconst covered = state.snapshot.lastIncludedIndex - state.lastDiscardedIndex;\nconst term = state.snapshot.lastIncludedTerm;\nif (covered > 0) { state.log = [];\nstate.lastDiscardedIndex += covered; }',
      },
    ],
  },
  {
    about: 'raises matchIndex after a rejected last chunk of a large snapshot',
    step: 7,
    design: 'chunks',
    firstSuite: 'cluster',
    edits: [
      { find: 'CHUNK_LENGTH = 260', replace: 'CHUNK_LENGTH = 600' },
      { find: 'request.done && nextOffset === end && end > 0', replace: 'request.done' },
    ],
  },
  {
    about: 'installs a large snapshot at its last chunk, although earlier ones are missing',
    step: 7,
    design: 'chunks',
    firstSuite: 'cluster',
    edits: [
      { find: 'CHUNK_LENGTH = 260', replace: 'CHUNK_LENGTH = 600' },
      { find: '!done || text.length !== offset + chunk.length', replace: '!done' },
    ],
  },
  {
    about: 'lets an unfinished transfer of an earlier term block a snapshot that is no newer',
    step: 7,
    design: 'chunks',
    firstSuite: 'cluster',
    edits: [
      {
        find: "const prefix = arrived?.of === of ? arrived.text : '';",
        replace:
          "if (arrived && arrived.of !== of && Number(arrived.of.split(' ').at(-1)) >= lastIncludedIndex) return '';\nconst prefix = arrived?.of === of ? arrived.text : '';",
      },
    ],
  },
];
