import { wrong, type WrongFact } from '../../harness/trace/wrong-fact.ts';
import { actionOfDeviation, type Cause, type Deviation, type Place } from '../findings.ts';
import { isInside, type ExecutionGraph, type Step } from '../chain/execution-graph.ts';
import { followLinks } from '../chain/follow-links.ts';
import type { Link, ReachedLink } from '../chain/link.ts';
import { outcomeLinks, startLinks } from '../chain/find-leads.ts';
import { replaces, stateInputsOf } from '../chain/inputs-of.ts';
import type { StatePath } from '../recorder/state-paths.ts';
import { localNameOf } from '../recorder/statements.ts';
import type { TurnStates } from '../recorder/turns.ts';

/** Data from outside a call matters only if it is this near to the wrong value. */
const DISTANCE_MAX = 4;

/** The call to list, by its first step, and how much is proven about it. */
export interface FoundCall extends Pick<Place, 'kind' | 'proof'> {
  readonly entry: Step;
}

export interface CallEvidence {
  readonly cause: Cause | undefined;
  /** The turn of `cause.call`. */
  readonly replacedTurn: number | undefined;
  /** What the wrong fact depends on. */
  readonly links: readonly ReachedLink[];
  /** The last turn that the failure needs. */
  readonly lastTurn: number;
  /** Whether it is an example in which the submission ran in only one turn. */
  readonly isSingleCall: boolean;
}

/** Finds the call that a trial replaced, or else one of the proven function, or else an example's only call. */
export function findCall(graph: ExecutionGraph, evidence: CallEvidence): FoundCall | undefined {
  const { cause, replacedTurn, links, lastTurn, isSingleCall } = evidence;
  const entries = graph.steps.filter(({ statement, turn }) => statement.kind === 'entry' && turn <= lastTurn);
  if (!cause) {
    const [entry, other] = entries.filter(({ caller }) => !caller);
    return entry && !other && isSingleCall ? { entry, kind: 'call', proof: 'only-call' } : undefined;
  }
  const calls = entries.filter((step) => beginsCallOf(localNameOf(cause.function), step, graph));
  const inTurn = calls.filter(({ turn }) => turn === replacedTurn);
  // Among the reference's functions, the trial may have made another number of calls.
  const replaced = inTurn[(cause.call?.nth ?? 0) - 1] ?? inTurn.at(-1);
  if (replaced) return { entry: replaced, kind: 'call', proof: 'trial' };
  const callOf = ({ step }: ReachedLink): Step | undefined => calls.findLast((entry) => isInside(step, entry));
  const nearest = links.find(callOf);
  const entry = nearest ? callOf(nearest) : calls.at(-1);
  // A faulty function goes wrong in its only call, and in the one that takes a forbidden action.
  const isCertain = calls.length === 1 || (nearest === links[0] && nearest?.isOccurrence === true);
  return entry && { entry, kind: isCertain ? 'call' : 'function', proof: 'trial' };
}

/** A callback has the name of the function in which it is written, but begins later in the source. */
function beginsCallOf(name: string | undefined, { statement }: Step, { statements }: ExecutionGraph): boolean {
  const isEarlier = ({ kind, function: other, offset }: Step['statement']): boolean =>
    kind === 'entry' && other === name && offset < statement.offset;
  return statement.function === name && !statements.some(isEarlier);
}

/** Returns the first step of the innermost call of an exported function in which a step ran. */
export function callAround(graph: ExecutionGraph, step: Step, exports: readonly string[]): Step {
  const [entry = step] = graph.stepsOfCall(step.call);
  const isExported = exports.some((name) => beginsCallOf(localNameOf(name), entry, graph));
  return isExported || !step.caller ? entry : callAround(graph, step.caller, exports);
}

/**
 * Lists what a call's wrong outcome depends on, the most direct first: the wrong fact if the call produced it, then what
 * differs from the reference, and last whatever else it did. The reference only selects lines, and is never quoted.
 */
