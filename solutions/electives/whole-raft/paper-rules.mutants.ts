/**
 * Each rule of the Raft paper's Figures 2 and 13, broken in several designs and with three limits on the entries in a
 * message. Whether a bug shows often depends on both, so a run that finds it in one design may miss it in the next.
 */

import type { Mutants } from '#mistake';

type Design = 'reference' | 'handlers' | 'pre-vote' | 'ticks' | 'rpc-loops' | 'follower-reads';

/** Snippets and their replacements, alternating. */
type Replacements = readonly string[];

interface BrokenRule {
  readonly about: string;
  /** Absent if every variant is harmless. */
  readonly killedBy?: readonly string[];
  readonly edits: Readonly<Partial<Record<Design, Replacements>>>;
  /** Why the edit breaks no requirement of the lesson, in these designs and batch sizes or else in all. */
  readonly harmless?: { readonly why: string; readonly where?: readonly (Design | number)[] };
}

// These tests build their situations by script. Those of random faults are left out, because they need a lucky seed.
const STABLE = 'elects a leader and keeps it while nothing fails';
const FAILOVER = 'replaces a leader that is cut off';
const VOTES = 'needs one vote each from a majority, in the current term';
const REQUESTS = 'executes requests and applies them on every server';
const REPAIR = 'repairs the logs of servers that were cut off';
const RESTRICTION = 'elects only a server that has every committed entry';
const FIGURE_8 = 'does not commit an entry of an earlier term by counting its copies';
const LATE = 'is not misled by late and duplicated messages';
const REPLIES = 'gives no wrong reply when the leader changes';
const RESTART = 'recovers its data after a restart';
const SAVED_VOTE = 'remembers its term and its vote';
const SNAPSHOTS = 'recovers and catches up from snapshots';

const BATCH_SIZES = [1, 10, 100];

const batchLimits: Readonly<Record<Design, (size: number) => Replacements>> = {
  reference: (size) => ['ENTRIES_PER_MESSAGE = 10', `ENTRIES_PER_MESSAGE = ${size}`],
  handlers: (size) => ['MAX_ENTRIES_PER_MESSAGE = 50', `MAX_ENTRIES_PER_MESSAGE = ${size}`],
  'pre-vote': (size) => ['MAX_ENTRIES_PER_MESSAGE = 64', `MAX_ENTRIES_PER_MESSAGE = ${size}`],
  'follower-reads': (size) => ['MAX_ENTRIES_PER_MESSAGE = 20', `MAX_ENTRIES_PER_MESSAGE = ${size}`],
  ticks: (size) => [
    'const entries = entriesAfter(state, prevIndex);',
    `const entries = entriesAfter(state, prevIndex).slice(0, ${size});`,
    "(body.type === 'snapshot' ? state.snapshot.index : lastIndex(state)) + 1",
    `body.type === 'snapshot' ? state.snapshot.index + 1 : Math.min(progress.nextIndex + ${size}, lastIndex(state) + 1)`,
  ],
  'rpc-loops': (size) => [
    'entries: entriesAfter(state, prevIndex)',
    `entries: entriesAfter(state, prevIndex).slice(0, ${size})`,
  ],
};

/** A leader's log must hold more applied entries than a message does, or the limit would hardly ever apply. */
function snapshotRule(design: Design, size: number): Replacements {
  const isLong = 'JSON.stringify(state.log).length > 12_000';
  if (design === 'handlers') return size < 100 ? [] : ['JSON.stringify(state.log).length > MAX_LOG_CHARACTERS', isLong];
  const [comparison, constant] = {
    reference: ['>=', 'SNAPSHOT_EVERY'],
    'pre-vote': ['>=', 'SNAPSHOT_EVERY'],
    ticks: ['<', 'SNAPSHOT_INTERVAL'],
    'follower-reads': ['<', 'SNAPSHOT_EVERY'],
    'rpc-loops': ['>=', 'SNAPSHOT_INTERVAL'],
  }[design];
  const interval = size < 100 ? '15' : `(${isLong} ? 1 : Infinity)`;
  return size < 10 ? [] : [`${comparison} ${constant}`, `${comparison} ${interval}`];
}

/** Gives every design but the reference the same edit. */
const inOthers = (...replacements: Replacements): BrokenRule['edits'] => ({
  handlers: replacements,
  'pre-vote': replacements,
  ticks: replacements,
  'rpc-loops': replacements,
});

const inAll = (...replacements: Replacements): BrokenRule['edits'] => ({
  reference: replacements,
  ...inOthers(...replacements),
});

/** Replaces the election restriction. The candidate's log ends at `index`, in `term`. */
function upToDateIf(condition: string): BrokenRule['edits'] {
  const test = (term: string, index: string): string =>
    `((term: number, index: number) => ${condition})(${term}, ${index})`;
  return {
    reference: ['isUpToDate(state, request)', test('request.lastLogTerm', 'request.lastLogIndex')],
    handlers: ['isUpToDate(state, message)', test('message.lastTerm', 'message.lastIndex')],
    'pre-vote': [
      'if (request.lastTerm !== lastTerm(state))',
      `return ${test('request.lastTerm', 'request.lastIndex')}; if (false)`,
    ],
    ticks: [
      'if (request.lastTerm < lastTerm(state)) return; if (request.lastTerm === lastTerm(state) && request.lastIndex < lastIndex(state)) return;',
      `if (!${test('request.lastTerm', 'request.lastIndex')}) return;`,
    ],
    'rpc-loops': ['isUpToDate(state, args)', test('args.lastTerm', 'args.lastIndex')],
  };
}

