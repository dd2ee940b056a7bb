import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'VR-LONGEST',
    edits: [
      { find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;', replace: '' },
    ],
  },
  {
    mistake: 'VR-LONGEST',
    edits: [
      {
        find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;',
        replace: 'if (a.view !== b.view) return a.view > b.view;',
      },
    ],
  },
  {
    mistake: 'VR-LONGEST',
    edits: [
      {
        find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;',
        replace: 'if (a.lastNormalView > b.lastNormalView) return true;',
      },
    ],
  },
  {
    mistake: 'VR-LONGEST',
    edits: [
      {
        find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;',
        replace: 'if (a.lastNormalView < b.lastNormalView) return false;',
      },
    ],
  },
  {
    mistake: 'VR-LONGEST',
    edits: [
      {
        find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;',
        replace: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView < b.lastNormalView;',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    edits: [{ find: 'state.view = view;', replace: 'state.lastNormalView = state.view;\nstate.view = view;' }],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    step: 2,
    edits: [{ find: 'state.lastNormalView = source.view;', replace: '' }],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    edits: [{ find: 'state.view = view;', replace: 'state.view = view;\nstate.lastNormalView = view;' }],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    edits: [
      {
        find: 'view, log, lastNormalView, commitNumber };',
        replace: 'view, log, lastNormalView: view, commitNumber };',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    edits: [
      {
        find: 'view, log, lastNormalView, commitNumber };',
        replace: 'view, log, lastNormalView: view - 1, commitNumber };',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    step: 2,
    edits: [
      {
        find: 'state.lastNormalView = source.view;',
        replace: 'if (JSON.stringify(source.log) !== JSON.stringify(state.log)) state.lastNormalView = source.view;',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    step: 2,
    edits: [
      {
        find: 'enterView(state, startView);',
        replace: 'enterView(state, startView);\n  state.lastNormalView = mostRecent.lastNormalView;',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    step: 3,
    edits: [
      {
        find: 'enterView(state, message);',
        replace:
          '{ const { lastNormalView } = state; enterView(state, message); state.lastNormalView = lastNormalView; }',
      },
    ],
  },
  {
    mistake: 'VR-LAST-NORMAL',
    step: 4,
    edits: [
      {
        find: 'enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 });',
        replace:
          '{ const { lastNormalView } = state; enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 }); state.lastNormalView = lastNormalView; }',
      },
    ],
  },
  {
    mistake: 'VR-TRUNCATED',
    step: 3,
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace:
          "_state.log = _state.log.slice(0, _state.commitNumber);\nctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  {
    mistake: 'VR-TRUNCATED',
    edits: [
      {
        find: 'view, log, lastNormalView, commitNumber };',
        replace: 'view, log: log.slice(0, commitNumber), lastNormalView, commitNumber };',
      },
    ],
  },
  {
    mistake: 'VR-TRUNCATED',
    edits: [
      {
        find: 'state.view = view;',
        replace: 'state.view = view;\nstate.log = state.log.slice(0, state.commitNumber);',
      },
    ],
  },
  {
    mistake: 'VR-OLD-START-VIEW',
    edits: [
      { find: "message.view > state.view || state.status === 'view-change'", replace: 'message.view >= state.view' },
    ],
  },
  {
    mistake: 'VR-OLD-START-VIEW',
    edits: [{ find: ' || message.view < state.view) return;', replace: ') return;' }],
    checkpointEdits: [{ find: 'if (message.view < state.view) return;', replace: '' }],
  },
  {
    mistake: 'VR-OLD-START-VIEW',
    edits: [
      {
        find: "if (state.status === 'recovering' || message.view < state.view) return;",
        replace: "if (state.status === 'recovering') return;",
      },
      { find: "message.view > state.view || state.status === 'view-change'", replace: 'true' },
    ],
    checkpointEdits: [
      { find: 'if (message.view < state.view) return;', replace: '' },
      { find: "message.view > state.view || state.status === 'view-change'", replace: 'true' },
    ],
  },
  { mistake: 'VR-OLD-VOTES', edits: [{ find: "delete state.own['collected'];", replace: '' }] },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [{ find: 'return view === state.view &&', replace: 'return view <= state.view &&' }],
  },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [
      { find: "delete state.own['collected'];", replace: '' },
      {
        find: 'joinViewChange(state, state.view + 1, ctx);',
        replace: "{ delete state.own['collected']; joinViewChange(state, state.view + 1, ctx); }",
      },
    ],
  },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [
      { find: "delete state.own['collected'];", replace: '' },
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          "if (message.view > state.view) delete state.own['collected'];\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }",
      },
    ],
  },
  {
    mistake: 'VR-OLD-VOTES',
    step: 2,
    edits: [{ find: "delete state.own['collected'];", replace: 'collected(state).joined.clear();' }],
  },
  {
    mistake: 'VR-OLD-VOTES',
    step: 2,
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          "joinViewChange(state, message.view, ctx);\n  if (state.status !== 'view-change') return;\n  const { logs }",
      },
    ],
  },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [
      { find: "delete state.own['collected'];", replace: '' },
      { find: 'joined.size === ctx.f', replace: 'joined.size >= ctx.f' },
    ],
  },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [
      { find: "delete state.own['collected'];", replace: '' },
      {
        find: 'joinViewChange(state, state.view + 1, ctx);',
        replace: "{ delete state.own['collected']; joinViewChange(state, state.view + 1, ctx); }",
      },
      { find: 'joined.size === ctx.f', replace: 'joined.size >= ctx.f' },
    ],
  },
  {
    mistake: 'VR-OLD-VOTES',
    edits: [
      { find: "delete state.own['collected'];", replace: '' },
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          "if (message.view > state.view) delete state.own['collected'];\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }",
      },
      { find: 'joined.size === ctx.f', replace: 'joined.size >= ctx.f' },
    ],
  },
  {
    mistake: 'VR-DUPLICATE',
    edits: [{ find: 'joined.add(message.replica);', replace: 'joined.add(String(joined.size));' }],
  },
  {
    mistake: 'VR-DUPLICATE',
    step: 2,
    edits: [
      {
        find: 'logs.set(message.replica, message);',
        replace: 'logs.set(logs.has(message.replica) ? String(logs.size) : message.replica, message);',
      },
    ],
  },
  {
    mistake: 'VR-DUPLICATE',
    step: 4,
    edits: [
      {
        find: 'responses.set(message.replica, message);',
        replace: 'responses.set(responses.has(message.replica) ? String(responses.size) : message.replica, message);',
      },
    ],
  },
  {
    mistake: 'VR-PARTICIPATES',
    step: 6,
    puzzle: {
      name: 'amnesiac-replica',
      wrong: 'A restarted replica joins a view change before it has finished recovery.',
      goal: 'Start a view that is missing a committed operation.',
      breaks: 'OPERATION-KEPT',
      fix: 'Take no part in a view change until recovery has finished.',
      level: 3,
      setup: [{ do: 'ask', node: 'S1' }],
    },
    edits: [
      {
        find: "): boolean {\n  if (view > state.view && state.status !== 'recovering') {",
        replace: '): boolean {\n  if (view > state.view) {',
      },
    ],
  },
  {
    mistake: 'VR-PARTICIPATES',
    step: 6,
    edits: [
      { find: "state.status === 'recovering' || message.view < state.view", replace: 'message.view < state.view' },
    ],
  },
  {
    mistake: 'VR-PARTICIPATES',
    edits: [{ find: "state.status !== 'normal'", replace: "state.status === 'view-change'" }],
  },
  {
    mistake: 'VR-PARTICIPATES',
    step: 6,
    edits: [
      { find: "view > state.view && state.status !== 'recovering'", replace: 'view > state.view' },
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          "if (state.status === 'recovering') return;\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }",
      },
    ],
  },
  {
    mistake: 'VR-PARTICIPATES',
    step: 6,
    edits: [
      { find: "view > state.view && state.status !== 'recovering'", replace: 'view > state.view' },
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          "if (state.status === 'recovering') return;\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }",
      },
    ],
  },
  { mistake: 'VR-NONCE', edits: [{ find: ' || message.nonce !== state.nonce', replace: '' }] },
  {
    mistake: 'VR-NONCE',
    edits: [{ find: 'message.nonce !== state.nonce', replace: 'message.nonce > state.nonce' }],
  },
  { mistake: 'VR-COUNTS-ITSELF', edits: [{ find: 'responses.size <= ctx.f', replace: 'responses.size < ctx.f' }] },
  { mistake: 'VR-COUNTS-ITSELF', edits: [{ find: 'if (responses.size <= ctx.f) return;', replace: '' }] },
  { mistake: 'VR-OLD-PRIMARY', edits: [{ find: 'fromPrimary?.view !== view', replace: '!fromPrimary' }] },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [{ find: 'Math.max(...[...responses.values()].map((response) => response.view))', replace: 'message.view' }],
  },
  {
    mistake: 'VR-RESTARTED-PEER',
    edits: [{ find: 'collected(state).logs.delete(replica)', replace: 'collected(state).joined.delete(replica)' }],
  },
  {
    mistake: 'VR-RESTARTED-PEER',
    edits: [{ find: "if (state.status === 'recovering') collected(state).responses.delete(replica);", replace: '' }],
  },
  {
    mistake: 'VR-RESTARTED-PEER',
    edits: [
      { find: 'collected(state).logs.delete(replica)', replace: 'void replica' },
      { find: 'collected(state).responses.delete(replica)', replace: 'void replica' },
    ],
  },
  {
    mistake: 'VR-MISSED-CHANGES',
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace:
          "enterView(_state, { view, log: _state.log.slice(0, _state.commitNumber), commitNumber: 0 });\nctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  {
    mistake: 'VR-MISSED-CHANGES',
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace: "_state.view = view;\nctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  {
    mistake: 'VR-MISSED-CHANGES',
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace:
          "_state.view = view;\n_state.status = 'view-change';\nctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  {
    mistake: 'VR-RESPONDS',
    edits: [{ find: "state.status !== 'normal'", replace: "state.status === 'recovering'" }],
  },
  { mistake: 'VR-RESPONDS', edits: [{ find: "if (state.status !== 'normal') return;", replace: '' }] },
  {
    mistake: 'VR-OWN-LOG',
    edits: [{ find: '[makeDoViewChange(state), ...logs.values()]', replace: '[...logs.values()]' }],
  },
  {
    mistake: 'VR-LOWER-COMMIT',
    edits: [{ find: 'Math.max(state.commitNumber, source.commitNumber)', replace: 'source.commitNumber' }],
  },
  { mistake: 'VR-LATE-REPORT', edits: [{ find: 'joined.size === ctx.f', replace: 'joined.size > ctx.f' }] },
  {
    mistake: 'VR-SILENT-MOVE',
    edits: [{ find: "ctx.broadcast({ type: 'StartViewChange', view });", replace: '' }],
  },
  {
    mistake: 'VR-SILENT-MOVE',
    edits: [
      { find: "ctx.broadcast({ type: 'StartViewChange', view });", replace: '' },
      {
        find: 'joinViewChange(state, state.view + 1, ctx);',
        replace:
          "{ joinViewChange(state, state.view + 1, ctx); ctx.broadcast({ type: 'StartViewChange', view: state.view }); }",
      },
    ],
  },
  {
    mistake: 'VR-SILENT-MOVE',
    edits: [
      { find: "ctx.broadcast({ type: 'StartViewChange', view });", replace: '' },
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          "if (message.view > state.view) ctx.broadcast({ type: 'StartViewChange', view: message.view });\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }",
      },
    ],
  },
  {
    mistake: 'VR-SILENT-MOVE',
    step: 2,
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          "if (message.view > state.view) { state.view = message.view; state.status = 'view-change'; delete state.own['collected']; }\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }",
      },
    ],
  },
  {
    mistake: 'VR-FIRST-UNCOUNTED',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          'const isHigher = message.view > state.view;\n  if (!joinViewChange(state, message.view, ctx) || isHigher) return;\n  const { joined }',
      },
    ],
  },
  {
    mistake: 'VR-FINISHED-CHANGE',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          'joinViewChange(state, message.view, ctx);\n  if (message.view !== state.view) return;\n  const { joined }',
      },
    ],
  },
  {
    mistake: 'VR-MOVES-AGAIN',
    edits: [
      {
        find: "view > state.view && state.status !== 'recovering'",
        replace: "view >= state.view && state.status !== 'recovering'",
      },
    ],
    checkpointEdits: [{ find: 'if (view > state.view)', replace: 'if (view >= state.view)' }],
  },
  {
    mistake: 'VR-MOVES-AGAIN',
    edits: [
      {
        find: "view > state.view && state.status !== 'recovering'",
        replace:
          "(view > state.view && state.status !== 'recovering') || (view === state.view && state.status === 'normal')",
      },
    ],
    checkpointEdits: [
      {
        find: 'if (view > state.view)',
        replace: "if (view > state.view || (view === state.view && state.status === 'normal'))",
      },
    ],
  },
  {
    mistake: 'VR-STUCK',
    edits: [
      {
        find: 'joinViewChange(state, state.view + 1, ctx);',
        replace: "if (state.status === 'normal') joinViewChange(state, state.view + 1, ctx);",
      },
    ],
  },
  { mistake: 'VR-STUCK', edits: [{ find: 'state.view + 1', replace: 'state.lastNormalView + 1' }] },
  { mistake: 'VR-SELF-REPORT', edits: [{ find: ' && primary !== ctx.id', replace: '' }] },
  {
    mistake: 'VR-REPORTS-ONCE',
    edits: [
      {
        find: 'primary !== ctx.id) ctx.send(primary, makeDoViewChange(state));',
        replace:
          "primary !== ctx.id && !state.own['hasSent']) { state.own['hasSent'] = true; ctx.send(primary, makeDoViewChange(state)); }",
      },
    ],
  },
  {
    mistake: 'VR-WRONG-PRIMARY',
    edits: [
      {
        find: 'const primary = ctx.primaryOf(state.view);',
        replace: 'const primary = ctx.primaryOf(state.lastNormalView);',
      },
    ],
  },
  {
    mistake: 'VR-WRONG-PRIMARY',
    edits: [
      {
        find: 'ctx.send(primary, makeDoViewChange(state));',
        replace: 'ctx.send(message.replica, makeDoViewChange(state));',
      },
    ],
  },
  {
    mistake: 'VR-WRONG-PRIMARY',
    edits: [
      { find: 'ctx.send(primary, makeDoViewChange(state));', replace: 'ctx.broadcast(makeDoViewChange(state));' },
    ],
  },
  { mistake: 'VR-NO-STATUS', edits: [{ find: "state.status = 'view-change';", replace: '' }] },
  {
    mistake: 'VR-NO-JOIN',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace: "if (message.view !== state.view || state.status !== 'view-change') return;\n  const { joined }",
      },
    ],
  },
  {
    mistake: 'VR-NO-JOIN',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace:
          "if (state.status === 'view-change' && message.view > state.view) return;\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }",
      },
    ],
  },
  {
    mistake: 'VR-NO-JOIN',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { joined }',
        replace: 'if (!joinViewChange(state, Math.min(message.view, state.view + 1), ctx)) return;\n  const { joined }',
      },
    ],
  },
  {
    mistake: 'VR-NO-JOIN',
    step: 2,
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace: "if (message.view !== state.view || state.status !== 'view-change') return;\n  const { logs }",
      },
    ],
  },
  { mistake: 'VR-MANY-LOGS', edits: [{ find: 'logs.size < ctx.f', replace: 'logs.size <= ctx.f' }] },
  { mistake: 'VR-FEW-LOGS', edits: [{ find: 'if (logs.size < ctx.f) return;', replace: '' }] },
  {
    mistake: 'VR-FEW-LOGS',
    edits: [{ find: 'logs.size < ctx.f', replace: 'logs.size < ctx.f && collected(state).joined.size < ctx.f' }],
  },
  {
    mistake: 'VR-STARTS-AGAIN',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          'joinViewChange(state, message.view, ctx);\n  if (message.view !== state.view) return;\n  const { logs }',
      },
    ],
  },
  {
    mistake: 'VR-STARTS-AGAIN',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          'joinViewChange(state, message.view, ctx);\n  if (message.view !== state.view) return;\n  const { logs }',
      },
      { find: 'state.own = {};', replace: '' },
      {
        find: 'const reports = [makeDoViewChange(state), ...logs.values()];',
        replace:
          'if (!logs.has(ctx.id)) logs.set(ctx.id, structuredClone(makeDoViewChange(state)));\n  const reports = [...logs.values()];',
      },
    ],
  },
  {
    mistake: 'VR-FIRST-LOG-LOST',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs }',
        replace:
          'const isHigher = message.view > state.view;\n  if (!joinViewChange(state, message.view, ctx) || isHigher) return;\n  const { logs }',
      },
    ],
  },
  { mistake: 'VR-TIE', edits: [{ find: 'return a.log.length > b.log.length;', replace: 'return false;' }] },
  { mistake: 'VR-TIE', edits: [{ find: 'return a.log.length > b.log.length;', replace: 'return true;' }] },
  {
    mistake: 'VR-TIE',
    edits: [{ find: 'return a.log.length > b.log.length;', replace: 'return a.log.length < b.log.length;' }],
  },
  {
    mistake: 'VR-TIE',
    edits: [{ find: 'return a.log.length > b.log.length;', replace: 'return a.commitNumber > b.commitNumber;' }],
  },
  { mistake: 'VR-LOG-NOT-ADOPTED', edits: [{ find: 'state.log = source.log;', replace: '' }] },
  {
    mistake: 'VR-LOG-NOT-ADOPTED',
    edits: [
      {
        find: 'state.log = source.log;',
        replace: 'if (source.log.length > state.log.length) state.log = source.log;',
      },
    ],
  },
  {
    mistake: 'VR-LOG-NOT-ADOPTED',
    step: 3,
    edits: [
      {
        find: 'enterView(state, message);',
        replace: '{ const { log } = state; enterView(state, message); state.log = log; }',
      },
    ],
  },
  {
    mistake: 'VR-LOG-NOT-ADOPTED',
    step: 3,
    edits: [
      {
        find: 'enterView(state, message);',
        replace:
          'enterView(state, { ...message, log: message.log.length < state.log.length ? state.log : message.log });',
      },
    ],
  },
  {
    mistake: 'VR-CUT-LOG',
    edits: [{ find: 'state.log = source.log;', replace: 'state.log = source.log.slice(0, source.commitNumber);' }],
  },
  {
    mistake: 'VR-CUT-LOG',
    step: 3,
    edits: [
      {
        find: 'enterView(state, message);',
        replace: 'enterView(state, { ...message, log: message.log.slice(0, message.commitNumber) });',
      },
    ],
  },
  { mistake: 'VR-NO-START-VIEW', edits: [{ find: 'ctx.broadcast(startView);', replace: '' }] },
  {
    mistake: 'VR-NO-START-VIEW',
    edits: [
      {
        find: 'ctx.broadcast(startView);',
        replace: 'for (const replica of logs.keys()) ctx.send(replica, startView);',
      },
    ],
  },
  { mistake: 'VR-NOT-NORMAL', edits: [{ find: "state.status = 'normal';", replace: '' }] },
  {
    mistake: 'VR-NOT-NORMAL',
    step: 3,
    edits: [
      {
        find: 'enterView(state, message);',
        replace: '{ const { status } = state; enterView(state, message); state.status = status; }',
      },
    ],
  },
  {
    mistake: 'VR-NOT-NORMAL',
    step: 4,
    edits: [
      {
        find: 'enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 });',
        replace:
          '{ const { status } = state; enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 }); state.status = status; }',
      },
    ],
  },
  {
    mistake: 'VR-COMMIT-IGNORED',
    edits: [
      {
        find: 'enterView(state, message);',
        replace: '{ const { commitNumber } = state; enterView(state, message); state.commitNumber = commitNumber; }',
      },
    ],
  },
  {
    mistake: 'VR-COMMIT-IGNORED',
    step: 4,
    edits: [
      {
        find: 'enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 });',
        replace:
          '{ const { commitNumber } = state; enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 }); state.commitNumber = commitNumber; }',
      },
    ],
  },
  { mistake: 'VR-VIEW-NOT-SET', edits: [{ find: 'state.view = source.view;', replace: '' }] },
  {
    mistake: 'VR-VIEW-NOT-SET',
    step: 4,
    edits: [
      {
        find: 'enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 });',
        replace:
          '{ const { view } = state; enterView(state, { view, log: fromPrimary.log ?? [], commitNumber: fromPrimary.commitNumber ?? 0 }); state.view = view; }',
      },
    ],
  },
  {
    mistake: 'VR-HIGHER-ONLY',
    edits: [
      { find: "message.view > state.view || state.status === 'view-change'", replace: 'message.view > state.view' },
    ],
  },
  {
    mistake: 'VR-NO-GET-STATE',
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace: "if (view > _state.view) ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  { mistake: 'VR-OWN-NONCE', edits: [{ find: 'nonce: message.nonce', replace: 'nonce: state.nonce' }] },
  {
    mistake: 'VR-BACKUP-SILENT',
    edits: [
      {
        find: "state.status !== 'normal'",
        replace: "state.status !== 'normal' || ctx.primaryOf(state.view) !== ctx.id",
      },
    ],
  },
  {
    mistake: 'VR-PARTIAL-RESPONSE',
    edits: [{ find: '{ ...response, log, commitNumber }', replace: '{ ...response, log }' }],
  },
  {
    mistake: 'VR-PARTIAL-RESPONSE',
    edits: [
      {
        find: '{ ...response, log, commitNumber }',
        replace: '{ ...response, log: log.slice(0, commitNumber), commitNumber }',
      },
    ],
  },
  {
    mistake: 'VR-RECOVERY-MOVES',
    edits: [
      {
        find: 'else joinViewChange(',
        replace: "if (state.status === 'recovering') state.status = 'view-change';\n  joinViewChange(",
      },
    ],
    checkpointEdits: [{ find: 'else joinViewChange(', replace: 'joinViewChange(' }],
  },
  {
    mistake: 'VR-RETRY-FORGETS',
    edits: [
      {
        find: "ctx.broadcast({ type: 'Recovery', nonce: state.nonce });",
        replace: "{ delete state.own['collected']; ctx.broadcast({ type: 'Recovery', nonce: state.nonce }); }",
      },
    ],
  },
  {
    mistake: 'VR-ZERO-COMMIT',
    edits: [{ find: 'fromPrimary?.view !== view', replace: 'fromPrimary?.view !== view || !fromPrimary.commitNumber' }],
  },
  {
    mistake: 'VR-LATE-PRIMARY',
    edits: [{ find: 'responses.size <= ctx.f', replace: 'responses.size !== ctx.f + 1' }],
  },
  {
    mistake: 'VR-PRIMARY-LAST',
    edits: [{ find: 'fromPrimary?.view !== view', replace: 'fromPrimary?.view !== view || fromPrimary !== message' }],
  },
  {
    mistake: 'VR-FIRST-RESPONSE',
    edits: [
      {
        find: 'message.view < (responses.get(message.replica)?.view ?? 0)',
        replace: 'responses.has(message.replica)',
      },
    ],
  },
  {
    mistake: 'VR-RECOVERS-AGAIN',
    edits: [{ find: "state.status !== 'recovering' || message.nonce", replace: 'message.nonce' }],
  },
  {
    mistake: 'VR-MANY-RESPONSES',
    edits: [{ find: 'responses.size <= ctx.f', replace: 'responses.size <= ctx.f + 1' }],
  },
  {
    mistake: 'VR-RESTART-REMNANT',
    edits: [
      {
        find: 'const view = Math.max(...[...responses.values()].map((response) => response.view));',
        replace: "const view = state.own['highest'] as number;",
      },
      {
        find: 'responses.set(message.replica, message);',
        replace:
          "responses.set(message.replica, message);\n  state.own['highest'] = Math.max(Number(state.own['highest'] ?? 0), message.view);",
      },
    ],
  },
  {
    mistake: 'VR-RESTART-REMNANT',
    edits: [
      {
        find: 'logs.set(message.replica, message);',
        replace:
          "logs.set(message.replica, message);\n  const seen = (state.own['seen'] ??= []) as DoViewChange[];\n  seen.push(message);",
      },
      { find: '...logs.values()]', replace: '...seen.filter(({ view }) => view === state.view)]' },
    ],
  },
  {
    mistake: 'VR-NOTHING-COLLECTED',
    edits: [
      {
        find: "if (state.status === 'view-change') collected(state).logs",
        replace: "(state.own['collected'] as Collected).logs",
      },
    ],
  },
  {
    about: 'compares the number of responses as text',
    step: 4,
    edits: [{ find: 'responses.size <= ctx.f', replace: 'String(responses.size) <= String(ctx.f)' }],
  },
  {
    about: 'awaits between checking the view and starting it',
    step: 2,
    design: 'per-peer',
    edits: [
      { find: 'export function onDoViewChange', replace: 'export async function onDoViewChange' },
      {
        find: 'updatePeer(state, replica, { vote: message });',
        replace: 'await ctx.persist(); updatePeer(state, replica, { vote: message });',
      },
    ],
  },
  {
    mistake: 'VR-EARLY-REPORT',
    edits: [{ find: 'joined.size === ctx.f', replace: 'joined.size === 1' }],
  },
  {
    mistake: 'VR-EARLY-REPORT',
    edits: [
      {
        find: "ctx.broadcast({ type: 'StartViewChange', view });",
        replace:
          "ctx.broadcast({ type: 'StartViewChange', view });\n    if (ctx.primaryOf(view) !== ctx.id) ctx.send(ctx.primaryOf(view), makeDoViewChange(state));",
      },
    ],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [
      {
        find: 'Math.max(...reports.map((report) => report.commitNumber))',
        replace: 'Math.max(state.commitNumber, mostRecent.commitNumber)',
      },
    ],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [{ find: 'Math.max(...reports.map((report) => report.commitNumber))', replace: 'mostRecent.commitNumber' }],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [
      { find: 'Math.max(...reports.map((report) => report.commitNumber))', replace: 'mostRecent.commitNumber' },
      { find: 'Math.max(state.commitNumber, source.commitNumber)', replace: 'source.commitNumber' },
    ],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [{ find: 'Math.max(...reports.map((report) => report.commitNumber))', replace: 'state.commitNumber' }],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [
      {
        find: 'Math.max(...reports.map((report) => report.commitNumber))',
        replace: 'Math.max(...[...logs.values()].map((report) => report.commitNumber))',
      },
      { find: 'Math.max(state.commitNumber, source.commitNumber)', replace: 'source.commitNumber' },
    ],
  },
  {
    mistake: 'VR-COMMIT-NUMBER',
    edits: [
      {
        find: 'Math.max(...reports.map((report) => report.commitNumber))',
        replace: 'Math.min(...reports.map((report) => report.commitNumber))',
      },
    ],
  },
  {
    mistake: 'VR-CHANGING-ONLY',
    edits: [
      {
        find: "message.view > state.view || state.status === 'view-change'",
        replace: "state.status === 'view-change'",
      },
    ],
  },
  {
    mistake: 'VR-CHANGING-ONLY',
    edits: [
      {
        find: "message.view > state.view || state.status === 'view-change'",
        replace: "message.view === state.view && state.status === 'view-change'",
      },
    ],
  },
  {
    mistake: 'VR-GET-STATE-VIEW',
    edits: [{ find: 'ctx.send(ctx.primaryOf(view), {', replace: 'ctx.send(ctx.primaryOf(_state.view), {' }],
  },
  {
    mistake: 'VR-GET-STATE-VIEW',
    edits: [{ find: "type: 'GetState', view }", replace: "type: 'GetState', view: _state.view }" }],
  },
  {
    mistake: 'VR-ASKS-ONCE',
    edits: [
      {
        find: "ctx.broadcast({ type: 'Recovery', nonce: state.nonce });",
        replace:
          "{ if (!state.own['hasAsked']) ctx.broadcast({ type: 'Recovery', nonce: state.nonce }); state.own['hasAsked'] = true; }",
      },
    ],
  },
  {
    mistake: 'VR-FORGETS-ALL',
    edits: [{ find: 'logs.delete(replica)', replace: 'logs.clear()' }],
  },
  {
    mistake: 'VR-FORGETS-ALL',
    edits: [{ find: 'responses.delete(replica)', replace: 'responses.clear()' }],
  },
  {
    mistake: 'VR-FORGETS-ALL',
    edits: [
      { find: 'logs.delete(replica)', replace: 'logs.clear()' },
      { find: 'responses.delete(replica)', replace: 'responses.clear()' },
    ],
  },
  {
    mistake: 'VR-FORGETS-ALL',
    edits: [
      {
        find: "if (state.status === 'view-change') collected(state).logs.delete(replica);",
        replace: "delete state.own['collected'];",
      },
    ],
  },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [{ find: 'fromPrimary?.view !== view', replace: '!fromPrimary?.log' }],
  },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [
      {
        find: 'const view = Math.max(...[...responses.values()].map((response) => response.view));',
        replace:
          'const view = Math.max(0, ...[...responses.values()].filter(({ log }) => log).map((response) => response.view));',
      },
    ],
  },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [
      {
        find: 'const view = Math.max(...[...responses.values()].map((response) => response.view));',
        replace: 'const view = [...responses.values()].find(({ log }) => log)?.view ?? 0;',
      },
    ],
  },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [
      {
        find: 'responses.get(ctx.primaryOf(view));',
        replace: '[...responses.values()].find((response) => response.view === view);',
      },
    ],
  },
  {
    mistake: 'VR-OLD-PRIMARY',
    edits: [{ find: 'responses.get(ctx.primaryOf(view));', replace: 'responses.get(ctx.primaryOf(view)) ?? message;' }],
  },
  {
    about: 'answers a StartViewChange with a StartView before it has entered the view',
    edits: [
      {
        find: 'const { joined } = collected(state);',
        replace:
          "if (ctx.primaryOf(state.view) === ctx.id) ctx.send(message.replica, { type: 'StartView', view: state.view, log: state.log, commitNumber: state.commitNumber }); const { joined } = collected(state);",
      },
    ],
  },
  {
    about: "compares a StartView's view as text",
    step: 3,
    edits: [
      {
        find: "if (message.view > state.view || state.status === 'view-change') enterView",
        replace: "if (String(message.view) > String(state.view) || state.status === 'view-change') enterView",
      },
    ],
  },
  {
    about: 'sends at most 1,024 operations to a recovering replica',
    step: 6,
    edits: [
      { find: '{ ...response, log, commitNumber }', replace: '{ ...response, log: log.slice(-1024), commitNumber }' },
    ],
  },
  {
    mistake: 'VR-NO-RECOUNT',
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs } = collected(state);',
        replace:
          'const isHigher = message.view > state.view;\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs } = collected(state);',
      },
      { find: 'if (logs.size < ctx.f) return;', replace: 'if (isHigher || logs.size < ctx.f) return;' },
    ],
  },
  {
    mistake: 'VR-NO-RECOUNT',
    edits: [{ find: 'logs.size < ctx.f', replace: 'logs.size < ctx.f || collected(state).joined.size < ctx.f' }],
  },
];
