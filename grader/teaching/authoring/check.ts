import { isNotWritten } from '../../grading/results/verdicts.ts';
import type { TaskResult, TestResult } from '../../grading/results/model.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import {
  checkpointProblems,
  describeMiss,
  doNothingProblems,
  ownStepProblems,
  pointProblems,
} from './checkpoints/step-problems.ts';
import { addedTestAdvice } from './diagnosis-advice.ts';
import type { Recognition } from './recognition.ts';
import type { GradedVariant, Variant } from './variant.ts';
import { isFailed } from '../../grading/results/lesson-steps.ts';
import { counterexampleOf } from '../../grading/results/counterexample.ts';
import { titleNamed, titleOf } from '../../grading/results/test-title.ts';

/** Names of the workbook's built-in test suites. */
export const builtInSuites = ['unit', 'cluster', 'exhaustive'] as const;

/** Where graded code runs: in the same process as the suites (`realm`) or in a child process (`isolated`). */
export type CodeHostKind = 'realm' | 'isolated';

/** A task's graded variants. `reaches` lists the situations that the suites must cover. */
export interface TaskCheckInput {
  readonly task: string;
  readonly title: string;
  readonly host: CodeHostKind;
  readonly reaches: readonly string[];
  readonly graded: readonly GradedVariant[];
}

export interface TaskCheck extends Pick<TaskCheckInput, 'task' | 'title'> {
  readonly holder: CodeHostKind;
  readonly designs: readonly DesignCheck[];
  /** The points after each step but the last, and those of the files that do nothing. Empty without checkpoints. */
  readonly checkpoints: readonly DesignCheck[];
  readonly doNothing: readonly DesignCheck[];
  readonly mutants: readonly MutantCheck[];
  /** The named mutants that only have to fail: before their mistake's step, or with `--brief` after its first. */
  readonly undiagnosed: readonly MutantOutcome[];
  /** Results of the mutants that correspond to no catalogued mistake. */
  readonly unnamedMutants: readonly UnnamedMutantCheck[];
  /** The mutants whose reported failure doesn't say in data what is wrong. That is no problem for a course's checks. */
  readonly withoutFacts: readonly FailureWithoutFact[];
  /** For a task that builds on earlier ones: how many combinations of their solutions its reference was run with. */
  readonly mixes: number;
  /** How often the reference reached each situation listed under `reaches` in task.json. */
  readonly reached: Readonly<Record<string, number>>;
  /** Messages for the author; empty if the task passes the check. */
  readonly problems: readonly string[];
}

export interface FailureWithoutFact {
  readonly mutant: string;
  readonly test: string;
  readonly verdict: TestResult['verdict'];
  readonly finding: string | null;
  readonly summary: string;
}

/** The score of a design: a correct solution, either the reference or an alternative. */
export interface DesignCheck {
  readonly design: string;
  readonly points: number;
  readonly maxPoints: number;
}

export interface MutantOutcome {
  readonly mistake: string;
  readonly design: string;
  /** Marks a second mutant: the same mistake, written in another way. */
  readonly second: boolean;
  /** The suites with at least one failing test; only the first if the mutant was not graded any further. */
  readonly killedBy: readonly string[];
}

export interface MutantCheck extends MutantOutcome {
  readonly recognition: Recognition;
  /** The mistake that a learner's report calls most likely. */
  readonly named: string | null;
}

/** The result for a mutant that corresponds to no catalogued mistake. `about` describes its bug. */
export interface UnnamedMutantCheck extends Pick<MutantCheck, 'design' | 'killedBy'> {
  readonly about: string;
}

/**
 * Checks that a task's suites pass correct solutions and kill mutants, and that each mutant is diagnosed as the mistake
 * that was injected (`planted`).
 */
export function checkTask({ task, title, host, reaches, graded }: TaskCheckInput): TaskCheck {
  const reference = graded.find(({ variant }) => variant.kind === 'reference');
  const reached = countReached(reference, reaches);
  const unreached = reaches.filter((name) => reached[name] === 0);
  const suiteProblems = [...suiteProblemsIn(graded), ...suiteErrorsIn(reference)];
  return {
    task,
    title,
    holder: host,
    designs: graded.filter(isDesign).map(designCheck),
    checkpoints: graded.filter(({ variant }) => variant.kind === 'checkpoint').map(designCheck),
    doNothing: graded.filter(({ variant }) => variant.kind === 'do-nothing').map(designCheck),
    mutants: graded.flatMap(mutantCheck),
    undiagnosed: graded.flatMap((one) => (one.recognition ? [] : mutantOutcome(one))),
    unnamedMutants: graded.flatMap(({ variant: { design, about }, result }) =>
      about === undefined ? [] : [{ about, design, killedBy: failingSuites(result) }],
    ),
    withoutFacts: graded.flatMap(failureWithoutFact),
    mixes: graded.filter(({ variant }) => variant.kind === 'mix').length,
    reached,
    problems: [
      // A malformed test can fail every variant, which would bury the cause.
      ...(suiteProblems.length > 0 ? suiteProblems : graded.flatMap(variantProblems)),
      ...graded.flatMap(({ mistakeProblems = [] }) => mistakeProblems),
      ...pointProblems(graded),
      ...suiteFaultsIn(graded),
      ...unreached.map(
        (name) =>
          `The reference's run never reaches “${name}”, which task.json lists under reaches. Add a scenario that reaches it.`,
      ),
    ],
  };
}

