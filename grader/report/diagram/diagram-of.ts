import { decode, type Json } from '../../harness/kernel/codec.ts';
import { frozenCopy } from '../../harness/kernel/plain.ts';
import type { Failure, RunEnding, ToldRun } from '../../harness/suite/outcome.ts';
import { storyOf } from '../../harness/telling/story.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { sureCause } from '../../diagnosis/cause.ts';
import type { Cause } from '../../results/model.ts';
import { causeView } from '../views/cause-view.ts';
import { escapeText } from '../../support/escape.ts';
import { wrongScene } from '../views/wrong-scene.ts';
import type { Diagram, Fault, Moment } from '../../results/diagram.ts';
import { drawRun } from './draw-run.ts';

/**
 * The picture of a failing run; null for a failure without one, such as a table's row, and of a long run its end. `known` is the cause that the
 * whole task's failures led to.
 */
export function diagramOf(failure: Failure, known?: Cause): Diagram | null {
  const { trace, summary, rule, got, expected, nodes = [], step, history } = failure;
  // Its number among the events is not that of the step in a picture.
  const sentence = summary.replace(`Broken at event ${step}: `, '');
  // What clients saw contradicts each other: all of these have a hand in it.
  const involved = [...nodes, ...(history?.shown.map(({ client }) => client) ?? [])];
  return drawnIfPossible(
    trace,
    {
      summary: sentence,
      ...(rule && { rule }),
      ...(got !== undefined && { got }),
      ...(expected !== undefined && { expected }),
      nodes: involved,
      isEvent: step !== undefined,
    },
    sureCause(failure, known),
  );
}

/** The picture of a run that was told in full; `cause` is what went wrong in it. */
export function diagramOfTold({ trace, ending }: Pick<ToldRun, 'trace' | 'ending'>, cause?: Cause): Diagram | null {
  return drawnIfPossible(trace, ending, cause);
}

function drawnIfPossible(
  trace: Json | undefined,
  ending: RunEnding | undefined,
  cause: Cause | undefined,
): Diagram | null {
  return trace === undefined ? null : diagramOfEvents(() => eventsIn(trace), ending, cause);
}

/** Code under test may leave anything in its states and messages. Whatever can't be drawn costs the picture and no report. */
export function diagramOfEvents(read: () => readonly TraceEvent[], ending?: RunEnding, cause?: Cause): Diagram | null {
  try {
    return drawn(read(), ending, cause);
  } catch {
    return null;
  }
}

function drawn(events: readonly TraceEvent[], ending: RunEnding | undefined, cause: Cause | undefined): Diagram | null {
  if (events[0]?.kind !== 'begin') return null;
  const { latest, ...run } = drawRun(events);
  if (!ending) return escaped({ ...run, ending: null });
  const { rule, nodes, ...what } = ending;
  const causes = [...new Set([run.moments.length - 1, ...nodes.flatMap((node) => latest.get(node) ?? [])])];
  const fault = cause && faultIn(events, run.moments, cause);
  return escaped({
    ...run,
    ending: { ...what, ...(rule && { rule: `${rule.name} (${rule.id}), ${rule.source}` }), causes },
    ...(fault && { fault }),
  });
}

/** The moment that a replay in the terminal marks, too. */
function faultIn(events: readonly TraceEvent[], moments: readonly Moment[], cause: Cause): Fault | undefined {
  const scene = wrongScene(storyOf(events), cause);
  const moment = moments.findIndex(({ number }) => number !== undefined && number === scene?.number);
  const { did, should } = cause;
  return moment < 0
    ? undefined
    : {
        moment,
        place: causeView(cause).place,
        ...(did !== undefined && { did }),
        ...(should !== undefined && { should }),
      };
}

/** On the way here, equal parts of two states have lost their identity, by which changes are told. */
function eventsIn(trace: Json): readonly TraceEvent[] {
  const events = decode(trace) as readonly TraceEvent[];
  return events.map((event) =>
    event.kind === 'step' ? { ...event, after: frozenCopy(event.after, event.before) } : event,
  );
}

function escaped<T>(value: T): T {
  if (typeof value === 'string') return escapeText(value) as T;
  if (Array.isArray(value)) return value.map(escaped) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [escapeText(key), escaped(item as unknown)]),
  ) as T;
}
