import { diagramOfTranscript } from '../diagram/diagram-of.ts';
import type { RunResult, TaskResult } from '../../../grading/results/model.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { CODE_NAMES } from '../views/code-names.ts';
import { renderTemplate } from './page.ts';
import { diagramDataElement, loadViewer } from './pictures.ts';
import { plural } from '../../../base/text/grammar.ts';
import {
  countRunEvents,
  isRunOfFailure,
  replayedRuns,
  transcriptAsLines,
  type ReplayedRun,
} from '../views/failure/transcripts.ts';
import { titleOf } from '../../../grading/results/test-title.ts';

/**
 * Renders a page with a diagram of each replayed run, next to the reference solution's run with the same seed if there
 * is one.
 */
export async function renderReplay(
  result: RunResult,
  reference: RunResult | null,
  root: string,
  codeName: string = CODE_NAMES.learner,
): Promise<string> {
  const [task] = result.tasks;
  const runs = task ? replayedRuns(task, reference?.tasks[0]) : [];
  return renderTemplate(
    {
      template: 'replay.html.hbs',
      partials: { style: 'report/report.css' },
      helpers: {},
      view: {
        title: headingOf(result, task),
        viewer: await loadViewer(root),
        runs: runs.map((run) => runView(run, codeName)),
      },
    },
    root,
  );
}

function headingOf({ firstSeed }: RunResult, task: TaskResult | undefined): string {
  return task ? `${shortId(task.task)} ${escapeText(task.title)}, seed ${firstSeed}` : `Seed ${firstSeed}`;
}

/** Builds the template data for one run. `own` is the run's transcript, and `during` names its scenario. */
function runView({ test, own, reference }: ReplayedRun, codeName: string): object {
  const sides = [{ name: codeName, run: own }, ...(reference ? [{ name: CODE_NAMES.reference, run: reference }] : [])];
  const fault = isRunOfFailure(own, test.failure) ? test.failure : undefined;
  const diagrams = sides.flatMap(({ name, run }) => {
    const diagram = diagramOfTranscript(run, run === own ? fault : undefined);
    return diagram ? [{ name, diagram }] : [];
  });
  return {
    test: escapeText(titleOf(test)),
    outcome: escapeText(own.ending?.summary ?? test.failure?.summary ?? 'Nothing went wrong.'),
    during: escapeText(
      `${own.during}${own.seed === undefined ? '' : `, seed ${own.seed}`}, ${plural(countRunEvents(own), 'event')}`,
    ),
    picture: diagrams.length > 0 ? diagramDataElement(diagrams) : '',
    transcripts: sides.map(({ name, run }) => ({
      name: reference ? `${name}, every event` : 'Every event',
      lines: transcriptAsLines(run).map(escapeText),
    })),
  };
}