/** Lists the ways in which a variant's result differs from what its kind requires. */
function variantProblems(graded: GradedVariant): readonly string[] {
  const { variant, result } = graded;
  const name = describeVariant(variant);
  if (result.problem) return [`${name} can't be loaded: ${result.problem.message}`];
  const errored = result.tests.find(isGraderError);
  if (errored) return [describeGraderError(name, errored)];
  if (variant.isKillOnly) return survivalProblems(name, graded);
  switch (variant.kind) {
    case 'starter':
      return result.tests
        .filter((test) => !isNotWritten(test))
        .map((test) => `The starter should fail “${titleOf(test)}” as not written; it ${describeVerdict(test)}.`);
    case 'mutant':
    case 'unnamed-mutant':
      return (
        [survivalProblems, ownStepProblems, diagnosisProblems]
          .map((check) => check(name, graded))
          .find(({ length }) => length > 0) ?? []
      );
    case 'checkpoint':
      return checkpointProblems(name, graded);
    case 'do-nothing':
      return doNothingProblems(name, result);
    case 'mix':
      return [...replacedPartProblems(name, result), ...failedTestProblems(name, result)];
    default:
      return failedTestProblems(name, result);
  }
}

/** Limits the messages per test, because one typo in a helper can affect hundreds of table-test rows. */
const PROBLEMS_PER_TEST = 10;

function truncateProblems(problems: readonly string[]): readonly string[] {
  const omitted = problems.length - PROBLEMS_PER_TEST;
  return omitted > 0 ? [...problems.slice(0, PROBLEMS_PER_TEST), `and ${omitted} more.`] : problems;
}

function suiteProblemsIn(graded: readonly GradedVariant[]): readonly string[] {
  return graded.filter(isDesign).flatMap(({ variant, result }) => {
    const design = variant.kind === 'reference' ? '' : `, with ${variant.design}`;
    return result.tests.flatMap(({ name, title = name, suite, suiteProblems = [] }) =>
      truncateProblems([...new Set(suiteProblems)]).map(
        (problem) => `${taskFolder(variant.task.id)}/hidden/${suite}.test.ts, test “${title}”${design}: ${problem}`,
      ),
    );
  });
}

/** Lists the errors of the suites themselves in the reference's run. Tests that share an error report it once. */
function suiteErrorsIn(reference: GradedVariant | undefined): readonly string[] {
  if (!reference) return [];
  const errored = reference.result.tests.filter((test) => isGraderError(test) && !test.suiteProblems);
  return errored
    .filter(({ failure }, i) => errored.findIndex((other) => other.failure?.summary === failure?.summary) === i)
    .map((test) => describeGraderError(describeVariant(reference.variant), test));
}

function describeGraderError(variantName: string, test: TestResult): string {
  return `${variantName}: the test “${titleOf(test)}” gave no verdict. ${test.failure?.summary ?? ''}`.trimEnd();
}

function isGraderError({ verdict }: TestResult): boolean {
  return verdict === 'grader-error';
}

/**
 * Lists, without duplicates, the scenarios in which the reference also fails. Such runs don't count against learners.
 */
function suiteFaultsIn(graded: readonly GradedVariant[]): readonly string[] {
  const faults = graded.flatMap(({ variant, result }) =>
    result.tests.flatMap(({ name, title = name, suiteFaults = [] }) =>
      suiteFaults.map(
        ({ during, seed, summary }) =>
          `${variant.task.id}: the scenario “${during}” of “${title}” is faulty, because the reference also fails it with seed ${seed}: ${summary}. Make its script wait for the conditions that it assumes.`,
      ),
    ),
  );
  return [...new Set(faults)];
}

function failedTestProblems(name: string, { tests }: TaskResult): readonly string[] {
  return tests
    .filter(({ verdict }) => verdict !== 'pass')
    .map((test) => `${name} is correct and must pass “${titleOf(test)}”; it ${describeVerdict(test)}`);
}

/**
 * Reports the earlier tasks' solutions in a combination that the grader had to replace with their reference. This costs
 * learners no points, but a solution that its own task accepts should also work in later tasks.
 * Lack of progress is exempt: task 15's simulated network never stops losing messages, and correct code may wait so
 * long for each one that its followers start elections.
 */
function replacedPartProblems(name: string, { standIns = [], tests }: TaskResult): readonly string[] {
  const faults = standIns.filter(({ fails }) => fails?.finding !== 'NO-PROGRESS');
  return faults.map(
    ({ task, fails, problem }) =>
      `${name} is correct, but ${task} had to be replaced${fails ? ` for “${titleNamed(fails.test, tests)}”` : ''}: ${fails?.summary ?? problem?.message ?? 'it is not written'}`,
  );
}

