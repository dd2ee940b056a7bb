import { isEqual } from '../../../../harness/kernel/plain.ts';
import { failedRuns } from '../../../../learning/play/failed-runs.ts';
import { describeCode, playSetupOf, startingPointsOf } from '../../../../learning/play/play-setup.ts';
import { readRunSetup } from '../../../../learning/progress/played-run.ts';
import type { Task } from '../../../../grading/results/model.ts';
import { toLearnerPuzzle, type Puzzle } from '../../../../grading/workbook/puzzle.ts';
import { shortId } from '../../../../grading/workbook/task-id.ts';
import { decodeFragment } from '../../play/url-fragment.ts';
import { html } from '../../viewer/elements.ts';
import { fetchPackedJson } from '../assets.ts';
import { createStorageNotice } from '../storage/storage-notice.ts';
import { backToTask, button, link, notice, pageUrl, type AppPage } from '../study/app-page.ts';
import { solvedTaskIds } from '../study/solved-tasks.ts';
import { clusterControls, runSetupOfQuery } from './cluster-controls.ts';
import { loadLearnerCode } from './load-learner-code.ts';
import { puzzlesAsset } from './play-data.ts';
import { showCluster } from './show-cluster.tsx';
import '../../../../protocols/index.ts';
import { describeLoadFailure } from '../load-failure.ts';

export async function openPuzzle(page: AppPage, task: Task, name: string): Promise<void> {
  const stored = (await fetchPackedJson<readonly Puzzle[]>(puzzlesAsset(task.id))).find((one) => one.name === name);
  if (!stored) throw new Error(describeLoadFailure(`The puzzle ${name}`, ''));
  const puzzle = toLearnerPuzzle(stored, {
    isTaskSolved: solvedTaskIds(page).has(task.id),
    allowsReveal: page.book.allowsReveal === true,
  });
  const code = { scripts: { [task.id]: puzzle.code }, standIns: [] };
  await showCluster(page, task, code, playSetupOf(task, code, { puzzle }), [
    html('p', {}, describeCode(task, code, { puzzle })),
    link('All puzzles', pageUrl('puzzles')),
    backToTask(task),
    createStorageNotice(page.workspace),
  ]);
}

/** Plays the learner's code from the start, or from the failed or saved run that the URL fragment names. */
export async function openOwnCluster(page: AppPage, task: Task): Promise<void> {
  const { app, workspace, query } = page;
  const { part } = task.manifest;
  const grading = await workspace.lastGrading(task.id);
  const failed = grading ? failedRuns(grading.result) : [];
  const fragment = location.hash.slice(1);
  const isFailedRun = fragment.startsWith(`${shortId(task.id)}-test-`);
  const fromStart = link('Play from the start', pageUrl('play', { task: task.id }));
  if (isFailedRun && !failed.some(({ name }) => name === fragment)) {
    const message =
      'This failed run is no longer stored, because only the last grading is kept. Grade the task again to get its current failures.';
    return app.replaceChildren(notice(message, [backToTask(task), fromStart]));
  }

  const code = await loadLearnerCode(page, task);
  if (!code) return;
  const runSetup = runSetupOfQuery(part, query);
  const setup = playSetupOf(task, code, { ...(runSetup && { runSetup }) });
  const savedSetup = readRunSetup(isFailedRun ? '' : await decodeFragment(fragment)).runSetup;
  const otherPoints = [
    ...(failed.length > 0 ? startingPointsOf(part, { failed }) : []),
    // A failed run stays in the URL after a later grading has replaced its result.
    ...(savedSetup ? startingPointsOf(part, { runSetup: savedSetup }) : []),
  ];
  const hasOwnSetup =
    isFailedRun ||
    (savedSetup !== undefined && !setup.startingPoints.some((point) => isEqual(savedSetup, point.runSetup)));
  const hasChanged = isFailedRun && grading?.source !== workspace.sources()[task.id];
  const status = html('p', { role: 'status' }, [
    describeCode(task, code, {}),
    hasChanged ? ' Your file has changed since this run failed.' : '',
  ]);
  const playedIds = [task, ...(task.own ?? [])].map(({ id }) => id);
  workspace.subscribe((change) => {
    if (change.kind === 'source' && playedIds.includes(change.taskId))
      status.replaceChildren(
        'Your code has changed. ',
        button('Play this run with the new code', () => location.reload(), 'inline'),
      );
  });
  await showCluster(page, task, code, { ...setup, startingPoints: [...setup.startingPoints, ...otherPoints] }, [
    status,
    ...(hasOwnSetup ? [fromStart] : clusterControls(task, runSetup)),
    backToTask(task),
  ]);
}
