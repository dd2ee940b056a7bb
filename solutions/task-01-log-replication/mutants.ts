import type { Mutants } from '#mistake';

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
          'state.matchIndex[from] = Math.max(matchIndex, (state.nextIndex[from] ?? 1) - 1 + request.entries.length);',
      },
    ],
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
        replace: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, state.matchIndex[peer] ?? 0]));',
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
    about: 'lowers matchIndex together with nextIndex after a rejection',
    step: 4,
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
    mistake: 'L1-WRONG-PREV',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, ctx.log.lastIndex(state)) ?? 0',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: state.currentTerm',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, nextIndex) ?? ctx.log.termAt(state, prevLogIndex) ?? 0',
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: 'state.matchIndex[peer] = 0;',
        replace: 'state.matchIndex[peer] = ctx.log.lastIndex(state);',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    design: 'heartbeat-only',
    second: true,
    edits: [
      {
        find: 'state.matchIndex[peer] = 0;',
        replace: 'state.matchIndex[peer] ??= 0;',
      },
    ],
  },
  {
    mistake: 'L1-MATCH-INIT',
    design: 'stop-and-wait',
    second: true,
    edits: [
      {
        find: 'state.matchIndex = Object.fromEntries(ctx.peers.map((peer) => [peer, 0]));',
        replace: 'state.matchIndex = { ...state.nextIndex };',
      },
    ],
  },
  {
    mistake: 'L1-STALE-REJECT',
    design: 'conflict-hints',
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    second: true,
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
    design: 'pipelined',
    second: true,
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, nextIndex - 1) ?? 0',
        replace: 'prevLogTerm: ctx.log.termAt(state, lastIndex) ?? 0',
      },
    ],
  },
  {
    mistake: 'L1-WRONG-PREV',
    design: 'conflict-hints',
    second: true,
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
    second: true,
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
    second: true,
    edits: [{ find: 'if (confirmedIndex > matchIndex) {', replace: 'if (confirmedIndex !== matchIndex) {' }],
  },
  {
    mistake: 'L1-KEPT-VOTE',
    edits: [{ find: '    state.votedFor = null;\n', replace: '' }],
  },
  {
    mistake: 'L1-KEPT-VOTE',
    design: 'heartbeat-only',
    second: true,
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
    about: "checks a reply's term before a write, and adopts the term afterwards",
    step: 6,
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      { find: 'state.currentTerm = reply.term;', replace: 'await ctx.persist();\n    state.currentTerm = reply.term;' },
    ],
  },
  {
    about: 'reads matchIndex before a write, and updates it from the stale value afterwards',
    step: 6,
    edits: [
      { find: 'export function onAppendEntriesReply(', replace: 'export async function onAppendEntriesReply(' },
      {
        find: 'state.matchIndex[from] = Math.max(',
        replace: 'await ctx.persist();\n    state.matchIndex[from] = Math.max(',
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
    about: "uses the batch size as the batch's end index",
    step: 4,
    edits: [{ find: 'ctx.log.entriesFrom(state, nextIndex)', replace: 'state.log.slice(prevLogIndex, 100)' }],
  },
  {
    about: "sends only the newest entries if they don't all fit in one message",
    step: 2,
    edits: [
      { find: 'ctx.log.entriesFrom(state, nextIndex)', replace: 'ctx.log.entriesFrom(state, nextIndex).slice(-64)' },
    ],
  },
  {
    about: 'steps down when a stale request is rejected in the term that it leads',
    step: 6,
    edits: [
      {
        find: 'if (reply.term > state.currentTerm) {',
        replace: 'if (reply.term > request.term && reply.term >= state.currentTerm) {',
      },
    ],
  },
  {
    about: 'raises matchIndex to a value recorded in an earlier term',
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
    about: 'treats a rejection as stale because of a matchIndex recorded in an earlier term',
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
    about: 'ignores a repeated rejection, even if the first one was in an earlier term',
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
    about: "limits a message's size, even if no entry then fits",
    step: 4,
    edits: [
      {
        find: '    entries: ctx.log.entriesFrom(state, nextIndex),',
        replace:
          '    entries: ctx.log.entriesFrom(state, nextIndex).filter((_, i, all) => JSON.stringify(all.slice(0, i + 1)).length < 16_384),',
      },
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
    about: 'does not append a get',
    step: 3,
    edits: [
      {
        find: '  ctx.log.append(state, { term: state.currentTerm, command: message.command });',
        replace:
          "  if (message.command.op === 'get') return;\n  ctx.log.append(state, { term: state.currentTerm, command: message.command });",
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
    about: 'resends lost entries only when its log has grown',
    step: 4,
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
    about: 'keeps the matchIndex of its earlier leadership',
    edits: [{ find: '[peer, 0]', replace: '[peer, state.matchIndex[peer] ?? 0]' }],
  },
  {
    mistake: 'L1-NEXT-INIT',
    edits: [{ find: '[peer, nextIndex]', replace: '[peer, state.nextIndex[peer] ?? nextIndex]' }],
  },
  {
    about: 'labels a message with the term of its last entry',
    edits: [
      {
        find: 'term: state.currentTerm, leaderId',
        replace: 'term: state.log.at(-1)?.term ?? state.currentTerm, leaderId',
      },
    ],
  },
  {
    about: 'does not persist a higher term',
    edits: [{ find: 'void ctx.persist(); return;', replace: 'return;' }],
  },
  {
    about: 'ignores a higher term in the reply to a request of an earlier term',
    edits: [
      {
        find: 'reply.term > state.currentTerm',
        replace: 'reply.term > state.currentTerm && request.term === state.currentTerm',
      },
    ],
  },
  {
    about: 'lets a late success lower nextIndex',
    edits: [
      {
        find: 'Math.max(nextIndex, state.matchIndex[from] + 1)',
        replace: 'request.prevLogIndex + request.entries.length + 1',
      },
    ],
  },
  {
    about: 'learns nothing from a successful heartbeat',
    edits: [
      { find: 'if (reply.success) {', replace: 'if (reply.success) { if (request.entries.length === 0) return;' },
    ],
  },
  {
    about: 'ignores a rejection without hints',
    design: 'conflict-hints',
    edits: [
      { find: 'const hintedIndex =', replace: 'if (reply.conflictIndex === undefined) return; const hintedIndex =' },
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
    about: 'follows the hint in a stale rejection',
    step: 6,
    edits: [
      {
        find: 'if (reply.success) {',
        replace:
          'if (reply.conflictIndex !== undefined) { state.nextIndex[from] = Math.min(nextIndex, reply.conflictIndex); } else if (reply.success) {',
      },
    ],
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
    second: true,
    edits: [{ find: '[peer, nextIndex]', replace: '[peer, nextIndex - 1]' }],
  },
  {
    about: 'raises nextIndex by only one after a success',
    step: 4,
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
    about: 'resets matchIndex after a rejection',
    step: 4,
    edits: [
      {
        find: 'if (reply.success) {',
        replace: 'if (!reply.success) state.matchIndex[from] = 0;\n  if (reply.success) {',
      },
    ],
  },
  {
    about: 'appends a command after an await, although it has stepped down meanwhile',
    step: 3,
    edits: [
      {
        find: 'export function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): void {',
        replace:
          'export async function onClientCommand(state: RaftState, message: ClientCommand, ctx: RaftContext): Promise<void> {\n  await ctx.persist();',
      },
    ],
  },
  {
    about: "remembers an entry's term from an earlier leadership",
    step: 2,
    edits: [
      {
        find: 'prevLogTerm: ctx.log.termAt(state, prevLogIndex) ?? 0,',
        replace: 'prevLogTerm: (state.own[prevLogIndex] ??= ctx.log.termAt(state, prevLogIndex) ?? 0) as number,',
      },
    ],
  },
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
];
