import type { Run } from '../../harness/cluster/simulation.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { isNumberedEvent } from '../../harness/trace/events.ts';
import type { WrongFact, Action } from '../../harness/trace/wrong-fact.ts';
import type { Failure } from '../failure.ts';
import { keyEventsIn } from '../transcript/event-log.ts';
import type { RecordedCase } from '../recorder/recorded-case.ts';
import type { RecordedAction } from '../recorder/recording.ts';
import { pathKeyOf } from '../recorder/state-paths.ts';
import type { ExecutionGraph, Step } from './execution-graph.ts';
import { stateLinks } from './follow-links.ts';
import type { Link } from './link.ts';
import { goalOfAction, missedChance, performs, skippedBy, type SearchRange } from './missed-chances.ts';

/** Something to explain: a fact, or else whatever a turn did. */
export interface Lead {
  readonly fact?: WrongFact;
  readonly node: NodeId | undefined;
  /** The first and the last turn that can have produced the fact. */
  readonly since: number;
  readonly turn: number;
}

/** Lists where a failure's explanation may start, the most direct first. */
export function findLeads(recorded: RecordedCase, failure: Failure): readonly Lead[] {
  const { decidingEvent, eventLog, events } = failure;
  const { turns, outcome } = recorded.rerun;
  const { run } = outcome;
  // The whole test was repeated. If it explores many runs, its last step need not belong to the one that is shown.
  if (!run && outcome.steps.length === 0 && failure.kind !== 'row' && !failure.error) return [];
  const fact = failure.wrong && run ? withDisk(failure.wrong, run) : failure.wrong;
  const checked = run ? (run.exceeded ? undefined : events) : (fact?.call ?? outcome.checkedCall);
  const last = recorded.turnNumbered(checked) ?? turns.length - 1;
  const lastWithCode = (node?: NodeId): number =>
    turns.findLastIndex((turn, i) => i <= last && turn.entries.length > 0 && turn.node === (node ?? turn.node));
  const leadAt = (turn = -1): readonly Lead[] =>
    turn <= last && turns[turn]?.entries.length ? [{ node: recorded.nodeOf(turn), since: turn, turn }] : [];
  // What a server did before a request arrived can't be the guard that left it unanswered.
  const isUnanswered = fact?.kind === 'missing' && fact.action.kind === 'reply';
  // A field that breaks an invariant has just changed. If no line of this turn did that, supplied code did.
  const isJustChanged = outcome.breaksInvariant === true && fact?.kind === 'state';
  const since = isJustChanged ? last : ((run && isUnanswered ? recorded.turnNumbered(decidingEvent) : 0) ?? 0);
  const turn = run ? lastWithCode(fact?.node ?? '') : last;
  const storm = run && failure.finding === 'MESSAGE-STORM' ? lastOfMostFrequentType(run) : undefined;
  return [
    ...leadAt(endlessTurn(recorded, failure)),
    ...leadAt(recorded.originOf(recorded.turnNumbered(storm))),
    // The story has followed the violation's value back to an earlier event that lost it.
    ...(outcome.breaksInvariant && decidingEvent !== events ? leadAt(recorded.turnNumbered(decidingEvent)) : []),
    ...(fact && turn >= 0 ? [{ fact, node: recorded.nodeOf(turn), since, turn }] : []),
    ...leadAt(recorded.turnNumbered(decidingEvent)),
    ...keyEventsIn(eventLog)
      .toReversed()
      .flatMap(({ number }) => leadAt(recorded.turnNumbered(number))),
    ...leadAt(lastWithCode()),
  ];
}

/** Returns the starts of the first lead that has any. */
export function startsOf(graph: ExecutionGraph, leads: readonly Lead[]): readonly Link[] {
  for (const { fact, node, since, turn } of leads) {
    const steps = graph.steps.filter((step) => step.node === node && since <= step.turn && step.turn <= turn);
    const links = fact ? startLinks(graph, fact, steps) : outcomeLinks(graph, steps);
    if (links.length > 0) return links;
  }
  return [];
}

/** The model checker's story stops before the event that never ends. */
function endlessTurn(recorded: RecordedCase, { states, events }: Failure): number | undefined {
  const { turns, outcome } = recorded.rerun;
  if (!outcome.run?.exceeded || states === undefined) return undefined;
  const lastStoryTurn = recorded.turnNumbered(events) ?? -1;
  return turns.findIndex(({ entries }, turn) => turn > lastStoryTurn && entries.length > 0);
}

/** A field that has not changed since its node restarted has the value that was on the disk. */
function withDisk(fact: WrongFact, { trace }: Run): WrongFact {
  if (fact.kind !== 'state') return fact;
  const field = String(fact.path[0]);
  const last = trace.events.findLast(
    (event) =>
      (event.kind === 'crash' || (event.kind === 'step' && event.changed.includes(field))) && event.node === fact.node,
  );
  return last?.kind === 'crash' && field in last.disk ? { ...fact, kind: 'disk' } : fact;
}

