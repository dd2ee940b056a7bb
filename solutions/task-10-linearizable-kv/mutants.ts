import type { Mutants } from '#mistake';

/** Edits that make the reference serve a read without the log, once `confirm` has run without returning. */
const readsWithoutLog = (confirm: string, declarations = '') => [
  { find: '  RpcTimeout,\n', replace: '  nextMessageFor,\n  RpcTimeout,\n' },
  {
    find: '  await ctx.propose(',
    replace: `  if (request.type === 'read' && _parts.noop?.canServeRead(_state, ctx)) {
    const { commitIndex, currentTerm } = _state;
    const hearsMajority = (counts: (term: number) => boolean) => new Promise<boolean>((resolve) => {
      let missing = (ctx.peers.length + 1) >> 1;
      const replies = ctx.peers.map(async (peer) => {
        const { term } = await ctx.rpc(peer, nextMessageFor(_state, peer, ctx, _parts), 150);
        if (counts(term) && --missing === 0) resolve(true);
      });
      void Promise.allSettled(replies).then(() => resolve(missing <= 0));
    });
    ${confirm}
    while (_state.lastApplied < commitIndex) await ctx.after(2);
    return toReply(request, ctx.query(_state, { op: 'get', key: request.key }));
  }
  await ctx.propose(`,
  },
  { find: 'export function toReply(', replace: `${declarations}\nexport function toReply(` },
];

// A client's free choices. They are correct on their own, and must not hide a bug.
const asksFirst = (server: number) => ({
  find: 'let peerCounter = state.seq;',
  replace: `let peerCounter = ${server - 1};`,
});
const forgetsLeader = { find: '      state.leaderId = server;', replace: '      state.leaderId = null;' };
const timesOutAfter = (ms: number) => ({
  find: 'const ATTEMPT_TIMEOUT_MS = 250;',
  replace: `const ATTEMPT_TIMEOUT_MS = ${ms};`,
});

