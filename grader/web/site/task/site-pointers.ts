import type { PointersFor } from '../../../report/views/pointers.ts';

/** Points to the parts of a task's page. */
export const sitePointers: PointersFor = () => ({
  omittedLines: 'shown under “All tests”',
  lesson: 'the lesson.',
  stepThrough: (at) =>
    `Check each line that ran. To see them in the editor, choose ${at ? `event #${at.event} in the Cluster tab` : 'a call of the example'}.`,
});
