/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants = [
  {
    mistake: 'WR-DEPOSED-TIMER',
    edits: [
      { find: "ctx.cancelTimer('heartbeat');\n  resetElectionTimer(ctx);", replace: "ctx.cancelTimer('heartbeat');" },
    ],
  },
  {
    mistake: 'WR-DEPOSED-TIMER',
    design: 'pre-vote',
    second: true,
    edits: [
      { find: 'releaseClients(state, ctx);\n    restartElectionTimer(ctx);', replace: 'releaseClients(state, ctx);' },
    ],
  },
  {
    mistake: 'WR-DUPLICATE-VOTE',
    edits: [{ find: 'state.votes.add(voter);', replace: 'state.votes.add(`${voter} ${state.votes.size}`);' }],
  },
  {
    mistake: 'WR-DUPLICATE-VOTE',
    design: 'handlers',
    second: true,
    edits: [{ find: 'state.votes.add(voter);', replace: 'state.votes.add(String(state.votes.size));' }],
  },
  {
    mistake: 'WR-LATE-VOTE',
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: "if (rpc.type !== 'RequestVote' && rpc.term !== state.currentTerm) return;",
      },
    ],
  },
  {
    mistake: 'WR-LATE-VOTE',
    design: 'rpc-loops',
    second: true,
    edits: [
      {
        find: "reply?.ok && isStill(state, 'candidate', args.term)",
        replace: "reply?.ok && state.role === 'candidate'",
      },
    ],
  },
  { mistake: 'WR-OLD-TERM', edits: [{ find: 'if (termAt(state, index) !== state.currentTerm) return;', replace: '' }] },
  {
    mistake: 'WR-OLD-TERM',
    design: 'handlers',
    second: true,
    edits: [
      {
        find: 'if (termAt(state, index) === state.term) commitUpTo(state, index, ctx);',
        replace: 'commitUpTo(state, index, ctx);',
      },
    ],
  },
  {
    mistake: 'WR-LATE-TRUNCATION',
    edits: [
      {
        find: 'if (firstNew >= 0) {',
        replace:
          'if (prevLogIndex >= lastIncludedIndex && firstNew < 0) state.log.length = positionOf(state, prevLogIndex + 1 + entries.length);\n  if (firstNew >= 0) {',
      },
    ],
  },
  {
    mistake: 'WR-LATE-TRUNCATION',
    design: 'ticks',
    second: true,
    edits: [
      {
        find: 'mergeEntries(state, prevIndex, entries);\n  const',
        replace:
          'state.log.splice(Math.max(0, prevIndex - state.snapshot.index));\n  mergeEntries(state, prevIndex, entries);\n  const',
      },
    ],
  },
  {
    mistake: 'WR-VOTE-NOT-SAVED',
    edits: [{ find: 'state.votedFor = candidate;\n  void ctx.persist();', replace: 'state.votedFor = candidate;' }],
  },
  {
    mistake: 'WR-VOTE-NOT-SAVED',
    design: 'ticks',
    second: true,
    edits: [{ find: 'state.votedFor = from;\n  state.dirty = true;', replace: 'state.votedFor = from;' }],
  },
  {
    mistake: 'WR-ENTRY-NOT-SAVED',
    edits: [
      {
        find: 'state.log.push(...entries.slice(firstNew));',
        replace:
          'state.log.push(...entries.slice(firstNew));\n    ctx.reply({ term: state.currentTerm, success: true });',
      },
    ],
  },
  {
    mistake: 'WR-ENTRY-NOT-SAVED',
    design: 'handlers',
    second: true,
    edits: [
      {
        find: 'state.log = [...kept, ...entries.slice(firstNew)];\n  void ctx.persist();',
        replace:
          'const oldLength = state.log.length;\n  state.log = [...kept, ...entries.slice(firstNew)];\n  if (state.log.length > oldLength) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-SESSIONS',
    edits: [
      {
        find: 'restoreSnapshot(state);\n      return',
        replace: 'restoreSnapshot(state);\nstate.machine.sessions.clear();\nreturn',
      },
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-SESSIONS',
    design: 'ticks',
    second: true,
    edits: [
      {
        find: 'restoreSnapshot(state);\n  drawElectionTimeout(state, ctx);',
        replace:
          'for (const [key, value] of state.snapshot.machine.data) state.machine.data.set(key, value);\n  state.commitIndex = state.snapshot.index;\n  state.lastApplied = state.snapshot.index;\n  drawElectionTimeout(state, ctx);',
      },
    ],
  },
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
    about: 'keeps sending heartbeats after stepping down',
    edits: [{ find: "ctx.cancelTimer('heartbeat');", replace: '' }],
  },
  {
    about: 'takes half of the servers for a majority',
    edits: [{ find: '2 * count > ctx.peers.length + 1', replace: '2 * count >= ctx.peers.length + 1' }],
  },
  {
    about: 'keeps the votes of earlier elections',
    edits: [{ find: 'state.votes = new Set([ctx.id]);', replace: 'state.votes.add(ctx.id);' }],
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
    about: "accepts entries from an earlier term's leader",
    edits: [
      {
        find: 'if (rpc.term < state.currentTerm) return',
        replace: "if (rpc.type === 'RequestVote' && rpc.term < state.currentTerm) return",
      },
    ],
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
      { find: 'ENTRIES_PER_MESSAGE = 10', replace: 'ENTRIES_PER_MESSAGE = 3' },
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
    about: "does not save the leader's new entries",
    edits: [
      {
        find: 'state.log.push({ term: state.currentTerm, request });\n  void ctx.persist();',
        replace: 'state.log.push({ term: state.currentTerm, request });',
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
    about: 'takes no snapshots',
    edits: [{ find: 'const SNAPSHOT_EVERY = 10;', replace: 'const SNAPSHOT_EVERY = Infinity;' }],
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
    about: 'takes 0 for the last term of a compacted log',
    edits: [{ find: '?? state.snapshot.lastIncludedTerm;', replace: '?? 0;' }],
  },
  {
    about: 'forgets its vote on a heartbeat',
    design: 'handlers',
    edits: [{ find: 'state.leaderId = leaderId;', replace: 'state.leaderId = leaderId;\n  state.votedFor = null;' }],
  },
  {
    about: 'discards the entries after a snapshot that it installs',
    design: 'rpc-loops',
    edits: [
      {
        find: 'hasEntry(state, snapshot.index, snapshot.term) ? entriesAfter(state, snapshot.index) : []',
        replace: '[]',
      },
    ],
  },
  {
    about: 'takes its commit index as the read index before its no-op has committed',
    design: 'ticks',
    edits: [{ find: 'Math.max(state.commitIndex, role.noOpIndex)', replace: 'state.commitIndex' }],
  },
  {
    about: 'draws its election timeout once at start, and reuses it for every election',
    design: 'ticks',
    edits: [
      {
        find: 'drawElectionTimeout(state, ctx);\n  campaign(state);',
        replace: 'state.electionElapsed = 0;\n  campaign(state);',
      },
    ],
  },
  {
    about: 'does not save its new term and its vote for itself when it becomes a candidate',
    design: 'ticks',
    edits: [{ find: 'adoptTerm(state, state.term + 1);', replace: 'state.term += 1;' }],
  },
  {
    about: 'rejects its unflushed batch when it stops leading, but does not empty the batch',
    design: 'pre-vote',
    edits: [{ find: 'state.batch = [];\n  state.waiting.clear();', replace: 'state.waiting.clear();' }],
  },
  {
    about: 'restarts its election timer only for an append that passes the consistency check',
    design: 'handlers',
    edits: [
      {
        find: 'prevIndex, ctx);\nfollowLeader(state, from, ctx);',
        replace: "prevIndex, ctx);\nstate.role = 'follower';\n  state.leaderId = from;",
      },
      {
        find: 'storeEntries(state, prevIndex + 1, entries, ctx);',
        replace: 'restartElectionTimer(ctx);\n  storeEntries(state, prevIndex + 1, entries, ctx);',
      },
    ],
  },
  {
    about: 'answers a forwarded request with error 11 when it is not the leader, and the forwarder passes that on',
    design: 'handlers',
    edits: [
      {
        find: "sendOutcome(state, from, request, { type: 'error', code: 13 }, ctx)",
        replace: "sendOutcome(state, from, request, { type: 'error', code: 11 }, ctx)",
      },
    ],
  },
  {
    about: 'puts its term on a message when it flushes the outbox, not when it creates the message',
    design: 'ticks',
    edits: [
      {
        find: 'ctx.send(item.to, item.message);',
        replace: 'ctx.send(item.to, { ...item.message, term: state.term });',
      },
    ],
  },
  {
    about: "stops its election timer when it grants a vote, and waits for the winner's heartbeat to start it again",
    design: 'pre-vote',
    edits: [
      {
        find: 'state.votedFor = candidate;\n    void ctx.persist();\n    restartElectionTimer(ctx);',
        replace: "state.votedFor = candidate;\n    void ctx.persist();\n    ctx.cancelTimer('election');",
      },
    ],
  },
  {
    about: 'saves the trimmed log and the new snapshot in two separate writes',
    design: 'pre-vote',
    edits: [
      {
        find: 'state.log = entriesAfter(state, index);\n  state.snapshot = snapshot;',
        replace: 'state.log = entriesAfter(state, index);\n  void ctx.persist();\n  state.snapshot = snapshot;',
      },
    ],
  },
  {
    about: 'records a request in the session only if it succeeded',
    design: 'pre-vote',
    edits: [
      {
        find: 'machine.sessions.set(request.clientId, { seq: request.seq, reply });',
        replace: "if (reply.type !== 'error') machine.sessions.set(request.clientId, { seq: request.seq, reply });",
      },
    ],
  },
];
