import type { Evidence, Mistake } from '#mistake';

/** The error that task 4's state machine throws for an entry that is not the next one. */
const OUT_OF_ORDER = 'RangeError';

/**
 * Whether the code is correct as long as each entry is applied before the next is committed. `rows` returns the failed
 * unit test cases.
 */
const isCorrectWithoutOverlap = ({ rows, channel, applies }: Evidence): boolean =>
  rows({ tag: 'one-by-one' }).length === 0 &&
  // These cases are excluded, because they call the code again while the state machine is busy.
  rows({ withoutTag: ['snapshot', 'overlapping-calls'], kind: 'error', details: { name: OUT_OF_ORDER } }).length ===
    0 &&
  channel.ahead.length === 0 &&
  applies.every(({ isCommitted }) => isCommitted);

/**
 * Whether two apply loops appear to have overlapped, so that the state machine got an entry out of order. Ignoring a
 * snapshot causes the same error, so the cases with a snapshot don't count.
 */
const hasOverlappingLoops = (evidence: Evidence): boolean =>
  isCorrectWithoutOverlap(evidence) &&
  evidence.errors.filter(({ name }) => name === OUT_OF_ORDER).length >
    new Set(evidence.rows({ tag: 'snapshot', kind: 'error' }).map(({ test }) => test)).size;

export const mistake: Mistake = {
  id: 'L7-TWO-DRAINS',
  title: 'a commit starts a second apply loop, and both loops apply the same entries',
  symptom:
    'With a fast state machine, everything works. With a slow one, commitIndex rises again before the previous entry is done. The state machine then gets an entry twice, or out of order.',
  why: 'Running a loop in each call works while the state machine is fast. With a slow state machine, the first loop is still waiting when the second starts.',
  hints: [
    'The state machine takes a second to apply entry 5. Meanwhile entry 6 is committed, and onCommitAdvanced is called again. Which entry does the second call start with?',
    'Entries must be applied one at a time, in log order (Raft Fig. 2, rules for all servers). Two loops that read the same lastApplied break that order.',
    "Set a flag in state.own before the first await, and start no loop while it is set. Clear it only when the loop has caught up, with no await after the last check of commitIndex. Or apply each entry inside ctx.runExclusive, and read lastApplied only there. A queue alone doesn't help if two loops read from it.",
  ],
  fixes: {
    onCommitAdvanced:
      "Let only one loop apply entries. Set a flag in state.own before the first await, and start no loop while it is set. Clear it only when the loop has caught up, with no await after the last check of commitIndex. Or apply each entry inside ctx.runExclusive, and read lastApplied only there. A queue alone doesn't help if two loops read from it.",
    onSteppedDown:
      "Leave the apply loop running when you step down, because followers apply entries too. If a flag records that the loop is running, don't clear it here. The next commit would start a second loop.",
  },
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  step: 1,
  affects: ['onCommitAdvanced', 'onSteppedDown'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the state machine got an entry twice, or out of order, while it was busy with another',
      seen: hasOverlappingLoops,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'entries were applied twice or out of order, but only when calls overlapped',
      seen: (evidence) => isCorrectWithoutOverlap(evidence) && evidence.broke('APPLY-ORDER'),
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a server applied an entry twice without a restart',
      seen: ({ applies }) => applies.some(({ isAgain }) => isAgain),
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the state machine got an entry twice, or out of order',
      seen: ({ errors, rows }) =>
        errors.some(({ name }) => name === OUT_OF_ORDER) || rows({ tag: 'overlapping-calls' }).length > 0,
    },
  ],
};
