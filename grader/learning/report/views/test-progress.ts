import type { TestLine } from '../../../harness/suite/outcome.ts';

/**
 * Returns the suffix for a running test's title, or nothing. An `alive` event is the test's heartbeat. It has no total
 * (`of`) during model checking.
 */
export function describeTestProgress(line: TestLine): string {
  if (line.kind !== 'alive') return '';
  return line.of === undefined ? `  ${line.done} states` : `  ${line.done} of ${line.of}`;
}