/** Replaces a follower's new commit index. `end` is the index of the message's last entry. */
function followerCommits(expression: (commit: string, end: string) => string): BrokenRule['edits'] {
  const edit = (commit: string, end: string): Replacements => [`Math.min(${commit}, ${end})`, expression(commit, end)];
  return {
    reference: edit('leaderCommit', 'prevLogIndex + entries.length'),
    handlers: edit('message.commit', 'matchIndex'),
    'pre-vote': edit('append.commit', 'endOf(append)'),
    ticks: edit('append.commitIndex', 'matchIndex'),
    'rpc-loops': edit('args.commitIndex', 'args.prevIndex + args.entries.length'),
  };
}

/** Weakens the consistency check: a message also passes if `condition` holds. */
function matchesAlsoIf(condition: (previous: string, entries: string) => string): BrokenRule['edits'] {
  const also = (previous: string, entries: string): string => `(${condition(previous, entries)})`;
  return {
    reference: [
      'prevLogIndex > lastIncludedIndex &&',
      `!${also('prevLogIndex', 'entries')} && prevLogIndex > lastIncludedIndex &&`,
    ],
    handlers: ['const matches = prevIndex <', `const matches = ${also('prevIndex', 'entries')} || prevIndex <`],
    'pre-vote': [
      'if (append.prevIndex >=',
      `if (!${also('append.prevIndex', 'append.entries')} && append.prevIndex >=`,
    ],
    ticks: [
      'if (!matches(state, prevIndex, prevTerm))',
      `if (!${also('prevIndex', 'entries')} && !matches(state, prevIndex, prevTerm))`,
    ],
    'rpc-loops': [
      'if (!hasEntry(state, args.prevIndex,',
      `if (!${also('args.prevIndex', 'args.entries')} && !hasEntry(state, args.prevIndex,`,
    ],
  };
}

/**
 * Replaces how a follower stores entries. `statements` change `state.log`, given the `entries` that are not in the
 * snapshot and the `position` in the log at which they begin.
 */
function storesBy(statements: string): BrokenRule['edits'] {
  const store = (previous: string, all: string, base: string, save: string): string => `{
    const before = JSON.stringify(state.log);
    ((position: number, entries: Entry[]) => { ${statements} })(
      Math.max(0, ${previous} - ${base}), ${all}.slice(Math.max(0, ${base} - ${previous})));
    if (JSON.stringify(state.log) !== before) ${save};
  }`;
  const [base, save] = ['state.snapshot.index', 'void ctx.persist()'];
  return {
    reference: ['if (firstNew >= 0) {', `${store('prevLogIndex', 'entries', 'lastIncludedIndex', save)} if (false) {`],
    handlers: ['storeEntries(state, prevIndex + 1, entries, ctx);', store('prevIndex', 'entries', base, save)],
    'pre-vote': ['storeEntries(state, append, ctx);', store('append.prevIndex', 'append.entries', base, save)],
    ticks: ['mergeEntries(state, prevIndex, entries);', store('prevIndex', 'entries', base, 'state.dirty = true')],
    'rpc-loops': [
      'const written = mergeEntries(state, args) ? ctx.persist() : undefined;',
      `let written; ${store('args.prevIndex', 'args.entries', base, 'written = ctx.persist()')}`,
    ],
  };
}

/** Replaces the log that a follower keeps when it installs a snapshot. `covered` entries of its log precede the end. */
function keepsAfterSnapshot(log: string): BrokenRule['edits'] {
  const keep = (index: string, install: string): Replacements => [
    install,
    `const covered = snapshot.${index} - state.snapshot.${index};
    const kept = ${log};
    ${install.replace('restoreSnapshot(state);', 'state.log = kept; restoreSnapshot(state);')}`,
  ];
  const inline = (test: string): Replacements => [
    `state.log = ${test} ? entriesAfter(state, snapshot.index) : [];`,
    `const covered = snapshot.index - state.snapshot.index; state.log = ${log};`,
  ];
  const withWrite = (replacements: Replacements): Replacements => [
    replacements[0] ?? '',
    `${replacements[1]} void ctx.persist();`,
  ];
  return {
    reference: withWrite(keep('lastIncludedIndex', 'replaceSnapshot(state, snapshot, ctx); restoreSnapshot(state);')),
    handlers: withWrite(keep('index', 'saveSnapshot(state, snapshot, ctx); restoreSnapshot(state);')),
    'pre-vote': inline('termAt(state, snapshot.index) === snapshot.term'),
    ticks: keep('index', 'saveSnapshot(state, snapshot); restoreSnapshot(state);'),
    'rpc-loops': inline('hasEntry(state, snapshot.index, snapshot.term)'),
  };
}

/** Lets a request of an earlier term pass as one of the current term. The arguments name its type in each design. */
function acceptsEarlierTerm(rpc: string, preVote: string, ticks: string, handlers: Replacements): BrokenRule['edits'] {
  return {
    reference: ['if (rpc.term < state.currentTerm)', `if (rpc.type !== '${rpc}' && rpc.term < state.currentTerm)`],
    handlers,
    'pre-vote': ['if (message.term < state.term)', `if (message.type !== '${preVote}' && message.term < state.term)`],
    ticks: ['if (message.term === state.term)', `if (message.type === '${ticks}' || message.term === state.term)`],
    'rpc-loops': ['if (args.term < state.term)', `if (args.type !== '${rpc}' && args.term < state.term)`],
  };
}

