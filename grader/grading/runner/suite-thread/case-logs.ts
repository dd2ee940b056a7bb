import { simplestFailure, type Priority, type CaseLog, type FailedTest } from '../../../explain/counterexamples.ts';
import type { TestLine } from '../../../harness/suite/outcome.ts';
import { hasCheckpoints, firstOpenStep, priorityOf, type EndedTest } from '../../results/lesson-steps.ts';
import type { ManifestTest } from '../../results/model.ts';
import { isSettled } from '../../results/counterexample.ts';
import { optionsOfUnit, SEPARATE_SUITE, type JobUnit, type Job } from '../job.ts';
import { isOwnFailure } from '../own-failure.ts';

/** Follows a submission's tests in this process, and decides when to search for its faulty lines. */
export class RunningCaseLog implements CaseLog {
  readonly failedTests: FailedTest[] = [];
  readonly isPartial: boolean;
  readonly #unit: JobUnit;
  readonly #explainsLaterSteps: boolean;
  readonly #searchesEarly: boolean;
  readonly #explainsNothing: boolean;
  readonly #ended: EndedTest[] = [];
  #pending: readonly ManifestTest[];
  #lastSearched: FailedTest | undefined;

  constructor(unit: JobUnit, job: Job, isPartial: boolean) {
    const { role, isolation } = job;
    const { explainsOneStep } = optionsOfUnit(job, unit);
    this.#explainsNothing = role === 'speculative' && (!isPartial || isolation !== undefined);
    this.#unit = unit;
    this.isPartial = isPartial;
    this.#searchesEarly = explainsOneStep === true;
    // Without checkpoints, diagnosis reads the failures of all steps.
    this.#explainsLaterSteps = !explainsOneStep || !hasCheckpoints(unit.steps);
    const names = unit.suites.flatMap(({ name, tests }) => ((name === SEPARATE_SUITE) === isPartial ? tests : []));
    this.#pending = unit.tests.filter(({ name }) => names.includes(name));
  }

  priorityOf(name: string): Priority {
    return priorityOf(this.#unit.tests.find((test) => test.name === name) ?? { name }, this.#unit.steps);
  }

  needsOnlyVerdict(name: string): boolean {
    if (this.#explainsNothing) return true;
    const { steps, openStep = Infinity } = this.#unit;
    const current = Math.min(openStep, firstOpenStep({ steps, tests: this.#ended }) ?? Infinity);
    return !this.#explainsLaterSteps && (this.priorityOf(name).step ?? Infinity) > current;
  }

  /** Returns true if the counterexample's faulty lines should be searched for now. */
  recordEnd(line: Extract<TestLine, { kind: 'end' }>): boolean {
    const { task, steps, own } = this.#unit;
    const test = this.#pending.find(({ name }) => name === line.test);
    this.#pending = this.#pending.filter((other) => other !== test);
    // Any other failure of a capstone is retried, and may then pass.
    if (Object.keys(own).length === 0 || isOwnFailure(task, line)) this.#ended.push({ ...test, ...line });
    const simplest = simplestFailure(task, this.failedTests);
    if (!simplest || simplest === this.#lastSearched) return false;
    const isDue =
      this.#pending.length === 0 || (this.#searchesEarly && isSettled(task, steps, this.failedTests, this.#pending));
    if (isDue) this.#lastSearched = simplest;
    return isDue;
  }

  /** Frees the cases, which the loaded suites would otherwise keep alive. */
  clear(): void {
    for (const list of [this.failedTests, this.#ended]) list.length = 0;
    this.#lastSearched = undefined;
  }
}

let current: { readonly unit: JobUnit; readonly main: RunningCaseLog; readonly separate: RunningCaseLog } | undefined;

/** Returns the log that a suite shares with the submission's others, or undefined if failures are not explained. */
export function caseLogFor(job: Job, unit: JobUnit, suite: string): RunningCaseLog | undefined {
  const { untilFailure, withoutCauses } = optionsOfUnit(job, unit);
  if (job.debug || untilFailure || withoutCauses) return undefined;
  if (current?.unit !== unit) {
    current?.main.clear();
    current?.separate.clear();
    current = {
      unit,
      main: new RunningCaseLog(unit, job, false),
      separate: new RunningCaseLog(unit, job, true),
    };
  }
  return suite === SEPARATE_SUITE ? current.separate : current.main;
}
