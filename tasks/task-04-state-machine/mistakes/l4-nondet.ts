import type { Evidence, Mistake } from '#mistake';

const digestTest = 'computes the digest from the contents, ignoring key order';

/** Whether the state machine's digest depends on the order in which keys were inserted. */
const digestDependsOnOrder = ({ rows }: Evidence): boolean =>
  rows({ test: digestTest, tag: 'insertion-order', kind: 'digests-differ' }).length > 0;

/** Whether the digest also reflects changes that were later undone, which is a different mistake. */
const digestDependsOnHistory = ({ rows }: Evidence): boolean =>
  rows({ test: digestTest, tag: 'undone-change', kind: 'digests-differ' }).length > 0;

/**
 * Whether the code also fails deterministically, for example by applying the wrong entries. `rows`
 * returns the failed unit test cases; `SMS` is State Machine Safety.
 */
const failsDeterministically = ({ rows, broke }: Evidence): boolean =>
  rows({ kind: ['applied-indices', 'wrong-entry-reported', 'digest-not-a-string'] }).length > 0 ||
  rows({ kind: 'state', field: 'lastApplied' }).length > 0 ||
  broke('SMS') ||
  broke('APPLY-ORDER');

/** Whether all unit test cases pass, yet a command gives a wrong result in a simulated cluster. */
const failsOnlyInCluster = ({ rows, broke, errors }: Evidence): boolean =>
  rows().length === 0 && broke('RESULT') && !errors.some(({ isUnawaited }) => isUnawaited);

export const mistake: Mistake = {
  id: 'L4-NONDET',
  title: 'the state machine or its digest depends on the time, randomness, the server or key order',
  symptom:
    'Two servers apply the same entries but end in different states, or equal contents have different digests. A server that replays its log after a crash ends in a different state than before.',
  why: 'It is easy to read the clock or a random number while applying a command. Insertion order and locale-dependent sorting can also affect the digest, although they are not part of the contents.',
  fix: "Make the results depend only on the commands, and the digest only on the store's keys and values.",
  hints: [
    'Can two servers get different results from the same entries, or different digests from the same keys and values? Which line of your code could cause that?',
    'A replicated state machine must be deterministic. From the same starting state, the same sequence of commands must give the same state and results (Raft §2; Schneider 1990, §2).',
    "The same commands must give the same results and the same digest on every server. So don't use ctx.now, ctx.random, ctx.id or the role when you apply commands. In the digest, sort all keys by code unit, including the keys of nested objects. Don't use localeCompare.",
  ],
  fixes: {
    digest:
      "Return the same string for the same keys and values, in whatever order they were written. keyOf from #harness does that. If you build the string yourself, sort all keys by code unit, including the keys of nested objects. Don't use localeCompare or Intl.Collator.",
    applyCommitted:
      "Run each entry's command exactly as it is in the log. Neither the command nor its result may depend on ctx.now, ctx.random, ctx.id or the role, because these differ between servers.",
  },
  source: 'Raft §2; Schneider 1990 §2',
  step: 3,
  affects: ['digest', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 3,
      says: 'the same commands gave different results at different times',
      seen: ({ rows }) => rows({ kind: 'results-vary' }).length > 0,
    },
    {
      kind: 'test',
      weight: 0,
      says: 'an entry was reported with a wrong result',
      seen: ({ rows }) => rows({ kind: 'wrong-result-reported' }).length > 0,
    },
    {
      kind: 'test',
      weight: 4,
      says: 'the digest depends on the order in which keys were inserted',
      seen: digestDependsOnOrder,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'the digest also depends on changes that were later undone',
      seen: digestDependsOnHistory,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'servers that applied the same entries ended in different states',
      seen: ({ broke }) => broke('REPLICAS'),
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'the unit tests pass, but a command gave a wrong result on a server in a cluster',
      seen: failsOnlyInCluster,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the digest is not a string, or the wrong entries are applied',
      seen: failsDeterministically,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'two overlapping calls used the state machine at the same time',
      seen: ({ errors }) => errors.some(({ isUnawaited }) => isUnawaited),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the code mutated the log, or an object from the log',
      seen: ({ found, rows }) => found('G-ALIAS') || rows({ kind: 'state', field: 'log' }).length > 0,
    },
  ],
};
