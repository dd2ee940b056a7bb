import { shortId } from '../workbook/task-id.ts';
import { BUSY, IDLE, SEEDS } from './designs.ts';
import type { Named } from './named.ts';
import { WANTED_SEEDS, type ScriptsRecord } from './scripts.ts';
import { benches } from './speed.ts';
import type { KindOfChanges, Tallies, Tally } from './tallies.ts';

/** All that is known; what isn't measured yet is absent. */
export interface Figures {
  readonly tasks: readonly Titled[];
  readonly tallies: Tallies;
  readonly scripts: ScriptsRecord;
}

interface Titled {
  readonly id: string;
  readonly title: string;
}

const AIMS = { found: 0.95, named: 0.95, wrong: 0.02 } as const;

export function pageOf({ tasks, tallies, scripts }: Figures): string {
  const sections = [
    ['## Do the hidden tests find mistakes?', suitesSection(tasks, tallies)],
    ['## Do they find what people get wrong?', slipsSection(tasks, tallies)],
    ['## Do the hints name the mistake?', hintsSection(tasks, tallies)],
    ['## Does it find the function at fault?', causesSection(tasks, tallies)],
    ['## Does correct code ever fail?', designsSection(tasks, tallies)],
    ['## Does every script hold from any seed?', scriptsSection(scripts)],
    ['## Is it fast?', speedSection(tallies)],
  ] as const;
  return [
    '# How good the workbook is, in figures',
    '',
    'Everything here was measured by',
    '',
    '    npm run proof',
    '',
    'which writes this page. It keeps what it has measured, so it can be stopped at any time, and measures again only what has changed. The figures of a task or a bench stand until it is measured again. Don’t edit the page: the next run writes over it.',
    '',
    ...sections.flatMap(([heading, lines]) => [heading, '', ...lines]),
  ].join('\n');
}

function suitesSection(tasks: readonly Titled[], { suites }: Tallies): readonly string[] {
  return [
    'Every reference solution is changed in every mechanical way that [Stryker](https://stryker-mutator.io) knows: a `>` becomes `>=`, a condition always holds, a block is emptied. Each changed program is graded as if a learner had handed it in. Some are still correct, and must pass; why, stands in the task’s `solutions/<task>/survivors.json`. Of the others, the hidden tests have to find as many as possible; the words of thrown errors are left out.',
    '',
    '    npm run proof -- suites            # all tasks',
    '    npm run proof -- suites task-03    # one, with every change that nobody finds',
    '',
    ...changesTable(tasks, suites),
  ];
}

function slipsSection(tasks: readonly Titled[], { slips }: Tallies): readonly string[] {
  return [
    'People go wrong in other ways than machines. So slips are planted in the reference and in every other correct design: two lines in the wrong order, a value that is read before a wait or a loop and used after it, a forgotten `await` or one too many, numbers sorted or compared as text. Many leave the program correct: often it doesn’t matter which of two lines comes first. Each of those is one more correct design that has to pass.',
    '',
    '    npm run proof -- slips',
    '',
    ...changesTable(tasks, slips),
  ];
}

function changesTable(tasks: readonly Titled[], tallies: Tallies[KindOfChanges]): readonly string[] {
  const measured = tasks.flatMap(({ id, title }) => (tallies[id] ? [{ id, title, ...tallies[id] }] : []));
  const rowOf = (name: string, some: readonly Tally[]): readonly (string | number)[] => {
    const counts = [
      sumOf(some, ({ correct }) => correct),
      sumOf(some, ({ found }) => found),
      sumOf(some, ({ gaps }) => gaps.length),
    ];
    return [name, sumOf(counts, (count) => count), ...counts, percent(foundShare(some))];
  };
  const listOf = (kind: 'gaps' | 'disputed', heading: string): readonly string[] => {
    const lines = measured.flatMap((task) => task[kind].map((text) => `- ${shortId(task.id)}, ${text}`));
    return lines.length === 0 ? [] : [heading, '', ...lines, ''];
  };
  const missed = tasks.filter(({ id }) => !tallies[id] || foundShare([tallies[id]]) < AIMS.found);
  return [
    ...table(
      ['task', 'changes', 'still correct', 'found', 'not found', 'share found'],
      [...measured.map((task) => rowOf(`${shortId(task.id)} ${task.title}`, [task])), rowOf('**all**', measured)],
    ),
    '',
    `The aim is ${percent(AIMS.found)} in each task. ${missed.length === 0 ? 'Every task reaches it.' : `Not there yet: ${missed.map(({ id }) => shortId(id)).join(', ')}.`}`,
    '',
    ...listOf('gaps', 'What is not found is a gap of the suites, or a change that nobody has looked at yet:'),
    ...listOf(
      'disputed',
      'These count as found, though a reason calls them correct. Either the test is wrong, or the reason:',
    ),
  ];
}