const VOTE_GUARD = 'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L10-LOCAL-READ',
    step: 3,
    puzzle: {
      name: 'stale-read',
      wrong: 'A server serves reads from its local state, without contacting other servers.',
      goal: 'Make a client read stale data.',
      breaks: 'LIN',
      fix: 'Send reads through the log, so that a majority confirms the leader before it replies.',
      level: 2,
      setup: [{ do: 'fire', node: 'S1', timer: 'election' }, { do: 'deliver' }],
    },
    edits: [
      {
        find: `Promise<KvReply | undefined> {
  await ctx.propose(`,
        replace: `Promise<KvReply | undefined> {
  if (request.type === 'read') {
    ctx.reply(toReply(request, ctx.query(_state, commandOf(request))));
    return;
  }
  await ctx.propose(`,
      },
    ],
  },
  {
    mistake: 'L10-LOCAL-READ',
    edits: [
      {
        find: '  await ctx.propose(',
        replace: `  if (request.type === 'read' && _state.role === 'leader') {
    ctx.reply(toReply(request, ctx.query(_state, commandOf(request))));
    return;
  }
  await ctx.propose(`,
      },
    ],
  },
  {
    mistake: 'L10-LOCAL-READ',
    design: 'read-index',
    edits: [
      {
        find: 'const isConfirmed = await confirmLeadership(state, ctx, parts);',
        replace: `const isConfirmed = state.role === 'leader' && parts.noop?.canServeRead(state, ctx) === true;`,
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    edits: [
      { find: `    case 'not-leader':\n`, replace: `    case 'not-leader':\n    case 'unknown':\n` },
      {
        find: `    case 'unknown':
      return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    edits: [
      {
        find: `    case 'unknown':
      return { type: 'error', code: OUTCOME_UNKNOWN, text: 'leadership was lost while the command was in the log' };
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    step: 5,
    design: 'forwarding',
    second: true,
    edits: [
      { find: 'code: 0, text: `${leaderId} was asked', replace: 'code: NOT_LEADER, text: `${leaderId} was asked' },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    step: 5,
    design: 'forwarding',
    second: true,
    edits: [{ find: 'reply !== undefined && wasExecuted(reply) ? reply', replace: 'reply !== undefined ? reply' }],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    design: 'never-fails',
    second: true,
    edits: [
      { find: `return { type: 'error', code: OUTCOME_UNKNOWN };`, replace: `return { type: 'error', code: 14 };` },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    design: 'event-client',
    second: true,
    edits: [
      {
        find: `code: OUTCOME_UNKNOWN, text: 'leadership was lost while`,
        replace: `code: NOT_LEADER, text: 'leadership was lost while`,
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    step: 5,
    design: 'forwarding',
    second: true,
    edits: [
      {
        find: 'return reply !== undefined && wasExecuted(reply) ? reply :',
        replace: "return reply === undefined ? { type: 'error', code: NOT_LEADER } : wasExecuted(reply) ? reply :",
      },
      { find: 'mayTakeEffect ||= !isRejected;', replace: 'mayTakeEffect = true;' },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    step: 5,
    design: 'forwarding',
    second: true,
    edits: [
      { find: 'reply !== undefined && wasExecuted(reply) ? reply', replace: 'reply !== undefined ? reply' },
      { find: 'mayTakeEffect ||= !isRejected;', replace: 'mayTakeEffect = true;' },
    ],
  },
  {
    mistake: 'L10-DEFINITE-FAIL',
    edits: [
      {
        find: "code: OUTCOME_UNKNOWN, text: 'leadership",
        replace: "code: request.type === 'cas' ? OUTCOME_UNKNOWN : NOT_LEADER, text: 'leadership",
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-RETRY',
    edits: [
      {
        find: 'if (error?.code !== NOT_LEADER) mayTakeEffect = true;',
        replace: 'mayTakeEffect = error?.code !== NOT_LEADER;',
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-RETRY',
    edits: [
      {
        find: 'if (error?.code !== NOT_LEADER) mayTakeEffect = true;',
        replace: `if (error?.code !== NOT_LEADER) mayTakeEffect = true;
    else if (attempt > 1) return { type: 'fail', code: NOT_LEADER };`,
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-RETRY',
    design: 'event-client',
    second: true,
    edits: [
      {
        find: 'if (reply.code !== NOT_LEADER) pending.mayTakeEffect = true;',
        replace: 'pending.mayTakeEffect = reply.code !== NOT_LEADER;',
      },
    ],
  },
  {
    mistake: 'L10-DEFINITE-RETRY',
    design: 'forwarding',
    second: true,
    edits: [{ find: 'mayTakeEffect ||= !isRejected;', replace: 'mayTakeEffect = !isRejected;' }],
  },
  {
    mistake: 'L10-DEFINITE-RETRY',
    edits: [
      { find: 'if (error?.code !== NOT_LEADER) mayTakeEffect', replace: 'if (!error) mayTakeEffect' },
      asksFirst(1),
      timesOutAfter(80),
    ],
  },
  {
    mistake: 'L10-RETRY-TWICE',
    edits: [
      { find: 'seq: ++state.seq };\n  let mayTakeEffect', replace: 'seq: state.seq + 1 };\n  let mayTakeEffect' },
      {
        find: 'const reply = await sendAttempt(server, request, ctx);',
        replace: 'const reply = await sendAttempt(server, { ...request, seq: ++state.seq }, ctx);',
      },
    ],
  },
  {
    mistake: 'L10-NO-SESSION',
    edits: [
      {
        find: `      return { op: 'cas', key, expected: request.from, value: request.to, clientId, seq };`,
        replace: `      return { op: 'cas', key, expected: request.from, value: request.to };`,
      },
      {
        find: `      return { op: 'put', key, value: request.value, clientId, seq };`,
        replace: `      return { op: 'put', key, value: request.value };`,
      },
    ],
  },
  {
    mistake: 'L10-NO-SESSION',
    design: 'forwarding',
    edits: [{ find: 'value: request.to, clientId, seq };', replace: 'value: request.to };' }],
  },
  {
    mistake: 'L10-NO-SESSION',
    edits: [
      {
        find: "{ op: 'put', key, value: request.value, clientId, seq }",
        replace: "{ op: 'put', key, value: request.value }",
      },
    ],
  },
  {
    mistake: 'L10-NO-SESSION',
    edits: [
      {
        find: "{ op: 'cas', key, expected: request.from, value: request.to, clientId, seq }",
        replace: "{ op: 'cas', key, expected: request.from, value: request.to }",
      },
    ],
  },
  {
    mistake: 'L10-NO-SESSION',
    edits: [
      {
        find: "{ op: 'put', key, value: request.value, clientId, seq }",
        replace: "{ op: 'put', key, value: request.value, clientId }",
      },
      {
        find: "{ op: 'cas', key, expected: request.from, value: request.to, clientId, seq }",
        replace: "{ op: 'cas', key, expected: request.from, value: request.to, clientId }",
      },
    ],
  },
  {
    mistake: 'L10-NO-SESSION',
    edits: [
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace: 'await ctx.propose(request, { ...commandOf(request), clientId: ctx.id });',
      },
    ],
  },
  {
    mistake: 'L10-RETRY-TWICE',
    design: 'event-client',
    second: true,
    edits: [
      {
        find: '{ ...pending.request, attempt: ++pending.attempt }',
        replace: '{ ...pending.request, seq: state.seq++, attempt: ++pending.attempt }',
      },
      {
        find: 'if (!pending || request.seq !== pending.request.seq) return;',
        replace: 'if (!pending || request.seq < pending.request.seq) return;',
      },
    ],
  },
  {
    mistake: 'L10-RETRY-TWICE',
    design: 'never-fails',
    second: true,
    edits: [
      {
        find: `  state.seq += 1;
  const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
`,
        replace: '',
      },
      {
        find: '    const reply = await ctx.rpc(',
        replace: `    state.seq += 1;
    const request: KvRequest = { ...operation, clientId: ctx.id, seq: state.seq };
    const reply = await ctx.rpc(`,
      },
    ],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    edits: [
      {
        find: 'const round = rounds.begun + 1;',
        replace: 'const round = rounds.isUnderWay ? rounds.begun : rounds.begun + 1;',
      },
    ],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    edits: [{ find: '(read) => read.round <= round', replace: '(read) => read.round <= round + 1' }],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    second: true,
    edits: [
      { find: 'const round = ++rounds.begun;', replace: 'const round = rounds.begun + 1;' },
      { find: '  rounds.isUnderWay = false;\n', replace: '  rounds.isUnderWay = false;\n  rounds.begun = round;\n' },
    ],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    second: true,
    edits: [
      {
        find: `    return reply.term === term && state.currentTerm === term && state.role === 'leader';`,
        replace: '    return reply.term >= term;',
      },
    ],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    edits: readsWithoutLog("if (!(await hearsMajority(() => true))) return { type: 'error', code: NOT_LEADER };"),
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    edits: [
      {
        find: "return reply.term === term && state.currentTerm === term && state.role === 'leader';",
        replace: 'return true;',
      },
      asksFirst(1),
      { find: 'knownLeader = state.leaderId;', replace: 'knownLeader = null;' },
    ],
  },
  {
    mistake: 'L10-READINDEX-STALE-ACK',
    design: 'read-index',
    edits: [
      { find: 'const round = rounds.begun + 1;', replace: 'const round = rounds.begun + (rounds.isUnderWay ? 0 : 1);' },
      asksFirst(1),
    ],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    edits: [
      {
        find: 'Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax)',
        replace: 'raftTiming.electionTimeoutMsMin',
      },
    ],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    edits: [{ find: 'untilMs: sentAtMs + LEASE_MS', replace: 'untilMs: ctx.now() + LEASE_MS' }],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    second: true,
    edits: [
      {
        find: '  return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;',
        replace: '  return _message.term > state.currentTerm || ctx.now() > state.heardAtMs;',
      },
    ],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    second: true,
    edits: [
      {
        find: 'Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax)',
        replace: 'raftTiming.electionTimeoutMsMax / clockDriftMax',
      },
    ],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    edits: readsWithoutLog(
      `const now = ctx.now();
    if (now >= Number(_state.own['leaseEnd'] ?? 0)) {
      if (!(await hearsMajority((term) => term === currentTerm))) return { type: 'error', code: NOT_LEADER };
      _state.own['leaseEnd'] = now + 150;
    }`,
      'export const admitsVote = (state: RaftState, _: unknown, ctx: StoreContext) => ctx.now() - state.heardAtMs >= 150;',
    ),
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    edits: [{ find: 'export function admitsVote(', replace: 'function admitsVote(' }, asksFirst(1)],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    edits: [
      {
        find: 'Math.floor(raftTiming.electionTimeoutMsMin / clockDriftMax)',
        replace: 'raftTiming.electionTimeoutMsMin',
      },
      asksFirst(3),
      forgetsLeader,
    ],
  },
  {
    mistake: 'L10-LEASE-SKEW',
    design: 'lease-reads',
    edits: [
      { find: 'untilMs: sentAtMs + LEASE_MS', replace: 'untilMs: ctx.now() + LEASE_MS' },
      asksFirst(1),
      timesOutAfter(1000),
    ],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    edits: [
      {
        find: `return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };`,
        replace: `return { type: 'fail', code: mayTakeEffect ? 0 : NOT_LEADER };`,
      },
    ],
    checkpointEdits: [{ find: "{ type: 'info' }", replace: "{ type: 'fail', code: 0 }" }],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    edits: [
      {
        find: `return mayTakeEffect ? { type: 'info' } : { type: 'fail', code: NOT_LEADER };`,
        replace: `if (operation.type === 'read') return { type: 'fail', code: NOT_LEADER };
  return mayTakeEffect ? { type: 'ok', result: specify(operation.type === 'cas' ? operation.from : undefined, operation).result } : { type: 'fail', code: NOT_LEADER };`,
      },
    ],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    design: 'event-client',
    second: true,
    edits: [
      { find: '    pending.mayTakeEffect = true;\n    state.leaderId = null;', replace: '    state.leaderId = null;' },
    ],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    design: 'never-fails',
    second: true,
    edits: [{ find: `  return { type: 'info' };`, replace: `  return { type: 'fail', code: 0 };` }],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    design: 'forwarding',
    second: true,
    edits: [
      { find: 'mayTakeEffect ||= !isRejected;', replace: 'mayTakeEffect ||= reply !== undefined && !isRejected;' },
    ],
  },
  {
    mistake: 'L10-CLIENT-DROPS-INFO',
    edits: [
      { find: "mayTakeEffect ? { type: 'info' } :", replace: "mayTakeEffect ? { type: 'fail', code: 0 } :" },
      timesOutAfter(1000),
    ],
  },

  { mistake: 'L10-SPEC-FALSY', edits: [{ find: 'result: value === undefined ?', replace: 'result: !value ?' }] },
  { mistake: 'L10-SPEC-FALSY', edits: [{ find: 'if (value === undefined) return', replace: 'if (!value) return' }] },
  {
    mistake: 'L10-SPEC-FALSY',
    edits: [
      { find: 'result: value === undefined ?', replace: 'result: !value ?' },
      { find: 'if (value === undefined) return', replace: 'if (!value) return' },
    ],
  },

  {
    mistake: 'L10-SPEC-IDENTITY',
    edits: [
      {
        find: '!isEqual(value, operation.from)',
        replace: 'JSON.stringify(value) !== JSON.stringify(operation.from)',
      },
    ],
  },
  {
    mistake: 'L10-SPEC-IDENTITY',
    edits: [{ find: '!isEqual(value, operation.from)', replace: 'value !== operation.from' }],
  },
  {
    mistake: 'L10-SPEC-IDENTITY',
    edits: [{ find: '!isEqual(value, operation.from)', replace: 'value != operation.from' }],
  },

  {
    mistake: 'L10-SPEC-MISSING',
    edits: [{ find: 'result: value === undefined ?', replace: 'result: value === null ?' }],
  },
  {
    mistake: 'L10-SPEC-MISSING',
    edits: [
      {
        find: "if (value === undefined) return { value, result: { type: 'error', code: KEY_MISSING } };",
        replace: "if (value === undefined) return { value: operation.to, result: { type: 'cas_ok' } };",
      },
    ],
  },

  {
    mistake: 'L10-SPEC-VALUE-CHANGED',
    edits: [
      {
        find: "return { value, result: { type: 'error', code: VALUE_DIFFERS } };",
        replace: "return { value: operation.to, result: { type: 'error', code: VALUE_DIFFERS } };",
      },
    ],
  },
  {
    mistake: 'L10-SPEC-VALUE-CHANGED',
    edits: [
      {
        find: "return { value, result: { type: 'error', code: VALUE_DIFFERS } };",
        replace: "return { value: undefined, result: { type: 'error', code: VALUE_DIFFERS } };",
      },
    ],
  },
  {
    mistake: 'L10-SPEC-VALUE-CHANGED',
    edits: [
      {
        find: "return { value, result: { type: 'error', code: VALUE_DIFFERS } };",
        replace: "return { value: operation.from, result: { type: 'error', code: VALUE_DIFFERS } };",
      },
    ],
  },
  {
    mistake: 'L10-SPEC-VALUE-CHANGED',
    edits: [
      { find: '{ value, result: value === undefined ?', replace: '{ value: undefined, result: value === undefined ?' },
    ],
  },
  {
    mistake: 'L10-SPEC-VALUE-CHANGED',
    edits: [
      {
        find: '{ value, result: value === undefined ?',
        replace: '{ value: value ?? null, result: value === undefined ?',
      },
    ],
  },

  {
    mistake: 'L10-SPEC-NOT-STORED',
    edits: [{ find: '{ value: operation.to,', replace: '{ value: operation.to || value,' }],
  },
  { mistake: 'L10-SPEC-NOT-STORED', edits: [{ find: '{ value: operation.to,', replace: '{ value,' }] },
  { mistake: 'L10-SPEC-NOT-STORED', edits: [{ find: '{ value: operation.value,', replace: '{ value,' }] },

  {
    mistake: 'L10-SPEC-CAS-ERROR',
    edits: [
      {
        find: "return { value, result: { type: 'error', code: VALUE_DIFFERS } };",
        replace: "return { value, result: { type: 'error', code: KEY_MISSING } };",
      },
    ],
  },

  {
    mistake: 'L10-SPEC-CAS-CONDITION',
    edits: [{ find: '!isEqual(value, operation.from)', replace: '!isEqual(value, operation.to)' }],
  },
  {
    mistake: 'L10-SPEC-CAS-CONDITION',
    edits: [{ find: '!isEqual(value, operation.from)', replace: 'isEqual(value, operation.from)' }],
  },
  {
    mistake: 'L10-SPEC-CAS-CONDITION',
    edits: [
      {
        find: "if (!isEqual(value, operation.from)) return { value, result: { type: 'error', code: VALUE_DIFFERS } };",
        replace: '',
      },
    ],
  },

  {
    mistake: 'L10-SPEC-WRITE-MISSING',
    edits: [
      {
        find: 'switch (operation.type) {',
        replace:
          "if (value === undefined) return { value, result: { type: 'error', code: KEY_MISSING } };\n  switch (operation.type) {",
      },
    ],
  },

  {
    mistake: 'L10-READ-DROPPED',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "if (request.type === 'read' && state.role === 'leader') return undefined;\n  await ctx.propose(request, commandOf(request));",
      },
    ],
    checkpointEdits: [
      {
        find: "return toReply(request, ctx.query(state, { op: 'get', key: request.key }));",
        replace: 'return undefined;',
      },
    ],
  },

  {
    mistake: 'L10-COMMAND-FIELDS',
    edits: [
      {
        find: "{ op: 'cas', key, expected: request.from, value: request.to, clientId, seq }",
        replace: "{ op: 'cas', key, from: request.from, to: request.to, clientId, seq } as never",
      },
    ],
  },
  {
    mistake: 'L10-COMMAND-FIELDS',
    edits: [
      { find: 'expected: request.from, value: request.to', replace: 'expected: request.to, value: request.from' },
    ],
  },
  {
    mistake: 'L10-COMMAND-FIELDS',
    edits: [
      { find: 'expected: request.from, value: request.to', replace: 'expected: request.from, value: request.from' },
    ],
  },
  {
    mistake: 'L10-COMMAND-FIELDS',
    edits: [
      {
        find: "{ op: 'put', key, value: request.value, clientId, seq }",
        replace: "{ op: 'write', key, value: request.value, clientId, seq } as never",
      },
    ],
  },
  {
    mistake: 'L10-COMMAND-FIELDS',
    edits: [
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace: 'await ctx.propose(request, { ...request, op: request.type } as never);',
      },
    ],
  },

  {
    mistake: 'L10-REPLIES-AT-ONCE',
    edits: [
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "await ctx.propose(request, commandOf(request));\n  if (request.type !== 'read') return { type: `${request.type}_ok` };",
      },
    ],
  },

  {
    mistake: 'L10-LOCAL-UPDATE',
    edits: [
      { find: 'onRequest(_state: RaftState', replace: 'onRequest(state: RaftState' },
      {
        find: '  await ctx.propose(',
        replace:
          "  const local = ctx.query(state, { op: 'get', key: request.key });\n  if (request.type === 'write' && state.role === 'leader' && state.waiting.length === 0 && local.ok && local.value === request.value) return { type: 'write_ok' };\n  await ctx.propose(",
      },
    ],
  },
  {
    mistake: 'L10-LOCAL-UPDATE',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "const local = ctx.query(state, { op: 'get', key: request.key });\n  if (request.type === 'cas' && local.ok && !isEqual(local.value, request.from)) return { type: 'error', code: 22 };\n  await ctx.propose(request, commandOf(request));",
      },
    ],
    checkpointEdits: [
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "const local = ctx.query(state, { op: 'get', key: request.key });\n  if (request.type === 'cas' && local.ok && !isEqual(local.value, request.from)) return { type: 'error', code: 22 };\n  await ctx.propose(request, commandOf(request));",
      },
    ],
  },

  {
    mistake: 'L10-FOLLOWER-READ',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "if (request.type === 'read') return toReply(request, ctx.query(state, { op: 'get', key: request.key }));\n  await ctx.propose(request, commandOf(request));",
      },
    ],
    checkpointEdits: [
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "if (request.type === 'read') return toReply(request, ctx.query(state, { op: 'get', key: request.key }));\n  await ctx.propose(request, commandOf(request));",
      },
    ],
  },
  {
    mistake: 'L10-FOLLOWER-READ',
    design: 'forwarding',
    edits: [
      {
        find: '  const { leaderId } = state;\n',
        replace: `  const { leaderId } = state;
  if (request.type === 'read' && leaderId !== null) return toReply(request, ctx.query(state, { op: 'get', key: request.key }));
`,
      },
    ],
  },

  { mistake: 'L10-READ-FALSY', edits: [{ find: 'return value === null ?', replace: 'return !value ?' }] },

  {
    mistake: 'L10-READ-MISSING',
    edits: [{ find: 'return value === null ?', replace: 'return value === undefined ?' }],
  },

  {
    mistake: 'L10-NULL-UPDATE',
    edits: [{ find: "if (type !== 'read') return", replace: "if (type !== 'read' && value !== null) return" }],
  },
  { mistake: 'L10-NULL-UPDATE', edits: [{ find: '{ type: `${type}_ok` }', replace: "{ type: 'write_ok' }" }] },

  {
    mistake: 'L10-READ-VALUE',
    edits: [
      {
        find: 'successReply(request, outcome.value)',
        replace: 'successReply(request, outcome.value === null ? null : outcome)',
      },
    ],
  },

  {
    mistake: 'L10-CAS-REFUSED',
    edits: [
      {
        find: 'switch (outcome.error) {',
        replace:
          "if (request.type === 'cas') return { type: 'error', code: outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS };\n  switch (outcome.error) {",
      },
    ],
  },
  {
    mistake: 'L10-CAS-REFUSED',
    edits: [
      {
        find: "case 'not-leader':",
        replace: "case 'not-leader':\n      if (request.type === 'cas') return { type: 'error', code: VALUE_DIFFERS };",
      },
    ],
  },

  {
    mistake: 'L10-CAS-DIFFERS',
    edits: [
      {
        find: "outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS",
        replace: "outcome.error === 'no such key' ? KEY_MISSING : OUTCOME_UNKNOWN",
      },
    ],
  },
  {
    mistake: 'L10-CAS-DIFFERS',
    edits: [{ find: "outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS", replace: 'OUTCOME_UNKNOWN' }],
  },

  {
    mistake: 'L10-CAS-MISSING',
    edits: [
      {
        find: "outcome.error === 'no such key' ? KEY_MISSING : VALUE_DIFFERS",
        replace: "outcome.error === 'no such key' ? OUTCOME_UNKNOWN : VALUE_DIFFERS",
      },
    ],
  },

  {
    mistake: 'L10-RESULT-AS-FAILURE',
    edits: [{ find: ' || reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS', replace: '' }],
  },
  {
    mistake: 'L10-RESULT-AS-FAILURE',
    edits: [
      {
        find: 'if (reply && wasExecuted(reply))',
        replace:
          "if (reply?.type === 'error' && wasExecuted(reply)) return { type: 'fail', code: reply.code };\n    if (reply && wasExecuted(reply))",
      },
    ],
  },

  {
    mistake: 'L10-SEQ-REUSED',
    edits: [
      { find: 'seq: ++state.seq', replace: 'seq: state.seq + 1' },
      { find: 'state.leaderId = server;', replace: 'state.leaderId = server;\n      state.seq = request.seq;' },
    ],
    checkpointEdits: [
      { find: 'seq: ++state.seq', replace: 'seq: state.seq + 1' },
      {
        find: "  if (reply && wasExecuted(reply)) return { type: 'ok', result: reply };",
        replace:
          "  if (reply && wasExecuted(reply)) {\n    state.seq = request.seq;\n    return { type: 'ok', result: reply };\n  }",
      },
    ],
  },
  { mistake: 'L10-SEQ-REUSED', edits: [{ find: 'seq: ++state.seq', replace: 'seq: state.seq + 1' }] },

  {
    mistake: 'L10-TIMEOUT-UNCAUGHT',
    edits: [
      {
        find: '(await ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS)) as KvReply',
        replace: 'ctx.rpc(server, request, ATTEMPT_TIMEOUT_MS) as Promise<KvReply>',
      },
    ],
  },

  { mistake: 'L10-BARE-REPLY', edits: [{ find: "{ type: 'ok', result: reply }", replace: 'reply as never' }] },

  {
    mistake: 'L10-SAME-SERVER',
    edits: [
      {
        find: 'state.leaderId = error?.leaderId ?? null;',
        replace: 'if (error) state.leaderId = error.leaderId ?? null;',
      },
    ],
  },
  {
    mistake: 'L10-SAME-SERVER',
    design: 'forwarding',
    edits: [
      {
        find: "state.own['place'] = peerCounter + 1;",
        replace: "if (reply !== undefined) state.own['place'] = peerCounter + 1;",
      },
    ],
  },

  {
    mistake: 'L10-HINT-LOOP',
    edits: [
      {
        find: '    state.leaderId = error?.leaderId ?? null;',
        replace:
          '    state.leaderId = error?.leaderId ?? (ctx.peers[(ctx.peers.indexOf(server) + 1) % ctx.peers.length] as NodeId);',
      },
    ],
  },

  {
    mistake: 'L10-UNKNOWN-AS-RESULT',
    edits: [
      { find: 'reply.code === KEY_MISSING || reply.code === VALUE_DIFFERS', replace: 'reply.code !== NOT_LEADER' },
    ],
  },

  {
    mistake: 'L10-RETRY-REFUSED',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "const session = state.sessions[`client ${request.clientId}`] as { seq: number } | undefined;\n  if (state.role === 'leader' && session?.seq !== request.seq) {\n    if (state.own[request.clientId] === request.seq) return { type: 'error', code: OUTCOME_UNKNOWN };\n    state.own[request.clientId] = request.seq;\n  }\n  await ctx.propose(request, commandOf(request));",
      },
    ],
  },

  {
    mistake: 'L10-READ-BEFORE-NOOP',
    design: 'read-index',
    edits: [{ find: 'parts.noop?.canServeRead(state, ctx) !== true', replace: "state.role !== 'leader'" }],
  },
  {
    mistake: 'L10-READ-BEFORE-NOOP',
    edits: [
      ...readsWithoutLog(
        "if (!(await hearsMajority((term) => term === currentTerm))) return { type: 'error', code: OUTCOME_UNKNOWN };",
      ),
      { find: '_parts.noop?.canServeRead(_state, ctx)', replace: "_state.role === 'leader'" },
    ],
  },

  {
    mistake: 'L10-READ-BEFORE-APPLY',
    design: 'read-index',
    edits: [{ find: '  while (state.lastApplied < index) await ctx.after(2);\n', replace: '' }, asksFirst(3)],
  },
  {
    mistake: 'L10-READ-BEFORE-APPLY',
    edits: [
      ...readsWithoutLog(
        "if (!(await hearsMajority((term) => term === currentTerm))) return { type: 'error', code: OUTCOME_UNKNOWN };",
      ),
      { find: 'while (_state.lastApplied < commitIndex) await ctx.after(2);', replace: '' },
    ],
  },

  {
    mistake: 'L10-READ-LEFT-WAITING',
    design: 'read-index',
    firstSuite: 'cluster',
    edits: [{ find: 'for (const read of readyReads)', replace: 'for (const read of readyReads.slice(0, 1))' }],
  },
  {
    mistake: 'L10-READ-LEFT-WAITING',
    edits: readsWithoutLog(
      "_state.own['reader'] = request.clientId;\nif (!(await hearsMajority((term) => term === currentTerm))) return { type: 'error', code: OUTCOME_UNKNOWN };\nif (_state.own['reader'] !== request.clientId) await new Promise(() => undefined);",
    ),
  },
  {
    about: "the client keeps retrying a leader that doesn't reply",
    step: 5,
    design: 'event-client',
    edits: [
      {
        find: '    pending.mayTakeEffect = true;\n    state.leaderId = null;',
        replace: '    pending.mayTakeEffect = true;',
      },
    ],
  },
  {
    about: 'a new leader serves reads before it has committed an entry of its own term',
    step: 6,
    design: 'lease-reads',
    edits: [{ find: 'parts.noop?.canServeRead(state, ctx) === true', replace: "state.role === 'leader'" }],
  },
  {
    about: 'serves a read before the state machine has applied the committed entries',
    step: 6,
    design: 'lease-reads',
    edits: [
      { find: '  while (state.lastApplied < index) await ctx.after(2);\n', replace: '' },
      { find: '  const index = state.commitIndex;\n', replace: '' },
    ],
  },
  {
    about: "a former leader starts another confirmation round, and sends its entries in the new leader's term",
    step: 6,
    design: 'read-index',
    edits: [{ find: "  if (state.role !== 'leader') return Promise.resolve(false);\n", replace: '' }],
  },
  {
    about: 'compares rounds as strings, so round 9 confirms a read that needs round 10',
    step: 6,
    design: 'read-index',
    edits: [{ find: '(read) => read.round <= round', replace: '(read) => String(read.round) <= String(round)' }],
  },
  {
    about: 'treats a late reply to an earlier operation as the reply to the pending operation',
    step: 5,
    design: 'event-client',
    edits: [{ find: 'if (!pending || request.seq !== pending.request.seq) return;', replace: 'if (!pending) return;' }],
  },
  {
    about: 'awaits between a reply and the end of its operation, so it finishes the operation twice',
    step: 5,
    design: 'event-client',
    edits: [
      { find: 'export function onReply(', replace: 'export async function onReply(' },
      { find: 'KvReply>, ctx: Context): void {', replace: 'KvReply>, ctx: Context): Promise<void> {' },
      { find: '    state.leaderId = from;', replace: '    await ctx.persist();\n    state.leaderId = from;' },
    ],
  },
  {
    about: 'retries with a new seq after an indefinite error',
    step: 5,
    design: 'event-client',
    edits: [
      { find: 'const RETRY_PAUSE_MS = 20;', replace: 'const RETRY_PAUSE_MS = 100;' },
      {
        find: '  if (reply.code !== NOT_LEADER) pending.mayTakeEffect = true;',
        replace:
          '  if (reply.code !== NOT_LEADER) Object.assign(pending, { mayTakeEffect: true, request: { ...pending.request, seq: ++state.seq } });',
      },
    ],
  },
  {
    about: 'rejects the empty key',
    step: 2,
    edits: [
      {
        find: '  await ctx.propose(',
        replace: "  if (!request.key) return { type: 'error', code: KEY_MISSING };\n  await ctx.propose(",
      },
    ],
  },
  {
    about: 'turns a cas from a value to itself into a read',
    step: 2,
    edits: [
      {
        find: "{ op: 'cas', key,",
        replace: "request.from === request.to ? { op: 'get', key, clientId, seq } : { op: 'cas', key,",
      },
    ],
  },
  {
    about: 'denies votes only for the length of a lease, by its own clock',
    step: 6,
    design: 'lease-reads',
    edits: [{ find: VOTE_GUARD, replace: 'ctx.now() - state.heardAtMs >= LEASE_MS' }],
  },
  {
    about: 'grants votes right after a restart, because it knows no leader',
    step: 6,
    design: 'lease-reads',
    edits: [{ find: VOTE_GUARD, replace: `state.leaderId === null || ${VOTE_GUARD}` }],
  },
  {
    about: 'denies votes whenever it knows a leader',
    step: 5,
    design: 'lease-reads',
    edits: [{ find: VOTE_GUARD, replace: `state.leaderId === null && ${VOTE_GUARD}` }],
  },
  {
    about: 'extends its lease with every read that it serves',
    step: 6,
    design: 'lease-reads',
    edits: [
      {
        find: '  const index = state.commitIndex;',
        replace:
          "  const index = state.commitIndex;\n  if (holdsLease(state, ctx)) state.own['lease'] = { term: state.currentTerm, untilMs: ctx.now() + LEASE_MS };",
      },
    ],
  },
  {
    about: 'uses a lease before a majority has confirmed it',
    step: 6,
    design: 'lease-reads',
    edits: [
      {
        find: '  const sentAtMs = ctx.now();',
        replace: "  const sentAtMs = ctx.now();\n  state.own['lease'] = { term, untilMs: sentAtMs + LEASE_MS };",
      },
      asksFirst(3),
      forgetsLeader,
    ],
  },
  {
    about: 'keeps its lease after it has voted for another server',
    step: 6,
    design: 'lease-reads',
    edits: [
      { find: "state.role === 'leader' && lease?.term === state.currentTerm &&", replace: 'lease !== undefined &&' },
      {
        find: 'parts.noop?.canServeRead(state, ctx) === true',
        replace: '(holdsLease(state, ctx) || parts.noop?.canServeRead(state, ctx) === true)',
      },
    ],
  },
  {
    about: "takes one peer's confirmation for a majority",
    step: 6,
    design: 'read-index',
    edits: [{ find: 'Math.floor((ctx.peers.length + 1) / 2) + 1', replace: 'Math.min(2, ctx.peers.length + 1)' }],
  },
  {
    about: 'the client asks S3 first, and then the server after the one that timed out',
    step: 5,
    edits: [
      {
        find: 'error?.leaderId ?? null;',
        replace: 'error?.leaderId ?? (ctx.peers[(ctx.peers.indexOf(server) + 1) % ctx.peers.length] as NodeId);',
      },
      asksFirst(3),
      forgetsLeader,
    ],
  },
  {
    about: 'refuses reads while any follower is behind',
    step: 6,
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "const isAnyBehind = ctx.peers.some((peer) => (state.matchIndex[peer] ?? 0) < state.commitIndex);\n  if (request.type === 'read' && state.role === 'leader' && isAnyBehind) return { type: 'error', code: NOT_LEADER };\n  await ctx.propose(request, commandOf(request));",
      },
    ],
  },
  {
    about: 'pauses after each copy of an error, and then reports failure while its last attempt is under way',
    design: 'event-client',
    step: 5,
    edits: [
      { find: 'export function onReply(', replace: 'export async function onReply(' },
      { find: 'KvReply>, ctx: Context): void', replace: 'KvReply>, ctx: Context): Promise<void>' },
      {
        find: "ctx.setTimer('pause', RETRY_PAUSE_MS);",
        replace:
          "await ctx.after(RETRY_PAUSE_MS);\n  if (state.own['underWay'] && state.seq === request.seq) startNextAttempt(state, ctx);",
      },
    ],
  },
  {
    about: 'remembers from an earlier term that it may serve reads',
    design: 'read-index',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'parts.noop?.canServeRead(state, ctx) !== true',
        replace:
          "!(state.own['mayRead'] = state.role === 'leader' && (state.own['mayRead'] || parts.noop?.canServeRead(state, ctx)))",
      },
    ],
  },
  {
    about: 'drops the reads that exceed the size of a batch',
    design: 'read-index',
    step: 6,
    firstSuite: 'cluster',
    edits: [{ find: 'for (const read of readyReads)', replace: 'for (const read of readyReads.slice(0, 100))' }],
  },
  {
    about: 'lets only the latest read wait for the state machine',
    design: 'lease-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'while (state.lastApplied < index) await ctx.after(2);',
        replace:
          "state.own['reader'] = request.clientId;\n  while (state.lastApplied < index) {\n    await ctx.after(2);\n    if (state.own['reader'] !== request.clientId) await new Promise(() => undefined);\n  }",
      },
    ],
  },
  {
    about: 'ignores writes while many entries are uncommitted',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      { find: '_state: RaftState,', replace: 'state: RaftState,' },
      {
        find: 'await ctx.propose(request, commandOf(request));',
        replace:
          "if (request.type === 'write' && ctx.log.lastIndex(state) - state.commitIndex > 100) await new Promise(() => undefined);\n  await ctx.propose(request, commandOf(request));",
      },
    ],
  },
  {
    about: 'serves a read after 100 ms, even if the state machine is still behind',
    design: 'read-index',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'while (state.lastApplied < index) await ctx.after(2);',
        replace: 'for (let i = 0; i < 50 && state.lastApplied < index; i++) await ctx.after(2);',
      },
    ],
  },
  {
    about: 'takes three servers for a majority in any larger cluster',
    design: 'read-index',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'Math.floor((ctx.peers.length + 1) / 2) + 1',
        replace: 'Math.min(3, Math.floor((ctx.peers.length + 1) / 2) + 1)',
      },
    ],
  },
  {
    about: 'needs a confirmation too many in a cluster of even size',
    design: 'lease-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'Math.floor((ctx.peers.length + 1) / 2) + 1',
        replace: 'Math.floor((ctx.peers.length + 1) / 2) + (ctx.peers.length > 2 ? 1 + (ctx.peers.length % 2) : 1)',
      },
    ],
  },
  {
    about: 'asks only the first five servers, and follows no hint',
    design: 'forwarding',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      { find: 'peerCounter % ctx.peers.length', replace: 'peerCounter % Math.min(5, ctx.peers.length)' },
      { find: "state.role !== 'leader' && leaderId !== null", replace: 'false && leaderId !== null' },
    ],
  },
  {
    about: 'gives a follower a read index before it has committed in its term',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'const value = await confirmedIndex(state, ctx, parts);',
        replace:
          "const index = state.commitIndex;\nconst value = state.role === 'leader' && (await confirmLeadership(state, ctx, parts)) ? index : undefined;",
      },
    ],
  },
  {
    about: 'gives a follower its lastApplied as the read index',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: "NOT_LEADER } : { type: 'read_ok', value }",
        replace: "NOT_LEADER } : { type: 'read_ok', value: Math.min(value, state.lastApplied) }",
      },
    ],
  },
  {
    about: 'answers at a follower once the read index is committed there, but not applied',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: '(await applies(state, index, ctx))',
        replace: "((state.role !== 'leader' && state.commitIndex >= index) || await applies(state, index, ctx))",
      },
    ],
  },
  {
    about: "lowers the read index to the end of the follower's log",
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: '(reply.value as Index)',
        replace: 'Math.min(reply.value as Index, ctx.log.lastIndex(state))',
      },
    ],
  },
  {
    about: 'answers at a follower that has just had a heartbeat, without asking the leader',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (state.leaderId === null) return undefined;',
        replace:
          'if (state.leaderId === null) return undefined;\nif (ctx.now() - state.heardAtMs < 20 && state.commitIndex === ctx.log.lastIndex(state)) return state.commitIndex;',
      },
    ],
  },
  {
    about: "lets a follower's read use a read index that was requested before it arrived",
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'const question: Request = { ...request, wantsIndex: true };',
        replace:
          "if (state.own['isAsking']) { while (state.own['isAsking']) await ctx.after(1);\nreturn state.own['index'] as Index | undefined; } state.own['isAsking'] = true;\nconst question: Request = { ...request, wantsIndex: true };",
      },
      {
        find: "return reply?.type === 'read_ok' ? (reply.value as Index) : undefined;",
        replace:
          "state.own['isAsking'] = false;\nreturn (state.own['index'] = reply?.type === 'read_ok' ? (reply.value as Index) : undefined);",
      },
    ],
  },
  {
    about: "confirms a follower's read with a round that began before it",
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'const value = await confirmedIndex(state, ctx, parts);',
        replace:
          "if (state.own['isConfirming']) { while (state.own['isConfirming']) await ctx.after(1);\nconst shared = state.own['index'] as number | undefined;\nreturn shared === undefined ? { type: 'error', code: NOT_LEADER } : { type: 'read_ok', value: Math.max(shared, state.commitIndex) }; } state.own['isConfirming'] = true;\nconst value = await confirmedIndex(state, ctx, parts);\nstate.own['isConfirming'] = false;\nstate.own['index'] = value;",
      },
    ],
  },
  {
    about: 'gives followers a read index under a lease that ignores clock drift',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'const value = await confirmedIndex(state, ctx, parts);',
        replace:
          "const isLeased = parts.noop?.canServeRead(state, ctx) === true && ctx.now() < Number(state.own['leaseEndMs'] ?? 0);\nconst startMs = ctx.now();\nconst value = isLeased ? state.commitIndex : await confirmedIndex(state, ctx, parts);\nif (!isLeased && value !== undefined) state.own['leaseEndMs'] = startMs + 150;",
      },
      {
        find: 'async function askLeader(',
        replace:
          'export function admitsVote(state: RaftState, _request: unknown, ctx: StoreContext): boolean { return ctx.now() - state.heardAtMs >= 150; }\nasync function askLeader(',
      },
    ],
  },
  {
    about: 'reads at a single server before its first commit',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (parts.noop?.canServeRead(state, ctx) !== true) return undefined;',
        replace:
          "if (ctx.peers.length === 0 && state.role === 'leader') return state.commitIndex;\nif (parts.noop?.canServeRead(state, ctx) !== true) return undefined;",
      },
    ],
  },
  {
    about: 'reads at a single server before its election',
    design: 'follower-reads',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: "if (request.type === 'read') {",
        replace:
          "if (request.type === 'read' && ctx.peers.length === 0 && state.role !== 'leader') return toReply(request, ctx.query(state, { op: 'get', key: request.key }));\nif (request.type === 'read') {",
      },
    ],
  },
];
