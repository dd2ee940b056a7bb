import { isEqual } from '../kernel/plain.ts';
import type { NodeId } from '../node/node.ts';
import type { StateCopy } from '../trace/events.ts';

/** A constraint on the value at a path in a node's state, such as `commitIndex`, `log.length` or `matchIndex.S3`. */
export interface FieldCondition {
  readonly field: string;
  readonly is?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
}

/** A constraint on a specific node's state. */
export interface Condition extends FieldCondition {
  readonly node: NodeId;
}

/** Returns the value at a dotted path, such as `log.length` or `matchIndex.S3`. */
export function valueAt(state: StateCopy, path: string): unknown {
  let value: unknown = state;
  for (const key of path.split('.')) value = (value as Record<string, unknown> | null | undefined)?.[key];
  return value;
}

export function conditionHolds(condition: FieldCondition, state: StateCopy): boolean {
  const value = valueAt(state, condition.field);
  if ('is' in condition && !isEqual(value, condition.is)) return false;
  if (condition.atLeast !== undefined && !(typeof value === 'number' && value >= condition.atLeast)) return false;
  return condition.atMost === undefined || (typeof value === 'number' && value <= condition.atMost);
}
