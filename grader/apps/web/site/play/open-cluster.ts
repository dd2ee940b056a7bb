import '../../../../protocols/index.ts';
import type { Task, LoadProblem } from '../../../../grading/results/model.ts';
import { toLearnerPuzzle, type Puzzle } from '../../../../grading/workbook/puzzle.ts';
import { shortId } from '../../../../grading/workbook/task-names.ts';
import { isEqual } from '../../../../harness/kernel/plain.ts';
import { manualRunNodes } from '../../../../harness/protocol/manual-run.ts';
import { nodeFactoryOf } from '../../../../harness/protocol/registry.ts';
import type { RunSetup } from '../../../../harness/protocol/run-setup.ts';
import { serversMinOf, supportsByzantine, withByzantineServer } from '../../../../learning/play/cluster-options.ts';
import { failedRuns } from '../../../../learning/play/failed-runs.ts';
import { describeCode, playSetupOf, startingPointsOf, type LearnerCode } from '../../../../learning/play/play-setup.ts';
import { readRunSetup, NODES_MAX } from '../../../../learning/progress/played-run.ts';
import { TEXT } from '../../../../learning/report/views/shared-texts.ts';
import { decodeFragment } from '../../play/fragment.ts';
import { html } from '../../viewer/elements.ts';
import { fetchPackedJson, describeLoadFailure } from '../assets.ts';
import { createStorageNotice } from '../storage/storage-status.ts';
import {
  backToTask,
  button,
  link,
  notice,
  pageUrl,
  progressNote,
  labelledSelect,
  solvedTaskIds,
  type AppPage,
} from '../study/app-page.ts';
import { compileLearnerCode } from './engine-script.ts';
import { puzzlesAsset } from './play-data.ts';
import { showCluster } from './show-cluster.tsx';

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

/**
 * Compiles the learner's files, and asks before returning any that were not graded in this browser. Returns null
 * after showing why they can't be compiled.
 */
export async function loadLearnerCode(page: AppPage, task: Task): Promise<LearnerCode | null> {
  const { app, book, workspace } = page;
  const sources = workspace.sources();
  app.replaceChildren(progressNote(TEXT.compilingCode));
  const code = await compileLearnerCode(book, task, sources);
  if ('message' in code) {
    app.replaceChildren(problemNotice(task, code));
    return null;
  }
  const ungraded: string[] = [];
  for (const { id, manifest } of [task, ...(task.own ?? [])])
    if (id in code.scripts && (await workspace.lastGrading(id))?.source !== sources[id]) ungraded.push(manifest.file);
  if (ungraded.length > 0) await askToRun(app, task, ungraded);
  return code;
}

function problemNotice(task: Task, { message, frame }: LoadProblem): HTMLElement {
  const details = [
    html('p', { class: 'text' }, message),
    ...(frame === undefined ? [] : [html('pre', { class: 'frame', tabindex: 0 }, frame)]),
  ];
  return notice(
    "Your code can't be compiled, so the cluster can't start. Fix it in the editor.",
    [backToTask(task)],
    details,
  );
}

/** The files may have been imported, and opening a link must not run such code. */
function askToRun(app: HTMLElement, task: Task, files: readonly string[]): Promise<void> {
  return new Promise((resolve) => {
    const run = button('Run this code', () => resolve(), 'primary');
    const message = `You haven't graded this version of ${files.join(', ')} in this browser. If you imported it from someone else, read it before you run it.`;
    app.replaceChildren(notice(message, [run, backToTask(task)]));
  });
}

/** Reads `servers` and `byzantine` from the URL, ignoring invalid values. Returns undefined for the default cluster. */
export function runSetupOfQuery(part: string, query: URLSearchParams): RunSetup | undefined {
  const servers = Number(query.get('servers'));
  const size = serverCounts(part).includes(servers) ? { servers } : undefined;
  const byzantine = byzantineCandidates(part, size).find((server) => server === query.get('byzantine'));
  return byzantine === undefined ? size : { ...size, ...withByzantineServer(byzantine) };
}

/** Renders the choices of the cluster's size and its Byzantine server. A change starts a new run. */
export function clusterControls({ manifest: { part } }: Task, runSetup: RunSetup | undefined): readonly HTMLElement[] {
  const toOption = (value: string | number): readonly [string, string] => [String(value), String(value)];
  const size = String(manualRunNodes(part, runSetup)?.servers.length);
  const candidates = byzantineCandidates(part, runSetup).map(toOption);
  const [byzantine = ''] = Object.keys(runSetup?.adversaries ?? {});
  return [
    labelledSelect('Servers', serverCounts(part).map(toOption), size, (value) => restartWith('servers', value)),
    ...(candidates.length === 0
      ? []
      : [
          labelledSelect('Byzantine', [['', 'none'], ...candidates], byzantine, (value) =>
            restartWith('byzantine', value),
          ),
        ]),
  ];
}

function serverCounts(part: string): readonly number[] {
  return Array.from({ length: NODES_MAX }, (_, i) => i + 1).filter((count) => count >= serversMinOf(part));
}

function byzantineCandidates(part: string, runSetup: RunSetup | undefined): readonly string[] {
  return supportsByzantine(nodeFactoryOf(part)) ? (manualRunNodes(part, runSetup)?.servers ?? []) : [];
}

function restartWith(name: string, value: string): void {
  const url = new URL(location.href);
  url.searchParams.set(name, value);
  url.hash = '';
  location.assign(url);
}
