import { resolve } from 'node:path';
import type { Entrant } from '../../../../teaching/class/uploads/download.ts';
import { currentGrader, describeGrader } from '../../../../teaching/class/storage/grader-version.ts';
import { findChangedTasks, isTestedBy, readStored } from '../../../../teaching/class/storage/stored.ts';
import { escapeText } from '../../../../base/text/escape.ts';
import { plural } from '../../../../base/text/plural.ts';
import { wrap } from '../../../../learning/report/terminal/wrap.ts';
import { shortId } from '../../../../grading/workbook/task-id.ts';
import type { CommandContext } from '../../command-context.ts';
import { shownPath } from '../../terminal/shown-path.ts';

/** Warns before stored marks are replaced because the tests have changed, and not the students' code. */
export async function reportOutdatedResults(
  { cwd, terminal }: CommandContext,
  folder: string,
  submissions: readonly string[],
  suiteFingerprints: ReadonlyMap<string, string>,
): Promise<void> {
  const graders: string[] = [];
  for (const id of submissions) {
    const stored = await readStored(folder, id);
    if (stored && !isTestedBy(suiteFingerprints, stored)) graders.push(describeGrader(stored.gradedBy));
  }
  if (graders.length === 0) return;
  const [earlier, current] = [[...new Set(graders)].join(' and '), describeGrader(currentGrader)];
  const regrading =
    earlier === current ? 'This run grades again' : `They came from ${earlier}. This run grades again with ${current}`;
  const warning = `The tests, the hints, the grader or Node.js have changed since ${shownPath({ cwd }, folder)} got the results of ${plural(graders.length, 'submission')}. ${regrading}, so marks may change, above all for unfinished files. To keep the earlier marks, grade with the earlier version of the workbook.`;
  terminal.note(wrap(escapeText(warning), terminal.width).join('\n'));
}

/** Warns if a regraded submission's code differs from the original grading, since its mark may then differ too. */
export async function reportChangedCode(
  { cwd, terminal }: CommandContext,
  original: string,
  out: string,
  entrants: readonly Entrant[],
): Promise<void> {
  for (const { id } of entrants) {
    const [before, after] = await Promise.all([readStored(resolve(cwd, original), id), readStored(out, id)]);
    for (const task of before && after ? findChangedTasks(before, after) : [])
      terminal.print([
        escapeText(`Check ${id}: the code of ${shortId(task)} differs from the code graded in ${original}.`),
      ]);
  }
}
