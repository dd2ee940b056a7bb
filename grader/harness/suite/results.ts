import type { Rule } from '../trace/checker.ts';
import type { Session } from './session.ts';
import { runRow } from './table.ts';
import type { CallOutcome, Row } from './row.ts';

/** The calls to make, and the rule to report if one fails. */
export interface ResultsQuery<State extends object> extends Pick<Row<State>, 'state' | 'self' | 'servers' | 'calls'> {
  readonly rule: Rule;
}

/**
 * Creates `results`, which returns the outcomes of calls without checking them. Suites use it to build rows or
 * scenarios from the submission's own values, such as its ballots. A call that throws fails the test.
 */
export function defineResults(session: Session) {
  return async function results<State extends object>({
    rule,
    ...query
  }: ResultsQuery<State>): Promise<readonly CallOutcome<State>[]> {
    const host = await session.holding([0]);
    const row = { ...query, name: 'the calls that what follows is built of', because: '' } as unknown as Row;
    const { calls } = await runRow(session, host, 0, row, rule);
    session.goOnFromAnswers();
    return calls as unknown as readonly CallOutcome<State>[];
  };
}
