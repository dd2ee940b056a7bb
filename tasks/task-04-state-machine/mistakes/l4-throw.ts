import type { Evidence, Mistake } from '#mistake';

const failingCommandTest = 'returns an error result for a failed command and continues';

/**
 * Whether test cases with ordinary commands fail too, which points to a different mistake. Cases with unusual keys or
 * values, such as `__proto__`, are ignored.
 */
const failsOnOrdinaryCommands = ({ rows }: Evidence): boolean =>
  rows({ test: 'returns the correct result for put, get, delete, cas and noop', withoutTag: 'unusual-key-or-value' })
    .length > 0 || rows({ tag: 'puts-only' }).length > 0;

/**
 * Whether the code throws on a command that can't succeed, or on the next one because the first wasn't counted as
 * applied.
 */
const throwsOnFailingCommand = (evidence: Evidence): boolean =>
  !failsOnOrdinaryCommands(evidence) &&
  (evidence.rows({ kind: 'error', test: failingCommandTest }).length > 0 ||
    evidence.rows({ kind: 'error', tag: 'failing-command' }).length > 0);

/** Whether the server stops at a command that can't succeed, or skips it without reporting a result. */
const stopsOrSkips = (evidence: Evidence): boolean =>
  !failsOnOrdinaryCommands(evidence) &&
  evidence
    .rows({ tag: 'failing-command' })
    .some(
      ({ kind, field, value, should, details: { actual } }) =>
        (kind === 'state' && field === 'lastApplied' && Number(value) < Number(should)) ||
        (kind === 'applied-indices' && Array.isArray(actual) && actual.join() !== '1,2,3,4'),
    );

export const mistake: Mistake = {
  id: 'L4-THROW',
  title: 'a failing command stops the state machine, or is skipped',
  symptom:
    'A cas fails, or an operation is unknown, and the state machine throws. The server gets stuck at that entry, even after a restart. Or it skips the entry silently, and the client never gets a result.',
  why: "Throwing is the usual way to report a failure. But this command stays in every server's log, and every server must be able to continue after it.",
  fix: 'Return the failure as a result, count the entry as applied, and report it like any other.',
  hints: [
    'A command fails, such as a cas with the wrong value. What should its client receive, and can your store still run the next entry?',
    'All servers execute the same commands in the same order, and must get the same results (Raft §2). A failure is one of those results.',
    "If a cas fails or the operation is unknown, applyCommand should count the entry as applied and return ok: false with an error message. Treat that result like any other: don't throw, stop, skip it or try again.",
  ],
  fixes: {
    applyCommand:
      "If a cas fails or the operation is unknown, return ok: false with an error message. Don't throw. If your store counts the commands that it has run, count a failed one too.",
    applyCommitted:
      "Treat a failed command like any other: raise lastApplied, report its result with ctx.apply, and go on to the next entry. Don't stop, skip it or try again. The failure must reach you as a result with ok: false, not as an exception.",
  },
  source: 'Raft §2, Fig. 2 (rules for all servers)',
  step: 1,
  affects: ['applyCommand', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the code threw on a failing command, or on the command after it',
      seen: throwsOnFailingCommand,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a server stopped at a failing command, or never reported its result',
      seen: stopsOrSkips,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'the code threw on a cas',
      seen: ({ rows }) =>
        rows({ test: 'compares cas values by content, ignoring the order of object fields', kind: 'error' }).length > 0,
    },
  ],
};
