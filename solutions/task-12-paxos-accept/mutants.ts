import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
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
    edits: [
      {
        find: 'return highest === undefined ? state.proposal?.v : highest.v;',
        replace: 'return votes.length < promises.length ? state.proposal?.v : highest?.v;',
      },
    ],
  },
  {
    mistake: 'L12-OWN-VALUE',
    edits: [{ find: 'return value;', replace: 'return state.proposal ? state.proposal.v : value;' }],
  },

  {
    mistake: 'L12-FIRST-REPORT',
    edits: [{ find: ' && ctx.compare(acceptedN, highest) <= 0', replace: '' }],
  },
  {
    mistake: 'L12-FIRST-REPORT',
    edits: [{ find: 'ctx.compare(acceptedN, highest) <= 0)', replace: 'String(acceptedN) <= String(highest))' }],
  },
  {
    mistake: 'L12-FIRST-REPORT',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  const [highest] = accepted.sort((a, b) => ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot));\n',
        replace: '  const highest = accepted.find(({ from }) => from !== ctx.id);\n',
      },
    ],
  },

  {
    mistake: 'L12-LAST-REPORT',
    edits: [{ find: 'if (highest !== null && ctx.compare(acceptedN, highest) <= 0) continue;', replace: '' }],
  },
  {
    mistake: 'L12-LAST-REPORT',
    design: 'own-ballot-only',
    edits: [
      {
        find: 'votes.find((vote) => votes.every((other) => ctx.compare(vote.n, other.n) >= 0));',
        replace: 'votes.findLast((vote) => votes.some((other) => ctx.compare(vote.n, other.n) >= 0));',
      },
    ],
  },

  {
    mistake: 'L12-LOWEST-REPORT',
    edits: [{ find: 'ctx.compare(acceptedN, highest) <= 0)', replace: 'ctx.compare(acceptedN, highest) >= 0)' }],
  },
  {
    mistake: 'L12-LOWEST-REPORT',
    design: 'asked-by-rpc',
    edits: [
      {
        find: 'ctx.compare(b.acceptedN as Ballot, a.acceptedN as Ballot)',
        replace: 'ctx.compare(a.acceptedN as Ballot, b.acceptedN as Ballot)',
      },
    ],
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
    design: 'only-promisers',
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
  {
    mistake: 'L12-NOT-HIGHEST',
    edits: [{ find: 'highest = acceptedN;', replace: 'highest ??= acceptedN;' }],
  },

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
    edits: [{ find: '(n === null ? [] : [{ n, v }]));', replace: '(n && v ? [{ n, v }] : []));' }],
  },
  {
    mistake: 'L12-FALSY',
    edits: [{ find: 'return value;', replace: 'return value || state.proposal?.v;' }],
  },
  {
    mistake: 'L12-FALSY',
    edits: [{ find: 'return value;', replace: 'return value ?? state.proposal?.v;' }],
  },
  {
    mistake: 'L12-FALSY',
    edits: [
      { find: 'if (acceptedN === null) continue;', replace: 'if (acceptedN === null || acceptedV === null) continue;' },
    ],
  },

  {
    mistake: 'L12-WRAPPED-VALUE',
    edits: [{ find: 'let value = state.proposal?.v;', replace: 'let value: Plain = state.proposal;' }],
  },
  {
    mistake: 'L12-WRAPPED-VALUE',
    edits: [
      {
        find: 'for (const { acceptedN, acceptedV } of promises) {',
        replace: 'for (const { from, acceptedN, acceptedV } of promises) {',
      },
      { find: 'value = acceptedV;', replace: 'value = { from, acceptedN, acceptedV };' },
    ],
  },
  {
    mistake: 'L12-WRAPPED-VALUE',
    edits: [{ find: 'value = acceptedV;', replace: 'value = { v: acceptedV };' }],
  },

  {
    mistake: 'L12-EMPTY-PROMISE',
    edits: [
      { find: 'if (acceptedN === null) continue;', replace: '' },
      { find: 'ctx.compare(acceptedN, highest) <= 0', replace: 'ctx.compare(acceptedN as Ballot, highest) <= 0' },
    ],
  },

  {
    mistake: 'L12-NO-OWN-VALUE',
    edits: [
      { find: 'if (acceptedN === null) continue;', replace: '' },
      {
        find: 'ctx.compare(acceptedN, highest) <= 0',
        replace: '(acceptedN === null || ctx.compare(acceptedN, highest) <= 0)',
      },
    ],
  },
  {
    mistake: 'L12-NO-OWN-VALUE',
    edits: [{ find: 'let value = state.proposal?.v;', replace: 'let value: Plain = null;' }],
  },
  {
    mistake: 'L12-NO-OWN-VALUE',
    edits: [{ find: 'let value = state.proposal?.v;', replace: 'let value: Plain;' }],
  },

  {
    mistake: 'L12-REPORT-BY-FIELDS',
    edits: [
      { find: 'ctx.compare(acceptedN, highest) <= 0', replace: 'Object(acceptedN).round <= Object(highest).round' },
    ],
  },
  {
    mistake: 'L12-REPORT-BY-FIELDS',
    edits: [
      { find: 'ctx.compare(acceptedN, highest) <= 0', replace: 'Object(acceptedN).round < Object(highest).round' },
    ],
  },
  {
    mistake: 'L12-REPORT-BY-FIELDS',
    edits: [
      { find: 'ctx.compare(acceptedN, highest) <= 0', replace: 'JSON.stringify(acceptedN) <= JSON.stringify(highest)' },
    ],
  },

  {
    mistake: 'L12-BALLOT-AFTER-WAIT',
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
    mistake: 'L12-BALLOT-AFTER-WAIT',
    edits: [
      {
        find: "{ type: 'accept', n: state.ballot, v });\n",
        replace:
          "{ type: 'accept', n: state.ballot, v });\n  void ctx.after(1000).then(() => {\n    for (const acceptor of ctx.peers) if (state.chosen === null && state.ballot !== null) ctx.send(acceptor, { type: 'accept', n: state.ballot, v });\n  });\n",
      },
    ],
  },

  {
    mistake: 'L12-FEW-REQUESTS',
    edits: [{ find: 'of ctx.peers', replace: 'of ctx.peers.slice(0, Math.ceil(ctx.peers.length / 2))' }],
  },
  {
    mistake: 'L12-FEW-REQUESTS',
    edits: [
      {
        find: 'for (const acceptor of ctx.peers)',
        replace: 'for (const { from: acceptor } of promises.filter(({ acceptedN }) => acceptedN !== null))',
      },
    ],
  },
  {
    mistake: 'L12-FEW-REQUESTS',
    edits: [
      {
        find: 'for (const acceptor of ctx.peers)',
        replace: 'for (const { from: acceptor } of promises.filter(({ acceptedN }) => acceptedN === null))',
      },
    ],
  },

  {
    mistake: 'L12-REQUEST-BALLOT',
    edits: [
      {
        find: "{ type: 'accept', n: state.ballot, v }",
        replace: "{ type: 'accept', n: state.lastBallot ?? state.ballot, v }",
      },
    ],
  },
  {
    mistake: 'L12-REQUEST-BALLOT',
    edits: [
      {
        find: "{ type: 'accept', n: state.ballot, v }",
        replace:
          "{ type: 'accept', n: promises.find(({ acceptedN, acceptedV }) => acceptedN !== null && acceptedV === v)?.acceptedN ?? state.ballot, v }",
      },
    ],
  },

  {
    mistake: 'L12-FALSY-REQUEST',
    edits: [
      {
        find: 'const v = chooseValue(state, promises, ctx);',
        replace: 'const v = chooseValue(state, promises, ctx);\nif (!v) return;',
      },
    ],
  },
  {
    mistake: 'L12-FALSY-REQUEST',
    edits: [
      {
        find: 'const v = chooseValue(state, promises, ctx);',
        replace: 'const v = chooseValue(state, promises, ctx) ?? state.proposal?.v;',
      },
    ],
  },

  {
    mistake: 'L12-VALUE-PER-ACCEPTOR',
    edits: [
      { find: 'const v = chooseValue(state, promises, ctx);', replace: '' },
      {
        find: "{ type: 'accept', n: state.ballot, v }",
        replace:
          "{ type: 'accept', n: state.ballot, v: chooseValue(state, promises.filter(({ from }) => from === acceptor), ctx) }",
      },
    ],
  },

  {
    mistake: 'L12-CHOSEN-WHEN-PROPOSED',
    edits: [
      {
        find: 'const v = chooseValue(state, promises, ctx);',
        replace: 'const v = chooseValue(state, promises, ctx);\nstate.chosen = { v };',
      },
    ],
  },

  {
    mistake: 'L12-STRICT',
    edits: [
      { find: 'ctx.compare(n, state.promised) < 0) return', replace: 'ctx.compare(n, state.promised) <= 0) return' },
    ],
  },
  {
    mistake: 'L12-STRICT',
    design: 'asked-by-rpc',
    edits: [{ find: 'ctx.compare(promised, n) <= 0;', replace: 'ctx.compare(promised, n) < 0;' }],
  },
  {
    mistake: 'L12-STRICT',
    design: 'only-promisers',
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
    edits: [
      {
        find: 'ctx.compare(state.promised, n) > 0) return {',
        replace: 'ctx.compare(state.promised, n) >= 0) return {',
      },
    ],
  },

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
    edits: [{ find: 'state.promised = state.acceptedN = n;', replace: 'state.acceptedN = n;' }],
  },
  {
    mistake: 'L12-NO-RAISE',
    design: 'own-ballot-only',
    edits: [{ find: '  state.promised = n;\n', replace: '  if (state.promised === null) state.promised = n;\n' }],
  },

  {
    mistake: 'L12-SAVES-TOO-EARLY',
    edits: [
      { find: '  state.promised = n;\n', replace: '' },
      { find: '  void ctx.persist();\n', replace: '  void ctx.persist();\n  state.promised = n;\n' },
    ],
  },
  {
    mistake: 'L12-SAVES-TOO-EARLY',
    design: 'only-promisers',
    edits: [
      { find: 'state.promised = state.acceptedN = n;', replace: 'state.acceptedN = n;' },
      { find: '  const reply: Accepted | Nack', replace: '  state.promised = n;\n  const reply: Accepted | Nack' },
    ],
  },
  {
    mistake: 'L12-SAVES-TOO-EARLY',
    edits: [
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v; void ctx.persist();',
        replace: 'void ctx.persist();\nstate.promised = n;\nstate.acceptedN = n;\nstate.acceptedV = v;',
      },
    ],
  },
  {
    mistake: 'L12-SAVES-TOO-EARLY',
    edits: [
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v; void ctx.persist();',
        replace: 'state.promised = n;\nvoid ctx.persist();\nstate.acceptedN = n;\nstate.acceptedV = v;',
      },
    ],
  },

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
    edits: [
      {
        find: '  [state.acceptedN, state.acceptedV] = [n, v];',
        replace:
          '  if (state.acceptedN === null || state.acceptedV !== v) [state.acceptedN, state.acceptedV] = [n, v];',
      },
    ],
  },
  {
    mistake: 'L12-SAME-VALUE',
    edits: [
      {
        find: 'state.acceptedV = v; void ctx.persist();',
        replace:
          'const isNew = state.acceptedV !== v || v === null; state.acceptedV = v; if (isNew) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L12-SAME-VALUE',
    edits: [
      {
        find: 'state.acceptedN = n;',
        replace: 'if (state.acceptedN === null || state.acceptedV !== v) state.acceptedN = n;',
      },
    ],
  },

  {
    mistake: 'L12-VOTE-AFTER-AWAIT',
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
    mistake: 'L12-VOTE-AFTER-AWAIT',
    edits: [
      { find: 'export function onAccept(', replace: 'export async function onAccept(' },
      { find: '): Accepted | Nack | undefined {', replace: '): Promise<Accepted | Nack> {' },
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v;',
        replace: 'state.promised = n;\nawait ctx.persist();\nstate.acceptedN = n;\nstate.acceptedV = v;',
      },
    ],
  },

  {
    mistake: 'L12-VOTE-NOT-RECORDED',
    edits: [{ find: 'state.acceptedN = n;', replace: '' }],
  },
  {
    mistake: 'L12-VOTE-NOT-RECORDED',
    edits: [{ find: 'state.acceptedV = v;', replace: '' }],
  },
  {
    mistake: 'L12-VOTE-NOT-RECORDED',
    edits: [{ find: 'state.acceptedN = n; state.acceptedV = v;', replace: '' }],
  },
  {
    mistake: 'L12-VOTE-NOT-RECORDED',
    edits: [{ find: 'state.acceptedV = v;', replace: 'if (v) state.acceptedV = v;' }],
  },
  {
    mistake: 'L12-VOTE-NOT-RECORDED',
    edits: [
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v;',
        replace: 'state.acceptedN = state.promised ?? n;\nstate.acceptedV = v;\nstate.promised = n;',
      },
    ],
  },

  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'ctx.compare(n, state.promised) !== 0' }],
  },
  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [
      {
        find: 'state.promised !== null && ctx.compare(n, state.promised) < 0',
        replace: 'state.promised === null || ctx.compare(n, state.promised) !== 0',
      },
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n, promised: state.promised ?? n }",
      },
    ],
  },
  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [
      {
        find: 'state.promised !== null && ctx.compare(n, state.promised) < 0',
        replace: 'state.promised === null || ctx.compare(n, state.promised) < 0',
      },
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n, promised: state.promised ?? n }",
      },
    ],
  },
  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [
      {
        find: 'if (state.promised !== null && ctx.compare(n, state.promised) < 0)',
        replace: 'if (state.promised === null) return undefined;\nif (ctx.compare(n, state.promised) !== 0)',
      },
    ],
  },
  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [
      {
        find: 'if (state.promised !== null && ctx.compare(n, state.promised) < 0)',
        replace: 'if (state.promised === null) return undefined;\nif (ctx.compare(n, state.promised) < 0)',
      },
    ],
  },
  {
    mistake: 'L12-ONLY-PROMISED',
    edits: [
      {
        find: "if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised };",
        replace: 'if (state.promised === null || ctx.compare(n, state.promised) !== 0) return undefined;',
      },
    ],
  },

  {
    mistake: 'L12-NULL-PROMISE',
    edits: [
      {
        find: 'state.promised !== null && ctx.compare(n, state.promised) < 0',
        replace: 'ctx.compare(n, state.promised as Ballot) < 0',
      },
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n, promised: state.promised as Ballot }",
      },
    ],
  },

  {
    mistake: 'L12-NACK-REVERSED',
    edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'ctx.compare(n, state.promised) > 0' }],
  },

  {
    mistake: 'L12-NO-REJECTION',
    edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'n < state.promised' }],
  },

  {
    mistake: 'L12-ACCEPT-BY-ROUND',
    edits: [{ find: 'ctx.compare(n, state.promised) < 0', replace: 'Object(n).round < Object(state.promised).round' }],
  },

  {
    mistake: 'L12-COMPARES-VOTE',
    edits: [
      {
        find: 'state.promised !== null && ctx.compare(n, state.promised) < 0',
        replace: 'state.promised !== null && state.acceptedN !== null && ctx.compare(n, state.acceptedN) < 0',
      },
    ],
  },

  {
    mistake: 'L12-FIRST-VOTE-KEPT',
    edits: [
      {
        find: 'state.promised !== null && ctx.compare(n, state.promised) < 0',
        replace:
          'state.promised !== null && (ctx.compare(n, state.promised) < 0 || (state.acceptedN !== null && state.acceptedV !== v))',
      },
    ],
  },
  {
    mistake: 'L12-FIRST-VOTE-KEPT',
    edits: [{ find: 'state.acceptedV = v;', replace: 'state.acceptedV ??= v;' }],
  },

  {
    mistake: 'L12-NO-REPLY',
    edits: [{ find: "return { type: 'accepted', n, v };", replace: 'return undefined;' }],
  },

  {
    mistake: 'L12-NACK-FIELDS',
    edits: [{ find: "{ type: 'nack', n, promised: state.promised }", replace: "{ type: 'nack', n, promised: n }" }],
  },
  {
    mistake: 'L12-NACK-FIELDS',
    edits: [
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n: state.promised, promised: state.promised }",
      },
    ],
  },
  {
    mistake: 'L12-NACK-FIELDS',
    edits: [
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n: state.promised, promised: n }",
      },
    ],
  },

  {
    mistake: 'L12-REJECTION-CHANGES-STATE',
    edits: [
      {
        find: "if (state.promised !== null && ctx.compare(n, state.promised) < 0) return { type: 'nack', n, promised: state.promised }; state.promised = n;",
        replace:
          "const { promised } = state;\nstate.promised = n;\nif (promised !== null && ctx.compare(n, promised) < 0) return { type: 'nack', n, promised };",
      },
    ],
  },
  {
    mistake: 'L12-REJECTION-CHANGES-STATE',
    edits: [
      { find: 'state.acceptedN = n; state.acceptedV = v;', replace: '' },
      {
        find: 'if (state.promised !== null && ctx.compare(n, state.promised) < 0)',
        replace:
          'state.acceptedN = n;\nstate.acceptedV = v;\nif (state.promised !== null && ctx.compare(n, state.promised) < 0)',
      },
    ],
  },

  {
    mistake: 'L12-UNSAVED-VOTE',
    edits: [{ find: 'void ctx.persist();', replace: '' }],
  },
  {
    mistake: 'L12-UNSAVED-VOTE',
    edits: [
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v;',
        replace:
          'const isHigher = state.promised === null || ctx.compare(n, state.promised) > 0;\nstate.promised = n;\nstate.acceptedN = n;\nstate.acceptedV = v;',
      },
      { find: 'void ctx.persist();', replace: 'if (isHigher) void ctx.persist();' },
    ],
  },
  {
    mistake: 'L12-UNSAVED-VOTE',
    edits: [
      {
        find: 'state.promised = n; state.acceptedN = n; state.acceptedV = v;',
        replace:
          'const isFirst = state.acceptedN === null;\nstate.promised = n;\nstate.acceptedN = n;\nstate.acceptedV = v;',
      },
      { find: 'void ctx.persist();', replace: 'if (isFirst) void ctx.persist();' },
    ],
  },

  {
    mistake: 'L12-ANNOUNCES-AGAIN',
    edits: [{ find: 'if (state.chosen !== null) return;', replace: '' }],
  },
  {
    mistake: 'L12-ANNOUNCES-AGAIN',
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
    mistake: 'L12-ANNOUNCES-AGAIN',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
      },
      { find: 'import type {', replace: "import { isEqual } from '#harness';\nimport type {" },
      { find: 'if (state.chosen !== null) return;', replace: '' },
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length !== Math.floor(ctx.peers.length / 2) + 1',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
      },
      { find: 'if (state.chosen !== null) return;', replace: '' },
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length !== Math.floor(ctx.peers.length / 2) + 1',
      },
    ],
  },

  {
    mistake: 'L12-MINORITY',
    edits: [{ find: 'matchingVotes.length <=', replace: 'matchingVotes.length <' }],
  },
  {
    mistake: 'L12-MINORITY',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length < Math.floor(ctx.peers.length / 2)',
      },
    ],
  },
  {
    mistake: 'L12-MINORITY',
    edits: [{ find: 'matchingVotes.length <= ctx.peers.length / 2', replace: 'matchingVotes.length < 2' }],
  },
  {
    mistake: 'L12-MINORITY',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length <= Object.keys(state.votes).length / 2',
      },
    ],
  },
  {
    mistake: 'L12-MINORITY',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length + 1 <= (ctx.peers.length + 1) / 2',
      },
    ],
  },

  {
    mistake: 'L12-TOO-MANY',
    edits: [
      {
        find: 'if (matchingVotes.length <= ctx.peers.length / 2) return;',
        replace: 'if (matchingVotes.length === 1 || matchingVotes.length <= ctx.peers.length / 2) return;',
      },
    ],
  },
  {
    mistake: 'L12-TOO-MANY',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length <= (ctx.peers.length + 1) / 2',
      },
    ],
  },
  {
    mistake: 'L12-TOO-MANY',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length <= Math.floor(ctx.peers.length / 2) + 1',
      },
    ],
  },
  {
    mistake: 'L12-TOO-MANY',
    edits: [
      { find: 'matchingVotes.length <= ctx.peers.length / 2', replace: 'matchingVotes.length < ctx.peers.length' },
    ],
  },

  {
    mistake: 'L12-FALSY-CHOSEN',
    edits: [{ find: 'if (state.chosen !== null) return;', replace: 'if (state.chosen?.v) return;' }],
  },
  {
    mistake: 'L12-FALSY-CHOSEN',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => vote && isEqual(vote, v));',
      },
      { find: 'import type {', replace: "import { isEqual } from '#harness';\nimport type {" },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => vote && isEqual(vote, v));',
      },
    ],
  },

  {
    mistake: 'L12-HALF-ANNOUNCED',
    edits: [{ find: 'state.chosen = { v };', replace: '' }],
  },
  {
    mistake: 'L12-HALF-ANNOUNCED',
    edits: [{ find: 'ctx.decide(v);', replace: '' }],
  },
  {
    mistake: 'L12-HALF-ANNOUNCED',
    edits: [{ find: 'state.chosen = { v };', replace: 'state.chosen = v as { v: Plain };' }],
  },
  {
    mistake: 'L12-HALF-ANNOUNCED',
    edits: [{ find: 'ctx.decide(v);', replace: 'ctx.decide(state.chosen);' }],
  },

  {
    mistake: 'L12-ANNOUNCES-OWN',
    edits: [
      {
        find: 'state.chosen = { v }; ctx.decide(v);',
        replace: 'state.chosen = { v: state.proposal?.v };\nctx.decide(state.chosen.v);',
      },
    ],
  },

  {
    mistake: 'L12-DUPLICATE-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace: 'const matchingVotes = (state.votes[keyOf(v)] ??= []) as NodeId[];\nmatchingVotes.push(from);',
      },
      { find: 'import type {', replace: "import { keyOf } from '#harness';\nimport type {" },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace: 'const matchingVotes = (state.votes[keyOf(v)] ??= []) as NodeId[];\nmatchingVotes.push(from);',
      },
      { find: 'import type {', replace: "import { keyOf } from '#harness';\nimport type {" },
    ],
  },
  {
    mistake: 'L12-DUPLICATE-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace: 'const matchingVotes = (state.votes[keyOf(n)] ??= []) as NodeId[];\nmatchingVotes.push(from);',
      },
      { find: 'import type {', replace: "import { keyOf } from '#harness';\nimport type {" },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace: 'const matchingVotes = (state.votes[keyOf(n)] ??= []) as NodeId[];\nmatchingVotes.push(from);',
      },
      { find: 'import type {', replace: "import { keyOf } from '#harness';\nimport type {" },
    ],
  },

  {
    mistake: 'L12-COUNTS-ITSELF',
    edits: [
      {
        find: 'matchingVotes.length <= ctx.peers.length / 2',
        replace: 'matchingVotes.length + 1 <= ctx.peers.length / 2',
      },
    ],
  },

  {
    mistake: 'L12-STRING-KEY',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'const matchingVotes = (state.votes[String(v)] ??= []) as NodeId[];\nif (!matchingVotes.includes(from)) matchingVotes.push(from);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'const matchingVotes = (state.votes[String(v)] ??= []) as NodeId[];\nif (!matchingVotes.includes(from)) matchingVotes.push(from);',
      },
    ],
  },

  {
    mistake: 'L12-ANY-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace: 'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace: 'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes);',
      },
    ],
  },
  {
    mistake: 'L12-ANY-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'const matchingVotes = (state.votes[String(n)] ??= []) as NodeId[];\nif (!matchingVotes.includes(from)) matchingVotes.push(from);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'const matchingVotes = (state.votes[String(n)] ??= []) as NodeId[];\nif (!matchingVotes.includes(from)) matchingVotes.push(from);',
      },
    ],
  },

  {
    mistake: 'L12-VALUE-IDENTITY',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => vote === v);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'state.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => vote === v);',
      },
    ],
  },

  {
    mistake: 'L12-BALLOT-IDENTITY',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'state.votes[from] = n;\nconst matchingVotes = Object.values(state.votes).filter((ballot) => ballot === n);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'state.votes[from] = n;\nconst matchingVotes = Object.values(state.votes).filter((ballot) => ballot === n);',
      },
    ],
  },
  {
    mistake: 'L12-BALLOT-IDENTITY',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'if (n !== state.ballot) return;\nstate.votes[from] = n;\nconst matchingVotes = Object.values(state.votes);',
      },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'if (n !== state.ballot) return;\nstate.votes[from] = n;\nconst matchingVotes = Object.values(state.votes);',
      },
    ],
  },

  {
    mistake: 'L12-ONLY-FIRST-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'if (from in state.votes) return;\nstate.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
      },
      { find: 'import type {', replace: "import { isEqual } from '#harness';\nimport type {" },
    ],
    checkpointEdits: [
      {
        find: 'state.votes[from] = v; const matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
        replace:
          'if (from in state.votes) return;\nstate.votes[from] = v;\nconst matchingVotes = Object.values(state.votes).filter((vote) => isEqual(vote, v));',
      },
    ],
  },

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
  {
    mistake: 'L12-CROSS-BALLOT',
    edits: [{ find: 'ctx.compare(ballot, n) === 0', replace: 'Object(ballot).round === Object(n).round' }],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'if (state.ballot === null || ctx.compare(n, state.ballot) !== 0) return;\nstate.votes[from] = n;\nconst matchingVotes = Object.values(state.votes);',
      },
    ],
  },
  {
    mistake: 'L12-CROSS-BALLOT',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          'if (state.ballot === null || ctx.compare(n, state.ballot) !== 0) return;\nstate.votes[from] = JSON.stringify([v]);\nconst matchingVotes = Object.values(state.votes).filter((vote) => vote === state.votes[from]);',
      },
    ],
  },

  {
    mistake: 'L12-LATE-VOTE',
    design: 'asked-by-rpc',
    edits: [
      { find: '[...tallies.filter((tally) => ctx.compare(tally.n, n) !== 0), { n, by }]', replace: '[{ n, by }]' },
    ],
  },
  {
    mistake: 'L12-LATE-VOTE',
    edits: [{ find: 'ctx.compare(previousVote, n) >= 0', replace: 'ctx.compare(previousVote, n) === 0' }],
  },
  {
    mistake: 'L12-LATE-VOTE',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          "const old = state.votes['tally'] as { n: Ballot; by: NodeId[] } | undefined;\nconst matchingVotes = [...new Set([...(old && ctx.compare(old.n, n) === 0 ? old.by : []), from])];\nstate.votes['tally'] = { n, by: matchingVotes };",
      },
    ],
  },

  {
    mistake: 'L12-BALLOT-FIELDS',
    edits: [
      {
        find: 'ctx.compare(ballot, n) === 0',
        replace: 'Object(ballot).round === Object(n).round && Object(ballot).id === Object(n).id',
      },
    ],
  },

  {
    mistake: 'L12-ONLY-HIGHEST-BALLOT',
    edits: [
      {
        find: 'const votes = state.votes as Record<NodeId, Ballot>; const previousVote = votes[from]; if (previousVote !== undefined && ctx.compare(previousVote, n) >= 0) return; votes[from] = n; const matchingVotes = Object.values(votes).filter((ballot) => ctx.compare(ballot, n) === 0);',
        replace:
          "const old = state.votes['tally'] as { n: Ballot; by: NodeId[] } | undefined;\nconst order = old ? ctx.compare(n, old.n) : 1;\nif (order < 0) return;\nconst matchingVotes = [...new Set([...(old && order === 0 ? old.by : []), from])];\nstate.votes['tally'] = { n, by: matchingVotes };",
      },
    ],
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
    about: 'keeps the old value if the new value converts to the same string',
    step: 3,
    edits: [
      { find: 'state.acceptedV = v;', replace: 'if (String(state.acceptedV) !== String(v)) state.acceptedV = v;' },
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
];
