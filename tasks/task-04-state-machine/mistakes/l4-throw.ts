import type { Mistake } from '#mistake';

export const mistake: Mistake = {
  id: 'L4-THROW',
  title: 'a failing command throws or is skipped, instead of counting as applied with a failure result',
  symptom:
    'A cas fails, or an operation is unknown, and the state machine throws. The server gets stuck at that entry, even after a restart. Or it skips the entry silently, and the client never gets a result.',
  why: "Throwing is the usual way to report a failure. But this command stays in every server's log, and every server must be able to continue after it.",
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
};
