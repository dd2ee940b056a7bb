import type { PointersFor } from '../../../../learning/report/views/failure/pointers.ts';

/** Points to the parts of a task's page. */
export const sitePointers: PointersFor = () => ({
  omittedLines: 'shown under “All tests”',
  lesson: 'the lesson.',
  anyEvent: 'To see your code in any event, choose it above, or in the Cluster tab.',
});
