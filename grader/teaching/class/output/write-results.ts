import { join } from 'node:path';
import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import type { Task } from '../../../grading/results/model.ts';
import { BYTE_ORDER_MARK } from '../../../learning/report/formats/csv.ts';
import type { Format } from '../../../learning/report/formats/formats.ts';
import { renderTemplate } from '../../../learning/report/html/page.ts';
import { classResults, type ClassResults } from '../marking/class-results.ts';
import { weighSubmission, withScheme } from '../marking/scheme.ts';
import { putFile } from '../storage/put-file.ts';
import type { ClassSettings } from '../storage/settings.ts';
import { isTestedBy, readCurrent } from '../storage/stored.ts';
import { classView } from './class-view.ts';
import { writeFeedback } from './feedback.ts';
import { fillGradebook, GRADEBOOK_FILE, type Gradebook } from './gradebook.ts';
import { scoresTable } from './scores-table.ts';
import { writeWrongFiles } from './wrong-files.ts';

export interface WriteRequest {
  /** The workbook's folder. */
  readonly root: string;
  /** Folder of the results. */
  readonly out: string;
  /** How a command names `out`. Defaults to `out`. */
  readonly shownOut?: string;
  readonly settings: ClassSettings;
  readonly tasks: readonly Task[];
  readonly mistakes: readonly Mistake[];
  /** By task id. If given, results with other fingerprints are ignored. */
  readonly suiteFingerprints?: ReadonlyMap<string, string> | undefined;
  /** For an appeal: ids of the tasks that the class has attempted. Without `--tasks`, they make up the total. */
  readonly attemptedByOthers?: readonly string[];
  /** Formats to write for each submission in addition to its HTML report. */
  readonly formats: readonly Format[];
}

/** Writes the class's page, tables and feedback, from the settings and the stored results alone. */
export async function writeResults({
  root,
  out,
  shownOut = out,
  settings,
  tasks,
  mistakes,
  suiteFingerprints,
  attemptedByOthers,
  formats,
}: WriteRequest): Promise<{ readonly results: ClassResults; readonly gradebook: Gradebook | null }> {
  const submissions = (await readCurrent(out, settings))
    .filter((one) => !suiteFingerprints || isTestedBy(suiteFingerprints, one))
    .map((one) => weighSubmission(one, settings));
  const results = await classResults(settings, submissions, withScheme(tasks, settings), root, attemptedByOthers);
  const gradebook = fillGradebook(results);
  await writeFeedback(root, out, results, formats);
  await putFile(join(out, 'scores.csv'), BYTE_ORDER_MARK + scoresTable(results));
  await putFile(join(out, GRADEBOOK_FILE), gradebook?.csv ?? null);
  await writeWrongFiles(out, results.unnamedFailures);
  await putFile(join(out, 'index.html'), await renderClassPage(results, mistakes, root, shownOut));
  return { results, gradebook };
}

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
