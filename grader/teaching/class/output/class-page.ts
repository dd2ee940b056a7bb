import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import { renderTemplate } from '../../../learning/report/html/page.ts';
import type { ClassResults } from '../marking/class-results.ts';
import { classView } from './class-view.ts';

/** Renders the instructor's overview: common mistakes and everyone's scores. Its commands name the folder `out`. */
export function renderClassPage(
  results: ClassResults,
  mistakes: readonly Mistake[],
  root: string,
  out = '.',
): Promise<string> {
  return renderTemplate(
    {
      template: 'class.html.hbs',
      partials: { style: 'report/report.css', 'class-style': 'class.css' },
      helpers: {},
      view: classView(results, mistakes, out),
    },
    root,
  );
}
