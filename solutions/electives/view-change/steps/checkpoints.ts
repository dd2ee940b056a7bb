/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 6,
    edits: [
      { find: '{ view, viewChanges, prePrepares } = message', replace: '{ view, viewChanges } = message' },
      {
        find: 'if (!prePrepares.every((proposal) => proposal.view === view && isValidPrePrepare(proposal, ctx))) return false;',
        replace: '',
      },
      { find: 'const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));', replace: '' },
      { find: 'return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));', replace: 'return true;' },
    ],
    shows: [/prepared a different request for that sequence number/, /from S2.*new-view\(view 1, from S2 S3 S4/],
  },
  {
    step: 5,
    edits: [
      {
        find: 'if (!isValidViewChange(state, message, ctx)) return;',
        replace: `// Store only valid messages. Otherwise one Byzantine replica could forge a quorum (§4.4).
  if (!isValidViewChange(state, message, ctx)) return;`,
      },
      {
        find: "if (state.status !== 'changing') return;",
        replace: `// In normal status, the node controls the timer.
  if (state.status !== 'changing') return;`,
      },
      {
        find: 'const received = Object.values(highest).sort((a, b) => (a.signer < b.signer ? -1 : 1));',
        replace: 'const received = Object.values(highest);',
      },
      {
        find: `const forThisView = received.filter(({ view }) => view === state.view);
  if (ctx.id === ctx.primaryOf(state.view) && forThisView.length >= state.config.quorum)
    startView(state.view, forThisView, ctx);`,
        replace: '',
      },
    ],
  },
  {
    step: 4,
    edits: [
      { find: "if (state.status !== 'changing') return;", replace: '' },
      { find: 'const received = Object.values(highest);', replace: '' },
      {
        find: 'if (received.filter(({ view }) => view >= state.view).length >= state.config.quorum) ctx.startTimer();',
        replace: '',
      },
      { find: 'state.timeoutMs *= 2;', replace: '' },
      { find: 'ctx.stopTimer();', replace: '' },
    ],
  },
];

export const doNothing = [
  {
    makeViewChange:
      "return ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: [] });",
    isValidViewChange: 'return true;',
    planNewView: 'return [];',
    isValidNewView: 'return true;',
  },
];