const state: readonly BrokenRule[] = [
  {
    about: 'loses its term in a crash',
    killedBy: [RESTART],
    edits: { reference: ["['currentTerm', ", '['], ...inOthers("['term', ", '[') },
  },
  { about: 'loses its vote in a crash', killedBy: [SAVED_VOTE], edits: inAll("'votedFor', ", '') },
  { about: 'loses its log in a crash', killedBy: [RESTART], edits: inAll(", 'log'", '') },
  {
    about: 'answers before it has saved a term that it adopts',
    harmless: { why: 'A vote or an entry saves the term too, and nothing else that a server says in a term binds it.' },
    edits: {
      reference: ['state.leaderId = null; void ctx.persist();', 'state.leaderId = null;'],
      handlers: ['state.leaderId = null; void ctx.persist();', 'state.leaderId = null;'],
      'pre-vote': ['state.votedFor = null; void ctx.persist();', 'state.votedFor = null;'],
      ticks: [
        'leaderId: null }; state.dirty = true;',
        'leaderId: null };',
        'state.votedFor = state.id;',
        'state.votedFor = state.id; state.dirty = true;',
      ],
      'rpc-loops': ['state.leaderId = null; void ctx.persist();', 'state.leaderId = null;'],
    },
  },
  {
    about: 'answers before it has saved its vote',
    killedBy: [SAVED_VOTE],
    edits: {
      reference: ['state.votedFor = candidate; void ctx.persist();', 'state.votedFor = candidate;'],
      handlers: ['state.votedFor = from; void ctx.persist();', 'state.votedFor = from;'],
      'pre-vote': ['state.votedFor = candidate; void ctx.persist();', 'state.votedFor = candidate;'],
      ticks: ['state.votedFor = from; state.dirty = true;', 'state.votedFor = from;'],
      'rpc-loops': ['state.votedFor = candidate; await ctx.persist();', 'state.votedFor = candidate;'],
    },
  },
  {
    about: 'asks for votes before it has saved its own',
    harmless: {
      why: "The winner's no-op saves the vote, and no reply to an RPC outlives a crash.",
      where: ['reference', 'pre-vote', 'rpc-loops'],
    },
    killedBy: [SAVED_VOTE],
    edits: {
      reference: ['new Set([ctx.id]); void ctx.persist();', 'new Set([ctx.id]);'],
      handlers: ['state.votes = new Set(); void ctx.persist();', 'state.votes = new Set();'],
      'pre-vote': ['state.votedFor = ctx.id; void ctx.persist();', 'state.votedFor = ctx.id;'],
      ticks: ['adoptTerm(state, state.term + 1);', 'state.term += 1;'],
      'rpc-loops': ['state.votes = new Set(); await ctx.persist();', 'state.votes = new Set();'],
    },
  },
  {
    about: 'acknowledges entries before it has saved them',
    killedBy: [RESTART],
    edits: {
      reference: ['entries.slice(firstNew)); void ctx.persist();', 'entries.slice(firstNew));'],
      handlers: ['entries.slice(firstNew)]; void ctx.persist();', 'entries.slice(firstNew)];'],
      'pre-vote': ['entries.slice(firstNew)]; void ctx.persist();', 'entries.slice(firstNew)];'],
      ticks: ['appendEntry(state, entry);', 'state.log.push(entry);'],
      'rpc-loops': ['mergeEntries(state, args) ? ctx.persist() : undefined', 'mergeEntries(state, args)'],
    },
  },
  {
    about: 'counts its own copy of an entry that it has not saved',
    killedBy: [RESTART],
    edits: {
      reference: ['request }); void ctx.persist();', 'request });'],
      handlers: ['request }); void ctx.persist();', 'request });'],
      'pre-vote': ['sendHeartbeats(state, ctx); void ctx.persist();', 'sendHeartbeats(state, ctx);'],
      ticks: ['appendEntry(state, { term: state.term, request });', 'state.log.push({ term: state.term, request });'],
      'rpc-loops': ['request }); await ctx.persist();', 'request });'],
    },
  },
  {
    about: 'lowers its commit index',
    harmless: { why: 'This design compares everything else with lastApplied.', where: ['handlers'] },
    killedBy: [SNAPSHOTS],
    edits: {
      reference: ['Math.max(state.commitIndex, index)', 'index'],
      handlers: ['if (index <= state.commitIndex) return;', ''],
      'pre-vote': ['Math.max(state.commitIndex, index)', 'index'],
      ticks: ['state.commitIndex = Math.max(state.commitIndex,', 'state.commitIndex = Math.max(0,'],
      'rpc-loops': [
        'if (index <= state.commitIndex) return;',
        'if (index <= state.commitIndex) return void (state.commitIndex = index);',
      ],
    },
  },
  {
    about: 'keeps nextIndex from an earlier term',
    harmless: { why: 'Sending the snapshot resets a nextIndex that lies beyond the log.', where: ['pre-vote'] },
    killedBy: [LATE],
    edits: {
      reference: ['state.nextIndex[peer] = lastIndex(state) + 1;', 'state.nextIndex[peer] ??= lastIndex(state) + 1;'],
      handlers: [
        'nextIndex: lastIndex(state) + 1',
        'nextIndex: state.progress.get(peer)?.nextIndex ?? lastIndex(state) + 1',
      ],
      'pre-vote': [
        '{ nextIndex, matchIndex: 0,',
        '{ nextIndex: state.progress.get(peer)?.nextIndex ?? nextIndex, matchIndex: 0,',
      ],
    },
  },
  {
    about: 'keeps matchIndex from an earlier term',
    killedBy: [LATE],
    edits: {
      reference: ['state.matchIndex[peer] = 0;', 'state.matchIndex[peer] ??= 0;'],
      handlers: ['matchIndex: 0', 'matchIndex: state.progress.get(peer)?.matchIndex ?? 0'],
      'pre-vote': ['matchIndex: 0', 'matchIndex: state.progress.get(peer)?.matchIndex ?? 0'],
    },
  },
  {
    about: 'starts matchIndex at the end of its own log',
    killedBy: [REPAIR],
    edits: {
      reference: ['state.matchIndex[peer] = 0;', 'state.matchIndex[peer] = lastIndex(state);'],
      ...inOthers('matchIndex: 0', 'matchIndex: lastIndex(state)'),
      ticks: ['matchIndex: 0', 'matchIndex: noOpIndex - 1'],
    },
  },
  {
    about: 'lowers matchIndex for a late acknowledgement',
    harmless: { why: 'The commit index stays, and the leader sends the entries again.' },
    edits: {
      reference: ['if (stored <= matched) return;', 'if (stored === matched) return;'],
      handlers: ['message.matchIndex <= progress.matchIndex', 'message.matchIndex === progress.matchIndex'],
      'pre-vote': ['Math.max(progress.matchIndex, endOf(sent))', 'endOf(sent)'],
      ticks: ['Math.max(progress.matchIndex, answer.matchIndex)', 'answer.matchIndex'],
      'rpc-loops': ['Math.max(progress.matchIndex, matched)', 'matched'],
    },
  },
];

