import type { Run } from '../../harness/cluster/simulation.ts';
import type { NodeId } from '../../harness/node/node.ts';
import type { WrongFact } from '../../harness/trace/wrong-fact.ts';
import { isNumberedEvent } from '../../harness/trace/numbered-events.ts';
import type { Failure } from '../failure.ts';
import type { RecordedCase } from '../recorder/recorded-case.ts';
import type { ExecutionGraph } from './execution-graph.ts';
import type { Link } from './link.ts';
import { outcomeLinks, startLinks } from './start-links.ts';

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
  const { decidingEvent, keyEvents = [], events } = failure;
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
    ...keyEvents.toReversed().flatMap(({ number }) => leadAt(recorded.turnNumbered(number))),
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
