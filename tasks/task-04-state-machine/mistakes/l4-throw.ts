import type { Evidence, Mistake } from '#mistake';

const failingCommandTest = "answers what can't be done, and goes on";

/**
 * Whether test cases with ordinary commands fail too, which points to a different mistake. Cases with unusual keys or
 * values, such as `__proto__`, are ignored.
 */
const failsOnOrdinaryCommands = ({ rows }: Evidence): boolean =>
  rows({ test: 'gives every operation its result', withoutTag: 'unusual-key-or-value' }).length > 0 ||
  rows({ test: 'applies what is committed, in order, and nothing else', tag: 'puts-only' }).length > 0;

/**
 * Whether the code throws on a command that can't succeed, or on the next one because the first wasn't counted as
 * applied.
 */
const throwsOnFailingCommand = (evidence: Evidence): boolean =>
  !failsOnOrdinaryCommands(evidence) && evidence.rows({ test: failingCommandTest, kind: 'error' }).length > 0;

/** Whether the server stops at a command that can't succeed, or skips it without reporting a result. */
const stopsOrSkips = (evidence: Evidence): boolean =>
  !failsOnOrdinaryCommands(evidence) &&
  evidence
    .rows({ test: failingCommandTest })
    .some(
      ({ kind, field, value, should, details: { actual } }) =>
        (kind === 'state' && field === 'lastApplied' && Number(value) < Number(should)) ||
        (kind === 'applied-indices' && Array.isArray(actual) && actual.join() !== '1,2,3,4'),
    );

export const mistake: Mistake = {
  id: 'L4-THROW',
  title: 'a command that can’t be carried out stops the machine, or is skipped',
  symptom:
    'A compare-and-set finds another value, or a command is unknown, and the machine throws. The server stops at that entry, and again after every restart. Or it skips the entry silently, and the client waits for its result for ever.',
  why: 'An exception is the usual way to say that something can’t be done. But this command stays in the log of every server, and each of them has to get past it.',
  fix: 'Return the failure as a result, count the entry as applied, and report it like any other.',
  hints: [
    'Entry 5 can’t be carried out. What should lastApplied be afterwards, and what should the client of entry 5 hear?',
    'All servers execute the same commands in the same order and reach the same state and the same outputs (Raft §2). A failure is one of these outputs.',
    'If a comparison fails or the operation is unknown, let applyCommand count the entry and return ok: false with an error text. Then applyCommitted needs no special case.',
  ],
  source: 'Raft §2, Fig. 2 (rules for all servers)',
  affects: ['applyCommand', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'a command that can’t be carried out, or the one after it, ended in an error',
      seen: throwsOnFailingCommand,
    },
    {
      kind: 'test',
      weight: 3,
      says: 'a server stopped at a command that can’t be carried out, or never reported it',
      seen: stopsOrSkips,
    },
  ],
};
