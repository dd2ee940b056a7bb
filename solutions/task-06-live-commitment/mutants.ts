import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L6-SEQ-AWAIT',
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
}
`,
        replace: `export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  const term = state.currentTerm;
  for (const peer of ctx.peers) {
    if (state.role !== 'leader' || state.currentTerm !== term) return;
    const request = nextMessageFor(state, peer, ctx, parts);
    const reply = await ctx.rpc(peer, request).catch(() => undefined);
    if (reply) await onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
  }
}
`,
      },
      {
        find: `  replicate(state, ctx, parts);
  await commandHandled;`,
        replace: `  await commandHandled;
  await replicate(state, ctx, parts);`,
      },
    ],
    checkpointEdits: [
      {
        find: 'for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
        replace: `void (async () => {
    for (const peer of ctx.peers) await ctx.rpc(peer, nextMessageFor(state, peer, ctx, parts)).catch(() => undefined);
  })();`,
      },
    ],
  },
  {
    mistake: 'L6-SEQ-AWAIT',
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `  const term = state.currentTerm;
  for (const peer of ctx.peers) {
    if (state.role === 'leader' && state.currentTerm === term) await replicateTo(peer, state, ctx, parts);
  }
`,
      },
    ],
  },
  {
    mistake: 'L6-SEQ-AWAIT',
    design: 'short-lock',
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) void replicateTo(state, peer, ctx, parts);
`,
        replace: `export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  for (const peer of ctx.peers) await replicateTo(state, peer, ctx, parts);
`,
      },
      {
        find: `  replicate(state, ctx, parts);
  return undefined;`,
        replace: `  await replicate(state, ctx, parts);
  return undefined;`,
      },
    ],
  },
  {
    mistake: 'L6-SEQ-AWAIT',
    design: 'quorum-helper',
    edits: [
      {
        find: `  await waitForMajority([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
`,
        replace: `  let successCount = (await ownAck) ? 1 : 0;
  for (const peer of ctx.peers) {
    if (2 * successCount > ctx.peers.length + 1) break;
    if (await replicateTo(peer, state, ctx, parts)) successCount++;
  }
`,
      },
    ],
  },
  {
    mistake: 'L6-SEQ-AWAIT',
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `  await ctx.peers.reduce((earlier, peer) => earlier.then(() => replicateTo(peer, state, ctx, parts)), Promise.resolve());
`,
      },
      {
        find: `  const term = state.currentTerm;
  const request`,
        replace: `  const term = state.currentTerm;
  if (state.role !== 'leader') return;
  const request`,
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
  advanceCommit(state, ctx, parts);
`,
      },
      {
        find: `    throw error;
  }
  advanceCommit(state, ctx, parts);
}`,
        replace: `    throw error;
  }
}`,
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
  advanceCommit(state, ctx, parts);
`,
      },
      {
        find: `    throw error;
  }
  advanceCommit(state, ctx, parts);
}`,
        replace: `    throw error;
  }
}`,
      },
      {
        find: 'await ctx.rpc(peer, request);',
        replace: 'await ctx.rpc(peer, request, 200);',
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    design: 'quorum-helper',
    edits: [
      {
        find: `  await waitForMajority([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
`,
        replace: `  await Promise.all([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
`,
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
}
`,
        replace: `export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  const requests = ctx.peers.map((peer) => ({ from: peer, request: nextMessageFor(state, peer, ctx, parts) }));
  const replies = await Promise.allSettled(requests.map(({ from, request }) => ctx.rpc(from, request, 400)));
  for (const [i, settled] of replies.entries()) {
    if (settled.status === 'rejected') continue;
    await onReplicated(state, { ...requests[i], reply: settled.value } as ReplicationAnswer, ctx, parts);
  }
}
`,
      },
      {
        find: `  replicate(state, ctx, parts);
  await commandHandled;`,
        replace: `  await replicate(state, ctx, parts);
  await commandHandled;`,
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    design: 'quorum-helper',
    second: true,
    edits: [
      {
        find: `  await waitForMajority([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
`,
        replace: `  const acks = await Promise.allSettled([ownAck, ...ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts))]);
  if (acks.filter((ack) => ack.status === 'fulfilled' && ack.value).length * 2 <= acks.length) return;
`,
      },
    ],
  },
  {
    mistake: 'L6-PROMISE-ALL',
    design: 'short-lock',
    second: true,
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) void replicateTo(state, peer, ctx, parts);
}`,
        replace: `export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  await Promise.all(ctx.peers.map((peer) => replicateTo(state, peer, ctx, parts)));
  await ctx.runExclusive(() => advanceCommit(state, ctx, parts));
}`,
      },
      {
        find: `  replicate(state, ctx, parts);
  return undefined;`,
        replace: `  await replicate(state, ctx, parts);
  return undefined;`,
      },
      {
        find: `    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    advanceCommit(state, ctx, parts);
  });`,
        replace: `    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
  });`,
      },
    ],
  },
  {
    mistake: 'L6-LOCK-RPC',
    design: 'short-lock',
    edits: [
      {
        find: `  const request = await ctx.runExclusive(() => (state.role === 'leader' ? nextMessageFor(state, peer, ctx, parts) : undefined));
  if (request === undefined) return;
  const reply = await ctx.rpc(peer, request, 250).catch(() => null);
  if (reply === null) return;
  await ctx.runExclusive(async () => {
    if (state`,
        replace: `  await ctx.runExclusive(async () => {
    if (state.role !== 'leader') return;
    const request = nextMessageFor(state, peer, ctx, parts);
    const reply = await ctx.rpc(peer, request).catch(() => null);
    if (reply === null) return;
    if (state`,
      },
    ],
  },
  {
    mistake: 'L6-LOCK-RPC',
    step: 3,
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `  await ctx.runExclusive(async () => {
    if (state.role !== 'leader') return;
    await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
  });
`,
      },
    ],
  },
  {
    mistake: 'L6-LOCK-RPC',
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
}
`,
        replace: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) {
    void ctx.runExclusive(async () => {
      if (state.role !== 'leader') return;
      const request = nextMessageFor(state, peer, ctx, parts);
      const reply = await ctx.rpc(peer, request, 500).catch(() => undefined);
      if (reply) await onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    });
  }
}
`,
      },
    ],
    checkpointEdits: [
      {
        find: 'for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
        replace: `for (const peer of ctx.peers)
    void ctx.runExclusive(() => ctx.rpc(peer, nextMessageFor(state, peer, ctx, parts)).catch(() => undefined));`,
      },
    ],
  },
  {
    mistake: 'L6-LOCK-RPC',
    design: 'loop-per-peer',
    second: true,
    edits: [
      {
        find: `    const request = nextMessageFor(state, peer, ctx, parts);
    let reply;
    try {
      reply = await ctx.rpc(peer, request);
    } catch {
      continue;
    }`,
        replace: `    const request = nextMessageFor(state, peer, ctx, parts);
    const reply = await ctx.runExclusive(() => ctx.rpc(peer, request).catch(() => undefined));
    if (reply === undefined) continue;`,
      },
    ],
  },
  {
    mistake: 'L6-LOCK-RPC',
    design: 'quorum-helper',
    second: true,
    edits: [
      {
        find: `  const reply = await ctx.rpc(peer, request, 400).catch(() => undefined);
  if (reply === undefined) return false;`,
        replace: `  let reply;
  try {
    reply = await ctx.runExclusive(() => ctx.rpc(peer, request, 400));
  } catch {
    return false;
  }`,
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    design: 'self-handling-branches',
    edits: [
      {
        find: `    if (state.currentTerm !== term || state.role !== 'leader') return;
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
`,
        replace: `    if (state.role !== 'leader') return;
    if (reply.term > state.currentTerm) await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    else if ('success' in reply && 'entries' in request) {
      if (reply.success) state.matchIndex[peer] = Math.max(state.matchIndex[peer] ?? 0, request.prevLogIndex + request.entries.length);
      state.nextIndex[peer] = reply.success ? (state.matchIndex[peer] ?? 0) + 1 : Math.max(1, request.prevLogIndex);
    }
`,
      },
      {
        find: `  const term = state.currentTerm;
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    design: 'loop-per-peer',
    edits: [
      {
        find: '  while (isStillLeader()) {',
        replace: '  for (;;) {',
      },
      {
        find: `    if (!isStillLeader()) return;
    await takeReply`,
        replace: '    await takeReply',
      },
      {
        find: `    if (!isStillLeader()) return;
    advanceCommit`,
        replace: '    advanceCommit',
      },
      {
        find: `  const term = state.currentTerm;
  const isStillLeader = (): boolean => state.role === 'leader' && state.currentTerm === term;
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    step: 3,
    edits: [
      {
        find: `  replicate(state, ctx, parts);
  await commandHandled;`,
        replace: `  await commandHandled;
  await ctx.persist();
  replicate(state, ctx, parts);`,
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    design: 'short-lock',
    second: true,
    edits: [
      {
        find: `    if (state.role !== 'leader' || state.currentTerm !== request.term) return;
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
`,
        replace: `    if (reply.term > state.currentTerm || !('success' in reply) || !('entries' in request)) {
      await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    } else if (reply.success) {
      state.matchIndex[peer] = request.prevLogIndex + request.entries.length;
      state.nextIndex[peer] = request.prevLogIndex + request.entries.length + 1;
    } else {
      state.nextIndex[peer] = Math.max(1, request.prevLogIndex);
    }
`,
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    design: 'self-handling-branches',
    second: true,
    edits: [
      {
        find: `  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
  const index = ctx.log.lastIndex(state);
  state.waiting.push({ index, term: state.currentTerm, request: ctx.request ?? 0 });
  await Promise.all([commandHandled, replicate(state, ctx, parts)]);`,
        replace: `  void parts.leader.onClientCommand(state, message, ctx);
  const index = ctx.log.lastIndex(state);
  state.waiting.push({ index, term: state.currentTerm, request: ctx.request ?? 0 });
  await ctx.persist();
  await replicate(state, ctx, parts);`,
      },
    ],
  },
  {
    mistake: 'L6-STALE-AWAIT',
    edits: [
      {
        find: '  replicate(state, ctx, parts);\n  await commandHandled;',
        replace: '  await ctx.after(2);\n  replicate(state, ctx, parts);\n  await commandHandled;',
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    edits: [
      {
        find: `  if (ctx.request !== undefined) {
    state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
  }
  replicate(state, ctx, parts);
  await commandHandled;
`,
        replace: `  ctx.reply({ ok: true, value: null });
  replicate(state, ctx, parts);
  await commandHandled;
`,
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    edits: [
      {
        find: `parts: WholeParts): Promise<void> {
  const commandHandled`,
        replace: `parts: WholeParts): Promise<unknown> {
  const commandHandled`,
      },
      {
        find: `  if (ctx.request !== undefined) {
    state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });
  }
  replicate(state, ctx, parts);
  await commandHandled;
`,
        replace: `  replicate(state, ctx, parts);
  await commandHandled;
  await ctx.persist();
`,
      },
      {
        find: `  await ctx.persist();
  advanceCommit(state, ctx, parts);`,
        replace: `  await ctx.persist();
  advanceCommit(state, ctx, parts);
  return { ok: true, value: null };`,
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    step: 3,
    edits: [
      {
        find: `sendNext(state, from, ctx, parts);
  advanceCommit(state, ctx, parts);`,
        replace: `sendNext(state, from, ctx, parts);
  advanceCommit(state, ctx, parts);
  const match = state.matchIndex[from] ?? 0;
  for (const { index, request } of state.waiting) if (index <= match) ctx.reply({ ok: true, value: null }, request);
  state.waiting = state.waiting.filter(({ index }) => index > match);`,
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    design: 'self-handling-branches',
    edits: [
      {
        find: `  await Promise.all([commandHandled, replicate(state, ctx, parts)]);
`,
        replace: `  await commandHandled;
  await ctx.persist();
  for (const waiter of state.waiting.splice(0)) ctx.reply({ ok: true, value: null }, waiter.request);
  await replicate(state, ctx, parts);
`,
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    design: 'heartbeat-only',
    second: true,
    edits: [
      {
        find: `  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
  const { waiting, currentTerm: term } = state;
  if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
  return commandHandled;`,
        replace: `  void parts.leader.onClientCommand(state, message, ctx);
  return { ok: true, value: null } as unknown as Eventually<void>;`,
      },
    ],
  },
  {
    mistake: 'L6-ACK-EARLY',
    step: 3,
    design: 'told-at-once',
    second: true,
    edits: [
      {
        find: `  advanceCommit(state, ctx, parts);
}

export function onDurable`,
        replace: `  advanceCommit(state, ctx, parts);
  const copies = Object.values(state.matchIndex);
  for (const waiter of [...state.waiting]) {
    if (!copies.some((index) => index >= waiter.index)) continue;
    state.waiting.splice(state.waiting.indexOf(waiter), 1);
    ctx.reply({ ok: true, value: null }, waiter.request);
  }
}

export function onDurable`,
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    puzzle: {
      name: 'wrong-client',
      wrong: 'A server matches waiting clients to applied entries by index only, and ignores the term.',
      goal: 'Make a server report success for a command that was never committed.',
      breaks: 'ANSWER',
      fix: "Report success only if the applied entry has both the index and the term of the client's entry.",
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
      ],
    },
    edits: [
      {
        find: `{ term, request } of waiters) {
    ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);`,
        replace: '{ request } of waiters) {\n    ctx.reply(result, request);',
      },
      {
        find: '{ index, entry, result }: Applied',
        replace: '{ index, result }: Applied',
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    design: 'loop-per-peer',
    edits: [
      {
        find: '(waiter) => waiter.index === index && waiter.term === entry.term',
        replace: '(waiter) => waiter.index === index',
      },
      {
        find: '{ index, entry, result }: Applied',
        replace: '{ index, result }: Applied',
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    design: 'self-handling-branches',
    edits: [
      {
        find: `    else if (waiter.term === entry.term) ctx.reply(result, waiter.request);
    else ctx.reply({ ok: false, error: 'unknown' }, waiter.request);
`,
        replace: `    else ctx.reply(result, waiter.request);
`,
      },
      {
        find: '{ index, entry, result }: Applied',
        replace: '{ index, result }: Applied',
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    design: 'quorum-helper',
    edits: [
      {
        find: 'waiter.index === index && waiter.term === entry.term',
        replace: 'waiter.index === index',
      },
      {
        find: '{ index, entry, result }: Applied',
        replace: '{ index, result }: Applied',
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    design: 'heartbeat-only',
    edits: [
      {
        find: '    const isSameEntry = waiterIndex === index && term === entry.term;',
        replace: '    const isSameEntry = waiterIndex === index;',
      },
      {
        find: 'const { term, index: waiterIndex, request }',
        replace: 'const { index: waiterIndex, request }',
      },
      {
        find: 'const { index, entry, result } = applied',
        replace: 'const { index, result } = applied',
      },
    ],
  },
  {
    mistake: 'L6-PENDING-BY-INDEX',
    design: 'told-at-once',
    edits: [
      {
        find: "ctx.reply(waiter.term === entry.term ? result : { ok: false, error: 'unknown' }, waiter.request);",
        replace: 'ctx.reply(result, waiter.request);',
      },
      {
        find: '{ index, entry, result }: Applied',
        replace: '{ index, result }: Applied',
      },
    ],
  },
  {
    mistake: 'L6-LATE-WAITER',
    edits: [
      {
        find: `  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
`,
        replace: `  const commandHandled = parts.leader.onClientCommand(state, message, ctx);
  await ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L6-LATE-WAITER',
    edits: [
      {
        find: 'const commandHandled = parts.leader.onClientCommand(',
        replace: 'const commandHandled = await parts.leader.onClientCommand(',
      },
    ],
  },
  {
    mistake: 'L6-LATE-WAITER',
    design: 'heartbeat-only',
    second: true,
    edits: [
      {
        find: `  const { waiting, currentTerm: term } = state;
  if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
  return commandHandled;
`,
        replace: `  return ctx.persist().then(() => {
    const { waiting, currentTerm: term } = state;
    if (ctx.request !== undefined) waiting.push({ term, index: ctx.log.lastIndex(state), request: ctx.request });
    return commandHandled;
  });
`,
      },
    ],
  },

  {
    mistake: 'L6-WAITER-KEPT',
    edits: [{ find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);', replace: '' }],
  },

  {
    mistake: 'L6-WAITERS-IN-ORDER',
    edits: [
      {
        find: 'const waiters = state.waiting.filter((waiter) => waiter.index === index);',
        replace: 'const waiters = state.waiting[0]?.index === index ? state.waiting.slice(0, 1) : [];',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-IN-ORDER',
    edits: [
      {
        find: 'const waiters = state.waiting.filter((waiter) => waiter.index === index);',
        replace: 'const waiters = state.waiting.splice(0, 1);',
      },
      { find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);', replace: '' },
    ],
  },
  {
    mistake: 'L6-WAITERS-IN-ORDER',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.shift();',
      },
    ],
  },

  {
    mistake: 'L6-NO-WAITER-THROWS',
    edits: [
      {
        find: 'const waiters = state.waiting.filter((waiter) => waiter.index === index);',
        replace: 'const waiters = [state.waiting.find((waiter) => waiter.index === index)!];',
      },
    ],
  },

  {
    mistake: 'L6-REMOVES-OTHER',
    edits: [
      {
        find: 'if (waiters.length === 0) return;\n  state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.splice(state.waiting.findIndex((waiter) => waiter.index === index), 1);',
      },
    ],
  },

  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [
      {
        find: 'term === entry.term ? result :',
        replace: 'term === entry.term ? (result.ok ? { ok: true, value: result.value || null } : result) :',
      },
    ],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [
      { find: 'term === entry.term ? result :', replace: 'term === entry.term ? ({ ok: true, value: result }) :' },
    ],
    checkpointEdits: [
      { find: 'ctx.reply(result, request);', replace: 'ctx.reply({ ok: true, value: result }, request);' },
    ],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [{ find: 'term === entry.term ? result :', replace: 'term === entry.term ? ({ ok: true, result }) :' }],
    checkpointEdits: [{ find: 'ctx.reply(result, request);', replace: 'ctx.reply({ ok: true, result }, request);' }],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [
      {
        find: 'term === entry.term ? result :',
        replace: 'term === entry.term ? (result.ok ? result.value : result.error) :',
      },
    ],
    checkpointEdits: [
      { find: 'ctx.reply(result, request);', replace: 'ctx.reply(result.ok ? result.value : result.error, request);' },
    ],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [{ find: 'term === entry.term ? result :', replace: 'term === entry.term ? ({ ok: true }) :' }],
    checkpointEdits: [{ find: 'ctx.reply(result, request);', replace: 'ctx.reply({ ok: true }, request);' }],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [
      {
        find: 'term === entry.term ? result :',
        replace: 'term === entry.term ? ({ ok: true, value: result.ok ? result.value : null }) :',
      },
    ],
    checkpointEdits: [
      {
        find: 'ctx.reply(result, request);',
        replace: 'ctx.reply({ ok: true, value: result.ok ? result.value : null }, request);',
      },
    ],
  },
  {
    mistake: 'L6-RESULT-CHANGED',
    edits: [
      {
        find: 'term === entry.term ? result :',
        replace: "term === entry.term ? (result.ok ? result : { ok: false, error: 'unknown' }) :",
      },
    ],
    checkpointEdits: [
      {
        find: 'ctx.reply(result, request);',
        replace: "ctx.reply(result.ok ? result : { ok: false, error: 'unknown' }, request);",
      },
    ],
  },

  {
    mistake: 'L6-SUCCESS-ONLY',
    edits: [{ find: 'if (waiters.length === 0) return;', replace: 'if (waiters.length === 0 || !result.ok) return;' }],
  },

  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.length = 0;',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'if (waiters.length === 0) return;\n  state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.length = 0;',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting = waiters;',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'if (waiters.length === 0) return;\n  state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting = waiters;',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'if (waiters.length === 0) return;\n  state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting = state.waiting.filter((waiter) => waiter.index < index);',
      },
    ],
  },
  {
    mistake: 'L6-WAITERS-DROPPED',
    edits: [
      {
        find: 'state.waiting = state.waiting.filter((waiter) => waiter.index !== index);',
        replace: 'state.waiting.splice(state.waiting.indexOf(waiters[0]!));',
      },
    ],
  },

  {
    mistake: 'L6-OTHER-INDEX',
    edits: [
      { find: 'waiter.index === index', replace: 'waiter.index <= state.commitIndex' },
      { find: 'waiter.index !== index', replace: 'waiter.index > state.commitIndex' },
    ],
  },
  {
    mistake: 'L6-OTHER-INDEX',
    edits: [
      { find: 'waiter.index === index', replace: 'waiter.index >= index' },
      { find: 'waiter.index !== index', replace: 'waiter.index < index' },
    ],
  },

  {
    mistake: 'L6-REPLY-TARGET',
    edits: [{ find: ": { ok: false, error: 'unknown' }, request);", replace: ": { ok: false, error: 'unknown' });" }],
    checkpointEdits: [{ find: 'ctx.reply(result, request);', replace: 'ctx.reply(result);' }],
  },
  {
    mistake: 'L6-REPLY-TARGET',
    edits: [
      {
        find: "ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);",
        replace: 'ctx.reply(request as never, result as never);',
      },
    ],
    checkpointEdits: [
      { find: 'ctx.reply(result, request);', replace: 'ctx.reply(request as never, result as never);' },
    ],
  },

  {
    mistake: 'L6-WAITER-TOO-LOW',
    edits: [
      {
        find: 'const commandHandled = parts.leader.onClientCommand(state, message, ctx);',
        replace:
          'const index = ctx.log.lastIndex(state);\n  const commandHandled = parts.leader.onClientCommand(state, message, ctx);',
      },
      { find: 'index: ctx.log.lastIndex(state)', replace: 'index' },
    ],
  },
  {
    mistake: 'L6-WAITER-TOO-LOW',
    edits: [{ find: 'index: ctx.log.lastIndex(state)', replace: 'index: state.commitIndex + 1' }],
  },

  {
    mistake: 'L6-WAITER-TOO-HIGH',
    edits: [{ find: 'index: ctx.log.lastIndex(state)', replace: 'index: ctx.log.lastIndex(state) + 1' }],
  },

  {
    mistake: 'L6-NO-WAITER',
    edits: [
      {
        find: 'state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });',
        replace: '',
      },
    ],
  },

  {
    mistake: 'L6-WAITERS-REPLACED',
    edits: [{ find: 'state.waiting.push({', replace: 'state.waiting.length = 0;\n    state.waiting.push({' }],
  },

  {
    mistake: 'L6-PROPOSE-RETURNS',
    edits: [
      {
        find: 'await commandHandled;',
        replace: 'await commandHandled;\n  if (ctx.request !== undefined) return ctx.log.lastIndex(state) as never;',
      },
    ],
  },

  {
    mistake: 'L6-WAITER-TERM',
    edits: [{ find: 'term: state.currentTerm, request', replace: 'term: message.term ?? state.currentTerm, request' }],
  },
  {
    mistake: 'L6-WAITER-TERM',
    edits: [{ find: 'term: state.currentTerm, request', replace: 'term: message.term as never, request' }],
  },
  {
    mistake: 'L6-WAITER-TERM',
    edits: [
      {
        find: 'term: state.currentTerm, request',
        replace: 'term: ctx.log.termAt(state, ctx.log.lastIndex(state) - 1) ?? 0, request',
      },
    ],
  },

  {
    mistake: 'L6-SOME-PEERS',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, 4))' }],
  },
  { mistake: 'L6-SOME-PEERS', edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(1))' }] },
  { mistake: 'L6-SOME-PEERS', edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, 1))' }] },
  {
    mistake: 'L6-SOME-PEERS',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, ctx.peers.length / 2))' }],
  },

  {
    mistake: 'L6-ONE-MESSAGE',
    edits: [
      {
        find: 'for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
        replace: 'for (const peer of ctx.peers) ctx.send(peer, nextMessageFor(state, ctx.peers[0]!, ctx, parts));',
      },
    ],
  },

  {
    mistake: 'L6-IN-FLIGHT-STUCK',
    edits: [
      {
        find: 'ctx.send(peer, nextMessageFor(',
        replace:
          'if (state.own[peer] === state.currentTerm) return;\n  state.own[peer] = state.currentTerm;\n  ctx.send(peer, nextMessageFor(',
      },
      { find: 'const { from } = answer;', replace: 'const { from } = answer;\n  delete state.own[from];' },
    ],
  },

  {
    mistake: 'L6-DURABLE-IGNORED',
    edits: [
      {
        find: 'parts: WholeParts): void {\n  advanceCommit(state, ctx, parts);\n}',
        replace: 'parts: WholeParts): void {}',
      },
      { find: 'await commandHandled;\n  advanceCommit(state, ctx, parts);', replace: 'await commandHandled;' },
    ],
  },
  {
    mistake: 'L6-DURABLE-IGNORED',
    design: 'told-at-once',
    edits: [
      {
        find: 'export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {\n  advanceCommit(state, ctx, parts);',
        replace: `export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  if (ctx.peers.length === 0) advanceCommit(state, ctx, parts);`,
      },
    ],
  },

  {
    mistake: 'L6-NOT-APPLIED',
    edits: [
      {
        find: `  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  void parts.channel.onCommitAdvanced(state, ctx, parts);`,
        replace: `  void parts.channel.onCommitAdvanced(state, ctx, parts);
  state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));`,
      },
    ],
  },
  {
    mistake: 'L6-NOT-APPLIED',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'parts: WholeParts): void {\n advanceCommit(state, ctx, parts);\n}',
        replace:
          "parts: WholeParts): void { if (state.role === 'leader') state.commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx)); }",
      },
    ],
  },
  {
    mistake: 'L6-NOT-APPLIED',
    design: 'heartbeat-only',
    edits: [
      {
        find: 'if (replyHandled instanceof Promise) return replyHandled.then(() => onDurable(state, ctx, parts));\n  onDurable(state, ctx, parts);',
        replace:
          'return Promise.resolve(replyHandled).then(() => {\n    onDurable(state, ctx, parts);\n    void parts.channel.onCommitAdvanced(state, ctx, parts);\n  });',
      },
      {
        find: 'nextCommitIndex(commitView(state, ctx));\n    void parts.channel.onCommitAdvanced(state, ctx, parts);',
        replace: 'nextCommitIndex(commitView(state, ctx));',
      },
    ],
  },
  {
    mistake: 'L6-NOT-APPLIED',
    edits: [{ find: 'void parts.channel.onCommitAdvanced(state, ctx, parts);', replace: '' }],
  },

  {
    mistake: 'L6-COMMIT-BEFORE-REPLY',
    edits: [
      {
        find: '  await takeReply(state, answer, ctx, parts);\n',
        replace: `  const view = commitView(state, ctx);
  await takeReply(state, answer, ctx, parts);
`,
      },
      {
        find: `sendNext(state, from, ctx, parts);
  advanceCommit(state, ctx, parts);`,
        replace: `sendNext(state, from, ctx, parts);
  state.commitIndex = Math.max(state.commitIndex, parts.commitment.nextCommitIndex(view));
  void parts.channel.onCommitAdvanced(state, ctx, parts);`,
      },
    ],
  },
  {
    mistake: 'L6-COMMIT-BEFORE-REPLY',
    edits: [
      {
        find: '  await takeReply(state, answer, ctx, parts);',
        replace: '  void takeReply(state, answer, ctx, parts);',
      },
    ],
  },

  {
    mistake: 'L6-FOLLOWER-COMMITS',
    edits: [{ find: "if (state.role !== 'leader') return; state.commitIndex =", replace: 'state.commitIndex =' }],
  },

  {
    mistake: 'L6-SENDS-AFTER-REPLY',
    edits: [
      {
        find: "if (state.role !== 'leader') return;\n  if ((state.nextIndex[from] ?? 0) < previousNextIndex)",
        replace:
          'if (previousNextIndex <= ctx.log.lastIndex(state) && state.matchIndex[from] !== ctx.log.lastIndex(state))',
      },
    ],
  },

  {
    mistake: 'L6-COMMITS-FOR-CLIENTS',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if ((state.nextIndex[from] ?? 0) < previousNextIndex) sendNext(state, from, ctx, parts);',
        replace:
          'if ((state.nextIndex[from] ?? 0) < previousNextIndex) sendNext(state, from, ctx, parts);\nif (state.waiting.length === 0) return;',
      },
    ],
  },

  {
    mistake: 'L6-STEP-DOWN-KEEPS',
    edits: [{ find: 'state.waiting = [];', replace: '' }],
  },

  {
    mistake: 'L6-STEP-DOWN-SILENT',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = [];",
        replace: '',
      },
    ],
  },
  {
    mistake: 'L6-STEP-DOWN-SILENT',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: '',
      },
    ],
  },

  {
    mistake: 'L6-STEP-DOWN-SKIPS',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);\n  state.waiting = [];",
        replace:
          "state.waiting.forEach(({ request }, i) => {\n    ctx.reply({ ok: false, error: 'unknown' }, request);\n    state.waiting.splice(i, 1);\n  });",
      },
    ],
  },
  {
    mistake: 'L6-STEP-DOWN-SKIPS',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace:
          "for (const { index, request } of state.waiting) if (index > state.commitIndex) ctx.reply({ ok: false, error: 'unknown' }, request);",
      },
    ],
  },
  {
    mistake: 'L6-STEP-DOWN-SKIPS',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace:
          "for (const { request } of state.waiting.slice(0, 1)) ctx.reply({ ok: false, error: 'unknown' }, request);",
      },
    ],
  },

  {
    mistake: 'L6-STEP-DOWN-REPLY',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: 'for (const { request } of state.waiting) ctx.reply({ ok: false }, request);',
      },
    ],
  },
  {
    mistake: 'L6-STEP-DOWN-REPLY',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' });",
      },
    ],
  },
  {
    mistake: 'L6-STEP-DOWN-REPLY',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'Unknown' }, request);",
      },
    ],
  },

  {
    mistake: 'L6-CURRENT-TERM',
    edits: [{ find: 'term === entry.term ?', replace: 'state.currentTerm === entry.term ?' }],
  },

  {
    mistake: 'L6-REPLACED-REPLY',
    edits: [
      {
        find: "ctx.reply(term === entry.term ? result : { ok: false, error: 'unknown' }, request);",
        replace: 'if (term === entry.term) ctx.reply(result, request);',
      },
    ],
  },
  {
    mistake: 'L6-REPLACED-REPLY',
    edits: [
      { find: "? result : { ok: false, error: 'unknown' }", replace: "? result : { ok: false, error: 'not-leader' }" },
    ],
  },

  { mistake: 'L6-TERM-ORDER', edits: [{ find: 'term === entry.term ?', replace: 'term >= entry.term ?' }] },

  {
    mistake: 'L6-OWN-OUTLIVES',
    edits: [
      {
        find: '< previousNextIndex) sendNext(state, from, ctx, parts);\n  advanceCommit(state, ctx, parts);',
        replace:
          '< previousNextIndex) sendNext(state, from, ctx, parts);\n  if ((state.matchIndex[from] ?? 0) <= Number(state.own[from] ?? 0)) return;\n  state.own[from] = state.matchIndex[from];\n  advanceCommit(state, ctx, parts);',
      },
    ],
  },

  {
    mistake: 'L6-HEARTBEAT-REPLY',
    edits: [
      {
        find: '  const { from } = answer;\n',
        replace:
          "  const { from, request } = answer;\n  if ('entries' in request && request.entries.length === 0) return;\n",
      },
    ],
  },
  {
    mistake: 'L6-HEARTBEAT-REPLY',
    design: 'heartbeat-only',
    second: true,
    edits: [
      {
        find: '  const replyHandled = takeReply(state, answer, ctx, parts);',
        replace:
          "  const isHeartbeat = answer.request.type === 'AppendEntries' && !answer.request.entries[0];\n  const replyHandled = isHeartbeat && answer.reply.term <= state.currentTerm ? undefined : takeReply(state, answer, ctx, parts);",
      },
    ],
  },
  {
    mistake: 'L6-HEARTBEAT-REPLY',
    edits: [
      {
        find: '  const { from } = answer;',
        replace:
          "  const { from, reply } = answer;\n  if ('success' in reply && !reply.success && reply.term <= state.currentTerm) return;",
      },
    ],
  },

  {
    mistake: 'L6-DEFINITE-ERROR',
    edits: [
      {
        find: "ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace: "ctx.reply({ ok: false, error: 'not-leader' }, request);",
      },
    ],
  },
  {
    mistake: 'L6-DEFINITE-ERROR',
    edits: [
      {
        find: "for (const { request } of state.waiting) ctx.reply({ ok: false, error: 'unknown' }, request);",
        replace:
          "for (const { index, request } of state.waiting)\n    ctx.reply({ ok: false, error: index > state.commitIndex ? 'not-leader' : 'unknown' }, request);",
      },
    ],
  },

  {
    mistake: 'L6-IDLE-FOLLOWER',
    edits: [
      {
        find: 'sendNext(state, peer, ctx, parts);',
        replace: 'if (state.matchIndex[peer] !== ctx.log.lastIndex(state)) sendNext(state, peer, ctx, parts);',
      },
    ],
  },
  {
    mistake: 'L6-IDLE-FOLLOWER',
    edits: [
      {
        find: 'for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
        replace:
          'if (state.commitIndex === ctx.log.lastIndex(state)) return;\n  for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
      },
    ],
  },
  {
    mistake: 'L6-IDLE-FOLLOWER',
    edits: [
      {
        find: 'ctx.send(peer, nextMessageFor(state, peer, ctx, parts));',
        replace:
          "const next = nextMessageFor(state, peer, ctx, parts);\n  if (!('entries' in next) || next.entries.length > 0) ctx.send(peer, next);",
      },
    ],
  },
  {
    mistake: 'G-FLOATING',
    step: 3,
    design: 'short-lock',
    edits: [
      {
        find: '.catch(() => null)',
        replace: '',
      },
    ],
  },
  {
    mistake: 'G-FLOATING',
    step: 3,
    design: 'self-handling-branches',
    edits: [
      {
        find: `  try {
    const reply = await ctx.rpc(peer, request);
    if (state.currentTerm !== term || state.role !== 'leader') return;
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
  } catch (error) {
    if (error instanceof RpcTimeout) return;
    throw error;
  }
`,
        replace: `  const reply = await ctx.rpc(peer, request);
  if (state.currentTerm !== term || state.role !== 'leader') return;
  await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
`,
      },
      {
        find: `export async function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  await Promise.all(ctx.peers.map((peer) => replicateTo(peer, state, ctx, parts)));
`,
        replace: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) void replicateTo(peer, state, ctx, parts);
`,
      },
      {
        find: '  await Promise.all([commandHandled, replicate(state, ctx, parts)]);',
        replace: `  replicate(state, ctx, parts);
  await commandHandled;`,
      },
      {
        find: `  RpcTimeout,
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'G-FLOATING',
    step: 3,
    design: 'loop-per-peer',
    second: true,
    edits: [
      {
        find: `    let reply;
    try {
      reply = await ctx.rpc(peer, request);
    } catch {
      continue;
    }
`,
        replace: `    const reply = await ctx.rpc(peer, request, 600);
`,
      },
    ],
  },
  {
    mistake: 'G-FLOATING',
    step: 3,
    second: true,
    edits: [
      {
        find: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);
}
`,
        replace: `export function replicate(state: RaftState, ctx: RaftContext, parts: WholeParts): void {
  for (const peer of ctx.peers) {
    const request = nextMessageFor(state, peer, ctx, parts);
    ctx.rpc(peer, request, 300).then((reply) => onReplicated(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts));
  }
}
`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      {
        find: 'function advanceCommit(',
        replace: `const repliedIndexes = new Set<number>();

function advanceCommit(`,
      },
      {
        find: `  const waiters = state.waiting.filter((waiter) => waiter.index === index);
`,
        replace: `  if (repliedIndexes.has(index)) return;
  repliedIndexes.add(index);
  const waiters = state.waiting.filter((waiter) => waiter.index === index);
`,
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 2,
    design: 'loop-per-peer',
    second: true,
    edits: [
      {
        find: 'export function onReplicated(): void {',
        replace: `let rounds = 0;

export function onReplicated(): void {`,
      },
      {
        find: '  const loops = (state.own',
        replace: `  state.own['rounds'] = ++rounds;
  const loops = (state.own`,
      },
    ],
  },
  {
    about: 'computes commitIndex before it handles the reply',
    step: 3,
    design: 'short-lock',
    edits: [
      {
        find: `    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    advanceCommit(state, ctx, parts);
  });`,
        replace: `    const next = parts.commitment.nextCommitIndex(commitView(state, ctx));
    await takeReply(state, { from: peer, request, reply } as ReplicationAnswer, ctx, parts);
    if (state.role !== 'leader' || next <= state.commitIndex) return;
    state.commitIndex = next;
    void parts.channel.onCommitAdvanced(state, ctx, parts);
  });`,
      },
    ],
  },
  {
    about: 'computes commitIndex before the write, and stores it afterwards',
    step: 3,
    edits: [
      {
        find: `  await commandHandled;
  advanceCommit(state, ctx, parts);`,
        replace: `  const next = parts.commitment.nextCommitIndex(commitView(state, ctx));
  await commandHandled;
  if (state.role === 'leader') state.commitIndex = next;`,
      },
    ],
  },
  {
    about: "reads the entry's index before it acquires the mutex",
    step: 2,
    design: 'short-lock',
    edits: [
      {
        find: '  const rejection = await ctx.runExclusive(() => {',
        replace:
          '  const index = ctx.log.lastIndex(state) + 1;\n  const rejection = await ctx.runExclusive(async () => {',
      },
      {
        find: 'index: ctx.log.lastIndex(state), term, request: ctx.request });',
        replace: 'index, term, request: ctx.request });\n    await ctx.persist();',
      },
    ],
  },
  {
    about: 'reads the index and term in time, but adds the waiter only after the write',
    step: 5,
    edits: [
      {
        find: '  if (ctx.request !== undefined) {\n    state.waiting.push({ index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request });',
        replace:
          '  if (ctx.request !== undefined) {\n    const waiter = { index: ctx.log.lastIndex(state), term: state.currentTerm, request: ctx.request };\n    void Promise.resolve(commandHandled).then(() => state.waiting.push(waiter));',
      },
    ],
  },
  {
    about: 'drops every reply from another term, even a higher one',
    step: 5,
    design: 'self-handling-branches',
    edits: [
      {
        find: "if (state.currentTerm !== term || state.role !== 'leader') return;",
        replace: "if (reply.term !== state.currentTerm || state.role !== 'leader') return;",
      },
    ],
  },
  {
    about: "waits five seconds for a reply, and doesn't catch the timeout",
    step: 3,
    design: 'quorum-helper',
    edits: [
      {
        find: 'await ctx.rpc(peer, request, 400).catch(() => undefined)',
        replace: 'await ctx.rpc(peer, request, 5000)',
      },
    ],
  },
  {
    about: 'drops a success if the log has grown since the request',
    step: 3,
    edits: [
      {
        find: '  const { from } = answer;\n',
        replace:
          "  const { from, request } = answer;\n  const isShort = request.type === 'AppendEntries' && request.prevLogIndex + request.entries.length < ctx.log.lastIndex(state);\n  if (isShort && 'success' in answer.reply && answer.reply.success) return;\n",
      },
    ],
  },
  {
    about: 'stops sending to a follower after 100 messages without a reply',
    step: 3,
    edits: [
      {
        find: '  ctx.send(peer, nextMessageFor(',
        replace:
          '  state.own[peer] = Number(state.own[peer] ?? 0) + 1;\n  if (Number(state.own[peer]) > 100) return;\n  ctx.send(peer, nextMessageFor(',
      },
      { find: '  const { from } = answer;\n', replace: '  const { from } = answer;\n  state.own[from] = 0;\n' },
    ],
  },
  {
    about: "lets a client's retry replace its waiting request",
    step: 5,
    edits: [
      {
        find: '  const commandHandled =',
        replace:
          '  const { clientId, seq } = message.command;\n  const commandAt = (index: number) => ctx.log.entriesFrom(state, index)[0]?.command;\n  if (clientId !== undefined) state.waiting = state.waiting.filter(({ index }) => commandAt(index)?.clientId !== clientId || commandAt(index)?.seq !== seq);\n  const commandHandled =',
      },
    ],
  },
  {
    about: "doesn't try to commit after a reply from a follower that is still behind",
    step: 3,
    edits: [
      {
        find: '< previousNextIndex) sendNext(state, from, ctx, parts);\n  advanceCommit(state, ctx, parts);',
        replace:
          '< previousNextIndex) sendNext(state, from, ctx, parts);\n  if ((state.matchIndex[from] ?? 0) < ctx.log.lastIndex(state)) return;\n  advanceCommit(state, ctx, parts);',
      },
    ],
  },
  {
    about: 'skips the heartbeat to all followers after a recent retry to one of them',
    step: 3,
    edits: [
      {
        find: '  for (const peer of ctx.peers) sendNext(',
        replace:
          "  if (ctx.now() - Number(state.own['resentAt'] ?? -100) < 25) return;\n  for (const peer of ctx.peers) sendNext(",
      },
      {
        find: '< previousNextIndex) sendNext(state, from, ctx, parts);',
        replace:
          "< previousNextIndex) {\n    state.own['resentAt'] = ctx.now();\n    sendNext(state, from, ctx, parts);\n  }",
      },
    ],
    // The bug deposes the leader, which then reaches step 4's stub.
    checkpointEdits: [],
  },
  {
    about: 'keeps only the last 64 waiting clients',
    step: 5,
    edits: [
      {
        find: '  replicate(state, ctx, parts);\n  await',
        replace: '  state.waiting = state.waiting.slice(-64);\n  replicate(state, ctx, parts);\n  await',
      },
    ],
  },
  {
    about: 'treats one of two servers as a majority',
    step: 3,
    edits: [
      {
        find: 'state.commitIndex = parts',
        replace: 'state.commitIndex = ctx.peers.length === 1 ? ctx.log.lastIndex(state) : parts',
      },
    ],
  },
  {
    about: 'lets a command share the last entry if that entry has an equal command and a waiter',
    step: 2,
    edits: [
      {
        find: 'const commandHandled = parts.leader.onClientCommand(state, message, ctx);',
        replace: `const isRepeated =
    state.waiting.at(-1)?.index === ctx.log.lastIndex(state) &&
    JSON.stringify(state.log.at(-1)?.command) === JSON.stringify(message.command);
  const commandHandled = isRepeated ? undefined : parts.leader.onClientCommand(state, message, ctx);`,
      },
    ],
  },
  {
    about: 'sends heartbeats after a write, although it has stepped down meanwhile',
    step: 3,
    edits: [
      {
        find: 'for (const peer of ctx.peers) sendNext(state, peer, ctx, parts);',
        replace: 'void ctx.persist().then(() => ctx.peers.forEach((peer) => sendNext(state, peer, ctx, parts)));',
      },
    ],
  },
  {
    about: 'computes commitIndex after a reply, and stores it after an await',
    step: 3,
    edits: [
      {
        find: 'sendNext(state, from, ctx, parts);\n  advanceCommit(state, ctx, parts);',
        replace: `sendNext(state, from, ctx, parts);
  const commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  if (commitIndex <= state.commitIndex) return;
  await ctx.persist();
  state.commitIndex = commitIndex;
  void parts.channel.onCommitAdvanced(state, ctx, parts);`,
      },
    ],
  },
  {
    about: 'computes commitIndex after its own write, and stores it after an await',
    step: 3,
    edits: [
      {
        find: 'export function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): void {\n  advanceCommit(state, ctx, parts);',
        replace: `export async function onDurable(state: RaftState, ctx: RaftContext, parts: WholeParts): Promise<void> {
  if (state.role !== 'leader') return;
  const commitIndex = parts.commitment.nextCommitIndex(commitView(state, ctx));
  if (commitIndex <= state.commitIndex) return;
  await ctx.persist();
  state.commitIndex = commitIndex;
  void parts.channel.onCommitAdvanced(state, ctx, parts);`,
      },
    ],
  },
  {
    about: 'pauses before it retries after a rejection, and may have stepped down by then',
    firstSuite: 'cluster',
    edits: [
      {
        find: '< previousNextIndex) sendNext(state, from, ctx, parts);',
        replace: '< previousNextIndex) void ctx.after(2).then(() => sendNext(state, from, ctx, parts));',
      },
    ],
  },
  {
    about: 'forgets the oldest waiter when more than 128 clients wait',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'term: state.currentTerm, request: ctx.request });',
        replace: 'term: state.currentTerm, request: ctx.request });\n    state.waiting = state.waiting.slice(-128);',
      },
    ],
  },
  {
    about: 'replies not-leader to its waiting clients when a reply has a higher term',
    step: 5,
    edits: [
      {
        find: 'const { from } = answer;',
        replace: `const { from } = answer;
  if (answer.reply.term > state.currentTerm)
    for (const { request } of state.waiting.splice(0)) ctx.reply({ ok: false, error: 'not-leader' }, request);`,
      },
    ],
  },
];
