import { CAUSE_SAMPLE } from './causes.ts';
import { BUSY, IDLE } from './designs.ts';
import { FUZZ_SECONDS } from './fuzz.ts';
import { MISTAKE_SAMPLE } from './hints.ts';
import { SAMPLE_SEED, type Tally } from './measurement.ts';
import { measurements } from './measurements.ts';
import { SWEEP_SEEDS } from './scripts.ts';
import { MUTATION_SAMPLE } from './suites.ts';
import type { Tallies } from './tallies.ts';

export const QUALITY_PAGE = 'grader/docs/PROOF.md';

type Row = readonly (string | number)[];

/** Renders PROOF.md, the report on the grader's quality. */
export function renderQualityPage(tallies: Tallies): string {
  const blocks = [
    '# Quality measurements',
    'No figure here comes from real learners.',
    `Mutation testing, diagnosis and false failures use samples (seed ${SAMPLE_SEED}) of the tasks and electives. They are **regression coverage**: the grader was tuned on such cases, so they overstate its accuracy on new code. Their percentages are rounded down.`,
    `Those samples and the commands’ times were measured at ${describeProvenance(tallies)}. Unless stated otherwise, the other figures come from various builds of version 0.1.0.`,
    ...newCodeSection(),
    ...searchSection(),
    ...mutationSection(tallies),
    ...diagnosisSection(tallies),
    ...falseFailureSection(tallies),
    ...marginSection(),
    ...speedSection(tallies),
    ...siteSection(),
    ...quizSection(),
    ...testTimeSection(),
    ...platformSection(),
    ...commandSection(),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function describeProvenance(tallies: Tallies): string {
  const distinct = (texts: readonly string[]): string => new Intl.ListFormat('en-GB').format(new Set(texts));
  const measured = Object.values(tallies);
  const versions = measured.map(({ version }) => `version ${version}`);
  return `${distinct(versions)} on ${distinct(measured.map(({ hardware }) => hardware))}`;
}

/** `npm run proof` can't repeat this measurement: it needs files that nothing has been tuned to. */
function newCodeSection(): readonly string[] {
  return [
    '## New code',
    'The files in this section are model-written and **model-labelled**. Only the finished ones are in this repository. Code is unseen only once, so each figure is from a file’s first grading. Some misses have been fixed since, so the figures can’t be reproduced.',
    '### Unfinished files',
    'Models that saw the lessons without their walkthroughs wrote each task and elective up to some step, with one bug in that step. In the first sample, the step was drawn at random, and the bug was the writer’s choice. In the second, a catalogued mistake was drawn, and the writer saw only its title. The tests ran up to the following step.',
    table(
      ['Bug', 'Files', 'Right step', 'Catalogued', 'Named', 'Wrong name'],
      [
        ['The writer’s choice', 30, 30, 17, 14, 0],
        ['From the catalogue', 115, 112, 115, 105, 1],
      ],
    ),
    'One more file in each sample got a name that fits its bug, but was not its label. All 15 correct unfinished files reached the next step, and all 27 correct finished ones got full points. Two bugs passed their step, because only a cluster shows them. One passed all of task 10.',
    '### Finished files',
    'Models that saw only the lessons wrote two designs of `whole-raft` and one each of six core tasks. All eight passed. Into each copy they put one bug from a public report about a real implementation. The designs, edits and sources are in the `real-bugs` folders of `solutions`.',
    table(
      ['Tasks', 'Bugs per sample', 'Found in the first', 'In the second'],
      [
        ['Core', 15, 13, 14],
        ['`whole-raft`', 15, 12, 13],
      ],
    ),
    'The second sample uses the same designs, after the tests had been extended for the first one’s misses. The search had been tuned to the kind of at least one found bug.',
    'Two of the 60 still pass. In `whole-raft`, a snapshot gets the term of the entry after it, which matters only if it ends exactly where a term does. In task 20, a proposal is sent before it is saved; `ctx.getValue` returns the same value after a restart, and solutions may rely on that. Two mutants also survive with extreme constants: committing an earlier term’s entries with batches of 1,000 in `whole-raft`, and accepting a rejected last chunk with chunks of 600 characters in task 9.',
  ];
}

function searchSection(): readonly string[] {
  return [
    '## The search alone',
    'A grading of `whole-raft` spends about 40,000 events on the [search by phases](ARCHITECTURE.md#simulating). Here it ran without any script, on new seeds, against 123 of the task’s mutants and 25 other model-written files. Half of the mutants were held out while it was tuned. The steps’ searches run in order, so a bug in crashes or snapshots is found late.',
    table(
      ['Bugs', 'Files', 'Found within 10,000 events', 'Within 30,000', 'Within the grading'],
      [
        ['Tuned on', 87, 33, 51, 59],
        ['Held out', 61, 18, 29, 37],
      ],
    ),
    'The search therefore adds to the scripts, and can’t replace them. Varying the runs that reached new reported states found no more than new seeds did: 21 of 30 sampled bugs, within 15,000 events. Ten correct designs passed 2,000 new runs of several phases each, and twelve passed 2,250 of a single phase. In the core tasks, whose checkers read the state, it finds about as many bugs as random faults do, but partly other ones, so only `grade fuzz` uses it there; 22 correct designs passed 100 runs each.',
  ];
}

function mutationSection({ stryker, semantic }: Tallies): readonly string[] {
  return [
    '## Mutation testing',
    'A mutant is a correct solution with one small edit. It is killed if it fails a test, and survives otherwise.',
    `[Stryker](https://stryker-mutator.io) mutates each reference, except its \`throw\` statements; the sample has ${MUTATION_SAMPLE.stryker} mutants per task. Semantic mutations apply to every correct design: swapped statements, stale reads, a missing or extra \`await\`, numbers compared as text. That sample has up to ${MUTATION_SAMPLE.semantic} per task.`,
    ...tallyTable(
      ['Mutations', 'Mutants', 'Killed', 'Exempt', 'Other survivors'],
      { Stryker: stryker, Semantic: semantic },
      ({ killed, exempt, unexplained }) => {
        const total = killed + exempt + unexplained;
        return [total, countAndShare(killed, total), exempt, unexplained];
      },
    ),
    'A survivor is exempt if `solutions/<task>/survivors.json` explains why it is still correct. These exemptions are **model-labelled**, not proven, and some cover a whole line or function instead of one mutation.',
  ];
}

function diagnosisSection({ mistakes, pairs, causes }: Tallies): readonly string[] {
  return [
    '## Diagnosis',
    `Each task contributes ${MISTAKE_SAMPLE.single} catalogued mutants, ${MISTAKE_SAMPLE.pairs} combination of two of them, and ${CAUSE_SAMPLE} generated mutants, which count if they fail a test. A catalogued mutant is put into the [checkpoint](AUTHORING-REFERENCE.md#checkpoints) of its own step, and a combination into that of the later step. Generated mutants are finished files.`,
    countsTable(
      ['First answer', 'Programs', 'Correct', 'Wrong', 'None'],
      {
        'Mistake of a catalogued mutant': mistakes,
        'Either mistake of two combined mutants': pairs,
        'Faulty function of a generated mutant': causes,
      },
      ({ right, wrong, silent }) => [
        right + wrong + silent,
        countAndShare(right, right + wrong + silent),
        wrong,
        silent,
      ],
    ),
    '[tallies.json](../quality/proof/tallies.json) lists the programs with a wrong answer or none.',
  ];
}

function falseFailureSection({ idle, busy, fuzz }: Tallies): readonly string[] {
  return [
    '## False failures',
    `Correct designs are graded on seeds outside the default range. With one grading per processor, the designs of each of ${measurements.idle.sampleTasks} tasks share ${IDLE.sampleSeeds} seeds per scenario. A busy machine runs ${BUSY.concurrency} gradings at once, for ${measurements.busy.sampleTasks} tasks with ${BUSY.sampleSeeds} seeds. Fuzzing gives one design each of ${measurements.fuzz.sampleTasks} tasks ${FUZZ_SECONDS} seconds on one core. A run is a simulation, a table row or a generated case.`,
    ...tallyTable(
      ['Setting', 'Designs', 'Runs', 'False failures'],
      { 'One grading per processor': idle, 'Busy machine': busy, Fuzzing: fuzz },
      ({ designs, runs, failures }) => [designs, runs, failures],
    ),
  ];
}

function marginSection(): readonly string[] {
  return [
    '## Margins of the work limits',
    'A margin is a [work limit](ARCHITECTURE.md#work-limits) divided by the peak of correct code, in the task where that ratio is smallest. It was measured on 103 designs of the twenty tasks, with the default seeds.',
    table(
      ['Counted', 'Margin'],
      [
        ['Loop iterations and async calls in one step', 275],
        ['The same, with `hasLargeInput`', 19],
        ['Effects in one step', 54],
        ['Messages in one run', 21],
        ['Pending messages and timers', 13],
        ['Events in one run', 65],
        ['Events at one instant', 120],
      ],
    ),
  ];
}

function speedSection({ speed }: Tallies): readonly string[] {
  return [
    '## Speed',
    'Wall time (best of three), ratio to the first row, and peak memory of all processes in a solved workbook. Only the last row uses cached results; its memory is that of the round that fills the cache.',
    ['```', ...(speed?.lines ?? ['Not measured.']), '```'].join('\n'),
    '`npm run proof -- speed failures` timed one seeded mistake once in each of twelve tasks (the odd ones, task 20 and `whole-raft`), in the checkpoint of its step. That was a separate run on two cores, in which an empty `vitest run` took about 1.4 s. Late steps are the slowest, because the earlier steps’ tests run first.',
    table(
      ['Time', 'Relative to', 'Median', 'Slowest'],
      [
        ['From a save to the explanation', 'an empty `vitest run`', 1.17, 2.59],
        ['From `grade` to the explanation', 'a passing grading', 0.59, 1.54],
        ['The whole grading', 'a passing grading', 0.89, 1.66],
      ],
      '---',
    ),
    'Rejecting a history as not linearizable means ruling out every order, and an operation with an unknown outcome may take effect at any later point. With 50 clients on one key, that can take about a minute (`npm run proof -- speed linearizability`). Task 10’s scenarios have at most five clients.',
    '### The sandbox',
    '`grade <task> --reference --isolated` ran once between two plain runs, on two slow cores with Node.js 20. CPU time is that of all processes, from `perf stat`. Repeated runs differ by about a fifth.',
    table(
      ['Task', 'CPU seconds', 'CPU time, relative to plain', 'Wall time, relative to plain'],
      [
        ['3', 17, '1.8', '2.1'],
        ['7', 25, '1.8', '1.7'],
        ['10', 43, '2.0', '1.8'],
        ['17', 19, '1.7', '2.0'],
      ],
    ),
    'Code that may have module-level state gets one step at a time. In that mode, these tasks took 2.4 to 3.5 times the CPU time, and 3.4 to 4.7 times the wall time.',
    'Beside other work on that machine, `grade class` took 232 CPU seconds for 30 submissions of task 19, and 1,745 for 300. Both peaked at 1.5 GB. The files were the task’s designs and, for a third, its mutants, each made distinct by an added line. For 300 students on such a machine, plan half a CPU hour for task 19, an hour and a half for task 3, and four hours for task 10; only the first was run in full. Faulty files can take longer, and each core needs about 750 MB.',
  ];
}

function siteSection(): readonly string[] {
  return [
    '## The site',
    '`npm run proof -- speed site` measures sizes and grading times in Chromium, on two cores. The sizes are from one build shortly before version 1.0.0.',
    table(
      ['Download', 'With gzip'],
      [
        ['The first lesson, without scripts', '24 KB'],
        ['The home page’s scripts, styles and data (a test allows 200 KB)', '167 KB'],
        ['Everything up to the first diagnosis, mostly two compilers', '6.1 MB'],
        ['The whole site (29 MB uncompressed)', '8.1 MB'],
      ],
    ),
    'On a page that had graded before, passing tasks 1, 3, 7, 10, 14 and 17 took 0.85 to 1.23 times as long as in a terminal (best of three). Explaining one mistake in each, timed once, took a median of 1.2 times an empty `vitest run` (1.6 s), and 6.9 times for task 10. On a new page, which must start the compiler, task 1 took 8.4 s. Firefox took 1.01 times that, and WebKitGTK 1.38 times (best of three, taking turns).',
    '`npm run proof -- speed cluster` ran five servers with random faults for ten minutes, on the same machine without a GPU. Of its frames, 98.4 % came within 20 ms. A frame’s work took 8.3 ms in the last minute, 1.03 times that in the first. Selecting a server in the past, which replays the run, then took 3.4 s. The JavaScript heap was 9 MB after one minute, 37 MB after ten, and 329 MB at the limit of 20,000 steps.',
  ];
}

function quizSection(): readonly string[] {
  return [
    '## The quiz',
    '`npm run proof -- speed quiz` generates 200 quizzes of five questions per topic, and counts how often a guess or a [wrong rule](QUIZ.md#wrong-rules) is right. Times are per question, without start-up or choosing a seed, on 2 × AMD EPYC with Node.js 20 at a load average of 12.',
    table(
      ['Topic', 'Best constant guess', 'Best rule or guess', 'Distinct questions', 'Median', 'Slowest'],
      [
        ['`elections`', '10 %', '45 %', '1,000', '8 ms', '159 ms'],
        ['`commitment`', '30 %', '36 %', '870', '3 ms', '141 ms'],
        ['`logs`', '20 %', '20 %', '1,000', '16 ms', '279 ms'],
        ['`reads`', '21 %', '35 %', '992', '12 ms', '1,239 ms'],
        ['`acceptors`', '25 %', '42 %', '989', '4 ms', '161 ms'],
        ['`quorums`', '8 %', '18 %', '347', '0.1 ms', '37 ms'],
        ['`certificates`', '16 %', '35 %', '1,000', '4 ms', '157 ms'],
        ['`locks`', '14 %', '44 %', '1,000', '14 ms', '396 ms'],
        ['`changes`', '35 %', '35 %', '36', 'under 0.1 ms', '21 ms'],
      ],
    ),
  ];
}

function testTimeSection(): readonly string[] {
  return [
    '## The grader’s own tests',
    'Each command ran once, in a fresh clone, on 2 × Intel Xeon at 2 GHz with Node.js 20 and the browsers installed. An empty `npx vitest run` took 1.7 s.',
    table(
      ['Command', 'Minutes'],
      [
        ['`npm cit`', 2],
        ['`.ci/run`, in a rotation with task 10, `whole-raft` and all hostile cases', 27],
      ],
    ),
  ];
}

function platformSection(): readonly string[] {
  return [
    '## Platforms',
    table(
      ['System', 'Node.js', 'What was run'],
      [
        ['Debian 12, x86-64', '20', 'all of the grader’s tests'],
        [
          'Debian 12, x86-64',
          'conda-forge’s 22, 24 and 26',
          'task 3 with `--unsafe`; on 22 and 26 also in the sandbox; on 26 also `npm test`',
        ],
        [
          'Rootless Podman 4.3 with runc, on Debian 12',
          '20',
          'images from a clone and from the package; a class of three on task 3; an appeal as another user id',
        ],
        ['Wine 8', '22 for Windows', 'task 3, `--unsafe`, `class`, `cluster`, time and memory limits, open files'],
      ],
      '---',
    ),
    'Podman’s base image was made from Debian’s packages instead of `node:24-slim`, and the builds had `--network host`. The clone’s image gave the same result files as a run without a container, except for `times.csv`.',
    'The browsers were Chromium 156, Firefox ESR 153 and WebKitGTK 2.50. [Other platforms](PLATFORMS.md#what-has-been-run) are untested.',
  ];
}

function commandSection(): readonly string[] {
  return [
    '## Measuring again',
    '`npm run proof` measures all samples and rewrites this page. To measure a part, add any of these arguments after `--`. If you also name a task, that task is measured in depth and the result is only printed.',
    table(
      ['Argument', 'Measures'],
      [
        ['`suites`, `semantic-mutations`', 'the two kinds of mutation'],
        ['`hints`, `causes`', 'the named mistake, and the faulty function'],
        [
          '`idle`, `designs`, `fuzz`',
          'false failures with one grading per processor, on a busy machine, and in fuzzing',
        ],
        [
          '`scripts`',
          `false failures of scripted scenarios, on ${formatNumber(SWEEP_SEEDS)} seeds; only on request, because all tasks take hours`,
        ],
        ['`real-bugs`, `search`', 'the bugs from public reports, and the search alone; only on request'],
        [
          '`speed`',
          'the commands; add `failures`, `kernel`, `linearizability`, `explore`, `site`, `cluster` or `quiz` for another benchmark',
        ],
        ['`diagnoses`', 'nothing; lists the diagnoses of generated mutants for review (`--seed 7 --limit 100`)'],
        [
          '`late-failures`',
          'nothing; lists the checkpoints’ mutants that pass their step but fail a later one (`--seed 1 --limit 20` for each task)',
        ],
        ['`page`', 'nothing; regenerates this page from [tallies.json](../quality/proof/tallies.json)'],
      ],
      '---',
    ),
  ];
}

/** Renders one row for each tally, and then their findings. */
function tallyTable<Count extends string>(
  head: Row,
  tallies: Readonly<Record<string, Tally<Count> | undefined>>,
  cellsOf: (counts: Tally<Count>['counts']) => Row,
): readonly string[] {
  const findings = Object.values(tallies).flatMap((tally) => tally?.findings ?? []);
  return [countsTable(head, tallies, cellsOf), findings.map((text) => `- ${text}`).join('\n')];
}

function countsTable<Count extends string>(
  head: Row,
  tallies: Readonly<Record<string, Tally<Count> | undefined>>,
  cellsOf: (counts: Tally<Count>['counts']) => Row,
): string {
  const rows = Object.entries(tallies).map(([name, tally]) => [
    name,
    ...(tally ? cellsOf(tally.counts) : ['not measured']),
  ]);
  return table(head, rows);
}

function table(head: Row, rows: readonly Row[], alignment = '---:'): string {
  return [head, head.map((_, i) => (i === 0 ? '---' : alignment)), ...rows]
    .map((cells) => `| ${cells.map((cell) => (typeof cell === 'number' ? formatNumber(cell) : cell)).join(' | ')} |`)
    .join('\n');
}

/** Rounds the share down, so that only a complete result shows as 100 %. */
function countAndShare(part: number, whole: number): string {
  return whole === 0 ? '0' : `${formatNumber(part)} (${Math.floor((part * 100) / whole)} %)`;
}

function formatNumber(value: number): string {
  return value.toLocaleString('en');
}
