import { canonicalText, overlapping, raftRules, results, type Call, type Row } from '#harness/suite';
import type { Command, Index, Plain, RaftState } from '#tasks/task-04-state-machine';
import { anyFailure, apply, cas, found, get, logWith, noop, okNull } from './calls.ts';
import { readDigest, remove, round, set, threePuts, unknownCommand } from './calls.ts';
import type { DigestStep, Step } from './calls.ts';
import { appliedIn, comparesDigests, ignoresEntry, keepsValue } from './checks.ts';
import { reportsApplied, returnsResults, sendsNoReplies } from './checks.ts';

type Described = Pick<Row, 'name' | 'tags' | 'because'>;

interface CommandsCase extends Described {
  readonly steps: readonly Step[];
}

/** Passes the commands to applyCommand, as entries 1, 2 and so on. Each must return the result of its step. */
export const commandsRow = ({ steps, ...row }: CommandsCase): Row => ({
  ...row,
  state: {},
  calls: steps.map(([command], i) => apply(i + 1, command)),
  check: returnsResults(steps),
});

/** Builds a row that stores the value under the key, reads it back and deletes it. */
export const roundTripRow = (key: string, value: Plain): Row =>
  commandsRow({
    name: `${canonicalText(value)} under the key ${canonicalText(key)}`,
    tags: ['unusual-key-or-value'],
    steps: [
      [get(key), okNull],
      [set(key, value), okNull],
      [get(key), found(value)],
      [remove(key), okNull],
      [get(key), okNull],
    ],
    because:
      key in Object.prototype
        ? `Every ordinary object already has a property named ${key}. Keep the data in a Map, which accepts any key.`
        : `The key ${canonicalText(key)} must be missing before the put, hold its value after the put, and be missing after the delete.`,
  });

/**
 * Builds a row that stores a value (unless it is undefined), runs a cas, and reads the key to see whether the cas took
 * effect.
 */
export const casRow = (stored: Plain | undefined, expected: Plain, succeeds: boolean, because: string): Row =>
  commandsRow({
    name: `cas expects ${canonicalText(expected)}, and ${stored === undefined ? 'the key is missing' : `the stored value is ${canonicalText(stored)}`}`,
    steps: [
      [stored === undefined ? noop : set('k', stored), okNull],
      [cas('k', expected, 'new'), succeeds ? okNull : anyFailure],
      [get('k'), succeeds ? found('new') : found(stored ?? null)],
    ],
    because,
  });

/** Builds an example with a failing command between two puts. */
const betweenPuts = ({ command, ...row }: Described & { readonly command: Command }): CommandsCase => ({
  ...row,
  steps: [
    [set('k', 1), okNull],
    [command, anyFailure],
    [set('l', 2), okNull],
    [get('k'), found(1)],
  ],
});

/** One test passes these commands to applyCommand, and another commits them in a log. */
export const failingCommands: readonly CommandsCase[] = [
  betweenPuts({
    name: 'a cas whose expected value does not match',
    command: cas('k', 2, 3),
    because:
      'A failed cas returns a failure result. The entry still counts as applied. Otherwise the server could never apply the next entry.',
  }),
  betweenPuts({
    name: 'a cas on a missing key',
    command: cas('x', 1, 2),
    because: 'A cas on a missing key returns a failure result, and later entries are still applied.',
  }),
  betweenPuts({
    name: 'an unknown operation',
    command: unknownCommand,
    because:
      'Every server gets this unknown operation in its log. Each server must return the same failure result and continue.',
  }),
  betweenPuts({
    name: 'an unknown operation that has no key',
    command: { op: 'compact' } as unknown as Command,
    because: 'An unknown operation may have any fields. It returns a failure result and still counts as applied.',
  }),
];

/** After the commands `before`, applyCommand must throw for an entry with this index. */
export const throwsRow = (name: string, before: readonly Command[], index: Index): Row => ({
  name,
  state: {},
  calls: [...before.map((command, i) => apply(i + 1, command)), { ...apply(index, set('k', 9)), catchesError: true }],
  returns: 'refused',
  because: `The next entry to apply is ${before.length + 1}, so applying entry ${index} must throw an Error.`,
});

