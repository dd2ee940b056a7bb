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
    edits: [{ find: 'return { index, servers', replace: 'return { index: index - 1, servers' }],
  },
  {
    mistake: 'MC-INDEX',
    edits: [
      { find: 'return { index, servers', replace: 'return { index: index - state.lastDiscardedIndex - 1, servers' },
    ],
  },
  {
    mistake: 'MC-SNAPSHOT-LATEST',
    edits: [{ find: 'return configurationAt(state, state.lastApplied);', replace: 'return state.configuration;' }],
  },
  {
    mistake: 'MC-SNAPSHOT-LATEST',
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
    edits: [{ find: 'servers.filter((id) => members.includes(id)).length', replace: 'servers.length' }],
  },
  { mistake: 'MC-NO-CAMPAIGN', edits: [{ find: ' || state.configuration.index > state.commitIndex;', replace: ';' }] },
  {
    mistake: 'MC-NO-CAMPAIGN',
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
    edits: [
      {
        find: "if (state.role === 'leader') return false;",
        replace: "if (state.role === 'leader' || !state.configuration.servers.includes(ctx.id)) return false;",
      },
    ],
  },
  {
    mistake: 'MC-MEMBERS-ONLY',
    edits: [
      {
        find: 'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin',
        replace:
          'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin && state.configuration.servers.includes(_request.candidateId)',
      },
    ],
  },
  {
    mistake: 'MC-MEMBERS-ONLY',
    edits: [
      {
        find: 'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin',
        replace:
          'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin || state.configuration.servers.includes(_request.candidateId)',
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
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) !== state.currentTerm',
        replace: "request.type === 'RemoveServer' && ctx.log.termAt(state, state.commitIndex) !== state.currentTerm",
      },
      {
        find: 'if (changeOf(state)) return',
        replace: 'if (changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
  },
  {
    mistake: 'MC-OWN-TERM',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex) !== state.currentTerm',
        replace: "request.type === 'AddServer' && ctx.log.termAt(state, state.commitIndex) !== state.currentTerm",
      },
      {
        find: 'if (changeOf(state)) return',
        replace: 'if (changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
  },
  {
    mistake: 'MC-OLD-READY',
    edits: [
      { find: 'ctx.log.termAt(state, state.commitIndex) !== state.currentTerm', replace: 'state.commitIndex === 0' },
      {
        find: 'changeOf(state)) return',
        replace: 'changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
  },
  {
    mistake: 'MC-OLD-READY',
    edits: [
      {
        find: 'if (ctx.log.termAt(state, state.commitIndex) !== state.currentTerm)',
        replace:
          "state.own['isReady'] ||= ctx.log.termAt(state, state.commitIndex) === state.currentTerm;\n  if (!state.own['isReady'])",
      },
      {
        find: 'if (changeOf(state)) return',
        replace: 'if (changeOf(state) || state.configuration.index > state.commitIndex) return',
      },
    ],
  },
  {
    mistake: 'MC-OVERLAP',
    edits: [{ find: 'if (changeOf(state)) return', replace: 'if (changeOf(state)?.catchUp) return' }],
  },
  {
    mistake: 'MC-OVERLAP',
    edits: [
      { find: 'if (changeOf(state)) return', replace: 'if (state.configuration.index > state.commitIndex) return' },
    ],
    checkpointEdits: [{ find: 'changeOf(state) || ', replace: '' }],
  },
  { mistake: 'MC-TOO-EARLY', edits: [{ find: 'matchIndex < round.target', replace: 'matchIndex < 0' }] },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [{ find: 'ctx.now() - round.startMs <', replace: 'ctx.now() - progress.atMs <' }],
  },
  {
    mistake: 'MC-MOVING-TARGET',
    edits: [{ find: 'matchIndex < round.target', replace: 'matchIndex < ctx.log.lastIndex(state)' }],
  },
  {
    mistake: 'MC-MOVING-TARGET',
    edits: [
      { find: 'matchIndex < round.target', replace: 'matchIndex !== state.lastDiscardedIndex + state.log.length' },
    ],
  },
  {
    mistake: 'MC-NO-TIMEOUT',
    edits: [{ find: 'matchIndex > catchUp.progress', replace: 'matchIndex >= catchUp.progress' }],
  },
  { mistake: 'MC-NO-TIMEOUT', edits: [{ find: 'round.number + 1', replace: 'round.number' }] },
  {
    mistake: 'MC-NO-TIMEOUT',
    edits: [{ find: "ctx.now() - progress.atMs > STALL_MS ? 'failed' : 'running'", replace: "'running'" }],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    step: 5,
    edits: [{ find: 'delete change.catchUp;', replace: 'finishChange(state, { ok: true }, ctx);' }],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (state.configuration.index - 1 > state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    edits: [{ find: 'if (state.configuration.index > state.commitIndex) return;', replace: '' }],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    edits: [
      {
        find: 'appendConfiguration(state, remaining, ctx);',
        replace: 'appendConfiguration(state, remaining, ctx);\n    return { ok: true };',
      },
    ],
  },
  {
    mistake: 'MC-EARLY-REPLY',
    step: 5,
    edits: [
      { find: 'delete change.catchUp;\n    }\n    return;', replace: 'delete change.catchUp;\n    } else return;' },
    ],
  },
  {
    mistake: 'MC-EARLIER-REMOVAL',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (!changeOf(state) || state.configuration.index > state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-EARLY-STEP-DOWN',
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
    mistake: 'MC-NOT-PERSISTED',
    edits: [
      { find: '  void ctx.persist();\n', replace: '' },
      { find: 'ctx.log.append(', replace: 'void ctx.persist();\nctx.log.append(' },
    ],
  },
  {
    mistake: 'MC-HALF',
    edits: [{ find: '.length > members.length', replace: '.length >= members.length' }],
  },
  {
    mistake: 'MC-HALF',
    edits: [
      {
        find: '2 * servers.filter((id) => members.includes(id)).length > members.length',
        replace: 'servers.filter((id) => members.includes(id)).length >= Math.floor(members.length / 2)',
      },
    ],
  },
  { mistake: 'MC-INVALID', edits: [{ find: ' || members.length === 1', replace: '' }] },
  {
    mistake: 'MC-NO-TARGET',
    edits: [{ find: 'return catchUp ?', replace: 'return false ?' }],
  },
  {
    mistake: 'MC-SNAPSHOT-BASE',
    edits: [{ find: 'return configurationAt(state, state.lastApplied);', replace: 'return state.baseConfiguration;' }],
  },
  {
    mistake: 'MC-FIRST',
    edits: [
      {
        find: 'for (let index = last; index > state.lastDiscardedIndex; index--)',
        replace: 'for (let index = state.lastDiscardedIndex + 1; index <= last; index++)',
      },
    ],
  },
  {
    mistake: 'MC-POSITION',
    edits: [{ find: 'state.log[index - state.lastDiscardedIndex - 1]', replace: 'state.log[index - 1]' }],
  },
  {
    mistake: 'MC-POSITION',
    edits: [
      {
        find: 'configurationAt(state, state.lastApplied)',
        replace: 'configurationAt(state, state.lastApplied + state.lastDiscardedIndex)',
      },
    ],
  },
  {
    mistake: 'MC-POSITION',
    edits: [
      {
        find: 'configurationAt(state, ctx.log.lastIndex(state))',
        replace: 'configurationAt(state, state.log.length)',
      },
    ],
  },
  {
    mistake: 'MC-SKIPPED-END',
    edits: [{ find: 'index > state.lastDiscardedIndex;', replace: 'index > state.lastDiscardedIndex + 1;' }],
  },
  { mistake: 'MC-SKIPPED-END', edits: [{ find: 'let index = last;', replace: 'let index = last - 1;' }] },
  {
    mistake: 'MC-SKIPPED-END',
    edits: [
      {
        find: 'configurationAt(state, state.lastApplied)',
        replace: 'configurationAt(state, state.lastApplied - 1)',
      },
    ],
  },
  {
    mistake: 'MC-SNAPSHOT-COMMIT',
    edits: [
      { find: 'configurationAt(state, state.lastApplied)', replace: 'configurationAt(state, state.commitIndex)' },
    ],
  },
  {
    mistake: 'MC-LARGE-QUORUM',
    edits: [
      {
        find: '2 * servers.filter((id) => members.includes(id)).length > members.length',
        replace: 'servers.filter((id) => members.includes(id)).length >= members.length / 2 + 1',
      },
    ],
  },
  { mistake: 'MC-LARGE-QUORUM', edits: [{ find: '> members.length', replace: '> members.length + 1' }] },
  { mistake: 'MC-PEERS', edits: [{ find: '> members.length', replace: '> _ctx.peers.length + 1' }] },
  {
    mistake: 'MC-ADDS-ITSELF',
    edits: [
      {
        find: '2 * servers.filter((id) => members.includes(id)).length',
        replace: '2 * (servers.filter((id) => members.includes(id)).length + 1)',
      },
    ],
  },
  {
    mistake: 'MC-ADDS-ITSELF',
    edits: [
      {
        find: 'servers.filter((id) => members.includes(id)).length',
        replace: 'members.filter((id) => id === _ctx.id || servers.includes(id)).length',
      },
    ],
  },
  {
    mistake: 'MC-OLD-MEMBERS',
    edits: [
      {
        find: 'const members = state.configuration.servers;\n  return',
        replace: 'const members = state.baseConfiguration.servers;\n  return',
      },
    ],
  },
  {
    mistake: 'MC-MEMBER-WAITS',
    edits: [
      {
        find: 'state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex',
        replace: 'state.configuration.servers.includes(ctx.id) && state.configuration.index > state.commitIndex',
      },
    ],
  },
  {
    mistake: 'MC-MEMBER-WAITS',
    edits: [
      {
        find: 'state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex',
        replace: 'state.configuration.servers.includes(ctx.id) && state.configuration.index <= state.commitIndex',
      },
    ],
  },
  {
    mistake: 'MC-EXACT-COMMIT',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (state.configuration.index !== state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-LATE-REPLY',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (state.configuration.index >= state.commitIndex) return;',
      },
    ],
  },
  { mistake: 'MC-REPLIES-AGAIN', edits: [{ find: "delete state.own['change'];", replace: '' }] },
  {
    mistake: 'MC-REPLIES-AGAIN',
    step: 5,
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'timeout' }, ctx);",
        replace: "ctx.reply({ ok: false, error: 'timeout' }, change.request);",
      },
    ],
  },
  {
    mistake: 'MC-WRONG-REQUEST',
    edits: [{ find: 'ctx.reply(reply, change.request)', replace: 'ctx.reply(reply)' }],
  },
  {
    mistake: 'MC-NO-CHANGE',
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);",
        replace: "ctx.reply({ ok: false, error: 'unknown' }, changeOf(state)!.request);\n  delete state.own['change'];",
      },
    ],
  },
  {
    mistake: 'MC-SILENT-STEP-DOWN',
    edits: [
      {
        find: 'finishChange(state, { ok: true }, ctx);',
        replace: 'if (state.configuration.servers.includes(ctx.id)) finishChange(state, { ok: true }, ctx);',
      },
    ],
  },
  {
    mistake: 'MC-KEPT-TARGET',
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'timeout' }, ctx);",
        replace:
          "{\n      state.own['learner'] = change.catchUp;\n      finishChange(state, { ok: false, error: 'timeout' }, ctx);\n    }",
      },
      {
        find: 'const catchUp = changeOf(state)?.catchUp;',
        replace: "const catchUp = changeOf(state)?.catchUp ?? (state.own['learner'] as CatchUp | undefined);",
      },
    ],
  },
  {
    mistake: 'MC-ROUND-START',
    edits: [
      {
        find: 'catchUp.round = beginRound(state, round.number + 1, ctx);',
        replace: 'catchUp.round = { ...beginRound(state, round.number + 1, ctx), startMs: round.startMs };',
      },
    ],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [
      {
        find: 'catchUp.round = beginRound(state, round.number + 1, ctx);',
        replace: 'catchUp.round = { ...beginRound(state, round.number + 1, ctx), target: round.target };',
      },
    ],
  },
  { mistake: 'MC-APPENDS-AGAIN', edits: [{ find: 'delete change.catchUp;', replace: '' }] },
  {
    mistake: 'MC-UNCOMMITTED-COMMANDS',
    edits: [
      {
        find: 'const { server } = request;',
        replace:
          "if (state.commitIndex < ctx.log.lastIndex(state)) return { ok: false, error: 'not-ready' };\n  const { server } = request;",
      },
    ],
  },
  {
    mistake: 'MC-UNCOMMITTED-COMMANDS',
    edits: [
      {
        find: 'const { server } = request;',
        replace:
          "if (state.commitIndex < ctx.log.lastIndex(state)) return { ok: false, error: 'busy' };\n  const { server } = request;",
      },
    ],
  },
  {
    mistake: 'MC-DISCARDED-TERM',
    edits: [
      {
        find: 'ctx.log.termAt(state, state.commitIndex)',
        replace: 'state.log[state.commitIndex - state.lastDiscardedIndex - 1]?.term',
      },
    ],
    checkpointEdits: [
      {
        find: 'const { server } = request;',
        replace:
          "const committed = state.log[state.commitIndex - state.lastDiscardedIndex - 1];\n  if (committed?.term !== state.currentTerm) return { ok: false, error: 'not-ready' };\n  const { server } = request;",
      },
    ],
  },
  {
    mistake: 'MC-INVALID-BLOCKS',
    edits: [
      {
        find: 'const { server } = request;',
        replace:
          "if (state.own['isBusy']) return { ok: false, error: 'busy' };\n  state.own['isBusy'] = true;\n  const { server } = request;",
      },
      {
        find: 'if (change) ctx.reply(',
        replace: "if (change) delete state.own['isBusy'];\n  if (change) ctx.reply(",
      },
    ],
  },
  {
    mistake: 'MC-INVALID-BLOCKS',
    edits: [
      {
        find: 'const { server } = request;',
        replace:
          "if (state.own['isBusy']) return { ok: false, error: 'busy' };\n  if (request.type === 'AddServer') state.own['isBusy'] = true;\n  const { server } = request;",
      },
      {
        find: 'if (change) ctx.reply(',
        replace: "if (change) delete state.own['isBusy'];\n  if (change) ctx.reply(",
      },
    ],
  },
  {
    mistake: 'MC-RESTART',
    edits: [
      {
        find: 'return configurationAt(state, ctx.log.lastIndex(state));',
        replace:
          'if (state.configuration.servers.length === 0) return state.baseConfiguration;\n  return configurationAt(state, ctx.log.lastIndex(state));',
      },
    ],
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
    mistake: 'MC-REMOVED-CAMPAIGNS',
    edits: [
      {
        find: '|| state.configuration.index > state.commitIndex',
        replace: '|| state.configuration.index >= state.commitIndex',
      },
    ],
  },
  {
    mistake: 'MC-REMOVED-CAMPAIGNS',
    edits: [
      {
        find: 'state.configuration.servers.includes(ctx.id) || state.configuration.index > state.commitIndex',
        replace: 'true',
      },
    ],
  },
  {
    mistake: 'MC-VOTE-TIME',
    edits: [{ find: 'raftTiming.electionTimeoutMsMin', replace: 'raftTiming.electionTimeoutMsMax' }],
  },
  {
    mistake: 'MC-VOTE-TIME',
    edits: [
      {
        find: 'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin',
        replace: 'ctx.now() - state.heardAtMs < raftTiming.electionTimeoutMsMin',
      },
    ],
  },
  {
    mistake: 'MC-VOTE-TIME',
    edits: [
      {
        find: 'ctx.now() - state.heardAtMs >= raftTiming.electionTimeoutMsMin',
        replace: 'state.heardAtMs - ctx.now() >= raftTiming.electionTimeoutMsMin',
      },
    ],
  },
  {
    mistake: 'MC-INVALID',
    edits: [{ find: "if (members.includes(server)) return { ok: false, error: 'invalid' };", replace: '' }],
  },
  {
    mistake: 'MC-INVALID',
    edits: [{ find: '!members.includes(server) || members.length', replace: 'members.length' }],
  },
  {
    mistake: 'MC-WHOLE-LOG',
    edits: [
      {
        find: 'if (state.configuration.index > state.commitIndex) return;',
        replace: 'if (ctx.log.lastIndex(state) > state.commitIndex) return;',
      },
    ],
  },
  {
    mistake: 'MC-STALL-CLOCK',
    edits: [{ find: 'ctx.now() - progress.atMs', replace: 'ctx.now() - round.startMs' }],
  },
  {
    mistake: 'MC-STALL-CLOCK',
    edits: [{ find: '{ matchIndex, atMs: ctx.now() }', replace: '{ ...catchUp.progress, matchIndex }' }],
  },
  {
    mistake: 'MC-STALL-CLOCK',
    edits: [{ find: 'progress: { matchIndex: 0, atMs: ctx.now() }', replace: 'progress: { matchIndex: 0, atMs: 0 }' }],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [
      {
        find: "if (round.number === ROUNDS_MAX) return 'failed';",
        replace: "if (round.number === ROUNDS_MAX) return 'done';",
      },
    ],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [{ find: 'ctx.now() - round.startMs < raftTiming.electionTimeoutMsMax', replace: 'true' }],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [
      {
        find: 'change.catchUp = { server, round: beginRound(state, 1, ctx), progress: { matchIndex: 0, atMs: ctx.now() } };',
        replace: 'appendConfiguration(state, [...members, server], ctx);',
      },
    ],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [{ find: 'target: ctx.log.lastIndex(state)', replace: 'target: state.log.length' }],
  },
  {
    mistake: 'MC-TOO-EARLY',
    edits: [{ find: 'target: ctx.log.lastIndex(state)', replace: 'target: state.commitIndex' }],
  },
  {
    mistake: 'MC-NOT-PERSISTED',
    step: 5,
    edits: [{ find: 'void ctx.persist();', replace: 'if (!changeOf(state)) void ctx.persist();' }],
  },
  {
    mistake: 'MC-LEFTOVER',
    step: 5,
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);",
        replace:
          "if (changeOf(state)?.catchUp) delete state.own['change']; finishChange(state, { ok: false, error: 'unknown' }, ctx);",
      },
    ],
  },
  {
    mistake: 'MC-LEFTOVER',
    edits: [
      {
        find: "finishChange(state, { ok: false, error: 'unknown' }, ctx);",
        replace: "delete state.own['change'];",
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
    mistake: 'MC-OVERLAP',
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
    mistake: 'MC-OVERLAP',
    edits: [
      { find: 'if (changeOf(state)) return', replace: 'if (false) return' },
      { find: 'ctx.log.termAt(state, state.commitIndex) !== state.currentTerm', replace: 'false' },
    ],
    checkpointEdits: [
      {
        find: 'changeOf(state) || state.configuration.index > state.commitIndex) return',
        replace: 'false) return',
      },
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
    mistake: 'MC-IDLE-ROUND',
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
    mistake: 'MC-IDLE-ROUND',
    edits: [
      {
        find: 'catchUp.round = beginRound(',
        replace: 'if (ctx.log.lastIndex(state) > round.target) catchUp.round = beginRound(',
      },
    ],
  },
  {
    mistake: 'MC-IDLE-ROUND',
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
    mistake: 'MC-STEP-DOWN',
    edits: [
      {
        find: 'if (!state.configuration.servers.includes(ctx.id)) state.role',
        replace:
          'if ((!change || state.commitIndex === state.configuration.index) && !state.configuration.servers.includes(ctx.id)) state.role',
      },
    ],
  },
  {
    mistake: 'MC-STEP-DOWN',
    edits: [{ find: "if (!state.configuration.servers.includes(ctx.id)) state.role = 'follower';", replace: '' }],
  },
];