function foundShare(tallies: readonly Tally[]): number {
  return share(
    sumOf(tallies, ({ found }) => found),
    sumOf(tallies, ({ found, gaps }) => found + gaps.length),
  );
}

function hintsSection(tasks: readonly Titled[], { hints }: Tallies): readonly string[] {
  const all = tasks.flatMap(({ id }) => hints[id] ?? []);
  const pairs = sumOf(all, (one) => one.pairs);
  const confused = tasks.flatMap(({ id }) => (hints[id]?.confused ?? []).map((text) => `- ${shortId(id)}: ${text}`));
  return [
    'Each common mistake is planted in correct code, several times and in several designs. What counts is what a learner is told first.',
    '',
    '    npm run proof -- hints',
    '    npx grade dev check task-03        # every planted mistake of a task by itself',
    '',
    ...table(
      ['the hint knows', 'planted', 'named first', 'another named first', 'silent'],
      [
        namedRow(
          'tests and runs',
          all.map(({ alone }) => alone),
        ),
        namedRow(
          'tests, runs and the code',
          all.map(({ withCode }) => withCode),
        ),
        namedRow(
          'the same, where the mistake is planted as somebody else would have made it',
          all.map(({ second }) => second),
        ),
      ],
    ),
    '',
    ...notMeasured(tasks, hints),
    `The aim is ${percent(AIMS.named)} named first, and another one in at most ${percent(AIMS.wrong)}. Of ${sumOf(all, ({ designs }) => designs)} correct designs, ${sumOf(all, ({ designsWithFullPoints }) => designsWithFullPoints)} have full points, and so no hint.`,
    '',
    `**Two mistakes at once.** Of ${pairs} pairs drawn from one seed and planted together, one of the two is named first in ${ofAll(
      sumOf(all, ({ pairsNamedFirst }) => pairsNamedFirst),
      pairs,
    )}, and among the at most three that are named in ${ofAll(
      sumOf(all, ({ pairsNamed }) => pairsNamed),
      pairs,
    )}.`,
    '',
    ...(confused.length === 0
      ? ['No single mistake is taken for another.']
      : ['What is taken for something else:', '', ...confused]),
    '',
  ];
}

function causesSection(tasks: readonly Titled[], { causes }: Tallies): readonly string[] {
  return [
    'A report says where it goes wrong without knowing any mistake by name. So changes and slips as above are drawn from one seed, in exported functions of all correct designs: their place is known, and nobody has prepared for them. What is told counts where the hidden tests find the change.',
    '',
    '    npm run proof -- causes',
    '',
    ...table(
      ['task', 'changes', 'right function', 'another function', 'silent'],
      [
        ...tasks.flatMap(({ id, title }) => (causes[id] ? [namedRow(`${shortId(id)} ${title}`, [causes[id]])] : [])),
        namedRow(
          '**all**',
          tasks.flatMap(({ id }) => causes[id] ?? []),
        ),
      ],
    ),
    '',
    ...notMeasured(tasks, causes),
  ];
}

function namedRow(name: string, some: readonly Named[]): readonly (string | number)[] {
  const counts = [
    sumOf(some, ({ right }) => right),
    sumOf(some, ({ wrong }) => wrong),
    sumOf(some, ({ silent }) => silent),
  ];
  const all = sumOf(counts, (count) => count);
  return [name, number(all), ...counts.map((count) => ofAll(count, all))];
}

function notMeasured(
  tasks: readonly Titled[],
  ...records: readonly Readonly<Record<string, object>>[]
): readonly string[] {
  const missing = tasks.filter(({ id }) => records.some((ofTask) => !ofTask[id])).map(({ id }) => shortId(id));
  return missing.length > 0 ? [`Not measured yet: ${missing.join(', ')}.`, ''] : [];
}

