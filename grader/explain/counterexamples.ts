import { isWholeNodeTask } from '../harness/protocol/registry.ts';
import type { SuiteBinding } from '../harness/suite/binding.ts';
import type { Reproducer } from './cause/trials.ts';
import { compareKeys } from './compare-keys.ts';
import type { Failure } from './failure.ts';

/*
 * Apart from the counterexample, only the first failing run is shrunk. The others get no key events, and a long one
 * keeps a shorter trace (`describe-run.ts`), because describing a stall costs more than running it.
 */

/** The facts from the lesson that decide which failure is reported first. */
export interface Priority {
  /** The step to which the failure belongs, if the task has steps. */
  readonly step?: number | undefined;
  /** Whether the lesson discusses this test's failure in that step. */
  readonly isExample?: boolean;
}

/** A failed test. */
export interface Candidate extends Priority {
  readonly failure: Failure;
}

/**
 * Returns the one failure that a report explains: the example of the earliest failing step, or else its simplest
 * failure. Table rows are simpler than simulated runs, and those are simpler than the model checker's. Ties go to the
 * earlier test, but a generated row yields to a written one that is no longer, because that was chosen to show one thing.
 */
export function simplestFailure<Test extends Candidate>(task: string, tests: readonly Test[]): Test | undefined {
  const keyOf = ({ step = Infinity, isExample, failure }: Test): readonly number[] => [
    // A test that also runs the learner's solutions to earlier tasks may fail because of one of those.
    Number(failure.culprits?.includes(task) === false),
    step,
    // Data outside the state also spoils the step's other tests.
    Number(failure.kind !== 'divergence'),
    Number(!isExample),
    Number(failure.kind !== 'row'),
    Number(!failure.cause),
    Number(failure.states !== undefined),
    // A whole node stalls in every test of a step that is not written yet, and the first test is the plainest.
    failure.kind === 'row'
      ? 0
      : failure.stalledState && isWholeNodeTask(task)
        ? Infinity
        : (failure.events ?? Infinity),
  ];
  const [best, ...others] = tests.toSorted((a, b) => compareKeys(keyOf(a), keyOf(b)));
  if (!best || !isGeneratedRow(best)) return best;
  const isClearer = (test: Test): boolean =>
    compareKeys(keyOf(test), keyOf(best)) === 0 &&
    !isGeneratedRow(test) &&
    (test.failure.example?.length ?? Infinity) <= (best.failure.example?.length ?? 0);
  return others.find(isClearer) ?? best;
}

export function isGeneratedRow({ failure }: Candidate): boolean {
  return failure.rows?.[0]?.tags?.includes('generated') ?? false;
}

/** A run of this length is easy to follow, so it isn't worth looking for a shorter one. */
const SIMPLE_RUN_EVENTS = 25;
/** How many failing runs of one step compete for being the simplest. */
const COMPETING_RUNS_MAX = 3;

/** Whether a test's failing run could be reported instead of the `earlier` failures, once it is shrunk. */
export function mayBeSimplest(
  task: string,
  { step, isExample, isStall }: Priority & { readonly isStall?: boolean },
  earlier: readonly Candidate[],
): boolean {
  const best = simplestFailure(task, earlier);
  if (!best || best.failure.culprits?.includes(task) === false) return true;
  if (best.step !== step) return (step ?? Infinity) < (best.step ?? Infinity);
  if (isExample || best.isExample) return !best.isExample;
  if (isStall && isWholeNodeTask(task)) return false;
  const { kind, cause, events = Infinity } = best.failure;
  if (kind === 'row' || (cause && events <= SIMPLE_RUN_EVENTS)) return false;
  return earlier.filter((test) => test.step === step).length < COMPETING_RUNS_MAX;
}

/** The tests that one submission has failed, saved so that they can be rerun with instrumented code. */
export interface CaseLog {
  readonly failedTests: FailedTest[];
  /** Set if the log lacks the task's tables. */
  readonly isPartial?: boolean;
  /** Returns the priority of a test's failure. */
  readonly priorityOf: (test: string) => Priority;
}

/** A binding whose failures are compared with each other, and later rerun to find the faulty lines, if it has `cases`. */
export interface LoggedBinding extends SuiteBinding {
  readonly cases?: CaseLog;
}

export interface FailedTest extends Candidate {
  readonly name: string;
  readonly reproduce: Reproducer;
  /** Set if the fault is known, so that a search could only blame correct code. */
  readonly isExplained?: boolean;
}
