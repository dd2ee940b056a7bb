const remove = (find: string) => ({ find, replace: '' });

const withoutSnapshots = [
  { find: 'log: Entry[];\n  snapshot: Snapshot;', replace: 'log: Entry[];' },
  { find: 'RequestVote | AppendEntries | InstallSnapshot', replace: 'RequestVote | AppendEntries' },
  remove(
    'snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: { values: new Map(), sessions: new Map() } },',
  ),
  { find: 'restoreSnapshot(state);\n      return', replace: 'return' },
  remove(", 'snapshot'"),
  { find: 'sends the other two.', replace: 'sends AppendEntries.' },
  {
    find: "rpc.type === 'AppendEntries' ? onAppendEntries(state, rpc, ctx) : onInstallSnapshot(state, rpc, ctx)",
    replace: 'onAppendEntries(state, rpc, ctx)',
  },
  remove(', and the snapshot replaces its first entries'),
  { find: 'state.snapshot.lastIncludedIndex + state.log.length', replace: 'state.log.length' },
  remove(', or if the snapshot has replaced it and is not its last entry'),
  {
    find: '(index === state.snapshot.lastIncludedIndex) return state.snapshot.lastIncludedTerm;',
    replace: '(index === 0) return 0;',
  },
  { find: 'positionOf(state, index)', replace: 'index - 1' },
  { find: '?? state.snapshot.lastIncludedTerm', replace: '?? 0' },
  remove(', or the snapshot if that has replaced them'),
  {
    find: `const prevLogTerm = termAt(state, prevLogIndex);
  const { currentTerm: term, commitIndex: leaderCommit, snapshot } = state;
  const first = positionOf(state, prevLogIndex + 1);
  const entries = state.log.slice(first, first + ENTRIES_PER_MESSAGE);
  const rpc: Rpc =
    prevLogTerm === undefined
      ? { type: 'InstallSnapshot', term, snapshot }
      :`,
    replace: `const prevLogTerm = termAt(state, prevLogIndex) as number;
  const { currentTerm: term, commitIndex: leaderCommit } = state;
  const entries = state.log.slice(prevLogIndex, prevLogIndex + ENTRIES_PER_MESSAGE);
  const rpc: Rpc =`,
  },
  remove('const { lastIncludedIndex } = state.snapshot;'),
  remove('prevLogIndex > lastIncludedIndex && '),
  remove('index > lastIncludedIndex && '),
  { find: 'positionOf(state, prevLogIndex + 1 + firstNew)', replace: 'prevLogIndex + firstNew' },
  {
    find: '(state: State, peer: NodeId, rpc: AppendEntries | InstallSnapshot, reply: Reply, ctx: Context)',
    replace: '(state: State, peer: NodeId, rpc: AppendEntries, reply: Reply, ctx: Context)',
  },
  remove("rpc.type !== 'AppendEntries' || "),
  {
    find: "rpc.type === 'AppendEntries' ? rpc.prevLogIndex + rpc.entries.length : rpc.snapshot.lastIncludedIndex",
    replace: 'rpc.prevLogIndex + rpc.entries.length',
  },
  remove("rpc.type === 'InstallSnapshot' || "),
  { find: 'positionOf(state, next)', replace: 'next - 1' },
  remove('if (state.lastApplied - state.snapshot.lastIncludedIndex >= SNAPSHOT_EVERY) takeSnapshot(state, ctx);'),
];

const withoutSessions = [
  remove('sessions: Map<string, { readonly seq: number; readonly reply: KvReply }>;'),
  remove(', sessions: new Map()'),
  { find: 'executeOnce(state.machine,', replace: 'execute(state.machine.values,' },
];

const withoutPersistence = [
  { find: 'Persistent state on all servers.', replace: 'State on all servers.' },
  remove('\n\n  // Volatile state on all servers.'),
  { find: 'Volatile state on candidates.', replace: 'State on candidates.' },
  { find: 'Volatile state on leaders.', replace: 'State on leaders.' },
  ...[
    'state.leaderId = null;',
    'state.votes = new Set([ctx.id]);',
    'state.votedFor = candidate;',
    'state.log.push({ term: state.currentTerm, request });',
    'state.log.push(...entries.slice(firstNew));',
  ].map((change) => ({ find: `${change} void ctx.persist();`, replace: change })),
  {
    find: 'may count itself, because its replies and messages wait for its own write.',
    replace: 'counts its own copy.',
  },
];

