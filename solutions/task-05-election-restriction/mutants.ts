import type { Mutants } from '#mistake';

const isCurrentTerm = 'message.term === state.currentTerm;';
const canVote = 'state.votedFor === null || state.votedFor === message.candidateId';
const compareLogs = 'isUpToDate(message, logEnd(state, ctx))';
const adopt = 'if (message.term > state.currentTerm) adoptTerm(state, message.term);';
const reply = 'return { term: state.currentTerm, voteGranted };';
const hasChanged = 'state.currentTerm !== before.term || state.votedFor !== before.vote';
const request = 'term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx)';
const hasMajority = 'state.votesGranted.length * 2 > clusterSize';
const isHigherReply = 'reply.term > state.currentTerm';
const adoptReplyTerm = 'adoptTerm(state, reply.term);';
const addVote = 'if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];';
const compareTerms =
  'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;';
const compareLengths = 'candidate.lastLogIndex >= voter.lastLogIndex';
const lastTerm = 'ctx.log.termAt(state, lastLogIndex) ?? 0';
const ownVote = 'state.votesGranted = [ctx.id];';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'L5-LONGER-WINS',
    puzzle: {
      name: 'longer-log',
      wrong: 'A voter treats the longer log as more up to date, even if its last term is lower.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Compare the last terms first, and the lengths only if those terms are equal.',
      level: 2,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
        { do: 'ask', node: 'S1' },
        { do: 'deliver', among: ['S1'] },
      ],
    },
    edits: [
      {
        find: `  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
        replace: `  if (candidate.lastLogIndex !== voter.lastLogIndex) return candidate.lastLogIndex > voter.lastLogIndex;
  return candidate.lastLogTerm >= voter.lastLogTerm;`,
      },
    ],
  },
  {
    mistake: 'L5-LONGER-WINS',
    edits: [
      {
        find: `  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
        replace: '  return candidate.lastLogIndex >= voter.lastLogIndex;',
      },
    ],
  },
  {
    mistake: 'L5-LONGER-WINS',
    edits: [
      {
        find: 'canVote && isUpToDate(message, logEnd(state, ctx));',
        replace: 'canVote && message.lastLogIndex >= logEnd(state, ctx).lastLogIndex;',
      },
    ],
  },
  {
    mistake: 'L5-LONGER-WINS',
    design: 'pre-vote',
    edits: [
      {
        find: `  candidate.lastLogTerm > voter.lastLogTerm ||
  (candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex);`,
        replace: `  candidate.lastLogIndex > voter.lastLogIndex ||
  (candidate.lastLogIndex === voter.lastLogIndex && candidate.lastLogTerm >= voter.lastLogTerm);`,
      },
    ],
  },
  {
    mistake: 'L5-LONGER-WINS',
    design: 'votes-by-term',
    edits: [
      {
        find: '.map(({ lastLogTerm, lastLogIndex }) => [lastLogTerm, lastLogIndex] as const);',
        replace: '.map(({ lastLogTerm, lastLogIndex }) => [lastLogIndex, lastLogTerm] as const);',
      },
    ],
  },

  {
    mistake: 'L5-TERM-ONLY',
    puzzle: {
      name: 'last-term-only',
      wrong: 'A voter compares only the last terms of the two logs, and ignores their lengths.',
      goal: 'Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: "If the last terms are equal, require the candidate's log to be at least as long as the voter's.",
      level: 1,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver' },
        { do: 'ask', node: 'S1' },
        { do: 'deliver' },
      ],
    },
    edits: [
      {
        find: `  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
        replace: '  return candidate.lastLogTerm >= voter.lastLogTerm;',
      },
    ],
  },
  {
    mistake: 'L5-TERM-ONLY',
    edits: [
      {
        find: 'canVote && isUpToDate(message, logEnd(state, ctx));',
        replace: 'canVote && message.lastLogTerm >= logEnd(state, ctx).lastLogTerm;',
      },
    ],
  },
  {
    mistake: 'L5-TERM-ONLY',
    design: 'sticky',
    edits: [{ find: '  return candidate.lastLogIndex >= voter.lastLogIndex;', replace: '  return true;' }],
  },
  {
    mistake: 'L5-TERM-ONLY',
    edits: [{ find: compareTerms, replace: 'if (candidate.lastLogTerm >= voter.lastLogTerm) return true;' }],
  },

  {
    mistake: 'L5-STRICT',
    edits: [
      {
        find: 'return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace: 'return candidate.lastLogIndex > voter.lastLogIndex;',
      },
    ],
  },
  {
    mistake: 'L5-STRICT',
    edits: [
      {
        find: 'canVote && isUpToDate(message, logEnd(state, ctx));',
        replace: 'canVote && !isUpToDate(logEnd(state, ctx), message);',
      },
    ],
  },
  {
    mistake: 'L5-STRICT',
    design: 'votes-by-term',
    edits: [
      {
        find: 'return a[0] === b[0] ? a[1] < b[1] : a[0] < b[0];',
        replace: 'return a[0] === b[0] ? a[1] <= b[1] : a[0] < b[0];',
      },
    ],
  },
  {
    mistake: 'L5-STRICT',
    design: 'async-persist',
    edits: [{ find: 'indexDifference >= 0', replace: 'indexDifference > 0' }],
  },

  {
    mistake: 'L5-VOTE-VOLATILE',
    edits: [
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '  if (state.currentTerm !== before.term) void ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    edits: [
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '',
      },
      { find: 'const before = { term: state.currentTerm, vote: state.votedFor };\n', replace: '' },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    edits: [
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: `  ctx.reply({ term: state.currentTerm, voteGranted });
  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();
`,
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    edits: [
      {
        find: '    state.votedFor = message.candidateId;\n',
        replace: '    void ctx.persist();\n    state.votedFor = message.candidateId;\n',
      },
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '  else if (state.currentTerm !== before.term) void ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    step: 3,
    edits: [
      { find: '  void ctx.persist();\n  for (const peer', replace: '  for (const peer' },
      {
        find: '  }\n  winIfMajority(state, ctx);\n}\n\nexport function onVoteReply(',
        replace: '  }\n  void ctx.persist();\n  winIfMajority(state, ctx);\n}\n\nexport function onVoteReply(',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    step: 3,
    edits: [{ find: '  void ctx.persist();\n  for (const peer', replace: '  for (const peer' }],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    design: 'sticky',
    edits: [
      {
        find: `    state.votedFor = candidateId;
    void ctx.persist();
`,
        replace: '    state.votedFor = candidateId;\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    design: 'votes-by-term',
    edits: [
      {
        find: `  void ctx.persist();
  ctx.reply({ term: state.currentTerm, voteGranted });`,
        replace: `  ctx.reply({ term: state.currentTerm, voteGranted });
  void ctx.persist();`,
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '    state.votedFor = message.candidateId;\n    mustPersist = true;\n',
        replace: '    state.votedFor = message.candidateId;\n',
      },
    ],
  },

  {
    mistake: 'L5-NO-ADOPT',
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n',
        replace:
          '  const isLogUpToDate = isUpToDate(message, logEnd(state, ctx));\n  if (message.term > state.currentTerm && isLogUpToDate) adoptTerm(state, message.term);\n',
      },
    ],
  },
  {
    mistake: 'L5-NO-ADOPT',
    edits: [
      {
        find: '  if (message.term > state.currentTerm)',
        replace:
          '  if (!isUpToDate(message, logEnd(state, ctx))) return { term: state.currentTerm, voteGranted: false };\n  if (message.term > state.currentTerm)',
      },
    ],
  },
  {
    mistake: 'L5-NO-ADOPT',
    design: 'sticky',
    edits: [
      { find: '  if (!isUpToDate(message, logEnd(state, ctx))) return { term, voteGranted: false };\n', replace: '' },
      {
        find: 'if (term < state.currentTerm || hasLiveLeader(state, ctx)) return rejection;',
        replace:
          'if (term < state.currentTerm || hasLiveLeader(state, ctx) || !isUpToDate(message, logEnd(state, ctx))) return rejection;',
      },
    ],
  },
  {
    mistake: 'L5-NO-ADOPT',
    design: 'async-persist',
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n  if ((state',
        replace: '  if ((state',
      },
      {
        find: '  state.votedFor = message.candidateId;\n  resetElectionTimer(ctx);',
        replace:
          '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n  state.votedFor = message.candidateId;\n  resetElectionTimer(ctx);',
      },
      {
        find: 'if ((state.votedFor ?? message.candidateId) !== message.candidateId) return false;',
        replace:
          'if (message.term === state.currentTerm && (state.votedFor ?? message.candidateId) !== message.candidateId) return false;',
      },
    ],
  },
  {
    mistake: 'L5-COUNT-REPLIES',
    puzzle: {
      name: 'old-votes',
      wrong: 'A candidate also counts votes from its earlier elections.',
      goal: 'Elect two leaders in the same term.',
      breaks: 'ES',
      fix: 'Count a vote only if it answers a request of the current term.',
      level: 1,
    },
    edits: [
      {
        find: ' || request.term !== state.currentTerm',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L5-COUNT-REPLIES',
    design: 'sticky',
    edits: [
      {
        find: "state.role === 'candidate' && reply.voteGranted && request.term === state.currentTerm",
        replace: "state.role === 'candidate' && reply.voteGranted && request.term <= state.currentTerm",
      },
    ],
  },

  {
    mistake: 'L5-VOTE-FORGOTTEN',
    puzzle: {
      name: 'second-vote',
      wrong: 'A server clears votedFor when it receives RequestVote for its current term.',
      goal: 'Elect two leaders in the same term.',
      breaks: 'ES',
      fix: 'Clear votedFor only when the term increases.',
      level: 1,
    },
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n',
        replace: '  if (message.term >= state.currentTerm) adoptTerm(state, message.term);\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    step: 4,
    edits: [
      {
        find: '  if (reply.term > state.currentTerm) {',
        replace: '  if (reply.term > state.currentTerm || !reply.voteGranted) {',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    edits: [
      {
        find: 'const canVote = state.votedFor === null || state.votedFor === message.candidateId;',
        replace:
          "const canVote = state.votedFor === null || state.votedFor === message.candidateId || (state.role === 'follower' && state.votedFor === ctx.id);",
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    step: 3,
    edits: [
      {
        find: "clusterSize) state.role = 'leader';",
        replace: "clusterSize) Object.assign(state, { role: 'leader', votedFor: null });",
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    step: 4,
    edits: [
      {
        find: "  if (state.role !== 'candidate' || request.term",
        replace:
          "  if (state.role === 'follower') state.votedFor = null;\n  if (state.role !== 'candidate' || request.term",
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    design: 'votes-by-term',
    edits: [
      {
        find: '  if (term <= state.currentTerm) return false;',
        replace: '  if (term < state.currentTerm) return false;',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    design: 'sticky',
    edits: [
      {
        find: '  if (term > state.currentTerm) {\n    stepDown(state, term);',
        replace: "  if (term > state.currentTerm || state.role === 'candidate') {\n    stepDown(state, term);",
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    step: 4,
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  if (!wasGranted) return;',
        replace:
          "  if (!wasGranted) {\n    if (state.role !== 'leader') adoptTerm(state, state.currentTerm);\n    return;\n  }",
      },
    ],
  },
  {
    mistake: 'L5-VOTE-FORGOTTEN',
    step: 4,
    edits: [{ find: isHigherReply, replace: 'reply.term >= state.currentTerm' }],
  },

  {
    mistake: 'L5-TIMER',
    edits: [
      {
        find: '    resetElectionTimer(ctx);\n  }\n',
        replace: '  }\n  resetElectionTimer(ctx);\n',
      },
    ],
  },
  {
    mistake: 'L5-TIMER',
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n',
        replace:
          '  if (message.term > state.currentTerm) {\n    adoptTerm(state, message.term);\n    resetElectionTimer(ctx);\n  }\n',
      },
    ],
  },
  {
    mistake: 'L5-TIMER',
    edits: [
      {
        find: '    resetElectionTimer(ctx);\n  }\n  if (state.currentTerm',
        replace:
          "  }\n  if (state.role !== 'leader') ctx.setTimer('election', 200 + Math.floor(100 * ctx.random()));\n  if (state.currentTerm",
      },
    ],
  },
  {
    mistake: 'L5-TIMER',
    design: 'sticky',
    edits: [
      {
        find: '    stepDown(state, term);\n    void ctx.persist();\n  }\n  if (state.votedFor',
        replace:
          '    stepDown(state, term);\n    resetElectionTimer(ctx);\n    void ctx.persist();\n  }\n  if (state.votedFor',
      },
    ],
  },
  {
    mistake: 'L5-TIMER',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  if (voteGranted) resetElectionTimer(ctx);',
        replace: "  if (voteGranted || state.role === 'follower') resetElectionTimer(ctx);",
      },
    ],
  },
  {
    mistake: 'L5-TIMER',
    edits: [
      {
        find: '  if (voteGranted) {',
        replace: '  if (message.term < state.currentTerm) resetElectionTimer(ctx);\n  if (voteGranted) {',
      },
    ],
  },

  {
    mistake: 'L5-VOTE-VOLATILE',
    puzzle: {
      name: 'two-leaders',
      wrong: 'A voter persists the new term, but not its vote.',
      goal: 'Elect two leaders in the same term.',
      breaks: 'ES',
      fix: 'Persist the vote as well as the term before replying.',
      level: 1,
    },
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n',
        replace:
          '  if (message.term > state.currentTerm) {\n    adoptTerm(state, message.term);\n    void ctx.persist();\n  }\n',
      },
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '',
      },
      { find: '  const before = { term: state.currentTerm, vote: state.votedFor };\n', replace: '' },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    step: 3,
    edits: [
      {
        find: 'state.votedFor = ctx.id;',
        replace: `void ctx.persist();
  state.votedFor = ctx.id;`,
      },
      {
        find: `void ctx.persist();
  for (const peer`,
        replace: 'for (const peer',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-VOLATILE',
    step: 3,
    edits: [{ find: '[ctx.id];\n  void', replace: '[ctx.id];\n  if (ctx.peers.length > 0) void' }],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 4,
    edits: [
      {
        find: 'function winIfMajority(',
        replace: 'const voters = new Set<string>();\n\nfunction winIfMajority(',
      },
      {
        find: '  state.votesGranted = [ctx.id];\n',
        replace: '  state.votesGranted = [ctx.id];\n  voters.clear();\n  voters.add(ctx.id);\n',
      },
      {
        find: '  if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];\n',
        replace: '  voters.add(from);\n  state.votesGranted = [...voters];\n',
      },
    ],
  },
  {
    mistake: 'G-HIDDEN-STATE',
    step: 1,
    design: 'sticky',
    second: true,
    edits: [
      {
        find: 'export function startElection',
        replace: 'const lastVotes: Record<string, string> = {};\n\nexport function startElection',
      },
      {
        find: '  if (!isUpToDate(message, logEnd(state, ctx))) return { term, voteGranted: false };\n',
        replace: `  if (!isUpToDate(message, logEnd(state, ctx))) return { term, voteGranted: false };
  lastVotes[\`\${ctx.id} \${term}\`] ??= candidateId;
  if (lastVotes[\`\${ctx.id} \${term}\`] !== candidateId) return { term, voteGranted: false };
`,
      },
    ],
  },
  {
    mistake: 'L5-HALF',
    edits: [
      { find: 'state.votesGranted.length * 2 > clusterSize', replace: 'state.votesGranted.length * 2 >= clusterSize' },
    ],
  },
  {
    mistake: 'L5-HALF',
    edits: [
      {
        find: '  const clusterSize = ctx.peers.length + 1;\n  if (state.votesGranted.length * 2 > clusterSize)',
        replace: '  if (state.votesGranted.length > ctx.peers.length / 2)',
      },
    ],
  },
  {
    mistake: 'L5-HALF',
    step: 4,
    design: 'sticky',
    edits: [{ find: 'Math.floor((ctx.peers.length + 1) / 2) + 1', replace: 'Math.ceil((ctx.peers.length + 1) / 2)' }],
  },
  {
    mistake: 'L5-NEW-TERM-ONLY',
    edits: [
      {
        find: '  if (message.term > state.currentTerm) adoptTerm(state, message.term);\n',
        replace:
          '  if (message.term <= state.currentTerm) return { term: state.currentTerm, voteGranted: false };\n  adoptTerm(state, message.term);\n',
      },
    ],
  },
  {
    mistake: 'L5-NEW-TERM-ONLY',
    design: 'async-persist',
    edits: [
      {
        find: '  if (message.term < state.currentTerm) return false;',
        replace: '  if (message.term <= state.currentTerm) return false;',
      },
    ],
  },

  {
    mistake: 'L5-APART',
    edits: [
      {
        find: `  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
        replace: '  return candidate.lastLogTerm >= voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex;',
      },
    ],
  },
  {
    mistake: 'L5-APART',
    design: 'async-persist',
    edits: [
      {
        find: 'return termDifference > 0 || (termDifference === 0 && indexDifference >= 0);',
        replace: 'return termDifference >= 0 && indexDifference >= 0;',
      },
    ],
  },

  {
    mistake: 'L5-LONE',
    edits: [
      {
        find: '  }\n  winIfMajority(state, ctx);\n}\n\nexport function onVoteReply(',
        replace: '  }\n}\n\nexport function onVoteReply(',
      },
    ],
  },
  {
    mistake: 'L5-LONE',
    design: 'asked-by-rpc',
    edits: [{ find: "  if (ctx.peers.length === 0) state.role = 'leader';\n", replace: '' }],
  },
  {
    mistake: 'L5-LONE',
    design: 'sticky',
    edits: [
      {
        find: "  const isAlone = ctx.peers.length === 0;\n  state.role = isAlone ? 'leader' : 'candidate';",
        replace: "  state.role = 'candidate';",
      },
    ],
  },
  {
    mistake: 'L5-LONE',
    edits: [{ find: hasMajority, replace: 'state.votesGranted.length > Math.floor(clusterSize / 2) + 1' }],
  },
  {
    mistake: 'L5-LONE',
    edits: [{ find: hasMajority, replace: 'state.votesGranted.length >= clusterSize / 2 + 1' }],
  },

  {
    mistake: 'L5-REFUSED',
    edits: [
      {
        find: '  if (!reply.voteGranted) return;',
        replace: `  if (!reply.voteGranted) {
    state.role = 'follower';
    return;
  }`,
      },
    ],
  },
  {
    mistake: 'L5-REFUSED',
    design: 'asked-by-rpc',
    edits: [
      {
        find: '  if (!wasGranted) return;',
        replace:
          "  if (!reply.voteGranted && state.role === 'candidate') state.role = 'follower';\n  if (!wasGranted) return;",
      },
    ],
  },

  {
    mistake: 'L5-LEADER-KEPT',
    edits: [
      { find: "  state.role = 'follower';\n  state.leaderId = null;\n", replace: "  state.role = 'follower';\n" },
    ],
  },
  {
    mistake: 'L5-LEADER-KEPT',
    step: 3,
    edits: [
      { find: "  state.role = 'candidate';\n  state.leaderId = null;\n", replace: "  state.role = 'candidate';\n" },
    ],
  },
  {
    mistake: 'L5-LEADER-KEPT',
    design: 'votes-by-term',
    edits: [{ find: "role: 'follower', leaderId: null }", replace: "role: 'follower' }" }],
  },
  {
    mistake: 'L5-LEADER-KEPT',
    step: 4,
    edits: [
      {
        find: adoptReplyTerm,
        replace: "Object.assign(state, { currentTerm: reply.term, votedFor: null, role: 'follower' });",
      },
    ],
  },

  {
    mistake: 'L5-NO-WAIT',
    edits: [
      { find: '  resetElectionTimer,\n', replace: '' },
      {
        find: '    resetElectionTimer(ctx);\n',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L5-NO-WAIT',
    design: 'async-persist',
    edits: [
      {
        find: '  state.votedFor = message.candidateId;\n  resetElectionTimer(ctx);',
        replace: '  state.votedFor = message.candidateId;',
      },
    ],
  },

  // Leaders that ignore higher terms.
  {
    mistake: 'L5-NO-ADOPT',
    step: 2,
    edits: [
      {
        find: '  if (message.term > state.currentTerm)',
        replace:
          "  if (state.role === 'leader') return { term: state.currentTerm, voteGranted: false };\n  if (message.term > state.currentTerm)",
      },
    ],
  },

  {
    mistake: 'L5-TERM-AFTER-WAIT',
    puzzle: {
      name: 'late-question',
      wrong:
        'A candidate waits for its disk write before it sends RequestVote. It then uses currentTerm, which may have changed.',
      goal: 'Make a server vote for two candidates in the same term.',
      breaks: 'ONE-VOTE',
      fix: 'Build the requests before waiting, so that they carry the term in which the candidate voted for itself.',
      level: 2,
    },
    edits: [
      {
        find: 'export function startElection(state: RaftState, ctx: RaftContext): void {',
        replace: 'export async function startElection(state: RaftState, ctx: RaftContext): Promise<void> {',
      },
      { find: '  void ctx.persist();\n  for (const peer', replace: '  await ctx.persist();\n  for (const peer' },
    ],
  },
  {
    mistake: 'L5-TERM-AFTER-WAIT',
    design: 'async-persist',
    edits: [
      { find: "  if (state.currentTerm !== term || state.role !== 'candidate') return;\n", replace: '' },
      {
        find: "type: 'RequestVote', term, candidateId",
        replace: "type: 'RequestVote', term: state.currentTerm, candidateId",
      },
    ],
  },
  {
    mistake: 'L5-UNRECORDED',
    edits: [{ find: '    state.votedFor = message.candidateId;\n', replace: '' }],
  },
  {
    mistake: 'L5-UNRECORDED',
    design: 'async-persist',
    edits: [{ find: '  state.votedFor = message.candidateId;\n', replace: '' }],
  },
  ...[
    { about: 'counts a vote from an earlier term', find: ' && request.term === state.currentTerm', replace: '' },
    {
      about: 'ignores a higher term in a rejection',
      find: 'reply.term > state.currentTerm',
      replace: 'reply.voteGranted && reply.term > state.currentTerm',
    },
  ].map(({ about, ...edit }) => ({
    about: `handles only RPC replies, and ${about}`,
    step: 4,
    design: 'asked-by-rpc',
    edits: [
      { find: '(reply) => onVoteReply(', replace: '(reply) => handleReply(' },
      {
        find: 'export function onVoteReply(',
        replace: 'export function onVoteReply(): void {}\n\nfunction handleReply(',
      },
      edit,
    ],
  })),
  {
    about: 'compares the logs before a write, and adopts the term afterwards',
    step: 4,
    design: 'awaited-polls',
    edits: [
      { find: 'export function onRequestVote(', replace: 'export async function onRequestVote(' },
      {
        find: 'adoptTermIfHigher(state, message.term, ctx);',
        replace: 'await ctx.persist(); adoptTermIfHigher(state, message.term, ctx);',
      },
    ],
  },
  {
    about: 'becomes a candidate before a write, and raises its term afterwards',
    step: 3,
    design: 'sticky',
    edits: [
      { find: 'export function startElection(', replace: 'export async function startElection(' },
      { find: 'state.currentTerm++;', replace: 'await ctx.persist(); state.currentTerm++;' },
    ],
  },
  {
    about: 'starts an election in the term of its pre-votes, although it has since voted in that term',
    step: 4,
    design: 'pre-vote',
    edits: [{ find: 'term !== state.currentTerm + 1', replace: 'term < state.currentTerm' }],
  },
  {
    about: 'starts an election in the term of its pre-votes, although it has since adopted a higher term',
    step: 4,
    design: 'pre-vote',
    edits: [{ find: 'term !== state.currentTerm + 1', replace: 'term === state.currentTerm' }],
  },
  {
    about: 'counts a pre-vote as a vote once the election has started',
    step: 4,
    design: 'pre-vote',
    edits: [
      {
        find: 'if (request.preVote === true) countPreVote(',
        replace: 'if (request.preVote === true && request.term > state.currentTerm) countPreVote(',
      },
    ],
  },
  {
    about: 'gives up after three rejections, even if they are duplicates',
    step: 4,
    edits: [
      {
        find: "  if (state.role !== 'candidate'",
        replace:
          "  if (!reply.voteGranted && request.term === state.currentTerm && state.role === 'candidate') {\n    const key = `refusals ${request.term}`;\n    state.own[key] = Number(state.own[key] ?? 0) + 1;\n    if (Number(state.own[key]) * 2 > ctx.peers.length + 1) state.role = 'follower';\n  }\n  if (state.role !== 'candidate'",
      },
    ],
  },
  {
    about: 'packs term and index into one number',
    step: 5,
    edits: [
      {
        find: '  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;\n  return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace:
          '  return candidate.lastLogTerm * 1000 + candidate.lastLogIndex >= voter.lastLogTerm * 1000 + voter.lastLogIndex;',
      },
    ],
  },
  {
    about: 'stays sticky for the longest election timeout',
    step: 2,
    design: 'sticky',
    edits: [{ find: 'heardAtMs < ELECTION_TIMEOUT_MS_MIN', replace: 'heardAtMs < 2 * ELECTION_TIMEOUT_MS_MIN' }],
  },
  {
    about: 'asks at most four peers for their votes',
    edits: [{ find: 'of ctx.peers', replace: 'of ctx.peers.slice(0, 4)' }],
  },
  {
    about: 'resets its election timer for a pre-vote',
    design: 'pre-vote',
    edits: [
      { find: 'if (message.preVote === true) {', replace: 'if (message.preVote === true) { resetElectionTimer(ctx);' },
    ],
  },
  {
    about: 'records a pre-vote in votedFor',
    design: 'pre-vote',
    edits: [
      {
        find: '!hasLeader(state, ctx) && isUpToDate(message, logEnd(state, ctx));',
        replace:
          '!hasLeader(state, ctx) && isUpToDate(message, logEnd(state, ctx)); if (voteGranted) state.votedFor = message.candidateId;',
      },
    ],
  },
  {
    about: 'ignores a higher term in the reply to a pre-vote',
    design: 'pre-vote',
    edits: [{ find: 'reply.term > state.currentTerm', replace: 'reply.term > state.currentTerm && !request.preVote' }],
  },
  {
    about: 'adopts the term of a pre-vote request',
    design: 'pre-vote',
    edits: [
      {
        find: 'return { term: state.currentTerm, voteGranted }; } if',
        replace:
          'if (voteGranted) { adoptTerm(state, message.term); void ctx.persist(); } return { term: state.currentTerm, voteGranted }; } if',
      },
    ],
  },
  {
    about: 'stays sticky for as long as it knows a leader',
    design: 'sticky',
    edits: [{ find: 'return ctx.now() - state.heardAtMs < ELECTION_TIMEOUT_MS_MIN;', replace: 'return true;' }],
  },
  {
    about: 'restarts its election timer when it grants a pre-vote',
    design: 'pre-vote',
    edits: [
      {
        find: 'return { term: state.currentTerm, voteGranted }; } if',
        replace: 'if (voteGranted) resetElectionTimer(ctx); return { term: state.currentTerm, voteGranted }; } if',
      },
    ],
  },
  {
    about: 'uses pre-votes, and restarts its election timer when it rejects a real request',
    design: 'pre-vote',
    edits: [{ find: 'const isHigherTerm =', replace: 'resetElectionTimer(ctx); const isHigherTerm =' }],
  },
  {
    mistake: 'L5-NO-RETRY',
    edits: [
      {
        find: 'state.currentTerm += 1;',
        replace: "if (state.role === 'candidate') return;\n  state.currentTerm += 1;",
      },
    ],
  },
  {
    mistake: 'L5-NO-RETRY',
    edits: [{ find: 'state.currentTerm += 1;', replace: "if (state.role !== 'candidate') state.currentTerm += 1;" }],
  },
  {
    about: 'votes for a log that is over 1,024 entries longer, whatever its last term',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'return candidate.lastLogTerm > voter.lastLogTerm;',
        replace:
          'return candidate.lastLogTerm > voter.lastLogTerm || candidate.lastLogIndex > voter.lastLogIndex + 1024;',
      },
    ],
  },
  {
    about: 'keeps its own tally of votes when a heartbeat ends its candidacy',
    step: 6,
    firstSuite: 'cluster',
    edits: [
      {
        find: 'state.currentTerm += 1;',
        replace: "if (state.role === 'candidate') state.own['tally'] = [];\nstate.currentTerm += 1;",
      },
      {
        find: 'state.votesGranted = [ctx.id];',
        replace: "state.votesGranted = [...new Set([ctx.id, ...((state.own['tally'] ?? []) as string[])])];",
      },
      {
        find: "if (state.votesGranted.length * 2 > clusterSize) state.role = 'leader';",
        replace:
          "if (state.votesGranted.length * 2 > clusterSize) state.role = 'leader';\nstate.own['tally'] = state.role === 'leader' ? [] : [...state.votesGranted];",
      },
      { find: "state.role = 'follower';", replace: "state.role = 'follower';\nstate.own['tally'] = [];" },
    ],
  },
  {
    about: 'ignores a server that has refused it a pre-vote, until the term changes',
    step: 6,
    design: 'pre-vote',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (!reply.voteGranted) return;',
        replace: `const refusers = (state.own['refusers'] ?? []) as NodeId[];
  if (refusers.includes(from)) return;
  if (request.preVote === true && !reply.voteGranted) state.own['refusers'] = [...refusers, from];
  if (!reply.voteGranted) return;`,
      },
      { find: 'state.currentTerm = term;', replace: "state.currentTerm = term;\n  delete state.own['refusers'];" },
    ],
  },
  {
    mistake: 'L5-STALE-REQUEST',
    edits: [{ find: isCurrentTerm, replace: 'true;' }],
  },
  {
    mistake: 'L5-STALE-REQUEST',
    edits: [
      {
        find: 'message.term === state.currentTerm;',
        replace: 'message.term === state.currentTerm || state.votedFor === message.candidateId;',
      },
    ],
  },
  {
    mistake: 'L5-LOWER-ADOPTED',
    edits: [{ find: adopt, replace: 'if (message.term !== state.currentTerm) adoptTerm(state, message.term);' }],
  },
  {
    mistake: 'L5-OLD-VOTE',
    edits: [{ find: 'state.votedFor = null;', replace: '' }],
  },
  {
    mistake: 'L5-OLD-VOTE',
    edits: [
      { find: 'const canVote = state.votedFor === null || state.votedFor === message.candidateId;', replace: '' },
      {
        find: adopt,
        replace: `const canVote = state.votedFor === null || state.votedFor === message.candidateId;
  if (message.term > state.currentTerm) adoptTerm(state, message.term);`,
      },
    ],
  },
  {
    mistake: 'L5-REPEAT',
    edits: [{ find: ' || state.votedFor === message.candidateId', replace: '' }],
  },
  {
    mistake: 'L5-SECOND-VOTE',
    edits: [{ find: canVote, replace: 'true' }],
  },
  {
    mistake: 'L5-SWAPPED',
    edits: [{ find: compareLogs, replace: 'isUpToDate(logEnd(state, ctx), message)' }],
  },
  {
    mistake: 'L5-SWAPPED',
    edits: [{ find: compareLengths, replace: 'candidate.lastLogIndex <= voter.lastLogIndex' }],
  },
  {
    mistake: 'L5-NO-LOG-CHECK',
    edits: [{ find: ' && isUpToDate(message, logEnd(state, ctx))', replace: '' }],
  },
  {
    mistake: 'L5-NO-LOG-CHECK',
    // Checkpoint 1 has no `before`.
    checkpointEdits: [],
    edits: [
      {
        find: 'const voteGranted = isCurrentTerm && canVote && isUpToDate(message, logEnd(state, ctx));',
        replace:
          'const voteGranted = isCurrentTerm && canVote && (before.vote === message.candidateId || isUpToDate(message, logEnd(state, ctx)));',
      },
    ],
  },
  {
    mistake: 'L5-NO-LOG-CHECK',
    edits: [
      {
        find: 'canVote && isUpToDate(message, logEnd(state, ctx))',
        replace: 'canVote && (state.votedFor === null || isUpToDate(message, logEnd(state, ctx)))',
      },
    ],
  },
  {
    mistake: 'L5-REPLY-TERM',
    edits: [
      {
        find: adopt,
        replace: `const term = state.currentTerm;
  if (message.term > state.currentTerm) adoptTerm(state, message.term);`,
      },
      { find: reply, replace: 'return { term, voteGranted };' },
    ],
  },
  {
    mistake: 'L5-REPLY-TERM',
    edits: [{ find: reply, replace: 'return { term: message.term, voteGranted };' }],
  },
  {
    mistake: 'L5-VOTE-ON-REJECT',
    edits: [
      {
        find: 'if (voteGranted) {',
        replace: `if (isCurrentTerm && canVote) state.votedFor = message.candidateId;
  if (voteGranted) {`,
      },
    ],
  },
  {
    mistake: 'L5-VOTE-ON-REJECT',
    edits: [
      {
        find: 'if (voteGranted) {',
        replace: `if (isCurrentTerm) state.votedFor = message.candidateId;
  if (voteGranted) {`,
      },
    ],
  },
  {
    mistake: 'L5-VOTE-ON-REJECT',
    edits: [
      {
        find: 'if (voteGranted) {',
        replace: `state.votedFor = message.candidateId;
  if (voteGranted) {`,
      },
    ],
  },
  {
    mistake: 'L5-REJECT-CLEARS',
    edits: [
      {
        find: 'if (voteGranted) {',
        replace: `if (!voteGranted) state.votedFor = null;
  if (voteGranted) {`,
      },
    ],
  },
  {
    mistake: 'L5-OWN-INDEX',
    edits: [
      { find: 'const lastLogIndex = ctx.log.lastIndex(state);', replace: 'const lastLogIndex = state.log.length - 1;' },
    ],
  },
  {
    mistake: 'L5-OWN-INDEX',
    edits: [
      { find: 'const lastLogIndex = ctx.log.lastIndex(state);', replace: 'const lastLogIndex = state.log.length + 1;' },
    ],
  },
  {
    mistake: 'L5-EMPTY-LOG',
    edits: [{ find: lastTerm, replace: 'state.log.at(-1)!.term' }],
  },
  {
    mistake: 'L5-KEEPS-TERM',
    edits: [
      { find: 'state.currentTerm = term;', replace: '' },
      { find: isCurrentTerm, replace: 'message.term >= state.currentTerm;' },
    ],
  },
  ...[
    '',
    "if (state.role === 'leader') state.role = 'follower';",
    "if (state.role === 'candidate') state.role = 'follower';",
  ].map((replace) => ({
    mistake: 'L5-KEEPS-ROLE',
    edits: [{ find: "state.role = 'follower';", replace }],
  })),
  {
    mistake: 'L5-KEEPS-ROLE',
    edits: [
      { find: "state.role = 'follower';", replace: '' },
      {
        find: 'state.votedFor = message.candidateId;',
        replace: `state.votedFor = message.candidateId;
    state.role = 'follower';`,
      },
    ],
  },
  {
    mistake: 'L5-TERM-UNSAVED',
    edits: [
      {
        find: 'state.currentTerm !== before.term || state.votedFor !== before.vote',
        replace: 'state.votedFor !== before.vote',
      },
    ],
  },
  {
    mistake: 'L5-TERM-UNSAVED',
    edits: [{ find: hasChanged, replace: 'voteGranted' }],
  },
  {
    mistake: 'L5-HALF-SAVED',
    edits: [
      {
        find: 'if (message.term > state.currentTerm) adoptTerm(state, message.term);',
        replace:
          'if (message.term > state.currentTerm) { if (state.votedFor !== null) { state.votedFor = null;\nvoid ctx.persist(); } adoptTerm(state, message.term); }',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-AFTER-WAIT',
    design: 'async-persist',
    edits: [
      { find: '  if (message.term < state.currentTerm) return false;\n', replace: '' },
      {
        find: '  const voteGranted = tryGrantVote(state, message, ctx);',
        replace: `  if (message.term < state.currentTerm) return { term: state.currentTerm, voteGranted: false };
  if (message.term > state.currentTerm) {
    adoptTerm(state, message.term);
    await ctx.persist();
  }
  const voteGranted = tryGrantVote(state, message, ctx);`,
      },
    ],
  },
  {
    mistake: 'L5-VOTE-AFTER-WAIT',
    edits: [
      {
        find: 'export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {',
        replace:
          'export async function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): Promise<RequestVoteReply> {',
      },
      { find: '  if (voteGranted) {\n', replace: '  if (voteGranted) {\n    await ctx.persist();\n' },
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) await ctx.persist();\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTE-AFTER-WAIT',
    design: 'async-persist',
    edits: [
      {
        find: `  const voteGranted = tryGrantVote(state, message, ctx);
  const { currentTerm } = state;
`,
        replace: `  const voteGranted = tryGrantVote(state, message, ctx);
  const { currentTerm } = state;
  if (voteGranted) {
    await ctx.persist();
    state.votedFor = message.candidateId;
  }
`,
      },
      {
        find: '  state.votedFor = message.candidateId;\n  resetElectionTimer(ctx);',
        replace: '  resetElectionTimer(ctx);',
      },
    ],
  },
  {
    mistake: 'L5-VOTES-KEPT',
    edits: [{ find: ownVote, replace: 'state.votesGranted = [...state.votesGranted, ctx.id];' }],
  },
  {
    mistake: 'L5-VOTES-KEPT',
    step: 4,
    edits: [
      {
        find: '  state.votesGranted = [ctx.id];\n',
        replace: '  state.votesGranted = [...new Set([...state.votesGranted, ctx.id])];\n',
      },
    ],
  },
  {
    mistake: 'L5-VOTES-KEPT',
    step: 4,
    design: 'async-persist',
    edits: [
      {
        find: 'votesGranted: [ctx.id] });',
        replace: 'votesGranted: [...new Set([...state.votesGranted, ctx.id])] });',
      },
      // This await is harmless, so the diagnosis must not blame it.
      {
        find: '  const voteGranted = tryGrantVote(',
        replace:
          '  if (message.term > state.currentTerm) {\n    adoptTerm(state, message.term);\n    await ctx.persist();\n  }\n  const voteGranted = tryGrantVote(',
      },
    ],
  },
  {
    mistake: 'L5-OWN-UNCOUNTED',
    edits: [{ find: ownVote, replace: 'state.votesGranted = [];' }],
  },
  {
    mistake: 'L5-OWN-UNRECORDED',
    edits: [{ find: 'state.votedFor = ctx.id;', replace: '' }],
  },
  {
    mistake: 'L5-OWN-UNRECORDED',
    edits: [{ find: 'state.votedFor = ctx.id;', replace: 'state.votedFor = null;' }],
  },
  {
    mistake: 'L5-OWN-UNRECORDED',
    edits: [
      {
        find: 'state.votedFor = ctx.id;',
        replace: 'if (ctx.peers.length > 0) state.votedFor = ctx.id;',
      },
    ],
  },
  {
    mistake: 'L5-NO-NEW-TERM',
    edits: [{ find: 'state.currentTerm += 1;', replace: '' }],
  },
  {
    mistake: 'L5-NOT-CANDIDATE',
    edits: [{ find: "state.role = 'candidate';", replace: '' }],
  },
  ...[
    'term: state.currentTerm - 1, candidateId: ctx.id, ...logEnd(state, ctx)',
    'term: state.currentTerm + 1, candidateId: ctx.id, ...logEnd(state, ctx)',
    'term: state.currentTerm, candidateId: peer, ...logEnd(state, ctx)',
    'term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx), lastLogTerm: state.currentTerm',
    'term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx), lastLogTerm: state.currentTerm - 1',
    'term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx), lastLogIndex: state.commitIndex',
    'term: state.currentTerm, candidateId: ctx.id, ...logEnd(state, ctx), lastLogIndex: state.log.length - 1',
  ].map((replace) => ({
    mistake: 'L5-REQUEST-FIELD',
    edits: [{ find: request, replace }],
  })),
  {
    mistake: 'L5-SKIPS-PEER',
    edits: [
      { find: 'state.currentTerm += 1;', replace: 'const oldLeader = state.leaderId;\n  state.currentTerm += 1;' },
      {
        find: 'for (const peer of ctx.peers) {',
        replace: 'for (const peer of ctx.peers) {\n    if (peer === oldLeader) continue;',
      },
    ],
  },
  {
    mistake: 'L5-SKIPS-PEER',
    edits: [{ find: 'of ctx.peers', replace: 'of ctx.peers.slice(1)' }],
  },
  {
    mistake: 'L5-TOO-MANY',
    step: 4,
    edits: [{ find: hasMajority, replace: 'state.votesGranted.length === clusterSize' }],
  },
  {
    mistake: 'L5-TOO-MANY',
    step: 4,
    edits: [
      {
        find: hasMajority,
        replace: 'state.votesGranted.length >= Math.min(clusterSize, Math.ceil(clusterSize / 2) + 1)',
      },
    ],
  },
  ...[
    'state.votesGranted.length >= ctx.peers.length / 2',
    'state.votesGranted.length >= Math.floor(clusterSize / 2)',
    '(state.votesGranted.length + 1) * 2 > clusterSize',
  ].map((replace) => ({
    mistake: 'L5-TOO-FEW',
    edits: [{ find: hasMajority, replace }],
  })),
  {
    mistake: 'L5-OLD-FIRST',
    edits: [{ find: isHigherReply, replace: 'request.term === state.currentTerm && reply.term > state.currentTerm' }],
  },
  {
    mistake: 'L5-ROLE-FIRST',
    edits: [
      { find: 'reply.term > state.currentTerm', replace: "reply.term > state.currentTerm && state.role !== 'leader'" },
    ],
  },
  {
    mistake: 'L5-ROLE-FIRST',
    edits: [
      {
        find: 'reply.term > state.currentTerm',
        replace: "reply.term > state.currentTerm && state.role !== 'follower'",
      },
    ],
  },
  {
    mistake: 'L5-ROLE-FIRST',
    design: 'votes-by-term',
    edits: [
      {
        find: '  if (adoptTermIfHigher(state, answer.reply.term)) void ctx.persist();',
        replace:
          "  if (state.role === 'leader') return;\n  if (adoptTermIfHigher(state, answer.reply.term)) void ctx.persist();",
      },
    ],
  },
  {
    mistake: 'L5-ROLE-FIRST',
    edits: [{ find: isHigherReply, replace: "state.role === 'candidate' && reply.term > state.currentTerm" }],
  },
  {
    mistake: 'L5-REPLY-IGNORED',
    edits: [
      {
        find: `  if (reply.term > state.currentTerm) {
    adoptTerm(state, reply.term);
    void ctx.persist();
    return;
  }
`,
        replace: '',
      },
    ],
  },
  {
    mistake: 'L5-REPLY-UNSAVED',
    edits: [{ find: 'adoptTerm(state, reply.term); void ctx.persist();', replace: 'adoptTerm(state, reply.term);' }],
  },
  ...[
    "Object.assign(state, { votedFor: null, role: 'follower', leaderId: null });",
    "Object.assign(state, { currentTerm: reply.term, role: 'follower', leaderId: null });",
    'Object.assign(state, { currentTerm: reply.term, votedFor: null, leaderId: null });',
    "Object.assign(state, { currentTerm: reply.term, role: 'follower' });",
    "Object.assign(state, { role: 'follower' });",
  ].map((replace) => ({
    mistake: 'L5-PARTIAL-STEP-DOWN',
    edits: [{ find: adoptReplyTerm, replace }],
  })),
  {
    mistake: 'L5-CHECKS-EARLY',
    edits: [
      {
        find: `if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];
  winIfMajority(state, ctx);`,
        replace: `winIfMajority(state, ctx);
  if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];`,
      },
    ],
  },
  {
    mistake: 'L5-NEVER-WINS',
    edits: [
      {
        find: addVote,
        replace:
          'if (!state.votesGranted.includes(request.candidateId)) state.votesGranted = [...state.votesGranted, request.candidateId];',
      },
    ],
  },
  {
    mistake: 'L5-DUPLICATE-VOTES',
    edits: [
      {
        find: '  if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];',
        replace: '  state.votesGranted = [...state.votesGranted, from];',
      },
    ],
  },
  {
    mistake: 'L5-DUPLICATE-VOTES',
    edits: [
      {
        find: '  if (!state.votesGranted.includes(from)) state.votesGranted = [...state.votesGranted, from];\n  winIfMajority(state, ctx);',
        replace: `  const votes = ((state.own['votes'] as number | undefined) ?? 1) + 1;
  state.own['votes'] = votes;
  if (votes * 2 > ctx.peers.length + 1) state.role = 'leader';`,
      },
      {
        find: '  state.votesGranted = [ctx.id];\n',
        replace: "  state.votesGranted = [ctx.id];\n  state.own['votes'] = 1;\n",
      },
    ],
  },
  {
    mistake: 'L5-DUPLICATE-VOTES',
    design: 'async-persist',
    edits: [
      {
        find: '  if (!isCurrent || !reply.voteGranted || state.votesGranted.includes(from)) return;',
        replace: '  if (!isCurrent || !reply.voteGranted) return;',
      },
    ],
  },
  {
    mistake: 'L5-DUPLICATE-VOTES',
    design: 'pre-vote',
    edits: [
      {
        find: '  if (!state.votesGranted.includes(from)) state.votesGranted.push(from);',
        replace: '  state.votesGranted.push(from);',
      },
    ],
  },
  {
    mistake: 'L5-COUNTS-REJECTIONS',
    edits: [
      {
        find: '  if (!reply.voteGranted) return;',
        replace: '',
      },
    ],
  },
  {
    mistake: 'L5-COUNT-AFTER-WAIT',
    edits: [
      { find: 'export function onVoteReply(', replace: 'export async function onVoteReply(' },
      { find: '[...state.votesGranted, from];', replace: '[...state.votesGranted, from]; await ctx.persist();' },
    ],
  },
  {
    mistake: 'L5-OWN-LAST-TERM',
    step: 3,
    edits: [{ find: lastTerm, replace: 'state.log[lastLogIndex]?.term ?? 0' }],
  },
  {
    mistake: 'L5-OWN-LAST-TERM',
    edits: [
      { find: compareLogs, replace: 'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: state.currentTerm })' },
    ],
    checkpointEdits: [
      {
        find: 'return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace: `if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
      },
      { find: compareLogs, replace: 'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: state.currentTerm })' },
    ],
  },
  {
    mistake: 'L5-OWN-LAST-TERM',
    edits: [{ find: compareLogs, replace: 'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: before.term })' }],
  },
  {
    mistake: 'L5-OWN-LAST-TERM',
    edits: [
      {
        find: compareLogs,
        replace: 'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: state.log[state.log.length]?.term ?? 0 })',
      },
    ],
    checkpointEdits: [
      {
        find: 'return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace: `if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
      },
      {
        find: compareLogs,
        replace: 'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: state.log[state.log.length]?.term ?? 0 })',
      },
    ],
  },
  {
    mistake: 'L5-OWN-LAST-TERM',
    step: 5,
    edits: [
      {
        find: compareLogs,
        replace:
          'isUpToDate(message, { ...logEnd(state, ctx), lastLogTerm: ctx.log.termAt(state, state.log.length - 1) ?? 0 })',
      },
    ],
  },
  {
    mistake: 'L5-TERMS-REVERSED',
    edits: [
      {
        find: compareTerms,
        replace: 'if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm < voter.lastLogTerm;',
      },
    ],
    checkpointEdits: [
      {
        find: 'return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace: `if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm < voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
      },
    ],
  },
  {
    mistake: 'L5-OLDER-PASSES',
    edits: [
      {
        find: `  if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
        replace: '  return candidate.lastLogTerm > voter.lastLogTerm || candidate.lastLogIndex >= voter.lastLogIndex;',
      },
    ],
  },
  {
    mistake: 'L5-OLDER-PASSES',
    design: 'pre-vote',
    edits: [
      {
        find: '(candidate.lastLogTerm === voter.lastLogTerm && candidate.lastLogIndex >= voter.lastLogIndex)',
        replace: 'candidate.lastLogIndex >= voter.lastLogIndex',
      },
    ],
  },
  {
    mistake: 'L5-ELECTION-TERM',
    // Step 1 compares no terms.
    edits: [
      {
        find: 'isUpToDate(message, logEnd(state, ctx));',
        replace: 'isUpToDate({ ...message, lastLogTerm: message.term }, logEnd(state, ctx));',
      },
    ],
    checkpointEdits: [
      {
        find: 'return candidate.lastLogIndex >= voter.lastLogIndex;',
        replace: `if (candidate.lastLogTerm !== voter.lastLogTerm) return candidate.lastLogTerm > voter.lastLogTerm;
  return candidate.lastLogIndex >= voter.lastLogIndex;`,
      },
      { find: compareLogs, replace: 'isUpToDate({ ...message, lastLogTerm: message.term }, logEnd(state, ctx))' },
    ],
  },
  {
    mistake: 'L5-ELECTION-TERM',
    design: 'async-persist',
    edits: [
      {
        find: 'if (!isUpToDate(message, logEnd(state, ctx))) return false;',
        replace: `const { lastLogTerm, lastLogIndex } = logEnd(state, ctx);
  if (message.term < lastLogTerm || (message.term === lastLogTerm && message.lastLogIndex < lastLogIndex)) return false;`,
      },
    ],
  },
  {
    mistake: 'L5-TIMER-NEW-TERM',
    edits: [
      {
        find: '    resetElectionTimer(ctx);',
        replace: "    if (state.currentTerm !== ctx.disk['currentTerm']) resetElectionTimer(ctx);",
      },
    ],
  },
  {
    mistake: 'L5-FIXED-TIMER',
    edits: [{ find: '    resetElectionTimer(ctx);', replace: "    ctx.setTimer('election', 200);" }],
  },
  {
    about: 'awaits a write before it records its vote, and never saves that vote',
    step: 2,
    edits: [
      {
        find: 'export function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): RequestVoteReply {',
        replace:
          'export async function onRequestVote(state: RaftState, message: RequestVote, ctx: RaftContext): Promise<RequestVoteReply> {',
      },
      { find: '  if (voteGranted) {\n', replace: '  if (voteGranted) {\n    await ctx.persist();\n' },
      {
        find: '  if (state.currentTerm !== before.term || state.votedFor !== before.vote) void ctx.persist();\n',
        replace: '  else if (state.currentTerm !== before.term) await ctx.persist();\n',
      },
    ],
  },
  {
    about: 'records its vote only after the write',
    step: 2,
    design: 'async-persist',
    edits: [
      {
        find: `  const voteGranted = tryGrantVote(state, message, ctx);
  const { currentTerm } = state;
  if (currentTerm !== ctx.disk['currentTerm'] || voteGranted) await ctx.persist();
`,
        replace: `  const mayVote = tryGrantVote(state, message, ctx);
  const { currentTerm } = state;
  if (currentTerm !== ctx.disk['currentTerm'] || mayVote) await ctx.persist();
  const voteGranted = mayVote && currentTerm === state.currentTerm;
  if (voteGranted) state.votedFor = message.candidateId;
`,
      },
      {
        find: '  state.votedFor = message.candidateId;\n  resetElectionTimer(ctx);',
        replace: '  resetElectionTimer(ctx);',
      },
    ],
  },
  {
    about: "checks a reply's term before a write, and adopts the term afterwards",
    step: 4,
    edits: [
      { find: 'export function onVoteReply(', replace: 'export async function onVoteReply(' },
      { find: 'adoptTerm(state, reply.term);', replace: 'await ctx.persist(); adoptTerm(state, reply.term);' },
    ],
  },
  {
    mistake: 'L5-COMMITTED-END',
    edits: [
      { find: 'const lastLogIndex = ctx.log.lastIndex(state);', replace: 'const lastLogIndex = state.commitIndex;' },
    ],
  },
  {
    mistake: 'L5-REQUEST-TERM',
    edits: [{ find: adoptReplyTerm, replace: 'adoptTerm(state, request.term);' }],
  },
  {
    mistake: 'L5-WRITE-EARLY',
    edits: [
      {
        find: adopt,
        replace: `if (message.term > state.currentTerm) {
    void ctx.persist();
    adoptTerm(state, message.term);
  }`,
      },
      { find: hasChanged, replace: 'voteGranted' },
    ],
  },
];
