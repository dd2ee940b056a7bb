import { NO_PROGRESS } from '../harness/suite/outcome.ts';
import { isNotWritten } from '../results/is-not-written.ts';
import type { TaskResult, TestResult } from '../results/model.ts';
import type { Variant } from './variants.ts';

/** The tiers of the workbook's own tests, by their suite's name. */
export const tiers = ['unit', 'cluster', 'exhaustive'] as const;

/** Where the code was held: beside the suites, or in a process of its own. */
export type HolderKind = 'realm' | 'isolated';

/** A variant after its run. */
export interface Judged {
  readonly variant: Variant;
  readonly result: TaskResult;
  /** Id of the first diagnosis without the syntax tree, and with it; null where no mistake fits. */
  readonly alone: string | null;
  readonly withCode: string | null;
  /** For the reference: the unknown tests, rows and tags that the task's mistakes refer to. */
  readonly mistakeProblems?: readonly string[];
}

/** All that one run of its variants shows of a task. */
export interface TaskFacts {
  readonly task: string;
  readonly title: string;
  readonly holder: HolderKind;
  readonly reaches: readonly string[];
  readonly judged: readonly Judged[];
}

export interface TaskCheck {
  readonly task: string;
  readonly title: string;
  readonly holder: HolderKind;
  readonly designs: readonly DesignCheck[];
  readonly mutants: readonly MutantCheck[];
  readonly slips: readonly SlipCheck[];
  /** Of a capstone: on how many mixes of earlier tasks' designs its reference was tried. */
  readonly mixes: number;
  /** How often the reference's run reached what the task is about. */
  readonly reached: Readonly<Record<string, number>>;
  /** What is wrong, and what to do about it; empty when the task is proven. */
  readonly problems: readonly string[];
}

export interface DesignCheck {
  readonly design: string;
  readonly points: number;
  readonly maxPoints: number;
}

export interface MutantCheck {
  readonly mistake: string;
  readonly design: string;
  readonly second: boolean;
  /** The suites in which some test fails. */
  readonly killedBy: readonly string[];
  readonly alone: string | null;
  readonly withCode: string | null;
}

/** A mistake without a name. */
export interface SlipCheck extends Pick<MutantCheck, 'design' | 'killedBy'> {
  readonly about: string;
}

/** Whether the suites of a task tell right from wrong, and whether the diagnosis names what is wrong. */
export function checkTask({ task, title, holder, reaches, judged }: TaskFacts): TaskCheck {
  const reached = reachedBy(
    judged.find(({ variant }) => variant.kind === 'reference'),
    reaches,
  );
  const unreached = reaches.filter((name) => reached[name] === 0);
  const suiteProblems = suiteProblemsIn(judged);
  return {
    task,
    title,
    holder,
    designs: judged.filter(isDesign).map(designCheck),
    mutants: judged.flatMap(mutantCheck),
    slips: judged.flatMap(({ variant: { design, about }, result }) =>
      about === undefined ? [] : [{ about, design, killedBy: killersIn(result) }],
    ),
    mixes: judged.filter(({ variant }) => variant.kind === 'mix').length,
    reached,
    problems: [
      // A malformed test can fail every variant, which would bury the cause.
      ...(suiteProblems.length > 0 ? suiteProblems : judged.flatMap(problemsOf)),
      ...judged.flatMap(({ mistakeProblems = [] }) => mistakeProblems),
      ...suiteFaultsIn(judged),
      ...unreached.map(
        (name) => `The reference's run never reaches “${name}”, which task.json says the task is about: script it.`,
      ),
    ],
  };
}