function designsSection(tasks: readonly Titled[], tallies: Tallies): readonly string[] {
  const machines = [
    ['busy', tallies.designs],
    ['idle', tallies.idle],
  ] as const;
  const failed = machines.flatMap(([machine, ofTask]) =>
    tasks.flatMap(({ id }) => (ofTask[id]?.failed ?? []).map((text) => `- ${shortId(id)}, ${machine}: ${text}`)),
  );
  const rows = machines.map(([machine, ofTask]) => {
    const figures = tasks.flatMap(({ id }) => ofTask[id] ?? []);
    const sums = [
      sumOf(figures, ({ designs }) => designs),
      sumOf(figures, ({ tests }) => tests),
      sumOf(figures, ({ runs }) => runs),
      sumOf(figures, (one) => one.failed.length),
    ];
    return [machine, ...sums.map(number)];
  });
  return [
    `It would be the worst thing that a grader can do. So each task is graded ${BUSY.atOnce} times at once, with its reference and its other accepted designs in turn: a busy machine may be slow, and never wrong. Together they play every scenario from ${number(SEEDS)} seeds, from ${number(BUSY.firstSeed)} on, which no suite was written against. Then they play as many from ${number(IDLE.firstSeed)} on, with a processor for each grading.`,
    '',
    '    npm run proof -- designs                   # busy',
    '    npm run proof -- idle                      # with nothing else running',
    '    npx grade dev check --fresh --seeds 200    # with new seeds each time',
    '',
    ...table(['machine', 'correct designs', 'tests', 'runs in them', 'false fails'], rows),
    '',
    ...notMeasured(tasks, tallies.designs, tallies.idle),
    ...(failed.length > 0 ? [...failed, ''] : []),
  ];
}

function scriptsSection(seedsOf: ScriptsRecord): readonly string[] {
  const tasksWith = (seeds: number): readonly string[] =>
    Object.keys(seedsOf).filter((task) => seedsOf[task] === seeds);
  return [
    `Many scenarios follow a script: who is cut off, who crashes, and when. It must not take an order of events for granted that correct code needn’t keep. So the reference is to play every script from ${number(WANTED_SEEDS)} seeds, and the other accepted designs share as many runs from other seeds. That takes hours, and goes on where it stopped last, also on another machine and in a later version: a script or design that was added meanwhile has had the later seeds only. To begin a task anew, take its line out of \`grader/quality/scripts.json\`.`,
    '',
    '    npm run proof -- scripts',
    '',
    ...table(
      ['seeds without a false fail', 'tasks'],
      [...new Set(Object.values(seedsOf))]
        .sort((a, b) => b - a)
        .map((seeds) => [number(seeds), tasksWith(seeds).map(shortId).join(', ')]),
    ),
    '',
  ];
}

function speedSection({ speed }: Tallies): readonly string[] {
  return [
    'Milliseconds and states a second are of the machine that measured them. The ratios are within one run, and much the same everywhere.',
    '',
    '    npm run proof -- speed',
    `    npm run proof -- speed kernel      # one of ${benches.map(({ name }) => name).join(', ')}`,
    '',
    ...benches.flatMap(({ name, about }) => [about, '', '```', ...(speed[name] ?? ['Not measured yet.']), '```', '']),
  ];
}

function table(head: readonly string[], rows: readonly (readonly (string | number)[])[]): readonly string[] {
  const line = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map((_, i) => (i === 0 ? '---' : '---:'))), ...rows.map(line)];
}

function sumOf<T>(list: readonly T[], numberOf: (one: T) => number): number {
  return list.reduce((sum, one) => sum + numberOf(one), 0);
}

function share(part: number, whole: number): number {
  return whole === 0 ? 1 : part / whole;
}

/** Rounded down: nothing short of all is 100 %. */
function percent(part: number): string {
  return `${Math.floor(part * 1000 + 1e-9) / 10} %`;
}

function ofAll(part: number, whole: number): string {
  return `${number(part)} (${percent(share(part, whole))})`;
}

function number(value: number): string {
  return value.toLocaleString('en');
}
