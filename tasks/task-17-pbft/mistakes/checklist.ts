import type { Checklist } from '#mistake';

const numbering = 'assigns a sequence number to each correctly signed client request';
const prePrepareChecks = 'accepts a pre-prepare only if it passes every check';
const onePrePrepare = 'accepts only one pre-prepare per view and sequence number';
const prepareQuorum = 'sends a commit as soon as a quorum has voted';
const matchingPrepares = 'counts only signed prepares that match the first pre-prepare';

export const checklist: Checklist = [
  {
    step: 1,
    title: 'a backup assigns a number too, or the primary goes beyond `state.high`',
    affects: ['onRequest'],
    tests: [numbering],
  },
  {
    step: 2,
    title: 'the prepare names the primary as its `replica`, instead of the backup that votes',
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks, onePrePrepare],
  },
  {
    step: 2,
    title: 'a watermark is compared the wrong way: `low` itself is invalid, but `high` is valid',
    affects: ['onPrePrepare'],
    tests: [prePrepareChecks],
  },
  {
    step: 3,
    title: 'a replica waits for its own pre-prepare or prepare to arrive, but never receives its own messages',
    affects: ['onRequest', 'onPrePrepare', 'onPrepare'],
    tests: [prepareQuorum, matchingPrepares],
  },
];
