/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants = [
  {
    about: 'draws no random election timeout',
    edits: [{ find: 'ELECTION_TIMEOUT_MS_MIN + ctx.random() * rangeMs', replace: 'ELECTION_TIMEOUT_MS_MIN + rangeMs' }],
  },
  {
    about: 'does not restart the election timer as a candidate',
    edits: [
      {
        find: 'void ctx.persist();\n  resetElectionTimer(ctx);\n  const request',
        replace: 'void ctx.persist();\n  const request',
      },
    ],
  },
  {
    about: 'does not restart the election timer on a heartbeat',
    edits: [{ find: 'state.leaderId = from;\n  resetElectionTimer(ctx);', replace: 'state.leaderId = from;' }],
  },
  {
    about: 'has no election timer after stepping down',
    edits: [
      { find: "ctx.cancelTimer('heartbeat');\n  resetElectionTimer(ctx);", replace: "ctx.cancelTimer('heartbeat');" },
    ],
  },
  {
    about: 'keeps sending heartbeats after stepping down',
    edits: [{ find: "ctx.cancelTimer('heartbeat');", replace: '' }],
  },
  { about: 'keeps its election timer as the leader', edits: [{ find: "ctx.cancelTimer('election');", replace: '' }] },
  {
    about: 'sends only one round of heartbeats',
    edits: [
      {
        find: "function sendHeartbeats(state: State, ctx: Context): void {\n  ctx.setTimer('heartbeat', HEARTBEAT_MS);",
        replace: 'function sendHeartbeats(state: State, ctx: Context): void {',
      },
    ],
  },
  {
    about: 'takes half of the servers for a majority',
    edits: [{ find: '2 * count > ctx.peers.length + 1', replace: '2 * count >= ctx.peers.length + 1' }],
  },
  {
    about: 'counts a duplicated vote twice',
    edits: [{ find: 'state.votes.add(voter);', replace: 'state.votes.add(`${voter} ${state.votes.size}`);' }],
  },
  {
    about: 'keeps the votes of earlier elections',
    edits: [{ find: 'state.votes = new Set([ctx.id]);', replace: 'state.votes.add(ctx.id);' }],
  },
  {
    about: 'counts a vote from an earlier term',
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: "if (rpc.type !== 'RequestVote' && rpc.term !== state.currentTerm) return;",
      },
    ],
  },
  {
    about: 'counts an acknowledgement from an earlier term',
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: "if (rpc.type === 'RequestVote' && rpc.term !== state.currentTerm) return;",
      },
    ],
  },
  {
    about: 'votes twice in a term',
    edits: [{ find: 'state.votedFor === null || state.votedFor === candidate', replace: 'state.votedFor !== ctx.id' }],
  },
  {
    about: 'forgets its vote on a heartbeat',
    edits: [{ find: 'state.leaderId = from;', replace: 'state.leaderId = from;\n  state.votedFor = null;' }],
  },
  { about: 'ignores a higher term in a reply', edits: [{ find: 'observeTerm(state, reply.term, ctx);', replace: '' }] },
  {
    about: "accepts entries from an earlier term's leader",
    edits: [
      {
        find: 'if (rpc.term < state.currentTerm) return',
        replace: "if (rpc.type === 'RequestVote' && rpc.term < state.currentTerm) return",
      },
    ],
  },
  {
    about: 'votes without comparing logs',
    edits: [{ find: '!mayVote || !isUpToDate(state, request)', replace: '!mayVote' }],
  },
  {
    about: "compares only the logs' lengths",
    edits: [{ find: 'if (lastLogTerm !== lastTerm(state)) return lastLogTerm > lastTerm(state);', replace: '' }],
  },
  {
    about: "compares only the logs' last terms",
    edits: [{ find: 'return lastLogIndex >= lastIndex(state);', replace: 'return true;' }],
  },
  {
    about: "commits an earlier term's entry by counting copies",
    edits: [{ find: 'if (termAt(state, index) !== state.currentTerm) return;', replace: '' }],
  },
  {
    about: 'truncates its log for a late message',
    edits: [
      {
        find: 'if (firstNew >= 0) {',
        replace:
          'if (prevLogIndex >= lastIncludedIndex && firstNew < 0) state.log.length = positionOf(state, prevLogIndex + 1 + entries.length);\n  if (firstNew >= 0) {',
      },
    ],
  },
  {
    about: 'takes matchIndex from its own log',
    edits: [{ find: 'rpc.prevLogIndex + rpc.entries.length :', replace: 'lastIndex(state) :' }],
  },
  {
    about: 'keeps matchIndex from an earlier term',
    edits: [{ find: 'state.matchIndex[peer] = 0;', replace: 'state.matchIndex[peer] ??= 0;' }],
  },
  {
    about: "commits beyond the message's entries",
    edits: [
      {
        find: 'Math.min(leaderCommit, prevLogIndex + entries.length)',
        replace: 'Math.min(leaderCommit, lastIndex(state))',
      },
    ],
  },
  {
    about: 'checks only that the previous entry exists',
    edits: [{ find: 'termAt(state, prevLogIndex) !== prevLogTerm)', replace: 'prevLogIndex > lastIndex(state))' }],
  },
  {
    about: 'does not save its vote',
    edits: [{ find: 'state.votedFor = candidate;\n  void ctx.persist();', replace: 'state.votedFor = candidate;' }],
  },
  {
    about: 'has no durable vote',
    edits: [{ find: "['currentTerm', 'votedFor', 'log', 'snapshot']", replace: "['currentTerm', 'log', 'snapshot']" }],
  },
  {
    about: 'sends its vote before saving it',
    edits: [
      {
        find: 'state.votedFor = candidate;\n  void ctx.persist();',
        replace:
          'state.votedFor = candidate;\n  ctx.reply({ term: state.currentTerm, success: true });\n  void ctx.persist();',
      },
    ],
  },
  {
    about: 'has no durable term',
    edits: [{ find: "['currentTerm', 'votedFor', 'log', 'snapshot']", replace: "['votedFor', 'log', 'snapshot']" }],
  },
  {
    about: "does not save a follower's new entries",
    edits: [
      {
        find: 'state.log.push(...entries.slice(firstNew));\n    void ctx.persist();',
        replace: 'state.log.push(...entries.slice(firstNew));',
      },
    ],
  },
  {
    about: 'acknowledges entries before saving them',
    edits: [
      {
        find: 'state.log.push(...entries.slice(firstNew));',
        replace:
          'state.log.push(...entries.slice(firstNew));\n    ctx.reply({ term: state.currentTerm, success: true });',
      },
    ],
  },
  {
    about: "does not save the leader's new entries",
    edits: [
      {
        find: 'state.log.push({ term: state.currentTerm, request });\n  void ctx.persist();',
        replace: 'state.log.push({ term: state.currentTerm, request });',
      },
    ],
  },
  {
    about: "saves a follower's log only if it grew",
    edits: [
      {
        find: 'state.log.length = positionOf(state, prevLogIndex + 1 + firstNew);',
        replace:
          'const { length } = state.log;\n    state.log.length = positionOf(state, prevLogIndex + 1 + firstNew);',
      },
      {
        find: 'state.log.push(...entries.slice(firstNew));\n    void ctx.persist();',
        replace: 'state.log.push(...entries.slice(firstNew));\n    if (state.log.length > length) void ctx.persist();',
      },
    ],
  },
  {
    about: 'saves its role',
    edits: [
      {
        find: "['currentTerm', 'votedFor', 'log', 'snapshot']",
        replace: "['currentTerm', 'votedFor', 'log', 'snapshot', 'role']",
      },
    ],
  },
  {
    about: 'starts no timer after a restart',
    edits: [
      {
        find: 'return resetElectionTimer(ctx);',
        replace: 'return state.currentTerm === 0 ? resetElectionTimer(ctx) : undefined;',
      },
    ],
  },
  {
    about: 'has no sessions',
    edits: [
      {
        find: 'const session = machine.sessions.get(request.clientId);',
        replace: "const session = machine.sessions.get('');",
      },
    ],
  },
  {
    about: 'executes a request with a lower seq',
    edits: [
      {
        find: "if (session && request.seq < session.seq) return { type: 'error', code: OUTCOME_UNKNOWN };",
        replace: '',
      },
    ],
  },
  {
    about: "serves reads from the leader's memory",
    edits: [
      {
        find: 'state.waiting.set(lastIndex(state) + 1',
        replace:
          "if (request.type === 'read') return execute(state.machine.values, request);\n  state.waiting.set(lastIndex(state) + 1",
      },
    ],
  },
  {
    about: 'reports a definite error when it steps down',
    edits: [
      {
        find: "ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller)",
        replace: "ctx.reply({ type: 'error', code: NOT_LEADER }, caller)",
      },
    ],
  },
  {
    about: "replies with the result of another leader's entry",
    edits: [
      {
        find: "for (const caller of state.waiting.values()) ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller);\n  state.waiting.clear();",
        replace: '',
      },
    ],
  },
  {
    about: 'treats a stored 0 as missing',
    edits: [{ find: 'if (value === undefined) return', replace: 'if (!value) return' }],
  },
  {
    about: 'takes no snapshots',
    edits: [{ find: 'const SNAPSHOT_EVERY = 10;', replace: 'const SNAPSHOT_EVERY = Infinity;' }],
  },
  {
    about: 'leaves the sessions out of a snapshot',
    edits: [{ find: 'sessions: new Map(sessions)', replace: 'sessions: new Map()' }],
  },
  {
    about: 'shares the state machine with its snapshot',
    edits: [{ find: 'machine: copyOf(state.machine)', replace: 'machine: state.machine' }],
  },
  {
    about: 'installs a late snapshot',
    edits: [{ find: 'snapshot.lastIncludedIndex > state.commitIndex', replace: 'snapshot.lastIncludedIndex > 0' }],
  },
  {
    about: 'does not save an installed snapshot',
    edits: [
      {
        find: 'state.snapshot = snapshot;\n  void ctx.persist();',
        replace: 'state.snapshot = snapshot;\n  if (hasLastEntry) void ctx.persist();',
      },
    ],
  },
  {
    about: 'discards its whole log for any snapshot that it installs',
    edits: [
      {
        find: 'replaceSnapshot(state, snapshot, ctx);\n    restoreSnapshot',
        replace: 'state.log = [];\n    replaceSnapshot(state, snapshot, ctx);\n    restoreSnapshot',
      },
    ],
  },
  {
    about: 'keeps conflicting entries after a snapshot',
    edits: [
      {
        find: 'hasLastEntry ? state.log.slice(positionOf(state, lastIncludedIndex + 1)) : []',
        replace: 'state.log.slice(positionOf(state, lastIncludedIndex + 1))',
      },
    ],
  },
  {
    about: 'takes 0 for the last term of a compacted log',
    edits: [{ find: '?? state.snapshot.lastIncludedTerm;', replace: '?? 0;' }],
  },
  {
    about: 'does not restore its state machine after a restart',
    edits: [
      {
        find: 'restoreSnapshot(state);\n      return',
        replace: 'state.commitIndex = state.lastApplied = state.snapshot.lastIncludedIndex;\n      return',
      },
    ],
  },
];