const appendEntries: readonly BrokenRule[] = [
  {
    about: 'accepts entries from the leader of an earlier term',
    killedBy: [REPAIR, RESTRICTION, LATE],
    edits: acceptsEarlierTerm('AppendEntries', 'append', 'append', [
      'if (term < state.term) return reject(state, from, term, prevIndex, ctx);',
      '',
    ]),
  },
  {
    about: 'ignores the term of the previous entry',
    killedBy: [REPAIR],
    edits: matchesAlsoIf((previous) => `${previous} <= lastIndex(state)`),
  },
  {
    about: 'accepts entries that follow a gap',
    killedBy: [REPAIR],
    edits: matchesAlsoIf((previous) => `${previous} > lastIndex(state)`),
  },
  {
    about: 'ignores the term of the previous entry in a heartbeat',
    harmless: {
      why: 'These leaders send a message without entries only to a follower that has acknowledged their no-op.',
      where: ['reference', 'rpc-loops'],
    },
    killedBy: [REPAIR],
    edits: matchesAlsoIf((previous, entries) => `${entries}.length === 0 && ${previous} <= lastIndex(state)`),
  },
  {
    about: 'keeps a conflicting entry',
    killedBy: [REPAIR],
    edits: storesBy('state.log.push(...entries.slice(state.log.length - position));'),
  },
  {
    about: 'replaces a conflicting entry, but keeps those that follow it',
    killedBy: [REPAIR],
    edits: storesBy('state.log.splice(position, entries.length, ...entries);'),
  },
  {
    about: 'deletes the entries after those of any heartbeat or other message',
    killedBy: [REQUESTS, LATE],
    edits: storesBy('state.log.splice(position, Infinity, ...entries);'),
  },
  {
    about: 'deletes the entries after those of any message that has entries',
    killedBy: [REPAIR, LATE],
    edits: storesBy('if (entries.length > 0) state.log.splice(position, Infinity, ...entries);'),
  },
  {
    about: 'looks for a conflict only at the first entry of a message',
    harmless: {
      why: 'A conflict can only be at the first entry if there is no other, or if the leader backs up by single entries.',
      where: [1, 'handlers'],
    },
    killedBy: [REPAIR],
    edits:
      storesBy(`if (entries.length > 0 && state.log[position]?.term !== entries[0]?.term) state.log.length = position;
      state.log.push(...entries.slice(state.log.length - position));`),
  },
  {
    about: 'appends entries that it already has',
    killedBy: [REQUESTS, REPAIR, FIGURE_8, LATE],
    edits: storesBy(`const first = entries.findIndex(({ term }, i) => (state.log[position + i]?.term ?? term) !== term);
      if (first >= 0) state.log.length = position + first;
      state.log.push(...entries.slice(Math.max(0, first)));`),
  },
  {
    about: "caps the leader's commit index by its own log, not by the message's last entry",
    harmless: {
      why: 'This leader backs up by single entries, so the first message that a follower accepts removes its conflict.',
      where: ['handlers'],
    },
    killedBy: [REPAIR],
    edits: followerCommits((commit) => `Math.min(${commit}, lastIndex(state))`),
  },
  { about: "takes the leader's commit index as it is", killedBy: [REPAIR], edits: followerCommits((commit) => commit) },
  { about: 'commits whatever it accepts', killedBy: [REQUESTS, REPAIR], edits: followerCommits((_commit, end) => end) },
  {
    about: "ignores the leader's commit index",
    killedBy: [REQUESTS],
    edits: followerCommits(() => 'state.commitIndex'),
  },
];

const requestVote: readonly BrokenRule[] = [
  {
    about: 'votes for a candidate of an earlier term',
    harmless: {
      why: "The reply has the voter's term, in which the vote is recorded.",
      where: ['reference', 'handlers', 'pre-vote', 'ticks'],
    },
    killedBy: [LATE],
    edits: acceptsEarlierTerm('RequestVote', 'vote', 'requestVote', [
      'const mayVote = message.term === state.term &&',
      'const mayVote =',
    ]),
  },
  {
    about: 'votes for a second candidate in a term',
    killedBy: [FAILOVER, VOTES],
    edits: {
      ...inAll('state.votedFor === candidate', 'state.votedFor !== ctx.id'),
      handlers: ['state.votedFor === from', 'state.votedFor !== ctx.id'],
      ticks: ['state.votedFor !== from', 'state.votedFor === state.id'],
    },
  },
  { about: 'votes for a candidate with any log', killedBy: [REPAIR], edits: upToDateIf('true') },
  {
    about: 'compares only the lengths of the logs',
    killedBy: [REPAIR],
    edits: upToDateIf('index >= lastIndex(state)'),
  },
  {
    about: 'compares only the last terms of the logs',
    killedBy: [REPAIR, RESTRICTION],
    edits: upToDateIf('term >= lastTerm(state)'),
  },
  {
    about: 'votes for a log that is longer or has a later term',
    killedBy: [REPAIR, RESTRICTION],
    edits: upToDateIf('term > lastTerm(state) || index >= lastIndex(state)'),
  },
  {
    about: 'refuses a shorter log, even if it has a later term',
    killedBy: [REPAIR],
    edits: upToDateIf('term >= lastTerm(state) && index >= lastIndex(state)'),
  },
];

