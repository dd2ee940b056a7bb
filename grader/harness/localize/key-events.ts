import type { Run } from '../cluster/simulation.ts';
import { presentationOfTrace } from '../protocol/registry.ts';
import type { TraceEvent } from '../trace/events.ts';
import { isNumberedEvent } from '../transcript/transcript.ts';
import { withOutputOnOneLine, withoutOutput } from '../transcript/clip-output.ts';
import { condenseTrace, type CondensedEvent } from '../transcript/scenes.ts';
import { explainStall } from './explain-stall.ts';
import { traceTail } from '../transcript/trace-tail.ts';

const KEY_EVENTS_MAX = 4;
/** A protocol that selects the events itself may need more, such as two votes, two wins, a crash and a restart. */
const EXPLAINING_EVENTS_MAX = 6;
/** Leaves room for the stuck node's last change. */
const STALL_EVIDENCE_MAX = 3;
const PRINTED_LENGTH_MAX = 100;
/** A run that exceeds a limit repeats itself, so only its end is read. */
const STORM_EVENTS_MAX = 600;

/**
 * Selects the events that explain a failing run: the faulty steps, the violation, and then the latest changes and
 * crashes at the nodes involved. Changes to the fields that the first two touch take priority. For a stalled run,
 * the deliveries that explain the stuck node's situation replace the violation, and only that node is involved. A
 * protocol's `explainViolation` replaces the latest changes and crashes.
 */
export function selectKeyEvents(run: Run, faultyEvents: readonly number[] = []): readonly CondensedEvent[] {
  const { trace, broken, error, ceiling } = run;
  const stall = explainStall(run);
  const { explainViolation, stallEventsMax = Infinity } = presentationOfTrace(trace.events);
  const eventsMax = ceiling ? STORM_EVENTS_MAX : stall ? stallEventsMax : Infinity;
  const events = traceTail(trace.events.slice(0, broken?.step), eventsMax);
  // Prints don't affect the selection.
  const scenes = tryBuildScenes(events.map(withoutOutput), error);
  const faulty = scenes.filter(({ number }) => number !== undefined && faultyEvents.includes(number));
  // The last event of a stalled run is arbitrary.
  const required = [...faulty, ...(broken?.isInvariant === false ? [] : scenes.slice(-1))];
  const involved = new Set(
    stall ? [stall.node] : [...required.flatMap(({ nodes }) => nodes.slice(0, 1)), ...(broken?.violation.nodes ?? [])],
  );
  const evidence = scenes.filter(({ number }) => number !== undefined && stall?.evidence.includes(number));
  const fields = required.flatMap(({ changed = [] }) => changed);
  const latestFirst = scenes
    .filter(({ nodes: [node] }) => node !== undefined && (involved.size === 0 || involved.has(node)))
    .filter((scene) => (!scene.isQuiet || isCrashOrRestart(scene)) && !required.includes(scene))
    .reverse();
  const related = latestFirst.filter((scene) => scene.changed?.some((field) => fields.includes(field)));
  const candidates = [...related, ...latestFirst];
  const byPriority = new Set([
    ...required,
    ...evidence.slice(-STALL_EVIDENCE_MAX).reverse(),
    ...latestFirst.filter(isCrashOrRestart).slice(0, 1),
    ...[...involved].flatMap((node) => candidates.find(({ nodes }) => nodes[0] === node) ?? []),
    ...candidates,
  ]);
  const explaining = broken?.isInvariant ? explainViolation?.(events) : undefined;
  const selected = explaining
    ? [...new Set([...required, ...explaining.flatMap((event) => sceneOf(event, events, scenes) ?? [])])].slice(
        0,
        EXPLAINING_EVENTS_MAX,
      )
    : [...byPriority].slice(0, Math.max(KEY_EVENTS_MAX, required.length));
  // Context events keep only their state changes, unless a crash makes the order of writes and sends matter.
  const needsEffects = (scene: CondensedEvent): boolean =>
    required.includes(scene) || explaining !== undefined || selected.some(isCrashOrRestart);
  const printing = events.some((event) => event.kind === 'step' && event.output.length > 0)
    ? tryBuildScenes(
        events.map((event) => withOutputOnOneLine(event, PRINTED_LENGTH_MAX)),
        error,
      )
    : [];
  const withPrints = (scene: CondensedEvent): CondensedEvent =>
    printing.find(({ number }) => number !== undefined && number === scene.number) ?? scene;
  return scenes
    .filter((scene) => selected.includes(scene))
    .map((scene) => (needsEffects(scene) ? withPrints(scene) : { ...scene, more: scene.more.slice(0, 1) }));
}

/** Returns the scene that describes a node's event or effect. */
function sceneOf(
  event: TraceEvent,
  events: readonly TraceEvent[],
  scenes: readonly CondensedEvent[],
): CondensedEvent | undefined {
  const number = events.slice(0, events.indexOf(event) + 1).filter(isNumberedEvent).length;
  if (isNumberedEvent(event)) return scenes.find((scene) => scene.number === number);
  const end = scenes.findIndex((scene) => scene.at > event.at || (scene.number ?? 0) > number);
  return scenes
    .slice(0, end < 0 ? undefined : end)
    .findLast(({ nodes, eventKey }) => 'node' in event && nodes[0] === event.node && eventKey !== undefined);
}

/** A malformed message or state may be impossible to format, and that must not change the verdict. */
function tryBuildScenes(...args: Parameters<typeof condenseTrace>): readonly CondensedEvent[] {
  try {
    return condenseTrace(...args);
  } catch {
    return [];
  }
}

function isCrashOrRestart({ number, eventKey }: CondensedEvent): boolean {
  return number !== undefined && eventKey === undefined;
}

/** Selects the events of a scripted attack that failed to break anything: its first that had an effect. */
export function selectEventfulSteps({ trace }: Run): readonly CondensedEvent[] {
  return tryBuildScenes(trace.events.map(withoutOutput))
    .filter(({ number, isQuiet }) => number === undefined || !isQuiet)
    .slice(0, 3 * KEY_EVENTS_MAX);
}
