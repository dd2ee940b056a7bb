import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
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
        find: "    ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });\n",
        replace: '    ctx.execute(state.machine, { index: state.lastApplied, command });\n',
      },
    ],
  },
  {
    mistake: 'L14-TWICE',
    design: 'decided-at-once',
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
    edits: [
      {
        find: '  const key = JSON.stringify([command.clientId ?? null]);\n',
        replace: '  const key = JSON.stringify([command.clientId ?? null, index]);\n',
      },
    ],
  },

  {
    mistake: 'L14-ONLY-LAST-RETRY',
    edits: [
      {
        find: '  if (seq !== undefined && session !== undefined && seq <= session.seq) {',
        replace: '  if (seq !== undefined && session !== undefined && seq === session.seq) {',
      },
    ],
  },

  {
    mistake: 'L14-LATEST-RETRY',
    design: 'thrifty',
    edits: [
      {
        find: '  if (last && (command.seq ?? 0) <= last[0]) {',
        replace: '  if (last && (command.seq ?? 0) < last[0]) {',
      },
    ],
  },
  {
    mistake: 'L14-LATEST-RETRY',
    edits: [{ find: 'seq <= session.seq', replace: 'seq < session.seq' }],
  },

  {
    mistake: 'L14-SESSION-OVERWRITTEN',
    edits: [
      {
        find: 'if (seq === session.seq)',
        replace:
          'state.sessions[key] = { seq, result: session.result } satisfies Session;\n    if (seq === session.seq)',
      },
    ],
  },
  {
    mistake: 'L14-SESSION-OVERWRITTEN',
    edits: [
      {
        find: 'if (seq === session.seq) return session.result;',
        replace:
          'state.sessions[key] = { seq: session.seq, result: { ok: true, value: null } } satisfies Session;\nif (seq === session.seq) return session.result;',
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
    mistake: 'L14-RETRY-RESULT',
    edits: [
      {
        find: 'if (seq === session.seq) return session.result;',
        replace: 'if (seq === session.seq) return { ok: true, value: null };',
      },
    ],
  },
  {
    mistake: 'L14-RETRY-RESULT',
    edits: [
      {
        find: "ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } }); if (seq === session.seq) return session.result;",
        replace:
          "const ofNoop = ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });\nif (seq === session.seq) return ofNoop;",
      },
    ],
  },

  {
    mistake: 'L14-ONE-SLOT',
    edits: [
      {
        find: 'while (state.chosen[state.lastApplied + 1] !== undefined) {',
        replace: 'if (state.chosen[state.lastApplied + 1] !== undefined) {',
      },
    ],
  },

  {
    mistake: 'L14-OUT-OF-ORDER',
    edits: [
      {
        find: 'while (state.chosen[state.lastApplied + 1] !== undefined) { state.lastApplied++;',
        replace: 'if (slot > state.lastApplied) {\nstate.lastApplied = slot;',
      },
    ],
  },

  {
    mistake: 'L14-SLOT-AGAIN',
    edits: [
      {
        find: 'state.chosen[slot] ??= v;',
        replace:
          'state.chosen[slot] ??= v;\nif (slot <= state.lastApplied) ctx.apply(slot, v, executeOnce(state, v, ctx));',
      },
    ],
  },

  {
    mistake: 'L14-EARLY-SLOT-DROPPED',
    edits: [
      {
        find: 'state.chosen[slot] ??= v;',
        replace: 'if (slot !== state.lastApplied + 1) return;\nstate.chosen[slot] ??= v;',
      },
    ],
  },

  {
    mistake: 'L14-WRONG-SLOT',
    edits: [{ find: 'ctx.apply(state.lastApplied, command, result);', replace: 'ctx.apply(slot, command, result);' }],
  },
  {
    mistake: 'L14-WRONG-SLOT',
    edits: [
      { find: 'ctx.apply(state.lastApplied, command, result);', replace: 'ctx.apply(state.lastApplied, v, result);' },
    ],
  },
  {
    mistake: 'L14-WRONG-SLOT',
    edits: [{ find: 'const command = state.chosen[state.lastApplied] as Command;', replace: 'const command = v;' }],
  },

  {
    mistake: 'L14-SLOT-NOT-REPORTED',
    edits: [
      {
        find: 'ctx.apply(state.lastApplied, command, result);',
        replace: "if (command.op !== 'noop') ctx.apply(state.lastApplied, command, result);",
      },
    ],
  },
  {
    mistake: 'L14-SLOT-NOT-REPORTED',
    edits: [
      {
        find: 'const result = executeOnce(state, command, ctx);',
        replace:
          'const known = state.sessions[`client ${command.clientId}`] as Session | undefined;\nconst isRetry = (command.seq ?? Infinity) <= (known?.seq ?? -1);\nconst result = executeOnce(state, command, ctx);',
      },
      {
        find: 'ctx.apply(state.lastApplied, command, result);',
        replace: 'if (!isRetry) ctx.apply(state.lastApplied, command, result);',
      },
    ],
  },
  {
    mistake: 'L14-SLOT-NOT-REPORTED',
    edits: [
      {
        find: 'const result = executeOnce(state, command, ctx);',
        replace:
          'const known = state.sessions[`client ${command.clientId}`] as Session | undefined;\nconst isRetry = (command.seq ?? Infinity) <= (known?.seq ?? -1);\nconst result = executeOnce(state, command, ctx);',
      },
      {
        find: 'ctx.apply(state.lastApplied, command, result);',
        replace: "ctx.apply(state.lastApplied, isRetry ? { op: 'noop' } : command, result);",
      },
    ],
  },

  {
    mistake: 'L14-RETRY-WITHOUT-NO-OP',
    edits: [
      { find: "ctx.execute(state.machine, { index: state.lastApplied, command: { op: 'noop' } });", replace: '' },
    ],
  },

  {
    mistake: 'L14-SHARED-SESSION',
    edits: [{ find: "`client ${clientId ?? ''}`", replace: "'client'" }],
  },
  {
    mistake: 'L14-SHARED-SESSION',
    edits: [{ find: 'const { clientId, seq } = command;', replace: 'const { clientId, seq = 0 } = command;' }],
  },

  {
    mistake: 'L14-FIRST-REQUEST-ONLY',
    edits: [{ find: 'seq <= session.seq', replace: 'seq >= session.seq' }],
  },
  {
    mistake: 'L14-FIRST-REQUEST-ONLY',
    edits: [
      {
        find: 'if (seq !== undefined) state.sessions[key] = { seq, result } satisfies Session;',
        replace: 'if (seq !== undefined) state.sessions[key] ??= { seq, result } satisfies Session;',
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
    design: 'one-at-a-time',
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
    edits: [
      {
        find: '.filter(({ slot }) => slot >= state.fromSlot);',
        replace: '.filter(({ slot }) => slot === state.fromSlot);',
      },
    ],
  },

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
    edits: [
      {
        find: '    state.lastApplied = nextToApply;\n',
        replace:
          '    state.lastApplied = nextToApply;\n    state.accepted = Object.fromEntries(Object.entries(state.accepted).filter(([slot]) => Number(slot) > nextToApply));\n',
      },
    ],
  },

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
    edits: [
      {
        find: '  onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };\n',
        replace: '  state.promised = n;\n  state.accepted[slot] = { n, v };\n',
      },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    design: 'decided-at-once',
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
    edits: [
      { find: "state.role = 'follower';", replace: "if (state.role !== 'leader') return; state.role = 'follower';" },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    edits: [
      { find: 'onBallot(state, n, ctx); void ctx.persist();', replace: 'state.promised = n;\nvoid ctx.persist();' },
    ],
  },
  {
    mistake: 'L14-STALE-SKIP',
    edits: [{ find: "state.role = 'follower';", replace: '' }],
  },
  {
    mistake: 'L14-STALE-SKIP',
    edits: [
      {
        find: 'if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;',
        replace: 'if (state.ballot === null || ctx.compare(n, state.promised ?? n) <= 0) return;',
      },
    ],
  },

  {
    mistake: 'L14-FROM-SLOT',
    edits: [{ find: 'fromSlot <= slot && slot <= toSlot', replace: 'fromSlot < slot && slot <= toSlot' }],
  },
  {
    mistake: 'L14-FROM-SLOT',
    design: 'one-at-a-time',
    edits: [
      {
        find: 'votesIn(state, message.fromSlot, message.toSlot)',
        replace: 'votesIn(state, message.fromSlot + 1, message.toSlot)',
      },
    ],
  },

  {
    mistake: 'L14-SAVES-TOO-EARLY',
    edits: [
      {
        find: '  onBallot(state, n, ctx);\n  state.accepted[slot] = { n, v };\n  void ctx.persist();\n',
        replace: '  state.accepted[slot] = { n, v };\n  void ctx.persist();\n  onBallot(state, n, ctx);\n',
      },
    ],
  },
  {
    mistake: 'L14-SAVES-TOO-EARLY',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace: 'onBallot(state, n, ctx);\nvoid ctx.persist();\nstate.accepted[slot] = { n, v };',
      },
    ],
  },
  {
    mistake: 'L14-SAVES-TOO-EARLY',
    edits: [
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace: 'void ctx.persist();\nonBallot(state, n, ctx);',
      },
    ],
  },

  {
    mistake: 'L14-CHECK-BEFORE-AWAIT',
    step: 3,
    design: 'one-at-a-time',
    edits: [
      { find: 'export function startPrepare(', replace: 'export async function startPrepare(' },
      { find: 'state.ballot = n;', replace: 'await ctx.persist(); state.ballot = n;' },
    ],
  },
  {
    mistake: 'L14-CHECK-BEFORE-AWAIT',
    design: 'asked-by-rpc',
    edits: [
      {
        find: 'state.accepted[slot] = { n, v };\n  await',
        replace: 'await ctx.persist(); state.accepted[slot] = { n, v }; await',
      },
    ],
  },
  {
    mistake: 'L14-CHECK-BEFORE-AWAIT',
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
    mistake: 'L14-CHECK-BEFORE-AWAIT',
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
    mistake: 'L14-CHECK-BEFORE-AWAIT',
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
    mistake: 'L14-NOT-RAISED',
    edits: [
      {
        find: 'if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;',
        replace: 'if (state.ballot !== null && ctx.compare(n, state.promised ?? state.ballot) > 0) state.promised = n;',
      },
    ],
  },
  {
    mistake: 'L14-NOT-RAISED',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace: 'state.accepted[slot] = { n, v };\nvoid ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L14-NOT-RAISED',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace:
          'const { promised } = state;\nonBallot(state, n, ctx);\nstate.promised = promised;\nstate.accepted[slot] = { n, v };\nvoid ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L14-NOT-RAISED',
    edits: [{ find: 'onBallot(state, n, ctx); void ctx.persist();', replace: 'void ctx.persist();' }],
  },
  {
    mistake: 'L14-NOT-RAISED',
    edits: [
      {
        find: 'if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;',
        replace: 'state.promised ??= n;',
      },
    ],
  },
  {
    mistake: 'L14-NOT-RAISED',
    edits: [
      {
        find: 'if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;',
        replace: 'if (state.promised !== null && ctx.compare(n, state.promised) > 0) state.promised = n;',
      },
    ],
  },

  {
    mistake: 'L14-UNSAVED-REPLY',
    edits: [{ find: "void ctx.persist(); return { type: 'promise'", replace: "return { type: 'promise'" }],
  },
  {
    mistake: 'L14-UNSAVED-REPLY',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace: 'onBallot(state, n, ctx);\nstate.accepted[slot] = { n, v };',
      },
    ],
  },
  {
    mistake: 'L14-UNSAVED-REPLY',
    edits: [
      { find: 'onBallot(state, n, ctx); void ctx.persist();', replace: 'onBallot(state, n, ctx);' },
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace: 'onBallot(state, n, ctx);\nstate.accepted[slot] = { n, v };',
      },
    ],
  },

  {
    mistake: 'L14-LAST-SLOT-OMITTED',
    design: 'by-batches',
    edits: [{ find: 'votesIn(state, fromSlot, toSlot)', replace: 'votesIn(state, fromSlot, toSlot && toSlot - 1)' }],
  },
  {
    mistake: 'L14-LAST-SLOT-OMITTED',
    edits: [{ find: 'fromSlot <= slot && slot <= toSlot', replace: 'fromSlot <= slot && slot < toSlot' }],
  },

  {
    mistake: 'L14-NO-TO-SLOT',
    edits: [
      {
        find: 'accepted: votesFrom(state, fromSlot, toSlot) }',
        replace: 'accepted: votesFrom(state, fromSlot, toSlot ?? 0) }',
      },
    ],
  },

  {
    mistake: 'L14-STOPS-AT-GAP',
    edits: [
      {
        find: 'fromSlot <= slot && slot <= toSlot',
        replace:
          'fromSlot <= slot && slot <= toSlot && Array.from({ length: slot - fromSlot }, (_, i) => fromSlot + i).every((earlier) => earlier in accepted)',
      },
    ],
  },

  {
    mistake: 'L14-SLOT-AS-TEXT',
    edits: [
      {
        find: "return slots.map((slot) => ({ slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));",
        replace:
          "return slots.map((slot) => ({ slot: String(slot) as unknown as Slot, ...(accepted[slot] as Omit<SlotVote, 'slot'>) }));",
      },
    ],
  },

  {
    mistake: 'L14-VOTE-RESTAMPED',
    edits: [
      {
        find: 'accepted: votesFrom(state, fromSlot, toSlot) }',
        replace: 'accepted: votesFrom(state, fromSlot, toSlot).map((vote) => ({ ...vote, n })) }',
      },
    ],
  },
  {
    mistake: 'L14-VOTE-RESTAMPED',
    edits: [
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace:
          'onBallot(state, n, ctx);\nfor (const { slot, v } of votesFrom(state, fromSlot, toSlot)) state.accepted[slot] = { n, v };\nvoid ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L14-VOTE-RESTAMPED',
    edits: [
      {
        find: 'onBallot(state, n, ctx); void ctx.persist();',
        replace:
          'onBallot(state, n, ctx);\nconst reported = votesFrom(state, fromSlot, toSlot);\nfor (const vote of reported) state.accepted[vote.slot] = { n, v: vote.v };\nvoid ctx.persist();',
      },
      { find: 'accepted: votesFrom(state, fromSlot, toSlot) }', replace: 'accepted: reported }' },
    ],
  },

  {
    mistake: 'L14-PROMISE-LOWERED',
    edits: [
      {
        find: 'if (state.promised === null || ctx.compare(n, state.promised) > 0) state.promised = n;',
        replace: 'state.promised = n;',
      },
    ],
  },

  {
    mistake: 'L14-EQUAL-REJECTED',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && ctx.compare(n, state.promised) <= 0) return { type: 'nack', n, promised: state.promised };",
      },
    ],
  },

  {
    mistake: 'L14-EQUAL-DEPOSES',
    edits: [
      {
        find: 'if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;',
        replace: 'if (state.ballot === null || ctx.compare(n, state.ballot) < 0) return;',
      },
    ],
  },
  {
    mistake: 'L14-EQUAL-DEPOSES',
    edits: [
      {
        find: 'if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;',
        replace: 'if (state.ballot === null || ctx.compare(n, state.ballot) === 0) return;',
      },
    ],
  },
  {
    mistake: 'L14-EQUAL-DEPOSES',
    edits: [{ find: 'if (state.ballot === null || ctx.compare(n, state.ballot) <= 0) return;', replace: '' }],
  },

  {
    mistake: 'L14-NO-REJECTION',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };",
      },
    ],
  },
  {
    mistake: 'L14-NO-REJECTION',
    edits: [
      {
        find: "PromiseSlots | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "PromiseSlots | Nack {\nif (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };",
      },
    ],
  },
  {
    mistake: 'L14-NO-REJECTION',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };",
      },
      {
        find: "PromiseSlots | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "PromiseSlots | Nack {\nif (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };",
      },
    ],
  },
  {
    mistake: 'L14-NO-REJECTION',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && ctx.compare(n, state.accepted[slot]?.n ?? n) < 0) return { type: 'nack', n, promised: state.promised };",
      },
    ],
  },

  {
    mistake: 'L14-NACK-FIELDS',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: n };",
      },
      {
        find: "PromiseSlots | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "PromiseSlots | Nack {\nif (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: n };",
      },
    ],
  },
  {
    mistake: 'L14-NACK-FIELDS',
    edits: [
      {
        find: "AcceptedSlot | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "AcceptedSlot | Nack {\nif (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n: state.promised, promised: state.promised };",
      },
      {
        find: "PromiseSlots | Nack { if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace:
          "PromiseSlots | Nack {\nif (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n: state.promised, promised: state.promised };",
      },
    ],
  },

  {
    mistake: 'L14-OLD-VOTE-KEPT',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace: 'onBallot(state, n, ctx);\nstate.accepted[slot] ??= { n, v };\nvoid ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L14-OLD-VOTE-KEPT',
    edits: [
      {
        find: 'onBallot(state, n, ctx); state.accepted[slot] = { n, v }; void ctx.persist();',
        replace:
          'onBallot(state, n, ctx);\nif (JSON.stringify(state.accepted[slot]?.v) !== JSON.stringify(v)) state.accepted[slot] = { n, v };\nvoid ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L14-OPEN-SLOTS-SKIPPED',
    edits: [
      {
        find: '  state.fromSlot = state.lastApplied + 1;\n',
        replace: '  state.fromSlot = Math.max(state.lastApplied, ...Object.keys(state.accepted).map(Number)) + 1;\n',
      },
    ],
  },
  {
    mistake: 'L14-OPEN-SLOTS-SKIPPED',
    design: 'decided-at-once',
    edits: [
      {
        find: '  let slot = 1;\n  while (slot in chosen) slot++;\n  return slot;',
        replace: '  return Math.max(0, ...Object.keys(chosen).map(Number)) + 1;',
      },
    ],
  },
  {
    mistake: 'L14-OPEN-SLOTS-SKIPPED',
    design: 'thrifty',
    edits: [
      {
        find: '  while (state.fromSlot in state.chosen) state.fromSlot++;\n',
        replace: '  while (state.fromSlot in state.chosen || state.fromSlot in state.accepted) state.fromSlot++;\n',
      },
    ],
  },
  {
    mistake: 'L14-OPEN-SLOTS-SKIPPED',
    edits: [
      {
        find: 'state.fromSlot = state.lastApplied + 1;',
        replace: 'state.fromSlot = Math.max(0, ...Object.keys(state.chosen).map(Number)) + 1;',
      },
    ],
  },
  {
    mistake: 'L14-OPEN-SLOTS-SKIPPED',
    edits: [
      {
        find: 'state.fromSlot = state.lastApplied + 1;',
        replace: 'state.fromSlot = Object.keys(state.chosen).length + 1;',
      },
    ],
  },

  {
    mistake: 'L14-UNSAVED-BALLOT',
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
    mistake: 'L14-UNSAVED-BALLOT',
    edits: [
      {
        find: 'state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) }; void ctx.persist();',
        replace: 'state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };',
      },
    ],
  },
  {
    mistake: 'L14-UNSAVED-BALLOT',
    edits: [{ find: 'state.ballot = n; state.promised = n;', replace: 'state.ballot = n;' }],
  },

  {
    mistake: 'L14-BALLOT-TOO-LOW',
    edits: [{ find: 'ctx.nextBallot(state.promised)', replace: 'ctx.nextBallot(state.ballot)' }],
  },

  {
    mistake: 'L14-NOT-CANDIDATE',
    edits: [{ find: "state.role = 'candidate';", replace: '' }],
  },
  {
    mistake: 'L14-NOT-CANDIDATE',
    edits: [{ find: 'state.ballot = n; state.promised = n;', replace: 'state.promised = n;' }],
  },

  {
    mistake: 'L14-FROM-EXECUTED-SLOT',
    edits: [{ find: 'state.fromSlot = state.lastApplied + 1;', replace: 'state.fromSlot = state.lastApplied;' }],
  },

  {
    mistake: 'L14-OLD-PROMISE',
    edits: [
      {
        find: "  if (state.role !== 'candidate' || !isOwnBallot(state, request.n, ctx)) return;\n",
        replace: "  if (state.role !== 'candidate' || request.n === null) return;\n",
      },
    ],
  },
  {
    mistake: 'L14-OLD-PROMISE',
    design: 'one-at-a-time',
    edits: [
      {
        find: "  const isOwnBallot = state.role === 'candidate' && state.ballot !== null && ctx.compare(state.ballot, n) === 0;\n",
        replace:
          "  const isOwnBallot = state.role === 'candidate' && state.ballot !== null && (n as { id: string }).id === ctx.id;\n",
      },
    ],
  },
  {
    mistake: 'L14-OLD-PROMISE',
    design: 'slot-by-slot',
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace: 'await ctx.persist(); state.promises[from] = reply.accepted;',
      },
    ],
  },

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

  {
    mistake: 'L14-PROPOSES-AFTER-AWAIT',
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
    mistake: 'L14-OWN-PROMISE',
    edits: [{ find: 'votesFrom(state, state.fromSlot)', replace: '[]' }],
  },
  {
    mistake: 'L14-OWN-PROMISE',
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace: 'state.promises = { ...state.promises, [ctx.id]: [], [from]: reply.accepted };',
      },
    ],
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
    mistake: 'L14-OWN-VOTE',
    edits: [
      {
        find: 'void ctx.persist(); for (const { slot, v } of proposals)',
        replace: 'if (proposals.length > 1) void ctx.persist();\n  for (const { slot, v } of proposals)',
      },
    ],
  },
  {
    mistake: 'L14-OWN-VOTE',
    edits: [{ find: 'state.accepted[slot] = { n, v }; state.votes[slot]', replace: 'state.votes[slot]' }],
  },

  {
    mistake: 'L14-SLOT-SHARED',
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
    mistake: 'L14-SLOT-SHARED',
    edits: [{ find: 'state.nextSlot++', replace: 'state.nextSlot' }],
  },
  {
    mistake: 'L14-SLOT-SHARED',
    edits: [{ find: 'state.nextSlot++', replace: 'state.lastApplied + 1' }],
  },

  {
    mistake: 'L14-KEPT-PROMISES',
    edits: [
      {
        find: 'state.promises = { [ctx.id]: votesFrom(state, state.fromSlot) };',
        replace: 'state.promises[ctx.id] = votesFrom(state, state.fromSlot);',
      },
    ],
  },

  {
    mistake: 'L14-TOO-FEW-PROMISES',
    edits: [
      {
        find: 'if (isMajority(Object.keys(state.promises), ctx)) takeOver(state, ctx);',
        replace: 'if (Object.keys(state.promises).length > ctx.peers.length / 2) takeOver(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L14-TOO-FEW-PROMISES',
    edits: [
      {
        find: 'if (isMajority(Object.keys(state.promises), ctx)) takeOver(state, ctx);',
        replace: 'if (Object.keys(state.promises).length + 1 > (ctx.peers.length + 1) / 2) takeOver(state, ctx);',
      },
    ],
  },

  {
    mistake: 'L14-DUPLICATE-PROMISE',
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace: 'state.promises[`${from} ${Object.keys(state.promises).length}`] = reply.accepted;',
      },
    ],
  },

  {
    mistake: 'L14-NO-TAKEOVER',
    edits: [
      {
        find: 'if (isMajority(Object.keys(state.promises), ctx)) takeOver(state, ctx);',
        replace: 'if (Object.keys(state.promises).length - 1 > (ctx.peers.length + 1) / 2) takeOver(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L14-NO-TAKEOVER',
    edits: [
      {
        find: "if (state.role !== 'candidate' || !isOwnBallot(state, request.n, ctx)) return;",
        replace: "if (state.role !== 'candidate' || request.n !== state.ballot) return;",
      },
    ],
  },
  {
    mistake: 'L14-NO-TAKEOVER',
    edits: [{ find: "state.role = 'leader';", replace: '' }],
  },

  {
    mistake: 'L14-TAKES-OVER-AGAIN',
    edits: [
      {
        find: "if (state.role !== 'candidate' || !isOwnBallot(state, request.n, ctx)) return;",
        replace: 'if (!isOwnBallot(state, request.n, ctx)) return;',
      },
    ],
  },

  {
    mistake: 'L14-NOT-HIGHEST',
    edits: [
      {
        find: 'if (!highest || ctx.compare(vote.n, highest.n) > 0) highestVotes.set(vote.slot, vote);',
        replace: 'if (!highest) highestVotes.set(vote.slot, vote);',
      },
    ],
  },
  {
    mistake: 'L14-NOT-HIGHEST',
    edits: [
      {
        find: 'if (!highest || ctx.compare(vote.n, highest.n) > 0) highestVotes.set(vote.slot, vote);',
        replace: 'if (highest !== vote) highestVotes.set(vote.slot, vote);',
      },
    ],
  },
  {
    mistake: 'L14-NOT-HIGHEST',
    edits: [
      {
        find: 'if (!highest || ctx.compare(vote.n, highest.n) > 0) highestVotes.set(vote.slot, vote);',
        replace: 'if (!highest || ctx.compare(vote.n, highest.n) < 0) highestVotes.set(vote.slot, vote);',
      },
    ],
  },

  {
    mistake: 'L14-LAST-PROMISE-ONLY',
    edits: [
      {
        find: 'state.promises[from] = reply.accepted;',
        replace:
          'for (const id of Object.keys(state.promises)) if (id !== ctx.id) state.promises[id] = [];\nstate.promises[from] = reply.accepted;',
      },
    ],
  },

  {
    mistake: 'L14-LAST-SLOT-SKIPPED',
    edits: [{ find: 'slot <= lastSlot; slot++', replace: 'slot < lastSlot; slot++' }],
  },
  {
    mistake: 'L14-LAST-SLOT-SKIPPED',
    edits: [
      {
        find: 'Math.max(state.fromSlot - 1, ...highestVotes.keys())',
        replace: '[...highestVotes.keys()].sort().at(-1) ?? state.fromSlot - 1',
      },
    ],
  },

  {
    mistake: 'L14-NEXT-SLOT',
    edits: [{ find: 'state.nextSlot = lastSlot + 1;', replace: 'state.nextSlot = lastSlot;' }],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [
      { find: 'state.nextSlot = lastSlot + 1;', replace: 'state.nextSlot = Math.max(state.fromSlot, lastSlot);' },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [{ find: 'state.nextSlot = lastSlot + 1;', replace: '' }],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [{ find: 'state.nextSlot = lastSlot + 1;', replace: 'state.nextSlot = state.fromSlot;' }],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [
      { find: 'state.nextSlot = lastSlot + 1;', replace: 'state.nextSlot = Math.max(0, ...highestVotes.keys()) + 1;' },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [
      { find: 'state.nextSlot = lastSlot + 1;', replace: 'state.nextSlot = Math.max(state.fromSlot, lastSlot) + 1;' },
    ],
  },
  {
    mistake: 'L14-NEXT-SLOT',
    edits: [{ find: 'state.nextSlot++', replace: '++state.nextSlot' }],
  },

  {
    mistake: 'L14-EXTRA-NO-OP',
    edits: [
      {
        find: 'state.nextSlot = lastSlot + 1;',
        replace: "proposals.push({ slot: lastSlot + 1, v: { op: 'noop' } });\nstate.nextSlot = lastSlot + 2;",
      },
    ],
  },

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
    edits: [
      {
        find: "  if ('v' in message) learn(state, message, ctx);",
        replace:
          "  if ('v' in message) learn(state, { slot: message.slot, v: state.accepted[message.slot]?.v ?? message.v }, ctx);",
      },
    ],
  },
  {
    mistake: 'L14-WATERMARK',
    edits: [
      { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
      {
        find: 'if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace: "for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });",
      },
      {
        find: 'return learn(state, message, ctx);',
        replace: 'return learn(state, { slot: message.slot, v: state.accepted[message.slot]?.v ?? message.v }, ctx);',
      },
    ],
  },

  {
    mistake: 'L14-DECIDE-BALLOT',
    edits: [{ find: '  onBallot(state, message.n, ctx);\n', replace: '' }],
  },

  {
    mistake: 'L14-TOO-FEW-VOTES',
    edits: [
      {
        find: '  if (!isMajority([...voters, from], ctx)) return;',
        replace: '  if (voters.length + 1 < (ctx.peers.length + 1) / 2) return;',
      },
    ],
  },
  {
    mistake: 'L14-TOO-FEW-VOTES',
    edits: [
      { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
      {
        find: 'if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace: "for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });",
      },
      {
        find: 'if (!isMajority([...voters, from], ctx)) return;',
        replace: 'if (voters.length + 1 <= ctx.peers.length / 2) return;',
      },
    ],
  },
  {
    mistake: 'L14-TOO-FEW-VOTES',
    edits: [
      { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
      {
        find: 'if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace: "for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });",
      },
      {
        find: 'if (!isMajority([...voters, from], ctx)) return;',
        replace: 'if (voters.length + 2 <= (ctx.peers.length + 1) / 2) return;',
      },
    ],
  },

  {
    mistake: 'L14-DUPLICATE-VOTE',
    edits: [{ find: '!voters || voters.includes(from)', replace: '!voters' }],
  },

  {
    mistake: 'L14-OLD-VOTE',
    edits: [{ find: "state.role !== 'leader' || !isOwnBallot(state, n, ctx)", replace: "state.role !== 'leader'" }],
  },
  {
    mistake: 'L14-OLD-VOTE',
    edits: [
      { find: 'state.votes = {};', replace: '' },
      { find: 'state.votes[slot] = [ctx.id];', replace: 'state.votes[slot] ??= [ctx.id];' },
    ],
  },

  {
    mistake: 'L14-VOTES-DROPPED',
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
    mistake: 'L14-VOTES-DROPPED',
    edits: [
      { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
      {
        find: 'learn(state, { slot, v }, ctx); if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace:
          "learn(state, { slot, v }, ctx);\nstate.votes = {};\nfor (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });",
      },
    ],
  },

  {
    mistake: 'L14-LATER-SLOT-LOST',
    edits: [
      {
        find: 'learn(state, { slot, v }, ctx);\n  if (chosenUpTo',
        replace: 'if (slot === state.lastApplied + 1) learn(state, { slot, v }, ctx);\n  if (chosenUpTo',
      },
    ],
  },

  {
    mistake: 'L14-NOT-LEARNED',
    edits: [{ find: 'state.votes[slot] = [ctx.id];', replace: 'state.votes[slot] = [];' }],
  },
  {
    mistake: 'L14-NOT-LEARNED',
    edits: [
      {
        find: "state.role !== 'leader' || !isOwnBallot(state, n, ctx)",
        replace: "state.role !== 'leader' || n !== state.ballot",
      },
    ],
  },
  {
    mistake: 'L14-NOT-LEARNED',
    edits: [
      {
        find: 'learn(state, { slot, v }, ctx); if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace: 'if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
      },
    ],
  },
  {
    mistake: 'L14-NOT-LEARNED',
    edits: [
      { find: 'const previousWatermark = chosenUpTo(state, ctx);', replace: '' },
      {
        find: 'learn(state, { slot, v }, ctx); if (chosenUpTo(state, ctx) > previousWatermark) sendWatermark(state, ctx);',
        replace: "for (const peer of ctx.peers) ctx.send(peer, { type: 'decide', n, slot, v });",
      },
    ],
  },

  {
    mistake: 'L14-OLD-SLOTS-RESENT',
    edits: [
      { find: '  state.votes = {};\n', replace: '' },
      {
        find: "{ type: 'accept', n: vote.n, slot, v: vote.v }",
        replace: "{ type: 'accept', n: state.ballot ?? vote.n, slot, v: vote.v }",
      },
    ],
  },

  {
    mistake: 'L14-NO-RESEND',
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
    mistake: 'L14-NO-RESEND',
    edits: [
      {
        find: 'if (!vote || isMajority(voters, ctx)) continue;',
        replace: 'if (!vote || !isMajority(voters, ctx)) continue;',
      },
    ],
  },
  {
    mistake: 'L14-NO-RESEND',
    design: 'thrifty',
    edits: [
      { find: 'if (!pending.by.includes(peer))', replace: 'if (peer in state.promises && !pending.by.includes(peer))' },
    ],
  },
  {
    mistake: 'L14-NO-RESEND',
    edits: [{ find: 'if (!voters.includes(peer))', replace: 'if (voters.includes(peer))' }],
  },
  {
    mistake: 'L14-NO-RESEND',
    edits: [
      { find: 'if (!vote || isMajority(voters, ctx)) continue;', replace: 'if (!vote || voters.length > 1) continue;' },
    ],
  },
  {
    mistake: 'L14-NO-RESEND',
    edits: [
      {
        find: 'if (!vote || isMajority(voters, ctx)) continue;',
        replace: 'if (!vote || isMajority(voters, ctx) || slot >= state.nextSlot - 1) continue;',
      },
    ],
  },

  {
    mistake: 'L14-RESEND-DIFFERS',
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
    mistake: 'L14-RESEND-DIFFERS',
    edits: [
      {
        find: "{ type: 'accept', n: vote.n, slot, v: vote.v }",
        replace: "{ type: 'accept', n: vote.n, slot: key as unknown as Slot, v: vote.v }",
      },
    ],
  },

  {
    mistake: 'L14-TAKEOVER-NOT-RESENT',
    edits: [
      { find: '!vote || isMajority(voters, ctx)', replace: "!vote || isMajority(voters, ctx) || vote.v.op === 'noop'" },
    ],
  },
  {
    mistake: 'L14-TAKEOVER-NOT-RESENT',
    edits: [
      {
        find: 'if (!vote || isMajority(voters, ctx)) continue;',
        replace: "if (!vote || isMajority(voters, ctx) || slot < Number(state.own['firstNew'])) continue;",
      },
      {
        find: 'state.nextSlot = lastSlot + 1;',
        replace: "state.nextSlot = lastSlot + 1;\nstate.own['firstNew'] = state.nextSlot;",
      },
    ],
  },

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
    design: 'decided-at-once',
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
    edits: [
      {
        find: "  while (state.nextSlot <= end) proposeNext(state, values.get(state.nextSlot)?.v ?? { op: 'noop' }, ctx);",
        replace:
          '  for (; state.nextSlot <= end; state.nextSlot++) {\n    const known = values.get(state.nextSlot);\n    if (known) proposeNext(state, known.v, ctx);\n    if (known) state.nextSlot--;\n  }',
      },
    ],
  },

  {
    mistake: 'L14-LEADING-GAP',
    edits: [
      { find: 'let slot = state.fromSlot;', replace: 'let slot = Math.min(lastSlot + 1, ...highestVotes.keys());' },
    ],
  },

  {
    mistake: 'L14-RETRY-DROPPED',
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
    mistake: 'L14-NO-OP-WITHOUT-VOTES',
    edits: [
      {
        find: "proposals.push({ slot, v: highestVotes.get(slot)?.v ?? { op: 'noop' } });",
        replace:
          "const vote = highestVotes.get(slot);\nif (vote) proposals.push({ slot, v: vote.v });\nelse learn(state, { slot, v: { op: 'noop' } }, ctx);",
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

  // Bugs without a named mistake.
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
    about: 'does not propose its next queued command when a slot is chosen',
    design: 'one-at-a-time',
    edits: [{ find: 'learn(state, first, ctx); proposeFirst(state, ctx);', replace: 'learn(state, first, ctx);' }],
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
];