export function linksOfCall(
  graph: ExecutionGraph,
  entry: Step,
  ofFact: readonly ReachedLink[],
  deviations: readonly Deviation[],
): readonly ReachedLink[] {
  const steps = graph.stepsInside(entry);
  const isInCall = ({ step }: { readonly step: Step }): boolean => isInside(step, entry);
  const starts = deviations.flatMap((deviation) => {
    const found = factsOf(deviation).flatMap((fact) => startLinks(graph, fact, steps));
    const idle = idleWriteOf(deviation, steps);
    if (idle) return [idle, ...found];
    // If the reference leaves a field alone, the question is why the write ran.
    return deviation.shouldChange === false ? found.map((link) => ({ ...link, isOccurrence: true })) : found;
  });
  const ofDeviations = followLinks(graph, starts, isInCall);
  const reaching = ofFact.filter((link) => isInCall(link) || (link.parent && isInCall(link.parent)));
  const ofFactInCall = reaching.map((link) => ({ ...link, distance: link.distance - (reaching[0]?.distance ?? 0) }));
  const hasFact = ofFact[0] !== undefined && isInCall(ofFact[0]);
  const links = hasFact ? [...ofFactInCall, ...ofDeviations] : [...ofDeviations, ...ofFactInCall];
  // What a later iteration did is beside the point.
  const end = links[0] && links[0].step.times > 1 ? graph.completionOf(links[0].step) : Infinity;
  const earlier = steps.filter(({ index }) => index <= end);
  const ofOutcome = followLinks(graph, outcomeLinks(graph, earlier), isInCall);
  return links.length === 0
    ? ofOutcome
    : [...links, ...ofOutcome.map((link) => ({ ...link, isOutcome: true as const }))];
}

/** Finds an assignment that left a field as it was, although the reference changes it. */
function idleWriteOf({ field, changed, shouldChange }: Deviation, steps: readonly Step[]): Link | undefined {
  if (changed !== false || shouldChange !== true) return undefined;
  const step = steps.findLast(
    ({ statement, changes }) =>
      statement.expression?.operator === '=' && statement.writes.includes(`.${field}`) && changes.length === 0,
  );
  return step && { step, note: `${field} stays the same` };
}

function factsOf(deviation: Deviation): readonly WrongFact[] {
  const { kind, field } = deviation;
  if (kind === 'result') return [wrong.result()];
  if (kind === 'state') return field === undefined ? [] : [wrong.state(...field.split('.'))];
  const action = actionOfDeviation(deviation);
  return action ? [{ kind: kind === 'extra-effect' ? 'action' : 'missing', action }] : [];
}

/**
 * Whether a call's outcome comes from private data that another function also writes, and the trials can't tell the two
 * apart. The reference ignores that data, so replacing the reader also cures a fault of the writer.
 */
export function mayShowOthersFault(
  graph: ExecutionGraph,
  entry: Step,
  links: readonly ReachedLink[],
  { isAlone, isGrouped }: Cause,
): boolean {
  const steps = graph.stepsInside(entry);
  const onlyReports = steps.every(
    (step) => step.actions.length === 0 && privateKeysIn(step.changes).length === step.changes.length,
  );
  const hasResult = steps.some(
    ({ call, statement, summary }) => call === entry.call && statement.kind === 'return' && summary,
  );
  if (isAlone && !isGrouped && !(onlyReports && hasResult)) return false;
  const read = links
    .filter(isNear)
    .flatMap(({ step }) => privateKeysIn(isInside(step, entry) ? step.operands : step.changes));
  // A group is tried only as a whole, so any of its functions may have forgotten to change the data.
  return graph.steps.some(
    (step) =>
      step.node === entry.node &&
      step.index < entry.index &&
      (isGrouped === true || graph.rootOf(step).statement !== graph.rootOf(entry).statement) &&
      // A write may store the value that is already there.
      privateKeysIn([...step.changes, ...(step.statement.expression?.kind === 'assignment' ? step.operands : [])]).some(
        (key) => read.includes(key),
      ),
  );
}

function privateKeysIn(items: readonly { readonly path?: StatePath | undefined }[]): readonly string[] {
  return items.flatMap(({ path: [field, key] = [] }) => (field === 'own' && key !== undefined ? [key] : []));
}

/**
 * Whether the fault may lie in an earlier call on the node, although a trial points at this one. The reference ignores
 * data in the learner's own shape, so replacing its reader also cures a write that was wrong or missing.
 */
export function readsEarlierData(
  graph: ExecutionGraph,
  entry: Step,
  { isAlone, isGrouped, isWait }: Cause,
  states: TurnStates,
): boolean {
  const steps = graph.stepsInside(entry);
  const end = steps.at(-1)?.index ?? entry.index;
  if (isWait || !graph.steps.some(({ node, root, index }) => node === entry.node && root !== entry.root && index < end))
    return false;
  // Functions that can't be tried alone share some data, whichever fields hold it.
  if (isGrouped || !isAlone) return true;
  // An object is also read through a variable, or by a method such as `has`.
  const isReplaced = (path: StatePath, reader: Step): boolean =>
    steps.some((step) => step.index < reader.index && replaces(step, path));
  return steps.some(
    (step) =>
      step.reads.some(({ path, origin }) => states.isPrivate(path, step.turn) && origin?.root !== entry.root) ||
      stateInputsOf({ step }).some(({ path }) => states.isPrivate(path, step.turn) && !isReplaced(path, step)),
  );
}

function isNear({ distance, isOutcome }: ReachedLink): boolean {
  return distance <= DISTANCE_MAX && !isOutcome;
}
