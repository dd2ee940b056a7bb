import { findHistoryViolations, type HistoryViolation } from '../checkers/history-rules.ts';
import { canonicalText, isRecord } from '../../../harness/kernel/plain.ts';
import { createAbstractModel, type PaxosModelSpec } from './create-model.ts';
import type { PaxosEvent, PaxosModel, PaxosRule, PaxosTrace, Scope, SearchResult } from '../safety.ts';
import { Placeholder, type Row } from '../../../harness/suite/row.ts';
import { plainProblem, splitProblem, type CheckResult } from '../../../harness/suite/problem.ts';
import { wrong } from '../../../harness/trace/wrong-fact.ts';

/**
 * Table-test rows for task 13. Several answers may be correct, so each row's `check` verifies the submission's
 * answer: it looks up a reported violation in the history, or replays a counterexample.
 */

/**
 * Returns a placeholder argument that is replaced with the real model when the submission is called. A search is
 * stopped after `stepsMax` steps.
 */
function modelled(protocol: PaxosModelSpec, stepsMax: number): PaxosModel {
  return new Placeholder({ kind: 'model', model: protocol, stepsMax }, 'the protocol') as unknown as PaxosModel;
}

const rules: readonly unknown[] = ['PROMISE-MONO', 'ONE-VALUE', 'P2C', 'AGREE'] satisfies readonly PaxosRule[];

/**
 * Builds a row that calls `checkTrace` on a history. `breaks` is the rule that the history violates, or null if it is
 * safe. Throws if `breaks` is wrong.
 */
export function verdictRow({
  name,
  trace,
  breaks,
  because,
}: {
  readonly name: string;
  readonly trace: PaxosTrace;
  readonly breaks: PaxosRule | null;
  readonly because: string;
}): Row {
  const violations = findHistoryViolations(trace);
  if (
    breaks === null ? violations.length > 0 : !violations.some(({ rule, isDefinite }) => isDefinite && rule === breaks)
  ) {
    throw new Error(
      `The history “${name}” should break ${breaks ?? 'nothing'}; it breaks ${canonicalText(violations)}.`,
    );
  }
  return {
    name,
    shown: historyShown('checkTrace', trace),
    calls: [{ call: 'checkTrace', args: [trace] }],
    check: (outcomes) => checkVerdict(trace, violations, outcomes.at(-1)?.result),
    because,
  };
}

/** Formats a call on a history. Events are numbered because verdicts and explanations refer to them by index. */
export function historyShown(call: string, { acceptors, events }: PaxosTrace): readonly string[] {
  return [
    `${call}, with acceptors ${acceptors.join(', ')} and these events:`,
    ...events.map((event, index) => `${String(index).padStart(4)}  ${eventText(event)}`),
  ];
}

/** Returns the first rule that the history violates under every interpretation, or null. */
export function plainlyBroken(trace: PaxosTrace): PaxosRule | null {
  return findHistoryViolations(trace).find(({ isDefinite }) => isDefinite)?.rule ?? null;
}

function checkVerdict(
  { acceptors, events }: PaxosTrace,
  violations: readonly HistoryViolation[],
  result: unknown,
): CheckResult {
  const claimsSafe = isRecord(result) && result['ok'] === true;
  if (!claimsSafe && !isViolationReport(result))
    return plainProblem(`it returned ${canonicalText(result)}, which is not a valid verdict`, wrong.result());
  const first = violations.find(({ isDefinite }) => isDefinite);
  if (claimsSafe)
    return (
      first && {
        kind: 'missed-violation',
        message: `it reported no violation, but ${first.rule} is broken by event ${first.step}, ${eventText(events[first.step])}`,
        wrong: wrong.result('ok'),
      }
    );
  const { violated, step, witness } = result as {
    readonly violated: PaxosRule;
    readonly step: number;
    readonly witness: readonly number[];
  };
  const claim = `it says that ${violated} is broken by event ${step}, ${eventText(events[step])}`;
  if (violations.length === 0)
    return {
      kind: 'accuses-correct-history',
      message: `${claim}, but this history breaks no rule`,
      details: {
        rule: violated,
      },
      wrong: wrong.result('violated'),
    };
  if (!violations.some((item) => item.rule === violated && item.step === step)) {
    // Prefer definite violations: listing debatable ones too would suggest a second bug.
    const listed = first ? violations.filter(({ isDefinite }) => isDefinite) : violations;
    return {
      kind: 'accuses-wrong-event',
      message: `${claim}; expected ${listed.map((item) => `${item.rule} at event ${item.step}`).join(' or ')}`,
      wrong: wrong.result(violations.some((item) => item.step === step) ? 'violated' : 'step'),
    };
  }
  return isWitness({ acceptors, events }, violated, step, witness)
    ? undefined
    : plainProblem(
        `${claim}, but its witness [${witness.join(', ')}] doesn't prove that violation`,
        wrong.result('witness'),
      );
}

