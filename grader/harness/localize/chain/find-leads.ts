import type { Run } from '../../cluster/simulation.ts';
import { wrong, type WrongFact } from '../../trace/wrong-fact.ts';
import { isNumberedEvent } from '../../transcript/transcript.ts';
import { actionOfDeviation } from '../action-of-deviation.ts';
import type { Deviation, FailureFacts } from '../findings.ts';
import type { RecordedCase } from '../path/recorded-case.ts';
import type { Turn } from '../path/recording.ts';
import { localNameOf } from '../path/statements.ts';
import type { Lead } from './start-links.ts';

/** Lists where a failure's explanation may start. Of the leads from one source, the first that leads somewhere counts. */
export function findLeads(
  recorded: RecordedCase,
  failure: FailureFacts,
  stoppingLine: number | undefined,
): readonly Lead[] {
  const { cause, faultyEvent, decidingEvent, keyEvents = [], events } = failure;
  const { turns, outcome } = recorded.rerun;
  const { run } = outcome;
  // The whole test was repeated. If it explores many runs, its last step need not belong to the one that is shown.
  if (!run && outcome.steps.length === 0 && !failure.rows && !failure.error) return [];
  const fact = failure.wrong && run ? withDisk(failure.wrong, run) : failure.wrong;
  const checked = run ? (run.ceiling ? undefined : events) : (fact?.call ?? outcome.checkedCall);
  const last = recorded.turnNumbered(checked) ?? turns.length - 1;
  const lastWithCode = (isWanted: (turn: Turn) => boolean): number =>
    turns.findLastIndex((turn, i) => i <= last && turn.entries.length > 0 && isWanted(turn));
  const leadAt = (source: Lead['source'], turn = -1, about?: WrongFact): readonly Lead[] =>
    turn < 0 || turn > last
      ? []
      : [
          {
            source,
            fact: about,
            node: recorded.nodeOf(turn),
            turn,
            isInTurn: true,
            function: localNameOf(cause?.function),
          },
        ];
  // What a server did before a request arrived can't be the guard that left it unanswered.
  const isUnanswered = fact?.kind === 'missing' && fact.action.kind === 'reply';
  const since = run && isUnanswered ? recorded.turnNumbered(decidingEvent) : undefined;
  const ofFact = leadAt('check', run ? lastWithCode(({ node }) => node === fact?.node) : last, fact).flatMap((lead) =>
    fact ? { ...lead, function: fact.function, stoppingLine, since, isInTurn: false } : [],
  );
  // A field that breaks an invariant has just changed. If no line of this turn did that, supplied code did.
  const isJustChanged = outcome.breaksInvariant === true && fact?.kind === 'state';
  const ofCause = recorded.turnNumbered(run ? cause?.eventNumber : cause?.callNumber);
  const storm = run && failure.finding === 'MESSAGE-STORM' ? lastOfMostFrequentType(run) : undefined;
  return [
    ...leadAt('check', endlessTurn(recorded, failure)),
    ...leadAt('check', recorded.originOf(recorded.turnNumbered(storm))),
    ...ofFact.flatMap((lead) => (!isJustChanged ? lead : lead.turn === last ? { ...lead, isInTurn: true } : [])),
    ...(cause?.deviations ?? []).flatMap(factsOf).flatMap((deviation) => leadAt('cause', ofCause, deviation)),
    ...leadAt('cause', ofCause),
    ...leadAt('story', recorded.turnNumbered(faultyEvent ?? decidingEvent)),
    ...keyEvents.toReversed().flatMap(({ number }) => leadAt('fallback', recorded.turnNumbered(number))),
    ...leadAt(
      'fallback',
      lastWithCode(() => true),
    ),
  ];
}

/** The model checker's story stops before the event that never ends. */
function endlessTurn(recorded: RecordedCase, { states, events }: FailureFacts): number | undefined {
  const { turns, outcome } = recorded.rerun;
  if (!outcome.run?.ceiling || states === undefined) return undefined;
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

/** A difference from the reference only selects lines. The reference may do more than is required, so it is never quoted. */
function factsOf(deviation: Deviation): readonly WrongFact[] {
  const { kind, field } = deviation;
  if (kind === 'result') return [wrong.result()];
  if (kind === 'state') return field === undefined ? [] : [wrong.state(...field.split('.'))];
  const action = actionOfDeviation(deviation);
  return action ? [{ kind: kind === 'extra-effect' ? 'action' : 'missing', action }] : [];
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