const allServers: readonly BrokenRule[] = [
  {
    about: 'applies only one entry when its commit index advances',
    harmless: { why: 'Each further tick applies another.', where: ['ticks'] },
    killedBy: [REPAIR],
    edits: {
      ...inAll('while (state.lastApplied < state.commitIndex)', 'if (state.lastApplied < state.commitIndex)'),
      ticks: ['state.commitIndex - state.lastApplied)', 'Math.min(1, state.commitIndex - state.lastApplied))'],
      'rpc-loops': ['for (const entry of entries) applyNext', 'for (const entry of entries.slice(0, 1)) applyNext'],
    },
  },
  {
    about: "adopts no term from a leader's message",
    harmless: {
      why: 'The leader answers its reply of an earlier term, and it adopts the term from that answer.',
      where: ['ticks'],
    },
    killedBy: [FAILOVER],
    edits: {
      reference: [
        'observeTerm(state, rpc.term, ctx);',
        "if (rpc.type === 'RequestVote') observeTerm(state, rpc.term, ctx);",
      ],
      handlers: ['if (message.term > state.term)', "if (message.type !== 'append' && message.term > state.term)"],
      'pre-vote': ['adoptTerm(state, term, ctx);', ''],
      ticks: ['if (message.term > state.term)', "if (message.type !== 'append' && message.term > state.term)"],
      'rpc-loops': [
        'observeTerm(state, args.term, ctx);',
        "if (args.type === 'RequestVote') observeTerm(state, args.term, ctx);",
      ],
    },
  },
  {
    about: 'adopts no term from a reply',
    harmless: {
      why: 'Without pre-vote, the other server soon sends a request in that term.',
      where: ['reference', 'handlers', 'ticks', 'rpc-loops'],
    },
    killedBy: [REPAIR, RESTRICTION],
    edits: {
      reference: ['observeTerm(state, reply.term, ctx);', ''],
      handlers: [
        'if (message.term > state.term)',
        "if (!['vote', 'accepted', 'rejected'].includes(message.type) && message.term > state.term)",
      ],
      'pre-vote': ['adoptTerm(state, reply.term, ctx);', ''],
      ticks: [
        'if (message.term > state.term)',
        "if (message.type === 'newerTerm') return; if (message.term > state.term)",
      ],
      'rpc-loops': ['observeTerm(state, reply.term, ctx);', ''],
    },
  },
  {
    about: 'keeps leading when it adopts a term',
    killedBy: [FAILOVER],
    edits: {
      reference: [
        "if (state.role === 'leader') stopLeading(state, ctx);",
        "if (state.role === 'leader') return void (state.currentTerm = term);",
      ],
      handlers: [
        "if (state.role === 'leader') { ctx.cancelTimer",
        "if (state.role === 'leader') return void (state.term = term); if (false) { ctx.cancelTimer",
      ],
      'pre-vote': [
        'void ctx.persist(); becomeFollower(state, ctx);',
        "void ctx.persist(); if (state.role !== 'leader') becomeFollower(state, ctx);",
      ],
      ticks: ['releaseClients(state, state.role);', 'return void (state.term = term);'],
      'rpc-loops': ['resign(state, ctx);', 'return void (state.term = term);'],
    },
  },
  { about: 'keeps its vote when it adopts a term', killedBy: [FAILOVER], edits: inAll('state.votedFor = null;', '') },
];

