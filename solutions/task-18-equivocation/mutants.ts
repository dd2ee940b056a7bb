import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [
      { find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${signer} ${type} ${seq + 0 * view}`;' },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    puzzle: {
      name: 'innocent-replica',
      wrong:
        'A replica treats two messages with different sequence numbers as conflicting, if their signer, type and view match.',
      goal: 'Make a replica accuse a correct replica.',
      breaks: 'ACCURACY',
      fix: 'Compare two messages only if their sequence numbers match too.',
      level: 3,
    },
    edits: [
      {
        find: '): string {\n  return `${signer} ${type} ${view} ${seq}`;',
        replace: '): string {\n  return `${signer} ${type} ${view}`;',
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [
      {
        find: 'return `${signer} ${type} ${view} ${seq}`;',
        replace: "return `${signer} ${type === '' ? '' : ''} ${view} ${seq}`;",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      {
        find: '= keyOf(first) === keyOf(second) && first.digest',
        replace: '= first.signer === second.signer && first.type === second.type && first.digest',
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    design: 'gossip',
    edits: [{ find: 'a.type === b.type && a.view === b.view && a.seq', replace: 'a.type === b.type && a.seq' }],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    design: 'audit',
    edits: [{ find: ' || a.seq !== b.seq) return', replace: ') return' }],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    design: 'shunning',
    edits: [
      {
        find: 'return JSON.stringify([type, view, seq]);',
        replace: "return JSON.stringify([type === 'pre-prepare', view, seq]);",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [{ find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${signer}${type}${view}${seq}`;' }],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [{ find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${signer} ${type}`;' }],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [{ find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${signer} ${seq}`;' }],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    edits: [
      { find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${signer} ${type} ${view + seq}`;' },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace: 'first.signer === second.signer && first.view === second.view && first.seq === second.seq',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace: 'first.signer === second.signer && first.type === second.type && first.seq === second.seq',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace: 'first.signer === second.signer && first.type === second.type && first.view === second.view',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace: 'first.signer === second.signer && first.seq === second.seq',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-CROSS-VIEW',
    step: 5,
    edits: [
      { find: 'keyOf(first) === keyOf(second)', replace: 'first.signer === second.signer' },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },

  {
    mistake: 'L18-OVERWRITE',
    edits: [
      {
        find: '  const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  return first.digest === ballot.digest ? null',
        replace:
          '  const first = firstBallots[ballot.signer] ?? ballot;\n  firstBallots[ballot.signer] = ballot;\n  return keyOf(first) !== keyOf(ballot) || first.digest === ballot.digest ? null',
      },
    ],
  },
  {
    mistake: 'L18-OVERWRITE',
    edits: [
      {
        find: '  const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  return first.digest === ballot.digest ? null',
        replace:
          '  const first = firstBallots[ballot.signer + ballot.type] ?? ballot;\n  firstBallots[ballot.signer + ballot.type] = ballot;\n  return keyOf(first) !== keyOf(ballot) || first.digest === ballot.digest ? null',
      },
    ],
  },
  {
    mistake: 'L18-OVERWRITE',
    design: 'gossip',
    edits: [
      {
        find: 'const other = sameKey.find((stored) => stored.digest !== ballot.digest);',
        replace:
          'const last = ballots.filter(({ signer, digest }) => signer === ballot.signer && digest !== ballot.digest).at(-1);\n  const other = sameKey.find((stored) => stored === last);',
      },
    ],
  },
  {
    mistake: 'L18-OVERWRITE',
    design: 'shunning',
    edits: [
      {
        find: 'words[ballot.signer] ??= {})[keyOf(ballot)] ??= {});',
        replace:
          'words[ballot.signer] ??= {})[ballot.type] ??= {});\n  for (const [digest, { view, seq }] of Object.entries(byDigest)) if (view !== ballot.view || seq !== ballot.seq) Reflect.deleteProperty(byDigest, digest);',
      },
      {
        find: "const key = keyOf({ ...ballot, type: 'prepare' });",
        replace: "const key = ballot.type.replace('commit', 'prepare');",
      },
    ],
  },

  {
    mistake: 'L18-NEVER-FOUND',
    design: 'audit',
    edits: [
      {
        find: '  (log[ballot.signer] ??= []).push(ballot);\n',
        replace:
          "  log[ballot.signer] = [...(log[ballot.signer] ?? []).filter((other) => relationOf(other, ballot) === 'unrelated'), ballot];\n",
      },
    ],
  },
  {
    mistake: 'L18-NEVER-FOUND',
    edits: [
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace: 'const first = (firstBallots[keyOf(ballot)] = ballot);',
      },
    ],
  },
  {
    mistake: 'L18-NEVER-FOUND',
    edits: [{ find: '(storeOf(state).heard ??= {})', replace: '(storeOf(state).heard ?? {})' }],
  },
  {
    mistake: 'L18-NEVER-FOUND',
    edits: [
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace: 'const first = (firstBallots[keyOf(ballot) + ballot.digest] ??= ballot);',
      },
    ],
  },

  {
    mistake: 'L18-KEY-NO-SIGNER',
    edits: [{ find: 'return `${signer} ${type} ${view} ${seq}`;', replace: 'return `${type} ${view} ${seq}`;' }],
  },

  {
    mistake: 'L18-ONE-VIEW',
    edits: [
      {
        find: '(firstBallots[keyOf(ballot)] ??= ballot);\n  return first.digest === ballot.digest ?',
        replace:
          '(firstBallots[`${ballot.signer} ${ballot.type} ${ballot.seq}`] ??= ballot);\n  return first.digest === ballot.digest || first.view !== ballot.view ?',
      },
    ],
  },

  {
    mistake: 'L18-UNVERIFIED',
    edits: [{ find: '  if (!ctx.verify(ballot)) return null;\n', replace: '' }],
  },
  {
    mistake: 'L18-UNVERIFIED',
    edits: [{ find: 'if (!ctx.verify(ballot)) return null;', replace: 'if (!ballot.signature) return null;' }],
  },
  {
    mistake: 'L18-UNVERIFIED',
    edits: [
      { find: 'if (!ctx.verify(ballot)) return null;', replace: '' },
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace:
          'const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  if (first === ballot && !ctx.verify(ballot)) Reflect.deleteProperty(firstBallots, keyOf(ballot));',
      },
    ],
  },

  {
    mistake: 'L18-STORED-UNVERIFIED',
    design: 'audit',
    edits: [
      {
        find: ' || known.some(({ digest }) => digest === ballot.digest) || !ctx.verify(ballot)) return false;',
        replace:
          ' || known.some(({ digest }) => digest === ballot.digest) || (known.length > 0 && !ctx.verify(ballot))) return false;',
      },
    ],
  },
  {
    mistake: 'L18-STORED-UNVERIFIED',
    edits: [
      { find: 'if (!ctx.verify(ballot)) return null;', replace: '' },
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  if (!ctx.verify(ballot)) return null;',
      },
    ],
  },
  {
    mistake: 'L18-STORED-UNVERIFIED',
    edits: [
      { find: 'if (!ctx.verify(ballot)) return null;', replace: '' },
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace:
          'const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  if (!ctx.verify(first) || !ctx.verify(ballot)) return null;',
      },
    ],
  },

  {
    mistake: 'L18-ACCUSED-UNVERIFIED',
    step: 2,
    edits: [
      {
        find: 'if (!ctx.verify(ballot)) return null;',
        replace: 'if (!storeOf(state).found?.[ballot.signer] && !ctx.verify(ballot)) return null;',
      },
    ],
  },
  {
    mistake: 'L18-ACCUSED-UNVERIFIED',
    design: 'shunning',
    edits: [
      {
        find: 'if (!ctx.verify(ballot)) return null;',
        replace: `const hasConflict = Object.values(words[ballot.signer] ?? {}).some((all) => Object.keys(all).length > 1);
          if (!hasConflict && !ctx.verify(ballot)) return null;`,
      },
    ],
  },
  {
    mistake: 'L18-ACCUSED-UNVERIFIED',
    edits: [
      {
        find: 'if (!ctx.verify(ballot)) return null;',
        replace: 'if (!state.evidence[`caught ${ballot.signer}`] && !ctx.verify(ballot)) return null;',
      },
      {
        find: 'const first = (firstBallots[keyOf(ballot)] ??= ballot);',
        replace:
          'const first = (firstBallots[keyOf(ballot)] ??= ballot);\n  if (first.digest !== ballot.digest) state.evidence[`caught ${ballot.signer}`] = true;',
      },
    ],
  },

  {
    mistake: 'L18-WHOLE-VOTES',
    edits: [
      {
        find: '  return first.digest === ballot.digest ? null',
        replace: '  return JSON.stringify(first) === JSON.stringify(ballot) ? null',
      },
    ],
  },
  {
    mistake: 'L18-WHOLE-VOTES',
    design: 'shunning',
    edits: [
      {
        find: '  if (!(ballot.digest in byDigest)) {\n    if (!ctx.verify(ballot)) return null;\n    byDigest[ballot.digest] = ballot;',
        replace:
          '  const text = JSON.stringify(ballot);\n  if (!(text in byDigest)) {\n    if (!ctx.verify(ballot)) return null;\n    byDigest[text] = ballot;',
      },
      {
        find: '|| !verifyEvidence(evidence, ctx)) continue;',
        replace: '|| evidence.first === evidence.second) continue;',
      },
    ],
  },
  {
    mistake: 'L18-WHOLE-VOTES',
    edits: [{ find: 'first.digest === ballot.digest ? null', replace: 'first === ballot ? null' }],
  },
  {
    mistake: 'L18-WHOLE-VOTES',
    edits: [{ find: 'first.digest === ballot.digest ? null', replace: 'first.signature === ballot.signature ? null' }],
  },

  {
    mistake: 'L18-REPLICA-FIELD',
    edits: [
      {
        find: 'return `${signer} ${type} ${view} ${seq}`;',
        replace: "return `${type === 'pre-prepare' ? signer : replica} ${type} ${view} ${seq}`;",
      },
      {
        find: 'function keyOf({ signer, type, view, seq }: Signed<PbftBallot>)',
        replace:
          'function keyOf({ signer, type, view, seq, replica = signer }: Signed<PbftBallot> & { readonly replica?: string })',
      },
    ],
  },

  {
    mistake: 'L18-FALSE-NAME-IGNORED',
    edits: [
      {
        find: '  if (!ctx.verify(ballot)) return null;',
        replace: "  if (!ctx.verify(ballot) || ('replica' in ballot && ballot.replica !== ballot.signer)) return null;",
      },
    ],
  },

  {
    mistake: 'L18-OLD-VOTES',
    edits: [
      {
        find: '  if (!ctx.verify(ballot)) return null;',
        replace: '  if (ballot.seq <= state.lastExecuted || !ctx.verify(ballot)) return null;',
      },
    ],
  },
  {
    mistake: 'L18-OLD-VOTES',
    step: 2,
    edits: [
      {
        find: '    const evidence = observe(state, ballot, ctx);',
        replace: '    const evidence = ballot.seq > state.lastExecuted ? observe(state, ballot, ctx) : null;',
      },
    ],
  },
  {
    mistake: 'L18-OLD-VOTES',
    edits: [
      {
        find: '  const firstBallots = (storeOf',
        replace:
          '  if (Object.keys(storeOf(state).heard ?? {}).length > 40) storeOf(state).heard = {};\n  const firstBallots = (storeOf',
      },
    ],
  },

  {
    mistake: 'L18-SAME-VOTE-TWICE',
    edits: [{ find: '{ first, second: ballot }', replace: '{ first: ballot, second: ballot }' }],
  },
  {
    mistake: 'L18-SAME-VOTE-TWICE',
    edits: [
      {
        find: '{ first, second: ballot }',
        replace: '{ first: { ...ballot, digest: first.digest }, second: ballot }',
      },
    ],
  },

  {
    mistake: 'L18-SOME-TYPES',
    edits: [
      {
        find: 'if (!ctx.verify(ballot)) return null;',
        replace: "if (ballot.type === 'pre-prepare' || !ctx.verify(ballot)) return null;",
      },
    ],
  },
  {
    mistake: 'L18-SOME-TYPES',
    edits: [
      {
        find: 'if (!ctx.verify(ballot)) return null;',
        replace: "if (ballot.type !== 'pre-prepare' || !ctx.verify(ballot)) return null;",
      },
    ],
  },

  {
    mistake: 'L18-NO-GOSSIP',
    edits: [
      {
        find: '  for (const peer of ctx.peers) ctx.send(peer, notice);\n',
        replace: '  if (ctx.peers.length === 0) ctx.send(offender, notice);\n',
      },
    ],
  },
  {
    mistake: 'L18-NO-GOSSIP',
    edits: [
      { find: '  for (const peer of ctx.peers) ctx.send(peer, notice);\n', replace: '  ctx.send(offender, notice);\n' },
    ],
  },
  {
    mistake: 'L18-NO-GOSSIP',
    design: 'gossip',
    edits: [
      {
        find: '  for (const peer of ctx.peers) ctx.send(peer, gossip);\n',
        replace: '  const [peer] = ctx.peers;\n  if (peer) ctx.send(peer, gossip);\n',
      },
    ],
  },
  {
    mistake: 'L18-NO-GOSSIP',
    design: 'shunning',
    edits: [
      {
        find: '    ctx.peers.forEach((peer) => ctx.send(peer, notice));\n',
        replace: '    if (ctx.peers.length < 1) ctx.send(ctx.id, notice);\n',
      },
    ],
  },

  {
    mistake: 'L18-NO-RELAY',
    edits: [
      {
        find: '    if (evidence !== null) accuse(state, evidence, ctx);\n',
        replace:
          "    if (evidence === null) continue;\n    if (message.type === 'evidence') (storeOf(state).found ??= {})[ballot.signer] ??= evidence;\n    else accuse(state, evidence, ctx);\n",
      },
    ],
    checkpointEdits: [
      {
        find: 'accuse(state, message.evidence, ctx);',
        replace: '(storeOf(state).found ??= {})[message.evidence.first.signer] ??= message.evidence;',
      },
    ],
  },
  {
    mistake: 'L18-NO-RELAY',
    design: 'gossip',
    edits: [
      {
        find: '  if (before === 0 && news.length > 0) ctx',
        replace: "  if (message.type === 'gossip') news.length = before;\n  if (before === 0 && news.length > 0) ctx",
      },
    ],
  },

  {
    mistake: 'L18-NOTICE-IGNORED',
    edits: [
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace: "if (message.type === 'evidence') return;\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
    checkpointEdits: [
      {
        find: "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);",
        replace: "if (message.type === 'evidence') return;",
      },
    ],
  },

  {
    mistake: 'L18-RESENT',
    edits: [{ find: 'if (evidenceBySigner[offender]) return;', replace: '' }],
  },

  {
    mistake: 'L18-EMBEDS-UNREAD',
    edits: [
      {
        find: '  for (const ballot of ballotsIn(message)) {\n',
        replace: "  for (const ballot of message.type === 'prepare' ? [message] : ballotsIn(message)) {\n",
      },
    ],
  },

  {
    mistake: 'L18-STOPS-AT-CONFLICT',
    design: 'shunning',
    edits: [{ find: 'if (ballot.signer in culprits) continue;', replace: 'if (ballot.signer in culprits) break;' }],
  },
  {
    mistake: 'L18-STOPS-AT-CONFLICT',
    edits: [{ find: 'if (evidence !== null) accuse(', replace: 'if (evidence !== null) return accuse(' }],
  },
  {
    mistake: 'L18-STOPS-AT-CONFLICT',
    edits: [
      {
        find: 'if (evidence !== null) accuse(state, evidence, ctx);',
        replace:
          'if (evidence !== null) accuse(state, evidence, ctx);\n    if (storeOf(state).found?.[ballot.signer]) return;',
      },
    ],
  },

  {
    mistake: 'L18-ONE-CULPRIT',
    edits: [
      {
        find: 'for (const peer of ctx.peers)',
        replace: 'if (Object.keys(evidenceBySigner).length === 1) for (const peer of ctx.peers)',
      },
    ],
  },
  {
    mistake: 'L18-ONE-CULPRIT',
    edits: [
      {
        find: '  for (const ballot of ballotsIn(message)) {',
        replace: '  let peers = ctx.peers;\n  for (const ballot of ballotsIn(message)) {',
      },
      {
        find: 'if (evidence !== null) accuse(state, evidence, ctx);',
        replace:
          'if (evidence === null) continue;\n    const isNew = !storeOf(state).found?.[evidence.first.signer];\n    accuse(state, evidence, { ...ctx, peers });\n    if (isNew) peers = [];',
      },
    ],
  },
  {
    mistake: 'L18-ONE-CULPRIT',
    edits: [
      {
        find: 'if (evidenceBySigner[offender]) return;',
        replace: 'if (Object.keys(evidenceBySigner).length > 0) return;',
      },
    ],
  },
  {
    mistake: 'L18-ONE-CULPRIT',
    edits: [
      {
        find: 'Object.values(storeOf(state).found ?? {})',
        replace: 'Object.values(storeOf(state).found ?? {}).slice(-1)',
      },
    ],
  },

  {
    mistake: 'L18-NO-EMPTY-REPORT',
    edits: [
      {
        find: 'Object.values(storeOf(state).found ?? {})',
        replace: 'storeOf(state).heard && Object.values(storeOf(state).found ?? {})',
      },
    ],
  },
  {
    mistake: 'L18-NO-EMPTY-REPORT',
    edits: [
      {
        find: 'Object.values(storeOf(state).found ?? {})',
        replace: 'Object.values(storeOf(state).found as Record<NodeId, Evidence>)',
      },
    ],
  },
  {
    mistake: 'L18-NO-EMPTY-REPORT',
    edits: [
      {
        find: 'Object.values(storeOf(state).found ?? {})',
        replace: '(storeOf(state).found && Object.values(storeOf(state).found ?? {})) as Evidence[]',
      },
    ],
  },

  {
    mistake: 'L18-NOT-KEPT',
    edits: [{ find: '(storeOf(state).found ??= {})', replace: '(storeOf(state).found ?? {})' }],
  },
  {
    mistake: 'L18-NOT-KEPT',
    edits: [{ find: 'Object.values(storeOf(state).found ?? {})', replace: '[]' }],
  },
  {
    mistake: 'L18-NOT-KEPT',
    edits: [
      {
        find: 'if (evidence !== null) accuse(state, evidence, ctx);',
        replace:
          "if (evidence !== null && message.type === 'evidence') accuse(state, evidence, ctx);\n    else if (evidence !== null) for (const peer of ctx.peers) ctx.send(peer, { type: 'evidence', evidence } as EvidenceNotice);",
      },
    ],
  },

  {
    mistake: 'L18-ACCUSES-CARRIER',
    edits: [
      {
        find: 'if (evidence !== null) accuse(state, evidence, ctx);',
        replace: `if (evidence === null) continue;
    accuse(state, evidence, ctx);
    if ('embeds' in message) (storeOf(state).found ??= {})[message.signer] ??= { first: message, second: ballot };`,
      },
    ],
  },

  {
    mistake: 'L18-REJECTS-ALL',
    edits: [{ find: 'isConflict && ctx.verify(first) && ctx.verify(second)', replace: 'false' }],
    checkpointEdits: [{ find: 'return true;', replace: 'return false;' }],
  },

  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [
      {
        find: '  return voters.size >= state.config.quorum;\n',
        replace:
          '  const others = votes.filter((vote) => vote.digest !== digest).length;\n  return voters.size > others && state.config.n > 0;\n',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [
      {
        find: 'voters.size >= state.config.quorum;',
        replace: '2 * voters.size > votes.length && 2 * voters.size >= state.config.n;',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [
      {
        find: '  return voters.size >= state.config.quorum;\n',
        replace:
          '  const others = votes.filter((vote) => vote.digest !== digest).map(({ signer }) => signer);\n  return others.length > 0 ? voters.size > new Set(others).size : voters.size >= state.config.quorum;\n',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    design: 'gossip',
    edits: [
      {
        find: 'return Object.keys(counted).length >= 2 * config.f + 1;',
        replace:
          'return 2 * Object.keys(counted).length > config.n || (votes.length > Object.keys(counted).length && Object.keys(counted).length > config.f);',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    design: 'audit',
    edits: [
      {
        find: 'return [...new Set(voters)].length >= state.config.quorum;',
        replace:
          'const rivals = new Map<string, number>();\n  for (const { digest } of candidate.votes) rivals.set(digest, (rivals.get(digest) ?? 0) + 1);\n  return voters.length >= state.config.f + 1 && voters.length === Math.max(...rivals.values());',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    design: 'shunning',
    edits: [
      {
        find: 'return voters.size >= state.config.quorum;',
        replace: 'return voters.size > Math.max(1, votes.length - voters.size);',
      },
    ],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size > state.config.n / 2' }],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size >= 3' }],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size >= state.config.quorum - 1' }],
  },
  {
    mistake: 'L18-MAJORITY-VALUE',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size > state.config.f' }],
  },

  {
    mistake: 'L18-SHRINK-QUORUM',
    edits: [
      {
        find: '  return voters.size >= state.config.quorum;\n',
        replace:
          '  const n = state.config.n - report(state, _ctx).length;\n  const f = Math.floor((n - 1) / 3);\n  return voters.size >= Math.floor((n + f) / 2) + 1;\n',
      },
    ],
  },
  {
    mistake: 'L18-SHRINK-QUORUM',
    edits: [
      {
        find: '  return voters.size >= state.config.quorum;\n',
        replace: '  return voters.size >= state.config.quorum - report(state, _ctx).length;\n',
      },
    ],
  },
  {
    mistake: 'L18-SHRINK-QUORUM',
    edits: [
      {
        find: '  evidenceBySigner[offender] = evidence;\n',
        replace:
          '  evidenceBySigner[offender] = evidence;\n  state.config = { ...state.config, n: state.config.n - 1, f: state.config.f - 1, quorum: 2 * (state.config.f - 1) + 1 };\n',
      },
    ],
  },
  {
    mistake: 'L18-SHRINK-QUORUM',
    design: 'gossip',
    edits: [
      {
        find: 'isCertified({ config }: EvidenceState, { digest, votes }: Candidate): boolean {\n',
        replace:
          'isCertified(state: EvidenceState, { digest, votes }: Candidate): boolean {\n  const { config } = state;\n  const f = config.f - report(state).length;\n',
      },
      { find: '>= 2 * config.f + 1;', replace: '>= 2 * f + 1;' },
    ],
  },
  {
    mistake: 'L18-SHRINK-QUORUM',
    design: 'audit',
    edits: [
      {
        find: 'return [...new Set(voters)].length >= state.config.quorum;',
        replace:
          'const live = state.config.n - report(state).length;\n  return [...new Set(voters)].length >= (live < state.config.n ? Math.floor(live / 2) + 1 : state.config.quorum);',
      },
    ],
  },
  {
    mistake: 'L18-SHRINK-QUORUM',
    design: 'shunning',
    edits: [
      {
        find: 'return voters.size >= state.config.quorum;',
        replace: 'return voters.size >= Math.ceil((2 * (state.config.n - Object.keys(culprits).length)) / 3);',
      },
    ],
  },

  {
    mistake: 'L18-ANY-DIGEST',
    edits: [
      {
        find: 'votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer)',
        replace: 'votes.map(({ signer }) => signer)',
      },
    ],
  },
  {
    mistake: 'L18-ANY-DIGEST',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'votes.length >= state.config.quorum' }],
  },

  {
    mistake: 'L18-OTHER-DIGEST',
    edits: [
      {
        find: 'return voters.size >= state.config.quorum',
        replace:
          'return Map.groupBy(votes, (vote) => vote.digest).values().some(({ length }) => length >= state.config.quorum)',
      },
    ],
  },

  {
    mistake: 'L18-ABOVE-QUORUM',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size > state.config.quorum' }],
  },

  {
    mistake: 'L18-EXACT-QUORUM',
    edits: [{ find: 'voters.size >= state.config.quorum', replace: 'voters.size === state.config.quorum' }],
  },

  {
    mistake: 'L18-PRE-PREPARE-UNCOUNTED',
    edits: [
      {
        find: 'votes.filter((vote) => vote.digest === digest).map(({ signer }) => signer)',
        replace:
          "votes.filter((vote) => vote.digest === digest).flatMap((vote) => ('replica' in vote ? [vote.replica] : []))",
      },
    ],
  },

  {
    mistake: 'L18-PRIMARY-TWICE',
    edits: [
      { find: '{ digest, votes }: Candidate', replace: '{ digest, votes, phase }: Candidate' },
      {
        find: 'voters.size >= state.config.quorum',
        replace: "voters.size + (phase === 'prepared' ? 1 : 0) >= state.config.quorum",
      },
    ],
  },

  {
    mistake: 'L18-NOT-SHARED',
    edits: [
      {
        find: "return ballot.type === 'prepare' ? [accepted] : [];",
        replace: "return ballot.type === 'prepare' && accepted.signer === '' ? [accepted] : [];",
      },
    ],
  },
  {
    mistake: 'L18-NOT-SHARED',
    design: 'audit',
    edits: [{ find: "ballot.type === 'pre-prepare' ? [ballot] : []));", replace: '[]));' }],
  },
  {
    mistake: 'L18-NOT-SHARED',
    edits: [{ find: "ballot.type === 'prepare'", replace: "ballot.type === 'commit'" }],
  },
  {
    mistake: 'L18-NOT-SHARED',
    edits: [{ find: '[accepted]', replace: '[{ ...accepted, signer: _ctx.id }]' }],
  },

  {
    mistake: 'L18-SOME-SHARED',
    edits: [{ find: "ballot.type === 'prepare' ?", replace: "ballot.type === 'prepare' && ballot.seq === 1 ?" }],
  },
  {
    mistake: 'L18-SOME-SHARED',
    design: 'gossip',
    edits: [
      {
        find: "if (ballot.type === 'pre-prepare' || sameKey.length > 0)",
        replace:
          "if ((ballot.type === 'pre-prepare' && !ballots.some((stored) => stored.seq < ballot.seq && stored.digest === ballot.digest)) || sameKey.length > 0)",
      },
    ],
  },
  {
    mistake: 'L18-SOME-SHARED',
    edits: [
      { find: "ballot.type === 'prepare' ?", replace: "ballot.type === 'prepare' && accepted.signer === 'S1' ?" },
    ],
  },

  {
    mistake: 'L18-HEARSAY',
    edits: [{ find: ' && ctx.verify(first) && ctx.verify(second);', replace: ' && ctx.verify(first);' }],
  },
  {
    mistake: 'L18-HEARSAY',
    design: 'gossip',
    edits: [
      {
        find: 'return [first, second].every((ballot) => ctx.verify(ballot));',
        replace: 'return [first, second].some((ballot) => ctx.verify(ballot));',
      },
    ],
  },
  {
    mistake: 'L18-HEARSAY',
    edits: [{ find: 'ctx.verify(first) && ctx.verify(second)', replace: 'ctx.verify(second)' }],
  },
  {
    mistake: 'L18-HEARSAY',
    edits: [
      { find: 'isConflict && ctx.verify(first) && ctx.verify(second)', replace: 'true' },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-HEARSAY',
    edits: [
      { find: 'isConflict && ctx.verify(first) && ctx.verify(second)', replace: 'isConflict' },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-HEARSAY',
    edits: [
      {
        find: 'isConflict && ctx.verify(first) && ctx.verify(second)',
        replace: 'isConflict && (ctx.verify(first) || ctx.verify(second))',
      },
    ],
  },

  {
    mistake: 'L18-NOTICE-UNCHECKED',
    edits: [
      {
        find: '  for (const ballot of ballotsIn(message)) {\n',
        replace:
          "  if (message.type === 'evidence') return accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {\n",
      },
    ],
  },
  {
    mistake: 'L18-NOTICE-UNCHECKED',
    edits: [
      {
        find: '  for (const ballot of ballotsIn(message)) {',
        replace:
          "  if (message.type === 'evidence') {\n    const { first, second } = message.evidence;\n    if (ctx.verify(first) && ctx.verify(second) && first.signer === second.signer && first.seq === second.seq && first.digest !== second.digest) accuse(state, message.evidence, ctx);\n  }\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },

  {
    mistake: 'L18-TWO-SIGNERS',
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace: 'first.type === second.type && first.view === second.view && first.seq === second.seq',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-TWO-SIGNERS',
    edits: [
      {
        find: 'keyOf(first) === keyOf(second)',
        replace:
          "keyOf({ ...first, signer: 'replica' in first ? first.replica : first.signer }) === keyOf({ ...second, signer: 'replica' in second ? second.replica : second.signer })",
      },
    ],
  },

  {
    mistake: 'L18-SAME-DIGEST',
    edits: [
      { find: ' && first.digest !== second.digest', replace: '' },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },
  {
    mistake: 'L18-SAME-DIGEST',
    edits: [{ find: 'first.digest !== second.digest', replace: 'first.signature !== second.signature' }],
  },

  {
    mistake: 'L18-SIGNATURES-ONLY',
    edits: [
      {
        find: 'isConflict && ctx.verify(first) && ctx.verify(second)',
        replace: 'ctx.verify(first) && ctx.verify(second)',
      },
      {
        find: 'for (const ballot of ballotsIn(message)) {',
        replace:
          "if (message.type === 'evidence' && verifyEvidence(message.evidence, ctx)) accuse(state, message.evidence, ctx);\n  for (const ballot of ballotsIn(message)) {",
      },
    ],
  },

  {
    mistake: 'L18-FALSE-NAME-ESCAPES',
    edits: [
      {
        find: '&& ctx.verify(second);',
        replace: "&& ctx.verify(second) && (second.type === 'pre-prepare' || second.replica === second.signer);",
      },
    ],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      { find: 'function storeOf(', replace: 'const stores: Record<string, EvidenceStore> = {};\n\nfunction storeOf(' },
      {
        find: '  return state.evidence;',
        replace: '  return state.view < 0 ? (stores[state.view] ??= {}) : (stores[state.config.n] ??= state.evidence);',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    design: 'audit',
    second: true,
    edits: [
      {
        find: 'function logOf(state: EvidenceState): Log {\n  return state.evidence as Log;',
        replace:
          'const sharedLog: Log = {};\n\nfunction logOf(state: EvidenceState): Log {\n  return state.seq < 0 ? (state.evidence as Log) : sharedLog;',
      },
    ],
  },

  // Bugs that match no named mistake.
  {
    about: 'sets the gossip timer only once',
    step: 2,
    design: 'gossip',
    edits: [
      {
        find: "if (before === 0 && news.length > 0) ctx.setTimer('pass on', GOSSIP_DELAY_MS);",
        replace:
          "if (!state.evidence['isSet'] && news.length > before) {\n    state.evidence['isSet'] = true;\n    ctx.setTimer('pass on', 250);\n  }",
      },
    ],
  },
  {
    about: "doesn't forward a pre-prepare that arrived as gossip",
    step: 4,
    design: 'gossip',
    edits: [
      {
        find: '  if (before === 0 &&',
        replace: "  if (message.type === 'gossip' && proofs.length === 0) news.length = before;\n  if (before === 0 &&",
      },
    ],
  },
  {
    about: 'ignores the votes of the replica that the evidence names, instead of its signer',
    step: 3,
    design: 'timed-audit',
    edits: [
      {
        find: '.map(({ first }) => first.signer));',
        replace: ".map(({ first }) => ('replica' in first ? first.replica : first.signer)));",
      },
    ],
  },
  {
    about: 'records a pre-prepare as forwarded before it verifies it',
    step: 4,
    design: 'gossip',
    edits: [
      {
        find: '  if (!ctx.verify(ballot)) return null;\n',
        replace:
          "  const key = `passed on ${ballot.view} ${ballot.seq} ${ballot.digest}`;\n  const isNew = ballot.type === 'pre-prepare' && state.evidence[key] === undefined;\n  if (isNew) state.evidence[key] = true;\n  if (!ctx.verify(ballot)) return null;\n",
      },
      { find: "if (ballot.type === 'pre-prepare' || sameKey.length > 0)", replace: 'if (isNew || sameKey.length > 0)' },
    ],
  },
  {
    about: 'does not pass on evidence that it has adopted',
    edits: [
      {
        find: 'if (evidence !== null) accuse(state, evidence, ctx);',
        replace:
          "if (evidence !== null && message.type === 'evidence') (storeOf(state).found ??= {})[ballot.signer] ??= evidence; if (evidence !== null) accuse(state, evidence, ctx);",
      },
    ],
  },
  {
    about: 'audits only once',
    design: 'timed-audit',
    edits: [{ find: '.splice(0)', replace: '' }],
  },
];
