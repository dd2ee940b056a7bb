/** Each entry turns the next step's checkpoint into the file of a learner who has finished `step`. */
export const checkpoints = [
  {
    step: 6,
    edits: [
      { find: 'const RETRY_MIN_MS = 100;\nconst RETRY_JITTER_MS = 200;', replace: 'const RETRY_MS = 200;' },
      { find: 'RETRY_MIN_MS + Math.floor(ctx.random() * RETRY_JITTER_MS)', replace: 'RETRY_MS' },
      {
        find: 'function scheduleRetry(',
        replace: '/** Starts or restarts the retry timer. */\nfunction scheduleRetry(',
      },
    ],
    shows: [/C1 and C2 have preempted each other 4 times in turn/],
  },
  {
    step: 5,
    edits: [{ find: 'void ctx.persist();\n  // Report the last vote', replace: '// Report the last vote' }],
    shows: [/before it had persisted a promise/, /accepted nothing/],
  },
  {
    step: 4,
    edits: [{ find: "{ type: 'prepare', n });\n  scheduleRetry(ctx);", replace: "{ type: 'prepare', n });" }],
  },
];

export const doNothing = [
  {
    compareBallots: 'return 0;',
    nextBallot: 'return { round: 1, id };',
    onPrepare: "return { type: 'promise', n, acceptedN: null, acceptedV: null };",
  },
  { compareBallots: 'return -1;', nextBallot: 'return { round: 1, id };' },
];