/** Returns the number of the last event that delivers a message of the most common type. */
function lastOfMostFrequentType({ trace }: Run): number | undefined {
  const byType = new Map<string, { readonly count: number; readonly last: number }>();
  for (const [i, one] of trace.events.filter(isNumberedEvent).entries()) {
    if (one.kind !== 'step' || one.event.kind !== 'message') continue;
    const { type } = one.event.message;
    byType.set(type, { count: (byType.get(type)?.count ?? 0) + 1, last: i + 1 });
  }
  return [...byType.values()].sort((a, b) => b.count - a.count)[0]?.last;
}

/** Returns those of one node's `steps` that produced a fact, or that kept the missing thing from happening. */
export function startLinks(graph: ExecutionGraph, fact: WrongFact, steps: readonly Step[]): readonly Link[] {
  const [first, last] = [steps[0], steps.at(-1)];
  if (!first || !last) return [];
  const range = { node: first.node, after: first.index - 1, before: last.index + 1 };
  return linksOfFact(graph, fact, steps, range).filter(({ step }) => steps.includes(step));
}

function linksOfFact(
  graph: ExecutionGraph,
  fact: WrongFact,
  steps: readonly Step[],
  range: SearchRange,
): readonly Link[] {
  if (fact.kind === 'throw') {
    const step = steps.findLast(({ outcome, statement }) => outcome === 'throws' || statement.isThrow);
    return step ? [{ step }] : [];
  }
  if (fact.kind === 'action' || fact.kind === 'missing') {
    const fields = fact.kind === 'action' ? fact.field?.split('.') : undefined;
    const links =
      fact.kind === 'action' ? actionLinks(steps, fact.action, fields) : missingLinks(graph, fact.action, steps, range);
    // A handler also replies by returning.
    return links.length === 0 && fact.action.kind === 'reply' ? resultLinks(steps, fields) : links;
  }
  const path = fact.path.map(pathKeyOf);
  if (fact.kind === 'result') return resultLinks(steps, path);
  const changes = path.length > 0 ? stateLinks(graph, range.node, path, range.before) : [];
  if (fact.kind === 'state') return changes;
  // The order of a change and the write to disk matters, and not their values.
  const change = changes.find(({ note }) => note !== undefined);
  const persist: Action = { kind: 'persist', with: {} };
  const ofCall = steps.filter(({ root }) => root === (change?.step ?? steps.at(-1))?.root);
  const saved = actionLinks(ofCall, persist).map((link) => ({ ...link, isEnd: true }));
  return [
    ...(change ? [{ ...change, isEnd: true }] : changes),
    ...(saved.length > 0 ? saved : missingLinks(graph, persist, steps, range)),
  ];
}

/** The last turn's result is that of the first outermost call that ends, because supplied code may then call others. */
function resultLinks(steps: readonly Step[], fields: readonly string[] = []): readonly Link[] {
  const step = steps.find(
    ({ turn, depth, statement: { kind } }) =>
      turn === steps.at(-1)?.turn && depth <= (steps[0]?.depth ?? 0) && (kind === 'return' || kind === 'end'),
  );
  if (!step) return [];
  // A closing brace says nothing, so what ran just before it counts instead.
  const before = steps.findLast(({ call, index }) => call === step.call && index < step.index);
  return step.statement.kind === 'end' && before ? [{ step: before }] : [{ step, fields }];
}

function actionLinks(steps: readonly Step[], action: Action, fields?: readonly string[]): readonly Link[] {
  const identity = Object.entries(action.with).filter(([, value]) => value !== undefined);
  const matchesAction = (other: RecordedAction): boolean =>
    other.kind === action.kind &&
    identity.every(([name, value]) => !(name in other.with) || other.with[name] === value);
  // A call of the state machine emits no effect.
  const step = steps.findLast(({ actions, statement }) =>
    action.kind === 'execute' ? performs(statement, 'execute') : actions.some(matchesAction),
  );
  if (!step) return [];
  return [{ step, note: step.actions.find(matchesAction)?.text, ...(fields ? { fields } : { isOccurrence: true }) }];
}

function missingLinks(
  graph: ExecutionGraph,
  action: Action,
  steps: readonly Step[],
  range: SearchRange,
): readonly Link[] {
  // What came before the last such action can't explain a later omission.
  const [last] = action.kind === 'execute' ? [] : actionLinks(steps, action);
  return missedChance(graph, goalOfAction(graph, action), { ...range, after: last?.step.index ?? range.after });
}

/** Returns what some steps returned, changed and sent, and the last guard that kept them from acting. */
export function outcomeLinks(graph: ExecutionGraph, steps: readonly Step[]): readonly Link[] {
  const actions = graph.statements.filter(({ kind }) => kind === 'action');
  const guard = steps.findLast((step) => skippedBy(graph, step, actions));
  // Of a repeated statement, the last execution stands for all.
  const acting = new Map(steps.filter(({ outcome }) => outcome !== 'none').map((step) => [step.statement, step]));
  return [
    ...resultLinks(steps).filter(({ step }) => step.statement.kind === 'return' && step.summary),
    ...[...acting.values()].reverse().map((step) => ({ step })),
    ...(guard ? [{ step: guard, skipped: skippedBy(graph, guard, actions) }] : []),
  ];
}
