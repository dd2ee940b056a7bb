import type { Mutants } from '#mistake';

const mergeEntries = `  const firstNew = entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term);
  if (firstNew >= 0) {
    const index = prevLogIndex + 1 + firstNew;
    if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
    ctx.log.append(state, ...entries.slice(firstNew));
    mustPersist = true;
  }
`;
const accept = 'return { term: state.currentTerm, success: true };';
const persistAndAccept = `if (mustPersist) void ctx.persist();\n  ${accept}`;
const rejectStale = 'if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };';
const mismatch = 'ctx.log.termAt(state, prevLogIndex) !== prevLogTerm';
const follow = "state.role = 'follower';";
const ifHigherTerm = 'if (message.term > state.currentTerm) {';
const differs = 'ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term';
const truncate = 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);';
const truncateInStep2 = 'ctx.log.truncateFrom(state, prevLogIndex + 1);';
const append = 'ctx.log.append(state, ...entries.slice(firstNew));';
const commit = 'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));';
const lastVerified = 'const lastVerified = prevLogIndex + entries.length;';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L2-TRUNC-STALE',
    step: 2,
    puzzle: {
      name: 'late-message',
      wrong: 'A follower truncates its log after the received entries, even if nothing conflicts.',
      goal: 'Make a follower delete a committed entry, then elect that follower as leader.',
      breaks: 'LC',
      fix: "Truncate only at an entry whose term conflicts with the leader's.",
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'ask', node: 'S1' },
      ],
    },
    edits: [
      {
        find: mergeEntries,
        replace: `  if (prevLogIndex < ctx.log.lastIndex(state) || entries.length > 0) {
    ctx.log.truncateFrom(state, prevLogIndex + 1);
    ctx.log.append(state, ...entries);
    mustPersist = true;
  }
`,
      },
    ],
    checkpointEdits: [
      {
        find: 'if (entries.length > 0) {',
        replace: 'if (prevLogIndex < ctx.log.lastIndex(state) || entries.length > 0) {',
      },
    ],
  },
  {
    mistake: 'L2-TRUNC-STALE',
    edits: [
      {
        find: mergeEntries,
        replace: `  if (entries.length > 0) {
    ctx.log.truncateFrom(state, prevLogIndex + 1); ctx.log.append(state, ...entries); mustPersist = true; }
`,
      },
    ],
  },
  {
    mistake: 'L2-TRUNC-STALE',
    edits: [
      {
        find: mergeEntries,
        replace: `${mergeEntries}  if (entries.length > 0 && ctx.log.lastIndex(state) > prevLogIndex + entries.length) { ctx.log.truncateFrom(state, prevLogIndex + entries.length + 1); mustPersist = true; }
`,
      },
    ],
    checkpointEdits: [
      {
        find: accept,
        replace: `if (entries.length > 0) ctx.log.truncateFrom(state, prevLogIndex + entries.length + 1);\n  ${accept}`,
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    edits: [
      {
        find: mergeEntries,
        replace: `  if (entries.length > 0) { entries.forEach((e, i) => { state.log[prevLogIndex + i] = e; }); mustPersist = true; }
`,
      },
    ],
    checkpointEdits: [
      { find: 'ctx.log.truncateFrom(state, prevLogIndex + 1);', replace: '' },
      {
        find: 'ctx.log.append(state, ...entries);',
        replace: 'entries.forEach((entry, i) => (state.log[prevLogIndex + i] = entry));',
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    edits: [
      {
        find: mergeEntries,
        replace: `  const missing = entries.slice(Math.max(0, ctx.log.lastIndex(state) - prevLogIndex));
  if (missing.length > 0) { ctx.log.append(state, ...missing); mustPersist = true; }
`,
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    edits: [
      {
        find: mergeEntries,
        replace: `  if (findFirstNew() >= 0) { state.log.splice(prevLogIndex, entries.length, ...entries); mustPersist = true; }
  function findFirstNew() { return entries.findIndex((entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term); }
`,
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    edits: [
      {
        find: 'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
        replace:
          'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, ctx.log.lastIndex(state)));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    edits: [
      {
        find: 'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
        replace:
          'state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, entries.length > 0 ? lastVerified : ctx.log.lastIndex(state)));',
      },
    ],
  },
  {
    mistake: 'L2-REPLY-FIRST',
    edits: [
      {
        find: persistAndAccept,
        replace: `ctx.reply({ term: state.currentTerm, success: true });\n  ${persistAndAccept}`,
      },
    ],
  },
  {
    mistake: 'L2-REPLY-FIRST',
    puzzle: {
      name: 'never-written',
      wrong: 'A follower acknowledges new entries without persisting them.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Persist new entries before acknowledging them.',
      level: 1,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: persistAndAccept,
        replace: accept,
      },
    ],
  },
  ...[
    'state.log[prevLogIndex]?.term !== prevLogTerm',
    'prevLogIndex > 0 && state.log[prevLogIndex]?.term !== prevLogTerm',
    'state.log[prevLogIndex]!.term !== prevLogTerm',
  ].map((replace) => ({
    mistake: 'L2-FROM-ZERO',
    edits: [{ find: 'ctx.log.termAt(state, prevLogIndex) !== prevLogTerm', replace }],
  })),
  {
    mistake: 'L2-FROM-ZERO',
    design: 'spliced-array',
    edits: [
      {
        find: 'state.log[prevLogIndex - 1]?.term === prevLogTerm',
        replace: 'state.log[prevLogIndex]?.term === prevLogTerm',
      },
    ],
  },
  {
    mistake: 'L2-LENGTH-ONLY',
    puzzle: {
      name: 'long-enough',
      wrong: 'A follower checks that its log reaches prevLogIndex, but ignores prevLogTerm.',
      goal: 'Make two logs share an entry but differ in an earlier entry.',
      breaks: 'LM',
      fix: 'Reject the message unless the entry at prevLogIndex has the term prevLogTerm.',
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
        { do: 'fire', node: 'S2', timer: 'election' },
        { do: 'deliver', among: ['S2', 'S3'] },
        { do: 'ask', node: 'S2' },
        { do: 'deliver', among: ['S2', 'S3'] },
      ],
    },
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace: 'if (prevLogIndex > ctx.log.lastIndex(state)) {',
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    puzzle: {
      name: 'blind-heartbeat',
      wrong: 'On a heartbeat, a follower skips the log consistency check but still advances commitIndex.',
      goal: 'Make two servers commit different entries at the same index.',
      breaks: 'SMS',
      fix: 'Check a heartbeat like any other AppendEntries, and commit only the entries that it verifies.',
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
        { do: 'fire', node: 'S2', timer: 'election' },
        { do: 'deliver', among: ['S2', 'S3'] },
        { do: 'ask', node: 'S2' },
        { do: 'deliver', among: ['S2', 'S3'] },
        { do: 'fire', node: 'S2', timer: 'heartbeat' },
        { do: 'deliver', among: ['S2', 'S3'] },
      ],
    },
    edits: [
      {
        find: '  const { prevLogIndex,',
        replace: `  if (message.entries.length === 0) {
    if (mustPersist) void ctx.persist();
    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, ctx.log.lastIndex(state)));
    return { term: state.currentTerm, success: true };
  }
  const { prevLogIndex,`,
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    edits: [
      {
        find: '  const { prevLogIndex,',
        replace: `  if (message.entries.length === 0) { if (mustPersist) void ctx.persist(); return { term: state.currentTerm, success: true }; }
  const { prevLogIndex,`,
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace: 'if (entries.length > 0 && ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
      },
    ],
    checkpointEdits: [{ find: 'if (ctx.log.termAt(', replace: 'if (message.entries.length > 0 && ctx.log.termAt(' }],
  },
  {
    mistake: 'G-ALIAS',
    step: 1,
    edits: [
      {
        find: '  const firstNew =',
        replace: `  (entries as unknown[]).sort(() => 0);
  const firstNew =`,
      },
    ],
  },
  {
    mistake: 'G-TOCTOU',
    step: 5,
    design: 'async-persist',
    edits: [
      {
        find: `  if (isHigherTerm) {
    state.currentTerm = message.term;
    state.votedFor = null;
  }
  state.role = 'follower';
`,
        replace: `  if (isHigherTerm) {
    await ctx.persist();
    state.currentTerm = message.term;
    state.votedFor = null;
  }
  state.role = 'follower';
`,
      },
    ],
  },
  {
    mistake: 'G-TOCTOU',
    step: 3,
    design: 'async-persist',
    edits: [
      {
        find: `  mergeEntries(state, message, ctx);
  await ctx.persist();
`,
        replace: `  await ctx.persist();
  mergeEntries(state, message, ctx);
  await ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      {
        find: 'function conflictHints(',
        replace: 'let highestTerm = 0;\n\nfunction conflictHints(',
      },
      {
        find: 'if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };',
        replace: `highestTerm = Math.max(highestTerm, message.term, state.currentTerm);
  if (message.term < highestTerm) return { term: highestTerm, success: false };`,
      },
    ],
  },
  {
    mistake: 'L2-TRUNC-STALE',
    design: 'spliced-array',
    edits: [
      {
        find: `    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i];
      const position = prevLogIndex + i;
      if (entry === undefined || state.log[position]?.term === entry.term) continue;
      state.log.splice(position, state.log.length - position, ...entries.slice(i));
      break;
    }
`,
        replace: `    if (entries.length > 0) {
      while (state.log.length > prevLogIndex) state.log.pop();
      state.log.push(...entries);
    }
`,
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    design: 'rebuilt-array',
    edits: [
      {
        find: `  const hasAllEntries = entries.every((entry, i) => log[prevLogIndex + i]?.term === entry.term);
  return hasAllEntries ? log : [...log.slice(0, prevLogIndex), ...entries];`,
        replace: `  const end = prevLogIndex + entries.length;
  return [...log.slice(0, prevLogIndex), ...entries, ...log.slice(end)];`,
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    design: 'spliced-array',
    edits: [
      {
        find: `      state.log.splice(position, state.log.length - position, ...entries.slice(i));
      break;
`,
        replace: `      state.log[position] = entry;
`,
      },
    ],
  },
  {
    mistake: 'L2-STALE-TAIL',
    design: 'async-persist',
    edits: [
      {
        find: `    if (existingTerm === entry.term) continue;
    if (existingTerm !== undefined) ctx.log.truncateFrom(state, index);
`,
        replace: `    if (existingTerm !== undefined) continue;
`,
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    design: 'spliced-array',
    edits: [
      {
        find: 'Math.min(leaderCommit, prevLogIndex + entries.length)',
        replace: 'Math.min(leaderCommit, state.log.length)',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    design: 'rebuilt-array',
    edits: [
      {
        find: 'Math.max(state.commitIndex, Math.min(matchIndex, message.leaderCommit))',
        replace: 'Math.max(state.commitIndex, message.leaderCommit)',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    design: 'async-persist',
    edits: [
      {
        find: 'const lastVerified = message.prevLogIndex + message.entries.length;',
        replace: 'const lastVerified = ctx.log.lastIndex(state);',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    edits: [{ find: commit, replace: 'state.commitIndex = message.leaderCommit;' }],
  },
  {
    mistake: 'L2-COMMIT-LASTLOG',
    edits: [{ find: commit, replace: 'state.commitIndex = Math.min(message.leaderCommit, ctx.log.lastIndex(state));' }],
  },
  {
    mistake: 'L2-REPLY-FIRST',
    design: 'spliced-array',
    edits: [
      {
        find: `  void ctx.persist();
  if (isConsistent &&`,
        replace: `  sendReply(isConsistent);
  void ctx.persist();
  if (isConsistent &&`,
      },
      {
        find: `    if (newCommitIndex > state.commitIndex) state.commitIndex = newCommitIndex;
  }
  sendReply(isConsistent);`,
        replace: `    if (newCommitIndex > state.commitIndex) state.commitIndex = newCommitIndex;
  }`,
      },
    ],
  },
  {
    mistake: 'L2-REPLY-FIRST',
    design: 'async-persist',
    edits: [
      {
        find: `  mergeEntries(state, message, ctx);
  await ctx.persist();
`,
        replace: `  mergeEntries(state, message, ctx);
  ctx.reply({ term: message.term, success: true });
  await ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L2-LENGTH-ONLY',
    design: 'spliced-array',
    edits: [
      {
        find: 'const isConsistent = prevLogIndex === 0 || state.log[prevLogIndex - 1]?.term === prevLogTerm;',
        replace: 'const isConsistent = state.log.length >= prevLogIndex;',
      },
    ],
  },
  {
    mistake: 'L2-LENGTH-ONLY',
    design: 'rebuilt-array',
    edits: [
      {
        find: 'termAt(state.log, message.prevLogIndex) === message.prevLogTerm;',
        replace: 'termAt(state.log, message.prevLogIndex) !== undefined;',
      },
    ],
  },
  {
    mistake: 'L2-LENGTH-ONLY',
    design: 'async-persist',
    edits: [
      {
        find: 'ctx.log.termAt(state, message.prevLogIndex) !== message.prevLogTerm',
        replace: 'ctx.log.lastIndex(state) < message.prevLogIndex',
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    design: 'spliced-array',
    edits: [
      {
        find: 'const isConsistent = prevLogIndex === 0 ||',
        replace: 'const isConsistent = prevLogIndex === 0 || !entries.length ||',
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    design: 'rebuilt-array',
    edits: [
      {
        find: 'const success = termAt(state.log, message.prevLogIndex) === message.prevLogTerm;',
        replace: `const isHeartbeat = message.entries.length === 0;
  const success = isHeartbeat ? true : termAt(state.log, message.prevLogIndex) === message.prevLogTerm;`,
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-SKIP',
    design: 'async-persist',
    edits: [
      {
        find: `  state.role = 'follower';
`,
        replace: `  state.role = 'follower';
  if (message.entries.length === 0) {
    if (isHigherTerm) await ctx.persist();
    return { term: message.term, success: true };
  }
`,
      },
    ],
  },
  {
    mistake: 'G-ALIAS',
    step: 3,
    design: 'spliced-array',
    second: true,
    edits: [
      {
        find: `    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i];
      const position = prevLogIndex + i;
      if (entry === undefined || state.log[position]?.term === entry.term) continue;
      state.log.splice(position, state.log.length - position, ...entries.slice(i));
      break;
    }
`,
        replace: `    const rest = entries as LogEntry[];
    let position = prevLogIndex;
    while (rest.length > 0 && state.log[position]?.term === rest[0]?.term) {
      rest.shift();
      position++;
    }
    if (rest.length > 0) state.log.splice(position, state.log.length - position, ...rest);
`,
      },
      {
        find: 'import type { AppendEntries,',
        replace: 'import type { LogEntry, AppendEntries,',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    design: 'rebuilt-array',
    second: true,
    edits: [
      {
        find: 'function mergedLog(',
        replace: `const messageCounts = new Map<string, number>();

function mergedLog(`,
      },
      {
        find: `  state.role = 'follower';
`,
        replace: `  state.role = 'follower';
  messageCounts.set(ctx.id, (messageCounts.get(ctx.id) ?? 0) + 1);
  state.own['messages'] = messageCounts.get(ctx.id);
`,
      },
    ],
  },
  {
    mistake: 'G-TOCTOU',
    step: 5,
    second: true,
    edits: [
      {
        find: 'export function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {',
        replace:
          'export async function onAppendEntries(state: RaftState, message: AppendEntries, ctx: RaftContext): Promise<AppendEntriesReply> {',
      },
      {
        find: `  if (message.term > state.currentTerm) {
    state.currentTerm = message.term;
    state.votedFor = null;
    mustPersist = true;
  }`,
        replace: `  if (message.term > state.currentTerm) {
    await becomeFollower(state, message.term, ctx);
  }`,
      },
      {
        find: 'function conflictHints(',
        replace: `async function becomeFollower(state: RaftState, term: number, ctx: RaftContext): Promise<void> {
  await ctx.persist();
  Object.assign(state, { currentTerm: term, votedFor: null });
  await ctx.persist();
}

function conflictHints(`,
      },
    ],
  },
  {
    mistake: 'G-TOCTOU',
    step: 3,
    second: true,
    edits: [
      {
        find: `ctx: RaftContext): AppendEntriesReply {
  if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
`,
        replace: `ctx: RaftContext): AppendEntriesReply | Promise<AppendEntriesReply> {
  if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };
  return ctx.runExclusive(async () => {
    const reply = handleMessage(state, message, ctx);
    await ctx.persist();
    return reply;
  });
}

function handleMessage(state: RaftState, message: AppendEntries, ctx: RaftContext): AppendEntriesReply {
`,
      },
    ],
  },
  {
    mistake: 'L2-SPENT-VOTE',
    puzzle: {
      name: 'spent-vote',
      wrong: 'A follower clears votedFor when it receives AppendEntries for its current term.',
      goal: 'Elect two leaders in the same term.',
      breaks: 'ES',
      fix: 'Clear votedFor only when the term increases.',
      level: 1,
    },
    edits: [{ find: 'if (message.term > state.currentTerm) {', replace: 'if (message.term >= state.currentTerm) {' }],
  },
  {
    mistake: 'L2-SPENT-VOTE',
    design: 'async-persist',
    edits: [
      {
        find: "  state.role = 'follower';",
        replace: "  if (state.role !== 'follower') Object.assign(state, { role: 'follower', votedFor: null });",
      },
    ],
  },
  {
    mistake: 'L2-SPENT-VOTE',
    edits: [
      {
        find: follow,
        replace: `state.role = 'follower';
  state.votedFor = null;`,
      },
    ],
  },
  {
    mistake: 'L2-SPENT-VOTE',
    edits: [
      {
        find: follow,
        replace: `if (state.role !== 'follower') state.votedFor = null;
  state.role = 'follower';`,
      },
    ],
  },
  {
    mistake: 'L2-SPENT-VOTE',
    edits: [
      {
        find: accept,
        replace: `state.votedFor = null;
  return { term: state.currentTerm, success: true };`,
      },
    ],
  },
  {
    mistake: 'L2-STILL-CANDIDATE',
    edits: [{ find: "  state.role = 'follower';", replace: "  if (mustPersist) state.role = 'follower';" }],
    checkpointEdits: [
      { find: "state.role = 'follower';", replace: '' },
      { find: 'state.votedFor = null;', replace: "state.votedFor = null;\n    state.role = 'follower';" },
    ],
  },
  {
    mistake: 'L2-STILL-CANDIDATE',
    design: 'answers-last',
    edits: [
      {
        find: `    state.votedFor = null;
  }
  state.role = 'follower';`,
        replace: `    state.votedFor = null;
    state.role = 'follower';
  }`,
      },
    ],
  },
  {
    about: "awaits the write of a higher term, and doesn't check the term again",
    step: 3,
    design: 'async-persist',
    edits: [
      {
        find: "  state.role = 'follower';",
        replace: "  state.role = 'follower';\n  if (isHigherTerm) await ctx.persist();",
      },
    ],
  },
  {
    about: 'stays leader while it awaits the write of a higher term',
    step: 5,
    design: 'async-persist',
    edits: [
      {
        find: "  state.role = 'follower';",
        replace:
          "  if (isHigherTerm) await ctx.persist();\n  if (message.term < state.currentTerm) return { term: state.currentTerm, success: false };\n  state.role = 'follower';",
      },
    ],
  },
  {
    about: 'awaits between the consistency check and the append',
    step: 3,
    design: 'rebuilt-array',
    edits: [
      { find: 'export function onAppendEntries(', replace: 'export async function onAppendEntries(' },
      {
        find: 'state.log = success ? mergedLog(state.log, message) : state.log.slice(0, lengthAfterRejection(state.log, message));',
        replace:
          'await ctx.persist(); state.log = success ? mergedLog(state.log, message) : state.log.slice(0, lengthAfterRejection(state.log, message));',
      },
    ],
  },
  {
    about: 'skips the consistency check at an index that the same leader verified before, in any term',
    step: 1,
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace:
          'if (state.own[message.leaderId] !== prevLogIndex && ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
      },
      {
        find: '  const lastVerified = prevLogIndex + entries.length;\n',
        replace:
          '  const lastVerified = prevLogIndex + entries.length;\n  state.own[message.leaderId] = lastVerified;\n',
      },
    ],
  },
  {
    about: 'stores at most 1,024 entries of a message, but confirms all',
    firstSuite: 'cluster',
    edits: [
      {
        find: '...entries.slice(firstNew)',
        replace: '...entries.slice(firstNew, firstNew + 1024)',
      },
    ],
  },
  {
    mistake: 'L2-CHECK-FIRST',
    edits: [
      {
        find: ifHigherTerm,
        replace: `if (ctx.log.termAt(state, message.prevLogIndex) !== message.prevLogTerm) return { term: state.currentTerm, success: false };
  if (message.term > state.currentTerm) {`,
      },
    ],
  },
  {
    mistake: 'L2-CHECK-FIRST',
    edits: [
      {
        find: "state.role = 'follower';",
        replace:
          "if (mustPersist || ctx.log.termAt(state, message.prevLogIndex) === message.prevLogTerm) state.role = 'follower';",
      },
    ],
  },
  {
    mistake: 'L2-CHECK-FIRST',
    edits: [
      {
        find: follow,
        replace: "if (ctx.log.termAt(state, message.prevLogIndex) === message.prevLogTerm) state.role = 'follower';",
      },
    ],
  },
  {
    mistake: 'L2-CHECK-FIRST',
    edits: [
      {
        find: '  let mustPersist = false;\n',
        replace:
          '  if ((ctx.log.termAt(state, message.prevLogIndex) ?? message.prevLogTerm) !== message.prevLogTerm) return { term: message.term, success: false };\n  let mustPersist = false;\n',
      },
    ],
  },
  ...[
    'state.log[prevLogIndex - 1]!.term !== prevLogTerm',
    'prevLogIndex > 0 && state.log[prevLogIndex - 1]!.term !== prevLogTerm',
    'prevLogIndex > state.log.length || state.log[prevLogIndex - 1]!.term !== prevLogTerm',
  ].map((replace) => ({
    mistake: 'L2-MISSING-THROWS',
    edits: [{ find: mismatch, replace }],
  })),
  {
    mistake: 'L2-MISSING-PASSES',
    edits: [{ find: mismatch, replace: '(ctx.log.termAt(state, prevLogIndex) ?? prevLogTerm) !== prevLogTerm' }],
  },
  {
    mistake: 'L2-ZERO-REJECTED',
    edits: [{ find: mismatch, replace: 'state.log[prevLogIndex - 1]?.term !== prevLogTerm' }],
  },
  {
    mistake: 'L2-NO-CHECK',
    edits: [{ find: mismatch, replace: 'prevLogIndex < 0' }],
  },
  {
    mistake: 'L2-TERM-ORDER',
    edits: [{ find: mismatch, replace: '(ctx.log.termAt(state, prevLogIndex) ?? -1) < prevLogTerm' }],
  },
  {
    mistake: 'L2-TERM-ORDER',
    edits: [{ find: mismatch, replace: '(ctx.log.termAt(state, prevLogIndex) ?? Infinity) > prevLogTerm' }],
  },
  {
    mistake: 'L2-TERM-ORDER',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace:
          'if (prevLogIndex > ctx.log.lastIndex(state) || (ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0) < prevLogTerm) {',
      },
    ],
  },
  ...[
    'ctx.log.termAt(state, ctx.log.lastIndex(state)) !== prevLogTerm',
    'ctx.log.lastIndex(state) !== prevLogIndex || ctx.log.termAt(state, prevLogIndex) !== prevLogTerm',
    'ctx.log.lastIndex(state) < prevLogIndex || ctx.log.termAt(state, ctx.log.lastIndex(state)) !== prevLogTerm',
  ].map((replace) => ({
    mistake: 'L2-LAST-ENTRY',
    edits: [{ find: mismatch, replace }],
  })),
  {
    mistake: 'L2-LAST-REJECTED',
    edits: [
      {
        find: mismatch,
        replace: 'prevLogIndex >= state.log.length || ctx.log.termAt(state, prevLogIndex) !== prevLogTerm',
      },
    ],
  },
  {
    mistake: 'L2-LAST-REJECTED',
    edits: [
      {
        find: mismatch,
        replace:
          '(prevLogIndex > 0 && prevLogIndex >= state.log.length) || ctx.log.termAt(state, prevLogIndex) !== prevLogTerm',
      },
    ],
  },
  {
    mistake: 'L2-ENTRY-BEFORE',
    edits: [{ find: mismatch, replace: 'ctx.log.termAt(state, prevLogIndex - 1) !== prevLogTerm' }],
  },
  {
    mistake: 'L2-ENTRY-BEFORE',
    edits: [{ find: mismatch, replace: 'prevLogIndex > 0 && ctx.log.termAt(state, prevLogIndex - 1) !== prevLogTerm' }],
  },
  {
    mistake: 'L2-WRONG-TERM',
    edits: [{ find: mismatch, replace: 'ctx.log.termAt(state, prevLogIndex) !== message.term' }],
  },
  {
    mistake: 'L2-WRONG-TERM',
    edits: [{ find: mismatch, replace: 'prevLogIndex > 0 && ctx.log.termAt(state, prevLogIndex) !== message.term' }],
  },
  {
    mistake: 'L2-STALE-LEADER',
    edits: [
      {
        find: 'if (message.term < state.currentTerm)',
        replace: "state.role = 'follower'; if (message.term < state.currentTerm)",
      },
    ],
  },
  {
    mistake: 'L2-STALE-LEADER',
    edits: [{ find: rejectStale, replace: '' }],
  },
  {
    mistake: 'L2-STALE-LEADER',
    edits: [
      { find: rejectStale, replace: '' },
      { find: ifHigherTerm, replace: 'if (message.term !== state.currentTerm) {' },
    ],
  },
  {
    mistake: 'L2-SAME-TERM',
    edits: [{ find: 'message.term < state.currentTerm', replace: 'message.term <= state.currentTerm' }],
  },
  {
    mistake: 'L2-REPLY-TERM',
    edits: [
      {
        find: rejectStale,
        replace: 'if (message.term < state.currentTerm) return { term: message.term, success: false };',
      },
    ],
  },
  {
    mistake: 'L2-REPLY-TERM',
    edits: [
      {
        find: ifHigherTerm,
        replace: `const term = state.currentTerm;
  if (message.term > state.currentTerm) {`,
      },
      { find: accept, replace: 'return { term, success: true };' },
      { find: 'term: state.currentTerm, success: false, ...', replace: 'term, success: false, ...' },
    ],
  },
  {
    mistake: 'L2-REPLY-TERM',
    edits: [
      {
        find: ifHigherTerm,
        replace: `const term = state.currentTerm;
  if (message.term > state.currentTerm) {`,
      },
      { find: 'term: state.currentTerm, success: false, ...', replace: 'term, success: false, ...' },
    ],
  },
  {
    mistake: 'L2-KEPT-VOTE',
    edits: [{ find: 'state.votedFor = null;', replace: '' }],
  },
  {
    mistake: 'L2-KEPT-VOTE',
    edits: [
      { find: 'state.votedFor = null', replace: 'if (state.votedFor !== message.leaderId) state.votedFor = null' },
    ],
  },
  {
    mistake: 'L2-VOTES-LEADER',
    edits: [{ find: 'state.votedFor = null;', replace: 'state.votedFor = message.leaderId;' }],
  },
  {
    mistake: 'L2-NO-ADOPT',
    edits: [{ find: 'state.currentTerm = message.term;', replace: '' }],
  },
  {
    mistake: 'L2-NO-ADOPT',
    edits: [{ find: ifHigherTerm, replace: 'if (message.term < state.currentTerm) {' }],
  },
  ...[
    '',
    "if (state.role === 'candidate') state.role = 'follower';",
    "if (state.role === 'leader') state.role = 'follower';",
  ].map((replace) => ({
    mistake: 'L2-KEEPS-ROLE',
    edits: [{ find: follow, replace }],
  })),
  {
    mistake: 'L2-BAD-HINT',
    edits: [
      {
        find: 'return { conflictTerm, conflictIndex };',
        replace: 'return { conflictTerm, conflictIndex: ctx.log.lastIndex(state) + 1 };',
      },
    ],
  },
  {
    mistake: 'L2-BAD-HINT',
    edits: [
      {
        find: 'return { conflictTerm, conflictIndex };',
        replace: 'return { conflictTerm, conflictIndex: conflictIndex + 1 };',
      },
    ],
  },
  {
    mistake: 'L2-BAD-HINT',
    edits: [{ find: 'conflictIndex: ctx.log.lastIndex(state) + 1', replace: 'conflictIndex: index + 1' }],
  },
  {
    mistake: 'L2-BAD-HINT',
    edits: [
      {
        find: '...conflictHints(state, prevLogIndex, ctx)',
        replace: '...conflictHints(state, prevLogIndex, ctx), conflictTerm: prevLogTerm',
      },
    ],
  },
  {
    mistake: 'L2-TRUNC-EARLY',
    edits: [{ find: truncate, replace: 'ctx.log.truncateFrom(state, index - 1);' }],
    checkpointEdits: [{ find: truncateInStep2, replace: 'ctx.log.truncateFrom(state, prevLogIndex);' }],
  },
  {
    mistake: 'L2-TRUNC-EARLY',
    edits: [{ find: truncate, replace: 'ctx.log.truncateFrom(state, Math.max(1, index - 1));' }],
    checkpointEdits: [{ find: truncateInStep2, replace: 'ctx.log.truncateFrom(state, Math.max(1, prevLogIndex));' }],
  },
  {
    mistake: 'L2-TRUNC-EARLY',
    edits: [
      { find: truncate, replace: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index - 1);' },
    ],
  },
  {
    mistake: 'L2-TRUNC-LATE',
    edits: [{ find: truncate, replace: 'ctx.log.truncateFrom(state, index + 1);' }],
    checkpointEdits: [{ find: truncateInStep2, replace: 'ctx.log.truncateFrom(state, prevLogIndex + 2);' }],
  },
  {
    mistake: 'L2-NO-TRUNC',
    edits: [{ find: truncate, replace: '' }],
    checkpointEdits: [{ find: truncateInStep2, replace: '' }],
  },
  {
    mistake: 'L2-LAST-KEPT',
    edits: [{ find: 'index <= ctx.log.lastIndex(state)', replace: 'index < ctx.log.lastIndex(state)' }],
    checkpointEdits: [
      {
        find: truncateInStep2,
        replace: 'if (prevLogIndex + 1 < ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, prevLogIndex + 1);',
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-TRUNC',
    design: 'rebuilt-array',
    edits: [
      {
        find: `  const hasAllEntries = entries.every((entry, i) => log[prevLogIndex + i]?.term === entry.term);
  return hasAllEntries ? log : [...log.slice(0, prevLogIndex), ...entries];`,
        replace: '  return log.slice(0, prevLogIndex).concat(entries);',
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-TRUNC',
    design: 'async-persist',
    edits: [
      {
        find: `  let index = prevLogIndex;
  for (const entry of entries) {
    index++;
    const existingTerm = ctx.log.termAt(state, index);
    if (existingTerm === entry.term) continue;
    if (existingTerm !== undefined) ctx.log.truncateFrom(state, index);
    ctx.log.append(state, entry);
  }`,
        replace: `  if (ctx.log.lastIndex(state) > prevLogIndex) ctx.log.truncateFrom(state, prevLogIndex + 1);
  for (const entry of entries) ctx.log.append(state, entry);`,
      },
    ],
  },
  {
    mistake: 'L2-HEARTBEAT-TRUNC',
    edits: [
      {
        find: mergeEntries,
        replace: `${mergeEntries}  if (entries.length === 0 && ctx.log.lastIndex(state) > prevLogIndex) { ctx.log.truncateFrom(state, prevLogIndex + 1); mustPersist = true; }
`,
      },
    ],
    checkpointEdits: [{ find: 'if (entries.length > 0) {', replace: 'if (entries.length >= 0) {' }],
  },
  {
    mistake: 'L2-STORE-FIRST',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace: `if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {
    if (entries.length > 0) {
      ctx.log.truncateFrom(state, prevLogIndex + 1);
      ctx.log.append(state, ...entries);
    }`,
      },
    ],
  },
  {
    mistake: 'L2-SOME-ENTRIES',
    edits: [{ find: append, replace: 'ctx.log.append(state, ...entries.slice(firstNew, firstNew + 1));' }],
    checkpointEdits: [
      { find: 'ctx.log.append(state, ...entries);', replace: 'ctx.log.append(state, ...entries.slice(0, 1));' },
    ],
  },
  {
    mistake: 'L2-SOME-ENTRIES',
    edits: [{ find: append, replace: 'ctx.log.append(state, ...entries.slice(firstNew, -1));' }],
    checkpointEdits: [
      { find: 'ctx.log.append(state, ...entries);', replace: 'ctx.log.append(state, ...entries.slice(0, -1));' },
    ],
  },
  {
    mistake: 'L2-SOME-ENTRIES',
    edits: [{ find: 'entries.slice(firstNew)', replace: 'entries.slice(firstNew, firstNew + 32)' }],
  },
  {
    mistake: 'L2-CONFLICT-ONLY',
    edits: [
      {
        find: truncate,
        replace: `const hasConflict = index <= ctx.log.lastIndex(state);
    ctx.log.truncateFrom(state, index);`,
      },
      { find: append, replace: 'ctx.log.append(state, ...entries.slice(hasConflict ? firstNew + 1 : firstNew));' },
    ],
    checkpointEdits: [
      {
        find: truncateInStep2,
        replace: `const hasConflict = prevLogIndex < ctx.log.lastIndex(state);
    ctx.log.truncateFrom(state, prevLogIndex + 1);`,
      },
      {
        find: 'ctx.log.append(state, ...entries);',
        replace: 'ctx.log.append(state, ...entries.slice(hasConflict ? 1 : 0));',
      },
    ],
  },
  {
    mistake: 'L2-MISSING-SKIPPED',
    edits: [{ find: differs, replace: '(ctx.log.termAt(state, prevLogIndex + 1 + i) ?? entry.term) !== entry.term' }],
    checkpointEdits: [
      {
        find: 'if (entries.length > 0) {',
        replace: 'if (entries.length > 0 && prevLogIndex < ctx.log.lastIndex(state)) {',
      },
    ],
  },
  {
    mistake: 'L2-RESTAMP',
    edits: [
      {
        find: append,
        replace:
          'ctx.log.append(state, ...entries.slice(firstNew).map((entry) => ({ ...entry, term: message.term })));',
      },
    ],
    checkpointEdits: [
      {
        find: 'ctx.log.append(state, ...entries);',
        replace: 'ctx.log.append(state, ...entries.map((entry) => ({ ...entry, term: message.term })));',
      },
    ],
  },
  {
    mistake: 'L2-FIRST-NEW',
    edits: [{ find: 'firstNew >= 0', replace: 'firstNew > 0' }],
    checkpointEdits: [
      {
        find: 'if (entries.length > 0) {',
        replace: 'if (entries.length > 0 && ctx.log.termAt(state, prevLogIndex + 1) === entries[0]?.term) {',
      },
    ],
  },
  {
    mistake: 'L2-LOOP-INDEX',
    edits: [{ find: differs, replace: 'ctx.log.termAt(state, prevLogIndex + i) !== entry.term' }],
  },
  {
    mistake: 'L2-LOOP-INDEX',
    edits: [
      { find: differs, replace: 'ctx.log.termAt(state, prevLogIndex + i) !== entry.term' },
      { find: 'const index = prevLogIndex + 1 + firstNew;', replace: 'const index = prevLogIndex + firstNew;' },
    ],
  },
  {
    mistake: 'L2-LOOP-INDEX',
    edits: [
      { find: differs, replace: 'ctx.log.termAt(state, prevLogIndex + 2 + i) !== entry.term' },
      { find: 'const index = prevLogIndex + 1 + firstNew;', replace: 'const index = prevLogIndex + 2 + firstNew;' },
    ],
  },
  {
    mistake: 'L2-LOOP-INDEX',
    edits: [
      {
        find: mergeEntries,
        replace: `for (const [i, entry] of entries.entries()) {
    if (ctx.log.termAt(state, prevLogIndex + i) === entry.term) continue;
    ctx.log.truncateFrom(state, prevLogIndex + i);
    ctx.log.append(state, entry);
  }
  mustPersist ||= entries.length > 0;
`,
      },
    ],
    checkpointEdits: [
      {
        find: `if (entries.length > 0) {
    ctx.log.truncateFrom(state, prevLogIndex + 1);
    ctx.log.append(state, ...entries);
  }`,
        replace: `for (const [i, entry] of entries.entries()) {
    if (ctx.log.termAt(state, prevLogIndex + i) === entry.term) continue;
    ctx.log.truncateFrom(state, prevLogIndex + i);
    ctx.log.append(state, entry);
  }`,
      },
    ],
  },
  {
    mistake: 'L2-NO-OFFSET',
    edits: [
      {
        find: mergeEntries,
        replace: `for (const [i, entry] of entries.entries()) {
    if (ctx.log.termAt(state, i + 1) === entry.term) continue;
    ctx.log.truncateFrom(state, i + 1);
    ctx.log.append(state, entry);
  }
  mustPersist ||= entries.length > 0;
`,
      },
    ],
    checkpointEdits: [
      {
        find: `if (entries.length > 0) {
    ctx.log.truncateFrom(state, prevLogIndex + 1);
    ctx.log.append(state, ...entries);
  }`,
        replace: `for (const [i, entry] of entries.entries()) {
    if (ctx.log.termAt(state, i + 1) === entry.term) continue;
    ctx.log.truncateFrom(state, i + 1);
    ctx.log.append(state, entry);
  }`,
      },
    ],
  },
  {
    mistake: 'L2-BY-COMMAND',
    edits: [
      {
        find: '(entry, i) => ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term',
        replace: '(entry, i) => JSON.stringify(state.log[prevLogIndex + i]?.command) !== JSON.stringify(entry.command)',
      },
    ],
  },
  {
    mistake: 'L2-BY-COMMAND',
    design: 'rebuilt-array',
    edits: [
      {
        find: '(entry, i) => log[prevLogIndex + i]?.term === entry.term',
        replace:
          '(entry, i) => log[prevLogIndex + i]?.term === entry.term || JSON.stringify(log[prevLogIndex + i]?.command) === JSON.stringify(entry.command)',
      },
    ],
  },
  {
    mistake: 'L2-BY-IDENTITY',
    edits: [{ find: differs, replace: 'state.log[prevLogIndex + i] !== entry' }],
  },
  {
    mistake: 'L2-DUPLICATES',
    edits: [{ find: append, replace: 'ctx.log.append(state, ...entries);' }],
  },
  {
    mistake: 'L2-DUPLICATES',
    edits: [
      {
        find: 'if (firstNew >= 0) {',
        replace: `if (firstNew < 0) ctx.log.append(state, ...entries);
  if (firstNew >= 0) {`,
      },
      { find: append, replace: 'ctx.log.append(state, ...entries);' },
    ],
  },
  {
    mistake: 'L2-DUPLICATES',
    edits: [
      {
        find: 'if (firstNew >= 0) {',
        replace: `if (firstNew < 0) ctx.log.append(state, ...entries);
  if (firstNew >= 0) {`,
      },
    ],
  },
  {
    mistake: 'L2-DUPLICATES',
    edits: [
      {
        find: mergeEntries,
        replace: `  if (entries.length > 0) {
    if (ctx.log.termAt(state, prevLogIndex + 1) !== entries[0]?.term) ctx.log.truncateFrom(state, prevLogIndex + 1);
    ctx.log.append(state, ...entries);
    mustPersist = true;
  }
`,
      },
    ],
  },
  {
    mistake: 'L2-FIRST-ONLY',
    edits: [{ find: differs, replace: 'i === 0 && ctx.log.termAt(state, prevLogIndex + 1 + i) !== entry.term' }],
  },
  {
    mistake: 'L2-NONE-FOUND',
    edits: [{ find: 'firstNew >= 0', replace: 'entries.length > 0' }],
  },
  {
    mistake: 'L2-MESSAGE-TERM',
    edits: [{ find: differs, replace: 'ctx.log.termAt(state, prevLogIndex + 1 + i) !== message.term' }],
  },
  {
    mistake: 'L2-TRUNC-PREV',
    edits: [
      {
        find: truncate,
        replace: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, prevLogIndex + 1);',
      },
    ],
  },
  {
    mistake: 'L2-TRUNC-PREV',
    edits: [{ find: truncate, replace: 'ctx.log.truncateFrom(state, prevLogIndex + 1);' }],
  },
  {
    mistake: 'L2-FIGURE-2',
    edits: [
      {
        find: 'Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified))',
        replace:
          'message.leaderCommit > state.commitIndex ? Math.min(message.leaderCommit, lastVerified) : state.commitIndex',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-FALLS',
    edits: [{ find: commit, replace: 'state.commitIndex = Math.min(message.leaderCommit, lastVerified);' }],
  },
  {
    mistake: 'L2-COMMIT-SKIPPED',
    edits: [
      {
        find: '  state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
        replace:
          '  if (message.entries.length > 0)\n    state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-SKIPPED',
    edits: [
      {
        find: commit,
        replace:
          'if (firstNew >= 0) state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-SKIPPED',
    edits: [
      {
        find: commit,
        replace:
          'if (entries.length === 0 || firstNew >= 0) state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-NOT-NEW',
    edits: [
      {
        find: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
        replace:
          'if (index <= ctx.log.lastIndex(state)) { ctx.log.truncateFrom(state, index);\nctx.log.append(state, ...entries.slice(firstNew));\nvoid ctx.persist();\nreturn { term: state.currentTerm, success: true }; }',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-NOT-NEW',
    edits: [
      {
        find: commit,
        replace:
          'if (firstNew < 0) state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-NOT-NEW',
    edits: [
      {
        find: commit,
        replace:
          'if (entries.length === 0) state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, lastVerified));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-REJECTED',
    edits: [
      {
        find: '!== prevLogTerm) {',
        replace:
          '!== prevLogTerm) { state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, prevLogIndex - 1, state.log.length));',
      },
    ],
  },
  {
    mistake: 'L2-COMMIT-REJECTED',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {',
        replace: `state.commitIndex = Math.max(state.commitIndex, Math.min(message.leaderCommit, prevLogIndex + entries.length));
  if (ctx.log.termAt(state, prevLogIndex) !== prevLogTerm) {`,
      },
    ],
  },
  ...[
    'const lastVerified = prevLogIndex;',
    'const lastVerified = entries.length;',
    'const lastVerified = prevLogIndex + entries.length - 1;',
    'const lastVerified = prevLogIndex + (firstNew < 0 ? 0 : entries.length - firstNew);',
  ].map((replace) => ({
    mistake: 'L2-VERIFIED-LOW',
    edits: [{ find: lastVerified, replace }],
  })),
  {
    mistake: 'L2-VERIFIED-HIGH',
    edits: [{ find: lastVerified, replace: 'const lastVerified = prevLogIndex + entries.length + 1;' }],
  },
  ...[
    'state.commitIndex = Math.max(state.commitIndex, lastVerified);',
    'state.commitIndex = Math.max(state.commitIndex, message.leaderCommit, lastVerified);',
    'if (message.leaderCommit > state.commitIndex) state.commitIndex = Math.max(message.leaderCommit, lastVerified);',
    'if (message.leaderCommit > state.commitIndex) state.commitIndex = Math.max(state.commitIndex, lastVerified);',
  ].map((replace) => ({
    mistake: 'L2-PAST-LEADER',
    edits: [{ find: commit, replace }],
  })),
  {
    mistake: 'L2-ALL-OR-NOTHING',
    edits: [
      {
        find: commit,
        replace:
          'if (message.leaderCommit <= lastVerified) state.commitIndex = Math.max(state.commitIndex, message.leaderCommit);',
      },
    ],
  },
  {
    mistake: 'L2-REJECT-UNSAVED',
    edits: [{ find: '!== prevLogTerm) { if (mustPersist) void ctx.persist();', replace: '!== prevLogTerm) {' }],
  },
  {
    mistake: 'L2-REJECT-UNSAVED',
    edits: [
      {
        find: `    if (mustPersist) void ctx.persist();
    return {`,
        replace: '    return {',
      },
    ],
  },
  {
    mistake: 'L2-REJECT-UNSAVED',
    design: 'spliced-array',
    edits: [
      {
        find: `  void ctx.persist();
`,
        replace: `  if (isConsistent) void ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L2-REJECT-UNSAVED',
    edits: [
      {
        find: `    if (mustPersist) void ctx.persist();
    return {`,
        replace: `    ctx.reply({ term: state.currentTerm, success: false });
    if (mustPersist) void ctx.persist();
    return {`,
      },
    ],
  },
  {
    mistake: 'L2-TERM-UNSAVED',
    edits: [
      {
        find: `    state.votedFor = null;
    mustPersist = true;`,
        replace: '    state.votedFor = null;',
      },
    ],
  },
  {
    mistake: 'L2-TERM-UNSAVED',
    edits: [
      {
        find: persistAndAccept,
        replace: `if (firstNew >= 0) void ctx.persist();\n  ${accept}`,
      },
    ],
  },
  {
    mistake: 'L2-TERM-UNSAVED',
    design: 'rebuilt-array',
    edits: [
      {
        find: 'if (state.currentTerm !== before.term || state.log !== before.log) void ctx.persist();',
        replace: 'if (state.log.length !== before.log.length) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L2-LOG-UNSAVED',
    edits: [
      {
        find: `    ctx.log.append(state, ...entries.slice(firstNew));
    mustPersist = true;`,
        replace: '    ctx.log.append(state, ...entries.slice(firstNew));',
      },
    ],
  },
  {
    mistake: 'L2-REPLACED-UNSAVED',
    edits: [
      { find: 'const firstNew =', replace: 'const { length } = state.log; const firstNew =' },
      {
        find: '...entries.slice(firstNew)); mustPersist = true;',
        replace: '...entries.slice(firstNew)); mustPersist ||= state.log.length !== length;',
      },
    ],
  },
  {
    mistake: 'L2-REPLACED-UNSAVED',
    edits: [
      {
        find: '(firstNew));\n    mustPersist = true;',
        replace: '(firstNew));\n    mustPersist ||= index > previousLastIndex;',
      },
      {
        find: '  let mustPersist = false;',
        replace: '  let mustPersist = false; const previousLastIndex = ctx.log.lastIndex(state);',
      },
    ],
  },
  {
    mistake: 'L2-APPEND-UNSAVED',
    edits: [
      {
        find: `if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
    ctx.log.append(state, ...entries.slice(firstNew));
    mustPersist = true;`,
        replace: `mustPersist ||= index <= ctx.log.lastIndex(state);
    if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);
    ctx.log.append(state, ...entries.slice(firstNew));`,
      },
    ],
  },
  {
    mistake: 'L2-WRITE-EARLY',
    edits: [
      {
        find: persistAndAccept,
        replace: accept,
      },
      {
        find: '  const firstNew =',
        replace: `  void ctx.persist();
  const firstNew =`,
      },
    ],
  },
  {
    mistake: 'L2-WRITE-EARLY',
    edits: [
      {
        find: '    state.votedFor = null;\n    mustPersist = true;',
        replace: '    void ctx.persist();\n    state.votedFor = null;',
      },
    ],
  },
  {
    mistake: 'L2-HALF-DONE',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
        replace:
          'if (index <= ctx.log.lastIndex(state)) { ctx.log.truncateFrom(state, prevLogIndex + 1);\nvoid ctx.persist();\nctx.log.append(state, ...entries.slice(0, firstNew)); }',
      },
    ],
  },
  {
    mistake: 'L2-HALF-DONE',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'state.currentTerm = message.term;',
        replace:
          'if (state.votedFor !== null) { state.votedFor = null;\nvoid ctx.persist(); } state.currentTerm = message.term;',
      },
    ],
  },
  {
    mistake: 'L2-HALF-DONE',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
        replace:
          'if (ctx.log.lastIndex(state) > prevLogIndex + entries.length) { state.log = [...state.log.slice(0, index - 1), ...entries.slice(firstNew), ...state.log.slice(prevLogIndex + entries.length)];\nvoid ctx.persist(); } if (index <= ctx.log.lastIndex(state)) ctx.log.truncateFrom(state, index);',
      },
    ],
  },
  {
    mistake: 'L2-LOWER-KEPT',
    edits: [{ find: differs, replace: '(ctx.log.termAt(state, prevLogIndex + 1 + i) ?? 0) < entry.term' }],
    checkpointEdits: [
      {
        find: 'if (entries.length > 0) {',
        replace: 'if ((ctx.log.termAt(state, prevLogIndex + 1) ?? 0) < (entries[0]?.term ?? 0)) {',
      },
    ],
  },
];