function isViolationReport(result: unknown): boolean {
  if (!isRecord(result)) return false;
  const { violated, step, witness } = result;
  return (
    rules.includes(violated) &&
    Number.isInteger(step) &&
    Array.isArray(witness) &&
    witness.every((index) => Number.isInteger(index))
  );
}

/** Whether the witness events precede `step`, are relevant to the rule, and suffice to show the violation. */
function isWitness(
  { acceptors, events }: PaxosTrace,
  rule: PaxosRule,
  step: number,
  witness: readonly number[],
): boolean {
  const last = events[step];
  const earlier = [...new Set(witness)].filter((index) => index !== step).sort((a, b) => a - b);
  const witnessEvents = earlier.map((index) => events[index]);
  if (
    last === undefined ||
    earlier.some((index) => index > step) ||
    !witnessEvents.every((item) => item !== undefined && isRelevant(rule, item, last))
  )
    return false;
  const reducedHistory = { acceptors, events: [...(witnessEvents as readonly PaxosEvent[]), last] };
  return findHistoryViolations(reducedHistory).some((item) => item.rule === rule && item.step === witnessEvents.length);
}

function isRelevant(rule: PaxosRule, event: PaxosEvent, last: PaxosEvent): boolean {
  switch (rule) {
    case 'PROMISE-MONO':
      return event.type !== 'accept' && last.type === 'accepted' && event.from === last.from;
    case 'ONE-VALUE':
      return event.type === 'accept' && event.n === last.n;
    case 'P2C':
      return event.type !== 'accept';
    case 'AGREE':
      return event.type === 'accepted';
  }
}

/** The expected search result: no violation (`safe`), a violation (`broken`), or no value ever chosen (`idle`). */
export type ExpectedSearchOutcome = 'safe' | 'broken' | 'idle';

/** A test case for the submission's `explore`. `truth` is the expected outcome; `because` is shown on failure. */
export interface Searched {
  readonly name: string;
  readonly protocol: PaxosModelSpec;
  readonly scope: Scope;
  readonly truth: ExpectedSearchOutcome;
  readonly because: string;
}

export function searchRow({ name, protocol, scope, truth, because }: Searched): Row {
  return {
    name,
    calls: [{ call: 'explore', args: [modelled(protocol, scope.stepsMax), scope] }],
    check: (outcomes) => checkSearchResult(protocol, scope, truth, outcomes.at(-1)?.result),
    because,
  };
}

