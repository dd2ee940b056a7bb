import type { Mistake } from '../diagnosis/mistake.ts';
import { fill } from '../report/html/page.ts';
import type { ClassResults } from './class-results.ts';
import { classView } from './class-view.ts';

/** The page of a class: what to explain again, and how everybody did. */
export function renderClassPage(results: ClassResults, mistakes: readonly Mistake[], root: string): Promise<string> {
  return fill(
    {
      template: 'class.html.hbs',
      partials: { style: 'report.css', 'class-style': 'class.css' },
      helpers: {},
      view: classView(results, mistakes),
    },
    root,
  );
}
