/**
 * Decides which of a step's changes a report shows. Many designs count ticks, move deadlines or queue messages in
 * almost every step. Only the shape of a change tells them apart, because the fields' names are the learner's.
 */
import { isRecord } from '../../../harness/kernel/plain.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { nodeFieldNames, type WholeRaftTypes } from '../trace-types.ts';
import { diffField, type Change } from './diff.ts';

export type Step = StepEvent<WholeRaftTypes>;

const CHANGES_MAX = 8;
export const CHANGES_PER_FIELD_MAX = 3;

export interface StepChanges {
  /** Empty for a step that only does bookkeeping. */
  readonly shown: readonly Change[];
  /** The rest, which only a full transcript has. */
  readonly omitted: readonly Change[];
}

export function changesOf(step: Step): StepChanges {
  const all = step.changed
    .filter((field) => !nodeFieldNames.includes(field))
    .flatMap((field) => diffField(field, step.before, step.after));
  const significant = all.filter((change) => !isBookkeeping(change, step));
  if (significant.length === 0 && !changesStatus(step)) return { shown: [], omitted: all };
  const shown: Change[] = [];
  for (const change of new Set([...significant, ...all.filter((one) => !isMessageQueue(one))])) {
    const siblings = shown.filter(({ path }) => path[0] === change.path[0]);
    if (shown.length < CHANGES_MAX && siblings.length < CHANGES_PER_FIELD_MAX) shown.push(change);
  }
  return { shown: all.filter((one) => shown.includes(one)), omitted: all.filter((one) => !shown.includes(one)) };
}

export function isElection({ before, after }: Step): boolean {
  return after.$status?.isLeader === true && !(before.$status?.isLeader && before.$status.term === after.$status.term);
}

/** Whether a message made the server remove the end of an array, as a follower does with conflicting entries. */
export function isTruncation(step: Step): boolean {
  if (step.event.kind !== 'message') return false;
  // A snapshot empties the log too, but it also raises lastApplied.
  const hasApplied = step.before.$status?.lastApplied !== step.after.$status?.lastApplied;
  return changesOf(step).shown.some(
    ({ kind, after }) => kind === 'truncate' && !(hasApplied && (after as readonly unknown[]).length === 0),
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

const isServer = (value: unknown): boolean => typeof value === 'string' && /^S\d+$/.test(value);

/** Whether the change is to an array whose items each have a server's name and a message. */
function isMessageQueue({ before, after }: Change): boolean {
  if (!Array.isArray(before) || !Array.isArray(after)) return false;
  const isMessage = (value: unknown): boolean => isRecord(value) && typeof value['type'] === 'string';
  const isAddressed = (item: unknown): boolean => {
    const members: unknown[] = typeof item === 'object' && item !== null ? Object.values(item) : [];
    return members.some(isServer) && (isMessage(item) || members.some(isMessage));
  };
  return before.every(isAddressed) && after.every(isAddressed);
}
