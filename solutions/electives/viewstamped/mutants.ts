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
    second: true,
    edits: [
      {
        find: 'if (a.lastNormalView !== b.lastNormalView) return a.lastNormalView > b.lastNormalView;',
        replace: 'if (a.view !== b.view) return a.view > b.view;',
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
    second: true,
    edits: [{ find: 'state.lastNormalView = source.view;', replace: '' }],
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
    second: true,
    edits: [
      {
        find: 'view, log, lastNormalView, commitNumber };',
        replace: 'view, log: log.slice(0, commitNumber), lastNormalView, commitNumber };',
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
    second: true,
    edits: [{ find: ' || message.view < state.view) return;', replace: ') return;' }],
    checkpointEdits: [{ find: 'if (message.view < state.view) return;', replace: '' }],
  },
  { mistake: 'VR-OLD-VOTES', edits: [{ find: "delete state.own['collected'];", replace: '' }] },
  {
    mistake: 'VR-OLD-VOTES',
    second: true,
    edits: [{ find: 'return view === state.view &&', replace: 'return view <= state.view &&' }],
  },
  {
    mistake: 'VR-DUPLICATE',
    edits: [{ find: 'joined.add(message.replica);', replace: 'joined.add(String(joined.size));' }],
  },
  {
    mistake: 'VR-DUPLICATE',
    step: 2,
    second: true,
    edits: [
      {
        find: 'logs.set(message.replica, message);',
        replace: 'logs.set(logs.has(message.replica) ? String(logs.size) : message.replica, message);',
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
    second: true,
    edits: [
      { find: "state.status === 'recovering' || message.view < state.view", replace: 'message.view < state.view' },
    ],
  },
  {
    mistake: 'VR-PARTICIPATES',
    second: true,
    edits: [{ find: "state.status !== 'normal'", replace: "state.status === 'view-change'" }],
  },
  { mistake: 'VR-NONCE', edits: [{ find: ' || message.nonce !== state.nonce', replace: '' }] },
  {
    mistake: 'VR-NONCE',
    second: true,
    edits: [{ find: 'message.nonce !== state.nonce', replace: 'message.nonce > state.nonce' }],
  },
  { mistake: 'VR-COUNTS-ITSELF', edits: [{ find: 'responses.size <= ctx.f', replace: 'responses.size < ctx.f' }] },
  { mistake: 'VR-COUNTS-ITSELF', second: true, edits: [{ find: 'if (responses.size <= ctx.f) return;', replace: '' }] },
  { mistake: 'VR-OLD-PRIMARY', edits: [{ find: 'fromPrimary?.view !== view', replace: '!fromPrimary' }] },
  {
    mistake: 'VR-OLD-PRIMARY',
    second: true,
    edits: [{ find: 'Math.max(...[...responses.values()].map((response) => response.view))', replace: 'message.view' }],
  },
  {
    mistake: 'VR-RESTARTED-PEER',
    edits: [{ find: 'collected(state).logs.delete(replica)', replace: 'collected(state).joined.delete(replica)' }],
  },
  {
    mistake: 'VR-RESTARTED-PEER',
    second: true,
    edits: [{ find: "if (state.status === 'recovering') collected(state).responses.delete(replica);", replace: '' }],
  },
  {
    about: 'adopts the view and truncates before a state transfer, as the paper does',
    step: 3,
    edits: [
      {
        find: "ctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
        replace:
          "enterView(_state, { view, log: _state.log.slice(0, _state.commitNumber), commitNumber: 0 });\nctx.send(ctx.primaryOf(view), { type: 'GetState', view });",
      },
    ],
  },
  {
    about: 'responds to a Recovery during a view change',
    step: 4,
    edits: [{ find: "state.status !== 'normal'", replace: "state.status === 'recovering'" }],
  },
  {
    about: 'ignores its own log',
    step: 2,
    edits: [{ find: '[makeDoViewChange(state), ...logs.values()]', replace: '[...logs.values()]' }],
  },
  {
    about: 'lowers its commit number',
    step: 3,
    edits: [{ find: 'Math.max(state.commitNumber, source.commitNumber)', replace: 'source.commitNumber' }],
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
    about: 'sends its DoViewChange before a majority has announced the view',
    edits: [{ find: 'joined.size === ctx.f', replace: 'joined.size === 1' }],
  },
  {
    about: 'does not move again if a view change times out',
    edits: [{ find: 'else joinViewChange(', replace: "else if (state.status === 'normal') joinViewChange(" }],
  },
  {
    about: 'takes the commit number of the chosen log',
    edits: [
      {
        find: 'Math.max(...reports.map((report) => report.commitNumber))',
        replace: 'Math.max(state.commitNumber, mostRecent.commitNumber)',
      },
    ],
  },
  {
    about: 'ignores the StartView of a higher view in normal status',
    edits: [
      {
        find: "message.view > state.view || state.status === 'view-change'",
        replace: "state.status === 'view-change'",
      },
    ],
  },
  {
    about: 'asks its old primary for a missed view',
    edits: [{ find: 'ctx.send(ctx.primaryOf(view), {', replace: 'ctx.send(ctx.primaryOf(_state.view), {' }],
  },
  {
    about: 'broadcasts its Recovery only once',
    edits: [
      {
        find: "ctx.broadcast({ type: 'Recovery', nonce: state.nonce });",
        replace:
          "{ if (!state.own['hasAsked']) ctx.broadcast({ type: 'Recovery', nonce: state.nonce }); state.own['hasAsked'] = true; }",
      },
    ],
  },
  {
    about: 'discards all logs when one replica restarts',
    edits: [{ find: 'logs.delete(replica)', replace: 'logs.clear()' }],
  },
  {
    about: 'discards all responses when one replica restarts',
    edits: [{ find: 'responses.delete(replica)', replace: 'responses.clear()' }],
  },
  {
    about: "recovers from an older response of the latest view's primary",
    edits: [{ find: 'fromPrimary?.view !== view', replace: '!fromPrimary?.log' }],
  },
  {
    about: 'enters the view of a StartView while it recovers',
    edits: [
      { find: "state.status === 'recovering' || message.view < state.view", replace: 'message.view < state.view' },
    ],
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
    about: 'does not count the logs after a DoViewChange that makes it move',
    step: 2,
    edits: [
      {
        find: 'if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs } = collected(state);',
        replace:
          'const isHigher = message.view > state.view;\n  if (!joinViewChange(state, message.view, ctx)) return;\n  const { logs } = collected(state);',
      },
      { find: 'if (logs.size < ctx.f) return;', replace: 'if (isHigher || logs.size < ctx.f) return;' },
    ],
  },
];
