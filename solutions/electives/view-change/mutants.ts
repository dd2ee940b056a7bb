import type { Mutants } from '#mistake';

/** Bugs injected into the reference and the accepted designs. The hidden suites must detect each of them. */
export const mutants: Mutants = [
  {
    mistake: 'VC-OMITTED',
    edits: [
      {
        find: 'prepared: state.prepared }',
        replace: 'prepared: state.prepared.filter(({ prePrepare }) => prePrepare.seq > state.lastExecuted) }',
      },
    ],
  },
  {
    mistake: 'VC-OMITTED',
    edits: [
      {
        find: 'prepared: state.prepared }',
        replace: 'prepared: state.prepared.filter(({ prePrepare }) => prePrepare.view === view - 1) }',
      },
    ],
  },
  { mistake: 'VC-NESTED', edits: [{ find: 'ctx.verify(vote) && ', replace: '' }] },
  {
    mistake: 'VC-NESTED',
    edits: [{ find: ' && isValidCertificate(state, certificate, ctx)', replace: '' }],
  },
  {
    mistake: 'VC-NESTED',
    edits: [
      {
        find: 'return isValidPrePrepare(prePrepare, ctx) &&',
        replace:
          'return prePrepare.signer === ctx.primaryOf(view) && prePrepare.digest === ctx.digest(prePrepare.request) &&',
      },
    ],
  },
  {
    mistake: 'VC-NESTED',
    edits: [
      {
        find: 'return isValidPrePrepare(prePrepare, ctx) &&',
        replace:
          'return prePrepare.signer === ctx.primaryOf(view) && prePrepare.digest === ctx.digest(prePrepare.request) &&',
      },
      { find: 'ctx.verify(vote) && ', replace: '' },
    ],
  },
  { mistake: 'VC-COUNT', edits: [{ find: 'countSigners(votes)', replace: 'votes.length' }] },
  { mistake: 'VC-COUNT', edits: [{ find: ' && vote.signer !== ctx.primaryOf(view)', replace: '' }] },
  { mistake: 'VC-COUNT', edits: [{ find: '>= 2 * state.config.f', replace: '>= state.config.f' }] },
  { mistake: 'VC-COUNT', edits: [{ find: '>= 2 * state.config.f', replace: '>= state.config.f + 1' }] },
  { mistake: 'VC-NOT-HIGHEST', edits: [{ find: '!known || prePrepare.view > known.view', replace: '!known' }] },
  {
    mistake: 'VC-NOT-HIGHEST',
    edits: [{ find: '!known || prePrepare.view > known.view', replace: '!known || prePrepare.view < known.view' }],
  },
  { mistake: 'VC-NOT-HIGHEST', edits: [{ find: '!known || prePrepare.view > known.view', replace: 'true' }] },
  {
    mistake: 'VC-GAP',
    edits: [{ find: 'return plan;', replace: 'return plan.filter(({ seq }) => latest.has(seq));' }],
  },
  {
    mistake: 'VC-GAP',
    edits: [
      { find: 'seq = checkpointSeq + 1', replace: 'seq = Math.max(checkpointSeq + 1, Math.min(...latest.keys()))' },
    ],
  },
  {
    mistake: 'VC-CHECKPOINT',
    edits: [
      {
        find: 'Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq))',
        replace: 'Math.min(...viewChanges.map(({ checkpoint }) => checkpoint.seq))',
      },
    ],
  },
  {
    mistake: 'VC-CHECKPOINT',
    edits: [
      {
        find: 'Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq))',
        replace: 'viewChanges[0]?.checkpoint.seq ?? 0',
      },
    ],
  },
  {
    mistake: 'VC-CHECKPOINT',
    edits: [{ find: 'Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq))', replace: '0' }],
  },
  { mistake: 'VC-CHECKPOINT', edits: [{ find: 'seq = checkpointSeq + 1', replace: 'seq = checkpointSeq' }] },
  {
    mistake: 'VC-TRUSTED',
    edits: [
      {
        find: 'ctx.digest(proposed) === ctx.digest(planNewView(viewChanges))',
        replace: 'proposed.length === planNewView(viewChanges).length',
      },
    ],
  },
  {
    mistake: 'VC-PLAN-LENGTH',
    edits: [
      {
        find: 'ctx.digest(planNewView(viewChanges))',
        replace: 'ctx.digest(planNewView(viewChanges).slice(0, proposed.length))',
      },
    ],
  },
  {
    mistake: 'VC-PLAN-LENGTH',
    edits: [
      {
        find: 'ctx.digest(proposed) ===',
        replace: 'ctx.digest(proposed.slice(0, planNewView(viewChanges).length)) ===',
      },
    ],
  },
  {
    mistake: 'VC-PLAN-LENGTH',
    edits: [
      {
        find: 'ctx.digest(proposed) === ctx.digest(planNewView(viewChanges))',
        replace: 'proposed.every((one) => planNewView(viewChanges).some((due) => ctx.digest(due) === ctx.digest(one)))',
      },
    ],
  },
  { mistake: 'VC-QUORUM', edits: [{ find: ' && isValidNewView(state, message, ctx))', replace: ')' }] },
  { mistake: 'VC-QUORUM', edits: [{ find: 'countSigners(viewChanges)', replace: 'viewChanges.length' }] },
  {
    mistake: 'VC-QUORUM',
    edits: [{ find: 'report.view === view && isValidViewChange', replace: 'isValidViewChange' }],
  },
  {
    mistake: 'VC-QUORUM',
    edits: [{ find: 'report.view === view && isValidViewChange(state, report, ctx)', replace: 'report.view === view' }],
  },
  {
    mistake: 'VC-QUORUM',
    edits: [
      {
        find: 'report.view === view && isValidViewChange(state, report, ctx)',
        replace: 'report.view === view && ctx.verify(report)',
      },
    ],
  },
  { mistake: 'VC-QUORUM', edits: [{ find: 'report.view === view &&', replace: 'report.view >= view &&' }] },
  {
    mistake: 'VC-QUORUM',
    edits: [
      {
        find: 'countSigners(viewChanges) < state.config.quorum',
        replace: 'countSigners(viewChanges) < 2 * state.config.f',
      },
    ],
  },
  { mistake: 'VC-FORCED', edits: [{ find: '[state.config.f] ?? 0', replace: '[state.config.f - 1] ?? 0' }] },
  {
    mistake: 'VC-FORCED',
    edits: [{ find: 'moveTo(state, supportedView, ctx)', replace: 'moveTo(state, Math.max(...views), ctx)' }],
  },
  {
    mistake: 'VC-REENTER',
    edits: [
      { find: "message.view === state.view && state.status === 'changing'", replace: 'message.view === state.view' },
    ],
  },
  {
    mistake: 'VC-REENTER',
    edits: [
      { find: "message.view === state.view && state.status === 'changing'", replace: "state.status === 'changing'" },
    ],
  },
  {
    mistake: 'VC-NO-TIMER',
    edits: [
      { find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum', replace: 'false' },
    ],
  },
  {
    mistake: 'VC-NO-TIMER',
    edits: [
      { find: 'if (supportedView > state.view) moveTo', replace: 'if (supportedView > state.view) return moveTo' },
    ],
  },
  {
    mistake: 'VC-TIMER-EXACT',
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace: 'received.filter(({ view }) => view === state.view).length >= state.config.quorum',
      },
    ],
  },
  { mistake: 'VC-EARLY-TIMER', edits: [{ find: 'ctx.stopTimer();', replace: 'ctx.stopTimer();\nctx.startTimer();' }] },
  { mistake: 'VC-EARLY-TIMER', edits: [{ find: 'ctx.stopTimer();', replace: '' }] },
  { mistake: 'VC-BACKOFF', edits: [{ find: 'state.timeoutMs *= 2;', replace: '' }] },
  {
    mistake: 'VC-BACKOFF',
    edits: [{ find: 'state.timeoutMs *= 2;', replace: 'state.timeoutMs = 400;' }],
  },
  {
    mistake: 'VC-BACKOFF',
    edits: [
      { find: 'state.timeoutMs *= 2;', replace: '' },
      {
        find: 'moveTo(state, state.view + 1, ctx);',
        replace: 'state.timeoutMs *= 2;\n  moveTo(state, state.view + 1, ctx);',
      },
    ],
  },
  {
    mistake: 'VC-NO-STATUS',
    edits: [{ find: "state.status = 'changing';", replace: '' }],
  },
  {
    mistake: 'VC-AFTER-ENTERING',
    edits: [{ find: "if (state.status !== 'changing') return;", replace: '' }],
  },
  {
    mistake: 'VC-INVALID-COUNTS',
    edits: [{ find: 'if (!isValidViewChange(state, message, ctx)) return;', replace: '' }],
  },
  { mistake: 'VC-UNSTABLE', edits: [{ find: ' || !ctx.isStable(message.checkpoint)', replace: '' }] },
  {
    mistake: 'VC-TIMER-RESTART',
    edits: [{ find: 'ctx.startTimer();', replace: '{ ctx.stopTimer(); ctx.startTimer(); }' }],
  },
  {
    mistake: 'VC-OWN-VIEW',
    edits: [{ find: "'view-change' as const, view,", replace: "'view-change' as const, view: state.view," }],
  },
  {
    mistake: 'VC-OWN-VIEW',
    edits: [{ find: "'view-change' as const, view,", replace: "'view-change' as const, view: state.view + 1," }],
  },
  {
    mistake: 'VC-UNSIGNED',
    edits: [
      {
        find: "ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared })",
        replace:
          "{ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared } as never",
      },
    ],
  },
  {
    mistake: 'VC-UNSIGNED',
    edits: [
      {
        find: "ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint, prepared: state.prepared })",
        replace:
          "{ ...ctx.sign({ type: 'view-change' as const, view, checkpoint: state.checkpoint }), prepared: state.prepared }",
      },
    ],
  },
  {
    mistake: 'VC-CLAIMED-NAME',
    edits: [{ find: 'countSigners(votes)', replace: 'new Set(votes.map(({ replica }) => replica)).size' }],
  },
  { mistake: 'VC-MANY-PREPARES', edits: [{ find: '>= 2 * state.config.f', replace: '>= state.config.quorum' }] },
  {
    mistake: 'VC-DIGEST',
    edits: [{ find: ' && prePrepare.digest === ctx.digest(prePrepare.request)', replace: '' }],
  },
  {
    mistake: 'VC-DIGEST',
    edits: [
      {
        find: 'prePrepare.digest === ctx.digest(prePrepare.request)',
        replace: '(prePrepare.request === null || prePrepare.digest === ctx.digest(prePrepare.request))',
      },
    ],
  },
  {
    mistake: 'VC-NOT-PRIMARY',
    edits: [
      {
        find: 'return isValidPrePrepare(prePrepare, ctx) &&',
        replace: 'return ctx.verify(prePrepare) && prePrepare.digest === ctx.digest(prePrepare.request) &&',
      },
    ],
  },
  {
    mistake: 'VC-WRONG-PRIMARY',
    edits: [
      {
        find: 'return view < message.view &&',
        replace: 'return certificate.prePrepare.signer === ctx.primaryOf(message.view) && view < message.view &&',
      },
    ],
  },
  {
    mistake: 'VC-WRONG-PRIMARY',
    edits: [{ find: 'vote.signer !== ctx.primaryOf(view)', replace: 'vote.signer !== ctx.primaryOf(state.view)' }],
  },
  { mistake: 'VC-OUTER-SIGNATURE', edits: [{ find: '!ctx.verify(message) || ', replace: '' }] },
  { mistake: 'VC-PLAN-END', edits: [{ find: 'seq <= lastSeq', replace: 'seq < lastSeq' }] },
  { mistake: 'VC-PLAN-END', edits: [{ find: 'Math.max(...latest.keys())', replace: 'latest.size' }] },
  {
    mistake: 'VC-PLAN-END',
    edits: [{ find: 'Math.max(...latest.keys())', replace: 'checkpointSeq + latest.size' }],
  },
  {
    mistake: 'VC-PLAN-END',
    edits: [{ find: 'Math.max(...latest.keys())', replace: 'Math.max(checkpointSeq + 1, ...latest.keys())' }],
  },
  {
    mistake: 'VC-PLAN-ORDER',
    edits: [
      {
        find: 'return plan;',
        replace:
          'const order = [...latest.keys()];\n  const rankOf = ({ seq }: Assignment): number => (latest.has(seq) ? order.indexOf(seq) : order.length);\n  return plan.sort((a, b) => rankOf(a) - rankOf(b));',
      },
    ],
  },
  { mistake: 'VC-SORT', edits: [{ find: 'sort((a, b) => b - a)', replace: 'sort((a, b) => a - b)' }] },
  { mistake: 'VC-SORT', edits: [{ find: 'sort((a, b) => b - a)', replace: 'sort().reverse()' }] },
  { mistake: 'VC-SORT', edits: [{ find: 'sort((a, b) => b - a)', replace: 'sort()' }] },
  { mistake: 'VC-LATE-JOIN', edits: [{ find: '[state.config.f] ?? 0', replace: '[state.config.f + 1] ?? 0' }] },
  {
    mistake: 'VC-ONE-VIEW',
    edits: [{ find: 'moveTo(state, supportedView, ctx)', replace: 'moveTo(state, state.view + 1, ctx)' }],
  },
  {
    mistake: 'VC-JOINS-ONCE',
    edits: [{ find: 'supportedView > state.view', replace: "supportedView > state.view && state.status === 'normal'" }],
  },
  {
    mistake: 'VC-FORGOTTEN',
    edits: [
      {
        find: 'highestViewChanges(state)[ctx.id] = own;',
        replace: "delete state.own['viewChanges'];\n  highestViewChanges(state)[ctx.id] = own;",
      },
    ],
  },
  {
    mistake: 'VC-FORGOTTEN',
    step: 6,
    edits: [
      {
        find: 'ctx.enterView(message);',
        replace: "{\n    delete state.own['viewChanges'];\n    ctx.enterView(message);\n  }",
      },
    ],
  },
  { mistake: 'VC-VIEW-NOT-SET', edits: [{ find: 'state.view = view;', replace: '' }] },
  { mistake: 'VC-SILENT-MOVE', edits: [{ find: 'ctx.broadcast(own);', replace: '' }] },
  {
    mistake: 'VC-SILENT-MOVE',
    edits: [
      { find: 'ctx.broadcast(own);', replace: '' },
      {
        find: 'moveTo(state, state.view + 1, ctx);',
        replace: 'moveTo(state, state.view + 1, ctx);\n  ctx.broadcast(makeViewChange(state, state.view, ctx));',
      },
    ],
  },
  {
    mistake: 'VC-SILENT-MOVE',
    edits: [
      {
        find: 'ctx.broadcast(own);',
        replace: 'if (ctx.primaryOf(view) !== ctx.id) ctx.send(ctx.primaryOf(view), own);',
      },
    ],
  },
  { mistake: 'VC-OWN-UNCOUNTED', edits: [{ find: 'highestViewChanges(state)[ctx.id] = own;', replace: '' }] },
  {
    mistake: 'VC-NO-TIMER',
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace:
          'received.filter(({ view, signer }) => signer !== ctx.id && view >= state.view).length >= state.config.quorum',
      },
    ],
  },
  {
    mistake: 'VC-NEW-VIEW-SIGNER',
    edits: [{ find: '!isFromPrimary(message, ctx)', replace: '!ctx.verify(message)' }],
  },
  {
    mistake: 'VC-NEW-VIEW-SIGNER',
    edits: [{ find: '!isFromPrimary(message, ctx)', replace: 'message.signer !== ctx.primaryOf(view)' }],
  },
  { mistake: 'VC-NEW-VIEW-SIGNER', edits: [{ find: '!isFromPrimary(message, ctx) || ', replace: '' }] },
  {
    mistake: 'VC-HIGHER-ONLY',
    edits: [{ find: '(isAwaited || message.view > state.view)', replace: 'message.view > state.view' }],
  },
  { mistake: 'VC-PRIMARY-OUTSIDE', edits: [{ find: 'ctx.enterView(newView);', replace: '' }] },
  { mistake: 'VC-NO-NEW-VIEW', edits: [{ find: 'ctx.broadcast(newView);', replace: '' }] },
  {
    mistake: 'VC-PRIMARY-WAITS',
    edits: [{ find: 'forThisView.length >= state.config.quorum', replace: 'forThisView.length > state.config.quorum' }],
  },
  {
    mistake: 'VC-PRIMARY-WAITS',
    edits: [
      {
        find: 'if (supportedView > state.view) moveTo',
        replace: 'const moves = supportedView > state.view;\n  if (moves) moveTo',
      },
      {
        find: 'if (ctx.id === ctx.primaryOf(state.view) &&',
        replace: 'if (!moves && ctx.id === ctx.primaryOf(state.view) &&',
      },
    ],
  },
  {
    mistake: 'VC-DIGEST-ONLY',
    edits: [
      {
        find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)',
        replace: 'proposal.view === view && isFromPrimary(proposal, ctx)',
      },
      { find: '({ seq, request }) => ({ seq, request })', replace: '({ seq, digest }) => ({ seq, digest })' },
      {
        find: 'ctx.digest(planNewView(viewChanges))',
        replace:
          'ctx.digest(planNewView(viewChanges).map(({ seq, request }) => ({ seq, digest: ctx.digest(request) })))',
      },
    ],
  },
  {
    mistake: 'VC-PROPOSAL-SEQ',
    edits: [
      {
        find: 'ctx.digest(proposed) === ctx.digest(planNewView(viewChanges))',
        replace:
          'ctx.digest(proposed.map(({ request }) => request)) === ctx.digest(planNewView(viewChanges).map(({ request }) => request))',
      },
    ],
  },
  {
    mistake: 'VC-STARTS-TWICE',
    edits: [
      {
        find: 'if (supportedView > state.view) moveTo',
        replace: 'const moves = supportedView > state.view;\n  if (moves) moveTo',
      },
      {
        find: 'startView(state.view, forThisView, ctx);',
        replace:
          '{\n    if (moves) startView(state.view, forThisView, ctx);\n    startView(state.view, forThisView, ctx);\n  }',
      },
    ],
  },
  {
    mistake: 'VC-UNCHECKED-EXTRA',
    edits: [
      {
        find: '!viewChanges.every((report) => report.view === view && isValidViewChange(state, report, ctx))',
        replace:
          'countSigners(viewChanges.filter((report) => report.view === view && isValidViewChange(state, report, ctx))) < state.config.quorum',
      },
    ],
  },
  {
    about: 'skips the prepares of a certificate if it has accepted one with the same view, number and digest',
    step: 2,
    edits: [
      {
        find: 'return isValidPrePrepare(prePrepare, ctx) && countSigners(votes) >= 2 * state.config.f;',
        replace: `const key = ['prepared', view, seq, digest].join(' ');
  if (countSigners(votes) >= 2 * state.config.f) state.own[key] = true;
  return isValidPrePrepare(prePrepare, ctx) && state.own[key] === true;`,
      },
    ],
  },
  {
    mistake: 'VC-VIEW-BOUND',
    edits: [{ find: 'view < message.view', replace: 'view <= message.view' }],
  },
  {
    mistake: 'VC-SEQ-BOUND',
    edits: [{ find: 'seq > message.checkpoint.seq', replace: 'seq >= message.checkpoint.seq' }],
  },
  {
    mistake: 'VC-RECEIVER-STATE',
    edits: [
      { find: 'seq > message.checkpoint.seq', replace: 'seq > message.checkpoint.seq && seq > state.checkpoint.seq' },
    ],
  },
  {
    mistake: 'VC-OTHER-PREPARE',
    edits: [{ find: 'vote.view === view && vote.seq', replace: 'vote.seq' }],
  },
  {
    mistake: 'VC-OTHER-PREPARE',
    edits: [{ find: 'vote.seq === seq && vote.digest', replace: 'vote.digest' }],
  },
  { mistake: 'VC-OTHER-PREPARE', edits: [{ find: ' && vote.digest === digest', replace: '' }] },
  { mistake: 'VC-OTHER-PREPARE', edits: [{ find: 'vote.view === view && vote.seq === seq && ', replace: '' }] },
  {
    mistake: 'VC-OTHER-PREPARE',
    edits: [{ find: 'vote.view === view && vote.seq === seq && vote.digest === digest', replace: 'vote' }],
  },
  {
    mistake: 'VC-NULL-IGNORED',
    edits: [
      {
        find: 'prePrepare.view > known.view',
        replace: '(prePrepare.request !== null && prePrepare.view > known.view)',
      },
    ],
  },
  {
    mistake: 'VC-SAME-VIEW',
    edits: [
      {
        find: 'supportedView > state.view',
        replace: 'supportedView > state.view && views.filter((view) => view === supportedView).length > state.config.f',
      },
    ],
  },
  {
    about: 'starts its view with requests for higher views',
    edits: [{ find: '({ view }) => view === state.view', replace: '({ view }) => view >= state.view' }],
  },
  {
    mistake: 'VC-AWAITED-ONLY',
    edits: [{ find: '(isAwaited || message.view > state.view)', replace: 'isAwaited' }],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [{ find: 'proposal.view === view && isValid', replace: 'isValid' }],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [{ find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)', replace: 'proposal' }],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [
      {
        find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)',
        replace: 'proposal.view === view && isFromPrimary(proposal, ctx)',
      },
    ],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [
      {
        find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)',
        replace: 'proposal.view === view && proposal.digest === ctx.digest(proposal.request)',
      },
    ],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [
      {
        find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)',
        replace: 'proposal.view === view && ctx.verify(proposal) && proposal.digest === ctx.digest(proposal.request)',
      },
    ],
  },
  {
    mistake: 'VC-PROPOSAL-FORM',
    edits: [
      {
        find: 'proposal.view === view && isValidPrePrepare(proposal, ctx)',
        replace:
          'proposal.view === view && proposal.signer === message.signer && proposal.digest === ctx.digest(proposal.request)',
      },
    ],
  },
  {
    mistake: 'VC-VALID-REJECTED',
    edits: [{ find: '!isFromPrimary(message, ctx)', replace: 'view < state.view || !isFromPrimary(message, ctx)' }],
  },
  {
    mistake: 'VC-VALID-REJECTED',
    edits: [
      {
        find: 'countSigners(viewChanges) < state.config.quorum',
        replace: 'countSigners(viewChanges) !== state.config.quorum',
      },
    ],
  },
  {
    mistake: 'VC-LATE-REPLACES',
    edits: [{ find: 'message.view <= (highest', replace: 'message.view === (highest' }],
  },
  {
    mistake: 'VC-FORCED',
    design: 'full-log',
    edits: [{ find: 'countSigners(ahead())', replace: 'ahead().length' }],
  },
  {
    mistake: 'VC-FORCED',
    edits: [{ find: 'moveTo(state, supportedView, ctx)', replace: 'moveTo(state, message.view, ctx)' }],
  },
  {
    about: 'makes only one of several moves in a call',
    design: 'full-log',
    edits: [{ find: 'while (countSigners(', replace: 'if (countSigners(' }],
  },
  {
    mistake: 'VC-EARLY-TIMER',
    design: 'full-log',
    edits: [
      {
        find: 'countSigners(logOf(state).filter((report) => report.view >= view))',
        replace: 'logOf(state).filter((report) => report.view >= view).length',
      },
    ],
  },
  {
    mistake: 'VC-EARLY-TIMER',
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace: 'received.filter(({ view }) => view >= state.view).length >= 2 * state.config.f',
      },
    ],
  },
  {
    mistake: 'VC-EARLY-TIMER',
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace: 'received.filter(({ view }) => view >= state.view).length > state.config.f',
      },
    ],
  },
  {
    mistake: 'VC-EARLY-TIMER',
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace: 'received.length >= state.config.quorum',
      },
    ],
  },
  {
    mistake: 'VC-AFTER-ENTERING',
    edits: [
      { find: "if (state.status !== 'changing') return;", replace: '' },
      {
        find: 'if (ctx.id === ctx.primaryOf(state.view) &&',
        replace: "if (state.status === 'changing' && ctx.id === ctx.primaryOf(state.view) &&",
      },
    ],
  },
  {
    about: 'ignores a VIEW-CHANGE that is more than 100 views ahead',
    step: 4,
    edits: [
      {
        find: 'const highest = highestViewChanges(state);',
        replace: 'if (message.view > state.view + 100) return;\n  const highest = highestViewChanges(state);',
      },
    ],
  },
  {
    mistake: 'VC-OWN-PLAN',
    edits: [
      {
        find: 'const proposed = prePrepares.map(',
        replace:
          'const isReplaced = ({ prePrepare: own }: PreparedCertificate): boolean =>\n    prePrepares.some(({ seq, request, digest }) => seq === own.seq && request !== null && digest !== own.digest);\n  if (state.prepared.some(isReplaced)) return false;\n  const proposed = prePrepares.map(',
      },
    ],
  },
  {
    mistake: 'VC-RECEIVER-STATE',
    edits: [
      {
        find: 'const { view, seq } = certificate.prePrepare;',
        replace:
          'const { view, seq, digest } = certificate.prePrepare;\n    if (state.prepared.some(({ prePrepare: own }) => own.seq === seq && own.digest !== digest)) return false;',
      },
    ],
  },
  {
    mistake: 'VC-RECEIVER-STATE',
    edits: [{ find: 'seq > message.checkpoint.seq', replace: 'seq > state.checkpoint.seq' }],
  },
  {
    mistake: 'VC-RECEIVER-STATE',
    edits: [{ find: '!ctx.verify(message) ||', replace: 'message.view <= state.view || !ctx.verify(message) ||' }],
  },
];
