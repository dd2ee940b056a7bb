import type { Trap } from '../trap.ts';

export const traps: readonly Trap[] = [
  {
    about: 'trusts the new primary’s pre-prepares',
    edits: [
      {
        find: 'if (!prePrepares.every((proposal) => proposal.view === view && isValidPrePrepare(proposal, ctx))) return false;',
        replace: '',
      },
      { find: 'const proposed = prePrepares.map(({ seq, request }) => ({ seq, request }));', replace: '' },
      { find: 'return ctx.digest(proposed) === ctx.digest(planNewView(viewChanges));', replace: 'return true;' },
    ],
    writtenInStep: 5,
    brokenInStep: 6,
    test: 'keeps a committed request in every order of a lying view change',
    shows: [/COMMIT-KEPT/, /S2 ──new-view\(view 1, from S2 S3 S4/, /pre-prepares are not fully verified/],
  },
];
