import type { Evidence, Mistake } from '#mistake';

const prepareTest = 'sends a prepare that covers all open slots';
const promiseTest = 'reports its vote in every slot that the prepare covers';

/** Whether the prepare omits open slots. */
const preparesTooFewSlots = ({ rows }: Evidence): boolean =>
  rows({ test: prepareTest, kind: 'slot-not-prepared' }).length > 0;

/** Whether a promise reports the first requested slot, but no later ones. */
const reportsOnlyFirstSlot = ({ rows }: Evidence): boolean =>
  rows({ test: promiseTest, tag: 'from-slot-4', kind: 'slot-not-reported', details: { slot: 5 } }).length > 0 &&
  rows({ test: promiseTest, tag: 'from-slot-1', kind: 'slot-not-reported' }).length > 0;

/** Whether a new leader re-proposes a single reported slot, but misses one when two are reported. */
const reproposesOnlyOneSlot = ({ rows }: Evidence): boolean =>
  rows({ tag: 'two-reported-slots', kind: 'slot-not-proposed' }).length > 0 &&
  rows({ tag: 'one-reported-slot' }).length === 0;

export const mistake: Mistake = {
  id: 'L14-NEXT-SLOT-ONLY',
  title: 'phase 1 covers one slot instead of all open ones',
  symptom:
    'A leader crashes while several slots are open. The next leader learns about only one of them. The others ' +
    'either stay open and block execution, or get a second value.',
  why:
    'The next command goes into the next slot, so preparing only that slot seems enough. But other open slots ' +
    'may hold values that are chosen, or may still be chosen. The new leader must complete all of them.',
  hints: [
    'S1 crashed after some servers had accepted slots 4, 5 and 6. Which of these slots does the next phase 1 cover in your code? How will any server learn the values of the others?',
    "With one prepare, a new leader runs phase 1 for all slots that it doesn't know to be chosen. Each " +
      'acceptor reports its accepted values in all those slots (Paxos Made Simple §3).',
    'Make phase 1 cover every open slot. Start the prepare at lastApplied + 1, and leave out toSlot. In a ' +
      'promise, report every vote from fromSlot on, up to toSlot if there is one. Use every slot that a promise ' +
      'reports, not only the first.',
  ],
  fixes: {
    startPrepare:
      "Start the prepare at the first slot that you don't know to be chosen: lastApplied + 1. A slot in which you have only voted is still open, and so is a gap before a chosen slot. Leave out toSlot, so that the prepare covers every later slot too.",
    onPrepare:
      'In onPrepare, report every vote in state.accepted from fromSlot to toSlot. If toSlot is absent, there is no upper limit.',
    onPromise:
      'When you take over, go through every slot that any of the promises reports, not only the first. In each, propose the value with the highest ballot.',
  },
  source: 'Paxos Made Simple §3',
  step: 2,
  affects: ['startPrepare', 'onPrepare', 'onPromise'],
  signals: [
    { kind: 'test', weight: 4, says: "the prepare doesn't cover every open slot", seen: preparesTooFewSlots },
    { kind: 'test', weight: 4, says: 'the promise reports only the first requested slot', seen: reportsOnlyFirstSlot },
    {
      kind: 'test',
      weight: 3,
      says: 'the promises report several slots, but the new leader proposes in only some of them',
      seen: reproposesOnlyOneSlot,
    },
    {
      kind: 'trace',
      weight: 2,
      says: 'a prepare skipped a slot that was not known to be chosen',
      seen: ({ replicas }) => replicas.prepared.some(({ skips }) => skips),
    },
    {
      kind: 'trace',
      weight: 2,
      says: "a leader proposed in a slot that its prepare didn't cover",
      seen: ({ replicas }) =>
        replicas.proposed.some(
          ({ isOwn, servers, promises, promisesForOthers }) =>
            isOwn && 2 * promises <= servers && 2 * promisesForOthers > servers,
        ),
    },
  ],
};
