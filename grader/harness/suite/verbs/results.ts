import type { Rule } from '../../trace/checker.ts';
import type { CallOutcome, Row } from '../row.ts';
import type { SuiteRun } from '../suite-run.ts';
import { runRow } from './table.ts';

/** The calls to make, and the rule to report if one fails. */
export interface ResultsQuery<State extends object> extends Pick<
  Row<State>,
  'state' | 'hasOddState' | 'self' | 'servers' | 'calls'
> {
  readonly rule: Rule;
}

/**
 * Creates the suite function `results`, which calls the submission and returns the outcomes without checking them.
 * Suites use it to build test cases from the submission's own values, such as its ballots. A call that throws fails the
 * test.
 */
export function defineResults(suiteRun: SuiteRun) {
  return async function results<State extends object>({
    rule,
    ...query
  }: ResultsQuery<State>): Promise<readonly CallOutcome<State>[]> {
    const host = await suiteRun.loader.loadSubmission([0]);
    // Run the calls as a table-test row without expectations.
    const row = { ...query, name: "the calls that produce this test's inputs", because: '' } as unknown as Row;
    const { calls } = await runRow(suiteRun, host, 0, row, rule);
    // The rest of the test depends on these results, so it can't be cross-checked against the reference solution.
    suiteRun.record.usesSubmissionResults = true;
    return calls as unknown as readonly CallOutcome<State>[];
  };
}
