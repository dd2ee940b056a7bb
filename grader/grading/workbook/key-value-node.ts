import type { Task } from '../results/model.ts';

const KEY_VALUE_PARTS = ['store', 'wholeRaft'];

/** Whether the task's module can serve Maelstrom's lin-kv workload. */
export function hasKeyValueNode({ manifest }: Task): boolean {
  return KEY_VALUE_PARTS.includes(manifest.part);
}
