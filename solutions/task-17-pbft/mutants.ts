import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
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
  {
    mistake: 'L17-GAP',
    edits: [
      {
        find: 'if (!isSignedBy(message.client, message, ctx)) return;',
        replace: 'if (!isSignedBy(message.client, message, ctx)) return void state.seq++;',
      },
    ],
  },

  {
    mistake: 'L17-AWAIT-HIGH',
    design: 'certificates',
    edits: [{ find: '  state.seq++;', replace: '  await ctx.persist();\n  state.seq++;' }],
  },
  {
    mistake: 'L17-AWAIT-HIGH',
    edits: [
      {
        find: 'export function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): void {',
        replace:
          'export async function onRequest(state: PbftState, message: Signed<PbftRequest>, ctx: PbftContext): Promise<void> {',
      },
      { find: 'state.seq++;', replace: 'await ctx.after(1);\n  state.seq++;' },
    ],
  },

  {
    mistake: 'L17-FORGED-REQUEST-BLOCKS',
    edits: [
      {
        find: 'if (!isSignedBy(message.client, message, ctx)) return;',
        replace:
          'const seen = `seen ${message.client} ${message.timestamp}`;\n  const isSeen = seen in state.sessions;\n  state.sessions[seen] = true;\n  if (isSeen || !isSignedBy(message.client, message, ctx)) return;',
      },
    ],
  },

  {
    mistake: 'L17-FIXED-VIEW',
    step: 4,
    edits: [{ find: "'reply' as const, view: state.view", replace: "'reply' as const, view: 0" }],
  },
  {
    mistake: 'L17-FIXED-VIEW',
    edits: [{ find: 'const primary = ctx.primaryOf(view);', replace: 'const primary = ctx.primaryOf(0);' }],
  },
  {
    mistake: 'L17-FIXED-VIEW',
    edits: [
      {
        find: "{ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message }",
        replace: "{ type: 'pre-prepare' as const, view: 0, seq: state.seq, digest, request: message }",
      },
    ],
  },
  {
    mistake: 'L17-FIXED-VIEW',
    step: 2,
    edits: [{ find: 'isSignedBy(ctx.primaryOf(view),', replace: 'isSignedBy(ctx.primaryOf(0),' }],
  },
  {
    mistake: 'L17-FIXED-VIEW',
    step: 2,
    edits: [{ find: "'prepare' as const, view,", replace: "'prepare' as const, view: 0," }],
  },

  {
    mistake: 'L17-REQUEST-SIGNER',
    edits: [{ find: 'isSignedBy(message.client, message, ctx)', replace: 'ctx.verify(message)' }],
  },
  {
    mistake: 'L17-REQUEST-SIGNER',
    edits: [
      {
        find: 'isSignedBy(message.client, message, ctx)',
        replace: '(ctx.verify(message) && !ctx.peers.includes(message.signer))',
      },
    ],
  },
  {
    mistake: 'L17-REQUEST-SIGNER',
    edits: [{ find: 'if (!isSignedBy(message.client, message, ctx)) return;', replace: '' }],
  },
  {
    mistake: 'L17-REQUEST-SIGNER',
    edits: [{ find: 'isSignedBy(message.client, message, ctx)', replace: '(message.signer === message.client)' }],
  },

  {
    mistake: 'L17-BACKUP-ASSIGNS',
    edits: [{ find: 'if (primary !== ctx.id) return ctx.send(primary, message);', replace: '' }],
  },

  {
    mistake: 'L17-ABOVE-HIGH',
    edits: [{ find: 'state.seq >= high ||', replace: '' }],
  },
  {
    mistake: 'L17-ABOVE-HIGH',
    edits: [{ find: 'state.seq >= high ||', replace: 'state.seq > high ||' }],
  },

  {
    mistake: 'L17-HIGH-UNUSED',
    edits: [{ find: 'state.seq >= high ||', replace: 'state.seq + 1 >= high ||' }],
  },

  {
    mistake: 'L17-SEQ-NOT-STORED',
    edits: [
      { find: 'state.seq++;', replace: '' },
      {
        find: "{ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message }",
        replace: "{ type: 'pre-prepare' as const, view, seq: state.seq + 1, digest, request: message }",
      },
    ],
  },

  {
    mistake: 'L17-SEQ-BEFORE',
    edits: [
      {
        find: "{ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message }",
        replace: "{ type: 'pre-prepare' as const, view, seq: state.seq - 1, digest, request: message }",
      },
    ],
  },

  {
    mistake: 'L17-PARTIAL-DIGEST',
    edits: [
      {
        find: "{ type: 'pre-prepare' as const, view, seq: state.seq, digest, request: message }",
        replace:
          "{ type: 'pre-prepare' as const, view, seq: state.seq, digest: ctx.digest(message.op), request: message }",
      },
    ],
  },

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
    edits: [{ find: '|| !isValid || slot.prePrepare) return;', replace: '|| !isValid || slot.committing) return;' }],
  },
  {
    mistake: 'L17-SECOND-PP',
    design: 'certificates',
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
    edits: [
      {
        find: '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;\n',
        replace:
          '  if (accepted.some((prePrepare) => prePrepare.view === view && prePrepare.seq === seq)) return;\n  await ctx.after(1);\n',
      },
    ],
  },

  {
    mistake: 'L17-INVALID-BLOCKS',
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
    mistake: 'L17-INVALID-BLOCKS',
    edits: [
      { find: 'if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;', replace: '' },
      { find: 'if (!isSignedBy(request.client, request, ctx)) return;', replace: '' },
      { find: 'if (digest !== ctx.digest(request)) return;', replace: '' },
      {
        find: 'slot.accepted = message;',
        replace:
          'slot.accepted = message;\n  if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;\n  if (!isSignedBy(request.client, request, ctx)) return;\n  if (digest !== ctx.digest(request)) return;',
      },
    ],
  },
  {
    mistake: 'L17-INVALID-BLOCKS',
    edits: [
      { find: 'if (digest !== ctx.digest(request)) return;', replace: '' },
      {
        find: 'slot.accepted = message;',
        replace: 'slot.accepted = message;\n  if (digest !== ctx.digest(request)) return;',
      },
    ],
  },
  {
    mistake: 'L17-INVALID-BLOCKS',
    edits: [
      { find: 'if (!isSignedBy(request.client, request, ctx)) return;', replace: '' },
      {
        find: 'slot.accepted = message;',
        replace: 'slot.accepted = message;\n  if (!isSignedBy(request.client, request, ctx)) return;',
      },
    ],
  },

  {
    mistake: 'L17-HIGH-REJECTED',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;',
        replace: 'const { digest, replica } = message;\n  if (message.seq === state.high) return;',
      },
    ],
  },
  {
    mistake: 'L17-HIGH-REJECTED',
    edits: [{ find: 'seq <= state.high', replace: 'seq < state.high' }],
  },

  {
    mistake: 'L17-INNER-REQUEST',
    edits: [{ find: 'isSignedBy(request.client, request, ctx)', replace: 'ctx.verify(request)' }],
  },
  {
    mistake: 'L17-INNER-REQUEST',
    edits: [{ find: 'if (!isSignedBy(request.client, request, ctx)) return;', replace: '' }],
  },
  {
    mistake: 'L17-INNER-REQUEST',
    edits: [{ find: 'isSignedBy(request.client, request, ctx)', replace: '(request.signer === request.client)' }],
  },

  {
    mistake: 'L17-DIGEST-UNCHECKED',
    edits: [{ find: 'if (digest !== ctx.digest(request)) return;', replace: '' }],
  },

  {
    mistake: 'L17-OTHER-VIEW',
    edits: [{ find: 'view === state.view', replace: 'view >= state.view' }],
  },
  {
    mistake: 'L17-OTHER-VIEW',
    edits: [{ find: 'view === state.view && ', replace: '' }],
  },
  {
    mistake: 'L17-OTHER-VIEW',
    edits: [
      { find: 'view === state.view && ', replace: '' },
      { find: 'isSignedBy(ctx.primaryOf(view),', replace: 'isSignedBy(ctx.primaryOf(state.view),' },
    ],
  },

  {
    mistake: 'L17-OUTSIDE-WATERMARKS',
    edits: [{ find: 'seq > state.low', replace: 'seq >= state.low' }],
  },
  {
    mistake: 'L17-OUTSIDE-WATERMARKS',
    edits: [{ find: ' && seq > state.low && seq <= state.high', replace: '' }],
  },
  {
    mistake: 'L17-OUTSIDE-WATERMARKS',
    edits: [{ find: ' && seq <= state.high', replace: '' }],
  },
  {
    mistake: 'L17-OUTSIDE-WATERMARKS',
    edits: [{ find: ' && seq > state.low', replace: '' }],
  },

  {
    mistake: 'L17-PREPARE-NAME',
    edits: [
      {
        find: "'prepare' as const, view, seq, digest, replica: ctx.id",
        replace: "'prepare' as const, view, seq, digest, replica: message.signer",
      },
    ],
  },

  {
    mistake: 'L17-WATERMARKS-SWAPPED',
    edits: [{ find: 'seq > state.low && seq <= state.high', replace: 'seq >= state.low && seq < state.high' }],
  },

  {
    mistake: 'L17-IN-ORDER-ONLY',
    edits: [
      {
        find: 'if (!hasValidViewAndSeq(state, message)) return;',
        replace: 'if (!hasValidViewAndSeq(state, message) || seq !== state.seq + 1) return;',
      },
      {
        find: 'if (slot.accepted !== null) return;',
        replace: 'if (slot.accepted !== null) return;\n  state.seq = seq;',
      },
    ],
  },

  {
    mistake: 'L17-PRE-PREPARE-SIGNER',
    edits: [{ find: 'if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;', replace: '' }],
  },
  {
    mistake: 'L17-PRE-PREPARE-SIGNER',
    edits: [
      {
        find: 'if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;',
        replace: 'if (!ctx.verify(message)) return;',
      },
    ],
  },
  {
    mistake: 'L17-PRE-PREPARE-SIGNER',
    edits: [
      {
        find: 'if (!isSignedBy(ctx.primaryOf(view), message, ctx)) return;',
        replace: 'if (message.signer !== ctx.primaryOf(view)) return;',
      },
    ],
  },

  {
    mistake: 'L17-ONE-PER-VIEW',
    edits: [{ find: 'log[`${view}/${seq}`]', replace: 'log[`${view}`]' }],
  },

  {
    mistake: 'L17-PRIMARY-TWICE',
    edits: [{ find: '  if (replica === ctx.primaryOf(view)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-PRIMARY-TWICE',
    design: 'implicit-votes',
    edits: [
      {
        find: '  if (message.signer !== ctx.primaryOf(message.view)) countVote(state, message, ctx);',
        replace: '  countVote(state, message, ctx);',
      },
    ],
  },
  {
    mistake: 'L17-PRIMARY-TWICE',
    design: 'certificates',
    edits: [{ find: '  if (message.replica === ctx.primaryOf(message.view)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-PRIMARY-TWICE',
    design: 'implicit-votes',
    edits: [
      {
        find: 'message.signer !== ctx.primaryOf(message.view)) countVote',
        replace: 'message.signer !== ctx.primaryOf(0)) countVote',
      },
    ],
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
        find: 'votersFor(slot.prepares, digest).length >= state.config.quorum - 1',
        replace: 'votersFor(slot.prepares, digest).length >= 2 * state.config.f - 1',
      },
    ],
  },
  {
    mistake: 'L17-PREPARED-COUNT',
    design: 'primary-prepares',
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
    edits: [{ find: 'own + countPeerVotes(', replace: 'own + 1 + countPeerVotes(' }],
  },

  {
    mistake: 'L17-REPEATED-VOTE',
    edits: [
      {
        find: '  slot.prepares = withVote(slot.prepares, digest, replica);\n',
        replace: '  (slot.prepares[digest] ??= []).push(replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-REPEATED-VOTE',
    step: 4,
    edits: [
      {
        find: '  slot.commits = withVote(slot.commits, digest, replica);\n',
        replace: '  (slot.commits[digest] ??= []).push(replica);\n',
      },
    ],
  },
  {
    mistake: 'L17-REPEATED-VOTE',
    step: 5,
    edits: [
      {
        find: 'const replies = withVote(state.replies as Votes, digest, replica);',
        replace: 'const replies = state.replies as Votes;\n  (replies[digest] ??= []).push(replica);',
      },
    ],
  },
  {
    mistake: 'L17-REPEATED-VOTE',
    edits: [
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);',
        replace: 'if (replica !== ctx.id) (slot.prepares[digest] ??= []).push(replica);',
      },
    ],
  },
  {
    mistake: 'L17-REPEATED-VOTE',
    step: 4,
    edits: [
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);',
        replace: 'if (replica !== ctx.id) (slot.commits[digest] ??= []).push(replica);',
      },
    ],
  },
  {
    mistake: 'L17-REPEATED-VOTE',
    step: 5,
    edits: [
      {
        find: 'withVote(state.replies as Votes, digest, replica)',
        replace: 'withVote(state.replies as Votes, digest, message.signature)',
      },
    ],
  },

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
    edits: [
      { find: 'stored.seq === seq && stored.digest === digest && (by', replace: 'stored.seq === seq && (by' },
      { find: '{ view, seq, digest }: PrePrepare, by?: NodeId', replace: '{ view, seq }: PrePrepare, by?: NodeId' },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    design: 'implicit-votes',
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
    edits: [
      {
        find: 'const key = `${vote.type} ${vote.view} ${vote.seq} ${vote.digest}`;',
        replace: 'const key = `${vote.type} ${vote.view} ${vote.seq}`;',
      },
      { find: '.get(`${type} ${view} ${seq} ${digest}`)', replace: '.get(`${type} ${view} ${seq}`)' },
      { find: '{ view, seq, digest }: PrePrepare): ReadonlySet', replace: '{ view, seq }: PrePrepare): ReadonlySet' },
    ],
  },
  {
    mistake: 'L17-DIGEST',
    edits: [
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);',
        replace:
          'if (slot.accepted && slot.accepted.digest !== digest) return;\n  slot.prepares = withVote(slot.prepares, digest, replica);',
      },
      {
        find: 'votersFor(slot.prepares, digest).length',
        replace: 'new Set(Object.values(slot.prepares).flat()).size',
      },
    ],
  },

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
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !ctx.peers.includes(replica) || !ctx.verify(message)) return;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 5,
    edits: [
      {
        find: 'if (!isSignedByReplica(message, ctx)) return undefined;',
        replace: 'if (!ctx.peers.includes(replica) || !ctx.verify(message)) return undefined;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !ctx.peers.includes(replica) || message.signer !== replica) return;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 5,
    edits: [
      {
        find: 'if (!isSignedByReplica(message, ctx)) return undefined;',
        replace: 'if (!ctx.peers.includes(replica) || message.signer !== replica) return undefined;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !ctx.peers.includes(replica)) return;',
      },
    ],
  },
  {
    mistake: 'L17-CLAIMED-SENDER',
    step: 5,
    edits: [
      {
        find: 'if (!isSignedByReplica(message, ctx)) return undefined;',
        replace: 'if (!ctx.peers.includes(replica)) return undefined;',
      },
    ],
  },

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
    edits: [
      {
        find: '  storeVote(state, message);\n  advance',
        replace:
          '  if (!prePrepares(state).some(({ view, seq }) => view === message.view && seq === message.seq)) return;\n  storeVote(state, message);\n  advance',
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    edits: [{ find: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx);', replace: 'ctx.send(peer, prepare);' }],
  },
  {
    mistake: 'L17-EARLY',
    edits: [
      {
        find: 'slot.accepted = message;',
        replace: 'Object.assign(slot, { accepted: message, prepares: {}, commits: {} });',
      },
    ],
  },
  {
    mistake: 'L17-EARLY',
    step: 4,
    edits: [{ find: 'slot.accepted = message;', replace: 'Object.assign(slot, { accepted: message, commits: {} });' }],
  },
  {
    mistake: 'L17-EARLY',
    step: 4,
    edits: [
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);',
        replace: 'if (slot.accepted === null) return;\n  slot.commits = withVote(slot.commits, digest, replica);',
      },
    ],
  },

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
    edits: [{ find: '  if (!ctx.peers.includes(message.replica)) return;\n', replace: '' }],
  },
  {
    mistake: 'L17-CLIENT-VOTES',
    step: 5,
    design: 'primary-prepares',
    edits: [{ find: ' || !ctx.peers.includes(message.signer)) return undefined;', replace: ') return undefined;' }],
  },
  {
    mistake: 'L17-CLIENT-VOTES',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedBy(replica, message, ctx)) return;',
      },
    ],
  },
  {
    mistake: 'L17-CLIENT-VOTES',
    step: 5,
    edits: [
      {
        find: 'if (!isSignedByReplica(message, ctx)) return undefined;',
        replace: 'if (!isSignedBy(replica, message, ctx)) return undefined;',
      },
    ],
  },

  {
    mistake: 'L17-OWN-PREPARE',
    edits: [{ find: 'slot.prepares = withVote(slot.prepares, digest, ctx.id);', replace: '' }],
  },

  {
    mistake: 'L17-OWN-PRE-PREPARE',
    edits: [{ find: 'slotOf(state, prePrepare).accepted = prePrepare;', replace: '' }],
  },

  {
    mistake: 'L17-PREPARE-TOO-MANY',
    edits: [
      { find: 'votersFor(slot.prepares, digest).length', replace: 'votersFor(slot.prepares, digest).length - 1' },
    ],
  },

  {
    mistake: 'L17-NO-PRE-PREPARE',
    edits: [
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);',
        replace:
          "slot.prepares = withVote(slot.prepares, digest, replica);\n  if (slot.accepted === null && votersFor(slot.prepares, message.digest).length >= 2 * state.config.f) {\n    const commit = ctx.sign({ type: 'commit' as const, view, seq: message.seq, digest, replica: ctx.id });\n    for (const peer of ctx.peers) ctx.send(peer, commit);\n  }",
      },
    ],
  },

  {
    mistake: 'L17-VOTE-VIEW',
    edits: [
      {
        find: 'const { view, digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace: 'const { view, digest, replica } = message;\n  if (!isSignedByReplica(message, ctx)) return;',
      },
      { find: 'log[`${view}/${seq}`]', replace: 'log[seq]' },
    ],
  },
  {
    mistake: 'L17-VOTE-VIEW',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace: 'const { digest, replica } = message;\n  if (!isSignedByReplica(message, ctx)) return;',
      },
      { find: 'log[`${view}/${seq}`]', replace: 'log[seq]' },
    ],
  },

  {
    mistake: 'L17-FORGED-VOTE-BLOCKS',
    edits: [
      {
        find: 'const { view, digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { view, digest, replica } = message;\n  const seen = `prepare ${message.view} ${message.seq} ${replica}`;\n  if (state.own[seen]) return;\n  state.own[seen] = true;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
      },
    ],
  },
  {
    mistake: 'L17-FORGED-VOTE-BLOCKS',
    step: 4,
    edits: [
      {
        find: 'const { digest, replica } = message;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
        replace:
          'const { digest, replica } = message;\n  const seen = `commit ${message.view} ${message.seq} ${replica}`;\n  if (state.own[seen]) return;\n  state.own[seen] = true;\n  if (!hasValidViewAndSeq(state, message) || !isSignedByReplica(message, ctx)) return;',
      },
    ],
  },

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
    edits: [
      {
        find: "accepted.seq === seq && isPrepared(state, accepted) && countVotes(state, 'commit', accepted)",
        replace: "accepted.seq === seq && countVotes(state, 'commit', accepted)",
      },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    edits: [
      { find: '  executeInOrder(state, ctx);', replace: '  if (slot.isPrepared) executeInOrder(state, ctx);' },
      { find: 'const { accepted, commits, isPrepared } =', replace: 'const { accepted, commits } =' },
      { find: 'accepted === null || !isPrepared || ', replace: 'accepted === null || ' },
    ],
  },
  {
    mistake: 'L17-UNPREPARED-COMMIT',
    edits: [
      {
        find: 'accepted === null || !isPrepared ||',
        replace:
          'accepted === null || !Object.values(state.log as Record<string, Slot>).some((slot) => slot.isPrepared) ||',
      },
    ],
  },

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
    edits: [
      {
        find: "votersFor(state, 'commit', next).size < state.config.quorum)",
        replace: "votersFor(state, 'commit', next).size < 2 * state.config.f)",
      },
    ],
  },
  {
    mistake: 'L17-COMMIT-COUNT',
    design: 'implicit-votes',
    edits: [
      {
        find: '!ctx.peers.includes(message.signer) || !ctx.verify(message)) return;',
        replace:
          "(message.signer === ctx.id ? message.type !== 'commit' : !ctx.peers.includes(message.signer)) || !ctx.verify(message)) return;",
      },
    ],
  },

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
    design: 'certificates',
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
    edits: [
      {
        find: 'accepted.view === state.view && accepted.seq === seq && isPrepared',
        replace: 'accepted.view === state.view && accepted.seq >= seq && isPrepared',
      },
    ],
  },

  {
    mistake: 'L17-EXECUTED-TWICE',
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n',
        replace: '  if (last && timestamp < 0) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTED-TWICE',
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n',
        replace: '  if (last && timestamp === last.timestamp) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTED-TWICE',
    design: 'implicit-votes',
    edits: [{ find: '?.timestamp ?? 0) >= timestamp) return;', replace: '?.timestamp ?? 0) < 0) return;' }],
  },
  {
    mistake: 'L17-EXECUTED-TWICE',
    edits: [
      {
        find: '  if (last && timestamp <= last.timestamp) return;\n  const result',
        replace:
          '  if (last && timestamp <= last.timestamp) {\n    state.sessions[client] = { ...last, timestamp };\n    return;\n  }\n  const result',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTED-TWICE',
    edits: [
      {
        find: 'if (last && timestamp <= last.timestamp) return;',
        replace: 'if (last && timestamp < last.timestamp) return;',
      },
    ],
  },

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
    edits: [{ find: 'while (executeNext(state, ctx));', replace: 'executeNext(state, ctx);' }],
  },
  {
    mistake: 'L17-WAITING',
    design: 'implicit-votes',
    edits: [
      {
        find: '    if (!next?.prePrepare || !isCommitted(state, next)) return;\n',
        replace:
          '    if (!next?.prePrepare || next.prePrepare.seq !== prePrepare?.seq || !isCommitted(state, next)) return;\n',
      },
    ],
  },
  {
    mistake: 'L17-WAITING',
    edits: [
      {
        find: '  for (;;) {\n    const seq = state.lastExecuted + 1;\n',
        replace:
          '  for (const seq of Object.values(state.log as Record<string, Slot>).map(({ accepted }) => accepted?.seq).sort()) {\n    if (seq !== state.lastExecuted + 1) continue;\n',
      },
    ],
  },
  {
    mistake: 'L17-WAITING',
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
    mistake: 'L17-WAITING',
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
    mistake: 'L17-STOPS-AFTER-SKIP',
    edits: [
      {
        find: '    state.lastExecuted = seq;\n',
        replace:
          '    state.lastExecuted = seq;\n    if (accepted.request.timestamp <= (lastReply(state, accepted.request.client)?.timestamp ?? 0)) return;\n',
      },
    ],
  },

  {
    mistake: 'L17-FALSY-RESULT',
    edits: [{ find: 'ctx.execute(seq, request);', replace: 'ctx.execute(seq, request) || null;' }],
  },
  {
    mistake: 'L17-FALSY-RESULT',
    step: 5,
    edits: [
      {
        find: 'const digest = ctx.digest(result);',
        replace: 'if (!result) return undefined;\n  const digest = ctx.digest(result);',
      },
    ],
  },

  {
    mistake: 'L17-SHARED-TIMESTAMP',
    edits: [
      {
        find: 'hasSequenceNumber(state, digest))',
        replace:
          'Object.values(state.log as Record<string, Slot>).some(({ accepted }) => accepted?.request.timestamp === message.timestamp))',
      },
    ],
  },
  {
    mistake: 'L17-SHARED-TIMESTAMP',
    edits: [
      { find: 'const last = lastReply(state, client);', replace: "const last = lastReply(state, 'any');" },
      { find: 'state.sessions[client] = reply;', replace: "state.sessions['any'] = reply;" },
    ],
  },

  {
    mistake: 'L17-NEXT-REQUEST-IGNORED',
    edits: [
      {
        find: 'const { view, high } = state;',
        replace: 'if (last) return ctx.send(message.client, last); const { view, high } = state;',
      },
    ],
  },

  {
    mistake: 'L17-COMMIT-UNSENT',
    edits: [
      {
        find: 'slot.commits = withVote(slot.commits, digest, ctx.id);',
        replace:
          'if (votersFor(slot.commits, digest).length >= state.config.quorum) return executeInOrder(state, ctx);\n    slot.commits = withVote(slot.commits, digest, ctx.id);',
      },
    ],
  },

  {
    mistake: 'L17-EXECUTE-TRIGGER',
    edits: [
      {
        find: 'for (const peer of ctx.peers) ctx.send(peer, commit);',
        replace:
          'for (const peer of ctx.peers) ctx.send(peer, commit);\n    if (ctx.id === ctx.primaryOf(view)) return;',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTE-TRIGGER',
    edits: [
      { find: '  executeInOrder(state, ctx);\n}', replace: '}' },
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);',
        replace:
          'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);\n  executeInOrder(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTE-TRIGGER',
    edits: [
      { find: '  executeInOrder(state, ctx);\n}', replace: '}' },
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);',
        replace:
          'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);\n  executeInOrder(state, ctx);',
      },
      {
        find: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx);',
        replace: 'ctx.send(peer, prepare);\n  advance(state, slot, ctx);\n  executeInOrder(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L17-EXECUTE-TRIGGER',
    edits: [
      { find: '  executeInOrder(state, ctx);\n}', replace: '}' },
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);',
        replace:
          'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);\n  executeInOrder(state, ctx);',
      },
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);\n  advance(state, slot, ctx);',
        replace:
          'slot.prepares = withVote(slot.prepares, digest, replica);\n  advance(state, slot, ctx);\n  executeInOrder(state, ctx);',
      },
    ],
  },

  {
    mistake: 'L17-COMMIT-NO-TRIGGER',
    edits: [
      {
        find: 'if (slot.accepted === null) return;',
        replace: 'if (slot.accepted === null || slot.isPrepared) return;',
      },
    ],
  },

  {
    mistake: 'L17-OWN-COMMIT',
    edits: [{ find: 'slot.commits = withVote(slot.commits, digest, ctx.id);', replace: '' }],
  },
  {
    mistake: 'L17-OWN-COMMIT',
    edits: [
      {
        find: 'votersFor(commits, accepted.digest).length',
        replace: 'votersFor(commits, accepted.digest).length - 1',
      },
    ],
  },

  {
    mistake: 'L17-PRIMARY-COMMIT',
    edits: [
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);',
        replace:
          'if (replica === ctx.primaryOf(message.view)) return;\n  slot.commits = withVote(slot.commits, digest, replica);',
      },
    ],
  },

  {
    mistake: 'L17-VOTES-MIXED',
    edits: [
      {
        find: 'slot.prepares = withVote(slot.prepares, digest, replica);',
        replace:
          'slot.prepares = withVote(slot.prepares, digest, replica);\n  slot.commits = withVote(slot.commits, digest, message.replica);',
      },
      {
        find: 'slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);',
        replace:
          'slot.prepares = withVote(slot.prepares, digest, message.replica);\n  slot.commits = withVote(slot.commits, digest, replica);\n  advance(state, slot, ctx);',
      },
    ],
  },

  {
    mistake: 'L17-SKIP-BLOCKS',
    edits: [
      {
        find: 'state.lastExecuted = seq;',
        replace:
          'if (accepted.request.timestamp <= (lastReply(state, accepted.request.client)?.timestamp ?? -1)) return;\n    state.lastExecuted = seq;',
      },
    ],
  },

  {
    mistake: 'L17-NUMBERED-IS-EXECUTED',
    edits: [
      {
        find: 'state.seq++;',
        replace: 'state.seq++;\n  state.sessions[message.client] = { timestamp: message.timestamp };',
      },
      { find: 'if (message.timestamp === last.timestamp) ctx.send(message.client, last);', replace: '' },
    ],
  },

  {
    mistake: 'L17-WRONG-REPLY',
    edits: [
      {
        find: 'state.sessions[client] = reply;\n  ctx.send(client, reply);',
        replace: 'state.sessions[client] = reply;',
      },
    ],
  },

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
    edits: [
      { find: 'return matching.length > state.config.f ?', replace: 'return matching.length >= state.config.f ?' },
    ],
  },
  {
    mistake: 'L17-ONE-REPLY',
    edits: [{ find: '>= state.config.f + 1', replace: '>= state.config.f' }],
  },
  {
    mistake: 'L17-ONE-REPLY',
    edits: [{ find: '>= state.config.f + 1', replace: '>= 2' }],
  },

  {
    mistake: 'L17-REPLIES-POOLED',
    edits: [{ find: 'const digest = ctx.digest(result);', replace: "const digest = '';" }],
  },
  {
    mistake: 'L17-REPLIES-POOLED',
    design: 'certificates',
    edits: [
      {
        find: '  return (repliers.get(key)?.size ?? 0) < state.config.f + 1 ? undefined : { result };',
        replace:
          '  const replyCount = [...repliers.values()].reduce((sum, replicas) => sum + replicas.size, 0);\n  return replyCount < state.config.f + 1 ? undefined : { result };',
      },
    ],
  },

  {
    mistake: 'L17-OTHER-REPLIES',
    design: 'primary-prepares',
    edits: [
      {
        find: '  if (message.client !== ctx.id || message.timestamp !== state.request?.timestamp) return undefined;\n',
        replace: '  if (message.client !== ctx.id) return undefined;\n',
      },
    ],
  },
  {
    mistake: 'L17-OTHER-REPLIES',
    edits: [{ find: 'client !== ctx.id || timestamp', replace: 'timestamp' }],
  },
  {
    mistake: 'L17-OTHER-REPLIES',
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
  {
    mistake: 'L17-OTHER-REPLIES',
    edits: [
      { find: 'if (client !== ctx.id || timestamp !== state.request?.timestamp) return undefined;', replace: '' },
    ],
  },

  {
    mistake: 'L17-REPLY-AWAIT',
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
    mistake: 'L17-REPLY-AWAIT',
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
    mistake: 'L17-TOO-MANY-REPLIES',
    edits: [{ find: '>= state.config.f + 1', replace: '>= state.config.quorum' }],
  },
  {
    mistake: 'L17-TOO-MANY-REPLIES',
    edits: [{ find: '>= state.config.f + 1', replace: '> state.config.f + 1' }],
  },

  {
    mistake: 'L17-RESULT-IDENTITY',
    edits: [{ find: 'const digest = ctx.digest(result);', replace: 'const digest = JSON.stringify(result);' }],
  },
  {
    mistake: 'L17-RESULT-IDENTITY',
    edits: [
      {
        find: 'const digest = ctx.digest(result);',
        replace: "const digest = result !== null && typeof result === 'object' ? replica : ctx.digest(result);",
      },
    ],
  },

  {
    mistake: 'L17-RESULT-AS-TEXT',
    edits: [{ find: 'const digest = ctx.digest(result);', replace: 'const digest = String(result);' }],
  },

  {
    mistake: 'L17-BARE-RESULT',
    edits: [{ find: '? { result } : undefined', replace: '? (result as { result: Plain }) : undefined' }],
  },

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
  {
    mistake: 'L17-MAJORITY',
    edits: [
      { find: '>= state.config.quorum - 1', replace: '+ 1 > state.config.n / 2' },
      { find: '< state.config.quorum)', replace: '<= state.config.n / 2)' },
    ],
  },

  {
    mistake: 'L17-QUORUM-FORMULA',
    edits: [
      { find: '>= state.config.quorum - 1', replace: '>= Math.ceil(state.config.n / 2)' },
      { find: '< state.config.quorum)', replace: '< Math.ceil(state.config.n / 2) + 1)' },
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

  // Bugs that match no named mistake.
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
    about: 'treats a vote from S1 as a duplicate if S10 has voted',
    step: 5,
    edits: [{ find: 'voters.includes(replica)', replace: 'voters.join().includes(replica)' }],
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
];
