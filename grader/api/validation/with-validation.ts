import type { NodeInit } from '../../harness/cluster/hosted-node.ts';
import type { Scenario } from '../../harness/cluster/scenario.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { DeclaredCase } from '../../harness/suite/outcome.ts';
import type { Simulated } from '../../harness/suite/verbs/simulate.ts';
import type { SuiteRun } from '../../harness/suite/suite-run.ts';
import type { Table } from '../../harness/suite/verbs/table.ts';
import { verbSchemas } from './verb-schemas.ts';

/*
 * Test suites are compiled without type checking, and the suite functions ("verbs") ignore most unknown fields, so a typo
 * can leave a test that checks nothing. `grade dev check` therefore validates their arguments while it grades the
 * reference solution. Unlike a type check, this also sees empty lists and values that were built by helpers or spreads.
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

/** Wraps the verbs (`table`, `simulate`, ...) so that they also report mistakes in the suite. */
export function withValidation<Bound extends Verbs>(verbs: Bound, suiteRun: SuiteRun): Bound {
  let calls: { readonly verb: VerbName; readonly result: TrackedPromise<unknown> }[] = [];
  let stateFields: readonly string[] | undefined;

  const wrap =
    (verb: VerbName) =>
    (...args: never[]): Promise<unknown> => {
      const problems = verbSchemas[verb](args[0], { path: verb, stateFields });
      for (const problem of problems) suiteRun.record.suiteProblems.push(problem);
      if (problems.length === 0)
        for (const declared of casesOf[verb]?.(args[0] as never) ?? []) suiteRun.record.cases.push(declared);
      const result = new TrackedPromise<unknown>((resolve) => resolve(verbs[verb](...args)));
      calls.push({ verb, result });
      return result;
    };

  const test: SuiteRun['test'] = (name, body) =>
    verbs.test(name, async () => {
      calls = [];
      stateFields ??= await readStateFields(suiteRun);
      await body();
      if (calls.every(({ verb }) => verb === 'results'))
        suiteRun.record.suiteProblems.push(
          'it checks nothing. Return or await a call of `table`, `simulate` or `explore`.',
        );
      for (const { verb } of calls.filter(({ result }) => !result.isAwaited))
        suiteRun.record.suiteProblems.push(`${verb}(…) is not awaited, so its failures are lost. Return or await it.`);
    });

  const names = Object.keys(verbSchemas) as VerbName[];
  return { ...verbs, ...Object.fromEntries(names.map((verb) => [verb, wrap(verb)])), test };
}

/**
 * Returns the field names in the initial states (`born`) of a table-test fixture, a server and a client, or undefined
 * if the task has no state.
 */
async function readStateFields(suiteRun: SuiteRun): Promise<readonly string[] | undefined> {
  const host = await suiteRun.loader.loadSubmission([0]);
  const init: NodeInit = {
    node: 'S1',
    servers: ['S1', 'S2', 'S3', 'S4'],
    clients: ['C1'],
    life: 0,
    seed: 1,
    contents: frozenCopy({}),
  };
  const fixture = await host.openBench(0, init);
  if (Object.keys(fixture.born).length === 0) return undefined;
  const nodes = [fixture, await host.openNode(0, init), await host.openNode(0, { ...init, node: 'C1' })];
  return [...new Set(nodes.flatMap(({ born }) => Object.keys(born)))];
}