function checkSearchResult(
  protocol: PaxosModelSpec,
  { ballots }: Scope,
  expectedOutcome: ExpectedSearchOutcome,
  result: unknown,
): CheckResult {
  if (!isSearchResult(result))
    return plainProblem(`it returned ${canonicalText(result)}, which is not a valid search result`, wrong.result());
  const { states, statesWithChoice, counterexample } = result;
  const countsText = `${states} ${states === 1 ? 'state' : 'states'}, ${statesWithChoice} of them with a chosen value`;
  if (counterexample) {
    const problem = checkCounterexample(protocol, ballots, counterexample);
    if (expectedOutcome === 'broken') return problem;
    const { got, mismatch } = splitProblem(problem ?? 'that rule is broken');
    return {
      kind: 'accuses-correct-protocol',
      message: `it reported a violation of ${counterexample.violated} in a safe protocol: ${got}`,
      ...(mismatch?.details && { details: mismatch.details }),
      wrong: wrong.result('counterexample'),
    };
  }
  if (expectedOutcome === 'broken')
    return {
      kind: 'missed-violation',
      message: `this protocol has a bug, and your search missed it. The search reported ${countsText}`,
      details: {
        reachedChoice: statesWithChoice > 0,
      },
      wrong: wrong.result('counterexample'),
    };
  if (expectedOutcome === 'safe')
    return statesWithChoice > 0
      ? undefined
      : {
          kind: 'no-choice-reached',
          message: `it reported ${countsText}; expected at least one state with a chosen value`,
          wrong: wrong.result('statesWithChoice'),
        };
  return statesWithChoice === 0
    ? undefined
    : plainProblem(
        `it reported ${countsText}, but this protocol can never choose a value`,
        wrong.result('statesWithChoice'),
      );
}

function isSearchResult(result: unknown): result is SearchResult {
  if (!isRecord(result)) return false;
  const { states, statesWithChoice, counterexample } = result;
  if (!Number.isInteger(states) || !Number.isInteger(statesWithChoice) || (states as number) < 1) return false;
  if ((statesWithChoice as number) < 0 || (statesWithChoice as number) > (states as number)) return false;
  if (counterexample === null) return true;
  return (
    isRecord(counterexample) && rules.includes(counterexample['violated']) && Array.isArray(counterexample['events'])
  );
}

/**
 * Replays a counterexample. Returns undefined if its events are possible, stay within the scope and violate the rule;
 * otherwise describes the problem.
 */
function checkCounterexample(
  protocol: PaxosModelSpec,
  ballots: number,
  { violated, events }: NonNullable<SearchResult['counterexample']>,
): CheckResult {
  // A `noded` model runs real node code, which isn't loaded here, so it cannot be replayed. That code is the reference
  // solution, so any counterexample is wrong.
  if (protocol.kind === 'noded')
    return plainProblem(`its events are ${canonicalText(events)}`, wrong.result('counterexample'));
  const model = createAbstractModel(protocol);
  const history: PaxosEvent[] = [];
  let { start: state } = model;
  for (const [i, event] of events.entries()) {
    const text = canonicalText(event);
    const possible = model.events(state).find((item) => canonicalText(item) === text);
    if (!possible)
      return plainProblem(
        `its counterexample can't be replayed: event ${i}, ${text}, is not possible at that point`,
        wrong.result('counterexample', 'events', i),
      );
    if (possible.n > ballots)
      return {
        kind: 'invalid-counterexample',
        message: `its counterexample exceeds the ballot limit: event ${i}, ${text}, uses ballot ${possible.n}`,
        details: { leavesScope: true },
        wrong: wrong.result('counterexample', 'events', i),
      };
    const { state: next, happened } = model.step(state, possible);
    state = next;
    history.push(...happened);
  }
  if (findHistoryViolations({ acceptors: model.acceptors, events: history }).some(({ rule }) => rule === violated))
    return undefined;
  return plainProblem(
    `its counterexample doesn't break ${violated}: replaying it produces ${history.map(eventText).join(', ') || 'nothing'}`,
    wrong.result('counterexample'),
  );
}

/** Formats an event, for example `S1 promises 3, having accepted (1, "a")`. */
export function eventText(event: PaxosEvent | undefined): string {
  switch (event?.type) {
    case 'promise':
      return `${event.from} promises ${event.n}${event.acceptedN === null ? '' : `, having accepted (${event.acceptedN}, ${canonicalText(event.acceptedV)})`}`;
    case 'accept':
      return `(${event.n}, ${canonicalText(event.v)}) is proposed`;
    case 'accepted':
      return `${event.from} accepts (${event.n}, ${canonicalText(event.v)})`;
    default:
      return 'which does not exist';
  }
}
