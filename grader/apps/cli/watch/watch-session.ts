import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import glob from 'fast-glob';
import { readSubmissions } from '../../../learning/progress/changed-files.ts';
import { createDiagnosisWorker } from '../../../grading/diagnosis/diagnosis-worker.ts';
import { differingLines } from '../../../base/text/line-diff.ts';
import { isNotWritten } from '../../../grading/results/verdicts.ts';
import { readLastRun } from '../../../learning/progress/last-run.ts';
import type { RunResult, Task, TaskResult, Verdict } from '../../../grading/results/model.ts';
import { blankLine, type Block, type PagedReport } from '../../../learning/report/terminal/layout/blocks.ts';
import { runFooterLines } from '../../../learning/report/terminal/run-lines.ts';
import { pagedScreen, reportParagraphs, screenBlocks } from '../../../learning/report/terminal/screen-lines.ts';
import {
  watchFooterLines,
  isConclusive,
  keyLines,
  regradingLine,
  triggerLine,
  type GradingTrigger,
  type WatchFooter,
} from '../../../learning/report/terminal/watch-lines.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { runView } from '../../../learning/report/views/view.ts';
import { openRunner } from '../../../grading/runner/node-runner.ts';
import { keepGradedFiles, restoreOffer } from '../actions/work-backups.ts';
import { reportFooter } from '../actions/report-footer.ts';
import { addDiagnoses } from '../../../grading/pipeline/add-diagnoses.ts';
import { hasArchive } from '../../../grading/workbook/archive.ts';
import { designsIn } from '../../../grading/workbook/solutions.ts';
import { readWalkthrough } from '../../../learning/report/read-walkthrough.ts';
import { saveResult } from '../actions/save-result.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { createDeferredKey } from './deferred-key.ts';
import { createLiveReport } from './live-report.ts';
import { isUrgent, type WatchContext, type WatchEvent } from './watch-context.ts';
import { watchFile, type FileWatch } from './watch-file.ts';
import { createWatchScreen, message, type WatchScreen } from './watch-screen.ts';
import { withPlaceInLesson } from '../../../learning/study/place-in-lesson.ts';

/** Once a run has taken this long, preload the next one, since another save may interrupt it. */
const LONG_RUN_MS = 3000;

/** Longer files are not diffed, because diffing is quadratic. This is ten times the longest reference. */
const DIFF_CHARS_MAX = 32 * 1024;

/** Watch mode for one task: its file watchers, a runner that stays loaded and the last result. */
export interface WatchSession {
  readonly task: Task;
  /** Grades the current file and shows the report. Shows no report if an urgent event aborts the run. */
  readonly grade: (kind: GradingTrigger['kind'], notes?: readonly string[]) => Promise<void>;
  /** Returns the result of the last completed grading. */
  readonly lastResult: () => RunResult | null;
  /** Whether the file changed since the last grading, or an aborted run has overwritten the report. */
  readonly hasChanged: () => Promise<boolean>;
  readonly screen: WatchScreen;
  /** Returns the help lines for the keys that apply to the last result. */
  readonly keyHelp: () => readonly string[];
  readonly close: () => Promise<void>;
}

