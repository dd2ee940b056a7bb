import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L11-COLLIDE',
    edits: [{ find: 'round + 1, id };', replace: "round + 1, id: '' };" }],
  },
  {
    mistake: 'L11-COLLIDE',
    design: 'whole-numbers',
    edits: [
      {
        find: `  const own = Number(id.slice(1));
  const highestKnown = highest === null ? 0 : Number(highest);
  const inSameRound = highestKnown - (highestKnown % ROUND_SIZE) + own;
  return inSameRound > highestKnown ? inSameRound : inSameRound + ROUND_SIZE;`,
        replace: '  return Number(highest ?? 0) + 1;',
      },
    ],
  },
  {
    mistake: 'L11-COLLIDE',
    design: 'whole-numbers',
    edits: [{ find: 'const ROUND_SIZE = 100;', replace: 'const ROUND_SIZE = 10;' }],
  },
  {
    mistake: 'L11-COLLIDE',
    design: 'asked-by-rpc',
    edits: [{ find: 'return { id, round:', replace: "return { id: 'C', round:" }],
  },
  {
    mistake: 'L11-COLLIDE',
    edits: [
      {
        find: 'const [left, right] = [a as RoundBallot, b as RoundBallot]; if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return Number(a) - Number(b);',
      },
      {
        find: 'return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace:
          'const round = highest === null ? 1 : Math.floor(Number(highest) / 10) + 1;\nreturn round * 10 + Number(id.slice(1));',
      },
    ],
  },
  {
    mistake: 'L11-COLLIDE',
    edits: [
      {
        find: 'const [left, right] = [a as RoundBallot, b as RoundBallot]; if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return Number(a) - Number(b);',
      },
      {
        find: 'return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace:
          'const round = highest === null ? 0 : Math.floor(Number(highest) / 10) + 1;\nreturn round * 10 + Number(id.slice(1));',
      },
    ],
  },

  {
    mistake: 'L11-COMPARE',
    edits: [
      {
        find: '  if (left.round !== right.round) return left.round - right.round;\n  if (left.id < right.id) return -1;\n  if (left.id > right.id) return 1;\n  return 0;',
        replace:
          '  const [x, y] = [`${left.round}.${left.id}`, `${right.round}.${right.id}`];\n  return x < y ? -1 : x > y ? 1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    puzzle: {
      name: 'equal-ballots',
      wrong: 'The ballot comparison treats all ballots as equal.',
      goal: 'Make a proposer send accept for a ballot that no majority has promised.',
      breaks: 'P2C',
      fix: 'Compare ballots by their rounds, and then by their proposers.',
      level: 2,
    },
    edits: [
      {
        find: '  if (left.round !== right.round) return left.round - right.round;\n  if (left.id < right.id) return -1;\n  if (left.id > right.id) return 1;\n  return 0;',
        replace: '  return left > right ? 1 : left < right ? -1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    design: 'silent-tuples',
    edits: [
      {
        find: `  const [[roundA, idA], [roundB, idB]] = [a as Tuple, b as Tuple];
  return roundA - roundB || numberOf(idA) - numberOf(idB);`,
        replace: '  return a > b ? 1 : a < b ? -1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    design: 'whole-numbers',
    edits: [{ find: 'Number(a) - Number(b);', replace: 'String(a).localeCompare(String(b));' }],
  },
  {
    mistake: 'L11-COMPARE',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  if (left.round === right.round) return left.id === right.id ? 0 : left.id > right.id ? 1 : -1;\n  return left.round > right.round ? 1 : -1;',
        replace: '  if (left.id !== right.id) return left.id > right.id ? 1 : -1;\n  return left.round - right.round;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    edits: [
      {
        find: 'if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return left.id.localeCompare(right.id) || left.round - right.round;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    edits: [
      {
        find: 'if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace:
          'if (left.round < right.round || left.id < right.id) return -1;\nreturn left.round > right.round || left.id > right.id ? 1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    edits: [
      {
        find: 'if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace:
          'if (left.round > right.round || left.id > right.id) return 1;\nreturn left.round < right.round || left.id < right.id ? -1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-COMPARE',
    edits: [
      {
        find: 'return left.round - right.round;',
        replace: 'return String(left.round).localeCompare(String(right.round));',
      },
    ],
  },

  {
    mistake: 'L11-ROUND-ONLY',
    edits: [
      {
        find: '  if (left.round !== right.round) return left.round - right.round;\n  if (left.id < right.id) return -1;\n  if (left.id > right.id) return 1;\n  return 0;',
        replace: '  return left.round - right.round;',
      },
    ],
  },
  {
    mistake: 'L11-ROUND-ONLY',
    edits: [
      {
        find: 'if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return left.id > right.id ? 1 : 0;',
      },
    ],
  },
  {
    mistake: 'L11-ROUND-ONLY',
    edits: [
      {
        find: 'if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return right.id.localeCompare(left.id);',
      },
    ],
  },

  {
    mistake: 'L11-PART-OF-NAME',
    edits: [
      {
        find: `if (left.id < right.id) return -1;
  if (left.id > right.id) return 1;
  return 0;`,
        replace: 'return left.id.charCodeAt(1) - right.id.charCodeAt(1);',
      },
    ],
  },

  {
    mistake: 'L11-REVERSED-ORDER',
    edits: [
      {
        find: 'if (left.round !== right.round) return left.round - right.round; if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return right.round - left.round || right.id.localeCompare(left.id);',
      },
    ],
  },
  {
    mistake: 'L11-REVERSED-ORDER',
    edits: [{ find: 'return left.round - right.round;', replace: 'return right.round - left.round;' }],
  },

  {
    mistake: 'L11-NEVER-EQUAL',
    edits: [
      {
        find: 'if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return left.id < right.id ? -1 : 1;',
      },
    ],
  },
  {
    mistake: 'L11-NEVER-EQUAL',
    edits: [
      {
        find: 'if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return left.id > right.id ? 1 : -1;',
      },
    ],
  },

  {
    mistake: 'L11-NAME-AS-NUMBER',
    edits: [
      {
        find: 'if (left.id < right.id) return -1; if (left.id > right.id) return 1; return 0;',
        replace: 'return Number(left.id) - Number(right.id);',
      },
    ],
  },

  {
    mistake: 'L11-SAME-ROUND',
    edits: [{ find: '(highest as RoundBallot).round + 1', replace: '(highest as RoundBallot).round' }],
  },
  {
    mistake: 'L11-SAME-ROUND',
    edits: [
      {
        find: 'return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace: 'return { round: 1, id };',
      },
    ],
  },

  {
    mistake: 'L11-KEEPS-NAME',
    edits: [
      {
        find: 'return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace:
          'if (highest === null) return { round: 1, id };\nconst known = highest as RoundBallot;\nreturn { ...known, round: known.round + 1 };',
      },
    ],
  },

  {
    mistake: 'L11-UNSAVED-BALLOT',
    edits: [
      {
        find: '  void ctx.persist();\n  for (const acceptor',
        replace: '  for (const acceptor',
      },
    ],
  },
  {
    mistake: 'L11-UNSAVED-BALLOT',
    edits: [
      {
        find: `  void ctx.persist();
  for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });`,
        replace: `  for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });
  void ctx.persist();`,
      },
    ],
  },
  {
    mistake: 'L11-UNSAVED-BALLOT',
    design: 'silent-tuples',
    edits: [
      {
        find: `await ctx.persist();
  if (state.ballot`,
        replace: `await ctx.after(0);
  if (state.ballot`,
      },
    ],
  },

  {
    mistake: 'L11-LAST-BALLOT-KEPT',
    edits: [{ find: '  state.lastBallot = n;\n  state.ballot = n;', replace: '  state.ballot = n;' }],
  },

  {
    mistake: 'L11-SAVES-OLD-BALLOT',
    edits: [
      {
        find: '  state.lastBallot = n;\n  state.ballot = n;',
        replace: '  void ctx.persist();\n  state.lastBallot = n;\n  state.ballot = n;',
      },
      {
        find: '  void ctx.persist();\n  for (const acceptor',
        replace: '  for (const acceptor',
      },
    ],
  },

  {
    mistake: 'L11-FEW-PREPARES',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, 5))' }],
  },
  {
    mistake: 'L11-FEW-PREPARES',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, Math.ceil(ctx.peers.length / 2)))' }],
  },
  {
    mistake: 'L11-FEW-PREPARES',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, Math.floor(ctx.peers.length / 2)))' }],
  },

  {
    mistake: 'L11-BALLOT-UNSET',
    edits: [{ find: 'state.ballot = n;', replace: '' }],
  },
  {
    mistake: 'L11-BALLOT-UNSET',
    edits: [{ find: 'state.ballot = n;', replace: 'state.ballot ??= n;' }],
  },
  {
    mistake: 'L11-BALLOT-UNSET',
    edits: [
      { find: "{ type: 'prepare', n }", replace: "{ type: 'prepare', n: nextBallot(state.lastBallot, ctx.id) }" },
    ],
  },

  {
    mistake: 'L11-NOT-FROM-LAST',
    edits: [
      {
        find: 'const n = nextBallot(state.lastBallot, ctx.id);',
        replace: 'const n = nextBallot(state.ballot, ctx.id);',
      },
    ],
  },
  {
    mistake: 'L11-NOT-FROM-LAST',
    edits: [
      {
        find: 'const n = nextBallot(state.lastBallot, ctx.id);',
        replace: 'const n = nextBallot(state.ballot ?? state.lastBallot, ctx.id);',
      },
    ],
  },
  {
    mistake: 'L11-NOT-FROM-LAST',
    edits: [
      { find: 'const n = nextBallot(state.lastBallot, ctx.id);', replace: 'const n = nextBallot(null, ctx.id);' },
    ],
  },

  {
    mistake: 'L11-TOCTOU',
    edits: [
      {
        find: 'export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {',
        replace:
          'export async function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Promise<PromiseReply | Nack | undefined> {',
      },
      {
        find: '  state.promised = n;\n  void ctx.persist();\n',
        replace: '  await ctx.persist();\n  state.promised = n;\n',
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    edits: [
      {
        find: 'export function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): PromiseReply | Nack | undefined {',
        replace:
          'export async function onPrepare(state: AcceptorState, { n }: Prepare, ctx: PaxosContext): Promise<PromiseReply | Nack | undefined> {',
      },
      {
        find: '  state.promised = n;\n  void ctx.persist();\n',
        replace: '  await ctx.persist();\n  state.promised = n;\n  await ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    puzzle: {
      name: 'noted-refusal',
      wrong: 'An acceptor records the ballot of every prepare as promised, even if it rejects that prepare.',
      goal: 'Make an acceptor lower its promised ballot.',
      breaks: 'PROMISE-MONO',
      fix: 'Leave the promised ballot unchanged when rejecting a prepare.',
      level: 2,
    },
    edits: [
      {
        find: `compareBallots(n, state.promised);
    if (order < 0) return { type: 'nack', n, promised: state.promised };`,
        replace: `compareBallots(n, state.promised);
    const previous = state.promised;
    state.promised = n;
    if (order < 0) return { type: 'nack', n, promised: previous };`,
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    design: 'silent-tuples',
    edits: [
      { find: '  state.promised = message.n;\n  const {', replace: '  const {' },
      {
        find: '  await ctx.persist();\n  return {',
        replace: '  await ctx.after(1);\n  state.promised = message.n;\n  await ctx.persist();\n  return {',
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    design: 'whole-numbers',
    edits: [
      {
        find: "  if (state.promised !== null && n < state.promised) return { type: 'nack', n, promised: state.promised };\n",
        replace: '',
      },
      {
        find: '    void ctx.persist();\n  }',
        replace:
          "    void ctx.persist();\n  }\n  if (acceptedN !== null && n < acceptedN) return { type: 'nack', n, promised: acceptedN };",
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    edits: [{ find: "if (order < 0) return { type: 'nack', n, promised: state.promised };", replace: '' }],
  },
  {
    mistake: 'L11-TOCTOU',
    design: 'asked-by-rpc',
    edits: [
      { find: '  if (order > 0) {\n', replace: '  if (order !== 0) {\n' },
      {
        find: "  if (state.promised !== null && order < 0) return { type: 'nack', n, promised: state.promised };\n",
        replace: '',
      },
    ],
  },
  {
    mistake: 'L11-TOCTOU',
    edits: [
      { find: 'if (state.promised !== null) {', replace: 'if (state.promised !== null && state.acceptedN !== null) {' },
      {
        find: 'const order = compareBallots(n, state.promised);',
        replace: 'const order = compareBallots(n, state.acceptedN);',
      },
      { find: 'if (order === 0) return undefined;', replace: '' },
    ],
  },

  {
    mistake: 'L11-OMIT-ACCEPTED',
    puzzle: {
      name: 'silent-promise',
      wrong: "An acceptor's promise never reports the value that the acceptor has accepted.",
      goal: 'Make the acceptors choose two different values.',
      breaks: 'AGREE',
      fix: 'Report the last accepted ballot and value in every promise.',
      level: 2,
      setup: [
        { do: 'ask', node: 'C1' },
        { do: 'deliver', among: ['C1', 'S1', 'S2'] },
      ],
    },
    edits: [
      {
        find: `void ctx.persist();
  return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };`,
        replace: `void ctx.persist();
  return { type: 'promise', n, acceptedN: null, acceptedV: null };`,
      },
    ],
  },
  {
    mistake: 'L11-OMIT-ACCEPTED',
    step: 4,
    edits: [
      {
        find: 'promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };',
        replace: 'promises[from] = { from, acceptedN: null, acceptedV: reply.acceptedV };',
      },
    ],
  },
  {
    mistake: 'L11-OMIT-ACCEPTED',
    design: 'whole-numbers',
    edits: [
      {
        find: '  const { acceptedN, acceptedV } = state;\n',
        replace:
          '  const { acceptedN, acceptedV } = { acceptedN: state.promised === null ? null : state.acceptedN, acceptedV: n === state.promised ? state.acceptedV : null };\n',
      },
    ],
  },
  {
    mistake: 'L11-OMIT-ACCEPTED',
    step: 4,
    edits: [
      { find: 'acceptedN: reply.acceptedN, acceptedV: reply.acceptedV', replace: 'acceptedN: null, acceptedV: null' },
    ],
  },
  {
    mistake: 'L11-OMIT-ACCEPTED',
    step: 4,
    edits: [{ find: 'acceptedN: reply.acceptedN,', replace: 'acceptedN: reply.n,' }],
  },
  {
    mistake: 'L11-OMIT-ACCEPTED',
    edits: [
      { find: 'acceptedN: state.acceptedN, acceptedV: state.acceptedV', replace: 'acceptedN: null, acceptedV: null' },
    ],
  },

  {
    mistake: 'L11-WRONG-VOTE-BALLOT',
    edits: [
      {
        find: 'n, acceptedN: state.acceptedN, acceptedV',
        replace: 'n, acceptedN: state.acceptedV === null ? null : n, acceptedV',
      },
    ],
  },
  {
    mistake: 'L11-WRONG-VOTE-BALLOT',
    design: 'silent-tuples',
    edits: [
      {
        find: 'n: message.n, acceptedN, acceptedV };',
        replace: 'n: message.n, acceptedN: acceptedN && message.n, acceptedV };',
      },
    ],
  },
  {
    mistake: 'L11-WRONG-VOTE-BALLOT',
    edits: [{ find: 'acceptedN: state.acceptedN,', replace: 'acceptedN: n,' }],
  },
  {
    mistake: 'L11-WRONG-VOTE-BALLOT',
    edits: [{ find: 'acceptedN: state.acceptedN,', replace: 'acceptedN: state.acceptedN === null ? null : n,' }],
  },
  {
    mistake: 'L11-WRONG-VOTE-BALLOT',
    edits: [
      { find: 'state.promised = n;', replace: 'const previous = state.promised;\nstate.promised = n;' },
      { find: 'acceptedN: state.acceptedN,', replace: 'acceptedN: previous,' },
    ],
  },

  {
    mistake: 'L11-FALSY-VOTE',
    edits: [{ find: 'acceptedV: state.acceptedV };\n', replace: 'acceptedV: state.acceptedV || null };\n' }],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    step: 4,
    design: 'asked-by-rpc',
    edits: [
      {
        find: '[from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV } };',
        replace: '[from]: { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV ? reply.acceptedV : null } };',
      },
    ],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    edits: [
      {
        find: 'acceptedN: state.acceptedN, acceptedV: state.acceptedV',
        replace: 'acceptedN: state.acceptedV ? state.acceptedN : null, acceptedV: state.acceptedV || null',
      },
    ],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    edits: [
      {
        find: 'acceptedN: state.acceptedN, acceptedV: state.acceptedV',
        replace: 'acceptedN: state.acceptedV ? state.acceptedN : null, acceptedV: state.acceptedV',
      },
    ],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    edits: [
      {
        find: 'acceptedN: state.acceptedN, acceptedV: state.acceptedV',
        replace: 'acceptedN: state.acceptedV === null ? null : state.acceptedN, acceptedV: state.acceptedV',
      },
    ],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    step: 4,
    edits: [{ find: 'acceptedV: reply.acceptedV', replace: 'acceptedV: reply.acceptedV || null' }],
  },
  {
    mistake: 'L11-FALSY-VOTE',
    step: 4,
    edits: [
      {
        find: 'acceptedN: reply.acceptedN, acceptedV: reply.acceptedV',
        replace: 'acceptedN: reply.acceptedV ? reply.acceptedN : null, acceptedV: reply.acceptedV || null',
      },
    ],
  },

  {
    mistake: 'L11-CHANGES-VOTE',
    edits: [
      {
        find: "return { type: 'promise', n, acceptedN: state.acceptedN,",
        replace: "const { acceptedN } = state; state.acceptedN = null; return { type: 'promise', n, acceptedN,",
      },
    ],
  },
  {
    mistake: 'L11-CHANGES-VOTE',
    edits: [{ find: 'state.promised = n;', replace: 'state.promised = n;\nstate.acceptedN = n;' }],
  },
  {
    mistake: 'L11-CHANGES-VOTE',
    edits: [
      { find: 'state.promised = n;', replace: 'state.promised = n;\nstate.acceptedN = null;\nstate.acceptedV = null;' },
    ],
  },

  {
    mistake: 'L11-NACK-REVERSED',
    edits: [
      {
        find: 'const order = compareBallots(n, state.promised);',
        replace: 'const order = compareBallots(state.promised, n);',
      },
    ],
  },

  {
    mistake: 'L11-ALWAYS-NACK',
    edits: [{ find: 'if (order < 0)', replace: 'if (n <= state.promised)' }],
  },

  {
    mistake: 'L11-PREPARE-BY-ROUND',
    edits: [
      {
        find: 'const order = compareBallots(n, state.promised);',
        replace: 'const order = (n as RoundBallot).round - (state.promised as RoundBallot).round;',
      },
      { find: 'if (order === 0) return undefined;', replace: '' },
    ],
  },
  {
    mistake: 'L11-PREPARE-BY-ROUND',
    edits: [
      {
        find: 'const order = compareBallots(n, state.promised);',
        replace: 'const order = (n as RoundBallot).round - (state.promised as RoundBallot).round;',
      },
      { find: 'order < 0', replace: 'order <= 0' },
      { find: 'if (order === 0) return undefined;', replace: '' },
    ],
  },

  {
    mistake: 'L11-FIRST-PREPARE',
    edits: [
      { find: 'if (state.promised !== null) {', replace: '{' },
      {
        find: 'const order = compareBallots(n, state.promised);',
        replace: 'const order = compareBallots(n, state.promised as Ballot);',
      },
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n, promised: state.promised as Ballot }",
      },
    ],
  },
  {
    mistake: 'L11-FIRST-PREPARE',
    edits: [
      {
        find: 'if (state.promised !== null) {',
        replace: "if (state.promised === null) return { type: 'nack', n, promised: n };\n{",
      },
    ],
  },

  {
    mistake: 'L11-NOT-RECORDED',
    edits: [{ find: 'state.promised = n;', replace: '' }],
  },
  {
    mistake: 'L11-NOT-RECORDED',
    edits: [{ find: 'state.promised = n;', replace: 'state.promised ??= n;' }],
  },

  {
    mistake: 'L11-PROMISE-BALLOT',
    edits: [
      { find: 'state.promised = n;', replace: 'const previous = state.promised;\nstate.promised = n;' },
      { find: "type: 'promise', n,", replace: "type: 'promise', n: previous ?? n," },
    ],
  },

  {
    mistake: 'L11-NACK-FIELDS',
    edits: [{ find: "{ type: 'nack', n, promised: state.promised }", replace: "{ type: 'nack', n, promised: n }" }],
  },
  {
    mistake: 'L11-NACK-FIELDS',
    edits: [
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n: state.promised, promised: state.promised }",
      },
    ],
  },
  {
    mistake: 'L11-NACK-FIELDS',
    edits: [
      {
        find: "{ type: 'nack', n, promised: state.promised }",
        replace: "{ type: 'nack', n: state.promised, promised: n }",
      },
    ],
  },

  {
    mistake: 'L11-DUPLICATE-PROMISE',
    edits: [
      {
        find: '  if (Object.keys(promises).length === majority) return undefined;\n  if (promises[from]) return undefined;\n',
        replace: '',
      },
      {
        find: '  const collected = Object.values(promises);\n  return collected.length === majority ? collected : undefined;',
        replace:
          "  const count = (Number(state.own['count']) || 0) + 1;\n  state.own['count'] = count;\n  return count === majority ? Object.values(promises) : undefined;",
      },
      { find: '  state.promises = {};\n', replace: "  state.promises = {};\n  state.own['count'] = 0;\n" },
    ],
  },
  {
    mistake: 'L11-DUPLICATE-PROMISE',
    design: 'silent-tuples',
    edits: [
      {
        find: '  if (!isCurrent || from in state.promises) return undefined;\n  const previousCount = Object.keys(state.promises).length;',
        replace:
          "  if (!isCurrent) return undefined;\n  const previousCount = (state.own['heard'] as string[]).length;\n  (state.own['heard'] as string[]).push(from);",
      },
      { find: 'ballot: n, promises: {} });', replace: "ballot: n, promises: {} });\n  state.own['heard'] = [];" },
      { find: '  const isCurrent =', replace: "  state.own['heard'] ??= [];\n  const isCurrent =" },
    ],
  },
  {
    mistake: 'L11-DUPLICATE-PROMISE',
    edits: [
      { find: 'if (promises[from]) return undefined;', replace: '' },
      { find: 'promises[from] = {', replace: 'promises[Object.keys(promises).length] = {' },
    ],
  },

  {
    mistake: 'L11-COUNT',
    puzzle: {
      name: 'old-promises',
      wrong: 'A proposer also counts promises for its earlier ballots.',
      goal: 'Make a proposer send accept for a ballot that no majority has promised.',
      breaks: 'P2C',
      fix: 'Count only the promises for the current ballot.',
      level: 2,
    },
    edits: [
      {
        find: `+ 1;
  if (ballot === null || compareBallots(reply.n, ballot) !== 0)`,
        replace: `+ 1;
  if (ballot === null)`,
      },
    ],
  },
  {
    mistake: 'L11-COUNT',
    design: 'whole-numbers',
    edits: [
      {
        find: 'if (request.n !== state.ballot || state.promises[from] !== undefined) return undefined;',
        replace: 'if (state.ballot === null || state.promises[from] !== undefined) return undefined;',
      },
      { find: 'return request.n === state.ballot ? Object', replace: 'return state.ballot !== null ? Object' },
    ],
  },
  {
    mistake: 'L11-COUNT',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  if (state.ballot === null || compareBallots(state.ballot, request.n) !== 0) return undefined;\n  const others',
        replace: '  if (state.ballot === null || request.n === null) return undefined;\n  const others',
      },
    ],
  },
  {
    mistake: 'L11-COUNT',
    edits: [
      {
        find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)',
        replace: 'if (ballot === null || compareBallots(reply.n, ballot) > 0)',
      },
    ],
  },
  {
    mistake: 'L11-COUNT',
    edits: [
      {
        find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)',
        replace: 'if (ballot !== null && compareBallots(reply.n, ballot) !== 0)',
      },
    ],
  },
  {
    mistake: 'L11-COUNT',
    edits: [{ find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0) return undefined;', replace: '' }],
  },
  {
    mistake: 'L11-COUNT',
    edits: [
      {
        find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)',
        replace: 'if (ballot === null || reply.n < ballot)',
      },
    ],
  },
  {
    mistake: 'L11-COUNT',
    edits: [
      {
        find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)',
        replace: 'if (state.lastBallot === null || compareBallots(reply.n, state.lastBallot) !== 0)',
      },
    ],
  },

  {
    mistake: 'L11-HALF',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1;', replace: 'Math.ceil(ctx.peers.length / 2);' }],
  },
  {
    mistake: 'L11-HALF',
    design: 'silent-tuples',
    edits: [
      {
        find: 'const isMajority = (count: number): boolean => 2 * count > ctx.peers.length;',
        replace: 'const isMajority = (count: number): boolean => 2 * count >= ctx.peers.length - 1;',
      },
    ],
  },
  {
    mistake: 'L11-HALF',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'Math.floor(ctx.peers.length / 2)' }],
  },
  {
    mistake: 'L11-HALF',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'Math.floor((ctx.peers.length + 1) / 2) - 1' }],
  },
  {
    mistake: 'L11-HALF',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: '2' }],
  },

  {
    mistake: 'L11-KEPT-PROMISES',
    edits: [{ find: '  state.promises = {};\n', replace: '' }],
  },
  {
    mistake: 'L11-KEPT-PROMISES',
    edits: [
      { find: 'state.promises = {};', replace: '' },
      { find: 'if (promises[from]) return undefined;', replace: '' },
    ],
  },
  {
    mistake: 'L11-KEPT-PROMISES',
    edits: [
      { find: 'state.promises = {};', replace: '' },
      {
        find: 'if (Object.keys(promises).length === majority) return undefined; if (promises[from]) return undefined;',
        replace: '',
      },
      {
        find: 'promises[from] = {',
        replace: 'const hadMajority = Object.keys(promises).length >= majority;\npromises[from] = {',
      },
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: 'return !hadMajority && collected.length >= majority ? collected : undefined;',
      },
    ],
  },
  {
    mistake: 'L11-KEPT-PROMISES',
    edits: [
      { find: 'state.promises = {};', replace: "state.own['hasStarted'] = false;" },
      {
        find: 'if (Object.keys(promises).length === majority) return undefined; if (promises[from]) return undefined;',
        replace: "if (state.own['hasStarted']) return undefined;",
      },
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace:
          "if (collected.length < majority) return undefined;\nstate.own['hasStarted'] = true;\nreturn collected;",
      },
    ],
  },

  {
    mistake: 'L11-TWICE',
    edits: [
      { find: '  if (Object.keys(promises).length === majority) return undefined;\n', replace: '' },
      { find: 'collected.length === majority', replace: 'collected.length >= majority' },
    ],
  },
  {
    mistake: 'L11-TWICE',
    step: 5,
    edits: [
      {
        find: '  state.lastBallot = reply.promised;\n',
        replace: '  state.lastBallot = reply.promised;\n  state.promises = {};\n',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    design: 'silent-tuples',
    edits: [
      {
        find: 'return isMajority(previousCount + 1) && !isMajority(previousCount) ?',
        replace: 'return isMajority(previousCount + 1) ?',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    step: 5,
    design: 'silent-tuples',
    edits: [
      {
        find: '  if (!isBelow(reply.promised, state.lastBallot)) state.lastBallot = reply.promised;',
        replace:
          '  if (!isBelow(reply.promised, state.lastBallot)) Object.assign(state, { lastBallot: reply.promised, promises: {} });',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    design: 'whole-numbers',
    edits: [{ find: 'length !== majority) return undefined;', replace: 'length < majority) return undefined;' }],
  },
  {
    mistake: 'L11-TWICE',
    edits: [
      {
        find: '  if (Object.keys(promises).length === majority) return undefined;\n  if (promises[from]) return undefined;\n',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    design: 'whole-numbers',
    edits: [
      {
        find: 'if (request.n !== state.ballot || state.promises[from] !== undefined) return',
        replace: 'if (request.n !== state.ballot) return',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    edits: [
      {
        find: `  if (Object.keys(promises).length === majority) return undefined;
  if (promises[from]) return undefined;
`,
        replace: '  if (!promises[from] && Object.keys(promises).length === majority) return undefined;\n',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    edits: [
      { find: 'export function onPromise(', replace: 'export async function onPromise(' },
      { find: '): readonly Promised[] | undefined {', replace: '): Promise<readonly Promised[] | undefined> {' },
      { find: 'const collected =', replace: 'await ctx.persist(); const collected =' },
    ],
  },
  {
    mistake: 'L11-TWICE',
    edits: [
      { find: 'if (Object.keys(promises).length === majority) return undefined;', replace: '' },
      { find: 'if (promises[from]) return undefined;', replace: '' },
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: 'return collected.length >= majority ? collected : undefined;',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    edits: [
      {
        find: 'if (Object.keys(promises).length === majority) return undefined;',
        replace: 'if (Object.keys(promises).length > majority) return undefined;',
      },
      { find: 'if (promises[from]) return undefined;', replace: '' },
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: 'return collected.length >= majority ? collected : undefined;',
      },
    ],
  },
  {
    mistake: 'L11-TWICE',
    step: 5,
    edits: [
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: 'if (collected.length < majority) return undefined;\nstate.promises = {};\nreturn collected;',
      },
    ],
  },

  {
    mistake: 'L11-COUNTS-AFTER-AWAIT',
    edits: [
      { find: '  state.ballot = n;\n  state.promises = {};\n', replace: '  state.promises = {};\n' },
      {
        find: "  void ctx.persist();\n  for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });\n",
        replace:
          "  void ctx.persist().then(() => {\n    state.ballot = n;\n    for (const acceptor of ctx.peers) ctx.send(acceptor, { type: 'prepare', n });\n  });\n",
      },
    ],
  },
  {
    mistake: 'L11-COUNTS-AFTER-AWAIT',
    design: 'whole-numbers',
    edits: [
      {
        find: 'state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };',
        replace:
          'await ctx.persist(); state.promises[from] = { from, acceptedN: reply.acceptedN, acceptedV: reply.acceptedV };',
      },
    ],
  },

  {
    mistake: 'L11-TOO-MANY',
    edits: [
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: 'return collected.length > 1 && collected.length === majority ? collected : undefined;',
      },
    ],
  },
  {
    mistake: 'L11-TOO-MANY',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'Math.floor(ctx.peers.length / 2) + 2' }],
  },
  {
    mistake: 'L11-TOO-MANY',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'Math.ceil(ctx.peers.length / 2) + 1' }],
  },
  {
    mistake: 'L11-TOO-MANY',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'ctx.peers.length' }],
  },

  {
    mistake: 'L11-NEVER-STARTS',
    edits: [{ find: 'Math.floor(ctx.peers.length / 2) + 1', replace: 'ctx.peers.length / 2 + 1' }],
  },
  {
    mistake: 'L11-NEVER-STARTS',
    edits: [
      { find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)', replace: 'if (reply.n !== ballot)' },
    ],
  },

  {
    mistake: 'L11-NO-BALLOT',
    edits: [
      {
        find: 'if (ballot === null || compareBallots(reply.n, ballot) !== 0)',
        replace: 'if (compareBallots(reply.n, ballot as Ballot) !== 0)',
      },
    ],
  },

  {
    mistake: 'L11-ONLY-ONE-BALLOT',
    edits: [
      {
        find: 'if (Object.keys(promises).length === majority) return undefined;',
        replace: "if (state.own['hasStarted']) return undefined;",
      },
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace:
          "if (collected.length < majority) return undefined;\nstate.own['hasStarted'] = true;\nreturn collected;",
      },
    ],
  },

  {
    mistake: 'L11-NACK-LOWERS',
    edits: [
      {
        find: '  state.lastBallot = reply.promised;',
        replace: '  void ctx.persist().then(() => (state.lastBallot = reply.promised));',
      },
    ],
  },
  {
    mistake: 'L11-NACK-LOWERS',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L11-NACK-LOWERS',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: 'if (state.ballot !== null && compareBallots(reply.promised, state.ballot) <= 0) return;',
      },
    ],
  },
  {
    mistake: 'L11-NACK-LOWERS',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: 'if (state.ballot === null || compareBallots(reply.n, state.ballot) !== 0) return;',
      },
    ],
  },

  {
    mistake: 'L11-ACCEPT-NACK',
    edits: [
      { find: '{ reply }: From<Prepare | Accept, Nack>', replace: '{ request, reply }: From<Prepare | Accept, Nack>' },
      {
        find: 'state.lastBallot = reply.promised;',
        replace: "if (request.type === 'prepare') state.lastBallot = reply.promised;",
      },
    ],
  },

  {
    mistake: 'L11-NO-TIMER',
    edits: [{ find: "{ type: 'prepare', n }); scheduleRetry(ctx);", replace: "{ type: 'prepare', n });" }],
  },
  {
    mistake: 'L11-NO-TIMER',
    edits: [
      {
        find: "{ type: 'prepare', n }); scheduleRetry(ctx);",
        replace: "{ type: 'prepare', n });\nif (isFirst) scheduleRetry(ctx);",
      },
      {
        find: 'const n = nextBallot(state.lastBallot, ctx.id);',
        replace: 'const isFirst = state.ballot === null;\nconst n = nextBallot(state.lastBallot, ctx.id);',
      },
    ],
  },

  {
    mistake: 'L11-TIMER-CANCELLED',
    edits: [
      { find: 'state.promises = {};', replace: "state.promises = {}; state.own['rejecters'] = [];" },
      { find: '{ reply }: From<Prepare | Accept, Nack>', replace: '{ from, reply }: From<Prepare | Accept, Nack>' },
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: '',
      },
      {
        find: 'state.lastBallot = reply.promised; scheduleRetry(ctx);',
        replace: `if (state.lastBallot === null || compareBallots(reply.promised, state.lastBallot) > 0) state.lastBallot = reply.promised;
  if (state.ballot === null || compareBallots(reply.n, state.ballot) !== 0) return;
  const rejecters = new Set(state.own['rejecters'] as string[]).add(from);
  state.own['rejecters'] = [...rejecters];
  if (rejecters.size > ctx.peers.length / 2) scheduleRetry(ctx);
  else ctx.cancelTimer('retry');`,
      },
    ],
  },
  {
    mistake: 'L11-TIMER-CANCELLED',
    edits: [
      {
        find: 'return collected.length === majority ? collected : undefined;',
        replace: "if (collected.length < majority) return undefined;\nctx.cancelTimer('retry');\nreturn collected;",
      },
    ],
  },
  {
    mistake: 'L11-TIMER-CANCELLED',
    edits: [
      {
        find: 'state.lastBallot = reply.promised; scheduleRetry(ctx);',
        replace: "state.lastBallot = reply.promised;\nctx.cancelTimer('retry');",
      },
    ],
  },

  {
    mistake: 'L11-SAME-MAJORITY',
    edits: [{ find: 'of ctx.peers)', replace: 'of ctx.peers.slice(0, (ctx.peers.length >> 1) + 1))' }],
  },

  {
    mistake: 'L11-NACK-IGNORED',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: 'if (state.lastBallot !== null && !(reply.promised > state.lastBallot)) return;',
      },
    ],
  },
  {
    mistake: 'L11-NACK-IGNORED',
    edits: [{ find: 'state.lastBallot = reply.promised;', replace: 'state.lastBallot = reply.n;' }],
  },
  {
    mistake: 'L11-NACK-IGNORED',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) >= 0) return;',
      },
    ],
  },
  {
    mistake: 'L11-NACK-IGNORED',
    edits: [{ find: 'state.lastBallot = reply.promised;', replace: 'state.ballot = reply.promised;' }],
  },

  {
    mistake: 'L11-OLD-NACK',
    edits: [
      {
        find: 'if (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
        replace:
          'if (state.ballot === null || compareBallots(reply.n, state.ballot) !== 0) return;\nif (state.lastBallot !== null && compareBallots(reply.promised, state.lastBallot) <= 0) return;',
      },
    ],
  },

  {
    mistake: 'L11-VOLATILE',
    puzzle: {
      name: 'broken-promise',
      wrong: 'An acceptor sends a promise without persisting it.',
      goal: 'Make an acceptor accept a ballot after it has promised a higher ballot.',
      breaks: 'PROMISE-MONO',
      fix: 'Persist the promised ballot before replying.',
      level: 2,
      setup: [
        { do: 'ask', node: 'C1' },
        { do: 'deliver', until: { node: 'C1', field: 'promises.S2.from', is: 'S2' } },
        { do: 'ask', node: 'C2' },
      ],
    },
    edits: [{ find: '  state.promised = n;\n  void ctx.persist();\n', replace: '  state.promised = n;\n' }],
  },
  {
    mistake: 'L11-VOLATILE',
    edits: [
      {
        find: '  state.promised = n;\n  void ctx.persist();\n',
        replace: '  void ctx.persist();\n  state.promised = n;\n',
      },
    ],
  },
  {
    mistake: 'L11-VOLATILE',
    edits: [
      {
        find: "  void ctx.persist();\n  return { type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV };",
        replace:
          "  ctx.reply({ type: 'promise', n, acceptedN: state.acceptedN, acceptedV: state.acceptedV });\n  void ctx.persist();\n  return undefined;",
      },
    ],
  },
  {
    mistake: 'L11-VOLATILE',
    design: 'whole-numbers',
    second: true,
    edits: [
      { find: '    state.promised = n;\n    void ctx.persist();\n  }', replace: '    state.promised = n;\n  }' },
      { find: 'satisfies PromiseReply);\n', replace: 'satisfies PromiseReply);\n  void ctx.persist();\n' },
    ],
  },
  {
    mistake: 'L11-VOLATILE',
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: '    state.promised = n;\n    void ctx.persist();\n',
        replace: '    void ctx.persist();\n    Object.assign(state, { promised: n });\n',
      },
    ],
  },

  {
    mistake: 'L11-SOME-SAVED',
    design: 'silent-tuples',
    edits: [
      {
        find: '  await ctx.persist();\n  return {',
        replace: '  if (acceptedN !== null) await ctx.persist();\n  return {',
      },
    ],
  },
  {
    mistake: 'L11-SOME-SAVED',
    edits: [
      {
        find: 'state.promised = n; void ctx.persist();',
        replace: 'const isFirst = state.promised === null; state.promised = n; if (isFirst) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L11-SOME-SAVED',
    edits: [
      {
        find: 'state.promised = n; void ctx.persist();',
        replace: 'const isRaised = state.promised !== null;\nstate.promised = n;\nif (isRaised) void ctx.persist();',
      },
    ],
  },
  {
    mistake: 'L11-SOME-SAVED',
    edits: [
      {
        find: 'state.promised = n; void ctx.persist();',
        replace: 'state.promised = n;\nif (state.acceptedN !== null) void ctx.persist();',
      },
    ],
  },

  {
    mistake: 'L11-STALE-REPORT',
    edits: [
      {
        find: 'export function onPrepare(',
        replace:
          "export function onPrepare(state: AcceptorState, message: Prepare, ctx: PaxosContext): Promise<unknown> {\n  const { acceptedN, acceptedV } = state;\n  return ctx.runExclusive(async () => {\n    const reply = handlePrepare(state, message, ctx);\n    if (reply?.type !== 'promise') return reply;\n    await ctx.persist();\n    return { ...reply, acceptedN, acceptedV };\n  });\n}\n\nfunction handlePrepare(",
      },
    ],
  },

  {
    mistake: 'L11-FIXED-WAIT',
    edits: [{ find: 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', replace: '200' }],
  },
  {
    mistake: 'L11-FIXED-WAIT',
    edits: [{ find: 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', replace: '1000' }],
  },
  {
    mistake: 'L11-FIXED-WAIT',
    edits: [
      {
        find: 'state.lastBallot = reply.promised; scheduleRetry(ctx);',
        replace: "state.lastBallot = reply.promised; ctx.setTimer('retry', RETRY_MIN_MS);",
      },
    ],
  },
  {
    mistake: 'L11-FIXED-WAIT',
    design: 'silent-tuples',
    edits: [{ find: 'Math.floor(120 * ctx.random())', replace: '120 * Math.floor(ctx.random())' }],
  },
  {
    mistake: 'L11-FIXED-WAIT',
    edits: [{ find: 'Math.floor(ctx.random() * RETRY_JITTER_MS)', replace: 'ctx.random()' }],
  },

  // Shared mistakes.
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    edits: [
      { find: 'const RETRY_MIN_MS', replace: 'let lastRound = 0;\n\nconst RETRY_MIN_MS' },
      {
        find: '  return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace:
          '  lastRound = Math.max(lastRound, highest === null ? 0 : (highest as RoundBallot).round) + 1;\n  return { round: lastRound, id };',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 3,
    design: 'asked-by-rpc',
    second: true,
    edits: [
      {
        find: 'export function onPrepare',
        replace: 'const promisedByAcceptor = new Map<string, Ballot>();\n\nexport function onPrepare',
      },
      {
        find: '    state.promised = n;\n    void ctx.persist();\n',
        replace: '    promisedByAcceptor.set(ctx.id, n);\n    state.promised = n;\n    void ctx.persist();\n',
      },
      {
        find: '  const order = state.promised === null ? 1 : compareBallots(n, state.promised);\n  if (state.promised',
        replace:
          '  state.promised ??= promisedByAcceptor.get(ctx.id) ?? null;\n  const order = state.promised === null ? 1 : compareBallots(n, state.promised);\n  if (state.promised',
      },
    ],
  },
  {
    mistake: 'G-ALIAS',
    step: 5,
    edits: [
      {
        find: '  return { round: highest === null ? 1 : (highest as RoundBallot).round + 1, id };',
        replace:
          '  if (highest === null) return { round: 1, id };\n  const ballot = highest as { round: number; id: string };\n  ballot.round += 1;\n  ballot.id = id;\n  return ballot;',
      },
      {
        find: '  state.lastBallot = reply.promised;\n',
        replace: '  state.lastBallot = nextBallot(reply.promised, ctx.id);\n',
      },
    ],
  },
  {
    mistake: 'G-NONDET',
    // Step 7 adds this call, but it fails every test of startPrepare.
    step: 2,
    edits: [{ find: 'ctx.random()', replace: 'Math.random()' }],
  },
  {
    mistake: 'G-NONDET',
    step: 2,
    design: 'whole-numbers',
    second: true,
    edits: [{ find: '150 + Math.floor(ctx.random() * 150)', replace: '150 + (Date.now() % 150)' }],
  },

  // Bugs without a named mistake.
  {
    about: 'sets lastBallot only after a write, and so overwrites a nack that arrived meanwhile',
    step: 5,
    edits: [
      {
        find: 'export function startPrepare(state: ProposerState, ctx: PaxosContext): void {',
        replace: 'export async function startPrepare(state: ProposerState, ctx: PaxosContext): Promise<void> {',
      },
      { find: '  state.lastBallot = n;', replace: '  await ctx.persist();\n  state.lastBallot = n;' },
    ],
  },
  {
    about: 'reports an accepted array as an object',
    step: 3,
    edits: [
      {
        find: 'acceptedV: state.acceptedV }',
        replace: 'acceptedV: Array.isArray(state.acceptedV) ? { ...state.acceptedV } : state.acceptedV }',
      },
    ],
  },
  {
    about: 'does not catch the timeout of a prepare',
    design: 'asked-by-rpc',
    edits: [{ find: '.catch(() => undefined)', replace: '' }],
  },
  {
    about: 'returns its promises after a wait, although a new ballot has begun',
    design: 'whole-numbers',
    edits: [
      {
        find: 'return request.n === state.ballot ? Object.values(state.promises) : undefined;',
        replace: 'return Object.values(state.promises);',
      },
    ],
  },
  {
    about: 'gives up after a nack that is more than 100 rounds ahead',
    step: 7,
    edits: [
      {
        find: 'state.lastBallot = reply.promised;',
        replace:
          "if ((reply.promised as RoundBallot).round > (reply.n as RoundBallot).round + 100) return ctx.cancelTimer('retry');\n  state.lastBallot = reply.promised;",
      },
    ],
  },
  {
    about: 'erases its last ballot in one write, and saves the new ballot in the next',
    step: 5,
    edits: [
      {
        find: 'state.lastBallot = n;',
        replace: 'state.lastBallot = null;\n  void ctx.persist();\n  state.lastBallot = n;',
      },
    ],
  },
];