function survivalProblems(name: string, { variant, result }: GradedVariant): readonly string[] {
  const { step, killedBy } = variant;
  if (result.tests.some((test) => isFailed(test) && (step === undefined || test.step === step))) return [];
  const outcome = killedBy
    ? `it passes ${killedBy.map((test) => `“${titleNamed(test, result.tests)}”`).join(' and ')}`
    : `no test${step === undefined ? '' : ` of step ${step}`} fails`;
  const orStep = step === undefined ? '' : ', or correct the `step` of the mutant or its mistake';
  return [`${name} survives: ${outcome}. Add a row or scenario that detects it${orStep}.${addedTestAdvice(variant)}`];
}

function diagnosisProblems(name: string, graded: GradedVariant): readonly string[] {
  return graded.recognition === 'missed' ? [describeMiss(name, graded)] : [];
}

export function describeVariant({ kind, design, planted, about, task }: Variant): string {
  if (kind === 'mix') return `${task.id}: the reference on ${design}`;
  const designName = design === 'reference' ? 'the reference' : design;
  if (about !== undefined) return `${task.id}: “${about}” in ${designName}`;
  const code =
    kind === 'mutant'
      ? `${planted?.mistake ?? ''} in ${designName}${planted?.second ? ' (second mutant)' : ''}`
      : designName;
  return `${task.id}: ${kind === 'starter' ? 'the starter' : code}`;
}

function describeVerdict({ verdict, failure }: TestResult): string {
  return verdict === 'pass' ? 'passes' : `ends with ${verdict}: ${failure?.summary ?? 'no details'}`;
}

function isDesign({ variant: { kind } }: GradedVariant): boolean {
  return kind === 'reference' || kind === 'accepted';
}

function designCheck({ variant, result: { points, maxPoints } }: GradedVariant): DesignCheck {
  return { design: variant.design, points, maxPoints };
}

function mutantOutcome({ variant: { design, planted }, result }: GradedVariant): readonly MutantOutcome[] {
  return planted ? [{ mistake: planted.mistake, second: planted.second, design, killedBy: failingSuites(result) }] : [];
}

function mutantCheck(graded: GradedVariant): readonly MutantCheck[] {
  const { recognition, result } = graded;
  const named = result.diagnoses?.[0]?.mistake ?? null;
  return recognition ? mutantOutcome(graded).map((outcome) => ({ ...outcome, recognition, named })) : [];
}

function failureWithoutFact({ variant, result }: GradedVariant): readonly FailureWithoutFact[] {
  const shown = variant.kind === 'mutant' || variant.kind === 'unnamed-mutant' ? counterexampleOf(result) : undefined;
  if (!shown || shown.failure.wrong) return [];
  const { name, verdict, failure } = shown;
  return [
    {
      mutant: describeVariant(variant),
      test: name,
      verdict,
      finding: failure.finding ?? null,
      summary: failure.got ?? failure.summary,
    },
  ];
}

function failingSuites({ tests }: TaskResult): readonly string[] {
  return [...new Set(tests.filter(isFailed).map(({ suite }) => suite))];
}

function countReached(
  reference: GradedVariant | undefined,
  names: readonly string[],
): Readonly<Record<string, number>> {
  const sum = (name: string): number =>
    (reference?.result.tests ?? []).reduce((total, { reach }) => total + (reach?.[name] ?? 0), 0);
  return Object.fromEntries(names.map((name) => [name, sum(name)]));
}

/**
 * Reports tests whose verdict or trace hash differs between in-process and isolated grading. Variants that keep data
 * outside the node's state are skipped, because their behaviour depends on which runs share a module instance.
 */
export function findHostDifferences(one: readonly GradedVariant[], other: readonly GradedVariant[]): readonly string[] {
  return one.flatMap(({ variant, result }, i) => {
    const tests = other[i]?.result.tests ?? [];
    if ([...result.tests, ...tests].some(({ failure }) => failure?.kind === 'divergence')) return [];
    const differing = result.tests.filter(
      (test, j) => test.verdict !== tests[j]?.verdict || test.hash !== tests[j].hash,
    );
    return differing.map(
      (test) =>
        `${describeVariant(variant)}: “${titleOf(test)}” has different results in the two code hosts: compare --host realm with --host isolated.`,
    );
  });
}

export interface CheckTotals {
  readonly mutants: number;
  readonly killed: number;
  /** Mutants whose mistake a learner's report names, and those for which it is only a thing to check. */
  readonly named: number;
  readonly listed: number;
  readonly designs: number;
  /** Correct designs that did not get full points. */
  readonly rejected: number;
}

export function totalsOf(tasks: readonly TaskCheck[]): CheckTotals {
  const mutants = tasks.flatMap((task) => task.mutants);
  const designs = tasks.flatMap((task) => task.designs);
  return {
    mutants: mutants.length,
    killed: mutants.filter(({ killedBy }) => killedBy.length > 0).length,
    named: mutants.filter(({ recognition }) => recognition === 'named').length,
    listed: mutants.filter(({ recognition }) => recognition === 'listed').length,
    designs: designs.length,
    rejected: designs.filter(({ points, maxPoints }) => points < maxPoints).length,
  };
}
