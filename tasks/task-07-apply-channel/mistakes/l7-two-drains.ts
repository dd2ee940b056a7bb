import type { Code, Evidence, Mistake, Place } from '#mistake';

/** The error that task 4's state machine throws for an entry that is not the next one. */
const OUT_OF_ORDER = 'RangeError';

/**
 * Whether the code is correct as long as each entry is applied before the next is committed. `rows` returns the failed
 * unit test cases.
 */
const isCorrectWithoutOverlap = ({ rows, channel, applies }: Evidence): boolean =>
  rows({ tag: ['one-by-one', 'late-retry'] }).length === 0 &&
  // These cases are excluded, because they call the code again while the state machine is busy.
  rows({ withoutTag: ['snapshot', 'overlapping-calls'], kind: 'error', details: { name: OUT_OF_ORDER } }).length ===
    0 &&
  channel.ahead.length === 0 &&
  applies.every(({ isCommitted }) => isCommitted);

const slowStateMachineTests = [
  'applies each entry once and in order, however slow the machine is',
  'answers every client, whoever leads in the end',
] as const;

/**
 * Whether two apply loops appear to have overlapped, so that the state machine got an entry out of order. Ignoring a
 * snapshot causes the same error, but only in unit tests, so a test with a slow state machine must fail too.
 */
const hasOverlappingLoops = (evidence: Evidence): boolean =>
  isCorrectWithoutOverlap(evidence) &&
  evidence.errors.some(({ name }) => name === OUT_OF_ORDER) &&
  slowStateMachineTests.some(evidence.failed);

/**
 * Finds an `await` in `onCommitAdvanced` if neither `runExclusive` nor a flag in `state.own` prevents concurrent calls.
 */
function findUnguardedAwait(code: Code): Place | undefined {
  const applyLoop = code.in('onCommitAdvanced');
  if (applyLoop.awaits.length === 0 || applyLoop.calls('runExclusive').length > 0 || applyLoop.reads('own'))
    return undefined;
  return applyLoop.awaits[0];
}

export const mistake: Mistake = {
  id: 'L7-TWO-DRAINS',
  title: 'every commit starts a consumer of its own, and two of them apply the same entries',
  symptom:
    'While the machine is fast, everything works. When it is slow, commitIndex rises again before the last entry is done: the machine gets the same entry twice, or gets an entry before the previous one.',
  why: 'A call for each commit and a loop in each call looks complete. Only with a slow machine do you see that the first loop is still waiting when the second begins.',
  fix: 'Have one consumer, and remember whether it is running. While it is, start no other: it reads commitIndex again in each round and finds the new entries.',
  hints: [
    'Entry 5 takes the machine a second. Meanwhile entry 6 is committed and you are called again. Which entry does that second call begin with, and who else is working on it?',
    'Entries are applied one by one, in log order: while commitIndex > lastApplied, the one after lastApplied (Raft Fig. 2, rules for all servers). Two loops that read the same lastApplied break that order.',
    'Before the first await, set a flag in state.own, and start no consumer while it is set. Clear it when the consumer has caught up, with no await between its last look at commitIndex and that. Or let ctx.runExclusive run one entry at a time, and read lastApplied only inside. A queue alone doesn’t help if two consumers take from it.',
  ],
  source: 'Raft §5.3, Fig. 2 (rules for all servers)',
  affects: ['onCommitAdvanced'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the machine got an entry twice, or out of order, while it was busy with another',
      seen: hasOverlappingLoops,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'entries were applied twice or out of order, though they are applied rightly one at a time',
      seen: (evidence) => isCorrectWithoutOverlap(evidence) && evidence.broke('APPLY-ORDER'),
    },
    {
      kind: 'trace',
      weight: 1,
      says: 'a server applied an entry again, without a crash in between',
      seen: ({ applies }) => applies.some(({ isAgain }) => isAgain),
    },
    {
      kind: 'code',
      weight: 2,
      says: 'there is an await here, and nothing keeps a second consumer out in the meantime',
      find: findUnguardedAwait,
      examples: {
        wrong: [
          'export function onCommitAdvanced(s, ctx) { void drain(s, ctx); }\nasync function drain(s, ctx) { while (s.lastApplied < s.commitIndex) { const r = await ctx.execute(s.machine, {}); ctx.apply(++s.lastApplied, {}, r); } }',
        ],
        right: [
          'export function onCommitAdvanced(s, ctx) { if (s.own.busy) return; s.own.busy = true; void drain(s, ctx); }\nasync function drain(s, ctx) { ctx.apply(1, {}, await ctx.execute(s.machine, {})); s.own.busy = false; }',
          'export function onCommitAdvanced(s, ctx) { void ctx.runExclusive(async () => { ctx.apply(1, {}, await ctx.execute(s.machine, {})); }); }',
          'export function onCommitAdvanced(s, ctx, parts) { ctx.apply(++s.lastApplied, {}, parts.machine.applyCommand(s.machine, {})); }',
        ],
      },
    },
  ],
};