/** Rejecting a correct design is the gravest of all, so the designs' own words come with it. */
function problemsOf({ variant, result, alone, withCode }: Judged): readonly string[] {
  const name = nameOf(variant);
  if (result.problem) return [`${name} can't be loaded: ${result.problem.message}`];
  const spoilt = result.tests.find(({ verdict }) => verdict === 'grader-error');
  if (spoilt) return [`${name}: the test “${spoilt.name}” gave no verdict. ${spoilt.failure?.summary ?? ''}`.trimEnd()];
  switch (variant.kind) {
    case 'starter':
      return result.tests
        .filter((test) => !isNotWritten(test))
        .map((test) => `The starter should fail “${test.name}” as not written; it ${saidBy(test)}.`);
    case 'mutant':
      return mutantProblems(name, result, variant.planted?.mistake ?? '', { alone, withCode });
    case 'slip':
      return survivalProblems(name, result);
    case 'mix':
      return [...faultsIn(name, result), ...failuresOf(name, result)];
    default:
      return failuresOf(name, result);
  }
}

/** One typo in a helper can affect hundreds of rows. */
const PROBLEMS_PER_TEST = 10;

function abridged(problems: readonly string[]): readonly string[] {
  const omitted = problems.length - PROBLEMS_PER_TEST;
  return omitted > 0 ? [...problems.slice(0, PROBLEMS_PER_TEST), `and ${omitted} more.`] : problems;
}

function suiteProblemsIn(judged: readonly Judged[]): readonly string[] {
  return judged
    .filter(({ variant }) => variant.kind === 'reference')
    .flatMap(({ variant, result }) =>
      result.tests.flatMap(({ name, suite, suiteProblems = [] }) =>
        abridged([...new Set(suiteProblems)]).map(
          (problem) => `tasks/${variant.task.id}/hidden/${suite}.test.ts, test “${name}”: ${problem}`,
        ),
      ),
    );
}

/** Learners lose nothing by them, since such runs don't count. Many variants meet the same. */
function suiteFaultsIn(judged: readonly Judged[]): readonly string[] {
  const faults = judged.flatMap(({ variant, result }) =>
    result.tests.flatMap(({ name, suiteFaults = [] }) =>
      suiteFaults.map(
        ({ during, seed, summary }) =>
          `${variant.task.id}: the scenario “${during}” of “${name}” is at fault, for the reference fails in it too, with seed ${seed}: ${summary}. Let its script wait for what it takes for granted.`,
      ),
    ),
  );
  return [...new Set(faults)];
}

function failuresOf(name: string, { tests }: TaskResult): readonly string[] {
  return tests
    .filter(({ verdict }) => verdict !== 'pass')
    .map((test) => `${name} is correct and must pass “${test.name}”; it ${saidBy(test)}`);
}

/**
 * Learners lose nothing by them, since the reference stands in; but each part was accepted where it was written. A stack that comes to no commit
 * is no fault: task 15's lab never ceases to lose messages, and correct code may wait so long for each that its followers stand for election.
 */
function faultsIn(name: string, { standIns = [] }: TaskResult): readonly string[] {
  const faults = standIns.filter(({ fails }) => !fails?.summary.includes(NO_PROGRESS));
  return faults.map(
    ({ task, fails, problem }) =>
      `${name} is correct, and yet ${task} had to be replaced${fails ? ` for “${fails.test}”` : ''}: ${fails?.summary ?? problem?.message ?? 'it is not written'}`,
  );
}

function survivalProblems(name: string, result: TaskResult): readonly string[] {
  return killersIn(result).length > 0
    ? []
    : [`${name} survives: no test tells it from correct code. Script the schedule that kills it.`];
}

function mutantProblems(
  name: string,
  result: TaskResult,
  mistake: string,
  first: Pick<Judged, 'alone' | 'withCode'>,
): readonly string[] {
  const survives = survivalProblems(name, result);
  if (survives.length > 0) return survives;
  const ways = [
    ['', first.withCode],
    [' without the syntax tree', first.alone],
  ] as const;
  return ways
    .filter(([, named]) => named !== mistake)
    .map(
      ([how, named]) =>
        `${name} is diagnosed${how} as ${named ?? 'nothing'}: sharpen the signs of ${named ?? mistake}.`,
    );
}

