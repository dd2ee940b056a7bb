import type { Checklist } from '#mistake';

const results = 'returns the correct result for put, get, delete, cas and noop';
const casValues = 'compares cas values by content, ignoring the order of object fields';
const failures = 'returns an error result for a failed command and continues';
const outOfOrder = 'throws when an entry is applied out of order';
const committedOnly = 'applies only committed entries, in log order';
const sharedObjects = 'shares no mutable objects between the store, the log and callers';
const eachOnce = 'applies and reports each entry once, and sends no replies';
const replacedEntry = 'never applies an entry that a later leader replaces';
const rebuilds = 'rebuilds the same state from the log after a crash';
const slowMachine = 'applies each entry once when the state machine or disk is slow';
const noReplies = 'sends no client replies when servers in a cluster apply entries';
const faults = 'keeps all stores identical through crashes and partitions';
const eventOrders = 'applies three entries in log order under every event order';

export const checklist: Checklist = [
  {
    step: 1,
    title:
      '`cas` compares with `===` or `JSON.stringify`, so equal objects, or objects with another field order, count as different',
    affects: ['applyCommand'],
    tests: [casValues],
  },
  {
    step: 1,
    title:
      "a missing key is detected by its value instead of with `has`, although `0`, `''`, `false` and `null` are ordinary values",
    affects: ['applyCommand'],
  },
  {
    step: 1,
    title: 'a result has the wrong `value`: it must be `null`, except for a `get` that finds its key',
    affects: ['applyCommand'],
    tests: [results, failures],
  },
  {
    step: 1,
    title:
      'a case returns no result or falls through to the next one, such as `noop`, a failed `cas` or an unknown `op`',
    affects: ['applyCommand'],
  },
  {
    step: 1,
    title: '`newMachine` returns the same object or `Map` every time, so stores share their data',
    affects: ['newMachine', 'applyCommand'],
    tests: [results, casValues, failures, rebuilds, faults],
  },
  {
    step: 2,
    title: 'the loop starts at the wrong entry: the next one has index `lastApplied + 1`, and log indices start at 1',
    affects: ['applyCommitted'],
    tests: [committedOnly, eachOnce, rebuilds, noReplies, eventOrders],
  },
  {
    step: 2,
    title: '`lastApplied` is not raised after every entry, for example not after a failed command',
    affects: ['applyCommitted'],
    tests: [committedOnly, eachOnce, rebuilds, faults],
  },
  {
    step: 2,
    title: '`ctx.apply` is skipped for some entries, such as a `noop` or a failure, or gets the wrong index',
    affects: ['applyCommitted'],
    tests: [committedOnly, eachOnce, noReplies, eventOrders],
  },
  {
    step: 2,
    title: 'the commands run on a new or copied store that never becomes `state.machine`',
    affects: ['applyCommitted'],
    tests: [committedOnly, eachOnce, rebuilds],
  },
  {
    step: 2,
    title: 'there is an `await` between running a command and raising `lastApplied`, in either order',
    affects: ['applyCommitted'],
    tests: [eachOnce, slowMachine, faults, eventOrders],
  },
  {
    step: 3,
    title:
      'the digest uses `JSON.stringify` or `String` on the `Map` itself, which gives the same string for every store',
    affects: ['digest'],
  },
  {
    step: 3,
    title: 'the digest covers more than the keys and values, such as a counter of applied entries',
    affects: ['newMachine', 'applyCommand', 'digest'],
  },
  {
    step: 3,
    title: "the digest sorts the store's keys, but not the fields of the objects inside the values",
    affects: ['digest'],
  },
  {
    step: 3,
    title: 'keys and values are joined without quoting, so different stores can give the same string',
    affects: ['digest'],
  },
  {
    step: 3,
    title: '`delete` leaves the key in the store with an empty value, or the digest omits keys that hold `null`',
    affects: ['applyCommand', 'digest'],
  },
  {
    step: 4,
    title: "the loop's limit is off by one: it must apply the entry at `commitIndex`, and no entry after it",
    affects: ['applyCommitted'],
    tests: [committedOnly, replacedEntry, rebuilds, slowMachine, noReplies, faults, eventOrders],
  },
  {
    step: 4,
    title: 'the loop applies entries only in some roles, or only entries from the current term',
    affects: ['applyCommitted'],
    tests: [committedOnly, replacedEntry, rebuilds, noReplies, faults, eventOrders],
  },
  {
    step: 4,
    title:
      'one call applies only one entry or a limited batch, and leaves other committed entries for a call that may never come',
    affects: ['applyCommitted'],
    tests: [committedOnly, rebuilds, slowMachine, noReplies, faults, eventOrders],
  },
  {
    step: 4,
    title:
      'the loop misses entries that are committed during an `await`, because it read `commitIndex` only once or its busy flag stays set',
    affects: ['applyCommitted'],
    tests: [slowMachine, faults, eventOrders],
  },
  {
    step: 4,
    title:
      'the loop reads entries before they are committed, and applies them after an `await`, when they may have been replaced',
    affects: ['applyCommitted'],
    tests: [replacedEntry, slowMachine, faults, eventOrders],
  },
  {
    step: 5,
    title:
      "`get` returns the stored value itself or a shallow copy, so the caller can still modify the store's nested data",
    affects: ['applyCommand'],
    tests: [sharedObjects],
  },
  {
    step: 5,
    title: "the store's own index is not raised on every path, for example not for a failed command or a `noop`",
    affects: ['newMachine', 'applyCommand'],
    tests: [failures, outOfOrder, eachOnce, faults],
  },
  {
    step: 5,
    title: 'the index or the data changes before the order check throws',
    affects: ['applyCommand'],
    tests: [outOfOrder],
  },
  {
    step: 5,
    title: 'the order check misses a repeated or a skipped index, or returns a failure instead of throwing',
    affects: ['applyCommand'],
    tests: [outOfOrder],
  },
  {
    step: 5,
    title:
      'the expected index starts at the wrong number, or is kept outside the store, so a new store does not expect entry 1',
    affects: ['newMachine', 'applyCommand'],
    tests: [results, outOfOrder, rebuilds, faults],
  },
];
