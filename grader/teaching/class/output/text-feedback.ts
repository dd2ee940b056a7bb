import type { Addressee } from '../../../learning/report/html/page.ts';
import { fencedBlock, markdownText } from '../../../learning/report/markdown.ts';
import { plain } from '../../../learning/report/terminal/paint.ts';
import { screenLines } from '../../../learning/report/terminal/screen-lines.ts';
import { taskView } from '../../../learning/report/views/view.ts';
import type { Results } from '../../../grading/results/model.ts';

const WIDTH = 80;

/** Returns the mark and the terminal's screen for each task, as Markdown that also reads well as plain text. */
export function textFeedback({ name, notes }: Addressee, { tasks }: Results, root: string): string {
  const screens = tasks.map((task) =>
    fencedBlock(screenLines(taskView(task, root), { root, width: WIDTH, paint: plain })),
  );
  return `${[`# Feedback for ${markdownText(name)}`, ...notes.map(markdownText), ...screens].join('\n\n')}\n`;
}
