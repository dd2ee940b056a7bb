import type { Trap } from '../trap.ts';

const fixedWait = [
  { find: 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', replace: '200' },
  { find: 'const RETRY_MIN_MS = 100; const RETRY_JITTER_MS = 200;', replace: '' },
  { find: 'state.lastBallot = reply.promised; scheduleRetry(ctx);', replace: 'state.lastBallot = reply.promised;' },
];

export const traps: readonly Trap[] = [
  {
    about: 'keeps its promise in memory',
    edits: [
      { find: 'if (order === 0) return undefined;', replace: '' },
      { find: 'state.promised = n; void ctx.persist();', replace: 'state.promised = n;' },
      ...fixedWait,
    ],
    writtenInStep: 3,
    brokenInStep: 6,
    test: 'keeps its promise through a crash and through a slow write',
    shows: [/before it had persisted a promise/, /accepted nothing/],
  },
  {
    about: 'retries after a fixed wait',
    edits: fixedWait,
    // Step 5 asks for the fixed wait, but these edits include the fix of step 6.
    writtenInStep: 6,
    brokenInStep: 7,
    test: 'gets a value chosen, though it is refused and not heard',
    shows: [/retry at the same moment, so they can preempt each other again/],
  },
];
