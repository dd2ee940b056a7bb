import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L14-NEXT-SLOT-ONLY
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 3,
    edits: [
      {
        find: '  state.fromSlot = state.lastApplied + 1;\n',
        replace: '  state.fromSlot = Math.max(state.lastApplied, ...Object.keys(state.accepted).map(Number)) + 1;\n',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 3,
    puzzle: {
      name: 'one-slot-asked',
      wrong: 'A new leader runs phase 1 only for its first open slot, instead of all open slots.',
      goal: 'Make the acceptors choose two different commands for the same slot.',
      breaks: 'SLOT-AGREE',
      fix: 'Run phase 1 for every slot from the first open one onwards.',
      level: 3,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'ask', node: 'S1' },
      ],
    },
    edits: [
      {
        find: "{ type: 'prepare', n, fromSlot: state.fromSlot });",
        replace: "{ type: 'prepare', n, fromSlot: state.fromSlot, toSlot: state.fromSlot });",
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    edits: [
      {
        find: 'accepted: votesFrom(state, fromSlot, toSlot) };',
        replace: 'accepted: votesFrom(state, fromSlot, toSlot ?? fromSlot) };',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 4,
    edits: [
      {
        find: 'Math.max(state.fromSlot - 1, ...highestVotes.keys())',
        replace: 'highestVotes.size > 0 ? state.fromSlot : state.fromSlot - 1',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 3,
    design: 'decided-at-once',
    second: true,
    edits: [
      {
        find: '  let slot = 1;\n  while (slot in chosen) slot++;\n  return slot;',
        replace: '  return Math.max(0, ...Object.keys(chosen).map(Number)) + 1;',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: 'accepted: votesIn(state, message.fromSlot, message.toSlot) };',
        replace: 'accepted: votesIn(state, message.fromSlot, message.toSlot).slice(0, 1) };',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 3,
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: "const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot };",
        replace:
          "const request: PrepareSlots = { type: 'prepare', n, fromSlot: state.fromSlot, toSlot: state.fromSlot };",
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 4,
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: '.filter(({ slot }) => slot >= state.fromSlot);',
        replace: '.filter(({ slot }) => slot === state.fromSlot);',
      },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT-ONLY',
    step: 3,
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: '  while (state.fromSlot in state.chosen) state.fromSlot++;\n',
        replace: '  while (state.fromSlot in state.chosen || state.fromSlot in state.accepted) state.fromSlot++;\n',
      },
    ],
  },

  // L14-CHOSEN-FORGOTTEN
  {
    mistake: 'L14-CHOSEN-FORGOTTEN',
    puzzle: {
      name: 'forgotten-slot',
      wrong: "An acceptor's promise omits the slots that the acceptor has already executed.",
      goal: 'Make the acceptors choose two different commands for the same slot.',
      breaks: 'SLOT-AGREE',
      fix: 'Report the accepted value of every slot that the prepare covers, even if it is executed.',
      level: 3,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1', 'S2'] },
        { do: 'fire', node: 'S1', timer: 'heartbeat' },
        { do: 'deliver', among: ['S1', 'S2'] },
      ],
    },
    edits: [
      {
        find: "void ctx.persist();\n  return { type: 'promise', n, accepted: votesFrom(state, fromSlot,",
        replace:
          "void ctx.persist();\n  return { type: 'promise', n, accepted: votesFrom(state, Math.max(fromSlot, state.lastApplied + 1),",
      },
    ],
  },
  {
    mistake: 'L14-CHOSEN-FORGOTTEN',
    edits: [
      {
        find: 'ctx.apply(state.lastApplied, command, result);',
        replace: 'ctx.apply(state.lastApplied, command, result);\n    delete state.accepted[state.lastApplied];',
      },
    ],
  },
  {
    mistake: 'L14-CHOSEN-FORGOTTEN',
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: '.filter(({ slot }) => slot >= fromSlot && slot <= toSlot) };',
        replace: '.filter(({ slot }) => slot >= fromSlot && slot <= toSlot && !(slot in state.chosen)) };',
      },
    ],
  },
  {
    mistake: 'L14-CHOSEN-FORGOTTEN',
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: '    state.lastApplied = nextToApply;\n',
        replace:
          '    state.lastApplied = nextToApply;\n    state.accepted = Object.fromEntries(Object.entries(state.accepted).filter(([slot]) => Number(slot) > nextToApply));\n',
      },
    ],
  },

  // L14-HOLE
  {
    mistake: 'L14-HOLE',
    edits: [
      {
        find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
        replace: 'const vote = highestVotes.get(slot);\n    if (vote) proposals.push({ slot, v: vote.v });',
      },
    ],
  },
  {
    mistake: 'L14-HOLE',
    edits: [
      { find: 'let slot = state.fromSlot;', replace: 'let slot = Math.min(lastSlot + 1, ...highestVotes.keys());' },
    ],
  },
  {
    mistake: 'L14-HOLE',
    design: 'decided-at-once',
    second: true,
    edits: [
      {
        find: "    pending.push(proposeIn(state, slot, best ? best.v : { op: 'noop' }, ctx));",
        replace: '    if (best) pending.push(proposeIn(state, slot, best.v, ctx));',
      },
    ],
  },
  {
    mistake: 'L14-HOLE',
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: "queueOf(state).push({ slot, v: best[slot]?.v ?? { op: 'noop' } });",
        replace: 'if (best[slot]) queueOf(state).push({ slot, v: best[slot].v });',
      },
    ],
  },
  {
    mistake: 'L14-HOLE',
    design: 'by-batches',
    second: true,
    edits: [
      {
        find: "    proposeIn(state, slot, best?.v ?? { op: 'noop' }, ctx);",
        replace: '    if (best) proposeIn(state, slot, best.v, ctx);',
      },
    ],
  },
  {
    mistake: 'L14-HOLE',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: "  while (state.nextSlot <= end) proposeNext(state, values.get(state.nextSlot)?.v ?? { op: 'noop' }, ctx);",
        replace:
          '  for (; state.nextSlot <= end; state.nextSlot++) {\n    const known = values.get(state.nextSlot);\n    if (known) proposeNext(state, known.v, ctx);\n    if (known) state.nextSlot--;\n  }',
      },
    ],
  },

  // L14-WATERMARK
  {
    mistake: 'L14-WATERMARK',
    edits: [{ find: 'if (vote && ctx.compare(vote.n, message.n) === 0) learn', replace: 'if (vote) learn' }],
  },
  {
    mistake: 'L14-WATERMARK',
    edits: [
      {
        find: 'if (vote && ctx.compare(vote.n, message.n) === 0) learn',
        replace: 'if (vote && ctx.compare(vote.n, message.n) <= 0) learn',
      },
    ],
  },
  {
    mistake: 'L14-WATERMARK',
    edits: [
      {
        find: 'function chosenUpTo({ fromSlot, votes }: ReplicaState, ctx: MultiPaxosContext): Slot {\n  let slot = fromSlot - 1;\n  while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;\n  return slot;',
        replace:
          'function chosenUpTo({ lastApplied }: ReplicaState, _ctx: MultiPaxosContext): Slot {\n  return lastApplied;',
      },
    ],
  },
  {
    mistake: 'L14-WATERMARK',
    step: 6,
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: '  for (const { slot, n, v } of votesIn(state, state.lastApplied + 1, upTo)) if (ctx.compare(n, message.n) === 0) learn(state, { slot, v }, ctx);',
        replace:
          '  for (const { slot, v } of votesIn(state, state.lastApplied + 1, upTo)) learn(state, { slot, v }, ctx);',
      },
    ],
  },
  {
    mistake: 'L14-WATERMARK',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'votesIn(state, 1, message.chosenUpTo)) if (ctx.compare(n, message.n) === 0) learn',
        replace: 'votesIn(state, 1, message.chosenUpTo)) if (ctx.compare(n, state.promised as Ballot) <= 0) learn',
      },
    ],
  },
  {
    mistake: 'L14-WATERMARK',
    design: 'decided-at-once',
    second: true,
    edits: [
      {
        find: "  if ('v' in message) learn(state, message, ctx);",
        replace:
          "  if ('v' in message) learn(state, { slot: message.slot, v: state.accepted[message.slot]?.v ?? message.v }, ctx);",
      },
    ],
  },

  // L14-STALE-SKIP
  {
    mistake: 'L14-STALE-SKIP',
    edits: [
      {
        find: '  if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;\n',
        replace:
          "  if (state.ballot === null || state.role === 'leader' || ctx.compare(n, state.ballot) <= 0) return;\n",
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    edits: [
      {
        find: "  state.role = 'follower';\n  state.ballot = null;\n",
        replace:
          "  state.ballot = state.role === 'leader' ? ctx.nextBallot(n) : null;\n  if (state.ballot === null) state.role = 'follower';\n",
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    step: 4,
    edits: [
      {
        find: "  if (state.role !== 'candidate' || !isOwnBallot(state, request.n, ctx)) return;\n",
        replace: "  if (state.role !== 'candidate' || request.n === null) return;\n",
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    edits: [
      {
        find: '  onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };\n',
        replace: '  state.promised = n;\n  state.accepted[slot] = { n, v };\n',
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    step: 5,
    edits: [{ find: '  onBallot(state, message.n, ctx);\n', replace: '' }],
  },
  {
    mistake: 'L14-STALE-SKIP',
    design: 'decided-at-once',
    second: true,
    edits: [
      {
        find: '  if (order > 0) state.promised = n;\n  onBallot(state, n, ctx);\n',
        replace: '  if (order > 0) state.promised = n;\n',
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    design: 'by-batches',
    second: true,
    edits: [
      {
        find: "  if (state.ballot !== null && ctx.compare(n, state.ballot) > 0) become(state, 'follower', null);",
        replace:
          "  if (state.ballot !== null && state.role === 'candidate' && ctx.compare(n, state.ballot) > 0) become(state, 'follower', null);",
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: "  if (isPreempted) Object.assign(state, { role: 'follower', ballot: null });",
        replace: '  if (isPreempted) state.ballot = ctx.nextBallot(n);',
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: '  state.promised = n;\n  onBallot(state, n, ctx);\n  void ctx.persist();\n',
        replace: '  state.promised = n;\n  void ctx.persist();\n',
      },
      {
        find: '  state.promised = n;\n  onBallot(state, n, ctx);\n  state.accepted[slot]',
        replace: '  state.promised = n;\n  state.accepted[slot]',
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    step: 4,
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: "  const isOwnBallot = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;\n",
        replace:
          "  const isOwnBallot = state.role === 'candidate' && state.ballot !== null && (n as { id: string }).id === ctx.id;\n",
      },
    ],
  },

  // L14-OLD-BALLOT
  {
    mistake: 'L14-OLD-BALLOT',
    edits: [
      {
        find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
        replace: "proposals.push({ v: { op: 'noop' }, ...highestVotes.get(slot), slot });",
      },
      { find: 'interface Proposal {', replace: 'interface Proposal {\n  readonly n?: Ballot;' },
      {
        find: "for (const { slot, v } of proposals) {\n    for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });",
        replace:
          "for (const proposal of proposals) {\n    for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, ...proposal });",
      },
    ],
    checkpointEdits: [
      { find: 'proposals.push({ slot, v: vote.v })', replace: 'proposals.push(vote)' },
      {
        find: "{ type: 'accept', n, slot, v }",
        replace: "{ type: 'accept', n, v, ...proposals.find((one) => one.slot === slot) }",
      },
    ],
  },
  {
    mistake: 'L14-OLD-BALLOT',
    edits: [
      { find: "?? { op: 'noop' } });", replace: "?? { op: 'noop' }, n: highestVotes.get(slot)?.n });" },
      { find: 'interface Proposal {', replace: 'interface Proposal {\n  readonly n?: Ballot | undefined;' },
      {
        find: "for (const { slot, v } of proposals) {\n    for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n, slot, v });",
        replace:
          "for (const { slot, v, n: ballot = n } of proposals) {\n    for (const peer of ctx.peers) ctx.send(peer, { type: 'accept', n: ballot, slot, v });",
      },
    ],
  },
  {
    mistake: 'L14-OLD-BALLOT',
    design: 'decided-at-once',
    second: true,
    edits: [
      { find: "best ? best.v : { op: 'noop' }, ctx));", replace: "best ? best.v : { op: 'noop' }, ctx, best?.n));" },
      {
        find: 'slot: Slot, v: Command, ctx: MultiPaxosContext): Promise<void> {\n  const n = state.ballot as Ballot;',
        replace: 'slot: Slot, v: Command, ctx: MultiPaxosContext, n = state.ballot as Ballot): Promise<void> {',
      },
    ],
  },
  {
    mistake: 'L14-OLD-BALLOT',
    design: 'by-batches',
    second: true,
    edits: [
      { find: "best?.v ?? { op: 'noop' }, ctx);", replace: "best?.v ?? { op: 'noop' }, ctx, best?.n);" },
      {
        find: 'slot: Slot, v: Command, ctx: MultiPaxosContext): void {\n  const n = state.ballot as Ballot;',
        replace:
          'slot: Slot, v: Command, ctx: MultiPaxosContext, reported?: Ballot): void {\n  const n = reported ?? (state.ballot as Ballot);',
      },
    ],
  },
  {
    mistake: 'L14-OLD-BALLOT',
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: "proposeIn(state, slot, highest ? highest.v : { op: 'noop' }, ctx);",
        replace:
          "proposeIn(state, slot, highest ? highest.v : { op: 'noop' }, ctx);\n    if (highest) state.accepted[slot] = highest;",
      },
      {
        find: "  for (const peer of Object.keys(state.promises)) ctx.send(peer, { type: 'accept', n, slot, v });",
        replace:
          "  for (const peer of Object.keys(state.promises)) ctx.send(peer, { type: 'accept', slot, v, ...(state.promises[peer] as SlotVote[]).find((vote) => vote.slot === slot), n: (state.promises[peer] as SlotVote[]).find((vote) => vote.slot === slot)?.n ?? n });",
      },
    ],
  },

  // L14-TWICE
  {
    mistake: 'L14-TWICE',
    edits: [
      {
        find: '  if (seq !== undefined && session !== undefined && seq <= session.seq) {',
        replace: '  if (seq === undefined && session !== undefined) {',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    edits: [
      {
        find: '  if (seq !== undefined && session !== undefined && seq <= session.seq) {',
        replace: '  if (seq !== undefined && session !== undefined && seq === session.seq) {',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    edits: [
      {
        find: "    ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });\n",
        replace: '    ctx.execute(state.machine, { index: state.lastApplied, command });\n',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    design: 'thrifty',
    second: true,
    edits: [
      {
        find: '  if (last && (command.seq ?? 0) <= last[0]) {',
        replace: '  if (last && (command.seq ?? 0) < last[0]) {',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    design: 'decided-at-once',
    second: true,
    edits: [
      {
        find: "  const result = ctx.execute(state.machine, { index, command: isNew ? command : { op: 'noop' } });",
        replace: '  const result = ctx.execute(state.machine, { index, command });',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: '  const newest = known.at(-1)?.seq ?? -Infinity;\n  if (seq <= newest) {',
        replace: '  if (known.length > RESULTS_KEPT) {',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    design: 'by-batches',
    second: true,
    edits: [
      {
        find: '  const key = JSON.stringify([command.clientId ?? null]);\n',
        replace: '  const key = JSON.stringify([command.clientId ?? null, index]);\n',
      },
    ],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      { find: 'interface Session {', replace: 'const results = new Map<string, Session>();\n\ninterface Session {' },
      { find: 'state.sessions[key] as Session | undefined;', replace: 'results.get(key);' },
      {
        find: '  if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;\n',
        replace: '  if (seq !== undefined) results.set(key, { seq, result });\n',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 5,
    design: 'by-batches',
    second: true,
    edits: [
      {
        find: 'export function propose(',
        replace: 'const voters = new Map<string, NodeId[]>();\n\nexport function propose(',
      },
      { find: '  const voters = state.votes[slot] as NodeId[] | undefined;\n', replace: '' },
      {
        find: '|| voters === undefined || voters.includes(from)) return;\n  voters.push(from);\n  if (voters.length * 2',
        replace:
          '|| !(slot in state.votes)) return;\n  const key = JSON.stringify([n, slot]);\n  const known = voters.get(key) ?? [ctx.id];\n  if (known.includes(from)) return;\n  voters.set(key, [...known, from]);\n  if ((known.length + 1) * 2',
      },
    ],
  },

  // L14-FROM-SLOT
  {
    mistake: 'L14-FROM-SLOT',
    edits: [{ find: 'fromSlot <= slot && slot <= toSlot', replace: 'fromSlot < slot && slot <= toSlot' }],
  },
  {
    mistake: 'L14-FROM-SLOT',
    design: 'one-at-a-time',
    second: true,
    edits: [
      {
        find: 'votesIn(state, message.fromSlot, message.toSlot)',
        replace: 'votesIn(state, message.fromSlot + 1, message.toSlot)',
      },
    ],
  },

  // Bugs without a mistake id.
  {
    about: 'treats two of four votes as a majority',
    step: 5,
    edits: [
      {
        find: '  if (!isMajority([...voters, from], ctx)) return;',
        replace: '  if (voters.length + 1 < (ctx.peers.length + 1) / 2) return;',
      },
    ],
  },
  {
    about: 'proposes a command after a write, under the ballot that is current by then',
    step: 4,
    edits: [
      {
        find: 'command: Command, ctx: MultiPaxosContext): void {\n  startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
        replace:
          'command: Command, ctx: MultiPaxosContext): Promise<void> {\n  const slot = state.nextSlot++;\n  await ctx.persist();\n  startPhase2(state, [{ slot, v: command }], ctx);',
      },
      { find: 'export function propose(', replace: 'export async function propose(' },
    ],
  },
  {
    about: 'persists a vote without the promise that it implies',
    step: 2,
    edits: [
      {
        find: '  onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };\n  void ctx.persist();\n',
        replace: '  state.accepted[slot] = { n, v };\n  void ctx.persist();\n  onBallot(state, n, ctx);\n',
      },
    ],
  },
  {
    about: 'sends prepares before its new ballot is on disk',
    step: 3,
    edits: [
      {
        find: '  state.promised = n;\n  state.fromSlot = state.lastApplied + 1;',
        replace: '  void ctx.persist();\n  state.promised = n;\n  state.fromSlot = state.lastApplied + 1;',
      },
      {
        find: '  state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };\n  void ctx.persist();\n',
        replace: '  state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };\n',
      },
    ],
  },
  {
    about: 'counts a promise after a write, towards the ballot that is current by then',
    step: 4,
    design: 'slot-by-slot',
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace: 'await ctx.persist(); state.promises[from] = reply.accepted;',
      },
    ],
  },
  {
    about: 'adopts its ballot after a write, although it has promised a higher ballot by then',
    step: 3,
    design: 'one-at-a-time',
    edits: [
      { find: 'export function startPrepare(', replace: 'export async function startPrepare(' },
      { find: 'state.ballot = n;', replace: 'await ctx.persist(); state.ballot = n;' },
    ],
  },
  {
    about: 'checks the ballot of an accept request before a write, and accepts after the write',
    step: 2,
    design: 'asked-by-rpc',
    edits: [
      {
        find: 'state.accepted[slot] = { n, v };\n  await',
        replace: 'await ctx.persist(); state.accepted[slot] = { n, v }; await',
      },
    ],
  },
  {
    about: 'keeps the open slots of its earlier ballot, and resends them under the new ballot',
    step: 6,
    edits: [
      { find: '  state.votes = {};\n', replace: '' },
      {
        find: "{ type: 'accept', n: vote.n, slot, v: vote.v }",
        replace: "{ type: 'accept', n: state.ballot ?? vote.n, slot, v: vote.v }",
      },
    ],
  },
  {
    about: 'records a higher ballot only while it has a ballot of its own',
    step: 2,
    edits: [
      {
        find: 'if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;',
        replace: 'if (state.ballot !== null && ctx.compare(n, state.promised ?? state.ballot) > 0) state.promised = n;',
      },
    ],
  },
  {
    about: "lets a late duplicate lower the session's seq",
    step: 1,
    edits: [
      {
        find: 'if (seq === session.seq)',
        replace:
          'state.sessions[key] = { seq, result: session.result } satisfies Session;\n    if (seq === session.seq)',
      },
    ],
  },
  {
    about: 'forgets all sessions when there are more than 32',
    step: 1,
    edits: [
      {
        find: '  if (seq !== undefined) state.sessions[key]',
        replace:
          '  if (Object.keys(state.sessions).length > 32) state.sessions = {};\n  if (seq !== undefined) state.sessions[key]',
      },
    ],
  },
  {
    about: 'discards votes fifty slots behind the last executed one',
    step: 2,
    edits: [
      {
        find: 'state.lastApplied++;',
        replace: 'state.lastApplied++;\n    delete state.accepted[state.lastApplied - 50];',
      },
    ],
  },
  {
    about: 'resends accept requests only when a command arrives',
    step: 6,
    edits: [
      {
        find: '  startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
        replace: '  resendAccepts(state, ctx);\n  startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
      },
      {
        find: 'export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {',
        replace:
          'export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {\n  sendWatermark(state, ctx);\n}\n\nfunction resendAccepts(state: ReplicaState, ctx: MultiPaxosContext): void {',
      },
    ],
  },
  {
    mistake: 'L14-RETRY-RESULT',
    edits: [
      { find: 'if (seq !== undefined) state.sessions', replace: 'if (seq !== undefined && result.ok) state.sessions' },
    ],
  },
  {
    about: 'does not persist a promise',
    edits: [{ find: "void ctx.persist(); return { type: 'promise'", replace: "return { type: 'promise'" }],
  },
  {
    about: 'persists a promise only if it raises the ballot in memory',
    edits: [
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace:
          'const isNew = state.promised === null || ctx.compare(n, state.promised) > 0; onBallot(state, n, ctx); if (isNew) void ctx.persist();',
      },
    ],
  },
  {
    about: 'stays a candidate after it sees a higher ballot',
    edits: [
      { find: "state.role = 'follower';", replace: "if (state.role !== 'leader') return; state.role = 'follower';" },
    ],
  },
  {
    mistake: 'L14-OWN-PROMISE',
    edits: [{ find: 'votesFrom(state, state.fromSlot)', replace: '[]' }],
  },
  {
    mistake: 'L14-OWN-VOTE',
    edits: [
      {
        find: 'void ctx.persist(); for (const { slot, v } of proposals)',
        replace: 'for (const { slot, v } of proposals)',
      },
    ],
  },
  {
    about: 'ignores the ballot of an announcement',
    edits: [{ find: 'onBallot(state, message.n, ctx);', replace: '' }],
  },
  {
    about: 'counts a repeated vote twice',
    edits: [{ find: '!voters || voters.includes(from)', replace: '!voters' }],
  },
  {
    about: 'counts a vote for its earlier ballot',
    edits: [{ find: "state.role !== 'leader' || !isOwnBallot(state, n, ctx)", replace: "state.role !== 'leader'" }],
  },
  {
    about: 'does not resend the no-ops that fill gaps',
    step: 7,
    edits: [
      { find: '!vote || isMajority(voters, ctx)', replace: "!vote || isMajority(voters, ctx) || vote.v.op === 'noop'" },
    ],
  },
  {
    about: 'announces a watermark beyond an open slot',
    edits: [
      {
        find: 'while (isMajority((votes[slot + 1] ?? []) as readonly NodeId[], ctx)) slot++;',
        replace:
          'for (const [key, voters] of Object.entries(votes)) if (isMajority(voters as NodeId[], ctx)) slot = Number(key);',
      },
    ],
  },
  {
    about: 'counts a promise for an earlier batch',
    step: 4,
    design: 'by-batches',
    edits: [{ find: '!batch.isOpen || request.fromSlot !== batch.from', replace: '!batch.isOpen' }],
  },
  {
    about: 'proposes beyond the slots that it has prepared',
    design: 'by-batches',
    edits: [{ find: 'if (state.nextSlot >= batch.from + BATCH_SIZE) return nextBatch(state, ctx);', replace: '' }],
  },
  {
    about: 'leaves the vote in toSlot out of a promise',
    design: 'by-batches',
    edits: [{ find: 'votesIn(state, fromSlot, toSlot)', replace: 'votesIn(state, fromSlot, toSlot && toSlot - 1)' }],
  },
  {
    about: 'does not resend the prepares for a later batch',
    design: 'by-batches',
    step: 7,
    edits: [{ find: 'if (phase1(state).isOpen) sendPrepares(state, ctx);', replace: '' }],
  },
  {
    about: 'answers a retry in propose with a new result instead of the saved one',
    edits: [
      {
        find: 'startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
        replace:
          'const session = state.sessions[`client ${command.clientId}`] as Session | undefined; if (session && session.seq === command.seq) return ctx.reply({ ok: true, value: null }); startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
      },
    ],
  },
  {
    about: 'resends accept requests only to the peers that promised',
    design: 'thrifty',
    edits: [
      { find: 'if (!pending.by.includes(peer))', replace: 'if (peer in state.promises && !pending.by.includes(peer))' },
    ],
  },
  {
    about: 'does not propose its next queued command when a slot is chosen',
    design: 'one-at-a-time',
    edits: [{ find: 'learn(state, first, ctx); proposeFirst(state, ctx);', replace: 'learn(state, first, ctx);' }],
  },
  {
    mistake: 'L14-RETRY-RESULT',
    second: true,
    edits: [
      {
        find: 'if (seq === session.seq) return session.result;',
        replace: 'if (seq === session.seq) return { ok: true, value: null };',
      },
    ],
  },
  {
    mistake: 'L14-OWN-PROMISE',
    second: true,
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace: 'state.promises = { ...state.promises, [ctx.id]: [], [from]: reply.accepted };',
      },
    ],
  },
  {
    mistake: 'L14-OWN-VOTE',
    second: true,
    edits: [
      {
        find: 'void ctx.persist(); for (const { slot, v } of proposals)',
        replace: 'if (proposals.length > 1) void ctx.persist();\n  for (const { slot, v } of proposals)',
      },
    ],
  },
  {
    about: 'awaits a write in onBallot between comparing and raising promised',
    step: 2,
    edits: [
      { find: 'onBallot(state, n, ctx); state.accepted', replace: 'raisePromise(state, n, ctx); state.accepted' },
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace: 'raisePromise(state, n, ctx); void ctx.persist();',
      },
      {
        find: 'export function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {',
        replace: `export async function onBallot(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): Promise<void> {
  if (state.promised === null || ctx.compare(n, state.promised) > 0) {
    await ctx.persist();
    state.promised = n;
  }
  raisePromise(state, n, ctx);
}

function raisePromise(state: ReplicaState, n: Ballot, ctx: MultiPaxosContext): void {`,
      },
    ],
  },
  {
    about: 'collects its votes, and awaits a write before it promises',
    step: 2,
    edits: [
      { find: 'export function onPrepare(', replace: 'export async function onPrepare(' },
      { find: '): PromiseSlots | Nack {', replace: '): Promise<PromiseSlots | Nack> {' },
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace:
          'const accepted = votesFrom(state, fromSlot, toSlot); await ctx.persist(); onBallot(state, n, ctx); void ctx.persist();',
      },
      { find: 'accepted: votesFrom(state, fromSlot, toSlot) }', replace: 'accepted }' },
    ],
  },
  {
    about: 'advances nextSlot only after awaiting the write of its vote',
    step: 4,
    edits: [
      {
        find: 'export function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): void {',
        replace:
          'export async function propose(state: ReplicaState, command: Command, ctx: MultiPaxosContext): Promise<void> {',
      },
      {
        find: 'startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
        replace:
          'startPhase2(state, [{ slot: state.nextSlot, v: command }], ctx); await ctx.persist(); state.nextSlot++;',
      },
    ],
  },
  {
    about: 'awaits a write between reading and updating the voters of a slot',
    step: 5,
    edits: [
      { find: 'export function onAccepted(', replace: 'export async function onAccepted(' },
      {
        find: 'From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext, ): void {',
        replace: 'From<AcceptSlot, AcceptedSlot>, ctx: MultiPaxosContext): Promise<void> {',
      },
      { find: 'const previousWatermark =', replace: 'await ctx.persist(); const previousWatermark =' },
    ],
  },
  {
    about: 'awaits a write in onDecide between comparing and raising promised',
    step: 5,
    edits: [
      {
        find: 'export function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): void {',
        replace: `export async function onDecide(state: ReplicaState, message: Decide, ctx: MultiPaxosContext): Promise<void> {
  if (state.promised === null || ctx.compare(message.n, state.promised) > 0) {
    await ctx.persist();
    state.promised = message.n;
  }`,
      },
    ],
  },
  {
    about: "resends a newer leader's value under the ballot that it read before an await",
    step: 6,
    edits: [
      {
        find: 'export function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): void {',
        replace: `export async function onHeartbeat(state: ReplicaState, ctx: MultiPaxosContext): Promise<void> {
  const n = state.ballot;
  if (n === null) return;
  await ctx.persist();`,
      },
      { find: 'n: vote.n, slot, v: vote.v', replace: 'n, slot, v: vote.v' },
    ],
  },
  {
    about: 'drops the retries of a request in progress, even after another value took its slot',
    step: 7,
    edits: [
      {
        find: 'startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);',
        replace: `const mark = JSON.stringify([command.clientId, command.seq]);
  if (command.seq !== undefined && state.own[mark]) return;
  state.own[mark] = true;
  startPhase2(state, [{ slot: state.nextSlot++, v: command }], ctx);`,
      },
      {
        find: 'ctx.apply(state.lastApplied, command, result);',
        replace:
          'delete state.own[JSON.stringify([command.clientId, command.seq])]; ctx.apply(state.lastApplied, command, result);',
      },
    ],
  },
  {
    about: 'keeps the sessions of only 1,024 clients',
    step: 7,
    edits: [
      {
        find: 'if (seq !== undefined) state.sessions[key] =',
        replace:
          'if (Object.keys(state.sessions).length >= 1024) state.sessions = {};\n  if (seq !== undefined) state.sessions[key] =',
      },
    ],
  },
  {
    about: 'proposes again in only 128 slots when it takes over',
    step: 7,
    edits: [
      {
        find: 'state.nextSlot = lastSlot + 1;\n  startPhase2(state, proposals, ctx);',
        replace: 'state.nextSlot = lastSlot + 1;\n  startPhase2(state, proposals.slice(0, 128), ctx);',
      },
    ],
  },
  {
    about: 'erases its old vote in one write, and saves the new vote in the next',
    step: 7,
    edits: [
      {
        find: 'onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };',
        replace:
          'onBallot(state, n, ctx);\n  delete state.accepted[slot];\n  void ctx.persist();\n  state.accepted[slot] = { n, v };',
      },
    ],
  },
  {
    about: 'does not vote on the accept request that deposes it',
    step: 4,
    edits: [
      {
        find: 'onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };',
        replace:
          "const wasLeader = state.role === 'leader';\n  onBallot(state, n, ctx);\n  if (wasLeader && state.role === 'follower') return { type: 'nack', n, promised: n };\n  state.accepted[slot] = { n, v };",
      },
    ],
  },
  {
    about: "as an acceptor, saves a vote's new ballot before its new value",
    step: 7,
    edits: [
      {
        find: 'onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };',
        replace:
          'onBallot(state, n, ctx);\n  const old = state.accepted[slot];\n  if (old) {\n    state.accepted[slot] = { n, v: old.v };\n    void ctx.persist();\n  }\n  state.accepted[slot] = { n, v };',
      },
    ],
  },
  {
    about: 'as a new leader, saves its old votes under its new ballot before it replaces their values',
    step: 7,
    edits: [
      {
        find: 'state.nextSlot = lastSlot + 1;',
        replace:
          'state.nextSlot = lastSlot + 1;\n  for (const { slot } of proposals) {\n    const old = state.accepted[slot];\n    if (old && state.ballot !== null) state.accepted[slot] = { n: state.ballot, v: old.v };\n  }\n  if (proposals.length > 0) void ctx.persist();',
      },
    ],
  },
  {
    about: 'as the leader, learns no slot that gets its majority before an earlier one',
    step: 5,
    edits: [
      {
        find: 'learn(state, { slot, v }, ctx);\n  if (chosenUpTo',
        replace: 'if (slot === state.lastApplied + 1) learn(state, { slot, v }, ctx);\n  if (chosenUpTo',
      },
    ],
  },
];
