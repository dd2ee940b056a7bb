import { findHistoryViolations, historyShown, paxosRules, table, verdictRow, type Row } from '#harness/suite';
import type { NodeId, PaxosEvent, PaxosRule, PaxosTrace, Violated } from '#tasks/task-13-paxos-safety';
import { accept, otherValue, threeAcceptors } from './calls.ts';
import { explainsBallots, type ExpectedExplanation } from './checks.ts';

interface HistoryCase extends Pick<Row, 'name' | 'tags' | 'because'> {
  /** Defaults to three. */
  readonly acceptors?: readonly NodeId[];
  readonly events: readonly PaxosEvent[];
}

interface VerdictCase extends HistoryCase {
  /** Null for a valid history. */
  readonly breaks: PaxosRule | null;
  /** For a valid history, this names the rule that it only seems to break. */
  readonly explains?: readonly string[];
}

/** checkTrace must report a real violation with its witness, or none if `breaks` is null. */
export const historyRow = ({
  name,
  tags,
  acceptors = threeAcceptors,
  events,
  breaks,
  explains,
  because,
}: VerdictCase): Row => ({
  ...verdictRow({ name, trace: { acceptors, events }, breaks, because }),
  ...(tags && { tags }),
  explains: explains ?? [breaks ? 'missed-violation' : 'accuses-correct-history'],
});

/** checkTrace must report P2C if a recorded history is followed by a proposal that has no promises. */
export function unpromisedProposalRow({ acceptors, events }: PaxosTrace): Row {
  // Skipping a ballot makes the proposal unsafe under every reading of P2C.
  const n = Math.max(0, ...events.map((event) => event.n)) + 2;
  return verdictRow({
    name: 'a recorded history, followed by a proposal without promises',
    trace: { acceptors, events: [...events, accept(n, otherValue)] },
    breaks: 'P2C',
    because: 'The recorded events break no rule, but no acceptor has promised the last ballot.',
  });
}

/**
 * Makes a row of `checkTrace` ignore a report of a rule that a later step adds, so that a bug in that rule fails only
 * its own step. Step 3 repeats the rows unchanged.
 */
export function ignoringRules(laterRules: readonly PaxosRule[], row: Row): Row {
  const trace = row.calls[0]?.args?.[0] as PaxosTrace;
  const isIgnored = ({ violated, step = -1 }: Partial<Violated>): boolean =>
    violated !== undefined &&
    laterRules.includes(violated) &&
    trace.events[step]?.type === (violated === 'P2C' ? 'accept' : 'accepted') &&
    // The report may be an earlier rule's violation under a wrong name.
    findHistoryViolations(trace).every((found) => found.step !== step || laterRules.includes(found.rule));
  return {
    ...row,
    check: (outcomes) => (isIgnored(outcomes.at(-1)?.result ?? {}) ? undefined : row.check?.(outcomes)),
  };
}

/** Runs rows of `checkTrace`, and ignores its reports of `laterRules`. */
export const checkHistories = (rows: readonly Row[], laterRules: readonly PaxosRule[] = []): Promise<void> =>
  table({ rule: paxosRules.proof, rows: rows.map((row) => ignoringRules(laterRules, row)) });

interface ExplainCase extends HistoryCase {
  readonly forced: readonly ExpectedExplanation[];
}

/** explain must return the ballots in `forced`, in order, each with the acceptors that forced its value. */
export function explainRow({ acceptors = threeAcceptors, events, forced, ...row }: ExplainCase): Row {
  const trace = { acceptors, events };
  return {
    ...row,
    calls: [{ call: 'explain', args: [trace] }],
    check: explainsBallots(trace, forced),
    shown: historyShown('explain', trace),
  };
}
