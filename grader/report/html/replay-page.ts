import { diagramOfTold } from '../diagram/diagram-of.ts';
import type { RunResult, TaskResult } from '../../results/model.ts';
import { shortId } from '../../workbook/task-id.ts';
import { escapeText } from '../../support/escape.ts';
import { fill } from './page.ts';
import { pictureElement, viewerIn } from './pictures.ts';
import { plural } from '../../support/plural.ts';
import type { ReplayedRun } from '../views/replayed-runs.ts';
import { eventsIn, replayedRuns } from '../views/replayed-runs.ts';

/** A page of the runs that were told, each drawn; beside each the reference's run of the same seed, where there is one. */
export async function renderReplay(result: RunResult, reference: RunResult | null, root: string): Promise<string> {
  const [task] = result.tasks;
  const runs = task ? replayedRuns(task, reference?.tasks[0]) : [];
  return fill(
    {
      template: 'replay.html.hbs',
      partials: { style: 'report.css' },
      helpers: {},
      view: { title: titleOf(result, task), viewer: await viewerIn(root), runs: runs.map(runView) },
    },
    root,
  );
}

function titleOf({ firstSeed }: RunResult, task: TaskResult | undefined): string {
  return task ? `${shortId(task.task)} ${escapeText(task.title)}, seed ${firstSeed}` : `Seed ${firstSeed}`;
}

function runView({ test, told, reference }: ReplayedRun): object {
  const both = [{ name: 'Your code', run: told }, ...(reference ? [{ name: 'The reference', run: reference }] : [])];
  // The call at fault was found in the run as a report shows it: in the whole one, the same may have done no harm before.
  const isAsFound = eventsIn(told) === test.failure?.events;
  const pictures = both.flatMap(({ name, run }) => {
    const diagram = diagramOfTold(run, run === told && isAsFound ? test.failure.cause : undefined);
    return diagram ? [{ name, diagram }] : [];
  });
  return {
    test: escapeText(test.name),
    outcome: escapeText(told.ending?.summary ?? test.failure?.summary ?? 'Nothing went wrong.'),
    during: escapeText(
      `${told.during}${told.seed === undefined ? '' : `, seed ${told.seed}`}, ${plural(eventsIn(told), 'event')}`,
    ),
    picture: pictures.length > 0 ? pictureElement(pictures) : '',
    told: both.map(({ name, run }) => ({
      name: reference ? `${name}, every event` : 'Every event',
      lines: run.lines.map(escapeText),
    })),
  };
}
