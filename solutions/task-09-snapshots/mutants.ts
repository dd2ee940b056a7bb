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
    second: true,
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
    second: true,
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
    second: true,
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
        find: '    if (index === state.lastDiscardedIndex) return state.snapshot?.lastIncludedTerm ?? 0;',
        replace: '    if (index === 0) return 0;',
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
    step: 4,
    edits: [
      {
        find: '  if (prevLogIndex >= lastDiscarded) return message;',
        replace: '  if (prevLogIndex >= 0) return message;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    step: 5,
    edits: [
      {
        find: 'nextIndex > state.lastDiscardedIndex) return undefined;',
        replace: 'nextIndex >= state.lastDiscardedIndex) return undefined;',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    step: 4,
    edits: [
      {
        find: 'entries: entries.slice(lastDiscarded - prevLogIndex) };',
        replace: 'entries: entries.slice(lastDiscarded - prevLogIndex - 1) };',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    design: 'two-writes',
    second: true,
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
    mistake: 'L9-OFFSET',
    design: 'serialised-text',
    second: true,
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
    second: true,
    edits: [
      {
        find: 'truncateFrom: (state, index) => void state.log.splice(index - state.lastDiscardedIndex - 1),',
        replace: 'truncateFrom: (state, index) => void state.log.splice(index - 1),',
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    step: 4,
    design: 'serialised-text',
    second: true,
    edits: [
      {
        find: `  const covered = state.lastDiscardedIndex - message.prevLogIndex;
  if (covered <= 0) return message;`,
        replace: `  const covered = 0;
  if (covered <= message.prevLogIndex) return message;`,
      },
    ],
  },
  {
    mistake: 'L9-OFFSET',
    step: 3,
    design: 'trailing-entries',
    second: true,
    edits: [
      {
        find: '  state.log = log.entriesFrom(state, index + 1);',
        replace: '  state.log = state.log.slice(index);',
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: '  const isNew = lastIncludedIndex > state.commitIndex && lastIncludedIndex > (state.snapshot?.lastIncludedIndex ?? 0);',
        replace: '  const isNew = lastIncludedIndex !== state.snapshot?.lastIncludedIndex;',
      },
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
    second: true,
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
    second: true,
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
    second: true,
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
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions }) as Plain',
        replace: '({ machine: state.machine, sessions: state.sessions }) as Plain',
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    step: 3,
    design: 'two-writes',
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    mistake: 'L9-LASTAPPLIED',
    step: 6,
    edits: [
      {
        find: `    restore(state, ctx);
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L9-CAPTURE-RACE',
    second: true,
    edits: [
      {
        find: 'const { machine, sessions } = structuredClone(state.snapshot.data) as unknown as SnapshotData;',
        replace: 'const { machine, sessions } = state.snapshot.data as unknown as SnapshotData;',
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
    second: true,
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
    second: true,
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
    about: 'stays leader until the higher term from a reply is persisted',
    step: 5,
    edits: [
      {
        find: '    adoptTerm(state, reply.term);\n    void ctx.persist();',
        replace:
          "    state.currentTerm = reply.term;\n    state.votedFor = null;\n    void ctx.persist().then(() => { state.role = 'follower'; });",
      },
    ],
  },
  {
    about: 'checks that a snapshot is new before awaiting the write of a higher term, and installs it afterwards',
    step: 7,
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
    about: "compares a reply's term before a write, and adopts it afterwards",
    step: 7,
    edits: [
      { find: 'export function onInstallSnapshotReply(', replace: 'export async function onInstallSnapshotReply(' },
      { find: 'adoptTerm(state, reply.term);', replace: 'await ctx.persist(); adoptTerm(state, reply.term);' },
    ],
  },
  {
    about: "compares an InstallSnapshot's term before a write, and adopts it afterwards",
    step: 6,
    edits: [
      { find: 'export function onInstallSnapshot(', replace: 'export async function onInstallSnapshot(' },
      { find: 'adoptTerm(state, message.term);', replace: 'await ctx.persist(); adoptTerm(state, message.term);' },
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
    mistake: 'L9-CAPTURE-RACE',
    edits: [
      {
        find: 'structuredClone({ machine: state.machine, sessions: state.sessions })',
        replace: '{ machine: structuredClone(state.machine), sessions: state.sessions }',
      },
    ],
  },
  {
    about: 'copies the state machine on restore, but shares the sessions with the snapshot',
    step: 2,
    design: 'two-writes',
    edits: [
      {
        find: 'state.sessions = sessions;',
        replace: 'state.sessions = (state.snapshot.data as unknown as [unknown, typeof sessions])[1];',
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
    about: "treats the rejection of an earlier term's InstallSnapshot as an acknowledgement",
    step: 5,
    edits: [
      {
        find: "state.role !== 'leader' || request.term !== state.currentTerm",
        replace: "state.role !== 'leader' || reply.term !== state.currentTerm",
      },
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
    about: "sends entries although it doesn't know their prevLogTerm",
    step: 5,
    design: 'cut-later',
    edits: [
      {
        find: ' && log.termAt(state, prevLogIndex) !== undefined;\n  if (canSendEntries',
        replace: ';\n  if (canSendEntries',
      },
    ],
  },
  {
    about: "compares its entry's term with the leader's term instead of lastIncludedTerm",
    step: 7,
    edits: [
      {
        find: 'ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];',
        replace: 'ctx.log.termAt(state, lastIncludedIndex) !== message.term) state.log = [];',
      },
    ],
  },
  {
    about: 'clears votedFor on every chunk of a snapshot',
    step: 6,
    design: 'chunks',
    edits: [
      {
        find: "  state.role = 'follower';\n  if (message.term >",
        replace: "  state.role = 'follower';\n  state.votedFor = null;\n  if (message.term >",
      },
    ],
  },
  {
    about: 'caches the term of an InstallSnapshot per snapshot, so it sends a stale term',
    step: 5,
    edits: [
      {
        find: "  return { type: 'InstallSnapshot', term: state.currentTerm,",
        replace:
          "  const term = Number((state.own[`term of ${state.snapshot.lastIncludedIndex}`] ??= state.currentTerm));\n  return { type: 'InstallSnapshot', term,",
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
    about: 'serialises Maps but not Sets',
    step: 2,
    design: 'serialised-text',
    edits: [{ find: '    if (item instanceof Set) return { $set: [...item] };\n', replace: '' }],
  },
  {
    about: 'copies the sessions through JSON, which loses a Map',
    step: 2,
    edits: [{ find: 'sessions: state.sessions }', replace: 'sessions: JSON.parse(JSON.stringify(state.sessions)) }' }],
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
    about: "returns the snapshot's term for every discarded index",
    edits: [{ find: 'index === state.lastDiscardedIndex', replace: 'index <= state.lastDiscardedIndex' }],
  },
  {
    about: 'restores into the old machine object',
    edits: [{ find: 'state.machine = machine;', replace: 'Object.assign(state.machine, machine);' }],
  },
  {
    about: 'keeps the old prevLogTerm in a trimmed message',
    edits: [{ find: 'prevLogTerm: ctx.log.termAt(state, lastDiscarded) ?? 0,', replace: '' }],
  },
  {
    about: 'sends the snapshot to a follower that needs only the entries after it',
    edits: [{ find: 'nextIndex > state.lastDiscardedIndex', replace: 'nextIndex > state.lastDiscardedIndex + 1' }],
  },
  {
    about: 'lets a late reply lower matchIndex',
    edits: [
      {
        find: 'Math.max(state.matchIndex[from] ?? 0, request.lastIncludedIndex)',
        replace: 'request.lastIncludedIndex',
      },
    ],
  },
  {
    about: 'lets a late reply lower nextIndex',
    edits: [
      {
        find: 'Math.max(state.nextIndex[from] ?? 1, state.matchIndex[from] + 1)',
        replace: 'request.lastIncludedIndex + 1',
      },
    ],
  },
  {
    about: 'credits a follower with its latest snapshot instead of the one that it sent',
    edits: [{ find: '?? 0, request.lastIncludedIndex)', replace: '?? 0, state.lastDiscardedIndex)' }],
  },
  {
    about: 'does not persist a higher term from a reply',
    edits: [{ find: 'adoptTerm(state, reply.term); void ctx.persist();', replace: 'adoptTerm(state, reply.term);' }],
  },
  {
    about: 'does not persist a higher term that comes with a stale snapshot',
    edits: [
      { find: 'adoptTerm(state, message.term); void ctx.persist();', replace: 'adoptTerm(state, message.term);' },
    ],
  },
  {
    about: 'stays a candidate after a stale snapshot from the leader of its term',
    step: 7,
    edits: [
      {
        find: "state.role = 'follower'; if (message.term",
        replace: "if (message.lastIncludedIndex > state.commitIndex) state.role = 'follower'; if (message.term",
      },
    ],
  },
  {
    about: 'keeps the entries after a conflict with the snapshot',
    edits: [
      { find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];', replace: '' },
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
    about: 'lowers commitIndex when it installs a snapshot of committed entries',
    edits: [
      {
        find: 'Math.max(state.commitIndex, state.snapshot.lastIncludedIndex)',
        replace: 'state.snapshot.lastIncludedIndex',
      },
      { find: 'lastIncludedIndex > state.commitIndex', replace: 'lastIncludedIndex > state.lastApplied' },
    ],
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
    about: 'counts unapplied entries towards the threshold, and so writes for ever',
    step: 3,
    edits: [
      {
        find: 'state.lastApplied - state.lastDiscardedIndex < snapshotThreshold',
        replace: 'state.log.length < snapshotThreshold',
      },
    ],
  },
  {
    about: 'reads the log before a write in compact, and so loses the entries appended meanwhile',
    step: 3,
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
    about: 'reads matchIndex before a write, and so lowers it afterwards',
    step: 5,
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
    about: 'never empties its log when it installs a snapshot',
    step: 6,
    edits: [
      { find: 'if (ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm) state.log = [];', replace: '' },
    ],
    'checkpointEdits': [{ find: 'state.log = [];', replace: '' }],
  },
  {
    about: "keeps the entries after a conflicting entry of a higher term than the snapshot's",
    step: 7,
    edits: [
      {
        find: 'ctx.log.termAt(state, lastIncludedIndex) !== lastIncludedTerm',
        replace: '(ctx.log.termAt(state, lastIncludedIndex) ?? 0) < lastIncludedTerm',
      },
    ],
  },
  {
    about: 'compares its log with the snapshot before it awaits the write of a new term',
    step: 7,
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
    about: 'saves a received snapshot first, and after a crash keeps the conflicting entries that follow it',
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
          'if (state.snapshot === null) return;\nconst covered = state.snapshot.lastIncludedIndex - state.lastDiscardedIndex;\nconst term = state.snapshot.lastIncludedTerm;\nif (covered > 0) { state.log = state.log.slice(covered);\nstate.lastDiscardedIndex += covered; }',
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
    about: 'discards a conflicting log only after it has saved it with the snapshot',
    step: 7,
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