export async function openWatchSession(
  { context, watchOptions, inbox, hasKeys }: WatchContext,
  task: Task,
): Promise<WatchSession> {
  const { root, toolkit, terminal } = context;
  const { options, poll, limits, host, watch } = watchOptions;
  const file = task.submission;
  const previousVerdicts = new Map<string, Verdict | 'not-written'>();
  const recordVerdicts = (result: TaskResult | undefined): void => {
    for (const test of result?.tests ?? [])
      if (isConclusive(test)) previousVerdicts.set(test.name, isNotWritten(test) ? 'not-written' : test.verdict);
  };
  recordVerdicts((await readLastRun(root, task.id)).result);
  const runner = openRunner({
    root,
    tasks: [task],
    options: { ...options, explainsOneStep: true },
    toolkit,
    ...(limits && { limits }),
    ...(host && { host }),
  });
  const diagnosisWorker = host ? undefined : createDiagnosisWorker(toolkit.diagnosis, root);
  const watchPath = (path: string, event: WatchEvent): Promise<FileWatch> =>
    watchFile({ file: path, poll, onSaved: () => inbox.put(event), ...(watch && { watch }) });
  const watcher = await watchPath(file, { kind: 'saved' });
  const dependencies = dependencyFiles(task);
  const otherTasks = (await context.loadTasks()).tasks.filter(
    ({ id, submission }) => id !== task.id && !dependencies.includes(submission),
  );
  const otherWatchers = await Promise.all([
    ...dependencies.map((path) => watchPath(path, { kind: 'dependency-changed' })),
    ...otherTasks.map(({ id, submission }) => watchPath(submission, { kind: 'other-saved', task: id })),
  ]);
  inbox.drop(({ kind }) => kind === 'dependency-changed' || kind === 'other-saved');
  const read = (): Promise<string | null> => readFile(file, 'utf8').catch(() => null);
  let gradedText: string | null = null;
  let last: RunResult | null = null;
  /** Set once a newer run has replaced the last report on screen, or marked it as old. */
  let isOutdated = false;
  const deferredKey = createDeferredKey(inbox);

  const keyHelp: WatchSession['keyHelp'] = () =>
    keyLines(
      last?.tasks[0],
      reportOptions(root, terminal),
      (result) => readWalkthrough(task, result) !== undefined,
      !hasArchive(root) || designsIn(root, task.id) !== null,
    );
  const screen = createWatchScreen({ context, hasKeys }, keyHelp);
  const triggerOf = (kind: GradingTrigger['kind'], text: string | null): GradingTrigger => {
    if (kind !== 'saved') return { kind };
    if (text === null) return { kind: 'deleted' };
    return {
      kind,
      lines:
        Math.max(text.length, gradedText?.length ?? 0) > DIFF_CHARS_MAX ? null : differingLines(gradedText ?? '', text),
    };
  };

  return {
    task,
    lastResult: () => last,
    hasChanged: async () => isOutdated || (await read()) !== gradedText,
    screen,
    keyHelp,
    grade: async (kind, notes = []) => {
      const startedAt = performance.now();
      // This run covers all saves so far, so discard their events.
      await watcher.catchUp();
      inbox.drop((one) => one.kind === 'saved');
      const [text, { contents, hashes }] = await Promise.all([read(), readSubmissions([task])]);
      const preloadTimer = setTimeout(() => void runner.preload().catch(() => undefined), LONG_RUN_MS);
      const prepareDiagnosis = diagnosisWorker?.listener([task]);
      const running = inbox.runUntil(
        isUrgent,
        async (signal) => {
          const result = await runner.grade({
            signal,
            onCounterexample: (partial) => live.early?.offer(partial),
            onTest: (one, line) => {
              live.onTest(line);
              prepareDiagnosis?.(one, line);
            },
          });
          clearTimeout(preloadTimer);
          await live.early?.finish(result);
          if (result.interrupted) return null;
          const diagnosed = await addDiagnoses(result, {
            root,
            onProblem: terminal.note,
            worker: diagnosisWorker,
            isOwnWork: true,
          });
          return withPlaceInLesson(context, diagnosed, hashes);
        },
        (event) => {
          if (event.kind === 'resized') live.onResize?.();
          if (event.kind === 'key') deferredKey.collect(live.status);
        },
      );
      // Compute the diff while the child processes are already running.
      const trigger = triggerOf(kind, text);
      const live = createLiveReport(
        { context, hasKeys },
        { task, previousVerdicts, trigger, hashes, worker: diagnosisWorker, onReplace: () => (isOutdated = true) },
      );
      if (hasKeys && last) {
        screen.markAsOld(regradingLine(task, trigger));
        isOutdated = true;
      }
      deferredKey.collect(live.status);
      const graded = await running;
      terminal.status(null);
      if (!host) await keepGradedFiles(context, [task], contents, graded?.tasks ?? []);
      if (!graded) return;
      last = graded;
      const footer = { before: new Map(previousVerdicts), whyPolled: watcher.whyPolled() };
      const header = triggerLine(task, trigger, performance.now() - startedAt);
      recordVerdicts(graded.tasks[0]);
      gradedText = text;
      isOutdated = false;
      const lines = [...notes, ...(host ? [] : await restoreOffer(context))];
      await screen.showReport(
        () => pagedReport({ context, hasKeys }, header, graded, footer),
        lines.length > 0 ? message(lines) : undefined,
      );
      await saveResult(context, graded, hashes);
      deferredKey.release();
      void runner.warmUp().catch(() => undefined);
    },
    close: async () => {
      for (const { close } of [watcher, ...otherWatchers]) close();
      await Promise.all([runner.close(), diagnosisWorker?.close()]);
    },
  };
}

/** Formats a grading for the terminal's current width. */
async function pagedReport(
  { context, hasKeys }: Pick<WatchContext, 'context' | 'hasKeys'>,
  header: string,
  run: RunResult,
  footer: Omit<WatchFooter, 'result'>,
): Promise<PagedReport> {
  const layout = reportOptions(context.root, context.terminal);
  const view = runView(run, context.root);
  const changes = run.tasks.flatMap((result) => watchFooterLines({ ...footer, result }, layout));
  const above: readonly Block[] = [{ kind: 'trigger', lines: wrap(header, layout.width) }, blankLine()];
  const below: readonly Block[] = [
    { kind: 'headline', section: 'the failure', lines: runFooterLines(view, layout) },
    ...reportParagraphs(await reportFooter(context, run, hasKeys)),
    ...(changes.length > 0 ? [blankLine(), { kind: 'changes', section: 'the changes', lines: changes } as const] : []),
  ];
  if (!hasKeys) {
    const blocks = [...above, ...view.tasks.flatMap((task) => screenBlocks(task, layout)), ...below];
    return { blocks, unabridged: blocks };
  }
  const screens = run.tasks.map((result) => pagedScreen(result, layout));
  return {
    blocks: [...above, ...screens.flatMap(({ blocks }) => blocks), ...below],
    unabridged: [...above, ...screens.flatMap(({ unabridged }) => unabridged), ...below],
  };
}

/**
 * Returns the other editable files that the result depends on, including the learner's solutions to earlier tasks
 * (`own`). In the learners' edition the suites are packed into an archive and have no file to watch.
 */
function dependencyFiles({ folder, own = [] }: Task): readonly string[] {
  return [
    join(folder, 'task.json'),
    join(folder, 'contract.ts'),
    ...glob.sync('hidden/*.ts', { cwd: folder }).map((file) => join(folder, file)),
    ...own.map(({ submission }) => submission),
  ];
}
