import type { PointersFor } from '../../../report/views/pointers.ts';

/** Points to the parts of a task's page. */
export const sitePointers: PointersFor = () => ({
  omittedLines: 'shown under “All tests”',
  lesson: 'the lesson.',
  afterPrinting: 'and grade again. The output appears under “Printed”.',
});