const withoutReplication = [
  remove('log: Entry[];'),
  remove('leaderId: NodeId | null; commitIndex: number; lastApplied: number; machine: Machine;'),
  remove('nextIndex: Record<NodeId, number>; matchIndex: Record<NodeId, number>;'),
  remove('waiting: Map<number, RequestId>;'),
  remove('readonly lastLogIndex: number; readonly lastLogTerm: number;'),
  { find: 'interface AppendEntries', replace: '/** So far, only a heartbeat. */\ninterface AppendEntries' },
  remove('readonly prevLogIndex: number; readonly prevLogTerm: number;'),
  remove('readonly entries: readonly Entry[]; readonly leaderCommit: number;'),
  remove('readonly conflictIndex?: number;'),
  remove('log: [],'),
  remove('leaderId: null, commitIndex: 0, lastApplied: 0, machine: { values: new Map() },'),
  remove('nextIndex: {}, matchIndex: {}, waiting: new Map(),'),
  remove('return onClientRequest(state, event.message, ctx);'),
  { find: 'lastApplied: state.lastApplied', replace: 'lastApplied: 0' },
  { find: 'onRequestVote(state, from, rpc, ctx)', replace: 'onRequestVote(state, from, ctx)' },
  remove('state.leaderId = from;'),
  { find: 'onAppendEntries(state, rpc, ctx)', replace: '{ term: state.currentTerm, success: true }' },
  remove("else if (state.role === 'leader') onReplicationReply(state, from, rpc, reply, ctx);"),
  { find: 'stopLeading(state, ctx)', replace: 'stopLeading(ctx)' },
  { find: "'follower'; state.leaderId = null;", replace: "'follower';" },
  remove('state.leaderId = null;'),
  remove('lastLogIndex: lastIndex(state), lastLogTerm: lastTerm(state),'),
  remove('request: RequestVote, '),
  remove(' || !isUpToDate(state, request)'),
  remove(`state.leaderId = ctx.id;
  for (const peer of ctx.peers) {
    state.nextIndex[peer] = lastIndex(state) + 1;
    state.matchIndex[peer] = 0;
  }`),
  remove('appendAndReplicate(state, null, ctx);'),
  { find: "ctx.setTimer('heartbeat', HEARTBEAT_MS);\n}", replace: 'sendHeartbeats(state, ctx);\n}' },
  { find: 'stopLeading(state: State, ', replace: 'stopLeading(' },
  remove("for (const caller of state.waiting.values()) ctx.reply({ type: 'error', code: OUTCOME_UNKNOWN }, caller);"),
  remove('state.waiting.clear();'),
  {
    find: 'for (const peer of ctx.peers) replicateTo(state, peer, ctx);\n}',
    replace: `const heartbeat: AppendEntries = { type: 'AppendEntries', term: state.currentTerm };
  for (const peer of ctx.peers) ctx.send(peer, heartbeat);
}`,
  },
];

/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  { step: 4, edits: withoutSnapshots, shows: [/durable state is too large/] },
  {
    step: 3,
    edits: withoutSessions,
    shows: [/applies entry \d+: \{term: \d+, (request: [^}]*)\}.*applies entry \d+: \{term: \d+, \1\}/],
  },
  { step: 2, edits: withoutPersistence, shows: [/durableFields/] },
  { step: 1, edits: withoutReplication, shows: [/never got a result/] },
];

export const doNothing = [
  { fresh: 'return {};', status: 'return { term: 0, isLeader: false, lastApplied: 0 };', durableFields: 'return [];' },
  {
    fresh: 'return { id: _id };',
    step: "return event.kind === 'client' ? { type: 'write_ok' } : undefined;",
    status: "return { term: 0, isLeader: state.id === 'S1', lastApplied: 0 };",
    durableFields: 'return [];',
  },
];
