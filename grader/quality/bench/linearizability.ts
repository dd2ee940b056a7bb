import { checkLinearizable } from '../../harness/checkers/linearizability/check.ts';
import { linearizability } from '../../harness/checkers/linearizability/fold.ts';
import { registerSpecification, type Operation } from '../../harness/checkers/linearizability/specification.ts';
import { Broken } from '../../harness/trace/checker.ts';
import {
  generateHistory,
  randomRegisterCalls,
  corruptRegisterResults,
  type HistoryOptions,
} from '../../testing/harness/histories.ts';
import { traceOf } from '../../testing/harness/history-trace.ts';
import { isLinearizableByBruteForce } from '../../testing/harness/wing-gong.ts';

/*
 * Measures the cost per operation of the two linearizability checkers, the offline search and the incremental checker
 * ("fold"), relative to applying the operation to the specification once. For small histories it also counts the
 * operations that Wing and Gong's search tries without memoization. Only the ratios carry over to other machines.
 *
 *   npm run proof -- speed linearizability
 */

const ROUNDS = 3;
/** Wing and Gong's search is aborted after this many tries. */
const TRIES_MAX = 2_000_000;
/**
 * The incremental checker suits only the few clients of a simulation, because it can't know what pending operations
 * will return.
 */
const INCREMENTAL_CLIENTS_MAX = 12;
/** The longest history given to Wing and Gong's search. */
const NAIVE_HISTORY_MAX = 50;

const specification = registerSpecification;

interface Case {
  readonly name: string;
  readonly history: readonly Operation[];
}

function makeCase(
  name: string,
  options: Omit<HistoryOptions, 'specification'>,
  suffix: readonly Operation[] = [],
): Case {
  return { name, history: [...generateHistory(5, { specification, ...options }), ...suffix] };
}

/** A read that starts after all other operations and returns a value that was never written. */
const impossibleRead: Operation = {
  id: 1e6,
  client: 'C0',
  call: { type: 'read', key: 'x' },
  invokedAt: 1e6,
  returnedAt: 1e6 + 1,
  result: { type: 'read_ok', value: 'never written' },
};

const tenClients = { clients: 10, operations: 10_000, call: randomRegisterCalls({ keys: 10, values: 1000 }) };
const fiftyClients = {
  clients: 50,
  operations: 1000,
  call: randomRegisterCalls({ keys: 1, values: 1000, casPerTen: 2 }),
};
const fewValues = { ...fiftyClients, call: randomRegisterCalls({ keys: 1, values: 5, casPerTen: 2 }) };
const lostReplies = { ...fewValues, operations: 500, indefinitePerTen: 1 };
const corruptResult = corruptRegisterResults({ values: 5, perHundred: 1 });
const small = { clients: 4, operations: 24, call: randomRegisterCalls({ keys: 1, values: 3 }) };

const cases: readonly Case[] = [
  makeCase('10,000 operations, 10 clients, 10 keys', tenClients),
  makeCase('as above, with an invalid final read', tenClients, [impossibleRead]),
  makeCase('1,000 operations, 50 clients, one key', fiftyClients),
  makeCase('as above, with an invalid final read', fiftyClients, [impossibleRead]),
  makeCase('50 clients, one key, 5 values', fewValues),
  makeCase('as above, with an invalid final read', fewValues, [impossibleRead]),
  makeCase('as above, with 1% wrong results instead', { ...fewValues, corrupt: corruptResult }),
  makeCase('50 clients, one key, 5 values, 10% unknown outcomes', lostReplies),
  makeCase('as above, with an invalid final read', lostReplies, [impossibleRead]),
  makeCase('24 operations, 4 clients, one key', small),
  makeCase('as above, with an invalid final read', small, [impossibleRead]),
  makeCase('6 clients, 3 keys, 10% unknown outcomes', {
    clients: 6,
    operations: 600,
    call: randomRegisterCalls({ keys: 3, values: 600 }),
    indefinitePerTen: 1,
  }),
];

/** Returns the result and the lowest CPU time of several rounds, in milliseconds. Noise only slows a run. */
function bestOf<T>(run: () => T): readonly [T, number] {
  let best = Infinity;
  let result: T | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    const before = process.cpuUsage();
    result = run();
    const { user, system } = process.cpuUsage(before);
    best = Math.min(best, (user + system) / 1000);
    if (best > 2000) break;
  }
  return [result as T, best];
}

function applyAll(history: readonly Operation[]): void {
  for (const { call } of history) specification.apply(1, call);
}

function checkIncrementally(history: readonly Operation[]): string {
  const checker = linearizability();
  let checkerState = checker.start;
  for (const event of traceOf(history)) {
    const next = checker.step(checkerState, event);
    if (next instanceof Broken) return 'violated';
    checkerState = next;
  }
  // `isCut` means that the checker reached its limit and gave up on that key.
  return Object.values(checkerState.keys).some(({ isCut }) => isCut) ? 'undecided' : 'linearizable';
}

/** Counts the operations that Wing and Gong's search tries. */
function countNaiveTries(history: readonly Operation[]): number {
  let tries = 0;
  try {
    isLinearizableByBruteForce(history, specification, () => {
      if (++tries > TRIES_MAX) throw new RangeError('Search limit reached.');
    });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return tries;
}

function main(): void {
  console.log(
    'verdict        search ms    x baseline   online ms    x baseline   online result    naive search   history',
  );
  // Repeated because a single pass is too short to measure.
  const [, repeatedMs] = bestOf(() => {
    for (let i = 0; i < 100; i++) applyAll(cases[0]?.history ?? []);
  });
  const perApply = repeatedMs / 100 / (cases[0]?.history.length ?? 1);
  for (const { name, history } of cases) {
    const [{ verdict }, searchMs] = bestOf(() => checkLinearizable(history, specification));
    const runsIncremental = new Set(history.map(({ client }) => client)).size <= INCREMENTAL_CLIENTS_MAX;
    const [incrementalVerdict, incrementalMs] = runsIncremental ? bestOf(() => checkIncrementally(history)) : ['', NaN];
    const tries = history.length > NAIVE_HISTORY_MAX ? NaN : countNaiveTries(history);
    const ratio = (ms: number): string =>
      (Number.isNaN(ms) ? '' : (ms / history.length / perApply).toFixed(0)).padStart(12);
    console.log(
      [
        verdict.padEnd(12),
        searchMs.toFixed(1).padStart(11),
        ratio(searchMs),
        (runsIncremental ? incrementalMs.toFixed(1) : '').padStart(10),
        ratio(incrementalMs),
        incrementalVerdict.padEnd(12),
        (Number.isNaN(tries) ? '' : tries > TRIES_MAX ? `over ${TRIES_MAX / 1e6}M tries` : `${tries} tries`).padStart(
          14,
        ),
        name,
      ].join('  '),
    );
  }
}

main();