/**
 * Builds a row that applies two entries and then an entry with the wrong index. That entry must leave the state machine
 * unchanged.
 */
export const outOfOrderRow = ({
  index,
  command,
  ...row
}: Described & { readonly index: Index; readonly command: Command }): Row => ({
  ...row,
  state: {},
  calls: [
    apply(1, set('k', 1)),
    apply(2, set('l', 2)),
    readDigest,
    { ...apply(index, command), catchesError: true },
    readDigest,
    apply(3, get('k')),
  ],
  check: ignoresEntry(index),
});

interface MutationCase extends Pick<Row, 'name' | 'tags'> {
  readonly commands: readonly Command[];
  /** The value that a get of the key k must return. */
  readonly reads: Plain;
}

/**
 * Builds a row that applies the commands and mutates the result of a get. The state machine and the log must stay
 * unchanged.
 */
export const mutatedResultRow = ({ commands, reads, ...row }: MutationCase): Row => ({
  ...row,
  state: { currentTerm: 1, log: logWith(commands) },
  calls: [
    { call: 'applyCommitted', sets: { commitIndex: commands.length } },
    apply(commands.length + 1, get('k')),
    { ...apply(commands.length + 2, get('k')), mutatesResult: true },
    apply(commands.length + 3, get('k')),
  ],
  leaves: { log: logWith(commands) },
  check: keepsValue(commands, reads),
  explains: ['machine-value-changed', 'state'],
  because: 'The caller mutated a result in place. That must not change the state machine or the log.',
});

interface LogCase extends CommandsCase {
  /** commitIndex before each call of applyCommitted. Defaults to one call with all steps committed. */
  readonly commits?: readonly Index[];
  /** Uncommitted commands that follow the steps in the log. */
  readonly uncommitted?: readonly Command[];
  readonly extraState?: Partial<RaftState>;
}

/** applyCommitted must apply and report exactly these steps, in order. */
export const logRow = ({ steps, commits = [steps.length], uncommitted = [], extraState, ...row }: LogCase): Row => {
  const commands = [...steps.map(([command]) => command), ...uncommitted];
  return {
    ...row,
    state: { currentTerm: 1, log: logWith(commands), ...extraState },
    calls: commits.map((commitIndex) => ({ call: 'applyCommitted', sets: { commitIndex } })),
    leaves: { lastApplied: steps.length, commitIndex: commits.at(-1) ?? 0, log: logWith(commands) },
    check: reportsApplied(steps),
    reasons: {
      commitIndex: 'Applying entries advances lastApplied. It must not change commitIndex.',
      log: 'Applying an entry must not modify the log. Other servers, and this one after a restart, apply the same entries.',
    },
  };
};

/** Builds a row whose log ends at commitIndex in every call, because step 2 may apply the whole log. */
export function growingLogRow(example: LogCase): Row {
  const { steps, commits = [steps.length] } = example;
  const log = logWith(steps.map(([command]) => command));
  const row = logRow(example);
  return {
    ...row,
    state: { ...row.state, log: [] },
    calls: commits.map((commitIndex) => ({
      call: 'applyCommitted',
      sets: { commitIndex, log: log.slice(0, commitIndex) },
    })),
  };
}

const ROUND_INTERVAL_MS = 1000;

/** Builds a row that repeats `round`. Its failure says whether the results vary between rounds or are always wrong. */
export function repeatedRoundsRow(count: number): Row {
  const steps = Array.from({ length: count }, () => round).flat();
  const row = growingLogRow({
    name: 'a leader applies the same four commands once a second',
    steps,
    commits: Array.from({ length: count }, (_, i) => (i + 1) * round.length),
    extraState: { role: 'leader' },
    because: "Results depend only on the commands, not on the clock, random numbers or the server's role.",
  });
  return {
    ...row,
    calls: row.calls.map((call, i) => ({ ...call, atMs: i * ROUND_INTERVAL_MS })),
    check: (outcomes) => {
      const problem = reportsApplied(steps)(outcomes);
      if (typeof problem !== 'object' || problem.kind !== 'wrong-result-reported') return problem;
      const texts = appliedIn(outcomes).map(({ result }) => canonicalText(result));
      return texts.some((text, i) => text !== texts[i % round.length]) ? { ...problem, kind: 'results-vary' } : problem;
    },
    explains: ['results-vary'],
  };
}

