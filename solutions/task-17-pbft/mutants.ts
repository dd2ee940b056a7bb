import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L17-PREPARED-COUNT
  {
    mistake: 'L17-PREPARED-COUNT',
    edits: [{ find: '  if (replica === ctx.primaryOf(view)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    edits: [
      {
        find: 'votersFor(slot.prepares, digest).length >= state.config.quorum - 1',
        replace: '1 + votersFor(slot.prepares, digest).length >= state.config.quorum - 1',
      },
    ],
    checkpointEdits: [{ find: '+ 1 > state.config.n / 2', replace: '+ 1 >= state.config.n / 2' }],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    edits: [
      {
        find: '  slot.prepares = withVote(slot.prepares, digest, replica);\n',
        replace: '  (slot.prepares[digest] ??= []).push(replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    edits: [
      {
        find: 'votersFor(slot.prepares, digest).length >= state.config.quorum - 1',
        replace: 'votersFor(slot.prepares, digest).length >= 2 * state.config.f - 1',
      },
    ],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: "countVotes(state, 'prepare', prePrepare) >= state.config.quorum;",
        replace: "countVotes(state, 'prepare', prePrepare) >= 2 * state.config.f;",
      },
    ],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: '  if (message.signer !== ctx.primaryOf(message.view)) countVote(state, message, ctx);',
        replace: '  countVote(state, message, ctx);',
      },
    ],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'certificates',
    second: true,
    edits: [{ find: '  if (message.replica === ctx.primaryOf(message.view)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'implicit-votes',
    second: true,
    edits: [{ find: 'own + countPeerVotes(', replace: 'own + 1 + countPeerVotes(' }],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: 'message.signer !== ctx.primaryOf(message.view)) countVote',
        replace: 'message.signer !== ctx.primaryOf(0)) countVote',
      },
    ],
  },

  // L17-UNPREPARED-COMMIT
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    edits: [
      { find: 'const { accepted, commits, isPrepared } = slotOf', replace: 'const { accepted, commits } = slotOf' },
      { find: 'if (accepted === null || !isPrepared || votersFor', replace: 'if (accepted === null || votersFor' },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    edits: [
      {
        find: '  const slot = slotOf(state, message);\n  slot.commits = withVote(slot.commits, digest, replica);\n',
        replace:
          '  const slot = slotOf(state, message);\n  slot.commits = withVote(slot.commits, digest, replica);\n  if (votersFor(slot.commits, digest).length >= state.config.quorum) slot.isPrepared = true;\n',
      },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: 'return slot.committing === true && 1 + countPeerVotes',
        replace: 'return (slot.committing === true ? 1 : 0) + countPeerVotes',
      },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: "if (!next || !votersFor(state, 'commit', next).has(ctx.id) || votersFor",
        replace: 'if (!next || votersFor',
      },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: "accepted.seq === seq && isPrepared(state, accepted) && countVotes(state, 'commit', accepted)",
        replace: "accepted.seq === seq && countVotes(state, 'commit', accepted)",
      },
    ],
  },

  // L17-COMMIT-COUNT
  {
    mistake: 'L17-COMMIT-COUNT',
    edits: [
      {
        find: 'votersFor(commits, accepted.digest).length < state.config.quorum)',
        replace: 'votersFor(commits, accepted.digest).length < state.config.quorum - 1)',
      },
    ],
    checkpointEdits: [{ find: '.length <= state.config.n / 2', replace: '.length < state.config.n / 2' }],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    edits: [
      {
        find: 'votersFor(commits, accepted.digest).length < state.config.quorum)',
        replace: 'votersFor(commits, accepted.digest).length < state.config.f + 1)',
      },
    ],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: "1 + countPeerVotes('commit', slot) >= state.config.quorum;",
        replace: "countPeerVotes('commit', slot) >= state.config.f;",
      },
    ],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: "votersFor(state, 'commit', next).size < state.config.quorum)",
        replace: "votersFor(state, 'commit', next).size < 2 * state.config.f)",
      },
    ],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    edits: [
      {
        find: '  slot.commits = withVote(slot.commits, digest, replica);\n',
        replace: '  (slot.commits[digest] ??= []).push(replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: '!ctx.peers.includes(message.signer) || !ctx.verify(message)) return;',
        replace:
          "(message.signer === ctx.id ? message.type !== 'commit' : !ctx.peers.includes(message.signer)) || !ctx.verify(message)) return;",
      },
    ],
  },

  // L17-MAJORITY
  {
    mistake: 'L17-MAJORITY',
    edits: [
      {
        find: 'votersFor(slot.prepares, digest).length >= state.config.quorum - 1',
        replace: 'votersFor(slot.prepares, digest).length + 1 > state.config.n / 2',
      },
    ],
  },
  {
    mistake: 'L17-MAJORITY',
    edits: [
      {
        find: 'votersFor(commits, accepted.digest).length < state.config.quorum)',
        replace: 'votersFor(commits, accepted.digest).length <= state.config.n / 2)',
      },
    ],
  },
  {
    mistake: 'L17-MAJORITY',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: "countVotes(state, 'prepare', prePrepare) >= state.config.quorum",
        replace: "2 * countVotes(state, 'prepare', prePrepare) > state.config.n",
      },
      {
        find: "countVotes(state, 'commit', accepted) >= state.config.quorum",
        replace: "2 * countVotes(state, 'commit', accepted) > state.config.n",
      },
    ],
  },

  // L17-DIGEST
  {
    mistake: 'L17-DIGEST',
    edits: [
      {
        find: '  slot.prepares = withVote(slot.prepares, digest, replica);\n',
        replace: "  slot.prepares = withVote(slot.prepares, '', replica);\n",
      },
      {
        find: '  slot.prepares = withVote(slot.prepares, digest, ctx.id);\n',
        replace: "  slot.prepares = withVote(slot.prepares, '', ctx.id);\n",
      },
      { find: 'votersFor(slot.prepares, digest).length >=', replace: "votersFor(slot.prepares, '').length >=" },
      { find: '  const { view, digest, replica } = message;\n', replace: '  const { view, replica } = message;\n' },
    ],
    checkpointEdits: [
      { find: 'votersFor(slot.prepares, digest).length', replace: 'new Set(Object.values(slot.prepares).flat()).size' },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    step: 4,
    edits: [
      {
        find: '  slot.commits = withVote(slot.commits, digest, replica);\n',
        replace: "  slot.commits = withVote(slot.commits, '', replica);\n",
      },
      {
        find: '    slot.commits = withVote(slot.commits, digest, ctx.id);\n',
        replace: "    slot.commits = withVote(slot.commits, '', ctx.id);\n",
      },
      { find: 'votersFor(commits, accepted.digest).length <', replace: "votersFor(commits, '').length <" },
      { find: '  const { digest, replica } = message;\n', replace: '  const { replica } = message;\n' },
    ],
    checkpointEdits: [
      { find: 'votersFor(commits, accepted.digest).length', replace: 'new Set(Object.values(commits).flat()).size' },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    design: 'primary-prepares',
    second: true,
    edits: [
      { find: 'stored.seq === seq && stored.digest === digest && (by', replace: 'stored.seq === seq && (by' },
      { find: '{ view, seq, digest }: PrePrepare, by?: NodeId', replace: '{ view, seq }: PrePrepare, by?: NodeId' },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    design: 'implicit-votes',
    second: true,
    edits: [
      { find: '  const key = `${message.type} ${message.digest}`;\n', replace: '  const key = message.type;\n' },
      {
        find: "Object.keys(votes[`${type} ${prePrepare?.digest ?? ''}`] ?? {}).length;",
        replace: 'prePrepare ? Object.keys(votes[type] ?? {}).length : 0;',
      },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: 'const key = `${vote.type} ${vote.view} ${vote.seq} ${vote.digest}`;',
        replace: 'const key = `${vote.type} ${vote.view} ${vote.seq}`;',
      },
      { find: '.get(`${type} ${view} ${seq} ${digest}`)', replace: '.get(`${type} ${view} ${seq}`)' },
      { find: '{ view, seq, digest }: PrePrepare): ReadonlySet', replace: '{ view, seq }: PrePrepare): ReadonlySet' },
    ],
  },

  // L17-SECOND-PP
  {
    mistake: 'L17-SECOND-PP',
    edits: [{ find: '  if (slot.accepted !== null) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-SECOND-PP',
    edits: [{ find: '  if (slot.accepted !== null) return;\n', replace: '  if (slot.isPrepared) return;\n' }],
  },
  {
    mistake: 'L17-SECOND-PP',
    edits: [
      { find: '  if (slot.accepted !== null) return;\n', replace: '  if (slot.accepted?.digest === digest) return;\n' },
    ],
  },
  {
    mistake: 'L17-SECOND-PP',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: '  if (prePrepares(state).some((accepted) => accepted.view === view && accepted.seq === seq)) return;\n',
        replace: '  if (prePrepares(state).some((accepted) => accepted.signature === message.signature)) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-SECOND-PP',
    design: 'implicit-votes',
    second: true,
    edits: [{ find: '|| !isValid || slot.prePrepare) return;', replace: '|| !isValid || slot.committing) return;' }],
  },
  {
    mistake: 'L17-SECOND-PP',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;\n',
        replace:
          '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq && prePrepare.digest === digest)) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-SECOND-PP',
    edits: [
      {
        find: 'export function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): void {',
        replace:
          'export async function onPrePrepare(state: PbftState, message: Signed<PrePrepare>, ctx: PbftContext): Promise<void> {',
      },
      {
        find: '  if (slot.accepted !== null) return;\n',
        replace: '  if (slot.accepted !== null) return;\n  await ctx.after(2);\n',
      },
    ],
  },
  {
    mistake: 'L17-SECOND-PP',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;\n',
        replace:
          '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;\n  await ctx.after(1);\n',
      },
    ],
  },

  // L17-EXEC-ORDER
  {
    mistake: 'L17-EXEC-ORDER',
    puzzle: {
      name: 'out-of-order',
      wrong: 'A replica executes a committed request without waiting for lower sequence numbers.',
      goal: 'Make two replicas execute requests in different orders.',
      breaks: 'EXECUTION',
      fix: 'Execute a committed request only after all lower sequence numbers.',
      level: 3,
    },
    edits: [
      {
        find: '  executeInOrder(state, ctx);\n}',
        replace: `  const executed = (state.own['done'] ??= []) as number[];
  if (slot.isPrepared && votersFor(slot.commits, digest).length >= state.config.quorum && !executed.includes(seq)) {
    executed.push(seq);
    state.lastExecuted = Math.max(state.lastExecuted, seq);
    execute(state, slot.accepted.request, seq, ctx);
  }
}`,
      },
    ],
  },
  {
    mistake: 'L17-EXEC-ORDER',
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n',
        replace: '  if (last && timestamp < 0) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-EXEC-ORDER',
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n',
        replace: '  if (last && timestamp === last.timestamp) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-EXEC-ORDER',
    design: 'implicit-votes',
    second: true,
    edits: [{ find: '?.timestamp ?? 0) >= timestamp) return;', replace: '?.timestamp ?? 0) < 0) return;' }],
  },
  {
    mistake: 'L17-EXEC-ORDER',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: 'view === state.view && seq === state.lastExecuted + 1);',
        replace:
          "view === state.view && seq > state.lastExecuted && votersFor(state, 'commit', { view, seq, digest } as PrePrepare).size >= state.config.quorum);",
      },
      {
        find: 'acceptedOf(state).find(({ view, seq }) => view',
        replace: 'acceptedOf(state).find(({ view, seq, digest }) => view',
      },
    ],
  },
  {
    mistake: 'L17-EXEC-ORDER',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: 'accepted.view === state.view && accepted.seq === seq && isPrepared',
        replace: 'accepted.view === state.view && accepted.seq >= seq && isPrepared',
      },
    ],
  },

  // L17-ONE-REPLY
  {
    mistake: 'L17-ONE-REPLY',
    edits: [
      {
        find: 'votersFor(replies, digest).length >= state.config.f + 1',
        replace: 'votersFor(replies, digest).length > 0',
      },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    edits: [{ find: 'const digest = ctx.digest(result);', replace: "const digest = '';" }],
  },
  {
    mistake: 'L17-ONE-REPLY',
    edits: [
      {
        find: 'const replies = withVote(state.replies as Votes, digest, replica);',
        replace: 'const replies = state.replies as Votes;\n  (replies[digest] ??= []).push(replica);',
      },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    puzzle: {
      name: 'old-replies',
      wrong: 'A client also counts replies to its earlier requests.',
      goal: "Make a client accept an earlier request's result for its current request.",
      breaks: 'BFT-RESULT',
      fix: "Count only the replies that carry the current request's timestamp.",
      level: 3,
    },
    edits: [
      {
        find: 'return undefined;\n  if (client !== ctx.id || timestamp !== state.request?.timestamp)',
        replace: 'return undefined;\n  if (client !== ctx.id || timestamp > state.timestamp)',
      },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    design: 'implicit-votes',
    second: true,
    edits: [
      { find: 'return matching.length > state.config.f ?', replace: 'return matching.length >= state.config.f ?' },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: '  return (repliers.get(key)?.size ?? 0) < state.config.f + 1 ? undefined : { result };',
        replace:
          '  const replyCount = [...repliers.values()].reduce((sum, replicas) => sum + replicas.size, 0);\n  return replyCount < state.config.f + 1 ? undefined : { result };',
      },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: '  if (message.client !== ctx.id || message.timestamp !== state.request?.timestamp) return undefined;\n',
        replace: '  if (message.client !== ctx.id) return undefined;\n',
      },
    ],
  },

  // L17-CLAIMED-SENDER
  {
    mistake: 'L17-CLAIMED-SENDER',
    edits: [{ find: ' && isSignedBy(message.replica, message, ctx);', replace: ' && ctx.verify(message);' }],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    edits: [
      { find: ' && isSignedBy(message.replica, message, ctx);', replace: ' && message.type !== undefined;' },
      {
        find: 'isSignedByReplica(message: Signed<{ readonly replica: NodeId }>',
        replace: 'isSignedByReplica(message: Signed<{ readonly type: string; readonly replica: NodeId }>',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    edits: [
      { find: ' && isSignedBy(message.replica, message, ctx);', replace: ' && message.signer === message.replica;' },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: '(slot.votes[key] ??= {})[message.signer] = true;',
        replace: '(slot.votes[key] ??= {})[message.replica] = true;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    design: 'certificates',
    second: true,
    edits: [
      {
        find: 'if (!hasValidViewAndSeq(state, message) || !(await isSignedBy(message, message.replica, ctx))) return;',
        replace:
          'if (!hasValidViewAndSeq(state, message) || !(await isSignedBy(message, message.signer, ctx))) return;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: '  if (message.replica !== message.signer || !ctx.verify(message) || !replicas',
        replace: '  if (!ctx.verify(message) || !replicas',
      },
      {
        find: 'return new Set(matching.map(({ signer }) => signer)).size;',
        replace: 'return new Set(matching.map(({ replica }) => replica)).size;',
      },
    ],
  },

  // L17-EARLY
  {
    mistake: 'L17-EARLY',
    step: 4,
    edits: [
      {
        find: '  const slot = slotOf(state, message);\n  slot.commits = withVote(slot.commits, digest, replica);\n',
        replace:
          '  const slot = slotOf(state, message);\n  if (!slot.isPrepared) return;\n  slot.commits = withVote(slot.commits, digest, replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    edits: [
      {
        find: '  const slot = slotOf(state, message);\n  slot.prepares = withVote(slot.prepares, digest, replica);\n',
        replace:
          '  const slot = slotOf(state, message);\n  if (slot.accepted === null) return;\n  slot.prepares = withVote(slot.prepares, digest, replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: '  if (!slot || !ctx.peers.includes(message.signer)',
        replace: '  if (!slot?.prePrepare || !ctx.peers.includes(message.signer)',
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    step: 4,
    design: 'certificates',
    second: true,
    edits: [
      {
        find: 'export async function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Promise<void> {\n',
        replace:
          "export async function onCommit(state: PbftState, message: Signed<PbftCommit>, ctx: PbftContext): Promise<void> {\n  if (!votersFor(state, 'commit', message as unknown as PrePrepare).has(ctx.id)) return;\n",
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: '  storeVote(state, message);\n  advance',
        replace:
          '  if (!prePrepares(state).some(({ view, seq }) => view === message.view && seq === message.seq)) return;\n  storeVote(state, message);\n  advance',
      },
    ],
  },

  // L17-CLIENT-VOTES
  {
    mistake: 'L17-CLIENT-VOTES',
    edits: [
      { find: 'return isReplica && isSignedBy(', replace: 'return isSignedBy(' },
      { find: 'const isReplica = message.replica === ctx.id || ctx.peers.includes(message.replica);', replace: '' },
    ],
  },
  {
    mistake: 'L17-CLIENT-VOTES',
    design: 'certificates',
    second: true,
    edits: [{ find: '  if (!ctx.peers.includes(message.replica)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-CLIENT-VOTES',
    step: 5,
    design: 'primary-prepares',
    second: true,
    edits: [{ find: ' || !ctx.peers.includes(message.signer)) return undefined;', replace: ') return undefined;' }],
  },

  // L17-WAITING
  {
    mistake: 'L17-WAITING',
    edits: [
      {
        find: '    execute(state, accepted.request, seq, ctx);\n',
        replace: '    return execute(state, accepted.request, seq, ctx);\n',
      },
    ],
  },
  {
    mistake: 'L17-WAITING',
    design: 'certificates',
    second: true,
    edits: [{ find: 'while (executeNext(state, ctx));', replace: 'executeNext(state, ctx);' }],
  },
  {
    mistake: 'L17-WAITING',
    design: 'implicit-votes',
    second: true,
    edits: [
      {
        find: '    if (!next?.prePrepare || !isCommitted(state, next)) return;\n',
        replace:
          '    if (!next?.prePrepare || next.prePrepare.seq !== prePrepare?.seq || !isCommitted(state, next)) return;\n',
      },
    ],
  },

  // L17-GAP
  {
    mistake: 'L17-GAP',
    edits: [
      {
        find: '  const digest = ctx.digest(message);\n  if (state.seq >= high ||',
        replace: '  const digest = ctx.digest(message);\n  state.seq++;\n  if (state.seq > high ||',
      },
      { find: '  state.seq++;\n  const prePrepare', replace: '  const prePrepare' },
    ],
  },
  {
    mistake: 'L17-GAP',
    design: 'primary-prepares',
    second: true,
    edits: [
      {
        find: '  if (!ctx.verify(message) || message.signer !== message.client) return;\n',
        replace: '  state.seq += 1;\n  if (!ctx.verify(message) || message.signer !== message.client) return;\n',
      },
      {
        find: 'state.seq + 1 > state.high) return;\n  state.seq += 1;\n',
        replace: 'state.seq > state.high) return;\n',
      },
    ],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      { find: 'Object.values(state.log as Record<string, Slot>)', replace: 'Object.values(slots)' },
      { find: 'function slotOf(', replace: 'const slots: Record<string, Slot> = {};\n\nfunction slotOf(' },
      {
        find: '  const log = state.log as Record<string, Slot>;\n  return (log[',
        replace: '  const log = view === state.view ? slots : (state.log as Record<string, Slot>);\n  return (log[',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 2,
    design: 'implicit-votes',
    second: true,
    edits: [
      { find: 'function slotOf(', replace: 'const known = new Map<string, Slot>();\n\nfunction slotOf(' },
      {
        find: '  return ((state.log as Record<string, Slot>)[`v${view} n${seq}`] ??= { votes: {} });',
        replace:
          '  const key = `v${view} n${seq}`;\n  const slot = known.get(key) ?? { votes: {} };\n  known.set(key, slot);\n  return slot;',
      },
    ],
  },
  {
    mistake: 'L17-WAITING',
    edits: [
      {
        find: '    state.lastExecuted = seq;\n',
        replace:
          '    state.lastExecuted = seq;\n    if (accepted.request.timestamp <= (lastReply(state, accepted.request.client)?.timestamp ?? 0)) return;\n',
      },
    ],
  },
  {
    about: 'awaits between checking the high watermark and assigning the next number',
    step: 1,
    design: 'certificates',
    edits: [{ find: '  state.seq++;', replace: '  await ctx.persist();\n  state.seq++;' }],
  },
  {
    about: "a client awaits between checking a reply's timestamp and counting the reply",
    step: 5,
    design: 'implicit-votes',
    edits: [
      { find: 'export function onReply(', replace: 'export async function onReply(' },
      {
        find: '): { readonly result: Plain } | undefined {',
        replace: '): Promise<{ readonly result: Plain } | undefined> {',
      },
      { find: '  state.replies[signer] ??=', replace: '  await ctx.persist();\n  state.replies[signer] ??=' },
    ],
  },
  {
    about: 'a stale request overwrites the last timestamp of its client',
    step: 4,
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n  const result',
        replace:
          '  if (last && timestamp <= last.timestamp) {\n    state.sessions[client] = { ...last, timestamp };\n    return;\n  }\n  const result',
      },
    ],
  },
  {
    about: 'checks that the current slot is prepared, but not the slots that it executes after it',
    step: 4,
    edits: [
      { find: '  executeInOrder(state, ctx);', replace: '  if (slot.isPrepared) executeInOrder(state, ctx);' },
      { find: 'const { accepted, commits, isPrepared } =', replace: 'const { accepted, commits } =' },
      { find: 'accepted === null || !isPrepared || ', replace: 'accepted === null || ' },
    ],
  },
  {
    about: 'records a pre-prepare as accepted before it checks the request',
    step: 2,
    edits: [
      {
        find: '  if (!isSignedBy(request.client, request, ctx)) return;\n  if (digest !== ctx.digest(request)) return;\n',
        replace: '',
      },
      {
        find: '  slot.accepted = message;\n',
        replace:
          '  slot.accepted = message;\n  if (!isSignedBy(request.client, request, ctx) || digest !== ctx.digest(request)) return;\n',
      },
    ],
  },
  {
    about: 'checks whether any slot is prepared, instead of the slot to execute',
    step: 4,
    edits: [
      {
        find: 'accepted === null || !isPrepared ||',
        replace:
          'accepted === null || !Object.values(state.log as Record<string, Slot>).some((slot) => slot.isPrepared) ||',
      },
    ],
  },
  {
    about: 'makes one pass over the sequence numbers, sorted as strings',
    step: 4,
    edits: [
      {
        find: '  for (;;) {\n    const seq = state.lastExecuted + 1;\n',
        replace:
          '  for (const seq of Object.values(state.log as Record<string, Slot>).map(({ accepted }) => accepted?.seq).sort()) {\n    if (seq !== state.lastExecuted + 1) continue;\n',
      },
    ],
  },
  {
    about: 'records a request as seen before it checks the signature',
    step: 1,
    edits: [
      {
        find: '  if (!isSignedBy(message.client, message, ctx)) return;\n  const last',
        replace:
          '  const seen = `seen ${message.client} ${message.timestamp}`;\n  const isSeen = seen in state.sessions;\n  state.sessions[seen] = true;\n  if (isSeen || !isSignedBy(message.client, message, ctx)) return;\n  const last',
      },
    ],
  },
  {
    about: 'ignores commits at the high watermark',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;',
        replace: 'const { digest, replica } = message;\n  if (message.seq === state.high) return;',
      },
    ],
  },
  {
    about: "doesn't verify a commit whose signature it has seen on a prepare",
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx))',
        replace:
          'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !(message.signature in state.sessions || isSignedByReplica(message, ctx)))',
      },
      {
        find: 'withVote(slot.prepares, digest, replica);',
        replace: 'withVote(slot.prepares, digest, replica);\n  state.sessions[message.signature] = true;',
      },
    ],
  },
  {
    about: 'replies always name view 0',
    step: 4,
    edits: [{ find: "'reply' as const, view: state.view", replace: "'reply' as const, view: 0" }],
  },
  {
    about: 'replaces a falsy result with null',
    step: 4,
    edits: [{ find: 'ctx.execute(seq, request);', replace: 'ctx.execute(seq, request) || null;' }],
  },
  {
    about: 'treats a vote from S1 as a duplicate if S10 has voted',
    step: 5,
    edits: [{ find: 'voters.includes(replica)', replace: 'voters.join().includes(replica)' }],
  },
  {
    mistake: 'L17-REQUEST-SIGNER',
    edits: [{ find: 'isSignedBy(message.client, message, ctx)', replace: 'ctx.verify(message)' }],
  },
  {
    about: 'accepts a pre-prepare whose request the primary has signed',
    edits: [{ find: 'isSignedBy(request.client, request, ctx)', replace: 'ctx.verify(request)' }],
  },
  {
    about: "does not check a pre-prepare's digest",
    edits: [{ find: 'if (digest !== ctx.digest(request)) return;', replace: '' }],
  },
  {
    about: 'accepts messages of a later view',
    edits: [{ find: 'view === state.view', replace: 'view >= state.view' }],
  },
  {
    about: 'accepts the low watermark as a sequence number',
    edits: [{ find: 'seq > state.low', replace: 'seq >= state.low' }],
  },
  {
    about: "counts both the primary's pre-prepare and its prepare",
    edits: [{ find: 'if (replica === ctx.primaryOf(view)) return;', replace: '' }],
  },
  {
    about: 'a client counts replies to another client',
    edits: [{ find: 'client !== ctx.id || timestamp', replace: 'timestamp' }],
  },
  {
    about: 'a client waits for a quorum of replies',
    edits: [{ find: '>= state.config.f + 1', replace: '>= state.config.quorum' }],
  },
  {
    about: 'stops executing after it skips a duplicate',
    edits: [
      {
        find: 'state.lastExecuted = seq;',
        replace:
          'state.lastExecuted = seq; if (accepted.request.timestamp <= (lastReply(state, accepted.request.client)?.timestamp ?? -1)) return;',
      },
    ],
  },
  {
    about: 'ignores a new request as a retry if another client has used its timestamp',
    edits: [
      {
        find: 'hasSequenceNumber(state, digest))',
        replace:
          'Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.request.timestamp === message.timestamp))',
      },
    ],
  },
  {
    about: "answers a client's next request with its stored reply",
    edits: [
      {
        find: 'const { view, high } = state;',
        replace: 'if (last) return ctx.send(message.client, last); const { view, high } = state;',
      },
    ],
  },
  {
    mistake: 'L17-REQUEST-SIGNER',
    second: true,
    edits: [
      {
        find: 'isSignedBy(message.client, message, ctx)',
        replace: '(ctx.verify(message) && !ctx.peers.includes(message.signer))',
      },
    ],
  },
  {
    about: 'awaits between reading and writing its replies, so overlapping calls lose one',
    step: 5,
    edits: [
      { find: 'export function onReply(', replace: 'export async function onReply(' },
      {
        find: '): { readonly result: Plain } | undefined {',
        replace: '): Promise<{ readonly result: Plain } | undefined> {',
      },
      { find: 'state.replies = replies;', replace: 'await ctx.after(0);\n  state.replies = replies;' },
    ],
  },
  {
    about: 'executes at most 32 requests after each message',
    step: 5,
    edits: [{ find: 'for (;;) {', replace: 'for (let count = 0; count < 32; count++) {' }],
  },
  {
    about: 'drops a request while four others are in progress',
    step: 5,
    edits: [{ find: 'state.seq >= high ||', replace: 'state.seq >= high || state.seq - state.lastExecuted >= 4 ||' }],
  },
  {
    about: 'executes no waiting request when a prepare commits the one before it',
    step: 4,
    edits: [
      {
        find: 'function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {',
        replace: 'function advance(state: PbftState, slot: Slot, ctx: PbftContext, lastSeq = Infinity): void {',
      },
      { find: '  executeInOrder(state, ctx);\n}', replace: '  executeInOrder(state, ctx, lastSeq);\n}' },
      {
        find: 'function executeInOrder(state: PbftState, ctx: PbftContext): void {\n  for (;;) {',
        replace:
          'function executeInOrder(state: PbftState, ctx: PbftContext, lastSeq: number): void {\n  while (state.lastExecuted < lastSeq) {',
      },
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);\n  advance(state, slot, ctx);',
        replace: 'slot.prepares = withVote(slot.prepares, digest, replica);\n  advance(state, slot, ctx, message.seq);',
      },
    ],
  },
  {
    about: 'executes no waiting request when a pre-prepare commits the one before it',
    step: 4,
    edits: [
      {
        find: 'function advance(state: PbftState, slot: Slot, ctx: PbftContext): void {',
        replace: 'function advance(state: PbftState, slot: Slot, ctx: PbftContext, lastSeq = Infinity): void {',
      },
      { find: '  executeInOrder(state, ctx);\n}', replace: '  executeInOrder(state, ctx, lastSeq);\n}' },
      {
        find: 'function executeInOrder(state: PbftState, ctx: PbftContext): void {\n  for (;;) {',
        replace:
          'function executeInOrder(state: PbftState, ctx: PbftContext, lastSeq: number): void {\n  while (state.lastExecuted < lastSeq) {',
      },
      {
        find: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx);',
        replace: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx, seq);',
      },
    ],
  },
  {
    about: "sends no commit if the others' commits are already a quorum",
    step: 4,
    edits: [
      {
        find: 'slot.commits = withVote(slot.commits, digest, ctx.id);',
        replace:
          'if (votersFor(slot.commits, digest).length >= state.config.quorum) return executeInOrder(state, ctx);\n    slot.commits = withVote(slot.commits, digest, ctx.id);',
      },
    ],
  },
  {
    about: 'as the primary, does not execute when a prepare completes both quorums',
    step: 4,
    edits: [
      {
        find: 'for (const peer of ctx.peers) ctx.send(peer, commit);',
        replace:
          'for (const peer of ctx.peers) ctx.send(peer, commit);\n    if (ctx.id === ctx.primaryOf(view)) return;',
      },
    ],
  },
  {
    about:
      "keeps each replica's last result in state.own, so replies to the client's previous request count for the next one",
    step: 5,
    edits: [
      {
        find: `const replies = withVote(state.replies as Votes, digest, replica);
  state.replies = replies;`,
        replace: `const latest = (state.own['latest'] ??= {}) as Record<string, string>;
  latest[replica] = digest;`,
      },
      {
        find: 'votersFor(replies, digest).length',
        replace: 'Object.values(latest).filter((one) => one === digest).length',
      },
    ],
  },
];