const followersAndCandidates: readonly BrokenRule[] = [
  {
    about: 'times out although it hears from the leader',
    killedBy: [STABLE],
    edits: {
      reference: ['state.leaderId = from; resetElectionTimer(ctx);', 'state.leaderId = from;'],
      handlers: ['state.leaderId = leaderId; restartElectionTimer(ctx);', 'state.leaderId = leaderId;'],
      'pre-vote': ['HEARTBEAT_MS); restartElectionTimer(ctx);', 'HEARTBEAT_MS);'],
      ticks: ['leaderId }; state.electionElapsed = 0;', 'leaderId };'],
      'rpc-loops': ['state.leaderId = from; resetElectionDeadline(state, ctx);', 'state.leaderId = from;'],
    },
  },
  {
    about: 'does not restart its election timer when it votes',
    harmless: { why: 'That costs at most another election.' },
    edits: {
      reference: [
        'resetElectionTimer(ctx); return { term: state.currentTerm, success: true };',
        'return { term: state.currentTerm, success: true };',
      ],
      handlers: ['restartElectionTimer(ctx); } send(', '} send('],
      'pre-vote': [
        'restartElectionTimer(ctx); } return { term: state.term, ok };',
        '} return { term: state.term, ok };',
      ],
      ticks: ['state.dirty = true; state.electionElapsed = 0;', 'state.dirty = true;'],
      'rpc-loops': ['resetElectionDeadline(state, ctx); state.votedFor', 'state.votedFor'],
    },
  },
  {
    about: 'repeats a failed election in the same term',
    killedBy: [FAILOVER],
    edits: {
      reference: ['state.currentTerm++;', "if (state.role !== 'candidate') state.currentTerm++;"],
      handlers: ['state.term += 1;', "if (state.role !== 'candidate') state.term += 1;"],
      'pre-vote': [
        "if (name === 'election') startPreVote(state, ctx);",
        "if (name === 'election') state.role === 'candidate' ? requestVotes(state, 'vote', ctx) : startPreVote(state, ctx);",
      ],
      ticks: [
        'adoptTerm(state, state.term + 1);',
        "if (state.role.name !== 'candidate') adoptTerm(state, state.term + 1);",
      ],
      'rpc-loops': ['++state.term', "state.role === 'candidate' ? state.term : ++state.term"],
    },
  },
  {
    about: 'counts its own vote, but does not record it',
    harmless: {
      why: "A candidate that votes for another gives up, and a winner's no-op makes it refuse its rivals.",
      where: ['pre-vote'],
    },
    killedBy: [VOTES],
    edits: {
      ...inAll('state.votedFor = ctx.id;', 'state.votedFor = null;'),
      ticks: ['state.votedFor = state.id;', ''],
    },
  },
  {
    about: 'never times out as a candidate',
    killedBy: [FAILOVER],
    edits: {
      reference: ['resetElectionTimer(ctx); const request', 'const request'],
      handlers: ['restartElectionTimer(ctx); for (const peer', 'for (const peer'],
      'pre-vote': [
        'restartElectionTimer(ctx); const request',
        "if (type === 'vote') ctx.cancelTimer('election'); else restartElectionTimer(ctx); const request",
      ],
      ticks: ['else tickElection(state, ctx);', "else if (state.role.name === 'follower') tickElection(state, ctx);"],
      'rpc-loops': ["if (state.role !== 'leader') void campaign", "if (state.role === 'follower') void campaign"],
    },
  },
  {
    about: 'wins with half of the votes',
    killedBy: [VOTES],
    edits: {
      reference: [
        'state.votes.add(voter); if (isMajority(state.votes.size, ctx))',
        'state.votes.add(voter); if (isMajority(state.votes.size + 0.5, ctx))',
      ],
      handlers: ['state.votes.size >= majority(ctx)', '2 * state.votes.size > ctx.peers.length'],
      'pre-vote': ['state.votes.size < majority(ctx)', '2 * state.votes.size <= ctx.peers.length'],
      ticks: ['state.role.votes.size >= majority(state)', '2 * state.role.votes.size > state.peers.length'],
      'rpc-loops': ['state.votes.size >= majority(ctx)', '2 * state.votes.size > ctx.peers.length'],
    },
  },
  {
    about: 'counts a vote from an earlier term',
    killedBy: [VOTES],
    edits: {
      reference: [
        'if (rpc.term !== state.currentTerm)',
        "if (rpc.type !== 'RequestVote' && rpc.term !== state.currentTerm)",
      ],
      handlers: ['message.term === state.term && message.granted', 'message.granted'],
      'pre-vote': ['if (request.term !== state.term)', "if (request.type !== 'vote' && request.term !== state.term)"],
      ticks: ['if (message.term === state.term)', "if (message.type === 'voteGranted' || message.term === state.term)"],
      'rpc-loops': ["isStill(state, 'candidate', args.term)", "state.role === 'candidate'"],
    },
  },
  {
    about: 'stays a candidate when it hears from the leader of its term',
    harmless: { why: "It cannot win that term, and it still accepts the leader's entries." },
    edits: {
      reference: ["state.role = 'follower'; state.leaderId = from;", 'state.leaderId = from;'],
      handlers: ["state.role = 'follower'; state.leaderId = leaderId;", 'state.leaderId = leaderId;'],
      'pre-vote': [
        "state.role = 'follower'; state.leaderId = leader;",
        "if (state.role !== 'candidate') state.role = 'follower'; state.leaderId = leader;",
      ],
      ticks: [
        "state.role = { name: 'follower', leaderId };",
        "if (state.role.name !== 'candidate') state.role = { name: 'follower', leaderId };",
      ],
      'rpc-loops': ["state.role = 'follower'; state.leaderId = from;", 'state.leaderId = from;'],
    },
  },
];

