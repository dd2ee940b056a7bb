import type { Mutants } from '#mistake';

/** The reference also takes snapshots in step 2's runs, so some bugs of step 5 already fail there. */
const breaksReplication = { step: 2, checkpointEdits: [] };

/** Makes a bug in the snapshots fail step 5 first, because only that step writes large values to a key other than z. */
const snapshotsOnlyLargeValues = {
  find: '>= SNAPSHOT_EVERY',
  replace:
    ">= SNAPSHOT_EVERY && state.machine.values.entries().some(([key, value]) => key !== 'z' && String(value).length >= 1000)",
};

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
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
    checkpointEdits: [
      {
        find: 'if (firstNew >= 0) {',
        replace: 'if (firstNew < 0) state.log.length = prevLogIndex + entries.length;\n  if (firstNew >= 0) {',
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
    mistake: 'WR-ENTRY-NOT-SAVED',
    edits: [
      {
        find: 'state.log.push({ term: state.currentTerm, request });\n  void ctx.persist();',
        replace: 'state.log.push({ term: state.currentTerm, request });',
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
    checkpointEdits: [
      { find: "'log']", replace: "'log', 'machine', 'lastApplied']" },
      { find: "case 'start':", replace: "case 'start':\n      state.machine.sessions.clear();" },
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-SESSIONS',
    step: 5,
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
    mistake: 'WR-ONE-HEARTBEAT',
    edits: [{ find: "ctx.setTimer('heartbeat', HEARTBEAT_MS);\n  for (const peer", replace: 'for (const peer' }],
    checkpointEdits: [
      {
        find: "function sendHeartbeats(state: State, ctx: Context): void {\n  ctx.setTimer('heartbeat', HEARTBEAT_MS);",
        replace: 'function sendHeartbeats(state: State, ctx: Context): void {',
      },
      {
        find: "ctx.cancelTimer('election');",
        replace: "ctx.cancelTimer('election');\n  ctx.setTimer('heartbeat', HEARTBEAT_MS);",
      },
    ],
  },
  { mistake: 'WR-KEPT-VOTE', edits: [{ find: 'state.votedFor = null;', replace: '' }] },
  {
    mistake: 'WR-CLEARED-VOTE',
    edits: [{ find: 'state.leaderId = from;', replace: 'state.leaderId = from;\n  state.votedFor = null;' }],
    checkpointEdits: [
      {
        find: "'follower';\n  resetElectionTimer(ctx);",
        replace: "'follower';\n  state.votedFor = null;\n  resetElectionTimer(ctx);",
      },
    ],
  },
  {
    mistake: 'WR-HEARTBEAT-COMMIT',
    edits: [
      {
        find: 'commitUpTo(state, Math.min(leaderCommit,',
        replace: 'if (entries.length > 0) commitUpTo(state, Math.min(leaderCommit,',
      },
    ],
  },
  {
    mistake: 'WR-SINGLE-COMMIT',
    edits: [
      {
        find: 'replicateTo(state, peer, ctx);\n  advanceCommitIndex(state, ctx);',
        replace: 'replicateTo(state, peer, ctx);',
      },
    ],
  },
  {
    mistake: 'WR-DURABLE-APPLIED',
    edits: [
      { find: "'log', 'snapshot']", replace: "'log', 'snapshot', 'lastApplied']" },
      {
        find: 'restoreSnapshot(state);\n      return',
        replace:
          'state.machine = copyOf(state.snapshot.machine);\n      state.commitIndex = state.lastApplied;\n      return',
      },
    ],
    checkpointEdits: [{ find: "'log']", replace: "'log', 'lastApplied']" }],
  },
  {
    mistake: 'WR-LATE-ACK-TERM',
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: 'if (reply.term !== state.currentTerm) return;',
      },
      {
        find: 'entries.length), ctx);\n  return { term: state.currentTerm, success: true };',
        replace:
          'entries.length), ctx);\n  const caller = ctx.request;\n  void ctx.after(1).then(() => ctx.reply({ term: state.currentTerm, success: true }, caller));\n  return undefined as never;',
      },
    ],
  },
  {
    mistake: 'WR-START-RESETS',
    edits: [{ find: "case 'start':", replace: "case 'start':\n      state.currentTerm = 0;" }],
  },
  {
    mistake: 'WR-RETRY-ON-ARRIVAL',
    edits: [
      { find: 'if (session && request.seq === session.seq) return session.reply;', replace: '' },
      {
        find: 'state.waiting.set(lastIndex(state) + 1',
        replace:
          'const known = state.machine.sessions.get(request.clientId);\n  if (known?.seq === request.seq) return known.reply;\n  state.waiting.set(lastIndex(state) + 1',
      },
    ],
  },
  {
    mistake: 'WR-ERROR-NOT-STORED',
    edits: [
      {
        find: 'machine.sessions.set(request.clientId,',
        replace: "if (reply.type !== 'error') machine.sessions.set(request.clientId,",
      },
    ],
  },
  {
    mistake: 'WR-RETRY-DROPPED',
    edits: [
      { find: 'interface State {', replace: 'interface State { appended?: Map<string, number>;' },
      {
        find: 'state.waiting.set(lastIndex(state) + 1',
        replace:
          "const isExecuted = state.machine.sessions.get(request.clientId)?.seq === request.seq;\n  state.appended ??= new Map();\n  if (request.type !== 'read' && !isExecuted && state.appended.get(request.clientId) === request.seq) return undefined;\n  state.appended.set(request.clientId, request.seq);\n  state.waiting.set(lastIndex(state) + 1",
      },
    ],
  },
  {
    mistake: 'WR-LEADER-SESSIONS',
    edits: [
      {
        find: 'executeOnce(state.machine, entry.request)',
        replace:
          "(state.waiting.has(next) || entry.request.type === 'read' ? executeOnce(state.machine, entry.request) : execute(state.machine.values, entry.request))",
      },
    ],
  },
  {
    mistake: 'WR-POSITION',
    edits: [
      { find: 'let index = lastIndex(state);', replace: 'let index = state.log.length;' },
      snapshotsOnlyLargeValues,
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-TERM',
    edits: [{ find: '?? state.snapshot.lastIncludedTerm;', replace: '?? 0;' }, snapshotsOnlyLargeValues],
  },
  {
    mistake: 'WR-NOT-RESTORED',
    edits: [
      {
        find: 'restoreSnapshot(state);\n      return',
        replace: 'state.commitIndex = state.lastApplied = state.snapshot.lastIncludedIndex;\n      return',
      },
      snapshotsOnlyLargeValues,
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-NOT-SENT',
    edits: [
      { find: 'ctx.send(peer, rpc);', replace: "if (rpc.type === 'AppendEntries') ctx.send(peer, rpc);" },
      snapshotsOnlyLargeValues,
    ],
  },
  {
    mistake: 'WR-NO-COMPACTION',
    edits: [{ find: 'takeSnapshot(state, ctx);', replace: "if (state.role === 'leader') takeSnapshot(state, ctx);" }],
  },
  {
    about: 'draws no random election timeout',
    step: 1,
    edits: [{ find: 'ELECTION_TIMEOUT_MS_MIN + ctx.random() * rangeMs', replace: 'ELECTION_TIMEOUT_MS_MIN + rangeMs' }],
  },
  {
    mistake: 'WR-CANDIDATE-TIMER',
    edits: [
      {
        find: 'void ctx.persist();\n  resetElectionTimer(ctx);\n  const request',
        replace: 'void ctx.persist();\n  const request',
      },
    ],
    checkpointEdits: [{ find: 'resetElectionTimer(ctx);\n  const request', replace: 'const request' }],
  },
  {
    about: 'does not restart the election timer on a heartbeat',
    step: 1,
    edits: [{ find: 'state.leaderId = from;\n  resetElectionTimer(ctx);', replace: 'state.leaderId = from;' }],
    checkpointEdits: [{ find: "'follower';\n  resetElectionTimer(ctx);", replace: "'follower';" }],
  },
  {
    about: 'keeps sending heartbeats after stepping down',
    step: 1,
    edits: [{ find: "ctx.cancelTimer('heartbeat');", replace: '' }],
  },
  {
    mistake: 'WR-MAJORITY',
    edits: [{ find: '2 * count > ctx.peers.length + 1', replace: '2 * count >= ctx.peers.length + 1' }],
  },
  {
    about: 'keeps the votes of earlier elections',
    step: 1,
    edits: [{ find: 'state.votes = new Set([ctx.id]);', replace: 'state.votes.add(ctx.id);' }],
  },
  {
    mistake: 'WR-OLD-ACK',
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: "if (rpc.type === 'RequestVote' && rpc.term !== state.currentTerm) return;",
      },
    ],
  },
  {
    about: 'votes twice in a term',
    step: 1,
    edits: [{ find: 'state.votedFor === null || state.votedFor === candidate', replace: 'state.votedFor !== ctx.id' }],
  },
  {
    about: "accepts entries from an earlier term's leader",
    step: 2,
    // This also makes a leader step down in step 1's runs, so it fails there first.
    checkpointEdits: [],
    edits: [
      {
        find: 'if (rpc.term < state.currentTerm) return',
        replace: "if (rpc.type === 'RequestVote' && rpc.term < state.currentTerm) return",
      },
    ],
  },
  {
    about: "compares only the logs' lengths",
    step: 2,
    // Leaders' no-ops expose this in step 1's runs, so it fails there first.
    checkpointEdits: [],
    edits: [{ find: 'if (lastLogTerm !== lastTerm(state)) return lastLogTerm > lastTerm(state);', replace: '' }],
  },
  {
    mistake: 'WR-UP-TO-DATE',
    edits: [{ find: 'return lastLogIndex >= lastIndex(state);', replace: 'return true;' }],
  },
  {
    mistake: 'WR-MATCH-INDEX',
    edits: [{ find: 'rpc.prevLogIndex + rpc.entries.length :', replace: 'lastIndex(state) :' }],
    checkpointEdits: [{ find: 'rpc.prevLogIndex + rpc.entries.length', replace: 'lastIndex(state)' }],
  },
  {
    about: 'keeps matchIndex from an earlier term',
    step: 2,
    edits: [{ find: 'state.matchIndex[peer] = 0;', replace: 'state.matchIndex[peer] ??= 0;' }],
  },
  {
    mistake: 'WR-FOLLOWER-COMMIT',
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
    step: 2,
    // Leaders' no-ops expose this in step 1's runs, so it fails there first.
    checkpointEdits: [],
    edits: [{ find: 'termAt(state, prevLogIndex) !== prevLogTerm)', replace: 'prevLogIndex > lastIndex(state))' }],
  },
  {
    about: 'sends its vote before saving it',
    step: 3,
    edits: [
      {
        find: 'state.votedFor = candidate;\n  void ctx.persist();',
        replace:
          'state.votedFor = candidate;\n  ctx.reply({ term: state.currentTerm, success: true });\n  void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'WR-NOT-DURABLE',
    edits: [{ find: "['currentTerm', 'votedFor', 'log', 'snapshot']", replace: "['votedFor', 'log', 'snapshot']" }],
    checkpointEdits: [{ find: "['currentTerm', ", replace: '[' }],
  },
  {
    about: "does not save the leader's new entries",
    step: 3,
    edits: [
      {
        find: 'state.log.push({ term: state.currentTerm, request });\n  void ctx.persist();',
        replace: 'state.log.push({ term: state.currentTerm, request });',
      },
    ],
  },
  {
    about: 'starts no timer after a restart',
    step: 3,
    edits: [
      {
        find: 'return resetElectionTimer(ctx);',
        replace: 'return state.currentTerm === 0 ? resetElectionTimer(ctx) : undefined;',
      },
    ],
  },
  {
    about: 'has no sessions',
    step: 4,
    edits: [
      {
        find: 'const session = machine.sessions.get(request.clientId);',
        replace: "const session = machine.sessions.get('');",
      },
    ],
  },
  {
    mistake: 'WR-LOWER-SEQ',
    edits: [
      {
        find: "if (session && request.seq < session.seq) return { type: 'error', code: OUTCOME_UNKNOWN };",
        replace: '',
      },
    ],
  },
  {
    mistake: 'WR-STALE-READ',
    firstSuite: 'requests',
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
    step: 2,
    firstSuite: 'requests',
    edits: [
      {
        find: "ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller)",
        replace: "ctx.reply({ type: 'error', code: NOT_LEADER }, caller)",
      },
    ],
  },
  {
    mistake: 'WR-OTHER-RESULT',
    firstSuite: 'requests',
    edits: [
      {
        find: "for (const caller of state.waiting.values()) ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller);\n  state.waiting.clear();",
        replace: '',
      },
    ],
  },
  {
    about: 'takes no snapshots',
    step: 5,
    edits: [{ find: 'const SNAPSHOT_EVERY = 10;', replace: 'const SNAPSHOT_EVERY = Infinity;' }],
  },
  {
    about: 'shares the state machine with its snapshot',
    ...breaksReplication,
    edits: [{ find: 'machine: copyOf(state.machine)', replace: 'machine: state.machine' }],
  },
  {
    about: 'installs a late snapshot',
    ...breaksReplication,
    edits: [{ find: 'snapshot.lastIncludedIndex > state.commitIndex', replace: 'snapshot.lastIncludedIndex > 0' }],
  },
  {
    about: 'does not save an installed snapshot',
    step: 5,
    edits: [
      {
        find: 'state.snapshot = snapshot;\n  void ctx.persist();',
        replace: 'state.snapshot = snapshot;\n  if (hasLastEntry) void ctx.persist();',
      },
    ],
  },
  {
    about: 'takes 0 for the last term of a compacted log',
    ...breaksReplication,
    edits: [{ find: '?? state.snapshot.lastIncludedTerm;', replace: '?? 0;' }],
  },
  {
    about: 'forgets its vote on a heartbeat',
    step: 1,
    design: 'handlers',
    edits: [{ find: 'state.leaderId = leaderId;', replace: 'state.leaderId = leaderId;\n  state.votedFor = null;' }],
  },
  {
    about: 'discards the entries after a snapshot that it installs',
    step: 5,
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
    step: 2,
    firstSuite: 'requests',
    design: 'ticks',
    edits: [{ find: 'Math.max(state.commitIndex, role.noOpIndex)', replace: 'state.commitIndex' }],
  },
  {
    about: 'draws its election timeout once at start, and reuses it for every election',
    step: 1,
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
    step: 3,
    design: 'ticks',
    edits: [{ find: 'adoptTerm(state, state.term + 1);', replace: 'state.term += 1;' }],
  },
  {
    about: 'rejects its unflushed batch when it stops leading, but does not empty the batch',
    step: 2,
    firstSuite: 'requests',
    design: 'pre-vote',
    edits: [{ find: 'state.batch = [];\n  state.waiting.clear();', replace: 'state.waiting.clear();' }],
  },
  {
    about: 'restarts its election timer only for an append that passes the consistency check',
    step: 2,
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
    step: 2,
    firstSuite: 'requests',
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
    step: 1,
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
    step: 1,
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
    step: 5,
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
    step: 4,
    design: 'pre-vote',
    edits: [
      {
        find: 'machine.sessions.set(request.clientId, { seq: request.seq, reply });',
        replace: "if (reply.type !== 'error') machine.sessions.set(request.clientId, { seq: request.seq, reply });",
      },
    ],
  },
  {
    about: 'does not restart the election timer as a candidate',
    step: 1,
    design: 'pre-vote',
    edits: [{ find: 'restartElectionTimer(ctx);\n  const request', replace: 'const request' }],
  },
  {
    about: 'takes half of the servers for a majority',
    step: 1,
    design: 'ticks',
    edits: [
      { find: 'Math.floor((state.peers.length + 1) / 2) + 1', replace: 'Math.ceil((state.peers.length + 1) / 2)' },
    ],
  },
  {
    mistake: 'WR-SINGLE-VOTE',
    edits: [
      {
        find: 'for (const peer of ctx.peers) ctx.send(peer, request);\n  if (isMajority(state.votes.size, ctx)) becomeLeader(state, ctx);',
        replace: 'for (const peer of ctx.peers) ctx.send(peer, request);',
      },
    ],
  },
  {
    about: 'counts the votes only when one arrives',
    step: 1,
    design: 'handlers',
    edits: [{ find: 'countVote(state, ctx.id, ctx);', replace: 'state.votes.add(ctx.id);' }],
  },
  {
    mistake: 'WR-LEADER-TIMEOUT',
    edits: [{ find: "ctx.cancelTimer('election');", replace: '' }],
  },
  {
    about: 'keeps its election timer as the leader',
    step: 1,
    design: 'rpc-loops',
    edits: [{ find: "if (state.role !== 'leader') void campaign(state, ctx);", replace: 'void campaign(state, ctx);' }],
  },
  {
    about: 'sends only one heartbeat',
    step: 1,
    design: 'handlers',
    edits: [{ find: "ctx.setTimer('heartbeat', HEARTBEAT_MS);", replace: '' }],
  },
  {
    about: 'sends heartbeats less often than its followers time out',
    step: 1,
    design: 'ticks',
    edits: [{ find: 'HEARTBEAT_TICKS = 5', replace: 'HEARTBEAT_TICKS = 50' }],
  },
  {
    mistake: 'WR-KEEPS-LEADING',
    edits: [
      { find: "if (state.role === 'leader') stopLeading(state, ctx);", replace: '' },
      {
        find: "state.role = 'follower';\n  state.leaderId = null;",
        replace: "if (state.role !== 'leader') state.role = 'follower';\n  state.leaderId = null;",
      },
    ],
    checkpointEdits: [
      { find: "if (state.role === 'leader') stopLeading(ctx);", replace: '' },
      {
        find: "null;\n  state.role = 'follower';",
        replace: "null;\n  if (state.role !== 'leader') state.role = 'follower';",
      },
    ],
  },
  {
    about: 'adopts a higher term only from a request for its vote',
    step: 1,
    design: 'handlers',
    edits: [
      {
        find: 'if (message.term > state.term) adoptTerm',
        replace: "if (message.type === 'request_vote' && message.term > state.term) adoptTerm",
      },
    ],
  },
  {
    about: 'ignores a higher term in a reply',
    step: 1,
    design: 'pre-vote',
    edits: [{ find: 'adoptTerm(state, reply.term, ctx);', replace: '' }],
  },
  {
    about: 'keeps sending heartbeats after stepping down',
    step: 1,
    design: 'handlers',
    edits: [{ find: "ctx.cancelTimer('heartbeat');", replace: '' }],
  },
  {
    about: "accepts entries from an earlier term's leader",
    step: 2,
    design: 'pre-vote',
    edits: [
      {
        find: 'if (message.term < state.term) return',
        replace: "if (message.type !== 'append' && message.term < state.term) return",
      },
    ],
  },
  {
    about: "compares only the logs' lengths",
    step: 2,
    design: 'handlers',
    edits: [
      { find: 'if (candidate.lastTerm !== lastTerm(state)) return candidate.lastTerm > lastTerm(state);', replace: '' },
    ],
  },
  {
    about: "compares only the logs' last terms",
    step: 2,
    design: 'pre-vote',
    edits: [{ find: 'return request.lastIndex >= lastIndex(state);', replace: 'return true;' }],
  },
  {
    about: 'checks only that the previous entry exists',
    step: 2,
    design: 'pre-vote',
    edits: [
      { find: 'termAt(state, append.prevIndex) !== append.prevTerm', replace: 'append.prevIndex > lastIndex(state)' },
    ],
  },
  {
    about: 'takes matchIndex from its own log',
    step: 2,
    design: 'pre-vote',
    edits: [{ find: 'Math.max(progress.matchIndex, endOf(sent))', replace: 'lastIndex(state)' }],
  },
  {
    about: 'counts an acknowledgement from an earlier term',
    step: 2,
    design: 'handlers',
    edits: [
      {
        find: "if (state.role !== 'leader' || message.term !== state.term) return;",
        replace: "if (state.role !== 'leader') return;",
      },
    ],
  },
  {
    about: "commits beyond the message's entries",
    step: 2,
    design: 'pre-vote',
    edits: [
      { find: 'MAX_ENTRIES_PER_MESSAGE = 64', replace: 'MAX_ENTRIES_PER_MESSAGE = 3' },
      { find: 'Math.min(append.commit, endOf(append))', replace: 'Math.min(append.commit, lastIndex(state))' },
    ],
  },
  {
    about: 'takes a falsy value for a missing key',
    step: 2,
    edits: [
      {
        find: "if (value === undefined) return { type: 'error', code: KEY_MISSING };",
        replace: "if (!value) return { type: 'error', code: KEY_MISSING };",
      },
    ],
  },
  {
    about: 'takes a falsy value for a missing key',
    step: 2,
    design: 'ticks',
    edits: [{ find: '!machine.data.has(request.key)', replace: '!machine.data.get(request.key)' }],
  },
  {
    about: 'gives error 22 for a missing key',
    step: 2,
    design: 'handlers',
    edits: [{ find: 'code: 20', replace: 'code: 22' }],
  },
  {
    about: 'gives error 20 for a different value',
    step: 2,
    design: 'pre-vote',
    edits: [{ find: 'code: 22', replace: 'code: 20' }],
  },
  {
    about: 'learns of commits only along with new entries',
    step: 2,
    edits: [
      {
        find: 'commitUpTo(state, Math.min(leaderCommit,',
        replace: 'if (firstNew >= 0) commitUpTo(state, Math.min(leaderCommit,',
      },
    ],
  },
  {
    about: 'learns of commits only along with new entries',
    step: 2,
    design: 'handlers',
    edits: [
      {
        find: 'commitUpTo(state, Math.min(message.commit,',
        replace: 'if (entries.length > 0) commitUpTo(state, Math.min(message.commit,',
      },
    ],
  },
  {
    about: 'applies an entry as soon as it stores it',
    step: 2,
    // Leaders' no-ops expose this in step 1's runs, so it fails there first.
    checkpointEdits: [],
    edits: [
      { find: 'Math.min(leaderCommit, prevLogIndex + entries.length)', replace: 'prevLogIndex + entries.length' },
    ],
  },
  {
    about: 'applies an entry as soon as it stores it',
    step: 2,
    design: 'ticks',
    edits: [{ find: 'Math.min(append.commitIndex, matchIndex)', replace: 'matchIndex' }],
  },
  {
    about: "replies with the result of another leader's entry",
    step: 2,
    firstSuite: 'requests',
    design: 'pre-vote',
    edits: [
      {
        find: "for (const replyTo of state.waiting.values()) ctx.reply({ type: 'error', code: 13 }, replyTo);",
        replace: '',
      },
      { find: 'state.waiting.clear();', replace: '' },
    ],
  },
  {
    about: 'lowers nextIndex for every rejection, even an old one',
    step: 2,
    design: 'handlers',
    edits: [
      {
        find: 'if (progress === undefined || message.prevIndex !== progress.nextIndex - 1) return;\n  if (message.prevIndex <= progress.matchIndex) return;',
        replace: 'if (progress === undefined) return;',
      },
    ],
  },
  {
    about: 'has no durable term',
    step: 3,
    design: 'handlers',
    edits: [{ find: "['term', 'votedFor', 'log', 'snapshot']", replace: "['votedFor', 'log', 'snapshot']" }],
  },
  {
    about: 'has no durable log',
    step: 3,
    design: 'pre-vote',
    edits: [{ find: "['term', 'votedFor', 'snapshot', 'log']", replace: "['term', 'votedFor', 'snapshot']" }],
  },
  {
    about: 'has no durable log',
    step: 3,
    edits: [
      { find: "['currentTerm', 'votedFor', 'log', 'snapshot']", replace: "['currentTerm', 'votedFor', 'snapshot']" },
    ],
    checkpointEdits: [{ find: ", 'log']", replace: ']' }],
  },
  {
    about: 'does not save its new term and its vote for itself when it becomes a candidate',
    step: 3,
    design: 'handlers',
    edits: [{ find: 'state.votes = new Set();\n  void ctx.persist();', replace: 'state.votes = new Set();' }],
  },
  {
    about: "does not save the leader's new entries",
    step: 3,
    design: 'handlers',
    edits: [
      {
        find: 'state.log.push({ term: state.term, request });\n  void ctx.persist();',
        replace: 'state.log.push({ term: state.term, request });',
      },
    ],
  },
  {
    about: 'starts no timer after a restart',
    step: 3,
    design: 'handlers',
    edits: [
      {
        find: 'return restartElectionTimer(ctx);',
        replace: 'return state.term === 0 ? restartElectionTimer(ctx) : undefined;',
      },
    ],
  },
  {
    about: 'has no sessions',
    step: 4,
    design: 'handlers',
    edits: [
      { find: 'executeOnce(state.machine, entry.request)', replace: 'execute(state.machine.values, entry.request)' },
    ],
  },
  {
    about: 'executes a request with a lower seq',
    step: 4,
    design: 'pre-vote',
    edits: [
      {
        find: "if (session !== undefined && request.seq < session.seq) return { type: 'error', code: 13 };",
        replace: '',
      },
    ],
  },
  {
    about: 'answers a retry with write_ok instead of the original reply',
    step: 4,
    // Step 2's runs also repeat reads, so this fails there first.
    checkpointEdits: [],
    edits: [{ find: 'return session.reply;', replace: "return { type: 'write_ok' };" }],
  },
  {
    about: "refuses a seq that doesn't follow the last one",
    step: 4,
    // A client also skips numbers in step 2's runs, so this fails there first.
    checkpointEdits: [],
    edits: [{ find: 'session && request.seq < session.seq', replace: 'session && request.seq !== session.seq + 1' }],
  },
  {
    about: "refuses a seq that doesn't follow the last one",
    step: 4,
    design: 'handlers',
    edits: [{ find: 'request.seq < session.seq', replace: 'request.seq !== session.seq + 1' }],
  },
  {
    about: 'takes a snapshot as the leader only when every follower has the entries',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: 'if (state.lastApplied - state.snapshot.index >= SNAPSHOT_EVERY)',
        replace:
          "const isNeeded = state.role === 'leader' && [...state.progress.values()].some(({ matchIndex }) => matchIndex === 0);\n  if (!isNeeded && state.lastApplied - state.snapshot.index >= SNAPSHOT_EVERY)",
      },
    ],
  },
  {
    about: 'shares the state machine with its snapshot',
    step: 5,
    design: 'pre-vote',
    edits: [{ find: 'machine: copyMachine(state.machine)', replace: 'machine: state.machine' }],
  },
  {
    about: 'saves the trimmed log and the new snapshot in two separate writes',
    step: 3,
    checkpointEdits: [],
    edits: [{ find: 'state.snapshot = snapshot;', replace: 'void ctx.persist();\n  state.snapshot = snapshot;' }],
  },
  {
    about: 'does not restore its snapshot after a restart',
    step: 5,
    design: 'handlers',
    edits: [
      {
        find: 'restoreSnapshot(state);\n      return',
        replace: 'state.commitIndex = state.lastApplied = state.snapshot.index;\n      return',
      },
    ],
  },
  {
    about: 'does not restore the indices of its snapshot after a restart',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: 'restoreSnapshot(state);\n  restartElectionTimer(ctx);',
        replace: 'state.machine = copyMachine(state.snapshot.machine);\n  restartElectionTimer(ctx);',
      },
    ],
  },
  {
    about: 'sends no snapshot',
    step: 5,
    design: 'handlers',
    edits: [{ find: "return send(peer, { type: 'install', term, snapshot }, ctx);", replace: 'return;' }],
  },
  {
    about: 'sends no snapshot',
    ...breaksReplication,
    edits: [{ find: 'ctx.send(peer, rpc);', replace: "if (rpc.type === 'AppendEntries') ctx.send(peer, rpc);" }],
  },
  {
    about: 'does not save an installed snapshot',
    step: 5,
    design: 'pre-vote',
    edits: [{ find: 'restoreSnapshot(state);\n    void ctx.persist();', replace: 'restoreSnapshot(state);' }],
  },
  {
    about: 'keeps its own values when it installs a snapshot',
    ...breaksReplication,
    edits: [
      {
        find: 'replaceSnapshot(state, snapshot, ctx);\n    restoreSnapshot(state);',
        replace:
          'replaceSnapshot(state, snapshot, ctx);\n    const { values } = state.machine;\n    restoreSnapshot(state);\n    for (const [key, value] of values) state.machine.values.set(key, value);',
      },
    ],
  },
  {
    about: 'keeps its own sessions when it installs a snapshot',
    step: 5,
    design: 'handlers',
    edits: [
      {
        find: 'saveSnapshot(state, snapshot, ctx);\n    restoreSnapshot(state);',
        replace:
          'saveSnapshot(state, snapshot, ctx);\n    const { sessions } = state.machine;\n    restoreSnapshot(state);\n    state.machine.sessions = sessions;',
      },
    ],
  },
  {
    mistake: 'WR-SNAPSHOT-LOG',
    edits: [
      {
        find: 'replaceSnapshot(state, snapshot, ctx);\n    restoreSnapshot',
        replace: 'state.log = [];\n    replaceSnapshot(state, snapshot, ctx);\n    restoreSnapshot',
      },
    ],
  },
  {
    about: 'keeps its whole log when it installs a snapshot',
    step: 5,
    design: 'handlers',
    edits: [{ find: '- state.snapshot.index) : [];', replace: '- state.snapshot.index) : state.log;' }],
  },
  {
    about: 'keeps its whole log when it installs a snapshot',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: '? entriesAfter(state, snapshot.index) : [];',
        replace: '? entriesAfter(state, snapshot.index) : state.log;',
      },
    ],
  },
  {
    about: 'installs a late snapshot',
    step: 5,
    design: 'handlers',
    edits: [{ find: 'snapshot.index > state.lastApplied', replace: 'snapshot.index >= state.snapshot.index' }],
  },
  {
    about: 'rejects entries that begin inside its snapshot',
    step: 5,
    // The code belongs to step 5, but the reference also takes snapshots in step 3's runs.
    checkpointEdits: [],
    edits: [{ find: 'prevLogIndex > lastIncludedIndex && termAt', replace: 'termAt' }],
  },
  {
    about: 'rejects entries that begin inside its snapshot',
    step: 5,
    design: 'handlers',
    edits: [{ find: 'prevIndex < state.snapshot.index || termAt', replace: 'termAt' }],
  },
  {
    about: 'takes 0 for the last term of a compacted log',
    step: 5,
    design: 'pre-vote',
    edits: [{ find: 'return termAt(state, lastIndex(state)) ?? 0;', replace: 'return state.log.at(-1)?.term ?? 0;' }],
  },
  {
    about: 'acknowledges its whole log instead of the entries in the message',
    step: 2,
    design: 'handlers',
    edits: [
      {
        find: "send(from, { type: 'accepted', term, matchIndex }, ctx);",
        replace: "send(from, { type: 'accepted', term, matchIndex: lastIndex(state) }, ctx);",
      },
      {
        find: 'progress.nextIndex = message.matchIndex + 1;',
        replace: 'progress.nextIndex = Math.min(lastIndex(state), message.matchIndex) + 1;',
      },
    ],
  },
  {
    about: 'does not tell a pre-candidate of its newer term',
    step: 2,
    design: 'pre-vote',
    edits: [
      {
        find: 'if (message.term < state.term) return { term: state.term, ok: false };',
        replace:
          "if (message.term < state.term) return { term: message.type === 'preVote' ? 0 : state.term, ok: false };",
      },
    ],
  },
  {
    about: 'takes any one follower for a majority when it confirms a read',
    step: 2,
    firstSuite: 'requests',
    design: 'ticks',
    edits: [
      {
        find: "reachedByMajority(state, leader, 'round', leader.round)",
        replace:
          'state.peers.length > 0 ? Math.max(...[...leader.progress.values()].map(({ round }) => round)) : leader.round',
      },
    ],
  },
  {
    mistake: 'WR-LATE-SNAPSHOT',
    edits: [
      {
        find: 'snapshot.lastIncludedIndex > state.commitIndex',
        replace: 'snapshot.lastIncludedIndex > state.snapshot.lastIncludedIndex',
      },
    ],
  },
  {
    about: 'rejects a snapshot that it already has',
    step: 2,
    // The code belongs to step 5, but the reference also takes snapshots in step 2's runs.
    checkpointEdits: [],
    edits: [
      {
        find: 'if (snapshot.lastIncludedIndex > state.commitIndex) {',
        replace:
          'if (snapshot.lastIncludedIndex <= state.commitIndex) return { term: state.currentTerm, success: false };\n  if (snapshot.lastIncludedIndex > state.commitIndex) {',
      },
    ],
  },
  {
    about: 'takes matchIndex from its current snapshot, not from the one that it sent',
    step: 5,
    edits: [{ find: ': rpc.snapshot.lastIncludedIndex;', replace: ': state.snapshot.lastIncludedIndex;' }],
  },
  {
    about: 'refuses a retry like an outdated request',
    step: 4,
    edits: [
      {
        find: 'if (session && request.seq === session.seq) return session.reply;',
        replace: "if (session && request.seq === session.seq) return { type: 'error', code: OUTCOME_UNKNOWN };",
      },
    ],
  },
  {
    about: 'refuses a retry like an outdated request',
    step: 4,
    design: 'handlers',
    edits: [
      {
        find: 'request.seq === session.seq) return session.reply;',
        replace: "request.seq === session.seq) return { type: 'error', code: 13 };",
      },
    ],
  },
  {
    about: 'compares the term of a message as text, which matters from term 10 on',
    step: 2,
    design: 'pre-vote',
    edits: [{ find: 'if (message.term < state.term)', replace: 'if (String(message.term) < String(state.term))' }],
  },
  {
    about: "takes any answer for one to its latest round, so an old heartbeat's reply confirms a read",
    step: 2,
    design: 'ticks',
    edits: [{ find: 'Math.max(progress.round, answer.round)', replace: '(state.role as Leader).round' }],
  },
  {
    about: 'repeats its vote of the last term for the same candidate, without comparing logs',
    step: 2,
    edits: [
      {
        find: 'if (!mayVote || !isUpToDate(state, request))',
        replace: `const memory = state as State & { lastVote?: string };
  const isRepeated = memory.lastVote === candidate + (request.term - 1);
  if (mayVote && isUpToDate(state, request)) memory.lastVote = candidate + request.term;
  else if (!mayVote || !isRepeated)`,
      },
    ],
  },
  {
    about: 'counts a vote from an earlier term, and has long election timeouts',
    step: 1,
    design: 'rpc-loops',
    edits: [
      {
        find: "reply?.ok && isStill(state, 'candidate', args.term)",
        replace: "reply?.ok && state.role === 'candidate'",
      },
      { find: 'ELECTION_MIN_MS = 300', replace: 'ELECTION_MIN_MS = 800' },
      { find: 'ELECTION_MAX_MS = 600', replace: 'ELECTION_MAX_MS = 1600' },
    ],
  },
  {
    about: 'counts an acknowledgement from an earlier term, and has long election timeouts',
    step: 2,
    design: 'handlers',
    edits: [
      {
        find: "if (state.role !== 'leader' || message.term !== state.term) return;",
        replace: "if (state.role !== 'leader') return;",
      },
      { find: 'HEARTBEAT_MS = 50', replace: 'HEARTBEAT_MS = 150' },
      { find: 'MIN_ELECTION_MS = 200', replace: 'MIN_ELECTION_MS = 800' },
    ],
  },
  {
    about: 'counts an acknowledgement from an earlier term, and has small batches and short election timeouts',
    step: 2,
    checkpointEdits: [],
    edits: [
      {
        find: 'if (rpc.term !== state.currentTerm) return;',
        replace: "if (rpc.type === 'RequestVote' && rpc.term !== state.currentTerm) return;",
      },
      { find: 'HEARTBEAT_MS = 50', replace: 'HEARTBEAT_MS = 30' },
      { find: 'ELECTION_TIMEOUT_MS_MIN = 150', replace: 'ELECTION_TIMEOUT_MS_MIN = 100' },
      { find: 'ELECTION_TIMEOUT_MS_MAX = 300', replace: 'ELECTION_TIMEOUT_MS_MAX = 200' },
      { find: 'ENTRIES_PER_MESSAGE = 10', replace: 'ENTRIES_PER_MESSAGE = 4' },
      { find: 'SNAPSHOT_EVERY = 10', replace: 'SNAPSHOT_EVERY = 5' },
    ],
  },
  {
    about: 'loses the sessions of its snapshot in a restart, and has long election timeouts',
    step: 4,
    checkpointEdits: [],
    edits: [
      {
        find: 'restoreSnapshot(state);\n      return',
        replace: 'restoreSnapshot(state);\nstate.machine.sessions.clear();\nreturn',
      },
      { find: 'HEARTBEAT_MS = 50', replace: 'HEARTBEAT_MS = 150' },
      { find: 'ELECTION_TIMEOUT_MS_MIN = 150', replace: 'ELECTION_TIMEOUT_MS_MIN = 800' },
      { find: 'ELECTION_TIMEOUT_MS_MAX = 300', replace: 'ELECTION_TIMEOUT_MS_MAX = 1600' },
      { find: 'SNAPSHOT_EVERY = 10', replace: 'SNAPSHOT_EVERY = 20' },
    ],
  },
  {
    about: 'takes the term of a snapshot that it installs',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: 'state.snapshot = snapshot;\n    restoreSnapshot(state);',
        replace: 'state.snapshot = snapshot;\n    restoreSnapshot(state);\nstate.term = snapshot.term;',
      },
    ],
  },
  {
    about: 'takes the term of its snapshot after a restart',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: 'function onStart(state: State, ctx: Context): void {',
        replace:
          'function onStart(state: State, ctx: Context): void {\nif (state.snapshot.index > 0) state.term = lastTerm(state);',
      },
    ],
  },
  {
    about: 'forgets its vote when it installs a snapshot',
    step: 5,
    design: 'pre-vote',
    edits: [
      {
        find: 'state.snapshot = snapshot;\n    restoreSnapshot(state);',
        replace: 'state.snapshot = snapshot;\n    restoreSnapshot(state);\nstate.votedFor = null;',
      },
    ],
  },
  {
    about: 'forgets its vote when a heartbeat ends its pre-vote',
    step: 1,
    design: 'pre-vote',
    edits: [
      {
        find: "state.role = 'follower';\n  state.leaderId = leader;",
        replace:
          "if (state.role !== 'follower') state.votedFor = null;\nstate.role = 'follower';\n  state.leaderId = leader;",
      },
    ],
  },
  {
    about: 'forgets its vote on a heartbeat, which its no-op usually hides',
    step: 1,
    design: 'pre-vote',
    edits: [{ find: 'state.leaderId = leader;', replace: 'state.leaderId = leader;\nstate.votedFor = null;' }],
  },
  {
    about: 'forgets its vote when it resigns, and has no no-op',
    step: 1,
    design: 'pre-vote',
    edits: [
      { find: 'releaseClients(state, ctx);', replace: 'releaseClients(state, ctx);\nstate.votedFor = null;' },
      { find: 'state.log.push({ term: state.term, request: null });', replace: '' },
    ],
  },
  {
    about: 'forgets its vote when it rejects a message of an earlier term',
    step: 1,
    design: 'pre-vote',
    edits: [
      {
        find: 'if (message.term < state.term) return',
        replace: 'if (message.term < state.term) state.votedFor = null;\nif (message.term < state.term) return',
      },
    ],
  },
  {
    about: 'acknowledges its whole log, and has a no-op and large batches',
    step: 2,
    design: 'pre-vote',
    edits: [
      {
        find: 'ctx);\n  return { term: state.term, ok: true };',
        replace: 'ctx);\n  return { term: state.term, ok: true, retryFrom: lastIndex(state) };',
      },
      {
        find: 'Math.max(progress.matchIndex, endOf(sent))',
        replace: 'Math.max(progress.matchIndex, Math.min(reply.retryFrom ?? endOf(sent), lastIndex(state)))',
      },
    ],
  },
  {
    about: 'acknowledges its whole log, and has a no-op and small batches',
    step: 2,
    design: 'pre-vote',
    edits: [
      {
        find: 'ctx);\n  return { term: state.term, ok: true };',
        replace: 'ctx);\n  return { term: state.term, ok: true, retryFrom: lastIndex(state) };',
      },
      {
        find: 'Math.max(progress.matchIndex, endOf(sent))',
        replace: 'Math.max(progress.matchIndex, Math.min(reply.retryFrom ?? endOf(sent), lastIndex(state)))',
      },
      { find: 'PER_MESSAGE = 64', replace: 'PER_MESSAGE = 3' },
    ],
  },
  {
    about: 'forgets its vote when its pre-vote is refused',
    step: 1,
    design: 'pre-vote',
    edits: [
      {
        find: "if (state.role === 'preCandidate' && reply.ok)",
        replace:
          "if (state.role === 'preCandidate' && !reply.ok) state.votedFor = null;\nif (state.role === 'preCandidate' && reply.ok)",
      },
    ],
  },
  {
    about: 'records a second candidate as its vote while it refuses it',
    step: 1,
    design: 'pre-vote',
    edits: [{ find: 'if (ok) {', replace: 'if (isUpToDate(state, request)) state.votedFor = candidate;\nif (ok) {' }],
  },
  {
    about: 'keeps matchIndex from an earlier term',
    step: 2,
    design: 'pre-vote',
    edits: [{ find: 'matchIndex: 0,', replace: 'matchIndex: state.progress.get(peer)?.matchIndex ?? 0,' }],
  },
  {
    mistake: 'WR-OLD-TERM',
    design: 'pre-vote',
    edits: [
      { find: 'if (termAt(state, index) === state.term) commitUpTo', replace: 'commitUpTo' },
      { find: 'PER_MESSAGE = 64', replace: 'PER_MESSAGE = 100' },
    ],
  },
  {
    about: 'saves new entries only if they make its log longer, so replacing entries stay in memory',
    step: 3,
    edits: [
      { find: 'if (firstNew >= 0) {', replace: 'const lengthBefore = state.log.length;\nif (firstNew >= 0) {' },
      {
        find: 'state.log.push(...entries.slice(firstNew)); void ctx.persist();',
        replace:
          'state.log.push(...entries.slice(firstNew));\nif (state.log.length > lengthBefore) void ctx.persist();',
      },
    ],
  },
  {
    about: 'adopts no term from a heartbeat',
    step: 1,
    edits: [
      {
        find: 'observeTerm(state, rpc.term, ctx);',
        replace: "if (rpc.type === 'RequestVote') observeTerm(state, rpc.term, ctx);",
      },
    ],
  },
  {
    about: 'answers every acknowledgement with a request',
    // This mutant has no `step`: the bug belongs to step 2, but also causes a message storm in a test of step 1.
    killedBy: ['is not misled by late and duplicated messages'],
    edits: [
      {
        find: 'if (stored <= matched) return;',
        replace: 'if (stored <= matched) return replicateTo(state, peer, ctx);',
      },
      { find: 'if (wasFull && stored < lastIndex(state)) replicateTo', replace: 'replicateTo' },
    ],
  },
  {
    about: 'skips the write of an index that it wrote in an earlier leadership',
    step: 3,
    edits: [
      { find: 'interface State {', replace: 'interface State { highestWritten?: number;' },
      {
        find: 'state.log.push({ term: state.currentTerm, request }); void ctx.persist();',
        replace: `state.log.push({ term: state.currentTerm, request });
  if (lastIndex(state) > (state.highestWritten ?? 0)) {
    state.highestWritten = lastIndex(state);
    void ctx.persist();
  }`,
      },
    ],
  },
  {
    about: 'commits what three servers store, even in a cluster of six or seven',
    step: 2,
    edits: [
      { find: 'if (isMajority(copies, ctx)) return', replace: 'if (copies >= 3 || isMajority(copies, ctx)) return' },
    ],
  },
  {
    about: 'sends only heartbeats to a follower that is more than 1,000 entries behind',
    step: 2,
    edits: [
      {
        find: 'const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;',
        replace: `const isFarBehind = lastIndex(state) - (state.matchIndex[peer] ?? 0) > 1000;
  if (isFarBehind) state.nextIndex[peer] = lastIndex(state) + 1;
  const prevLogIndex = (state.nextIndex[peer] ?? 1) - 1;`,
      },
      {
        find: 'if (rpc.prevLogIndex <= matched) return;',
        replace: 'if (rpc.prevLogIndex <= matched || lastIndex(state) - matched > 1000) return;',
      },
    ],
  },
  {
    about: 'forgets the oldest waiting client when more than 100 wait',
    step: 2,
    edits: [
      {
        find: 'state.waiting.set(lastIndex(state) + 1, ctx.request as RequestId);',
        replace:
          'state.waiting.set(lastIndex(state) + 1, ctx.request as RequestId);\n  state.waiting.delete(lastIndex(state) - 99);',
      },
    ],
  },
  {
    about: 'waits for its write, and then acknowledges the entries in the term that it has reached meanwhile',
    design: 'handlers',
    step: 3,
    edits: [
      {
        find: "send(from, { type: 'accepted', term, matchIndex }, ctx); commitUpTo(",
        replace: `const acknowledge = () => send(from, { type: 'accepted', term: state.term, matchIndex }, ctx);
  if (entries.length > 0) void ctx.persist().then(acknowledge);
  else acknowledge();
  commitUpTo(`,
      },
    ],
  },
  {
    about: 'delays an acknowledgement, and sends it in the term that it has reached meanwhile',
    design: 'handlers',
    step: 3,
    edits: [
      {
        find: "send(from, { type: 'accepted', term, matchIndex }, ctx); commitUpTo(",
        replace: `void ctx.after(1).then(() => send(from, { type: 'accepted', term: state.term, matchIndex }, ctx));
  commitUpTo(`,
      },
    ],
  },
  {
    about: 'keeps only the latest 1,024 sessions',
    step: 4,
    edits: [
      {
        find: 'machine.sessions.set(request.clientId, { seq: request.seq, reply });',
        replace: `machine.sessions.set(request.clientId, { seq: request.seq, reply });
  if (machine.sessions.size > 1024) machine.sessions.delete(machine.sessions.keys().next().value as string);`,
      },
    ],
  },
  {
    about: 'saves an installed snapshot in one write, and discards its old log in the next',
    step: 5,
    edits: [
      {
        find: 'replaceSnapshot(state, snapshot, ctx); restoreSnapshot(state);',
        replace: `const previous = state.snapshot;
    state.snapshot = snapshot;
    void ctx.persist();
    state.snapshot = previous;
    replaceSnapshot(state, snapshot, ctx);
    restoreSnapshot(state);`,
      },
    ],
  },
  {
    about: 'as the leader, saves its shortened log in one write, and its snapshot in the next',
    step: 5,
    edits: [
      {
        find: 'state.snapshot = snapshot; void ctx.persist();',
        replace:
          "if (state.role === 'leader') void ctx.persist();\n  state.snapshot = snapshot;\n  void ctx.persist();",
      },
    ],
  },
  {
    about: 'gives a follower its commit index as the read index before its no-op has committed',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: 'Math.max(state.commitIndex, state.noOpIndex)',
        replace: 'Math.max(state.commitIndex, isOwn ? state.noOpIndex : 0)',
      },
    ],
  },
  {
    about: "takes a follower's read index when the round ends, but may not have committed its no-op by then",
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [{ find: 'position: index }', replace: 'position: state.commitIndex }' }],
  },
  {
    about: 'gives a follower a read index without confirming its leadership',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: 'beginRound(state, ctx.request as RequestId, false, ctx); return undefined;',
        replace: 'return { term: state.term, ok: true, position: Math.max(state.commitIndex, state.noOpIndex) };',
      },
    ],
  },
  {
    about: 'takes the follower that asks for a read index for a majority',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: '({ round }) => round <= confirmedRound',
        replace:
          '({ round, isOwn }) => round <= confirmedRound || (!isOwn && [...state.progress.values()].some((one) => one.round >= round))',
      },
    ],
  },
  {
    about: 'serves a read as a follower before it has applied the read index',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: 'index > state.lastApplied) continue',
        replace: "(state.role === 'leader' && index > state.lastApplied)) continue",
      },
    ],
  },
  {
    about: 'serves a read as a follower without asking the leader',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: "else ctx.send(leaderId, { type: 'readIndex', term: state.term, client });",
        replace: 'else setReadIndex(state, client, 0, ctx);',
      },
    ],
  },
  {
    about: 'uses one read index for all waiting reads of a follower, also for those that came after it asked',
    design: 'follower-reads',
    killedBy: ['gives no wrong reply when the leader changes'],
    edits: [
      {
        find: 'return setReadIndex(state, rpc.client, reply.position, ctx);',
        replace:
          'return [...state.reads.keys()].forEach((client) => setReadIndex(state, client, reply.position, ctx));',
      },
    ],
  },
  {
    about: 'gives a snapshot the term of the next entry',
    step: 5,
    edits: [
      {
        find: 'const lastIncludedTerm = termAt(state, state.lastApplied) as number;',
        replace:
          'const lastIncludedTerm = (termAt(state, state.lastApplied + 1) ?? termAt(state, state.lastApplied)) as number;',
      },
      {
        find: 'const hasLastEntry = ',
        replace: 'const hasLastEntry = lastIncludedIndex === state.lastApplied || ',
      },
    ],
  },
  {
    about: 'skips a snapshot if 100 entries are committed at once',
    step: 5,
    edits: [
      { find: 'ENTRIES_PER_MESSAGE = 10', replace: 'ENTRIES_PER_MESSAGE = 500' },
      {
        find: 'if (state.lastApplied - state.snapshot.lastIncludedIndex >= SNAPSHOT_EVERY) takeSnapshot(state, ctx);',
        replace:
          'if (count > 0 && count < 100 && state.lastApplied - state.snapshot.lastIncludedIndex >= SNAPSHOT_EVERY) takeSnapshot(state, ctx);',
      },
      {
        find: 'state.commitIndex = Math.max(state.commitIndex, index);',
        replace: 'const count = index - state.commitIndex;\nstate.commitIndex = Math.max(state.commitIndex, index);',
      },
    ],
  },
  {
    about: 'does not save the entries of a message that begins inside its snapshot',
    step: 5,
    edits: [
      {
        find: 'state.log.push(...entries.slice(firstNew));\n    void ctx.persist();',
        replace:
          'state.log.push(...entries.slice(firstNew));\nif (prevLogIndex >= lastIncludedIndex) void ctx.persist();',
      },
    ],
  },
  {
    about: 'confirms the highest round of reads that it has seen, even if that round is from an earlier term',
    design: 'follower-reads',
    killedBy: ['stays linearizable with retries under crashes and partitions'],
    edits: [
      {
        find: "if (rpc.type === 'confirm') return { term: state.term, ok: true };",
        replace:
          "if (rpc.type === 'confirm') {\nstate.round = Math.max(state.round, rpc.round);\nreturn { term: state.term, ok: true, position: state.round };\n}",
      },
      {
        find: 'Math.max(progress.round, rpc.round)',
        replace: 'Math.max(progress.round, reply.position ?? 0)',
      },
      {
        find: 'state.noOpIndex = lastIndex(state) + 1;',
        replace: 'state.noOpIndex = lastIndex(state) + 1;\nstate.round = 0;',
      },
    ],
  },
];
