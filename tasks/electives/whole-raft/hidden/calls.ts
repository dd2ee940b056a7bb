import type { KvOperation } from '#tasks/electives/whole-raft';

export const readOp = (key = 'x'): KvOperation => ({ type: 'read', key });
export const writeOp = (value: number | string, key = 'x'): KvOperation => ({ type: 'write', key, value });
export const casOp = (from: number | string, to: number | string, key = 'x'): KvOperation => ({
  type: 'cas',
  key,
  from,
  to,
});

/** The length of the values in step 5, which the lesson states. */
const LARGE_VALUE_LENGTH = 1000;
export const largeValue = (n: number): string => `${n}`.padEnd(LARGE_VALUE_LENGTH, '.');

/**
 * This many large entries exceed the lesson's limit on a disk, so every correct design takes a snapshot during them.
 */
export const WRITES_PER_SNAPSHOT = 42;