const leaders: readonly BrokenRule[] = [
  {
    about: 'sends no heartbeats while it is idle',
    killedBy: [STABLE],
    edits: {
      reference: ['startElection(state, ctx) : sendHeartbeats(state, ctx)', 'startElection(state, ctx) : undefined'],
      handlers: ['startElection(state, ctx) : sendHeartbeats(state, ctx)', 'startElection(state, ctx) : undefined'],
      'pre-vote': ["if (name === 'heartbeat') sendHeartbeats(state, ctx);", ''],
      ticks: ['hasNewRead || leader.heartbeatElapsed >= HEARTBEAT_TICKS', 'hasNewRead'],
      'rpc-loops': ['hasWork || ctx.now() >= progress.heartbeatAt', 'hasWork'],
    },
  },
  {
    about: 'acknowledges a write before it has applied it',
    killedBy: [REPLIES],
    edits: {
      reference: [
        'state.waiting.set(lastIndex(state) + 1',
        "if (request.type === 'write') ctx.reply({ type: 'write_ok' }); else state.waiting.set(lastIndex(state) + 1",
      ],
      handlers: [
        'state.log.push({ term: state.term, request });',
        "state.log.push({ term: state.term, request }); if (request.type === 'write') deliverResult(state, request, { type: 'write_ok' }, ctx);",
      ],
      'pre-vote': [
        'state.waiting.set(',
        "if (request.type === 'write') ctx.reply({ type: 'write_ok' }, replyTo); else state.waiting.set(",
      ],
      ticks: [
        'role.writes.set(',
        "if (request.type === 'write') queueReply(state, requestId, { type: 'write_ok' }); else role.writes.set(",
      ],
      'rpc-loops': [
        'if (ctx.request !== undefined) state.waiting',
        "if (request.type === 'write') ctx.reply({ type: 'write_ok' }); else if (ctx.request !== undefined) state.waiting",
      ],
    },
  },
  {
    about: 'takes matchIndex from its own log when a follower accepts',
    killedBy: [REQUESTS, REPAIR],
    edits: {
      reference: ['rpc.prevLogIndex + rpc.entries.length', 'lastIndex(state)'],
      handlers: ['progress.matchIndex = message.matchIndex;', 'progress.matchIndex = lastIndex(state);'],
      'pre-vote': ['endOf(sent)', 'lastIndex(state)'],
      ticks: ['answer.matchIndex', 'lastIndex(state)'],
      'rpc-loops': [
        'args.prevIndex + args.entries.length : args.snapshot.index',
        'lastIndex(state) : args.snapshot.index',
      ],
    },
  },
  {
    about: "counts a follower's whole log as matching when it accepts",
    killedBy: [REPAIR],
    edits: {
      reference: [
        'ctx); return { term: state.currentTerm, success: true }; } function findConflictIndex',
        'ctx); return { term: state.currentTerm, success: true, conflictIndex: lastIndex(state) }; } function findConflictIndex',
        'rpc.prevLogIndex + rpc.entries.length',
        'Math.min(reply.conflictIndex ?? 0, lastIndex(state))',
      ],
      handlers: [
        "{ type: 'accepted', term, matchIndex }",
        "{ type: 'accepted', term, matchIndex: lastIndex(state) }",
        'progress.nextIndex = message.matchIndex + 1;',
        'progress.nextIndex = Math.min(lastIndex(state), message.matchIndex) + 1;',
      ],
      'pre-vote': [
        'ctx); return { term: state.term, ok: true };',
        'ctx); return { term: state.term, ok: true, retryFrom: lastIndex(state) };',
        'endOf(sent)',
        'Math.min(reply.retryFrom ?? endOf(sent), lastIndex(state))',
      ],
      ticks: [
        "{ type: 'accepted', round, matchIndex }",
        "{ type: 'accepted', round, matchIndex: lastIndex(state) }",
        'answer.matchIndex',
        'Math.min(answer.matchIndex, lastIndex(state))',
      ],
      'rpc-loops': [
        'await written; return { term: args.term, ok: true };',
        'const retryIndex = lastIndex(state); await written; return { term: args.term, ok: true, retryIndex };',
        'args.prevIndex + args.entries.length : args.snapshot.index',
        'Math.min(reply.retryIndex ?? 0, lastIndex(state)) : args.snapshot.index',
      ],
    },
  },
  {
    about: 'counts an acknowledgement from an earlier term',
    killedBy: [LATE],
    edits: {
      reference: [
        'if (rpc.term !== state.currentTerm)',
        "if (rpc.type === 'RequestVote' && rpc.term !== state.currentTerm)",
      ],
      handlers: ["state.role !== 'leader' || message.term !== state.term", "state.role !== 'leader'"],
      'pre-vote': ['if (request.term !== state.term)', "if (request.type !== 'append' && request.term !== state.term)"],
      ticks: ['if (message.term === state.term)', "if (message.type === 'accepted' || message.term === state.term)"],
      'rpc-loops': [
        "if (reply === null || !isStill(state, 'leader', args.term)) return;",
        "if (reply === null || state.role !== 'leader') return; progress = state.progress.get(peer) ?? progress;",
      ],
    },
  },
  {
    about: 'keeps nextIndex when a follower rejects',
    killedBy: [REPAIR],
    edits: {
      reference: [
        'state.nextIndex[peer] = Math.max(matched + 1, reply.conflictIndex ?? 1); return replicateTo(state, peer, ctx);',
        'return;',
      ],
      handlers: ['progress.nextIndex -= 1; replicate(state, from, progress.nextIndex, ctx);', ''],
      'pre-vote': ['progress.nextIndex = Math.min(progress.nextIndex, reply.retryFrom);', ''],
      ticks: ['else progress.nextIndex = Math.min(progress.nextIndex, answer.retryIndex);', ''],
      'rpc-loops': ['Math.min(progress.nextIndex, reply.retryIndex)', 'progress.nextIndex'],
    },
  },
  {
    about: 'commits what half of the servers store',
    killedBy: [REPAIR],
    edits: {
      reference: ['isMajority(copies, ctx)', 'isMajority(copies + 0.5, ctx)'],
      ...inOthers('[majority(ctx) - 1]', '[ctx.peers.length >> 1]'),
      ticks: ['[majority(state) - 1]', "[field === 'round' ? majority(state) - 1 : state.peers.length >> 1]"],
    },
  },
  {
    about: 'commits an entry of an earlier term by counting its copies',
    killedBy: [FIGURE_8],
    edits: {
      reference: ['if (termAt(state, index) !== state.currentTerm) return;', ''],
      ...inOthers('termAt(state, index) === state.term', 'true'),
    },
  },
];

