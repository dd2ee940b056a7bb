import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L20-ANY-PROPOSAL',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round)) roundOf(state, round).proposals',
        replace: 'roundOf(state, round).proposals',
      },
    ],
  },
  {
    mistake: 'L20-ANY-PROPOSAL',
    edits: [
      {
        find: 'roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;',
        replace: 'roundOf(state, state.round).proposals[ctx.idOf(message.value)] ??= message;',
      },
    ],
  },

  {
    mistake: 'L20-RESIGN',
    puzzle: {
      name: 'double-vote',
      wrong: 'A validator sends its votes without persisting them.',
      goal: 'Make a validator send two conflicting votes in the same round.',
      breaks: 'TM-NO-EQUIV',
      fix: 'Persist each signed message before sending it.',
      level: 3,
    },
    edits: [
      { find: '  store(state, message, ctx);\n  void ctx.persist();\n', replace: '  store(state, message, ctx);\n' },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    edits: [
      {
        find: '  void ctx.persist();\n  ctx.broadcast(message);\n',
        replace: '  ctx.broadcast(message);\n  void ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    step: 7,
    edits: [
      {
        find: "  if (state.step === 'propose') startRound(state, state.round, ctx);\n",
        replace: '  startRound(state, state.round, ctx);\n',
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    step: 7,
    edits: [
      { find: '  state.step = type satisfies Step;\n  signAndBroadcast(', replace: '  signAndBroadcast(' },
      {
        find: 'round: state.round, id }, ctx);\n',
        replace: 'round: state.round, id }, ctx);\n  state.step = type satisfies Step;\n',
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    design: 'locked-first',
    second: true,
    edits: [{ find: '  await ctx.persist();\n  ctx.broadcast(message);', replace: '  ctx.broadcast(message);' }],
  },
  {
    mistake: 'L20-RESIGN',
    design: 'awaited-writes',
    second: true,
    edits: [
      {
        find: '  await ctx.persist();\n  ctx.broadcast(message);',
        replace: '  ctx.broadcast(message);\n  await ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    design: 'replayed-log',
    second: true,
    edits: [
      {
        find: '  void ctx.persist();\n  ctx.broadcast(message);',
        replace: '  ctx.broadcast(message);\n  void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    edits: [
      {
        find: 'void ctx.persist();\n  ctx.broadcast(message);',
        replace: "if (content.type !== 'proposal') void ctx.persist();\n  ctx.broadcast(message);",
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    step: 2,
    edits: [
      {
        find: 'void ctx.persist();\n  ctx.broadcast(message);',
        replace: "if (content.type !== 'precommit') void ctx.persist();\n  ctx.broadcast(message);",
      },
    ],
  },
  {
    mistake: 'L20-RESIGN',
    edits: [
      {
        find: 'void ctx.persist();\n  ctx.broadcast(message);',
        replace:
          "if (content.type === 'proposal' || content.id !== null) void ctx.persist();\n  ctx.broadcast(message);",
      },
    ],
  },

  {
    mistake: 'L20-WRONG-PROPOSER',
    edits: [{ find: 'ctx.proposer(height, round) !== ctx.id', replace: "ctx.id !== 'S1'" }],
  },
  {
    mistake: 'L20-WRONG-PROPOSER',
    edits: [{ find: 'ctx.proposer(height, round) !== ctx.id', replace: 'ctx.proposer(1, round) !== ctx.id' }],
  },

  {
    mistake: 'L20-OWN-PROPOSAL',
    design: 'locked-first',
    edits: [{ find: 'ctx.sign(content);\n  messagesOf(state).push(message);', replace: 'ctx.sign(content);' }],
  },
  {
    mistake: 'L20-OWN-PROPOSAL',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round))',
        replace: 'if (signer !== ctx.id && signer === ctx.proposer(height, round))',
      },
    ],
  },

  {
    mistake: 'L20-PREVOTES-TWICE',
    edits: [
      {
        find: 'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          "export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  const id = ctx.idOf(message.value);\n  if (state.step === 'prevote' && roundOf(state, state.round).proposals[id]) vote(state, 'prevote', ctx.isValid(message.value) ? id : null, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-STALE-AWAIT',
    edits: [
      {
        find: 'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n',
        replace:
          "export async function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): Promise<void> {\n  store(state, message, ctx);\n  const id = ctx.idOf(message.value);\n  if (state.step === 'propose' && roundOf(state, state.round).proposals[id]) {\n    await ctx.persist();\n    vote(state, 'prevote', ctx.isValid(message.value) ? id : null, ctx);\n  }\n",
      },
    ],
  },
  {
    mistake: 'L20-STALE-AWAIT',
    step: 2,
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n',
        replace:
          "export async function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): Promise<void> {\n  store(state, message, ctx);\n  const { proposals, prevotes } = roundOf(state, state.round);\n  for (const [id, { value }] of Object.entries(proposals)) {\n    if (state.step !== 'prevote' || !isQuorum(prevotes[id], ctx) || !ctx.isValid(value)) continue;\n    state.lockedValue = value;\n    state.lockedRound = state.round;\n    await ctx.persist();\n    vote(state, 'precommit', id, ctx);\n    break;\n  }\n",
      },
    ],
  },
  {
    mistake: 'L20-STALE-AWAIT',
    step: 2,
    edits: [
      {
        find: 'export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n',
        replace:
          'export async function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): Promise<void> {\n  store(state, message, ctx);\n  const { proposals, precommits } = roundOf(state, message.round);\n  for (const [id, { value }] of Object.entries(proposals)) {\n    if (!isQuorum(precommits[id], ctx) || !ctx.isValid(value)) continue;\n    await ctx.persist();\n    ctx.commit(value);\n    startNextHeight(state, ctx);\n    break;\n  }\n',
      },
    ],
  },
  {
    mistake: 'L20-STALE-AWAIT',
    step: 3,
    edits: [
      {
        find: 'export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {',
        replace:
          'export async function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): Promise<void> {',
      },
      {
        find: "if (step === 'propose' && state.step === 'propose') vote(state, 'prevote', null, ctx);",
        replace:
          "if (step === 'propose' && state.step === 'propose') {\n    await ctx.persist();\n    vote(state, 'prevote', null, ctx);\n  }",
      },
    ],
  },
  {
    mistake: 'L20-STALE-AWAIT',
    step: 3,
    edits: [
      {
        find: 'export function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): void {',
        replace:
          'export async function onTimeout(state: ValidatorState, { step, height, round }: Timeout, ctx: TendermintContext): Promise<void> {',
      },
      {
        find: "state.step === 'prevote') vote(state, 'precommit', null, ctx);",
        replace: "state.step === 'prevote') {\n    await ctx.persist();\n    vote(state, 'precommit', null, ctx);\n  }",
      },
    ],
  },

  {
    mistake: 'L20-INVALID-PREVOTED',
    edits: [{ find: 'const isAcceptable = ctx.isValid(value) &&', replace: 'const isAcceptable =' }],
    checkpointEdits: [
      {
        find: "vote(state, 'prevote', ctx.isValid(value) ? id : null, ctx);",
        replace: "vote(state, 'prevote', id, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-INVALID-SILENT',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round))',
        replace: 'if (signer === ctx.proposer(height, round) && ctx.isValid(message.value))',
      },
    ],
  },

  {
    mistake: 'L20-FALSY-VALUE',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round))',
        replace: 'if (signer === ctx.proposer(height, round) && message.value)',
      },
    ],
  },
  {
    mistake: 'L20-FALSY-VALUE',
    edits: [
      {
        find: 'const isAcceptable = ctx.isValid(value) &&',
        replace: 'const isAcceptable = Boolean(value) && ctx.isValid(value) &&',
      },
    ],
    checkpointEdits: [
      {
        find: "vote(state, 'prevote', ctx.isValid(value) ? id : null, ctx);",
        replace: "vote(state, 'prevote', value && ctx.isValid(value) ? id : null, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  tryRules(state, ctx);',
        replace:
          'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  prevoteRule(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  tryRules(state, ctx);',
        replace:
          "export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (message.round > state.round) skipRule(state, ctx);\n  if (!lockRule(state, ctx)) nilRule(state, ctx);\n  startVoteTimeout(state, 'prevote', ctx);",
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    design: 'awaited-writes',
    edits: [
      {
        find: '  store(state, message, ctx);\n  await tryRules(state, ctx);\n}\n\nexport async function onPrevote',
        replace:
          "  store(state, message, ctx);\n  const first = roundLogOf(state, state.round).proposals[0];\n  if (state.step === 'propose' && first && isJustified(state, first, ctx)) await vote(state, 'prevote', mayPrevote(state, first, ctx) ? ctx.idOf(first.value) : null, ctx);\n}\n\nexport async function onPrevote",
      },
      {
        find: '  await signAndBroadcast(state, { type, height, round, id }, ctx);\n  await tryRules(state, ctx);',
        replace: '  await signAndBroadcast(state, { type, height, round, id }, ctx);\n  startVoteTimeouts(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    design: 'locked-first',
    edits: [
      {
        find: '  if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);\n  await tryRules',
        replace:
          "  if (message.type !== 'proposal' && message.round === state.round && state.step === 'propose') return;\n  if (!messages.some(({ signature }) => signature === message.signature)) messages.push(message);\n  await tryRules",
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  tryRules(state, ctx);',
        replace:
          "export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  for (const rule of [decideRule, skipRule, prevoteRule, lockRule, nilRule]) rule(state, ctx);\n  startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);",
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  tryRules(state, ctx);',
        replace:
          "export function onProposal(state: ValidatorState, message: Signed<Proposal>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  while ([decideRule, skipRule, prevoteRule, lockRule].some((rule) => rule(state, ctx)));\n  startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);",
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'while (rules.some((rule) => rule(state, ctx))) {',
        replace: 'if (rules.some((rule) => rule(state, ctx))) {',
      },
    ],
  },
  {
    mistake: 'L20-ARRIVAL-ONLY',
    edits: [
      {
        find: 'while (rules.some((rule) => rule(state, ctx))) {',
        replace: 'for (const rule of rules) {\n    rule(state, ctx);',
      },
    ],
  },

  {
    mistake: 'L20-CURRENT-ROUND',
    edits: [{ find: 'of Object.values(roundsOf(state))) {', replace: 'of [roundOf(state, state.round)]) {' }],
  },
  {
    mistake: 'L20-CURRENT-ROUND',
    edits: [
      {
        find: 'export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n',
        replace:
          'export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  if (message.round < state.round) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-CURRENT-ROUND',
    design: 'locked-first',
    edits: [
      {
        find: "const rounds = new Set(messagesOf(state).filter(({ type }) => type === 'precommit').map(({ round }) => round));",
        replace: 'const rounds = new Set([state.round]);',
      },
    ],
  },
  {
    mistake: 'L20-CURRENT-ROUND',
    step: 3,
    design: 'replayed-log',
    edits: [
      {
        find: "    const [, type, id] = key.split('/') as [string, string, string];\n",
        replace:
          "    const [round, type, id] = key.split('/') as [string, string, string];\n    if (Number(round) !== state.round) continue;\n",
      },
    ],
  },

  {
    mistake: 'L20-GE',
    edits: [
      {
        find: 'return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: 'return 3 * powerOf(voters ?? [], ctx) >= 2 * ctx.totalPower;',
      },
    ],
  },
  {
    mistake: 'L20-GE',
    puzzle: {
      name: 'half-a-quorum',
      wrong: 'A validator treats half of the voting power as a quorum.',
      goal: 'Make a validator precommit a block without prevotes from more than two thirds of the voting power.',
      breaks: 'QUORUM',
      fix: 'Require more than two thirds of the voting power.',
      level: 3,
    },
    edits: [
      {
        find: '): boolean {\n  return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: '): boolean {\n  return 2 * powerOf(voters ?? [], ctx) >= ctx.totalPower;',
      },
    ],
  },
  {
    mistake: 'L20-GE',
    design: 'locked-first',
    edits: [{ find: 'return power * 3 > ctx.totalPower * 2;', replace: 'return power * 3 >= ctx.totalPower * 2;' }],
  },
  {
    mistake: 'L20-GE',
    design: 'replayed-log',
    edits: [
      { find: '>= Math.floor((2 * ctx.totalPower) / 3) + 1;', replace: '>= Math.floor((2 * ctx.totalPower) / 3);' },
    ],
  },
  {
    mistake: 'L20-GE',
    edits: [
      {
        find: 'return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: 'return 2 * powerOf(voters ?? [], ctx) > ctx.totalPower;',
      },
    ],
  },
  {
    mistake: 'L20-GE',
    edits: [
      {
        find: 'return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: 'return powerOf(voters ?? [], ctx) >= 2 * Math.floor((ctx.totalPower - 1) / 3) + 1;',
      },
    ],
  },

  {
    mistake: 'L20-NEXT-HEIGHT',
    edits: [{ find: '  state.lockedValue = null;\n  state.lockedRound = -1;\n', replace: '' }],
  },
  {
    mistake: 'L20-NEXT-HEIGHT',
    design: 'awaited-writes',
    edits: [{ find: '    validValue: null,\n    validRound: -1,\n', replace: '    validValue: null,\n' }],
  },
  {
    mistake: 'L20-NEXT-HEIGHT',
    edits: [{ find: 'state.lockedRound = -1;', replace: '' }],
  },
  {
    mistake: 'L20-NEXT-HEIGHT',
    edits: [{ find: 'state.lockedValue = null;', replace: '' }],
  },

  {
    mistake: 'L20-ONE-VOTE',
    edits: [
      {
        find: '  const messages = roundOf(state, round);\n',
        replace:
          '  const messages = roundOf(state, round);\n  if (Object.values(messages[`${type}s`]).some((voters) => voters.includes(signer))) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-ONE-VOTE',
    design: 'awaited-writes',
    edits: [
      {
        find: '  if (!(signer in tally.counted)) tally.total',
        replace: '  if (signer in tally.counted) return;\n  tally.total',
      },
    ],
  },
  {
    mistake: 'L20-ONE-VOTE',
    edits: [
      {
        find: 'const messages = roundOf(state, round);',
        replace:
          "const messages = roundOf(state, round);\n  if (type === 'prevote' && Object.values(messages.prevotes).flat().includes(signer)) return;",
      },
    ],
  },

  {
    mistake: 'L20-OWN-VOTE',
    edits: [
      {
        find: '${content.round}`] = message;\n  store(state, message, ctx);',
        replace: "${content.round}`] = message;\n  if (content.type === 'proposal') store(state, message, ctx);",
      },
    ],
  },
  {
    mistake: 'L20-OWN-VOTE',
    design: 'locked-first',
    edits: [
      {
        find: 'ctx.sign(content);\n  messagesOf(state).push(message);',
        replace: "ctx.sign(content);\n  if (content.type === 'proposal') messagesOf(state).push(message);",
      },
    ],
  },

  {
    mistake: 'L20-POOL-ROUNDS',
    edits: [
      {
        find: '  for (const { proposals, precommits } of Object.values(roundsOf(state))) {',
        replace: '  for (const { proposals } of Object.values(roundsOf(state))) {',
      },
      {
        find: 'if (!isQuorum(precommits[id], ctx) ||',
        replace:
          'const all = Object.values(roundsOf(state)).flatMap(({ precommits }) => precommits[id] ?? []);\n      if (!isQuorum([...new Set(all)], ctx) ||',
      },
    ],
  },
  {
    mistake: 'L20-POOL-ROUNDS',
    design: 'locked-first',
    edits: [
      {
        find: "![...rounds].some((round) => isQuorum(votersFor(state, 'precommit', round, ctx.idOf(value)), ctx))",
        replace:
          "!isQuorum(new Set([...rounds].flatMap((round) => [...votersFor(state, 'precommit', round, ctx.idOf(value))])), ctx)",
      },
    ],
  },
  {
    mistake: 'L20-POOL-ROUNDS',
    design: 'awaited-writes',
    edits: [
      {
        find: 'roundLogs.some(({ precommit }) => isQuorum(precommit.power[ctx.idOf(value)], ctx))',
        replace:
          'isQuorum(roundLogs.reduce((sum, { precommit }) => sum + (precommit.power[ctx.idOf(value)] ?? 0), 0), ctx)',
      },
    ],
  },
  {
    mistake: 'L20-POOL-ROUNDS',
    design: 'replayed-log',
    edits: [
      {
        find: 'const key = `${round}/${type}/${String(id)}`;',
        replace: "const key = `${type === 'precommit' && id !== null ? 0 : round}/${type}/${String(id)}`;",
      },
    ],
  },

  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round))',
        replace: 'if (signer === ctx.proposer(height, state.round))',
      },
    ],
  },
  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    step: 3,
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n',
        replace:
          'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  if (message.round !== state.round) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    design: 'replayed-log',
    edits: [
      {
        find: "  if (entry.kind === 'message') store(state, entry.message, ctx);\n",
        replace:
          "  if (entry.kind === 'message' && entry.message.round > state.round) return;\n  if (entry.kind === 'message') store(state, entry.message, ctx);\n",
      },
    ],
  },
  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    edits: [
      {
        find: 'if (signer === ctx.proposer(height, round))',
        replace: 'if (round === state.round && signer === ctx.proposer(height, round))',
      },
    ],
  },
  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    edits: [
      {
        find: 'if (height !== state.height) return;',
        replace: 'if (height !== state.height || round !== state.round) return;',
      },
    ],
  },
  {
    mistake: 'L20-OTHER-ROUND-DROPPED',
    edits: [
      {
        find: 'if (height !== state.height) return;',
        replace: 'if (height !== state.height || round > state.round) return;',
      },
    ],
  },

  {
    mistake: 'L20-HEADCOUNT',
    edits: [
      {
        find: 'return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: 'return 3 * (voters ?? []).length > 2 * (ctx.peers.length + 1);',
      },
    ],
  },
  {
    mistake: 'L20-HEADCOUNT',
    design: 'awaited-writes',
    edits: [
      {
        find: 'tally.power[id] = (tally.power[id] ?? 0) + ctx.power(signer);',
        replace: 'tally.power[id] = (tally.power[id] ?? 0) + ctx.totalPower / (ctx.peers.length + 1);',
      },
    ],
  },
  {
    mistake: 'L20-HEADCOUNT',
    step: 3,
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace: '3 * signersIn(roundOf(state, round)).length > ctx.peers.length + 1',
      },
    ],
  },
  {
    mistake: 'L20-HEADCOUNT',
    edits: [
      {
        find: 'return 3 * powerOf(voters ?? [], ctx) > 2 * ctx.totalPower;',
        replace: 'return 3 * (voters ?? []).length > 2 * ctx.totalPower;',
      },
    ],
  },

  {
    mistake: 'L20-DUPLICATE-VOTE',
    edits: [{ find: 'if (voters.includes(signer)) return votes;', replace: '' }],
  },

  {
    mistake: 'L20-MIXED-IDS',
    edits: [
      {
        find: '!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)',
        replace: '!isQuorum([...new Set(Object.values(prevotes).flat())], ctx) || !ctx.isValid(value)',
      },
    ],
  },
  {
    mistake: 'L20-MIXED-IDS',
    edits: [
      {
        find: '!isQuorum(precommits[id], ctx) || !ctx.isValid(value)',
        replace: '!isQuorum([...new Set(Object.values(precommits).flat())], ctx) || !ctx.isValid(value)',
      },
    ],
  },
  {
    mistake: 'L20-MIXED-IDS',
    edits: [
      {
        find: '!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)',
        replace: '!isQuorum([...new Set(Object.values(prevotes).flat())], ctx) || !ctx.isValid(value)',
      },
      {
        find: '!isQuorum(precommits[id], ctx) || !ctx.isValid(value)',
        replace: '!isQuorum([...new Set(Object.values(precommits).flat())], ctx) || !ctx.isValid(value)',
      },
    ],
  },
  {
    mistake: 'L20-MIXED-IDS',
    edits: [
      {
        find: "state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)",
        replace:
          "state.step !== 'prevote' || !isQuorum([...new Set(Object.values(roundOf(state, state.round).prevotes).flat())], ctx)",
      },
    ],
  },

  {
    mistake: 'L20-INVALID-QUORUM',
    edits: [{ find: '!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)', replace: '!isQuorum(prevotes[id], ctx)' }],
  },
  {
    mistake: 'L20-INVALID-QUORUM',
    edits: [
      { find: '!isQuorum(precommits[id], ctx) || !ctx.isValid(value)', replace: '!isQuorum(precommits[id], ctx)' },
    ],
  },
  {
    mistake: 'L20-INVALID-QUORUM',
    edits: [
      { find: '!isQuorum(prevotes[id], ctx) || !ctx.isValid(value)', replace: '!isQuorum(prevotes[id], ctx)' },
      { find: '!isQuorum(precommits[id], ctx) || !ctx.isValid(value)', replace: '!isQuorum(precommits[id], ctx)' },
    ],
  },

  {
    mistake: 'L20-ONE-PROPOSAL',
    edits: [
      {
        find: 'roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;',
        replace:
          'if (Object.keys(roundOf(state, round).proposals).length === 0) roundOf(state, round).proposals[ctx.idOf(message.value)] ??= message;',
      },
    ],
  },

  {
    mistake: 'L20-NO-NIL-RULE',
    edits: [{ find: 'lockRule, nilRule]', replace: 'lockRule]' }],
  },

  {
    mistake: 'L20-PRECOMMIT-EARLY',
    edits: [
      {
        find: "state.step !== 'prevote' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)",
        replace: "state.step === 'precommit' || !isQuorum(roundOf(state, state.round).prevotes[NIL], ctx)",
      },
    ],
  },

  {
    mistake: 'L20-LOCK-NOT-RECORDED',
    edits: [{ find: '      state.lockedValue = value;\n      state.lockedRound = round;\n', replace: '' }],
  },
  {
    mistake: 'L20-LOCK-NOT-RECORDED',
    design: 'replayed-log',
    edits: [{ find: '    lock(state, value, round);\n', replace: '    if (round < 0) lock(state, value, round);\n' }],
  },
  {
    mistake: 'L20-LOCK-NOT-RECORDED',
    edits: [{ find: 'state.lockedValue = value;', replace: 'state.lockedValue = id;' }],
  },
  {
    mistake: 'L20-LOCK-NOT-RECORDED',
    edits: [{ find: 'state.lockedRound = round;', replace: '' }],
  },

  {
    mistake: 'L20-OLD-MESSAGES',
    edits: [{ find: 'state.log = {};', replace: '' }],
  },

  {
    mistake: 'L20-NO-NEXT-ROUND',
    edits: [
      {
        find: 'startRound(state, 0, ctx);\n  void ctx.persist();',
        replace: "state.round = 0;\n  state.step = 'propose';\n  void ctx.persist();",
      },
    ],
  },
  {
    mistake: 'L20-NO-NEXT-ROUND',
    edits: [
      {
        find: 'startRound(state, 0, ctx);\n  void ctx.persist();',
        replace: 'state.round = 0;\n  void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L20-NO-NEXT-ROUND',
    step: 3,
    edits: [
      {
        find: 'startRound(state, 0, ctx);\n  void ctx.persist();',
        replace: 'startRound(state, state.round, ctx);\n  void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L20-COMMIT-LATE',
    edits: [
      {
        find: 'ctx.commit(value);\n      startNextHeight(state, ctx);',
        replace: 'startNextHeight(state, ctx);\n      ctx.commit(value);',
      },
    ],
  },

  {
    mistake: 'L20-HEIGHT-UNSAVED',
    edits: [{ find: 'startRound(state, 0, ctx);\n  void ctx.persist();', replace: 'startRound(state, 0, ctx);' }],
  },

  {
    mistake: 'L20-DECIDES-UNSAVED',
    edits: [
      {
        find: '  store(state, message, ctx);\n  void ctx.persist();\n',
        replace:
          "  store(state, message, ctx);\n  if (content.type === 'precommit') decideRule(state, ctx);\n  void ctx.persist();\n",
      },
    ],
  },

  {
    mistake: 'L20-DECIDES-IN-STEP',
    edits: [
      {
        find: '!isQuorum(precommits[id], ctx) || !ctx.isValid(value)',
        replace: "state.step !== 'precommit' || !isQuorum(precommits[id], ctx) || !ctx.isValid(value)",
      },
    ],
  },

  {
    mistake: 'L20-STALE-TIMER',
    edits: [
      {
        find: '  if (height !== state.height || round !== state.round) return;\n',
        replace: '  if (height !== state.height) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    edits: [
      {
        find: '  if (height !== state.height || round !== state.round) return;\n',
        replace: '  if (round !== state.round) return;\n',
      },
      { find: '{ step, height, round }: Timeout, ctx', replace: '{ step, round }: Timeout, ctx' },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    puzzle: {
      name: 'late-timeout',
      wrong: 'A validator prevotes nil when its propose timeout fires, even if it has already left the propose step.',
      goal: 'Make a validator send two conflicting votes in the same round.',
      breaks: 'TM-NO-EQUIV',
      fix: 'Act on the propose timeout only while still in the propose step.',
      level: 3,
    },
    edits: [
      {
        find: "return;\n  if (step === 'propose' && state.step === 'propose') vote",
        replace: "return;\n  if (step === 'propose') vote",
      },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    edits: [
      { find: "if (step === 'prevote' && state.step === 'prevote') vote", replace: "if (step === 'prevote') vote" },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    design: 'locked-first',
    edits: [
      {
        find: '  if (height !== state.height || round !== state.round) return;\n',
        replace: '  if (height !== state.height) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    design: 'awaited-writes',
    edits: [
      {
        find: '  if (timeout.height !== state.height || timeout.round !== state.round) return;\n',
        replace: '  if (timeout.height !== state.height || timeout.round > state.round) return;\n',
      },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    design: 'replayed-log',
    edits: [
      {
        find: 'timeout.height === state.height && timeout.round === state.round',
        replace: 'timeout.height === state.height',
      },
      { find: '  if (round !== state.round) return;\n', replace: '  if (round > state.round) return;\n' },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    edits: [{ find: 'if (height !== state.height || round !== state.round) return;', replace: '' }],
  },
  {
    mistake: 'L20-STALE-TIMER',
    edits: [
      {
        find: 'height !== state.height || round !== state.round',
        replace: 'height !== state.height && round !== state.round',
      },
    ],
  },
  {
    mistake: 'L20-STALE-TIMER',
    edits: [
      { find: "step === 'propose' && state.step === 'propose'", replace: "step === 'propose'" },
      { find: "step === 'prevote' && state.step === 'prevote'", replace: "step === 'prevote'" },
    ],
  },

  {
    mistake: 'L20-PRECOMMIT-TIMEOUT-STEP',
    edits: [
      {
        find: "if (step === 'precommit') startRound(state, round + 1, ctx);",
        replace: "if (step === 'precommit' && state.step === step) startRound(state, round + 1, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: 'export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          "export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (skipRule(state, ctx)) {\n    while ([prevoteRule, lockRule, nilRule].some((rule) => rule(state, ctx)));\n    startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          "export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (skipRule(state, ctx)) {\n    prevoteRule(state, ctx);\n    startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: 'export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          "export function onPrecommit(state: ValidatorState, message: Signed<Precommit>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (skipRule(state, ctx)) {\n    decideRule(state, ctx);\n    startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: "if (step === 'precommit') startRound(state, round + 1, ctx);",
        replace:
          "if (step === 'precommit') {\n    startRound(state, round + 1, ctx);\n    while ([prevoteRule, lockRule, nilRule].some((rule) => rule(state, ctx)));\n    startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: "if (step === 'precommit') startRound(state, round + 1, ctx);\n  tryRules(state, ctx);",
        replace: "if (step === 'precommit') startRound(state, round + 1, ctx);",
      },
    ],
  },
  {
    mistake: 'L20-RULES-AFTER-ROUND',
    edits: [
      {
        find: "if (step === 'precommit') startRound(state, round + 1, ctx);",
        replace: "if (step === 'precommit') return startRound(state, round + 1, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-NIL-ENDS-ROUND',
    edits: [
      {
        find: "  startVoteTimeout(state, 'precommit', ctx);\n",
        replace:
          "  startVoteTimeout(state, 'precommit', ctx);\n  if (isQuorum(roundOf(state, state.round).precommits[NIL], ctx)) startRound(state, state.round + 1, ctx);\n",
      },
    ],
  },
  {
    mistake: 'L20-NIL-ENDS-ROUND',
    edits: [
      {
        find: 'state.own[key] = true;',
        replace: "if (step === 'precommit') return startRound(state, round + 1, ctx);\n  state.own[key] = true;",
      },
    ],
  },
  {
    mistake: 'L20-NIL-ENDS-ROUND',
    edits: [
      {
        find: 'if (laterRounds.length === 0) return false;',
        replace:
          'if (isQuorum(roundOf(state, state.round).precommits[NIL], ctx)) laterRounds.push(state.round + 1);\n  if (laterRounds.length === 0) return false;',
      },
    ],
  },

  {
    mistake: 'L20-SKIP-TOO-EASY',
    edits: [{ find: 'ctx) > ctx.totalPower);', replace: 'ctx) >= ctx.totalPower);' }],
  },
  {
    mistake: 'L20-SKIP-TOO-EASY',
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace: 'Object.keys({ ...roundOf(state, round).prevotes, ...roundOf(state, round).precommits }).length > 0',
      },
    ],
  },
  {
    mistake: 'L20-SKIP-TOO-EASY',
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace:
          '3 * powerOf([...Object.values(roundOf(state, round).prevotes), ...Object.values(roundOf(state, round).precommits)].flat(), ctx) > ctx.totalPower',
      },
    ],
  },
  {
    mistake: 'L20-SKIP-TOO-EASY',
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace:
          '3 * powerOf([...new Set(Object.entries(roundsOf(state)).flatMap(([other, messages]) => (Number(other) > state.round ? signersIn(messages) : [])))], ctx) > ctx.totalPower',
      },
    ],
  },

  {
    mistake: 'L20-NO-SKIP',
    edits: [{ find: 'decideRule, skipRule,', replace: 'decideRule,' }],
  },
  {
    mistake: 'L20-NO-SKIP',
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace:
          'Object.keys(roundOf(state, round).proposals).length > 0 && 3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
      },
    ],
  },
  {
    mistake: 'L20-NO-SKIP',
    edits: [
      {
        find: '3 * powerOf(signersIn(roundOf(state, round)), ctx) > ctx.totalPower',
        replace:
          '3 * powerOf([...new Set(Object.values(roundOf(state, round).prevotes).flat())], ctx) > ctx.totalPower',
      },
    ],
  },
  {
    mistake: 'L20-NO-SKIP',
    edits: [{ find: 'round > state.round &&', replace: 'round === state.round + 1 &&' }],
  },

  {
    mistake: 'L20-PRECOMMITS-TWICE',
    edits: [
      {
        find: "if (step === 'prevote') {\n      state.lockedValue",
        replace: 'if (state.lockedRound !== round) {\n      state.lockedValue',
      },
    ],
    checkpointEdits: [
      {
        find: "if (step !== 'prevote') return false;",
        replace: "if (step === 'propose' || state.lockedRound === round) return false;",
      },
    ],
  },

  {
    mistake: 'L20-TIMEOUT-MARKS',
    edits: [{ find: 'state.own = {};', replace: '' }],
  },
  {
    mistake: 'L20-TIMEOUT-MARKS',
    edits: [{ find: 'const key = `${step} ${round}`;', replace: 'const key = step;' }],
  },
  {
    mistake: 'L20-TIMEOUT-MARKS',
    edits: [
      { find: 'state.own = {};', replace: '' },
      {
        find: "if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));",
        replace:
          "if (ctx.proposer(height, round) !== ctx.id) {\n    if (!state.own[`propose ${round}`]) ctx.schedule({ step: 'propose', height, round }, timeoutMs(round));\n    state.own[`propose ${round}`] = true;\n    return;\n  }",
      },
    ],
  },

  {
    mistake: 'L20-TIMEOUT-QUORUM',
    edits: [
      {
        find: '!isQuorum([...new Set(Object.values(votes).flat())], ctx)',
        replace: '!Object.values(votes).some((voters) => isQuorum(voters, ctx))',
      },
    ],
  },
  {
    mistake: 'L20-TIMEOUT-QUORUM',
    edits: [{ find: "step === 'prevote' && state.step !== step", replace: 'state.step !== step' }],
  },

  {
    mistake: 'L20-TIMEOUTS-FIXED',
    edits: [{ find: 'TIMEOUT_INCREMENT_MS = 60;', replace: 'TIMEOUT_INCREMENT_MS = 0;' }],
  },
  {
    mistake: 'L20-TIMEOUTS-FIXED',
    edits: [
      {
        find: '  state.own[key] = true;\n  ctx.schedule({ step, height, round }, timeoutMs(round));',
        replace: '  state.own[key] = true;\n  ctx.schedule({ step, height, round }, timeoutMs(0));',
      },
    ],
  },
  {
    mistake: 'L20-TIMEOUTS-FIXED',
    edits: [
      {
        find: 'INITIAL_TIMEOUT_MS + round * TIMEOUT_INCREMENT_MS',
        replace: 'Math.min(2000, INITIAL_TIMEOUT_MS + round * TIMEOUT_INCREMENT_MS)',
      },
    ],
  },

  {
    mistake: 'L20-LOCK-RESET',
    puzzle: {
      name: 'lost-lock',
      wrong: 'A validator clears its lock when it starts a new round.',
      goal: 'Make a validator precommit one block, then prevote another block without a prevote quorum that unlocks it.',
      breaks: 'LOCK',
      fix: 'Keep the lock from round to round, and clear it only at the next height.',
      level: 3,
      setup: [{ do: 'deliver', until: { node: 'S3', field: 'lockedRound', is: 0 } }],
    },
    edits: [
      {
        find: "const { height } = state;\n  state.round = round;\n  state.step = 'propose';",
        replace:
          "const { height } = state;\n  state.round = round;\n  state.step = 'propose';\n  state.lockedValue = null;\n  state.lockedRound = -1;",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-RESET',
    edits: [
      {
        find: "  if (step === 'precommit') startRound(state, round + 1, ctx);\n",
        replace:
          "  if (step === 'precommit') {\n    state.lockedRound = -1;\n    startRound(state, round + 1, ctx);\n  }\n",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-RESET',
    design: 'locked-first',
    edits: [
      {
        find: "  state.round = round;\n  state.step = 'propose';\n",
        replace: "  state.round = round;\n  state.step = 'propose';\n  state.lockedRound = -1;\n",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-RESET',
    design: 'awaited-writes',
    edits: [
      {
        find: 'if (lockedRound === -1 || ctx.idOf(lockedValue) === ctx.idOf(value)) return true;',
        replace:
          'if (lockedRound < validRound || validRound === -1 || ctx.idOf(lockedValue) === ctx.idOf(value)) return true;',
      },
    ],
  },
  {
    mistake: 'L20-LOCK-RESET',
    edits: [{ find: '(canVoteFreely || ctx.idOf(state.lockedValue) === id)', replace: 'true' }],
    checkpointEdits: [{ find: '(lockedRound === -1 || ctx.idOf(state.lockedValue) === id)', replace: 'true' }],
  },

  {
    mistake: 'L20-NIL-UNLOCK',
    edits: [
      {
        find: 'prevotes[NIL], ctx)) return false;\n',
        replace:
          'prevotes[NIL], ctx)) return false;\n  Object.assign(state, { lockedValue: null, lockedRound: -1 });\n',
      },
    ],
  },
  {
    mistake: 'L20-NIL-UNLOCK',
    edits: [
      {
        find: "  if (step === 'precommit') startRound(state, round + 1, ctx);\n",
        replace:
          "  if (step === 'precommit' && isQuorum(roundOf(state, round).prevotes[NIL], ctx)) Object.assign(state, { lockedValue: null, lockedRound: -1 });\n  if (step === 'precommit') startRound(state, round + 1, ctx);\n",
      },
    ],
  },
  {
    mistake: 'L20-NIL-UNLOCK',
    design: 'locked-first',
    edits: [
      {
        find: 'state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed,',
        replace: 'state.lockedRound >= 0 && ctx.idOf(state.lockedValue) !== proposed ? null : proposed,',
      },
    ],
  },
  {
    mistake: 'L20-NIL-UNLOCK',
    design: 'awaited-writes',
    edits: [
      {
        find: "  if (state.step === 'prevote' && isQuorum(current.prevote.power[NIL], ctx)) return",
        replace:
          "  if (isQuorum(current.prevote.power[NIL], ctx)) state.lockedRound = -1;\n  if (state.step === 'prevote' && isQuorum(current.prevote.power[NIL], ctx)) return",
      },
    ],
  },

  {
    mistake: 'L20-LOCK-ROUND-ZERO',
    edits: [
      {
        find: '(canVoteFreely || ctx.idOf(state.lockedValue) === id)',
        replace: '(lockedRound <= 0 || canVoteFreely || ctx.idOf(state.lockedValue) === id)',
      },
    ],
    checkpointEdits: [
      {
        find: '(lockedRound === -1 || ctx.idOf(state.lockedValue) === id)',
        replace: '(lockedRound <= 0 || ctx.idOf(state.lockedValue) === id)',
      },
    ],
  },

  {
    mistake: 'L20-NIL-VOTE-UNLOCKS',
    edits: [
      {
        find: 'state.step = type satisfies Step;',
        replace:
          "if (type === 'precommit' && id === null) Object.assign(state, { lockedValue: null, lockedRound: -1 });\n  state.step = type satisfies Step;",
      },
    ],
  },
  {
    mistake: 'L20-NIL-VOTE-UNLOCKS',
    edits: [
      {
        find: "if (step === 'prevote' && state.step === 'prevote') vote",
        replace:
          "if (step === 'prevote' && state.step === 'prevote') Object.assign(state, { lockedValue: null, lockedRound: -1 });\n  if (step === 'prevote' && state.step === 'prevote') vote",
      },
    ],
  },

  {
    mistake: 'L20-SKIP-UNLOCKS',
    edits: [
      {
        find: 'startRound(state, Math.max(...laterRounds), ctx);',
        replace:
          'Object.assign(state, { lockedValue: null, lockedRound: -1 });\n  startRound(state, Math.max(...laterRounds), ctx);',
      },
    ],
  },

  {
    mistake: 'L20-LOCKED-VALUE-REFUSED',
    edits: [
      {
        find: '(canVoteFreely || ctx.idOf(state.lockedValue) === id)',
        replace: '(canVoteFreely || state.lockedValue === id)',
      },
    ],
    checkpointEdits: [
      {
        find: '(lockedRound === -1 || ctx.idOf(state.lockedValue) === id)',
        replace: '(lockedRound === -1 || state.lockedValue === id)',
      },
    ],
  },

  {
    mistake: 'L20-LOCKED-SILENT',
    edits: [
      {
        find: "vote(state, 'prevote', isAcceptable ? id : null, ctx);",
        replace:
          "if (!isAcceptable && ctx.isValid(value)) return false;\n    vote(state, 'prevote', isAcceptable ? id : null, ctx);",
      },
    ],
  },

  {
    mistake: 'L20-LOCK-STAYS-OLD',
    step: 6,
    edits: [
      {
        find: 'state.lockedValue = value;\n      state.lockedRound = round;',
        replace:
          'if (state.lockedRound < 0 || ctx.idOf(state.lockedValue) !== id) {\n        state.lockedValue = value;\n        state.lockedRound = round;\n      }',
      },
    ],
  },
  {
    mistake: 'L20-LOCK-STAYS-OLD',
    edits: [
      {
        find: 'state.lockedValue = value;\n      state.lockedRound = round;',
        replace: 'if (state.lockedRound < 0) Object.assign(state, { lockedValue: value, lockedRound: round });',
      },
    ],
  },

  {
    mistake: 'L20-VALID-LOCKED',
    edits: [
      {
        find: "if (step === 'propose' || state.validRound === round) return false;",
        replace: "if (step !== 'prevote' || state.validRound === round) return false;",
      },
    ],
  },
  {
    mistake: 'L20-VALID-LOCKED',
    edits: [
      { find: '  const { validRound } = state;\n', replace: '  const validRound = state.lockedRound;\n' },
      { find: 'validRound >= 0 ? state.validValue :', replace: 'validRound >= 0 ? state.lockedValue :' },
    ],
  },
  {
    mistake: 'L20-VALID-LOCKED',
    design: 'awaited-writes',
    edits: [{ find: '  if (prevoted) {\n', replace: "  if (prevoted && state.step === 'prevote') {\n" }],
  },
  {
    mistake: 'L20-VALID-LOCKED',
    design: 'replayed-log',
    edits: [
      {
        find: 'value: state.validRound < 0 ? ctx.getValue() : state.validValue, validRound: state.validRound }',
        replace: 'value: state.lockedRound < 0 ? ctx.getValue() : state.lockedValue, validRound: state.lockedRound }',
      },
    ],
  },
  {
    mistake: 'L20-VALID-LOCKED',
    edits: [
      {
        find: "step === 'propose' || state.validRound === round",
        replace:
          "step === 'propose' || state.validRound === round || (step === 'precommit' && state.own['last'] !== 'prevote')",
      },
      {
        find: 'const { type, height, round, signer } = message;',
        replace: "const { type, height, round, signer } = message;\n  state.own['last'] = type;",
      },
    ],
  },

  {
    mistake: 'L20-VALID-ROUND-ZERO',
    edits: [
      {
        find: 'const value = validRound >= 0 ? state.validValue : ctx.getValue();',
        replace: 'const value = validRound > 0 ? state.validValue : ctx.getValue();',
      },
    ],
  },
  {
    mistake: 'L20-VALID-ROUND-ZERO',
    edits: [
      {
        find: 'const { validRound } = state;',
        replace: 'const validRound = state.validRound > 0 ? state.validRound : -1;',
      },
    ],
  },

  {
    mistake: 'L20-WRONG-VALID-ROUND',
    edits: [
      {
        find: "type: 'proposal', height, round, value, validRound }",
        replace: "type: 'proposal', height, round, value, validRound: validRound < 0 ? -1 : round - 1 }",
      },
    ],
  },

  {
    mistake: 'L20-VALID-ONCE',
    edits: [
      {
        find: "step === 'propose' || state.validRound === round",
        replace: "step === 'propose' || (step === 'precommit' && state.validRound >= 0)",
      },
      {
        find: 'state.validValue = value;\n    state.validRound = round;',
        replace: 'if (state.validRound < 0) Object.assign(state, { validValue: value, validRound: round });',
      },
    ],
  },

  {
    mistake: 'L20-OLD-POLKA',
    edits: [
      {
        find: 'const canVoteFreely = validRound >= 0 ? lockedRound <= validRound : lockedRound === -1;',
        replace: 'const canVoteFreely = validRound >= 0 || lockedRound === -1;',
      },
    ],
  },
  {
    mistake: 'L20-OLD-POLKA',
    design: 'replayed-log',
    edits: [
      { find: '(ready.validRound !== -1 && ready.validRound >= lockedRound)', replace: 'ready.validRound !== -1' },
    ],
  },
  {
    mistake: 'L20-OLD-POLKA',
    design: 'locked-first',
    edits: [
      {
        find: 'state.lockedRound >= 0 ? ctx.idOf(state.lockedValue) : proposed,',
        replace: 'state.lockedRound >= 0 && (found?.validRound ?? -1) < 0 ? ctx.idOf(state.lockedValue) : proposed,',
      },
    ],
  },

  {
    mistake: 'L20-TRUST-VR',
    edits: [
      {
        find: 'if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [
      {
        find: '!isQuorum(roundOf(state, validRound).prevotes[id], ctx)',
        replace: '(roundOf(state, validRound).prevotes[id] ?? []).length === 0',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [
      { find: 'if (validRound >= round) continue;', replace: '' },
      { find: 'validRound).prevotes[id], ctx))', replace: 'validRound).prevotes[id], ctx) && validRound < round)' },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    design: 'awaited-writes',
    edits: [
      {
        find: '  return validRound === -1 || (validRound < round && isQuorum(roundLogOf(state, validRound).prevote.power[ctx.idOf(value)], ctx));',
        replace: '  return validRound === -1 || (validRound < round && ctx.isValid(value));',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    design: 'replayed-log',
    edits: [
      {
        find: "validRound === -1 || (validRound < round && isQuorum(votersOf(state, validRound, 'prevote', ctx.idOf(value)), ctx))",
        replace: 'validRound < round && (validRound === -1 || value !== undefined)',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [
      {
        find: 'roundOf(state, validRound).prevotes[id]',
        replace: '[...new Set(Object.values(roundOf(state, validRound).prevotes).flat())]',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [{ find: 'if (validRound >= round) continue;', replace: 'if (validRound > round) continue;' }],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [
      {
        find: 'if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
        replace: 'if (validRound > 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
      },
    ],
  },
  {
    mistake: 'L20-TRUST-VR',
    edits: [
      {
        find: 'if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
        replace:
          'if (lockedRound >= 0 && validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
      },
    ],
  },

  {
    mistake: 'L20-NIL-WITHOUT-PROOF',
    edits: [
      {
        find: 'if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) continue;',
        replace:
          "if (validRound >= 0 && !isQuorum(roundOf(state, validRound).prevotes[id], ctx)) {\n      vote(state, 'prevote', null, ctx);\n      return true;\n    }",
      },
    ],
  },

  {
    mistake: 'L20-LATE-PROOF',
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          "export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (message.round < state.round) {\n    while ([prevoteRule, lockRule, nilRule].some((rule) => rule(state, ctx)));\n    startVoteTimeout(state, 'prevote', ctx);\n    startVoteTimeout(state, 'precommit', ctx);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L20-LATE-PROOF',
    edits: [
      {
        find: 'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);',
        replace:
          'export function onPrevote(state: ValidatorState, message: Signed<Prevote>, ctx: TendermintContext): void {\n  store(state, message, ctx);\n  if (message.round < state.round) return;',
      },
    ],
  },

  {
    mistake: 'L20-PROOF-ROUND',
    edits: [
      {
        find: '!isQuorum(roundOf(state, validRound).prevotes[id], ctx)',
        replace: '!isQuorum(roundOf(state, round - 1).prevotes[id], ctx)',
      },
    ],
  },
  {
    mistake: 'L20-PROOF-ROUND',
    edits: [{ find: 'roundOf(state, validRound).prevotes[id]', replace: 'roundOf(state, round).prevotes[id]' }],
  },
  {
    mistake: 'L20-PROOF-ROUND',
    edits: [
      { find: 'roundOf(state, validRound).prevotes[id]', replace: 'roundOf(state, state.validRound).prevotes[id]' },
    ],
  },

  {
    mistake: 'L20-NO-OVERRIDE',
    edits: [
      { find: 'validRound >= 0 ? lockedRound <= validRound : lockedRound === -1', replace: 'lockedRound === -1' },
    ],
  },

  {
    mistake: 'L20-OVERRIDE-REVERSED',
    edits: [
      {
        find: 'validRound >= 0 ? lockedRound <= validRound : lockedRound === -1',
        replace: 'lockedRound === -1 || (validRound >= 0 && lockedRound >= validRound)',
      },
    ],
  },

  {
    mistake: 'L20-PROPOSAL-STOPS-TIMEOUT',
    edits: [
      {
        find: "step === 'propose' && state.step === 'propose'",
        replace:
          "step === 'propose' && state.step === 'propose' && Object.keys(roundOf(state, round).proposals).length === 0",
      },
    ],
  },

  {
    mistake: 'L20-LOCK-VOLATILE',
    edits: [
      {
        find: "  if (state.step === 'propose') startRound(state, state.round, ctx);\n",
        replace:
          "  Object.assign(state, { lockedValue: null, lockedRound: -1 });\n  if (state.step === 'propose') startRound(state, state.round, ctx);\n",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-VOLATILE',
    edits: [
      {
        find: "      state.lockedValue = value;\n      state.lockedRound = round;\n      vote(state, 'precommit', id, ctx);\n",
        replace:
          "      vote(state, 'precommit', id, ctx);\n      state.lockedValue = value;\n      state.lockedRound = round;\n",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-VOLATILE',
    design: 'locked-first',
    second: true,
    edits: [
      {
        find: "  if (state.step === 'propose') await enterRound(state, state.round, ctx);\n  await tryRules",
        replace:
          "  state.lockedRound = -1;\n  if (state.step === 'propose') await enterRound(state, state.round, ctx);\n  await tryRules",
      },
    ],
  },
  {
    mistake: 'L20-LOCK-VOLATILE',
    design: 'awaited-writes',
    second: true,
    edits: [
      {
        find: "    state.lockedValue = prevoted.value;\n    state.lockedRound = state.round;\n    return vote(state, 'precommit', ctx.idOf(prevoted.value), ctx);",
        replace:
          "    const voted = vote(state, 'precommit', ctx.idOf(prevoted.value), ctx);\n    state.lockedValue = prevoted.value;\n    state.lockedRound = state.round;\n    return voted;",
      },
    ],
  },

  {
    mistake: 'L20-UNSENT',
    edits: [
      {
        find: '    store(state, message, ctx);\n    ctx.broadcast(message);\n',
        replace: '    store(state, message, ctx);\n',
      },
    ],
  },
  {
    mistake: 'L20-UNSENT',
    edits: [{ find: '    store(state, message, ctx);\n    ctx.broadcast(message);\n', replace: '' }],
  },
  {
    mistake: 'L20-UNSENT',
    design: 'locked-first',
    edits: [{ find: '  for (const message of messagesOf(state)) ctx.broadcast(message);\n', replace: '' }],
  },
  {
    mistake: 'L20-UNSENT',
    design: 'awaited-writes',
    edits: [{ find: '  for (const message of signed) ctx.broadcast(message);\n', replace: '' }],
  },
  {
    mistake: 'L20-UNSENT',
    design: 'replayed-log',
    edits: [
      {
        find: "  for (const entry of log) if (entry.kind === 'message' && entry.message.signer === ctx.id) ctx.broadcast(entry.message);\n",
        replace: '',
      },
    ],
  },
  {
    mistake: 'L20-UNSENT',
    edits: [
      {
        find: 'state.signed[`${content.type} ${content.round}`] = message;',
        replace: "state.signed[content.type === 'proposal' ? `proposal ${content.round}` : content.type] = message;",
      },
    ],
  },
  {
    mistake: 'L20-UNSENT',
    edits: [{ find: 'store(state, message, ctx);\n    ctx.broadcast(message);', replace: 'ctx.broadcast(message);' }],
  },

  {
    mistake: 'L20-ROUND-RESET',
    edits: [
      {
        find: "  if (state.step === 'propose') startRound(state, state.round, ctx);\n",
        replace: "  if (state.step === 'propose') startRound(state, 0, ctx);\n",
      },
    ],
  },

  {
    mistake: 'L20-HALF-WRITE',
    edits: [
      {
        find: '  startRound(state, 0, ctx);\n  void ctx.persist();\n',
        replace: '  void ctx.persist();\n  startRound(state, 0, ctx);\n',
      },
    ],
  },

  {
    mistake: 'L20-RESTART-STALLS',
    edits: [
      { find: 'if (key in state.own) return;', replace: 'if (`started ${key}` in state.signed) return;' },
      { find: '  state.own[key] = true;', replace: '  state.signed[`started ${key}`] = null;' },
      {
        find: '    store(state, message, ctx);\n    ctx.broadcast(message);',
        replace: '    if (!message) continue;\n    store(state, message, ctx);\n    ctx.broadcast(message);',
      },
    ],
  },
  {
    mistake: 'L20-RESTART-STALLS',
    edits: [
      {
        find: "if (state.step === 'propose') startRound(state, state.round, ctx);",
        replace: "if (state.step !== 'propose') return;\n  startRound(state, state.round, ctx);",
      },
    ],
  },

  // Bugs that match no named mistake.
  {
    about: "persists that a timeout was started, and so doesn't start it again after a restart",
    step: 7,
    edits: [
      { find: 'key in state.own) return;', replace: 'state.signed[`timeout ${key}`]) return;' },
      {
        find: '  state.own[key] = true;\n',
        replace: '  state.signed[`timeout ${key}`] = { step };\n  void ctx.persist();\n',
      },
      {
        find: 'for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {\n',
        replace:
          'for (const message of Object.values(state.signed as Record<string, Signed<TendermintMessage>>)) {\n    if (!message.signer) continue;\n',
      },
    ],
  },
  {
    about: 'starts only the propose timeout again after a restart',
    step: 7,
    design: 'awaited-writes',
    edits: [
      {
        find: "  await (state.step === 'propose' ? startRound(state, state.round, ctx) : tryRules(state, ctx));\n",
        replace:
          "  if (state.step === 'propose') return startRound(state, state.round, ctx);\n  for (const step of ['prevote', 'precommit']) state.own[`${state.round} ${step}`] = true;\n  await tryRules(state, ctx);\n",
      },
    ],
  },
  {
    about: 'counts its own vote towards a decision while the write is in flight',
    step: 2,
    design: 'awaited-writes',
    edits: [
      {
        find: '  await ctx.persist();\n  ctx.broadcast(message);\n  store(state, message, ctx);\n',
        replace:
          '  store(state, message, ctx);\n  const decided = decidedValue(state, ctx);\n  await (decided ? startNextHeight(state, decided.value, ctx) : ctx.persist());\n  ctx.broadcast(message);\n',
      },
    ],
  },
  {
    about: "starts no propose timeout if the round has a proposal, even one that it can't vote on",
    step: 6,
    edits: [
      {
        find: '  if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule(',
        replace:
          '  if (ctx.proposer(height, round) !== ctx.id && Object.keys(roundOf(state, round).proposals).length > 0) return;\n  if (ctx.proposer(height, round) !== ctx.id) return ctx.schedule(',
      },
    ],
  },
  {
    about: 'starts round 0 after persisting the next height, even if it has moved on during the write',
    step: 3,
    design: 'awaited-writes',
    edits: [
      {
        find: "  if (state.height === height && state.round === 0 && state.step === 'propose') await startRound(",
        replace: '  if (state.height === height) await startRound(',
      },
    ],
  },
  {
    about: 'a restart resets validValue',
    step: 7,
    edits: [
      {
        find: "  if (state.step === 'propose') startRound(state, state.round, ctx);",
        replace:
          "  Object.assign(state, { validValue: null, validRound: -1 });\n  if (state.step === 'propose') startRound(state, state.round, ctx);",
      },
    ],
  },
  {
    about: 'a message waits for a mutex, and then counts even if the height has changed',
    step: 3,
    design: 'awaited-writes',
    edits: [
      { find: '  if (message.height !== state.height) return;\n', replace: '' },
      ...['Proposal', 'Prevote', 'Precommit'].map((type) => ({
        find: `Signed<${type}>, ctx: TendermintContext): Promise<void> {\n  store(state, message, ctx);\n  await tryRules(state, ctx);`,
        replace: `Signed<${type}>, ctx: TendermintContext): Promise<void> {\n  await ctx.runExclusive(() => {\n    store(state, message, ctx);\n    return tryRules(state, ctx);\n  });`,
      })),
    ],
  },
  {
    about: 'locks after its precommit, and persists the lock in a separate write',
    step: 7,
    edits: [
      {
        find: "      state.lockedValue = value;\n      state.lockedRound = round;\n      vote(state, 'precommit', id, ctx);",
        replace:
          "      vote(state, 'precommit', id, ctx);\n      state.lockedValue = value;\n      state.lockedRound = round;\n    void ctx.persist();",
      },
    ],
  },
  {
    about: 'sets validValue only after its precommit is persisted, if it is still in that round',
    step: 6,
    design: 'awaited-writes',
    edits: [{ find: '  if (prevoted) {\n', replace: "  if (prevoted && state.step === 'precommit') {\n" }],
  },
  {
    about: 'keeps the messages that it signed at earlier heights',
    // Step 6's generated rounds detect this, but only once step 7 has made the proposer read `state.signed`.
    step: 6,
    checkpointEdits: [],
    edits: [{ find: '  state.signed = {};\n', replace: '' }],
  },
  {
    about: 'does not send its proposal again after a restart',
    step: 7,
    edits: [
      {
        find: '    store(state, message, ctx);\n    ctx.broadcast(message);',
        replace: "    store(state, message, ctx);\n    if (message.type !== 'proposal') ctx.broadcast(message);",
      },
    ],
  },
  {
    about: 'the precommit timeout does not grow',
    step: 3,
    edits: [
      {
        find: 'ctx.schedule({ step, height, round }, timeoutMs(round));',
        replace: "ctx.schedule({ step, height, round }, timeoutMs(step === 'prevote' ? round : 0));",
      },
    ],
  },
  {
    about: 'discards the messages of rounds more than three rounds back',
    step: 6,
    edits: [
      {
        find: "  state.step = 'propose';",
        replace:
          "  state.step = 'propose';\n  for (const old of Object.keys(state.log)) if (Number(old) < round - 3) delete state.log[old];",
      },
    ],
  },
  {
    about: 'keeps its record of started vote timeouts when it skips rounds',
    step: 3,
    edits: [
      { find: 'const key = `${step} ${round}`;', replace: 'const key = step;' },
      {
        find: "if (step === 'precommit') startRound(state, round + 1, ctx);",
        replace:
          "if (step === 'precommit') state.own = {}; if (step === 'precommit') startRound(state, round + 1, ctx);",
      },
    ],
  },
  {
    about: 'starts no propose timeout when it skips from a round in which it has voted',
    step: 3,
    edits: [
      {
        find: 'startRound(state, Math.max(...laterRounds), ctx);',
        replace:
          "const round = Math.max(...laterRounds); if (state.step === 'propose' || ctx.proposer(state.height, round) === ctx.id) startRound(state, round, ctx); else Object.assign(state, { round, step: 'propose' });",
      },
    ],
  },
  {
    about: 'clears its record of started timeouts only in rounds that another validator proposes',
    step: 3,
    edits: [
      { find: 'const key = `${step} ${round}`;', replace: 'const key = step;' },
      {
        find: 'state.round = round;',
        replace: 'state.round = round; if (ctx.proposer(height, round) !== ctx.id) state.own = {};',
      },
    ],
  },
  {
    about: 'clears its record of started timeouts only when the round number changes',
    step: 3,
    edits: [
      { find: 'state.own = {};', replace: '' },
      { find: 'state.round = round;', replace: 'if (round !== state.round) state.own = {}; state.round = round;' },
    ],
  },
  {
    about: 'starts no vote timeout if one value has a quorum, even without its proposal',
    step: 3,
    edits: [
      {
        find: 'state.own[key] = true;',
        replace:
          'if (Object.entries(votes).some(([id, voters]) => id !== NIL && isQuorum(voters, ctx))) return; state.own[key] = true;',
      },
    ],
  },
  {
    about: 'starts no vote timeout in the call that skips rounds',
    step: 3,
    edits: [
      { find: 'const rules =', replace: 'const { round } = state; const rules =' },
      {
        find: "startVoteTimeout(state, 'prevote', ctx);",
        replace: "if (state.round > round) return; startVoteTimeout(state, 'prevote', ctx);",
      },
    ],
  },
  {
    about: 'does not start the precommit timeout in the step prevote',
    step: 3,
    edits: [
      {
        find: "startVoteTimeout(state, 'precommit', ctx);",
        replace: "if (state.step !== 'prevote') startVoteTimeout(state, 'precommit', ctx);",
      },
    ],
  },
  {
    about: 'checks the precommit timeout before the rules add its own precommit',
    step: 3,
    edits: [
      { find: "startVoteTimeout(state, 'precommit', ctx);", replace: '' },
      {
        find: 'const rules =',
        replace: "skipRule(state, ctx); startVoteTimeout(state, 'precommit', ctx); const rules =",
      },
    ],
  },
  {
    about: 'does not try the rules after its prevote timeout',
    step: 3,
    edits: [
      {
        find: "state.step === 'prevote') vote(state, 'precommit', null, ctx);",
        replace: "state.step === 'prevote') return vote(state, 'precommit', null, ctx);",
      },
    ],
  },
  {
    about: 'counts validators instead of power to start a vote timeout',
    step: 3,
    edits: [
      {
        find: '!isQuorum([...new Set(Object.values(votes).flat())], ctx)',
        replace: '3 * new Set(Object.values(votes).flat()).size <= 2 * (ctx.peers.length + 1)',
      },
    ],
  },
  {
    about: 'starts its vote timeouts without a quorum, the precommit timeout even before it has voted',
    edits: [{ find: 'if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;', replace: '' }],
  },
  {
    about: 'starts a vote timeout only while it has no quorum',
    edits: [
      {
        find: 'if (!isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;',
        replace: 'if (isQuorum([...new Set(Object.values(votes).flat())], ctx)) return;',
      },
    ],
  },
  {
    about: 'saves the new height before it resets its round and step',
    step: 7,
    edits: [
      {
        find: 'state.own = {};\n  startRound(state, 0, ctx);',
        replace: 'state.own = {};\n  void ctx.persist();\n  startRound(state, 0, ctx);',
      },
    ],
  },
  {
    about: 'unlocks before a pause between heights, in which a late prevote makes it lock again',
    step: 2,
    edits: [
      { find: 'state.lockedValue = null;\n  state.lockedRound = -1;', replace: '' },
      {
        find: 'function decideRule(state: ValidatorState, ctx: TendermintContext): boolean {',
        replace:
          "function decideRule(state: ValidatorState, ctx: TendermintContext): boolean {\n  if (state.own['isDecided']) return false;",
      },
      {
        find: 'ctx.commit(value);\n      startNextHeight(state, ctx);',
        replace:
          "ctx.commit(value);\n      state.own['isDecided'] = true;\n      state.lockedValue = null;\n      state.lockedRound = -1;\n      void ctx.after(2).then(() => {\n        startNextHeight(state, ctx);\n        tryRules(state, ctx);\n      });",
      },
    ],
  },
  {
    about: 'keeps the messages of only 128 rounds',
    step: 3,
    edits: [
      {
        find: 'if (height !== state.height) return;',
        replace: 'if (height !== state.height) return;\n  if (Object.keys(state.log).length >= 128) state.log = {};',
      },
    ],
  },
  {
    about: 'writes just before it enters a later round as the proposer, and sends its proposal without another write',
    step: 7,
    edits: [
      {
        find: 'state.round = round;',
        replace: 'if (round > 0 && ctx.proposer(height, round) === ctx.id) void ctx.persist();\n  state.round = round;',
      },
      {
        find: 'void ctx.persist();\n  ctx.broadcast(message);',
        replace:
          "if (content.type !== 'proposal' || content.round === 0) void ctx.persist();\n  ctx.broadcast(message);",
      },
    ],
  },
];
