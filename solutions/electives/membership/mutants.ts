import type { Mutants } from '#mistake';

/** Bugs injected into the reference. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'MC-ON-COMMIT',
    edits: [
      {
        find: 'return configurationAt(state, ctx.log.lastIndex(state));',
        replace: 'return configurationAt(state, state.commitIndex);',
      },
    ],
  },
  {
    mistake: 'MC-ON-COMMIT',
    second: true,
    edits: [
      {
        find: 'return configurationAt(state, ctx.log.lastIndex(state));',
        replace: 'return snapshotConfiguration(state, ctx);',
      },
    ],
  },
  {
    mistake: 'MC-KEPT',
    edits: [
      {
        find: 'return configurationAt(state, ctx.log.lastIndex(state));',
        replace:
          'const found = configurationAt(state, ctx.log.lastIndex(state));\nreturn found.index >= state.configuration.index ? found : state.configuration;',
      },
    ],
  },
  {
    mistake: 'MC-KEPT',
    second: true,
    edits: [
      {
        find: 'return state.baseConfiguration;',
        replace: 'return state.configuration.servers.length > 0 ? state.configuration : state.baseConfiguration;',
      },
    ],
  },
  {
    mistake: 'MC-NO-BASE',
    edits: [
      {
        find: 'return configurationAt(state, ctx.log.lastIndex(state));',
        replace:
          'const found = configurationAt(state, ctx.log.lastIndex(state));\nreturn found.index > state.lastDiscardedIndex ? found : { index: 0, servers: [ctx.id, ...ctx.peers] };',
      },
    ],
  },
  {
    mistake: 'MC-NO-BASE',
    second: true,
    edits: [
      {
        find: 'return state.baseConfiguration;',
        replace: 'return state.snapshot ? { index: 0, servers: [] } : state.baseConfiguration;',
      },
    ],
  },
  {
    mistake: 'MC-INDEX',
    edits: [{ find: 'return { index, servers', replace: 'return { index: index - state.lastDiscardedIndex, servers' }],
  },
  {
    mistake: 'MC-INDEX',
    second: true,
    edits: [{ find: 'return { index, servers', replace: 'return { index: index - 1, servers' }],
  },
  {
    mistake: 'MC-SNAPSHOT-LATEST',
    edits: [{ find: 'return configurationAt(state, state.lastApplied);', replace: 'return state.configuration;' }],
  },
  {
    mistake: 'MC-SNAPSHOT-LATEST',
    second: true,
    edits: [
      {
        find: 'return configurationAt(state, state.lastApplied);',
        replace: 'return configurationAt(state, state.lastApplied + 1);',
      },
    ],
  },
  {
    mistake: 'MC-OUTSIDER',
    edits: [
      {
        find: 'servers.filter((id) => members.includes(id)).length',
        replace: 'servers.filter((id) => id === _ctx.id || members.includes(id)).length',
      },
    ],
  },
  {
    mistake: 'MC-OUTSIDER',
    second: true,
    edits: [{ find: 'servers.filter((id) => members.includes(id)).length', replace: 'servers.length' }],
  },
  { mistake: 'MC-NO-CAMPAIGN', edits: [{ find: ' || state.configuration.index > state.commitIndex;', replace: ';' }] },
  {
    mistake: 'MC-NO-CAMPAIGN',
    second: true,
    edits: [
      {
        find: ' || state.configuration.index > state.commitIndex;',
        replace: ' || state.configuration.index > ctx.log.lastIndex(state);',
      },
    ],
  },
  { mistake: 'MC-DISRUPTION', edits: [{ find: "if (state.role === 'leader') return false;", replace: '' }] },
  {
    mistake: 'MC-DISRUPTION',
    second: true,
    edits: [
      {
        find: 'return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;',
        replace: 'return true;',
      },
    ],
  },
  {
    mistake: 'MC-MEMBERS-ONLY',
    edits: [
      {
        find: 'return ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin;',
        replace: 'return state.configuration.servers.includes(_request.candidateId);',
      },
    ],
  },
  {
    mistake: 'MC-MEMBERS-ONLY',
    second: true,
    edits: [
      {
        find: "if (state.role === 'leader') return false;",
        replace: "if (state.role === 'leader' || !state.configuration.servers.includes(ctx.id)) return false;",
      },
    ],
  },
  {
    mistake: 'MC-OWN-TERM',
    puzzle: {
      name: 'rival-configurations',
      wrong:
        'A new leader may change the membership before it commits an entry from its own term. The 2014 thesis has this bug.',
      goal: 'S1 has an entry that removes S2, and S2 is now the leader. Elect a leader that is missing a committed entry.',
      breaks: 'LC',
      fix: 'Refuse membership changes until the leader has committed an entry of its own term.',
      level: 3,
      setup: [
        { do: 'fire', node: 'S1', timer: 'election' },
        { do: 'deliver', until: { node: 'S1', field: 'role', is: 'leader' } },
        { do: 'ask', node: 'S1', message: { type: 'RemoveServer', server: 'S2' } },
        { do: 'deliver', among: ['S1'] },
        { do: 'crash', node: 'S1' },
        { do: 'restart', node: 'S1' },
        { do: 'fire', node: 'S2', timer: 'election' },
        { do: 'deliver', until: { node: 'S2', field: 'role', is: 'leader' } },
      ],
    },
    edits: [
      {
        find: '): ChangeReply | undefined {\n  if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm)',
        replace:
          '): ChangeReply | undefined {\n  if (!changeOf(state) && state.configuration.index > state.commitIndex)',
      },
    ],
  },
  {
    mistake: 'MC-OWN-TERM',
    second: true,
    edits: [
      { find: 'ctx.log.termAt(state, state.commitIndex) !== state.currentTerm', replace: 'state.commitIndex === 0' },
      {
        find: 'changeOf(state)) return',
        replace: 'changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
  },
  {
    mistake: 'MC-OVERLAP',
    edits: [{ find: 'if (changeOf(state)) return', replace: 'if (changeOf(state)?.catchUp) return' }],
  },
  {
    mistake: 'MC-OVERLAP',
    second: true,
    edits: [
      { find: 'if (changeOf(state)) return', replace: 'if (state.configuration.index > state.commitIndex) return' },
    ],
    checkpointEdits: [{ find: 'changeOf(state) || ', replace: '' }],
  },
  { mistake: 'MC-TOO-EARLY', edits: [{ find: 'matchIndex < round.target', replace: 'matchIndex < 0' }] },
  {
    mistake: 'MC-TOO-EARLY',
    second: true,
    edits: [{ find: 'ctx.now() - round.startMs <', replace: 'ctx.now() - progress.atMs <' }],
  },
  {
    mistake: 'MC-MOVING-TARGET',
    edits: [{ find: 'matchIndex < round.target', replace: 'matchIndex < ctx.log.lastIndex(state)' }],
  },
  {
    mistake: 'MC-MOVING-TARGET',
    second: true,
    edits: [
      { find: 'matchIndex < round.target', replace: 'matchIndex !== state.lastDiscardedIndex + state.log.length' },
    ],
  },
  {
    mistake: 'MC-NO-TIMEOUT',
    edits: [{ find: 'matchIndex > catchUp.progress', replace: 'matchIndex >= catchUp.progress' }],
  },
  { mistake: 'MC-NO-TIMEOUT', second: true, edits: [{ find: 'round.number + 1', replace: 'round.number' }] },
  {
    mistake: 'MC-EARLY-REPLY',
    step: 5,
    edits: [{ find: 'delete change.catchUp;', replace: 'finishChange(state, { ok: true }, ctx);' }],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    second: true,
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (state.configuration.index - 1 > state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-STEP-DOWN',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (!change || state.configuration.index > state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-STEP-DOWN',
    second: true,
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace:
          "if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';\nif (state.configuration.index > state.commitIndex) return;",
      },
    ],
  },
  {
    mistake: 'MC-LEFTOVER',
    edits: [{ find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);", replace: '' }],
  },
  {
    mistake: 'MC-LEFTOVER',
    second: true,
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);",
        replace:
          "const change = changeOf(state);\nif (change) ctx.reply({ ok: false, error: 'unknown' }, change.request);",
      },
    ],
  },
  { mistake: 'MC-NOT-PERSISTED', edits: [{ find: 'void ctx.persist();', replace: '' }] },
  {
    about: 'persists before it appends',
    step: 3,
    edits: [
      { find: '  void ctx.persist();\n', replace: '' },
      { find: 'ctx.log.append(', replace: 'void ctx.persist();\nctx.log.append(' },
    ],
  },
  {
    about: 'treats half of the members as a majority',
    step: 2,
    edits: [{ find: '.length > members.length', replace: '.length >= members.length' }],
  },
  { about: 'removes the last member', step: 3, edits: [{ find: ' || members.length === 1', replace: '' }] },
  {
    about: 'does not replicate to a new server',
    step: 5,
    edits: [{ find: 'return catchUp ?', replace: 'return false ?' }],
  },
  {
    about: 'keeps the old configuration with a new snapshot',
    step: 1,
    edits: [{ find: 'return configurationAt(state, state.lastApplied);', replace: 'return state.baseConfiguration;' }],
  },
  {
    about: 'makes isQuorum async',
    step: 2,
    edits: [{ find: 'export function isQuorum', replace: 'export async function isQuorum' }],
  },
  {
    about: "misnames a configuration's field",
    step: 3,
    edits: [{ find: "{ op: 'configure', servers }", replace: "{ op: 'configure', members: servers }" }],
  },
  {
    about: 'campaigns when its removal is the last committed entry',
    edits: [
      {
        find: '|| state.configuration.index > state.commitIndex',
        replace: '|| state.configuration.index >= state.commitIndex',
      },
    ],
  },
  {
    about: 'admits a RequestVote as the leader',
    edits: [{ find: "if (state.role === 'leader') return false;", replace: '' }],
  },
  {
    about: 'refuses votes for the longest election timeout',
    edits: [{ find: 'raftTiming.electionTimeoutMsMin', replace: 'raftTiming.electionTimeoutMsMax' }],
  },
  {
    about: 'adds a server that is already a member',
    edits: [{ find: "if (members.includes(server)) return { ok: false, error: 'invalid' };", replace: '' }],
  },
  {
    about: 'removes a server that is not a member',
    edits: [{ find: '!members.includes(server) || members.length', replace: 'members.length' }],
  },
  {
    about: 'reports success only when its whole log is committed',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (ctx.log.lastIndex(state) > state.commitIndex) return;',
      },
    ],
  },
  {
    about: 'steps down only for a removal that began in its own term',
    edits: [{ find: 'if (change?.catchUp) {', replace: 'if (!change) return; if (change?.catchUp) {' }],
  },
  {
    about: 'gives up on a long round although it makes progress',
    edits: [{ find: 'ctx.now() - progress.atMs', replace: 'ctx.now() - round.startMs' }],
  },
  {
    about: 'adds a server after a slow round',
    edits: [
      {
        find: "if (round.number === ROUNDS_MAX) return 'failed';",
        replace: "if (round.number === ROUNDS_MAX) return 'done';",
      },
    ],
  },
  {
    mistake: 'MC-NOT-PERSISTED',
    second: true,
    step: 5,
    edits: [{ find: 'void ctx.persist();', replace: 'if (!changeOf(state)) void ctx.persist();' }],
  },
  {
    about: 'is not ready while any entry is uncommitted',
    edits: [
      {
        find: "if (changeOf(state)) return { ok: false, error: 'busy' };",
        replace:
          "if (changeOf(state)) return { ok: false, error: 'busy' }; if (state.commitIndex < ctx.log.lastIndex(state)) return { ok: false, error: 'not-ready' };",
      },
    ],
  },
  {
    about: 'does not reply if it steps down during a catch-up',
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);",
        replace:
          "if (changeOf(state)?.catchUp) delete state.own['change']; finishChange(state, { ok: false, error: 'unknown' }, ctx);",
      },
    ],
  },
  {
    about: 'runs all rounds, but does not check the duration of the last',
    design: 'all-rounds',
    edits: [{ find: 'ctx.now() < round.slowAtMs', replace: 'true' }],
  },
  {
    about: "compares the configuration's index and commitIndex as text",
    step: 3,
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (String(state.configuration.index) > String(state.commitIndex)) return;',
      },
    ],
  },
  {
    about: 'accepts a request while a configuration of an earlier term is uncommitted',
    step: 5,
    edits: [
      {
        find: "if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm) return { ok: false, error: 'not-ready' };",
        replace: '',
      },
    ],
    checkpointEdits: [
      { find: 'changeOf(state) || state.configuration.index > state.commitIndex', replace: 'changeOf(state)' },
    ],
  },
  {
    about: 'never ends the catch-up of a server that lacked more than 128 entries',
    firstSuite: 'cluster',
    edits: [
      {
        find: 'if (matchIndex < round.target) return',
        replace: 'if (Math.min(matchIndex, 128 * round.number) < round.target) return',
      },
    ],
  },
  {
    about: 'ends a round only in an event that raises matchIndex',
    step: 5,
    edits: [
      {
        find: 'if (matchIndex > catchUp.progress.matchIndex) catchUp.progress',
        replace: 'const grew = matchIndex > catchUp.progress.matchIndex;\nif (grew) catchUp.progress',
      },
      {
        find: 'if (ctx.now() - round.startMs <',
        replace: "if (!grew) return 'running';\nif (ctx.now() - round.startMs <",
      },
    ],
  },
  {
    about: 'begins the next round only once the log has grown',
    step: 5,
    edits: [
      {
        find: 'catchUp.round = beginRound(',
        replace: 'if (ctx.log.lastIndex(state) > round.target) catchUp.round = beginRound(',
      },
    ],
  },
  {
    about: 'never ends the first round of a server that already has the whole log',
    step: 5,
    edits: [
      {
        find: 'progress: { matchIndex: 0,',
        replace: 'progress: { matchIndex: state.matchIndex[server] ?? 0,',
      },
      {
        find: 'if (matchIndex > catchUp.progress.matchIndex) catchUp.progress',
        replace: 'const grew = matchIndex > catchUp.progress.matchIndex;\nif (grew) catchUp.progress',
      },
      {
        find: 'if (ctx.now() - round.startMs <',
        replace: "if (!grew && round.number === 1) return 'running';\nif (ctx.now() - round.startMs <",
      },
    ],
  },
  {
    about: 'adds a second member without a catch-up',
    step: 5,
    edits: [
      {
        find: 'if (matchIndex < round.target) return',
        replace: 'if (state.configuration.servers.length > 1 && matchIndex < round.target) return',
      },
    ],
  },
  {
    about: 'does not reply to a removal that its own write commits',
    step: 3,
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace:
          'if (state.configuration.index > state.commitIndex || !state.configuration.servers.some((id) => (state.matchIndex[id] ?? 0) >= state.configuration.index)) return;',
      },
    ],
  },
  {
    about: 'replies but keeps leading if later entries are committed with its removal',
    step: 4,
    edits: [
      {
        find: 'if (!state.configuration.servers.includes(ctx.id)) state.role',
        replace:
          'if ((!change || state.commitIndex === state.configuration.index) && !state.configuration.servers.includes(ctx.id)) state.role',
      },
    ],
  },
];