const installSnapshot: readonly BrokenRule[] = [
  {
    about: 'accepts a snapshot from the leader of an earlier term',
    harmless: {
      why: 'The snapshot holds committed entries, and a leader that it deposes keeps no data of its role.',
      where: ['ticks'],
    },
    killedBy: [SNAPSHOTS],
    edits: acceptsEarlierTerm('InstallSnapshot', 'install', 'snapshot', [
      'if (term < state.term) return reject(state, from, term, snapshot.index, ctx);',
      '',
    ]),
  },
  {
    about: 'gives its snapshot the current term, not that of the last included entry',
    killedBy: [SNAPSHOTS],
    edits: {
      reference: [
        'termAt(state, state.lastApplied) as number;',
        'state.currentTerm;',
        'termAt(state, lastIncludedIndex) === lastIncludedTerm',
        'lastIncludedIndex === state.lastApplied || termAt(state, lastIncludedIndex) === lastIncludedTerm',
      ],
      ...inOthers('term: termAt(state, index) ?? 0', 'term: state.term'),
      handlers: [
        'term: termAt(state, index) ?? 0',
        'term: state.term',
        'const matches = termAt(state, snapshot.index)',
        'const matches = snapshot.index === state.lastApplied || termAt(state, snapshot.index)',
      ],
      ticks: [
        '{ index, term, machine:',
        '{ index, term: state.term, machine:',
        'state.log = matches(',
        'state.log = snapshot.index === state.lastApplied || matches(',
      ],
    },
  },
  {
    about: 'does not save a snapshot that it installs',
    killedBy: [SNAPSHOTS],
    edits: {
      reference: [
        'state.snapshot = snapshot; void ctx.persist();',
        'state.snapshot = snapshot; if (lastIncludedIndex <= state.lastApplied) void ctx.persist();',
      ],
      handlers: [
        'state.snapshot = snapshot; void ctx.persist();',
        'state.snapshot = snapshot; if (snapshot.index <= state.lastApplied) void ctx.persist();',
      ],
      'pre-vote': ['restoreSnapshot(state); void ctx.persist();', 'restoreSnapshot(state);'],
      ticks: [
        'state.snapshot = snapshot; state.dirty = true;',
        'state.snapshot = snapshot; state.dirty ||= snapshot.index <= state.lastApplied;',
      ],
      'rpc-loops': ['restoreSnapshot(state); await ctx.persist();', 'restoreSnapshot(state);'],
    },
  },
  {
    about: 'replaces its snapshot by an older one',
    killedBy: [SNAPSHOTS],
    edits: {
      reference: [
        'snapshot.lastIncludedIndex > state.commitIndex',
        'snapshot.lastIncludedIndex > state.commitIndex || snapshot.lastIncludedIndex < state.snapshot.lastIncludedIndex',
      ],
      handlers: [
        'snapshot.index > state.lastApplied',
        'snapshot.index > state.lastApplied || snapshot.index < state.snapshot.index',
      ],
      'pre-vote': [
        'snapshot.index > state.commitIndex',
        'snapshot.index > state.commitIndex || snapshot.index < state.snapshot.index',
      ],
      ticks: [
        'snapshot.index > state.commitIndex',
        'snapshot.index > state.commitIndex || snapshot.index < state.snapshot.index',
      ],
      'rpc-loops': [
        'snapshot.index > state.lastApplied',
        'snapshot.index > state.lastApplied || snapshot.index < state.snapshot.index',
      ],
    },
  },
  {
    about: 'resets its state machine to a snapshot whose entries it has applied',
    killedBy: [SNAPSHOTS],
    edits: {
      reference: [
        'snapshot.lastIncludedIndex > state.commitIndex',
        'snapshot.lastIncludedIndex > state.snapshot.lastIncludedIndex',
      ],
      handlers: ['snapshot.index > state.lastApplied', 'snapshot.index > state.snapshot.index'],
      'pre-vote': ['snapshot.index > state.commitIndex', 'snapshot.index > state.snapshot.index'],
      ticks: ['snapshot.index > state.commitIndex', 'snapshot.index > state.snapshot.index'],
      'rpc-loops': ['snapshot.index > state.lastApplied', 'snapshot.index > state.snapshot.index'],
    },
  },
  {
    about: 'discards the matching entries after a snapshot that it installs',
    killedBy: [SNAPSHOTS],
    edits: keepsAfterSnapshot('[]'),
  },
  {
    about: 'keeps the conflicting entries after a snapshot that it installs',
    harmless: {
      why: 'They are older than an entry that a majority stores, so they win no election, and the next message replaces them.',
    },
    edits: keepsAfterSnapshot('state.log.slice(covered)'),
  },
  {
    about: 'keeps a log that ends before a snapshot that it installs',
    killedBy: [SNAPSHOTS],
    edits: keepsAfterSnapshot('covered > state.log.length ? state.log : state.log.slice(covered)'),
  },
  {
    about: 'keeps its state machine when it installs a snapshot',
    killedBy: [SNAPSHOTS],
    edits: {
      reference: [
        'state.machine = copyOf(state.snapshot.machine);',
        'if (state.leaderId === null) state.machine = copyOf(state.snapshot.machine);',
      ],
      ...inOthers(
        'state.machine = copyMachine(state.snapshot.machine);',
        'if (state.leaderId === null) state.machine = copyMachine(state.snapshot.machine);',
      ),
      ticks: [
        'saveSnapshot(state, snapshot); restoreSnapshot(state);',
        'saveSnapshot(state, snapshot); state.commitIndex = state.lastApplied = snapshot.index;',
      ],
    },
  },
];

/** Only one design sends its snapshot in chunks. */
const chunks: readonly BrokenRule[] = [
  {
    about: 'adds the chunks of a new snapshot to those of an earlier one',
    killedBy: [SNAPSHOTS],
    edits: {
      'follower-reads': [
        "state.incoming?.index === part.index ? state.incoming.data : ''",
        "state.incoming?.data ?? ''",
        'state.incoming = null;',
        '',
      ],
    },
  },
  {
    about: 'appends a chunk, whatever its offset',
    killedBy: [SNAPSHOTS],
    edits: { 'follower-reads': ['if (offset !== received.length)', 'if (offset > received.length)'] },
  },
  {
    about: 'accepts a chunk that follows a gap',
    killedBy: [SNAPSHOTS],
    edits: { 'follower-reads': ['if (offset !== received.length)', 'if (offset < received.length)'] },
  },
  {
    about: 'reports a snapshot as installed before its last chunk',
    killedBy: [SNAPSHOTS],
    edits: { 'follower-reads': ['ok: false, position: snapshot.data.length', 'ok: true'] },
  },
];

const rules = [
  state,
  appendEntries,
  requestVote,
  allServers,
  followersAndCandidates,
  leaders,
  installSnapshot,
  chunks,
].flat();

function editsOf(replacements: Replacements) {
  return replacements.flatMap((find, i) => (i % 2 === 0 ? { find, replace: replacements[i + 1] ?? '' } : []));
}

/** The designs with each limit, and without a bug. They must pass. */
export const designs = Object.entries(batchLimits).flatMap(([design, limitTo]) =>
  BATCH_SIZES.map((size) => ({
    design: design as Design,
    about: `batches of ${size}`,
    size,
    edits: editsOf([...limitTo(size), ...snapshotRule(design as Design, size)]),
  })),
);

export const variants = rules.flatMap(({ about, edits, harmless, ...rule }) =>
  designs
    .filter(({ design }) => design in edits)
    .map((base) => ({
      ...rule,
      design: base.design,
      about: `${about}, with ${base.about}`,
      edits: [...editsOf(edits[base.design] ?? []), ...base.edits],
      isHarmless:
        harmless !== undefined && (harmless.where?.some((one) => one === base.design || one === base.size) ?? true),
    })),
);

export const mutants: Mutants = variants.filter(({ isHarmless }) => !isHarmless);
