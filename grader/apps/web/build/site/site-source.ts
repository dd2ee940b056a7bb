import type { LoadedMistake } from '../../../../grading/diagnosis/load-mistakes.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { renderTemplate } from '../../../../learning/report/html/page.ts';

/** What a site is built from. */
export interface SiteSource {
  /** The folder that has the grader's sources and templates. */
  readonly root: string;
  /** The folder that has the lessons, suites and solutions. In a hand-out, some of them are in its archive. */
  readonly workbook: string;
  /** The tasks of `workbook`, with only the tests that the site includes. */
  readonly tasks: readonly Task[];
  readonly hasSolutions: boolean;
  /** Whether a learner may open the solutions of an unsolved task. */
  readonly allowsReveal?: boolean;
  readonly omitsWalkthroughs?: boolean;
  readonly omitsFuzzTargets?: boolean;
  /** The names of tests that the site must not contain. */
  readonly withheldNames?: ReadonlySet<string>;
  /** They replace the workbook's mistakes with the same ids. */
  readonly adaptedMistakes?: readonly LoadedMistake[];
  /** Adapts a task's lesson to the tests that the site includes. */
  readonly editLesson?: (taskId: string, text: string) => string;
}

/** The contents of generated files, by relative path. */
export type SiteFiles = Readonly<Record<string, string | Uint8Array>>;

/** Renders `templates/site/<name>.html.hbs`. Partials are named by their path in `templates`. */
export function renderSiteTemplate(
  { root }: SiteSource,
  name: string,
  view: object,
  partials: Readonly<Record<string, string>> = {},
): Promise<string> {
  return renderTemplate({ template: `site/${name}.html.hbs`, partials, helpers: {}, view }, root);
}