/** Builds a row whose second call starts while the first is suspended, if the code awaits anything. */
export function overlappingCallsRow(example: LogCase): Row {
  const row = growingLogRow(example);
  return { ...row, calls: row.calls.map((call, i) => (i === 0 ? overlapping(call) : { ...call, thenMs: 1000 })) };
}

/** A server with this state applies three committed entries, and must send no replies for them. */
export const noReplyRow = ({ extraState, ...row }: Described & Pick<LogCase, 'extraState'>): Row => ({
  ...row,
  state: { currentTerm: 1, log: logWith(threePuts.map(([command]) => command)), commitIndex: 3, ...extraState },
  calls: [{ call: 'applyCommitted' }],
  check: sendsNoReplies,
});

/** Values of `explains`, for a row whose reason covers only one of the two ways in which digests can be wrong. */
export const aboutEqualDigests = ['digests-differ'];
export const aboutDistinctDigests = ['digests-collide'];

interface DigestCase extends Described, Pick<Row, 'explains'> {
  readonly steps: readonly DigestStep[];
}

/** Applies the commands among `steps`. The digest must be the same at every `=`, and differ from that at every `≠`. */
export function digestRow({
  steps,
  explains = [...aboutEqualDigests, ...aboutDistinctDigests],
  ...row
}: DigestCase): Row {
  let index = 0;
  const calls = steps.map((step) => (typeof step === 'string' ? readDigest : apply(++index, step)));
  return { ...row, state: {}, calls, check: comparesDigests(steps), explains };
}

/**
 * Computes the solution's digest after `puts`, and returns a function that extracts the substring from `from` to `to`
 * inclusive. That function returns undefined if the digest has no such substring, for example because it is a hash.
 */
async function makeDigestSlicer(puts: readonly Command[]): Promise<(from: string, to: string) => string | undefined> {
  const calls: Call[] = [...puts.map((command, i) => apply(i + 1, command)), readDigest];
  const text = String((await results({ rule: raftRules.determinism, state: {}, calls })).at(-1)?.result);
  return (from, to) => {
    const [start, end] = [text.indexOf(from), text.indexOf(to)];
    return start >= 0 && end > start ? text.slice(start, end + to.length) : undefined;
  };
}

/**
 * Builds rows that try to cause a digest collision, with a key or value that contains the solution's own separators.
 */
export async function collisionRows(
  label: string,
  putsOf: (fields: Readonly<Record<string, string>>) => readonly Command[],
): Promise<readonly Row[]> {
  const twoPuts = putsOf({ apple: 'red', pear: 'green' });
  const sliceDigest = await makeDigestSlicer(twoPuts);
  const removals = twoPuts.flatMap((command) => ('key' in command ? [remove(command.key)] : []));
  const [name, text] = [sliceDigest('apple', 'pear'), sliceDigest('red', 'green')];
  return [...(name === undefined ? [] : [{ [name]: 'green' }]), ...(text === undefined ? [] : [{ apple: text }])].map(
    (fields) =>
      digestRow({
        name: `two ${label}, compared with a single one: ${canonicalText(fields)}`,
        // The row differs between solutions, so it can't be part of a mistake's signature.
        tags: ['generated'],
        steps: [...twoPuts, '=', ...removals, ...putsOf(fields), '≠'],
        because:
          "Different contents need different digests, even if a key or string contains the digest's own separators.",
      }),
  );
}

/** Pairs of distinct values that a naive serialisation confuses. */
export const confusablePairs: readonly (readonly [Plain, Plain])[] = [
  [1, '1'],
  [0, false],
  ['', null],
  [null, 'null'],
  [[], {}],
  [['a', 'b'], ['a,b']],
  [
    [1, [2]],
    [[1], 2],
  ],
  [[1, 2], [12]],
  [{ a: 1 }, { a: 2 }],
  [{ a: { b: 1 } }, { a: { b: 2 } }],
  [{ a: 1 }, '{"a":1}'],
];
