import type { PointersFor } from '../../../report/views/pointers.ts';

/** Points to the parts of a task's page. */
export const sitePointers: PointersFor = () => ({
  omittedLines: 'shown under “All tests”',
  lesson: 'the lesson.',
  wholePath: 'To see them all in the editor, choose a call or an event of the failure.',
  afterPrinting: 'and grade again. The output appears under “Printed”.',
});
