import type { CodeHost } from '../../harness/cluster/code-host.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import type { DeclaredCase } from '../../harness/suite/outcome.ts';
import type { Simulated } from '../../harness/suite/verbs/simulate.ts';
import type { SuiteRun } from '../../harness/suite/suite-run.ts';
import { SuiteError } from '../../harness/suite/suite-error.ts';
import type { Table } from '../../harness/suite/verbs/table.ts';
import { declaredStateType, hasUndeclaredState, readStateType, type StateType } from './state-type.ts';
import { verbSchemas } from './verb-schemas.ts';

/*
 * Test suites are compiled without type checking, and the suite functions ("verbs") ignore most unknown fields, so a typo
 * can leave a test that checks nothing, and gives points to any code. Every grading therefore validates their arguments.
 * Unlike a type check, this also sees empty lists and values that were built by helpers or spreads.
 */

const scenarioCase = ({ name, tags = [] }: Scenario): DeclaredCase => ({ kind: 'scenario', name, tags });
const unnamedRows = (): readonly DeclaredCase[] => [{ kind: 'row' }];

/**
 * For each suite function, lists the table-test rows and scenarios in its validated argument. The definition of a known
 * learner mistake can refer to these cases by name or tag.
 */
const casesOf: Partial<Record<keyof typeof verbSchemas, (argument: never) => readonly DeclaredCase[]>> = {
  table: ({ rows }: Table) => rows.map(({ name, tags = [] }) => ({ kind: 'row', name, tags })),
  simulate: ({ scenario }: Simulated) => [scenarioCase(scenario)],
  traces: ({ scenario }: Simulated) => [scenarioCase(scenario)],
  simulateAll: ({ scenarios }: { readonly scenarios: readonly Scenario[] }) => scenarios.map(scenarioCase),
  compare: unnamedRows,
  loneAttack: unnamedRows,
  expectViolation: unnamedRows,
  attacks: unnamedRows,
};

type VerbName = keyof typeof verbSchemas;
type Verbs = Record<VerbName, (...args: never[]) => Promise<unknown>> & Pick<SuiteRun, 'test'>;

/** A promise that records whether it was awaited. `await` calls `then` on a subclass, though not on a plain promise. */
class TrackedPromise<T> extends Promise<T> {
  isAwaited = false;

  override then<A = T, B = never>(
    onFulfilled?: ((value: T) => A | PromiseLike<A>) | null,
    onRejected?: ((reason: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isAwaited = true;
    return super.then(onFulfilled, onRejected);
  }
}

/** The verbs whose results come from the submission. */
const OBSERVING_VERBS: ReadonlySet<VerbName> = new Set(['results', 'traces']);
const ROW_VERBS: ReadonlySet<VerbName> = new Set(['table', 'results']);

/**
 * Wraps the verbs (`table`, `simulate`, ...) so that a mistake in the suite ends its test without a verdict. With
 * `validatesSuites`, the test goes on instead, and records all its mistakes and cases.
 */
export function withValidation<Bound extends Verbs>(
  verbs: Bound,
  suiteRun: SuiteRun,
  reference: CodeHost | undefined,
): Bound {
  const { binding } = suiteRun;
  const { validatesSuites: recordsAll, onlyScripts, onlySearches, search } = binding.options;
  const isReference = recordsAll || binding.isReference;
  // These options skip samples, and a search may have no seed left for this process.
  const mayRunNothing = onlyScripts || onlySearches || search !== undefined || binding.fuzzSeeds !== undefined;
  let calls: { readonly verb: VerbName; readonly result: TrackedPromise<unknown> }[] = [];
  let stateType = declaredStateType(binding);
  let reading: Promise<StateType | undefined> | undefined;
  /** Whether the rest of the test may be built from a learner's values, which must not count as the suite's mistakes. */
  let usesLearnerValues = false;

  const report = (problem: string): void => {
    if (!recordsAll) throw new SuiteError(problem);
    suiteRun.record.suiteProblems.push(problem);
  };

  /** This may start a sandbox for the reference, so a grading calls it only if the contract doesn't suffice. */
  const completeStateType = async (): Promise<void> => {
    stateType = await (reading ??= readStateType(binding, reference));
  };

  const findProblems = (verb: VerbName, argument: unknown, isFromLearner: boolean): readonly string[] =>
    verbSchemas[verb](argument, {
      path: verb,
      isGrading: !recordsAll,
      stateType: !isFromLearner && (recordsAll || ROW_VERBS.has(verb)) ? stateType : undefined,
      isComputed: isFromLearner || (suiteRun.isInGeneratedCase && !recordsAll),
    });

  const validateAndRun = async (verb: VerbName, args: never[], isFromLearner: boolean): Promise<unknown> => {
    let problems = findProblems(verb, args[0], isFromLearner);
    if (problems.length > 0 && stateType) {
      await completeStateType();
      problems = findProblems(verb, args[0], isFromLearner);
    }
    for (const problem of problems) report(problem);
    if (recordsAll && problems.length === 0)
      for (const declared of casesOf[verb]?.(args[0] as never) ?? []) suiteRun.record.cases.push(declared);
    return verbs[verb](...args);
  };

  const wrap =
    (verb: VerbName) =>
    (...args: never[]): Promise<unknown> => {
      const isFromLearner = usesLearnerValues;
      usesLearnerValues ||= !isReference && OBSERVING_VERBS.has(verb);
      // A generated case's first run is silent, and so counts as a rerun.
      if (suiteRun.isRerun && !suiteRun.isInGeneratedCase) return verbs[verb](...args);
      const result = new TrackedPromise<unknown>((resolve) => resolve(validateAndRun(verb, args, isFromLearner)));
      // A search makes calls without end.
      if (!search) calls.push({ verb, result });
      return result;
    };

  const checksNothing = (): boolean =>
    !mayRunNothing && !usesLearnerValues && calls.every(({ verb }) => verb === 'results');

  const test: SuiteRun['test'] = (name, body) =>
    verbs.test(name, async () => {
      if (suiteRun.isRerun) return body();
      calls = [];
      usesLearnerValues = false;
      if (recordsAll || hasUndeclaredState(binding)) await completeStateType();
      await body();
      if (checksNothing())
        report('the test checks nothing. Return or await a call of `table`, `simulate` or `explore`.');
      for (const { verb } of calls.filter(({ result }) => !result.isAwaited))
        report(`${verb}(…) is not awaited, so its failures are lost. Return or await it.`);
    });

  const names = Object.keys(verbSchemas) as VerbName[];
  return { ...verbs, ...Object.fromEntries(names.map((verb) => [verb, wrap(verb)])), test };
}
