import { shortId } from '../workbook/task-id.ts';
import { BUSY, SEEDS } from './designs.ts';
import type { Accuracy } from './accuracy.ts';
import { FUZZ_SECONDS } from './fuzz.ts';
import type { Provenance } from './provenance.ts';
import type { ScriptProgress } from './scripts.ts';
import { benchmarks } from './speed.ts';
import type { Tallies, Tally } from './tallies.ts';

/** The stored measurements. A task that has not been measured has no entry. */
export interface QualityPageData {
  /** Ids of all tasks. */
  readonly tasks: readonly string[];
  /**
   * Results by measurement and task. `suites` holds Stryker mutations and `slips` semantic ones; `designs` and `idle`
   * hold gradings of correct solutions on a busy and an idle computer.
   */
  readonly tallies: Tallies;
  /** How many seeds each task's scripted cluster scenarios have passed. */
  readonly scripts: ScriptProgress;
}

type ByTask<T> = Readonly<Record<string, T>>;
type Row = readonly (string | number)[];

const ADJUSTED_KILL_RATE_TARGET = 0.95;

/**
 * Renders PROOF.md, the report on the grader's quality. Figures written out in the text are one-off measurements, and
 * each names its commit.
 */
export function renderQualityPage(stats: QualityPageData): string {
  const blocks = [
    '# Quality measurements',
    'Most figures here are **regression coverage**: tests and diagnosis rules were tuned until these cases passed, so the figures may overstate accuracy on new code. None comes from real learners. Percentages are rounded down. Totals combine [several commits](#commands-commits-and-hardware).',
    ...mutationSection(stats),
    ...unexpectedBugSection(),
    ...electiveSection(),
    ...diagnosisSection(stats),
    ...falseFailureSection(stats),
    ...speedSection(stats),
    ...provenanceSection(stats),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function mutationSection({ tasks, tallies: { suites, slips } }: QualityPageData): readonly string[] {
  const row = (name: string, byTask: ByTask<Tally>): Row => {
    const all = select(tasks, byTask);
    const killed = sumOf(all, ({ found }) => found);
    const exempt = sumOf(all, ({ correct }) => correct);
    const total = killed + exempt + sumOf(all, ({ gaps }) => gaps.length);
    return [name, total, killed, formatPercent(killed, total), exempt, formatPercent(killed, total - exempt)];
  };
  const findings = ({ found, gaps, disputed }: Tally): readonly string[] => [
    ...(found / (found + gaps.length) < ADJUSTED_KILL_RATE_TARGET
      ? [
          `adjusted kill rate of ${formatPercent(found, found + gaps.length)}, below the target of ${formatPercent(ADJUSTED_KILL_RATE_TARGET, 1)}`,
        ]
      : []),
    ...gaps.map((text) => `survivor without an exemption ${text}`),
    ...disputed.map((text) => `killed despite an exemption ${text}`),
  ];
  return [
    '## Mutation testing',
    '[Stryker](https://stryker-mutator.io) mutates each reference, except its `throw` statements. Semantic mutations apply to every correct design: swapped statements, stale reads, a missing or extra `await`, numbers compared as text. Tests were added to kill survivors, so both rows are regression coverage.',
    table(
      ['Mutations', 'Mutants', 'Killed', 'Raw kill rate', 'Exempt', 'Adjusted kill rate'],
      [row('Stryker', suites), row('Semantic', slips)],
    ),
    'The adjusted rate excludes survivors that `solutions/<task>/survivors.json` exempts as still correct. These exemptions are **model-labelled**, not proven. At ae7fd97d, 108 of the 784 covered a whole line or function instead of a specific mutation.',
    list(tasks, suites, findings),
    list(tasks, slips, findings),
  ];
}

function unexpectedBugSection(): readonly string[] {
  return [
    '## Unexpected bugs',
    'Models that saw the statements but not the tests wrote three deliberately unexpected bugs per numbered task, and confirmed each with a script. The 60 bugs are **model-labelled**, are not in this repository, and were measured once, before any test was tuned to them.',
    table(
      ['Found by', 'Bugs'],
      [
        ['Grading at 8649c812, without generated cases', countAndShare(30, 60)],
        ['Grading at 2cf7d3f8', countAndShare(40, 60)],
        ['That grading, then 30 seconds of `grade fuzz` on two cores', countAndShare(46, 60)],
      ],
    ),
    'The others needed inputs that no generator drew, such as over 100 replicas, or broke a rule that the tests leave open in order to accept other designs.',
    'Fuzzing is not guided by coverage. In a trial at 945a0e56, half of the cases were mutations of cases that had reached a new branch or hit count. Over ten searches for each of eight bugs, that took 6,405 cases against 3,866 without guidance, and more for every bug. These bugs take under 100 cases on average, so the trial says little about rare ones.',
  ];
}

function electiveSection(): readonly string[] {
  return [
    '## Electives',
    'For each elective, a model that saw the statement but not the tests wrote three solutions, and eight copies of the first with one bug each. They are **model-labelled**, and were graded once at the commit shown. A bug is located if its line is among the three marked. The rejected solutions and missed bugs were then used to fix the tests, and two solutions became accepted designs.',
    table(
      ['Elective', 'Commit', 'Solutions accepted', 'Bugs found', 'Bugs located'],
      [
        ['membership', '5ebd34c4', '1 of 3', '6 of 8', '6 of 8'],
        ['view-change', 'acee7c8a', '3 of 3', '8 of 8', '5 of 8'],
        ['viewstamped', '345d6a11', '3 of 3', '8 of 8', '6 of 8'],
        ['lock-service', '9a691f59', '3 of 3', '7 of 8', '5 of 8'],
      ],
    ),
  ];
}

function diagnosisSection({ tasks, tallies: { hints, causes } }: QualityPageData): readonly string[] {
  const all = select(tasks, hints);
  const row = (name: string, results: readonly Accuracy[]): Row => {
    const sum = (key: keyof Accuracy): number => sumOf(results, (one) => one[key]);
    const total = sum('right') + sum('wrong') + sum('silent');
    return [name, total, countAndShare(sum('right'), total), sum('wrong'), sum('silent')];
  };
  const hintRow = (name: string, key: 'alone' | 'withCode' | 'second'): Row =>
    row(
      name,
      all.map((one) => one[key]),
    );
  const pairs = sumOf(all, (one) => one.pairs);
  const first = sumOf(all, (one) => one.pairsNamedFirst);
  const listed = sumOf(all, (one) => one.pairsNamed);
  return [
    '## Diagnosis',
    '**Regression coverage.** `grade dev check` fails until every catalogued mutant is diagnosed correctly, including the second mutants (other ways to make the same mistake). The faulty-function sample uses a fixed seed and was measured repeatedly during development.',
    table(
      ['First answer', 'Mutants', 'Correct', 'Wrong', 'None'],
      [
        hintRow('Mistake, from tests and traces', 'alone'),
        hintRow('Mistake, also using the source', 'withCode'),
        hintRow('Of those, second mutants', 'second'),
        row('Faulty function of a generated mutant', select(tasks, causes)),
      ],
    ),
    list(tasks, hints, ({ confused }) => confused),
    `In ${formatNumber(pairs)} programs that combine two catalogued mutants, one of the two ranks first in ${countAndShare(first, pairs)} and in the top three in ${countAndShare(listed, pairs)}.`,
    '**Before tuning.** These samples are model-written and model-labelled, and were measured once:',
    [
      '- At 8a7ff70e, 62 of 66 new second mutants were diagnosed correctly. The rules were then tuned to them in ae918513.',
      '- At 8649c812, the faulty function was right for 85 of 87 failing solutions written from the task statements alone. Those files are not in this repository.',
      '- Just before 2a7107f1, on 30 more such solutions: the function was right for all 30. The faulty line was among the three marked for 17, and first for 7. A mistake was named for 18, and 3 of those names were wrong, each for an uncatalogued bug.',
    ].join('\n'),
    '`npm run proof -- diagnoses task-03 --seed 7 --limit 100` lists the diagnoses of generated mutants for review.',
  ];
}

function falseFailureSection({ tasks, tallies: { designs, idle, fuzz }, scripts }: QualityPageData): readonly string[] {
  const row = (name: string, byTask: Tallies['designs']): Row => {
    const all = select(tasks, byTask);
    const sums = (['designs', 'tests', 'runs'] as const).map((key) => sumOf(all, (one) => one[key]));
    return [name, ...sums, sumOf(all, ({ failed }) => failed.length)];
  };
  const sweeps = select(tasks, scripts);
  const unverified = sweeps.filter(({ fingerprint }) => fingerprint === undefined).length;
  const caveat =
    unverified === 0
      ? ''
      : ` For ${unverified === sweeps.length ? 'all' : unverified} of them the record does not identify the scripts, so a script added during or after the sweep had fewer seeds, or none.`;
  return [
    '## False failures',
    `The correct designs of a task share ${formatNumber(SEEDS)} seeds per scenario, outside the default range. The designs themselves are regression cases. A busy machine runs ${BUSY.concurrency} gradings at once, an idle one runs one per processor. Fuzzing gives each design ${FUZZ_SECONDS} seconds on one core, and counts each generated case as a run.`,
    table(
      ['Machine', 'Designs', 'Tests', 'Runs', 'False failures'],
      [row('Busy', designs), row('Idle', idle), row('Fuzzing', fuzz)],
    ),
    list(tasks, designs, ({ failed }) => failed.map((text) => `${text} (busy)`)),
    list(tasks, idle, ({ failed }) => failed.map((text) => `${text} (idle)`)),
    list(tasks, fuzz, ({ failed }) => failed.map((text) => `${text} (fuzzing)`)),
    sweeps.length === 0
      ? ''
      : `The scripted cluster scenarios of ${sweeps.length} tasks passed at least ${formatNumber(Math.min(...sweeps.map(({ seeds }) => seeds)))} seeds with the reference; the other designs shared as many.${caveat} A sweep restarts when the task’s suites or designs change.`,
  ];
}

function speedSection({ tallies: { speed } }: QualityPageData): readonly string[] {
  return [
    '## Speed',
    'Wall time (best of three), ratio to the first row, and peak memory of all processes in a solved workbook. Only the last row uses cached results; its memory is that of the round that fills the cache.',
    ['```', ...(speed['commands']?.lines ?? ['Not measured.']), '```'].join('\n'),
    'The slowest linearizability benchmark took **50 CPU seconds** at 5a2602f2; the other eleven searches took at most 1.4. It is a stress case: 50 clients run 500 operations on one key with five values, a tenth have an unknown outcome, and a final read is invalid. Accepting a history takes one valid order (0.4 seconds without that read). Rejecting it means ruling out every order, and an operation with an unknown outcome may take effect at any later point. Task 10’s scenarios have at most five clients.',
  ];
}

function provenanceSection({ tasks, tallies, scripts }: QualityPageData): readonly string[] {
  const row = (name: string, argument: string, records: ByTask<Provenance>, keys = tasks): Row => {
    const distinct = (read: (one: Provenance) => string): string =>
      [...new Set(select(keys, records).map(read))].join(', ');
    const missing = keys.filter((key) => !records[key]);
    const note = missing.length === keys.length ? 'not measured' : `without ${missing.map(shortId).join(', ')}`;
    return [
      missing.length === 0 ? name : `${name} (${note})`,
      `\`${argument}\``,
      distinct(({ commit }) => commit),
      distinct(({ hardware }) => hardware ?? 'not recorded'),
    ];
  };
  return [
    '## Commands, commits and hardware',
    '`npm run proof` measures everything and generates this page. It takes hours and resumes after an interruption. `npm run proof -- suites task-03` measures one part of one task; `npm run proof -- page` only regenerates the page. Per-task figures and full benchmark output are in [tallies.json](../quality/tallies.json) and [scripts.json](../quality/scripts.json). Where no hardware is recorded, the commit is the one that published the figure.',
    table(
      ['Measurement', 'Argument', 'Commits', 'Hardware'],
      [
        row('Stryker mutations', 'suites', tallies.suites),
        row('Semantic mutations', 'semantic-mutations', tallies.slips),
        row('Mistakes', 'hints', tallies.hints),
        row('Faulty function', 'causes', tallies.causes),
        row('Busy machine', 'designs', tallies.designs),
        row('Idle machine', 'idle', tallies.idle),
        row('Fuzzing', 'fuzz', tallies.fuzz),
        row('Scripted scenarios', 'scripts', scripts),
        ...benchmarks.map(({ name, description }) => row(description, `speed ${name}`, tallies.speed, [name])),
      ],
      '---',
    ),
  ];
}

function select<T>(tasks: readonly string[], byTask: ByTask<T>): readonly T[] {
  return tasks.flatMap((id) => byTask[id] ?? []);
}

function list<T>(tasks: readonly string[], byTask: ByTask<T>, describe: (one: T) => readonly string[]): string {
  return tasks
    .flatMap((id) => (byTask[id] ? describe(byTask[id]) : []).map((text) => `- ${shortId(id)}: ${text}`))
    .join('\n');
}

function table(head: Row, rows: readonly Row[], alignment = '---:'): string {
  return [head, head.map((_, i) => (i === 0 ? '---' : alignment)), ...rows]
    .map((cells) => `| ${cells.map((cell) => (typeof cell === 'number' ? formatNumber(cell) : cell)).join(' | ')} |`)
    .join('\n');
}

function sumOf<T>(list: readonly T[], numberOf: (one: T) => number): number {
  return list.reduce((sum, one) => sum + numberOf(one), 0);
}

/** Rounds down, so that only a complete result shows as 100 %. */
function formatPercent(part: number, whole: number): string {
  return whole === 0 ? 'n/a' : `${Math.floor((part * 1000) / whole) / 10} %`;
}

function countAndShare(part: number, whole: number): string {
  return `${formatNumber(part)} (${formatPercent(part, whole)})`;
}

function formatNumber(value: number): string {
  return value.toLocaleString('en');
}