function nameOf({ kind, design, planted, about, task }: Variant): string {
  if (kind === 'mix') return `${task.id}: the reference on ${design}`;
  const place = design === 'reference' ? 'the reference' : design;
  if (about !== undefined) return `${task.id}: “${about}” in ${place}`;
  const code =
    kind === 'mutant' ? `${planted?.mistake ?? ''} in ${place}${planted?.second ? ' (second plant)' : ''}` : place;
  return `${task.id}: ${kind === 'starter' ? 'the starter' : code}`;
}

function saidBy({ verdict, failure }: TestResult): string {
  return verdict === 'pass' ? 'passes' : `ends with ${verdict}: ${failure?.summary ?? 'nothing is known'}`;
}

function isDesign({ variant: { kind } }: Judged): boolean {
  return kind === 'reference' || kind === 'accepted';
}

function designCheck({ variant, result: { points, maxPoints } }: Judged): DesignCheck {
  return { design: variant.design, points, maxPoints };
}

function mutantCheck({ variant: { design, planted }, result, alone, withCode }: Judged): readonly MutantCheck[] {
  if (!planted) return [];
  return [{ ...planted, design, killedBy: killersIn(result), alone, withCode }];
}

/** The suites in which some test fails. */
function killersIn({ tests }: TaskResult): readonly string[] {
  return [...new Set(tests.filter(isFailed).map(({ suite }) => suite))];
}

function isNamed({ mistake, withCode }: MutantCheck): boolean {
  return mistake === withCode;
}

function isFailed({ verdict }: TestResult): boolean {
  return verdict !== 'pass' && verdict !== 'not-run' && verdict !== 'grader-error';
}

function reachedBy(reference: Judged | undefined, names: readonly string[]): Readonly<Record<string, number>> {
  const sum = (name: string): number =>
    (reference?.result.tests ?? []).reduce((total, { reach }) => total + (reach?.[name] ?? 0), 0);
  return Object.fromEntries(names.map((name) => [name, sum(name)]));
}

/**
 * Wherever code is held, it is judged alike: the same verdicts, and runs that are the same event
 * by event. Of code that remembers something outside the state nothing can be said: what it does
 * depends on which runs share a copy of it.
 */
export function differencesOf(one: readonly Judged[], other: readonly Judged[]): readonly string[] {
  return one.flatMap(({ variant, result }, i) => {
    const tests = other[i]?.result.tests ?? [];
    if ([...result.tests, ...tests].some(({ failure }) => failure?.finding === 'G-HIDDEN-STATE')) return [];
    const differing = result.tests.filter(
      (test, j) => test.verdict !== tests[j]?.verdict || test.hash !== tests[j].hash,
    );
    return differing.map(
      ({ name }) =>
        `${nameOf(variant)}: “${name}” has different results in the two code hosts: compare --host realm with --host isolated.`,
    );
  });
}

export interface Totals {
  readonly mutants: number;
  readonly killed: number;
  /** Diagnosed as what was planted, first of all, with the syntax tree. */
  readonly named: number;
  /** The same of second plants alone. */
  readonly second: { readonly mutants: number; readonly named: number };
  readonly designs: number;
  /** Correct designs that the suites did not give full points. */
  readonly rejected: number;
}

export function totalsOf(tasks: readonly TaskCheck[]): Totals {
  const mutants = tasks.flatMap((task) => task.mutants);
  const second = mutants.filter((mutant) => mutant.second);
  const designs = tasks.flatMap((task) => task.designs);
  return {
    mutants: mutants.length,
    killed: mutants.filter(({ killedBy }) => killedBy.length > 0).length,
    named: mutants.filter(isNamed).length,
    second: { mutants: second.length, named: second.filter(isNamed).length },
    designs: designs.length,
    rejected: designs.filter(({ points, maxPoints }) => points < maxPoints).length,
  };
}
