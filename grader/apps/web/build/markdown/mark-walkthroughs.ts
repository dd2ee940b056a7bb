import { foldsOf, isWalkthrough, WALKTHROUGH } from '../../../../learning/study/folds.ts';
import { walkthroughId } from '../../../../grading/workbook/lesson-links.ts';

/** Gives each step's walkthrough a class and an anchor, and names the step in its summary. */
export function markWalkthroughs(lesson: string): string {
  const lines = lesson.split(/\r\n?|\n/);
  for (const { start, end, step } of foldsOf(lesson).filter(isWalkthrough)) {
    if (step === undefined) continue;
    const marked = lines
      .slice(start, end)
      .join('\n')
      .replace('<details', '<details class="walkthrough"')
      .replace(/<summary>.*?</, `<summary id="${walkthroughId(step)}">${WALKTHROUGH} of step ${step}<`);
    lines.splice(start, end - start, ...marked.split('\n'));
  }
  return lines.join('\n');
}
