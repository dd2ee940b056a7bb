import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  // L12-OWN-VALUE
  {
    mistake: 'L12-OWN-VALUE',
    edits: [
      {
        find: '    highest = acceptedN;\n    value = acceptedV;\n',
        replace: '    highest = acceptedN;\n    value ??= acceptedV;\n',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    step: 2,
    puzzle: {
      name: 'own-value',
      wrong: 'A proposer proposes its own value, even if a promise reports an accepted value.',
      goal: 'Make the acceptors choose two different values.',
      breaks: 'AGREE',
      fix: "Propose the reported value with the highest ballot, and the proposer's own only if none is reported.",
      level: 2,
      setup: [
        { do: 'ask', node: 'C1' },
        { do: 'deliver', among: ['C1', 'S1', 'S2'] },
      ],
    },
    edits: [
      {
        find: '  const v = chooseValue(state, promises, ctx);',
        replace: '  const v = state.proposal ? state.proposal.v : chooseValue(state, promises, ctx);',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    edits: [
      {
        find: '  let highest: Ballot | null = null;\n',
        replace:
          '  if (2 * promises.filter((promise) => promise.acceptedN !== null).length <= ctx.peers.length) return state.proposal?.v;\n  let highest: Ballot | null = null;\n',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'return highest ? highest.acceptedV : state.proposal?.v;',
        replace: 'return state.proposal?.v ?? highest?.acceptedV;',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    step: 2,
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: '  const v = chooseValue(state, promises, ctx);',
        replace: '  const v = (state.proposal as { readonly v: Plain }).v;',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    design: 'own-ballot-only',
    second: true,
    edits: [
      {
        find: 'return highest === undefined ? state.proposal?.v : highest.v;',
        replace: 'return votes.length < promises.length ? state.proposal?.v : highest?.v;',
      },
    ],
  },

  // L12-NOT-HIGHEST
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [{ find: ' && ctx.compare(acceptedN, highest) <= 0', replace: '' }],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [{ find: 'if (highest !== null && ctx.compare(acceptedN, highest) <= 0) continue;', replace: '' }],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [{ find: 'ctx.compare(acceptedN, highest) <= 0)', replace: 'ctx.compare(acceptedN, highest) >= 0)' }],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [{ find: 'ctx.compare(acceptedN, highest) <= 0)', replace: 'String(acceptedN) <= String(highest))' }],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [
      {
        find: '  let highest: Ballot | null = null;\n',
        replace: `  const counts = new Map<string, { v: Plain; count: number }>();
  for (const { acceptedN, acceptedV } of promises) {
    if (acceptedN === null) continue;
    const key = JSON.stringify(acceptedV);
    counts.set(key, { v: acceptedV, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  const [most] = [...counts.values()].sort((a, b) => b.count - a.count);
  if (most) return most.v;
  let highest: Ballot | null = null;
`,
      },
    ],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: '  const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));\n',
        replace: '  const highest = accepted.find(({ from }) => from !== ctx.id);\n',
      },
    ],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot)',
        replace: 'ctx.compare(a.acceptedN as Ballot, b.acceptedN as Ballot)',
      },
    ],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    design: 'own-ballot-only',
    second: true,
    edits: [
      {
        find: 'votes.find((vote) => votes.every((other) => ctx.compare(vote.n, other.n) >= 0));',
        replace: 'votes.findLast((vote) => votes.some((other) => ctx.compare(vote.n, other.n) >= 0));',
      },
    ],
  },
  {
    mistake: 'L12-NOT-HIGHEST',
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: '  return other === null || ctx.compare(n, other) > 0;',
        replace:
          '  return other === null || (n as { round: number }).round % 10 > (other as { round: number }).round % 10;',
      },
      {
        find: 'if (state.promised !== null && isAbove(state.promised, n, ctx)) return undefined;',
        replace: 'if (state.promised !== null && ctx.compare(state.promised, n) > 0) return undefined;',
      },
    ],
  },

  // L12-STRICT
  {
    mistake: 'L12-STRICT',
    edits: [
      { find: 'ctx.compare(n, state.promised) < 0) return', replace: 'ctx.compare(n, state.promised) <= 0) return' },
    ],
  },
  {
    mistake: 'L12-STRICT',
    design: 'asked-by-rpc',
    second: true,
    edits: [{ find: 'ctx.compare(promised, n) <= 0;', replace: 'ctx.compare(promised, n) < 0;' }],
  },
  {
    mistake: 'L12-STRICT',
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: 'if (state.promised !== null && isAbove(state.promised, n, ctx)) return undefined;',
        replace: 'if (!isAbove(n, state.promised, ctx)) return undefined;',
      },
    ],
  },
  {
    mistake: 'L12-STRICT',
    design: 'own-ballot-only',
    second: true,
    edits: [
      {
        find: 'ctx.compare(state.promised, n) > 0) return {',
        replace: 'ctx.compare(state.promised, n) >= 0) return {',
      },
    ],
  },

  // L12-NO-RAISE
  {
    mistake: 'L12-NO-RAISE',
    edits: [{ find: '  state.promised = n;\n', replace: '' }],
  },
  {
    mistake: 'L12-NO-RAISE',
    edits: [{ find: '  state.promised = n;\n', replace: '  state.promised ??= n;\n' }],
  },
  {
    mistake: 'L12-NO-RAISE',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'Object.assign(state, { promised: n, acceptedN: n, acceptedV: v });',
        replace: 'Object.assign(state, { acceptedN: n, acceptedV: v });',
      },
    ],
  },
  {
    mistake: 'L12-NO-RAISE',
    design: 'only-promisers',
    second: true,
    edits: [{ find: 'state.promised = state.acceptedN = n;', replace: 'state.acceptedN = n;' }],
  },
  {
    mistake: 'L12-NO-RAISE',
    design: 'own-ballot-only',
    second: true,
    edits: [{ find: '  state.promised = n;\n', replace: '  if (state.promised === null) state.promised = n;\n' }],
  },

  {
    mistake: 'L12-NO-RAISE',
    edits: [
      { find: '  state.promised = n;\n', replace: '' },
      { find: '  void ctx.persist();\n', replace: '  void ctx.persist();\n  state.promised = n;\n' },
    ],
  },
  {
    mistake: 'L12-NO-RAISE',
    design: 'only-promisers',
    second: true,
    edits: [
      { find: 'state.promised = state.acceptedN = n;', replace: 'state.acceptedN = n;' },
      { find: '  const reply: Accepted | Nack', replace: '  state.promised = n;\n  const reply: Accepted | Nack' },
    ],
  },

  // L12-SAME-VALUE
  {
    mistake: 'L12-SAME-VALUE',
    edits: [
      {
        find: '  state.promised = n;',
        replace: `  if (state.acceptedN !== null && state.acceptedV === v) return { type: 'accepted', n, v };
  state.promised = n;`,
      },
    ],
  },
  {
    mistake: 'L12-SAME-VALUE',
    edits: [
      {
        find: '  if (state.promised !== null && ctx.compare(n, state.promised) < 0) return {',
        replace:
          "  if (state.acceptedN !== null && state.acceptedV === v) return { type: 'accepted', n, v };\n  if (state.promised !== null && ctx.compare(n, state.promised) < 0) return {",
      },
    ],
  },
  {
    mistake: 'L12-SAME-VALUE',
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: 'state.acceptedN !== null && ctx.compare(state.acceptedN, n) === 0;',
        replace: 'state.acceptedN !== null && JSON.stringify(state.acceptedV) === JSON.stringify(v);',
      },
    ],
  },
  {
    mistake: 'L12-SAME-VALUE',
    design: 'own-ballot-only',
    second: true,
    edits: [
      {
        find: '  [state.acceptedN, state.acceptedV] = [n, v];',
        replace:
          '  if (state.acceptedN === null || state.acceptedV !== v) [state.acceptedN, state.acceptedV] = [n, v];',
      },
    ],
  },

  // L12-CROSS-BALLOT
  {
    mistake: 'L12-CROSS-BALLOT',
    edits: [
      {
        find: `  const votes = state.votes as Record<NodeId, Ballot>;
  const previousVote = votes[from];
  if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return;
  votes[from] = n;
  const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);`,
        replace: `  const votes = state.votes as Record<NodeId, Plain>;
  votes[from] = v;
  const matchingVotes = Object.values(votes).filter((value) => JSON.stringify(value) === JSON.stringify(v));`,
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    step: 4,
    edits: [
      {
        find: 'Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace: 'Object.values(votes).filter((ballot) => ctx.compare(ballot, n) >= 0 || n !== null);',
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: 'let tally = tallies.find(({ n }) => ctx.compare(n, vote.n) === 0);',
        replace: 'let tally = tallies.find((candidate) => JSON.stringify(candidate.v) === JSON.stringify(vote.v));',
      },
      { find: '  readonly n: Ballot;\n  by', replace: '  readonly n: Ballot;\n  readonly v: Plain;\n  by' },
      { find: 'tally = { n: vote.n, by: [] };', replace: 'tally = { n: vote.n, v: vote.v, by: [] };' },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    step: 4,
    design: 'own-ballot-only',
    second: true,
    edits: [
      {
        find: '  if (state.ballot === null || ctx.compare(state.ballot, n) !== 0 || state.chosen) return;',
        replace: '  if (n === null || state.chosen) return;',
      },
      { find: '  state.votes = {};\n', replace: '' },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    step: 4,
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'const previousVoters = tallies.find((tally) => ctx.compare(tally.n, n) === 0)?.by ?? [];',
        replace: 'const previousVoters = tallies.flatMap((tally) => tally.by);',
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    step: 2,
    edits: [
      {
        find: '  const v = chooseValue(state, promises, ctx);\n',
        replace: `  const v = chooseValue(state, promises, ctx);
  if (promises.every((promise) => promise.acceptedN !== null && promise.acceptedV === v)) {
    state.chosen = { v };
    ctx.decide(v);
    return;
  }
`,
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    step: 2,
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: '  for (const { from } of promises) ctx.send',
        replace: `  const matchingVotes = promises.filter((promise) => promise.acceptedN !== null && JSON.stringify(promise.acceptedV) === JSON.stringify(v));
  if (2 * matchingVotes.length > ctx.peers.length) {
    state.chosen = { v };
    ctx.decide(v);
  }
  for (const { from } of promises) ctx.send`,
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'onAccepted(state, { from, n, v: request.v }, ctx);',
        replace: 'onAccepted(state, { from, n: state.ballot ?? n, v: request.v }, ctx);',
      },
    ],
  },

  // L12-FALSY
  {
    mistake: 'L12-FALSY',
    edits: [
      { find: 'if (acceptedN === null)', replace: 'if (!acceptedV)' },
      { find: 'ctx.compare(acceptedN, highest) <= 0)', replace: 'ctx.compare(acceptedN as Ballot, highest) <= 0)' },
    ],
  },
  {
    mistake: 'L12-FALSY',
    edits: [{ find: '    value = acceptedV;\n', replace: '    value = acceptedV ?? value;\n' }],
  },
  {
    mistake: 'L12-FALSY',
    edits: [{ find: '  return value;\n', replace: '  return value || null;\n' }],
  },
  {
    mistake: 'L12-FALSY',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'return highest ? highest.acceptedV : state.proposal?.v;',
        replace: 'return highest?.acceptedV || state.proposal?.v;',
      },
    ],
  },
  {
    mistake: 'L12-FALSY',
    design: 'only-promisers',
    second: true,
    edits: [
      {
        find: '(promise.acceptedN !== null && isAbove(promise.acceptedN',
        replace: '(promise.acceptedN !== null && promise.acceptedV !== null && isAbove(promise.acceptedN',
      },
    ],
  },
  {
    mistake: 'L12-FALSY',
    design: 'own-ballot-only',
    second: true,
    edits: [{ find: '(n === null ? [] : [{ n, v }]));', replace: '(n && v ? [{ n, v }] : []));' }],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 4,
    edits: [
      {
        find: "from '#harness';",
        replace: "from '#harness';\n\nconst tallies = new Map<string, Set<NodeId>>();",
      },
      {
        find: '  const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          '  const key = `${ctx.id} ${JSON.stringify(n)}`;\n  const matchingVotes = [...(tallies.get(key) ?? []), from];\n  tallies.set(key, new Set(matchingVotes));',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 4,
    design: 'own-ballot-only',
    second: true,
    edits: [
      { find: 'export function startAccept', replace: 'let lastChosen: Plain;\n\nexport function startAccept' },
      { find: '    ctx.decide(v);\n', replace: '    lastChosen ??= v;\n    ctx.decide(lastChosen);\n' },
      { find: '    state.chosen = { v };', replace: '    state.chosen = { v: lastChosen };' },
    ],
  },
  {
    mistake: 'G-ALIAS',
    step: 1,
    design: 'asked-by-rpc',
    edits: [
      {
        find: 'const accepted = promises.filter(({ acceptedN }) => acceptedN !== null);',
        replace: 'const accepted = promises as Promised[];',
      },
      {
        find: 'accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));',
        replace:
          'accepted.sort((a, b) => (b.acceptedN === null ? -1 : a.acceptedN === null ? 1 : ctx.compare(b.acceptedN, a.acceptedN)));',
      },
      { find: 'return highest ? highest', replace: 'return highest && highest.acceptedN !== null ? highest' },
    ],
  },

  // Bugs without a named mistake.
  {
    about: 'forgets the votes for one ballot when a vote for another ballot arrives',
    step: 5,
    design: 'asked-by-rpc',
    edits: [
      { find: '[...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }]', replace: '[{ n, by }]' },
    ],
  },
  {
    about: 'chooses the value for one ballot, but sends it under a ballot that started during a write',
    step: 2,
    edits: [
      {
        find: 'export function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): void {',
        replace:
          'export async function startAccept(state: ProposerState, promises: readonly Promised[], ctx: PaxosContext): Promise<void> {',
      },
      {
        find: '  const v = chooseValue(state, promises, ctx);\n',
        replace: '  const v = chooseValue(state, promises, ctx);\n  await ctx.persist();\n',
      },
    ],
  },
  {
    about: 'checks the ballot before waiting for a lock, and ignores promises made during the wait',
    step: 3,
    edits: [
      { find: '): Accepted | Nack | undefined {', replace: '): Promise<Accepted> | Nack {' },
      { find: '  state.promised = n;', replace: '  return ctx.runExclusive(async () => {\n  state.promised = n;' },
      {
        find: "  void ctx.persist();\n  return { type: 'accepted', n, v };",
        replace: "  await ctx.persist();\n  return { type: 'accepted', n, v };\n  });",
      },
    ],
  },
  {
    about: 'resends its value after a second, under the ballot that is current by then',
    step: 2,
    edits: [
      {
        find: "{ type: 'accept', n: state.ballot, v });\n",
        replace:
          "{ type: 'accept', n: state.ballot, v });\n  void ctx.after(1000).then(() => {\n    for (const acceptor of ctx.peers) if (state.chosen === null && state.ballot !== null) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });\n  });\n",
      },
    ],
  },
  {
    about: 'reports the chosen value again on every later vote',
    step: 4,
    edits: [{ find: 'if (state.chosen !== null) return;', replace: '' }],
  },
  {
    about: 'assumes that a ballot has the fields round and id',
    step: 5,
    edits: [
      {
        find: 'ctx.compare(ballot, n) === 0',
        replace: 'Object(ballot).round === Object(n).round && Object(ballot).id === Object(n).id',
      },
    ],
  },
  {
    about: 'keeps the old value if the new value converts to the same string',
    step: 3,
    edits: [
      { find: 'state.acceptedV = v;', replace: 'if (String(state.acceptedV) !== String(v)) state.acceptedV = v;' },
    ],
  },
  {
    about: 'asks only half of an even number of acceptors',
    edits: [{ find: 'of ctx.peers', replace: 'of ctx.peers.slice(0, Math.ceil(ctx.peers.length / 2))' }],
  },
  {
    about: 'persists a vote only if its value is new',
    edits: [
      {
        find: 'state.acceptedV = v; void ctx.persist();',
        replace:
          'const isNew = state.acceptedV !== v || v === null; state.acceptedV = v; if (isNew) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L12-MINORITY',
    edits: [{ find: 'matchingVotes.length <=', replace: 'matchingVotes.length <' }],
  },
  {
    about: "lets an acceptor's late vote replace its newer one",
    edits: [{ find: 'ctx.compare(previousVote, n) >= 0', replace: 'ctx.compare(previousVote, n) === 0' }],
  },
  {
    about: 'rejects a ballot above its promise',
    edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'ctx.compare(n, state.promised) !== 0' }],
  },
  {
    about: "counts an RPC's vote for the ballot that is current when it arrives",
    design: 'asked-by-rpc',
    edits: [{ find: '{ from, n, v: request.v }', replace: '{ from, n: state.ballot ?? n, v: request.v }' }],
  },
  {
    mistake: 'L12-MINORITY',
    second: true,
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length + 1 <= (ctx.peers.length + 1) / 2',
      },
    ],
  },
  {
    about: 'awaits a write between checking and setting chosen',
    step: 4,
    edits: [
      { find: 'export function onAccepted(', replace: 'export async function onAccepted(' },
      {
        find: 'readonly v: Plain }, ctx: PaxosContext, ): void {',
        replace: 'readonly v: Plain }, ctx: PaxosContext): Promise<void> {',
      },
      { find: 'state.chosen = { v };', replace: 'await ctx.persist(); state.chosen = { v };' },
    ],
  },
  {
    about: 'saves the ballot of its vote in one write, and the value in the next',
    step: 5,
    edits: [
      {
        find: 'state.acceptedN = n;',
        replace: 'state.acceptedN = n;\n  if (state.acceptedV !== null) void ctx.persist();',
      },
    ],
  },
  {
    about: 'never announces a value on its first vote',
    step: 4,
    edits: [
      {
        find: 'if (matchingVotes.length <= ctx.peers.length / 2) return;',
        replace: 'if (matchingVotes.length === 1 || matchingVotes.length <= ctx.peers.length / 2) return;',
      },
    ],
  },
];
