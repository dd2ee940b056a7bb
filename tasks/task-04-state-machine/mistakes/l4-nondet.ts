import type { Evidence, Mistake } from '#mistake';

const digestTest = 'has one digest for the same contents, and another for others';

/** Whether the state machine's digest depends on the order in which keys were inserted. */
const digestDependsOnOrder = ({ rows }: Evidence): boolean =>
  rows({ test: digestTest, tag: 'insertion-order', kind: 'digests-differ' }).length > 0;

/** Whether the digest also reflects changes that were later undone, which is a different mistake. */
const digestDependsOnHistory = ({ rows }: Evidence): boolean =>
  rows({ test: digestTest, tag: 'undone-change', kind: 'digests-differ' }).length > 0;

/**
 * Whether the code also fails deterministically, by returning wrong results or applying the wrong entries. `rows`
 * returns the failed unit test cases; `SMS` is State Machine Safety.
 */
const failsDeterministically = ({ rows, broke }: Evidence): boolean =>
  rows({ test: 'gives every operation its result' }).length > 0 ||
  rows({ kind: ['applied-indices', 'wrong-entry-reported', 'digest-not-a-string'] }).length > 0 ||
  rows({ kind: 'state', field: 'lastApplied' }).length > 0 ||
  broke('SMS') ||
  broke('APPLY-ORDER');

/** Whether all unit test cases pass, yet a command gives a wrong result in a simulated cluster. */
const failsOnlyInCluster = ({ rows, broke, errors }: Evidence): boolean =>
  rows().length === 0 && broke('RESULT') && !errors.some(({ isUnawaited }) => isUnawaited);

export const mistake: Mistake = {
  id: 'L4-NONDET',
  title: 'the machine or its digest depends on time, chance, the server or the order of keys',
  symptom:
    'Two servers have applied the same entries, but their machines differ, or equal contents have two digests. A server that crashes and applies its log again ends in another state than before.',
  why: 'It is easy to read the clock or a random number while a command is applied. And the order of keys in memory, or a sort by the rules of a language, looks like part of the contents but isn’t.',
  fix: 'Take everything from the commands. If something depends on time or chance, put it into the command before that goes into the log. Sort keys by code units before you build a digest.',
  hints: [
    'Another server applies the same entries a minute later. Which line of your code could do something else there?',
    'Deterministic state machines that start in the same state and execute the same commands in the same order reach the same state and give the same outputs (Raft §2; Schneider 1990, §2).',
    'Remove ctx.now, ctx.random, ctx.id and the role from the code that applies commands. For the digest, sort the keys by code units (no localeCompare), those of nested objects too, so that the order of insertion doesn’t matter.',
  ],
  source: 'Raft §2; Schneider 1990 §2',
  affects: ['digest', 'applyCommitted'],
  signals: [
    {
      kind: 'test',
      weight: 4,
      says: 'the same keys and values had two digests, depending on which key was put first',
      seen: digestDependsOnOrder,
    },
    {
      kind: 'test',
      weight: -3,
      says: 'the digest tells also how often something was applied',
      seen: digestDependsOnHistory,
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'servers with the same entries had different machines',
      seen: ({ broke }) => broke('REPLICAS'),
    },
    {
      kind: 'rule',
      weight: 3,
      says: 'commands that are right by themselves gave another result on some server',
      seen: failsOnlyInCluster,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'single operations go wrong, or entries are applied out of turn',
      seen: failsDeterministically,
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the machine was called by two at once',
      seen: ({ errors }) => errors.some(({ isUnawaited }) => isUnawaited),
    },
    {
      kind: 'test',
      weight: -4,
      says: 'the log itself was changed, or something stored out of it',
      seen: ({ found, rows }) => found('G-ALIAS') || rows({ kind: 'state', field: 'log' }).length > 0,
    },
    {
      kind: 'code',
      weight: 2,
      says: 'the clock, chance or a language’s sort order affects what is applied or digested',
      find: (code) => {
        return (
          code.in('applyCommitted').calls('now', 'random')[0] ??
          code
            .in('digest')
            .calls('localeCompare', 'Intl.Collator', 'toLocaleString', 'toLocaleUpperCase', 'toLocaleLowerCase')[0] ??
          code.in('applyCommand').calls('localeCompare', 'toLocaleString', 'now', 'random')[0]
        );
      },
      examples: {
        wrong: [
          'export function applyCommitted(s, ctx) { const at = ctx.now(); ctx.apply(1, { ...s.log[0], at }, null); }',
          'export function digest(m) { return [...m.keys()].sort((a, b) => a.localeCompare(b)).join(); }',
          'export function digest(m) { return [...m.keys()].sort(new Intl.Collator().compare).join(); }',
        ],
        right: [
          'export function digest(m) { return JSON.stringify([...m].sort(([a], [b]) => (a < b ? -1 : 1))); }',
          'export function applyCommitted(s, ctx) { ctx.apply(1, s.log[0], null); }',
        ],
      },
    },
  ],
};
