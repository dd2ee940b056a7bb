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
    second: true,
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
    second: true,
    edits: [{ find: ' && isValidCertificate(state, certificate, ctx)', replace: '' }],
  },
  { mistake: 'VC-COUNT', edits: [{ find: 'countSigners(votes)', replace: 'votes.length' }] },
  { mistake: 'VC-COUNT', second: true, edits: [{ find: ' && vote.signer !== ctx.primaryOf(view)', replace: '' }] },
  { mistake: 'VC-NOT-HIGHEST', edits: [{ find: '!known || prePrepare.view > known.view', replace: '!known' }] },
  {
    mistake: 'VC-NOT-HIGHEST',
    second: true,
    edits: [{ find: '!known || prePrepare.view > known.view', replace: '!known || prePrepare.view < known.view' }],
  },
  {
    mistake: 'VC-GAP',
    edits: [{ find: 'return plan;', replace: 'return plan.filter(({ seq }) => latest.has(seq));' }],
  },
  {
    mistake: 'VC-GAP',
    second: true,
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
    second: true,
    edits: [
      {
        find: 'Math.max(...viewChanges.map(({ checkpoint }) => checkpoint.seq))',
        replace: 'viewChanges[0]?.checkpoint.seq ?? 0',
      },
    ],
  },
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
    mistake: 'VC-TRUSTED',
    second: true,
    edits: [
      {
        find: 'ctx.digest(planNewView(viewChanges))',
        replace: 'ctx.digest(planNewView(viewChanges).slice(0, proposed.length))',
      },
    ],
  },
  { mistake: 'VC-QUORUM', second: true, edits: [{ find: ' && isValidNewView(state, message, ctx))', replace: ')' }] },
  { mistake: 'VC-QUORUM', edits: [{ find: 'countSigners(viewChanges)', replace: 'viewChanges.length' }] },
  {
    mistake: 'VC-QUORUM',
    second: true,
    edits: [{ find: 'report.view === view && isValidViewChange', replace: 'isValidViewChange' }],
  },
  { mistake: 'VC-FORCED', edits: [{ find: '[state.config.f] ?? 0', replace: '[state.config.f - 1] ?? 0' }] },
  {
    mistake: 'VC-FORCED',
    second: true,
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
    second: true,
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
    second: true,
    edits: [
      {
        find: 'received.filter(({ view }) => view >= state.view).length >= state.config.quorum',
        replace: 'received.filter(({ view }) => view === state.view).length >= state.config.quorum',
      },
    ],
  },
  { mistake: 'VC-EARLY-TIMER', edits: [{ find: 'ctx.stopTimer();', replace: 'ctx.stopTimer();\nctx.startTimer();' }] },
  { mistake: 'VC-EARLY-TIMER', second: true, edits: [{ find: 'ctx.stopTimer();', replace: '' }] },
  { mistake: 'VC-BACKOFF', edits: [{ find: 'state.timeoutMs *= 2;', replace: '' }] },
  {
    mistake: 'VC-BACKOFF',
    second: true,
    edits: [{ find: 'state.timeoutMs *= 2;', replace: 'state.timeoutMs = 400;' }],
  },
  {
    about: 'stays in normal status after a move',
    step: 4,
    edits: [{ find: "state.status = 'changing';", replace: '' }],
  },
  {
    about: 'starts its view again for a late message',
    step: 6,
    edits: [{ find: "if (state.status !== 'changing') return;", replace: '' }],
  },
  {
    about: 'stores invalid messages',
    step: 4,
    edits: [{ find: 'if (!isValidViewChange(state, message, ctx)) return;', replace: '' }],
  },
  { about: 'trusts checkpoints', step: 2, edits: [{ find: ' || !ctx.isStable(message.checkpoint)', replace: '' }] },
  {
    about: 'restarts a running timer',
    step: 5,
    edits: [{ find: 'ctx.startTimer();', replace: '{ ctx.stopTimer(); ctx.startTimer(); }' }],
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
    about: 'accepts a certificate from the requested view',
    edits: [{ find: 'view < message.view', replace: 'view <= message.view' }],
  },
  {
    about: 'accepts a certificate at the checkpoint',
    edits: [{ find: 'seq > message.checkpoint.seq', replace: 'seq >= message.checkpoint.seq' }],
  },
  {
    about: 'rejects a certificate that its own checkpoint covers',
    edits: [
      { find: 'seq > message.checkpoint.seq', replace: 'seq > message.checkpoint.seq && seq > state.checkpoint.seq' },
    ],
  },
  {
    about: 'counts prepares from another view',
    edits: [{ find: 'vote.view === view && vote.seq', replace: 'vote.seq' }],
  },
  {
    about: 'counts prepares for another number',
    edits: [{ find: 'vote.seq === seq && vote.digest', replace: 'vote.digest' }],
  },
  {
    about: 'ignores the certificate of a null request',
    edits: [
      {
        find: 'prePrepare.view > known.view',
        replace: '(prePrepare.request !== null && prePrepare.view > known.view)',
      },
    ],
  },
  {
    about: 'follows only f + 1 requests for the same view',
    edits: [
      {
        find: 'supportedView > state.view',
        replace: 'supportedView > state.view && views.filter((view) => view === supportedView).length > state.config.f',
      },
    ],
  },
  {
    about: 'leaves the timer running when it moves',
    edits: [{ find: 'ctx.stopTimer();', replace: '' }],
  },
  {
    about: 'starts its view with requests for higher views',
    edits: [{ find: '({ view }) => view === state.view', replace: '({ view }) => view >= state.view' }],
  },
  {
    about: 'enters only a view that it is changing to',
    edits: [{ find: '(isAwaited || message.view > state.view)', replace: 'isAwaited' }],
  },
  {
    about: 'accepts pre-prepares of another view in a NEW-VIEW',
    edits: [{ find: 'proposal.view === view && isValid', replace: 'isValid' }],
  },
  {
    about: 'rejects a NEW-VIEW as invalid if it has passed that view',
    edits: [{ find: '!isFromPrimary(message, ctx)', replace: 'view < state.view || !isFromPrimary(message, ctx)' }],
  },
  {
    about: "lets a late VIEW-CHANGE replace its signer's higher one",
    edits: [{ find: 'message.view <= (highest', replace: 'message.view === (highest' }],
  },
  {
    about: "keeps every VIEW-CHANGE, and follows one signer's requests for f + 1 views",
    design: 'full-log',
    edits: [{ find: 'countSigners(ahead())', replace: 'ahead().length' }],
  },
  {
    about: 'makes only one of several moves in a call',
    design: 'full-log',
    edits: [{ find: 'while (countSigners(', replace: 'if (countSigners(' }],
  },
  {
    about: 'keeps every VIEW-CHANGE, and counts one signer twice to start its timer',
    design: 'full-log',
    edits: [
      {
        find: 'countSigners(logOf(state).filter((report) => report.view >= view))',
        replace: 'logOf(state).filter((report) => report.view >= view).length',
      },
    ],
  },
  {
    about: 'starts the timer in normal status for a late VIEW-CHANGE',
    step: 6,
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
    about: 'rejects a NEW-VIEW that gives the number of its own prepared request to another request',
    step: 7,
    edits: [
      {
        find: 'const proposed = prePrepares.map(',
        replace:
          'const isReplaced = ({ prePrepare: own }: PreparedCertificate): boolean =>\n    prePrepares.some(({ seq, request, digest }) => seq === own.seq && request !== null && digest !== own.digest);\n  if (state.prepared.some(isReplaced)) return false;\n  const proposed = prePrepares.map(',
      },
    ],
  },
  {
    about: 'rejects a VIEW-CHANGE whose certificate conflicts with its own',
    step: 2,
    edits: [
      {
        find: 'const { view, seq } = certificate.prePrepare;',
        replace:
          'const { view, seq, digest } = certificate.prePrepare;\n    if (state.prepared.some(({ prePrepare: own }) => own.seq === seq && own.digest !== digest)) return false;',
      },
    ],
  },
];
