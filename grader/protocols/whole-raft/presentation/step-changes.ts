/**
 * Decides which of a step's changes a report shows. Many designs count ticks, move deadlines or queue messages in
 * almost every step. Only the shape of a change tells them apart, because the fields' names are the learner's.
 */
import { isEqual, isRecord } from '../../../harness/kernel/plain.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { describeKvReply } from '../../../explain/transcript/describe-kv.ts';
import { isNewLeader, nodeFieldNames, type WholeRaftTypes } from '../trace-types.ts';
import { diffField, type Change } from './diff.ts';

export type Step = StepEvent<WholeRaftTypes>;

const CHANGES_MAX = 8;
/** About two lines of a short report. */
const BRIEF_LENGTH_MAX = 135;
export const CHANGES_PER_FIELD_MAX = 3;

export interface StepChanges {
  /** Empty for a step that only does bookkeeping. */
  readonly shown: readonly Change[];
  /** The rest, which only a full transcript has. */
  readonly omitted: readonly Change[];
  /** How many of those were omitted only for lack of room. */
  readonly overflowCount: number;
}

export function changesOf(step: Step): StepChanges {
  const all = diffStep(step);
  const significant = all.filter((change) => !isBookkeeping(change, step));
  if (significant.length === 0 && !changesStatus(step)) return { shown: [], omitted: all, overflowCount: 0 };
  const shown: Change[] = [];
  const candidates = all.filter((one) => !isMessageQueue(one));
  const isTopLevel = ({ path }: Change): boolean => path.length === 1;
  // In a step that changes the status, even the numbers at the top level matter more than nested members.
  const first = [...significant, ...(changesStatus(step) ? candidates : [])].filter(isTopLevel);
  const byPriority = new Set([...first, ...significant, ...candidates]);
  const siblingsMax = byPriority.size > CHANGES_MAX ? CHANGES_PER_FIELD_MAX : CHANGES_MAX;
  for (const change of byPriority) {
    const siblings = shown.filter(({ path }) => path[0] === change.path[0]);
    if (shown.length < CHANGES_MAX && siblings.length < siblingsMax) shown.push(change);
  }
  return {
    shown: all.filter((one) => shown.includes(one)),
    omitted: all.filter((one) => !shown.includes(one)),
    overflowCount: byPriority.size - shown.length,
  };
}

/** Returns the changes of the fields and keys in `names`, and as many others as fit: the shortest, durable ones first. */
export function briefChangesOf(step: Step, names: readonly string[]): Omit<StepChanges, 'omitted'> {
  const isNamed = ({ path }: Change): boolean => path.some((key) => names.includes(String(key)));
  const isDurable = ({ path }: Change): boolean => step.after.$durable?.includes(path[0] as string) === true;
  const all = diffStep(step, names).filter((change) => !isMessageQueue(change));
  if (!all.some(isNamed) && changesOf(step).shown.length === 0) return { shown: [], overflowCount: 0 };
  const shown = new Set(all.filter(isNamed).slice(0, CHANGES_PER_FIELD_MAX));
  const rank = (change: Change): number =>
    isDurable(change) && change.path.length <= 2 && isCounterOrFlag(change.after)
      ? 0
      : change.text.length * change.path.length;
  let room = BRIEF_LENGTH_MAX - [...shown].reduce((sum, { text }) => sum + text.length / 2, 0);
  for (const change of all.toSorted((a, b) => rank(a) - rank(b))) {
    if (shown.has(change) || (change.text.length > room && shown.size > 0)) continue;
    shown.add(change);
    room -= change.text.length + ' · '.length;
  }
  return { shown: all.filter((change) => shown.has(change)), overflowCount: all.length - shown.size };
}

/** Lists every change of the learner's own fields. */
function diffStep({ changed, before, after }: Step, keys?: readonly string[]): readonly Change[] {
  return changed
    .filter((field) => !nodeFieldNames.includes(field))
    .flatMap((field) => diffField(field, before, after, keys));
}

export function isElection({ before, after }: Step): boolean {
  return isNewLeader(before.$status, after.$status);
}

/** Whether a message made the server remove the end of an array, as a follower does with conflicting entries. */
export function isTruncation(step: Step): boolean {
  if (step.event.kind !== 'message') return false;
  // A snapshot may replace the whole log too, but it comes with a higher lastApplied.
  const hasApplied = step.before.$status?.lastApplied !== step.after.$status?.lastApplied;
  const firstOf = (array: unknown): unknown => (array as readonly unknown[])[0];
  return changesOf(step).shown.some(
    ({ kind, before, after }) => kind === 'truncate' && (!hasApplied || isEqual(firstOf(before), firstOf(after))),
  );
}

/** A server's first status is no change. */
function changesStatus({ before, after }: Step): boolean {
  const [old, current] = [before.$status, after.$status];
  if (!old || !current) return false;
  return old.term !== current.term || old.isLeader !== current.isLeader || old.lastApplied !== current.lastApplied;
}

function isBookkeeping(change: Change, { at, event, after: state }: Step): boolean {
  const { path, before, after } = change;
  if (state.$durable?.includes(path[0] as string)) return false;
  if (isMessageQueue(change)) return true;
  if (!isCounterOrFlag(before) || !isCounterOrFlag(after)) return false;
  // A number that a message changes for one server is that server's progress, unless it is the current time.
  const isProgress = event.kind !== 'timer' && path.some(isServer) && typeof after === 'number' && after !== at;
  return !isProgress;
}

function isCounterOrFlag(value: unknown): boolean {
  return value === null || ['number', 'boolean', 'undefined'].includes(typeof value);
}

export const isServer = (value: unknown): boolean => typeof value === 'string' && /^S\d+$/.test(value);

/** Whether the change is to an array whose items each have a server's name and a message, or a reply to a client. */
function isMessageQueue({ before, after }: Change): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  const isMessage = (value: unknown): boolean => isRecord(value) && typeof value['type'] === 'string';
  const isAddressed = (item: unknown): boolean => {
    const members: unknown[] = typeof item === 'object' && item !== null ? Object.values(item) : [];
    if (members.some((member) => isRecord(member) && describeKvReply(member) !== undefined)) return true;
    return members.some(isServer) && (isMessage(item) || members.some(isMessage));
  };
  return before.every(isAddressed) && after.every(isAddressed);
}
