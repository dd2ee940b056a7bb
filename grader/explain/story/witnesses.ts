import { Broken, ignoresEventKind, type Checker } from '../../harness/trace/checker.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';

/** Bounds the search in a run that was not shrunk. */
const CHECKER_STEPS_MAX = 50_000;

/**
 * Returns the earlier events that the last one contradicts: those without which the checker would not report the same
 * violation. Returns nothing if there are too many to try.
 */
export function findWitnesses(events: readonly TraceEvent[], checker: Checker, summary: string): readonly TraceEvent[] {
  const [begin, last] = [events[0], events.at(-1)];
  if (!begin || !last || begin === last) return [];
  let stepCount = 0;
  const isSufficient = (candidates: readonly TraceEvent[]): boolean => {
    stepCount += candidates.length;
    return violationIn([begin, ...candidates, last], checker) === summary;
  };
  let kept = rememberedEvents(events.slice(0, -1), checker).filter((event) => event !== begin);
  if (!isSufficient(kept)) return [];
  // Later events are dropped first, so the first of several equal claims remains.
  for (let size = 2 ** Math.floor(Math.log2(kept.length + 1)); size >= 1; size /= 2) {
    for (let end = kept.length; end > 0; end -= size) {
      if (stepCount > CHECKER_STEPS_MAX) return [];
      const rest = [...kept.slice(0, Math.max(0, end - size)), ...kept.slice(end)];
      if (isSufficient(rest)) kept = rest;
    }
  }
  return kept;
}

/** Returns the events that change the checker's memory. */
function rememberedEvents(events: readonly TraceEvent[], checker: Checker): readonly TraceEvent[] {
  let memory = checker.start;
  return events.filter((event) => {
    const before = memory;
    if (!ignoresEventKind(checker, event.kind) && !(memory instanceof Broken)) memory = checker.step(memory, event);
    return memory !== before;
  });
}

/** Returns the summary of the violation at the last event, if that is the first violation. */
function violationIn(events: readonly TraceEvent[], checker: Checker): string | undefined {
  let memory = checker.start;
  try {
    for (const event of events) {
      if (memory instanceof Broken) return undefined;
      if (!ignoresEventKind(checker, event.kind)) memory = checker.step(memory, event);
    }
  } catch {
    // A checker may rely on events that were left out.
    return undefined;
  }
  return memory instanceof Broken ? memory.summary : undefined;
}
