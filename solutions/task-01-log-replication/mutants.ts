import type { Mutants } from '#mistake';

const initNext = 'state.nextIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex]));';
const initMatch = 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));';
const entries = 'entries: ctx.log.entriesFrom(state, nextIndex),';
const leaderCommit = 'leaderCommit: state.commitIndex,';
const prevLogTerm = 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0';
const append = 'ctx.log.append(state, { term: state.currentTerm, command: message.command });';
const confirmed = 'request.prevLogIndex + request.entries.length';
const raisedNext = 'Math.max(nextIndex, state.matchIndex[from] + 1)';
const lowerNext = 'state.nextIndex[from] = nextIndex - 1;';
const isHigherTerm = 'reply.term > state.currentTerm';
const isNewRejection = 'request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L1-MATCH-AT-REPLY',
    puzzle: {
      name: 'hasty-leader',
      wrong: "After any successful reply, the leader sets the follower's matchIndex to the end of the leader's log.",
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Set matchIndex from the request that was answered: its prevLogIndex plus the number of its entries.',
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'fire', node: 'S1', timer: 'heartbeat' },
      ],
    },
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
      },
    ],
    checkpointEdits: [{ find: 'request.prevLogIndex + request.entries.length', replace: 'ctx.log.lastIndex(state)' }],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace:
          'state.matchIndex[from] = Math.max(matchIndex, (state.nextIndex[from] ?? 1) - 1 + ctx.log.entriesFrom(state, state.nextIndex[from] ?? 1).length);',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace:
          'state.matchIndex[from] = Math.max(matchIndex, request.entries.length > 0 ? ctx.log.lastIndex(state) : request.prevLogIndex);',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    edits: [
      {
        find: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));',
        replace: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex - 1]));',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    puzzle: {
      name: 'trusting-leader',
      wrong: 'A new leader initialises each matchIndex to its last log index + 1, instead of 0.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Start each matchIndex at 0, and raise it only when the follower confirms entries.',
      level: 2,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));',
        replace: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, nextIndex]));',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    edits: [
      {
        find: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));',
        replace: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, state.commitIndex]));',
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else if (nextIndex > 1) {',
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else {',
      },
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
`,
        replace: `    state.nextIndex[from] = Math.max(1, nextIndex - 1);
`,
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else if (request.prevLogIndex > 0) {',
      },
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
`,
        replace: `    state.nextIndex[from] = request.prevLogIndex;
`,
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > 0) {',
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else {',
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else if (request.prevLogIndex > matchIndex) {',
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else {',
      },
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
`,
        replace: `    state.nextIndex[from] = Math.max(0, nextIndex - 1);
`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    edits: [
      {
        find: `if (state.role !== 'leader' || request.term !== state.currentTerm) return;`,
        replace: `if (state.role !== 'leader') return;`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    edits: [
      {
        find: `if (state.role !== 'leader' || request.term !== state.currentTerm) return;`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    edits: [
      {
        find: `if (state.role !== 'leader' || request.term !== state.currentTerm) return;`,
        replace: `if (state.role !== 'leader' || (request.term !== state.currentTerm && !reply.success)) return;`,
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command: message.command }',
        replace: 'message as never',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command: message.command }',
        replace: '{ term: message.term ?? state.currentTerm, command: message.command }',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command: message.command }',
        replace: '{ term: state.currentTerm, ...message }',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command: message.command }',
        replace:
          '{ term: ctx.log.termAt(state, ctx.log.lastIndex(state)) || state.currentTerm, command: message.command }',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    edits: [
      {
        find: '{ term: state.currentTerm, command: message.command }',
        replace: '{ term: Math.max(message.term ?? 0, state.currentTerm), command: message.command }',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    edits: [
      {
        find: 'const prevLogIndex = nextIndex - 1;',
        replace: 'const prevLogIndex = ctx.log.lastIndex(state);',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    edits: [
      {
        find: 'const prevLogIndex = nextIndex - 1;',
        replace: 'const prevLogIndex = nextIndex;',
      },
    ],
  },
  {
    mistake: 'L1-NO-BACKTRACK',
    edits: [
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L1-NO-BACKTRACK',
    edits: [
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
    ctx.send(from, makeAppendEntries(state, from, ctx));`,
        replace: '    ctx.send(from, { ...request, term: state.currentTerm });',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    puzzle: {
      name: 'wrong-place',
      wrong: 'The leader sets prevLogIndex to its last log index − 1, regardless of which entries it sends.',
      goal: 'Make two servers store different commands at the same index and term.',
      breaks: 'LM',
      fix: 'Set prevLogIndex to the index just before the first entry that is sent.',
      level: 2,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: 'const prevLogIndex = nextIndex - 1;',
        replace: 'const prevLogIndex = Math.max(0, ctx.log.lastIndex(state) - 1);',
      },
    ],
  },
  {
    mistake: 'G-NONDET',
    step: 4,
    edits: [
      {
        find: `    ctx.send(from, makeAppendEntries(state, from, ctx));
  }
}`,
        replace: `    if (Math.random() < 0.9) ctx.send(from, makeAppendEntries(state, from, ctx));
  }
}`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 6,
    design: 'stop-and-wait',
    edits: [
      {
        find: 'const MAX_ENTRIES = 2;',
        replace: 'const MAX_ENTRIES = 2;\nlet sharedInFlight: Record<NodeId, Index | undefined> = {};',
      },
      { find: `  state.own['awaited'] = {};\n`, replace: '  sharedInFlight = {};\n' },
      { find: `return state.own['awaited'] as Record<NodeId, Index | undefined>;`, replace: 'return sharedInFlight;' },
    ],
  },
  {
    mistake: 'G-STALE-AWAIT',
    step: 6,
    edits: [
      {
        find: 'export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {',
        replace:
          'export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {',
      },
      {
        find: `  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));
  void ctx.persist();`,
        replace: `  await ctx.persist();
  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));`,
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    design: 'conflict-hints',
    edits: [
      {
        find: 'const confirmedIndex = request.prevLogIndex + request.entries.length;',
        replace: 'const confirmedIndex = state.log.length;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    design: 'stop-and-wait',
    edits: [
      {
        find: 'const confirmedIndex = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: 'const confirmedIndex = Math.max(matchIndex, ctx.log.lastIndex(state));',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    design: 'pipelined',
    edits: [
      {
        find: '    state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: `    const upTo = (state.nextIndex[from] ?? 1) - 1;
    state.matchIndex[from] = Math.max(matchIndex, upTo);`,
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-REPLY',
    design: 'heartbeat-only',
    edits: [
      {
        find: 'export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {',
        replace: `function lastSent(state: RaftState): Record<NodeId, number> {
  return (state.own['lastSent'] ??= {}) as Record<NodeId, number>;
}

export function makeAppendEntries(state: RaftState, peer: NodeId, ctx: RaftContext): AppendEntries {
  lastSent(state)[peer] = state.log.length;`,
      },
      {
        find: 'reply.success ? request.prevLogIndex + request.entries.length : matchIndex',
        replace: 'reply.success ? (lastSent(state)[from] ?? 0) : matchIndex',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    design: 'conflict-hints',
    edits: [
      {
        find: 'state.matchIndex[peer] = 0;',
        replace: 'state.matchIndex[peer] = ctx.log.lastIndex(state);',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    design: 'stop-and-wait',
    edits: [
      {
        find: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));',
        replace: 'state.matchIndex = { ...state.nextIndex };',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    edits: [{ find: '[peer, 0]', replace: '[peer, 1]' }],
  },
  {
    mistake: 'L1-STALE-REJECT',
    design: 'conflict-hints',
    edits: [
      {
        find: '    } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1 && request.prevLogIndex > matchIndex) {',
        replace: '    } else {',
      },
      {
        find: 'Math.min(request.prevLogIndex, Math.max(matchIndex + 1, hintedIndex))',
        replace: 'Math.max(1, Math.min(request.prevLogIndex, hintedIndex))',
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    design: 'stop-and-wait',
    edits: [
      {
        find: `  if (inFlight(state)[from] !== request.prevLogIndex) return;
`,
        replace: '',
      },
      {
        find: `  } else if (request.prevLogIndex > matchIndex) {
    state.nextIndex[from] = request.prevLogIndex;
  }`,
        replace: `  } else {
    state.nextIndex[from] = Math.max(1, request.prevLogIndex);
  }`,
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    design: 'heartbeat-only',
    edits: [
      {
        find: `  } else if (!reply.success && request.prevLogIndex > matchIndex && request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
    state.nextIndex[from] = matchIndex + 1 + Math.floor((request.prevLogIndex - matchIndex) / 2);`,
        replace: `  } else if (!reply.success) {
    const half = Math.ceil(request.prevLogIndex / 2);
    state.nextIndex[from] = half > 0 ? half : 1;`,
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    design: 'pipelined',
    edits: [
      {
        find: `  if (request.prevLogIndex <= matchIndex) return;
`,
        replace: '',
      },
      {
        find: '    state.nextIndex[from] = matchIndex + 1;',
        replace: '    state.nextIndex[from] = Math.max(1, matchIndex);',
      },
      {
        find: '    state.nextIndex[from] = request.prevLogIndex;',
        replace: '    state.nextIndex[from] = request.prevLogIndex || 1;',
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    design: 'heartbeat-only',
    edits: [
      {
        find: `  } else if (!reply.success && request.prevLogIndex > matchIndex && request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
    state.nextIndex[from] = matchIndex + 1 + Math.floor((request.prevLogIndex - matchIndex) / 2);`,
        replace: `  } else if (!reply.success) {
    state.nextIndex[from]!--;`,
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    design: 'conflict-hints',
    edits: [
      {
        find: `    } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1 && request.prevLogIndex > matchIndex) {
      const hintedIndex = nextIndexFromHints(state, request.prevLogIndex, reply, ctx);
      state.nextIndex[from] = Math.min(request.prevLogIndex, Math.max(matchIndex + 1, hintedIndex));`,
        replace: `    } else {
      state.nextIndex[from] = reply.conflictIndex ?? (state.nextIndex[from] ?? 1) - 1;`,
      },
    ],
  },
  {
    mistake: 'L1-UNDERFLOW',
    design: 'pipelined',
    edits: [
      {
        find: `  if (request.prevLogIndex <= matchIndex) return;
`,
        replace: '',
      },
      {
        find: `  } else if (request.prevLogIndex === (state.nextIndex[from] ?? 1) - 1) {
    state.nextIndex[from] = request.prevLogIndex;
  } else {
    return;
  }`,
        replace: `  } else {
    const before = state.nextIndex[from] ?? 1;
    state.nextIndex[from] = before - 1;
  }`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    design: 'conflict-hints',
    edits: [
      {
        find: `state.role === 'leader' && request.term === state.currentTerm`,
        replace: `state.role === 'leader'`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    design: 'heartbeat-only',
    edits: [
      {
        find: `state.role !== 'leader' || reply.term !== state.currentTerm || request.term !== reply.term`,
        replace: `state.role !== 'leader'`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-TERM-REPLY',
    design: 'pipelined',
    edits: [
      {
        find: `  if (state.role !== 'leader' || request.term !== state.currentTerm) return;
  const matchIndex`,
        replace: `  if (state.role !== 'leader' || reply.term > request.term) return;
  const matchIndex`,
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    design: 'heartbeat-only',
    edits: [
      {
        find: 'state.log.push({ term: state.currentTerm, command: message.command });',
        replace: 'state.log.push({ ...message, term: message.term ?? state.currentTerm });',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    design: 'stop-and-wait',
    edits: [
      {
        find: '{ command }: ClientCommand',
        replace: '{ command, term }: ClientCommand',
      },
      {
        find: '{ command, term: state.currentTerm }',
        replace: '{ command, term: term ?? state.currentTerm }',
      },
    ],
  },
  {
    mistake: 'L1-CLIENT-TERM',
    design: 'conflict-hints',
    edits: [
      {
        find: '  ctx.log.append(state, { term: state.currentTerm, command: message.command });',
        replace: `  const previous = state.log.at(-1);
  const term = previous === undefined ? state.currentTerm : previous.term;
  ctx.log.append(state, { term, command: message.command });`,
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    design: 'heartbeat-only',
    edits: [
      {
        find: `    prevLogIndex: nextIndex - 1,
    prevLogTerm: state.log[nextIndex - 2]?.term ?? 0,`,
        replace: `    prevLogIndex: state.log.length,
    prevLogTerm: state.log.at(-1)?.term ?? 0,`,
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    design: 'conflict-hints',
    edits: [
      {
        find: 'const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;',
        replace: 'const prevLogIndex = state.nextIndex[peer] ?? 1;',
      },
      {
        find: 'ctx.log.entriesFrom(state, prevLogIndex + 1)',
        replace: 'ctx.log.entriesFrom(state, prevLogIndex)',
      },
    ],
  },
  {
    mistake: 'L1-NO-BACKTRACK',
    design: 'stop-and-wait',
    edits: [
      {
        find: `    state.nextIndex[from] = request.prevLogIndex;
`,
        replace: `    state.nextIndex[from] = request.prevLogIndex + 1;
`,
      },
    ],
  },
  {
    mistake: 'L1-NO-BACKTRACK',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = request.prevLogIndex + 1;' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: lowerNext, replace: 'state.nextIndex[from] = request.prevLogIndex + 1;' },
    ],
  },
  {
    mistake: 'G-NONDET',
    step: 2,
    design: 'heartbeat-only',
    second: true,
    edits: [
      {
        find: `  const nextIndex = state.nextIndex[peer] ?? 1;
`,
        replace: `  const nextIndex = state.nextIndex[peer] ?? 1;
  state.own[\`sent \${peer}\`] = new Date().toISOString();
`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 4,
    second: true,
    edits: [
      {
        find: 'export function becomeLeader',
        replace: `const confirmed: Record<string, number> = {};
export function becomeLeader`,
      },
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: `confirmed[from] = Math.max(confirmed[from] ?? 0, request.prevLogIndex + request.entries.length);
    state.matchIndex[from] = confirmed[from];`,
      },
    ],
  },
  {
    mistake: 'G-STALE-AWAIT',
    step: 6,
    design: 'conflict-hints',
    second: true,
    edits: [
      {
        find: `export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {
`,
        replace: `export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {
`,
      },
      {
        find: `  void ctx.persist();
  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));`,
        replace: `  const entryPersisted = ctx.persist();
  await entryPersisted;
  await replicate(state, ctx);`,
      },
      {
        find: 'export function makeAppendEntries(',
        replace: `async function replicate(state: RaftState, ctx: RaftContext): Promise<void> {
  ctx.peers.forEach((peer) => ctx.send(peer, makeAppendEntries(state, peer, ctx)));
}

export function makeAppendEntries(`,
      },
    ],
  },
  {
    mistake: 'L1-NO-PERSIST',
    edits: [{ find: 'ctx));\n  void ctx.persist();', replace: 'ctx));' }],
  },
  {
    mistake: 'L1-NO-PERSIST',
    design: 'heartbeat-only',
    second: true,
    edits: [{ find: '  await ctx.persist();\n', replace: '' }],
  },
  {
    mistake: 'L1-STALE-SUCCESS',
    edits: [
      {
        find: 'Math.max(matchIndex, request.prevLogIndex + request.entries.length)',
        replace: 'request.prevLogIndex + request.entries.length',
      },
    ],
  },
  {
    mistake: 'L1-STALE-SUCCESS',
    design: 'heartbeat-only',
    edits: [{ find: 'if (confirmedIndex > matchIndex) {', replace: 'if (confirmedIndex !== matchIndex) {' }],
  },
  {
    mistake: 'L1-STALE-SUCCESS',
    edits: [
      {
        find: 'Math.max(matchIndex, request.prevLogIndex + request.entries.length)',
        replace: 'request.prevLogIndex + request.entries.length',
      },
      { find: raisedNext, replace: 'state.matchIndex[from] + 1' },
    ],
  },
  {
    mistake: 'L1-KEPT-VOTE',
    edits: [{ find: '    state.votedFor = null;\n', replace: '' }],
  },
  {
    mistake: 'L1-KEPT-VOTE',
    design: 'heartbeat-only',
    edits: [{ find: 'state.votedFor = null;', replace: 'if (state.votedFor !== ctx.id) state.votedFor = null;' }],
  },
  {
    about: 'stays leader until the higher term is on disk',
    step: 6,
    edits: [
      {
        find: "    state.role = 'follower';\n    void ctx.persist();",
        replace: "    void ctx.persist().then(() => (state.role = 'follower'));",
      },
    ],
  },
  {
    about: 'never persists a command that arrives during a write',
    step: 5,
    edits: [
      {
        find: 'ctx));\n  void ctx.persist();',
        replace:
          "ctx));\n  if (state.own['writing']) return;\n  state.own['writing'] = true;\n  void ctx.persist().then(() => (state.own['writing'] = false));",
      },
    ],
  },
  {
    about: "sends AppendEntries after its write, in the new leader's term if it has stepped down meanwhile",
    step: 6,
    design: 'sent-ahead',
    edits: [
      {
        find: '  for (const peer of ctx.peers) ctx.send(peer, makeAppendEntries(state, peer, ctx));\n  void ctx.persist();',
        replace:
          '  void ctx.persist().then(() => ctx.peers.forEach((peer) => ctx.send(peer, makeAppendEntries(state, peer, ctx))));',
      },
    ],
  },
  {
    about: 'retries after a write without checking the term again',
    step: 6,
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      {
        find: 'state.nextIndex[from] = nextIndex - 1;',
        replace: 'await ctx.persist(); state.nextIndex[from] = nextIndex - 1;',
      },
    ],
  },
  {
    about: 'clears its vote after a write, although it may have voted again meanwhile',
    step: 6,
    design: 'conflict-hints',
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      { find: 'state.votedFor = null;', replace: 'await ctx.persist(); state.votedFor = null;' },
    ],
  },
  {
    about: 'does not persist when it has no peers',
    step: 5,
    edits: [
      {
        find: '  ctx.log.append(state, { term: state.currentTerm, command: message.command });',
        replace:
          '  ctx.log.append(state, { term: state.currentTerm, command: message.command });\n  if (ctx.peers.length === 0) return;',
      },
    ],
  },
  {
    about: 'lowers nextIndex by at most 64 entries',
    step: 5,
    edits: [
      {
        find: 'request.prevLogIndex > matchIndex',
        replace: 'request.prevLogIndex > Math.max(matchIndex, state.log.length - 64)',
      },
    ],
  },
  {
    about: 'clears its vote on a duplicate reply from the new term',
    step: 6,
    edits: [
      {
        find: 'reply.term > state.currentTerm',
        replace: "reply.term > state.currentTerm || (state.role !== 'leader' && reply.term === state.currentTerm)",
      },
    ],
  },
  {
    about: 'treats the entries before conflictIndex as confirmed',
    design: 'conflict-hints',
    edits: [
      {
        find: 'const hintedIndex =',
        replace: 'state.matchIndex[from] = Math.max(matchIndex, (reply.conflictIndex ?? 1) - 1); const hintedIndex =',
      },
    ],
  },
  {
    about: 'treats all pipelined entries as confirmed by one success',
    design: 'pipelined',
    edits: [
      {
        find: 'setStreaming(state, from, true);',
        replace: 'state.matchIndex[from] = state.nextIndex[from] - 1; setStreaming(state, from, true);',
      },
    ],
  },
  {
    about: 'ignores rejections while it pipelines',
    design: 'pipelined',
    edits: [{ find: 'setStreaming(state, from, false); state.nextIndex[from] = matchIndex + 1;', replace: 'return;' }],
  },
  {
    about: 'never resends entries while it waits for a reply',
    design: 'stop-and-wait',
    edits: [
      { find: 'const isMatchFound =', replace: 'const isMatchFound = inFlight(state)[peer] === undefined &&' },
      {
        find: 'inFlight(state)[from] = undefined;',
        replace:
          'if (reply.success && request.entries.length === 0 && request.prevLogIndex === state.matchIndex[from] && request.prevLogIndex < ctx.log.lastIndex(state)) return; inFlight(state)[from] = undefined;',
      },
    ],
  },
  {
    about: "resets its followers' progress only after a write",
    step: 1,
    edits: [
      {
        find: 'export function becomeLeader(state: RaftState, ctx: RaftContext): void {',
        replace:
          'export async function becomeLeader(state: RaftState, ctx: RaftContext): Promise<void> { await ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L1-NEXT-INIT',
    edits: [{ find: '[peer, nextIndex]', replace: '[peer, nextIndex - 1]' }],
  },
  ...[
    '[peer, 1]',
    '[peer, 0]',
    '[peer, state.commitIndex + 1]',
    '[peer, nextIndex + 1]',
    '[peer, Math.max(1, nextIndex - 1)]',
  ].map((replace) => ({
    mistake: 'L1-NEXT-INIT',
    edits: [{ find: '[peer, nextIndex]', replace }],
  })),
  {
    about: 'sends no entries to a follower that lacks more than fit into one message',
    step: 5,
    edits: [
      {
        find: 'entries: ctx.log.entriesFrom(state, nextIndex),',
        replace:
          'entries: ctx.log.lastIndex(state) - prevLogIndex > 1024 ? [] : ctx.log.entriesFrom(state, nextIndex),',
      },
    ],
  },
  {
    about: 'never reopens a full window after its messages were lost',
    design: 'pipelined',
    step: 5,
    edits: [
      {
        find: 'if (request.prevLogIndex <= matchIndex) return;',
        replace:
          'if (request.prevLogIndex <= matchIndex) return;\n  if (streamingPeers(state).includes(from) && request.prevLogIndex - matchIndex > 128) return;',
      },
    ],
  },
  {
    mistake: 'L1-KEEPS-OLD',
    edits: [{ find: '[peer, 0]', replace: '[peer, state.matchIndex[peer] ?? 0]' }],
  },
  {
    mistake: 'L1-KEEPS-OLD',
    design: 'heartbeat-only',
    edits: [
      {
        find: 'state.matchIndex[peer] = 0;',
        replace: 'state.matchIndex[peer] ??= 0;',
      },
    ],
  },
  {
    mistake: 'L1-KEEPS-OLD',
    edits: [{ find: '[peer, nextIndex]', replace: '[peer, state.nextIndex[peer] ?? nextIndex]' }],
  },
  {
    mistake: 'L1-KEEPS-OLD',
    edits: [
      { find: initNext, replace: 'for (const peer of ctx.peers) state.nextIndex[peer] ??= nextIndex;' },
      { find: initMatch, replace: 'for (const peer of ctx.peers) state.matchIndex[peer] ??= 0;' },
    ],
  },
  {
    mistake: 'L1-KEEPS-OLD',
    edits: [
      { find: initNext, replace: 'for (const peer in ctx.peers) state.nextIndex[peer] = nextIndex;' },
      { find: initMatch, replace: 'for (const peer in ctx.peers) state.matchIndex[peer] = 0;' },
    ],
  },
  {
    mistake: 'L1-MATCH-NEGATIVE',
    edits: [{ find: '[peer, 0]', replace: '[peer, -1]' }],
  },
  ...[
    'entries: state.log.slice(nextIndex),',
    'entries: ctx.log.entriesFrom(state, Math.max(1, prevLogIndex)),',
    'entries: ctx.log.entriesFrom(state, prevLogIndex),',
    'entries: [...state.log],',
    'entries: state.log.slice(-1),',
    'entries: ctx.log.entriesFrom(state, nextIndex).slice(-1),',
  ].map((replace) => ({
    mistake: 'L1-ENTRIES-START',
    edits: [{ find: entries, replace }],
  })),
  ...[
    'leaderCommit: ctx.log.lastIndex(state),',
    'leaderCommit: 0,',
    'leaderCommit: prevLogIndex,',
    'leaderCommit: state.matchIndex[peer] ?? 0,',
    'leaderCommit: undefined as never,',
  ].map((replace) => ({
    mistake: 'L1-LEADER-COMMIT',
    edits: [{ find: leaderCommit, replace }],
  })),
  {
    mistake: 'L1-MESSAGE-TERM',
    edits: [
      {
        find: 'term: state.currentTerm, leaderId',
        replace: 'term: state.log.at(-1)?.term ?? state.currentTerm, leaderId',
      },
    ],
  },
  {
    mistake: 'L1-MESSAGE-TERM',
    edits: [
      {
        find: 'term: state.currentTerm, leaderId',
        replace: `term: ctx.log.termAt(state, prevLogIndex) ?? 0,
    leaderId`,
      },
    ],
  },
  {
    mistake: 'L1-LEADER-ID',
    edits: [{ find: 'leaderId: ctx.id', replace: 'leaderId: peer' }],
  },
  {
    mistake: 'L1-NEWEST-ONLY',
    edits: [
      { find: 'ctx.log.entriesFrom(state, nextIndex)', replace: 'ctx.log.entriesFrom(state, nextIndex).slice(-64)' },
    ],
  },
  {
    mistake: 'L1-LIMIT-EMPTY',
    edits: [{ find: 'ctx.log.entriesFrom(state, nextIndex)', replace: 'state.log.slice(prevLogIndex, 100)' }],
  },
  {
    mistake: 'L1-LIMIT-EMPTY',
    edits: [
      {
        find: '    entries: ctx.log.entriesFrom(state, nextIndex),',
        replace:
          '    entries: ctx.log.entriesFrom(state, nextIndex).filter((_, i, all) => JSON.stringify(all.slice(0, i + 1)).length < 16_384),',
      },
    ],
  },
  {
    mistake: 'L1-NO-ENTRIES',
    edits: [{ find: entries, replace: 'entries: [],' }],
  },
  {
    mistake: 'L1-OWN-KEPT',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,',
        replace: 'prevLogTerm: (state.own[prevLogIndex] ??= ctx.log.termAt(state, prevLogIndex) ?? 0) as number,',
      },
    ],
  },
  {
    mistake: 'L1-OWN-KEPT',
    step: 4,
    edits: [
      {
        find: 'Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace:
          'Math.max(matchIndex, Number(state.own[from] ?? 0), request.prevLogIndex + request.entries.length);\n    state.own[from] = state.matchIndex[from];',
      },
    ],
  },
  {
    mistake: 'L1-OWN-KEPT',
    step: 4,
    edits: [
      {
        find: 'state.matchIndex[from] + 1);',
        replace: 'state.matchIndex[from] + 1);\n    state.own[from] = state.matchIndex[from];',
      },
      { find: 'request.prevLogIndex > matchIndex)', replace: 'request.prevLogIndex > Number(state.own[from] ?? 0))' },
    ],
  },
  {
    mistake: 'L1-OWN-KEPT',
    step: 4,
    edits: [
      {
        find: '    state.nextIndex[from] = nextIndex - 1;\n',
        replace:
          '    if (state.own[`${from} refused ${request.prevLogIndex}`]) return;\n    state.own[`${from} refused ${request.prevLogIndex}`] = true;\n    state.nextIndex[from] = nextIndex - 1;\n',
      },
    ],
  },
  {
    mistake: 'L1-PREV-TERM',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0',
      },
    ],
  },
  {
    mistake: 'L1-PREV-TERM',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: state.currentTerm',
      },
    ],
  },
  {
    mistake: 'L1-PREV-TERM',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, nextIndex) ?? ctx.log.termAt(state, prevLogIndex) ?? 0',
      },
    ],
  },
  {
    mistake: 'L1-PREV-TERM',
    design: 'pipelined',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, nextIndex - 1) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, lastIndex) ?? 0',
      },
    ],
  },
  ...[
    'prevLogTerm: state.log[prevLogIndex]?.term ?? 0',
    'prevLogTerm: state.log[prevLogIndex]?.term ?? state.currentTerm',
    'prevLogTerm: ctx.log.termAt(state, prevLogIndex - 1) ?? 0',
    'prevLogTerm: ctx.log.termAt(state, prevLogIndex) || state.currentTerm',
  ].map((replace) => ({
    mistake: 'L1-PREV-TERM',
    edits: [{ find: prevLogTerm, replace }],
  })),
  {
    mistake: 'L1-PREV-THROWS',
    edits: [{ find: prevLogTerm, replace: 'prevLogTerm: state.log[prevLogIndex - 1]!.term' }],
  },
  {
    mistake: 'L1-PREV-THROWS',
    edits: [{ find: prevLogTerm, replace: 'prevLogTerm: state.log[prevLogIndex]!.term' }],
  },
  {
    mistake: 'L1-IGNORES-NEXT',
    edits: [
      { find: 'state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1', replace: '(state.nextIndex[peer] ?? 1) + 1' },
    ],
  },
  {
    mistake: 'L1-IGNORES-NEXT',
    edits: [
      {
        find: 'state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1',
        replace: 'Math.max(1, (state.nextIndex[peer] ?? 1) - 1)',
      },
    ],
  },
  {
    mistake: 'L1-IGNORES-NEXT',
    step: 4,
    edits: [{ find: 'state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1', replace: 'ctx.log.lastIndex(state) + 1' }],
  },
  {
    mistake: 'L1-IGNORES-NEXT',
    edits: [
      { find: 'state.nextIndex[peer] ?? ctx.log.lastIndex(state) + 1', replace: '(state.matchIndex[peer] ?? 0) + 1' },
    ],
  },
  {
    mistake: 'L1-WHOLE-MESSAGE',
    edits: [{ find: 'command: message.command', replace: 'command: message as never' }],
  },
  {
    mistake: 'L1-SKIPS-COMMAND',
    edits: [
      {
        find: '  ctx.log.append(state, { term: state.currentTerm, command: message.command });',
        replace:
          "  if (message.command.op === 'get') return;\n  ctx.log.append(state, { term: state.currentTerm, command: message.command });",
      },
    ],
  },
  {
    mistake: 'L1-OVERWRITES',
    edits: [
      {
        find: append,
        replace:
          'state.log[Math.max(0, state.log.length - 1)] = { term: state.currentTerm, command: message.command };',
      },
    ],
  },
  {
    mistake: 'L1-NO-APPEND',
    edits: [{ find: append, replace: '' }],
  },
  {
    mistake: 'L1-APPENDS-EACH',
    edits: [
      {
        find: append,
        replace:
          'ctx.peers.forEach(() => ctx.log.append(state, { term: state.currentTerm, command: message.command }));',
      },
    ],
  },
  {
    mistake: 'L1-COMMITS-EARLY',
    edits: [
      {
        find: append,
        replace: `ctx.log.append(state, { term: state.currentTerm, command: message.command });
  state.commitIndex = ctx.log.lastIndex(state);`,
      },
    ],
  },
  {
    mistake: 'L1-MATCH-AT-SEND',
    edits: [
      {
        find: append,
        replace: `ctx.log.append(state, { term: state.currentTerm, command: message.command });
  for (const peer of ctx.peers) state.matchIndex[peer] = ctx.log.lastIndex(state);`,
      },
    ],
  },
  {
    mistake: 'L1-APPENDS-LATE',
    edits: [
      {
        find: 'export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {',
        replace:
          'export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {\n  await ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L1-NEXT-AT-MATCH',
    edits: [{ find: raisedNext, replace: 'state.matchIndex[from]' }],
    checkpointEdits: [{ find: 'state.matchIndex[from] + 1', replace: 'state.matchIndex[from]' }],
  },
  {
    mistake: 'L1-NEXT-LAGS',
    edits: [
      {
        find: 'Math.max(nextIndex, state.matchIndex[from] + 1)',
        replace: 'Math.min(nextIndex, state.matchIndex[from]) + 1',
      },
    ],
    checkpointEdits: [
      { find: 'state.matchIndex[from] + 1', replace: 'Math.min(nextIndex, state.matchIndex[from]) + 1' },
    ],
  },
  {
    mistake: 'L1-NEXT-LAGS',
    edits: [{ find: raisedNext, replace: 'nextIndex' }],
    checkpointEdits: [{ find: 'state.matchIndex[from] + 1', replace: 'nextIndex' }],
  },
  {
    mistake: 'L1-NEXT-LAGS',
    edits: [{ find: raisedNext, replace: 'nextIndex + 1' }],
    checkpointEdits: [{ find: 'state.matchIndex[from] + 1', replace: 'nextIndex + 1' }],
  },
  {
    mistake: 'L1-NEXT-LAGS',
    edits: [{ find: raisedNext, replace: 'matchIndex + 1' }],
    checkpointEdits: [
      {
        find: 'if (reply.success) {',
        replace: `const matchIndex = state.matchIndex[from] ?? 0;
  if (reply.success) {`,
      },
      { find: 'state.matchIndex[from] + 1', replace: 'matchIndex + 1' },
    ],
  },
  {
    mistake: 'L1-NO-MATCH',
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace: '',
      },
      { find: raisedNext, replace: 'Math.max(nextIndex, request.prevLogIndex + request.entries.length + 1)' },
    ],
    checkpointEdits: [
      { find: 'state.matchIndex[from] = ctx.log.lastIndex(state);', replace: '' },
      { find: 'state.matchIndex[from] + 1', replace: 'ctx.log.lastIndex(state) + 1' },
    ],
  },
  {
    mistake: 'L1-REJECT-MATCH',
    edits: [
      {
        find: 'if (reply.success) {',
        replace: 'if (!reply.success) state.matchIndex[from] = 0;\n  if (reply.success) {',
      },
    ],
  },
  {
    mistake: 'L1-REJECT-MATCH',
    edits: [
      {
        find: '} else if (request.prevLogIndex === nextIndex - 1 && request.prevLogIndex > matchIndex) {',
        replace: '} else if (nextIndex > 1) {',
      },
      {
        find: `    state.nextIndex[from] = nextIndex - 1;
`,
        replace: `    state.nextIndex[from] = nextIndex - 1;
    state.matchIndex[from] = Math.min(matchIndex, nextIndex - 2);
`,
      },
    ],
    checkpointEdits: [],
  },
  {
    mistake: 'L1-REJECT-MATCH',
    edits: [
      {
        find: lowerNext,
        replace: `state.nextIndex[from] = nextIndex - 1;
    state.matchIndex[from] = nextIndex - 2;`,
      },
    ],
  },
  {
    mistake: 'L1-REJECT-MATCH',
    edits: [
      {
        find: lowerNext,
        replace: `state.nextIndex[from] = nextIndex - 1;
    state.matchIndex[from] = (state.matchIndex[from] ?? 0) - 1;`,
      },
    ],
  },
  {
    mistake: 'L1-EMPTY-SUCCESS',
    edits: [
      { find: 'if (reply.success) {', replace: 'if (reply.success) { if (request.entries.length === 0) return;' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: 'if (reply.success) {', replace: 'if (reply.success) { if (request.entries.length === 0) return;' },
    ],
  },
  {
    mistake: 'L1-NEEDS-HINT',
    design: 'conflict-hints',
    edits: [
      { find: 'const hintedIndex =', replace: 'if (reply.conflictIndex === undefined) return; const hintedIndex =' },
    ],
  },
  {
    mistake: 'L1-NEEDS-HINT',
    edits: [{ find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex ?? nextIndex;' }],
  },
  {
    mistake: 'L1-NEEDS-HINT',
    edits: [{ find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex!;' }],
  },
  {
    mistake: 'L1-NEEDS-HINT',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex ?? request.prevLogIndex + 1;' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex ?? request.prevLogIndex + 1;' },
    ],
  },
  {
    mistake: 'L1-NEEDS-HINT',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex ?? nextIndex;' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: lowerNext, replace: 'state.nextIndex[from] = reply.conflictIndex ?? nextIndex;' },
    ],
  },
  {
    mistake: 'L1-REJECT-RAISES',
    edits: [{ find: lowerNext, replace: 'state.nextIndex[from] = nextIndex + 1;' }],
  },
  {
    mistake: 'L1-STUCK-AT-TWO',
    edits: [{ find: lowerNext, replace: 'state.nextIndex[from] = Math.max(2, nextIndex - 1);' }],
  },
  {
    mistake: 'L1-FROM-END',
    edits: [{ find: lowerNext, replace: 'state.nextIndex[from] = ctx.log.lastIndex(state);' }],
  },
  {
    mistake: 'L1-ALL-PEERS',
    edits: [
      {
        find: 'Math.max(nextIndex, state.matchIndex[from] + 1);',
        replace: `Math.max(nextIndex, state.matchIndex[from] + 1);
    for (const peer of ctx.peers) state.matchIndex[peer] = state.matchIndex[from] ?? 0;`,
      },
    ],
    checkpointEdits: [
      {
        find: 'state.matchIndex[from] + 1;',
        replace: `state.matchIndex[from] + 1;
    for (const peer of ctx.peers) state.matchIndex[peer] = state.matchIndex[from] ?? 0;`,
      },
    ],
  },
  {
    mistake: 'L1-MATCH-OFF',
    edits: [{ find: confirmed, replace: 'request.prevLogIndex + request.entries.length + 1' }],
    checkpointEdits: [
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = ctx.log.lastIndex(state) + 1;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-OFF',
    edits: [{ find: confirmed, replace: 'request.prevLogIndex + request.entries.length - 1' }],
    checkpointEdits: [
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = ctx.log.lastIndex(state) - 1;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-COUNT',
    edits: [{ find: confirmed, replace: 'request.entries.length' }],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = request.entries.length;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-COUNT',
    edits: [{ find: confirmed, replace: 'matchIndex + request.entries.length' }],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = (state.matchIndex[from] ?? 0) + request.entries.length;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-PREV',
    edits: [{ find: confirmed, replace: 'request.prevLogIndex' }],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = request.prevLogIndex;',
      },
    ],
  },
  {
    mistake: 'L1-ADDS-UP',
    edits: [
      {
        find: 'state.matchIndex[from] = Math.max(matchIndex, request.prevLogIndex + request.entries.length);',
        replace:
          'state.matchIndex[from] = Math.max(matchIndex, (state.nextIndex[from] ?? 1) - 1 + request.entries.length);',
      },
    ],
    checkpointEdits: [{ find: confirmed, replace: 'nextIndex - 1 + request.entries.length' }],
  },
  {
    mistake: 'L1-PERSIST-FIRST',
    edits: [
      {
        find: `ctx));
  void ctx.persist();`,
        replace: 'ctx));',
      },
      {
        find: append,
        replace: `void ctx.persist();
  ctx.log.append(state, { term: state.currentTerm, command: message.command });`,
      },
    ],
  },
  {
    mistake: 'L1-SENT-ONCE',
    edits: [
      {
        find: '    entries: ctx.log.entriesFrom(state, nextIndex),',
        replace: '    entries: isRepeat ? [] : ctx.log.entriesFrom(state, nextIndex),',
      },
      {
        find: '  const prevLogIndex = nextIndex - 1;\n',
        replace:
          '  const prevLogIndex = nextIndex - 1;\n  const range = `${state.currentTerm} ${nextIndex} ${ctx.log.lastIndex(state)}`;\n  const isRepeat = state.own[peer] === range;\n  state.own[peer] = range;\n',
      },
    ],
    // Step 4 counts the lost entry as confirmed, which hides this bug.
    checkpointEdits: [],
  },
  {
    mistake: 'L1-SENT-ONCE',
    edits: [
      { find: entries, replace: 'entries: [],' },
      {
        find: 'ctx.send(peer, makeAppendEntries(state, peer, ctx));',
        replace:
          'ctx.send(peer, { ...makeAppendEntries(state, peer, ctx), entries: ctx.log.entriesFrom(state, state.nextIndex[peer] ?? 1) });',
      },
    ],
    checkpointEdits: [
      { find: entries, replace: 'entries: [],' },
      {
        find: 'ctx.send(peer, makeAppendEntries(state, peer, ctx));',
        replace:
          'ctx.send(peer, { ...makeAppendEntries(state, peer, ctx), entries: ctx.log.entriesFrom(state, state.nextIndex[peer] ?? 1) });',
      },
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      {
        find: 'state.matchIndex[from] = ctx.log.lastIndex(state);',
        replace: 'state.matchIndex[from] = request.prevLogIndex + request.entries.length;',
      },
    ],
  },
  {
    mistake: 'L1-TERM-UNSAVED',
    edits: [{ find: 'void ctx.persist(); return;', replace: 'return;' }],
  },
  {
    mistake: 'L1-TERM-SAVED-EARLY',
    edits: [
      { find: 'void ctx.persist(); return;', replace: 'return;' },
      {
        find: 'state.currentTerm = reply.term;',
        replace: `void ctx.persist();
    state.currentTerm = reply.term;`,
      },
    ],
  },
  {
    mistake: 'L1-TERM-SAVED-EARLY',
    edits: [
      { find: 'void ctx.persist(); return;', replace: 'return;' },
      {
        find: 'state.votedFor = null;',
        replace: `void ctx.persist();
    state.votedFor = null;`,
      },
    ],
  },
  {
    mistake: 'L1-OLD-FIRST',
    edits: [
      {
        find: 'reply.term > state.currentTerm',
        replace: 'reply.term > state.currentTerm && request.term === state.currentTerm',
      },
    ],
  },
  {
    mistake: 'L1-REJECTION-TERM',
    edits: [{ find: isHigherTerm, replace: '!reply.success && reply.term > state.currentTerm' }],
  },
  {
    mistake: 'L1-NO-STEP-DOWN',
    edits: [{ find: isHigherTerm, replace: 'request.term > state.currentTerm' }],
  },
  {
    mistake: 'L1-KEEPS-TERM',
    edits: [{ find: 'state.currentTerm = reply.term;', replace: '' }],
  },
  {
    mistake: 'L1-STAYS-LEADER',
    edits: [{ find: "state.role = 'follower';", replace: '' }],
  },
  {
    mistake: 'L1-EQUAL-TERM',
    edits: [
      {
        find: 'if (reply.term > state.currentTerm) {',
        replace: 'if (reply.term > request.term && reply.term >= state.currentTerm) {',
      },
    ],
  },
  {
    mistake: 'L1-EQUAL-TERM',
    edits: [{ find: isHigherTerm, replace: 'reply.term > request.term' }],
  },
  {
    mistake: 'L1-EQUAL-TERM',
    edits: [{ find: isHigherTerm, replace: 'reply.term !== state.currentTerm' }],
  },
  {
    mistake: 'L1-EQUAL-TERM',
    step: 4,
    edits: [{ find: isHigherTerm, replace: 'reply.term >= state.currentTerm' }],
  },
  {
    mistake: 'L1-EQUAL-TERM',
    step: 4,
    edits: [
      {
        find: isHigherTerm,
        replace: 'reply.term > state.currentTerm || (!reply.success && reply.term === state.currentTerm)',
      },
    ],
  },
  {
    mistake: 'L1-LATE-NEXT',
    edits: [
      {
        find: 'Math.max(nextIndex, state.matchIndex[from] + 1)',
        replace: 'request.prevLogIndex + request.entries.length + 1',
      },
    ],
  },
  {
    mistake: 'L1-FLOOR-AT-MATCH',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = Math.max(matchIndex, nextIndex - 1);' },
    ],
  },
  {
    mistake: 'L1-STALE-HINT',
    edits: [
      {
        find: 'if (reply.success) {',
        replace:
          'if (reply.conflictIndex !== undefined) { state.nextIndex[from] = Math.min(nextIndex, reply.conflictIndex); } else if (reply.success) {',
      },
    ],
  },
  {
    mistake: 'L1-STALE-READ',
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      {
        find: 'state.matchIndex[from] = Math.max(',
        replace: 'await ctx.persist();\n    state.matchIndex[from] = Math.max(',
      },
    ],
  },
  {
    about: "checks a reply's term before a write, and adopts the term afterwards",
    step: 6,
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      { find: 'state.currentTerm = reply.term;', replace: 'await ctx.persist();\n    state.currentTerm = reply.term;' },
    ],
  },
  {
    mistake: 'L1-BELOW-ONE',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = request.prevLogIndex - 1;' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: lowerNext, replace: 'state.nextIndex[from] = request.prevLogIndex - 1;' },
    ],
  },
  {
    mistake: 'L1-BELOW-ONE',
    edits: [
      { find: isNewRejection, replace: '!reply.success' },
      { find: lowerNext, replace: 'state.nextIndex[from] = Math.floor(request.prevLogIndex / 2);' },
    ],
    checkpointEdits: [
      { find: '{ from, reply }', replace: '{ from, request, reply }' },
      { find: lowerNext, replace: 'state.nextIndex[from] = Math.floor(request.prevLogIndex / 2);' },
    ],
  },
  {
    mistake: 'L1-SUCCESS-LOWERS',
    edits: [
      {
        find: 'Math.max(nextIndex, state.matchIndex[from] + 1);',
        replace: `Math.max(nextIndex, state.matchIndex[from] + 1);
    state.nextIndex[from] = nextIndex - 1;`,
      },
    ],
    checkpointEdits: [
      {
        find: 'state.matchIndex[from] + 1;',
        replace: `state.matchIndex[from] + 1;
    state.nextIndex[from] = nextIndex - 1;`,
      },
    ],
  },
];
