/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 5,
    edits: [
      {
        find: "if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };",
        replace: '',
      },
      {
        find: 'changeOf(state)) return',
        replace: 'changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
    shows: [
      /S1 is the leader of term 3, but lacks entry \d+ of term 2, which S2 committed/,
      /members \{S1 S3 S4\}.*members \{S2 S3 S4\}/,
    ],
  },
  {
    step: 4,
    edits: [
      {
        find: 'interface Change {',
        replace: '/** The change in progress. Its entry is in the log. */\ninterface Change {',
      },
      { find: 'catchUp?: CatchUp;', replace: '' },
      { find: 'const catchUp = changeOf(state)?.catchUp;', replace: '' },
      {
        find: 'return catchUp ? [...state.configuration.servers, catchUp.server] : state.configuration.servers;',
        replace: 'return state.configuration.servers;',
      },
      {
        find: "if (changeOf(state) || state.configuration.index > state.commitIndex) return { ok: false, error: 'busy' };",
        replace: '',
      },
      {
        find: 'change.catchUp = { server, round: beginRound(state, 1, ctx), progress: { matchIndex: 0, atMs: ctx.now() } };',
        replace: '// Step 5 handles valid additions.\n    return undefined;',
      },
      {
        find: `const change = changeOf(state);
  if (change?.catchUp) {
    const status = advanceCatchUp(state, change.catchUp, ctx);
    if (status === 'failed') finishChange(state, { ok: false, error: 'timeout' }, ctx);
    if (status === 'done') {
      appendConfiguration(state, [...state.configuration.servers, change.catchUp.server], ctx);
      delete change.catchUp;
    }
    return;
  }`,
        replace: '',
      },
    ],
  },
  {
    step: 3,
    edits: [{ find: "if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';", replace: '' }],
  },
];

export const doNothing = [
  {
    currentConfiguration: 'return state.baseConfiguration;',
    snapshotConfiguration: 'return state.baseConfiguration;',
    isQuorum: 'return true;',
    mayCampaign: 'return true;',
    admitsVote: 'return true;',
    replicationTargets: 'return state.configuration.servers;',
    onChangeRequest: "return { ok: false, error: 'not-ready' };",
  },
];
