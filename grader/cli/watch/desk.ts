import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { openBeside } from '../../diagnosis/beside.ts';
import { differingLines } from '../../support/differing-lines.ts';
import { isNotWritten } from '../../results/is-not-written.ts';
import { readLastRun } from '../../report/last-run.ts';
import type { RunResult, Task, TaskResult, Verdict } from '../../results/model.ts';
import { runLines } from '../../report/terminal/run-lines.ts';
import { screenLines } from '../../report/terminal/screen-lines.ts';
import { footLines, isKnown, keyLines, occasionLine, type Occasion } from '../../report/terminal/watch-lines.ts';
import { openRunner } from '../../runner/runner.ts';
import { afterword } from '../actions/afterword.ts';
import { diagnosed } from '../actions/diagnosed.ts';
import { keep } from '../actions/keep.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { newsWriter } from './news-writer.ts';
import { isUrgent, type Place } from './place.ts';
import { watchFile, type FileWatch } from './watch-file.ts';

/** From then on in a run, the next one is got ready beside it: it is long enough for another save. */
const LONG_RUN_MS = 3000;

/** Of a screen, what the occasion, the tests that are fixed or broken, and the keys leave. */
const WATCHED_LINES = 16;

/** Characters: ten times the longest reference. Comparing grows with the square. */
const COMPARED_MAX = 32 * 1024;

/** A task that is watched: its runner stands ready, and its last result is on the screen. */
export interface Desk {
  readonly task: Task;
  /** Grades the file as it is and shows the report; nothing of it when something urgent comes meanwhile. */
  readonly grade: (kind: Occasion['kind'], remarks?: readonly string[]) => Promise<void>;
  /** What is on the screen. */
  readonly last: () => RunResult | null;
  /** Whether the file differs from what was graded last. */
  readonly hasChanged: () => Promise<boolean>;
  /** Writes on an empty screen, with the keys below. */
  readonly show: (lines: readonly string[]) => void;
  /** The keys that help now. */
  readonly keys: () => readonly string[];
  readonly close: () => Promise<void>;
}

export async function openDesk({ session, how, inbox, hasKeys }: Place, task: Task): Promise<Desk> {
  const { root, toolkit, terminal } = session;
  const { options, poll, limits, host, watch } = how;
  const file = task.submission;
  const known = new Map<string, Verdict | 'not-written'>();
  const learn = (result: TaskResult | undefined): void => {
    for (const test of result?.tests ?? [])
      if (isKnown(test)) known.set(test.name, isNotWritten(test) ? 'not-written' : test.verdict);
  };
  learn((await readLastRun(root, task.id))?.result);
  const runner = openRunner({
    root,
    tasks: [task],
    options,
    toolkit,
    ...(limits && { limits }),
    ...(host && { host }),
    // What failed is what the learner is at: it comes first, and beside the others. Explorations take longest, so they follow there: task 3's
    // whole suite is over in three quarters of the time that one process would take.
    apart: ({ name, suite }) => suite === 'exhaustive' || (known.get(name) ?? 'pass') !== 'pass',
  });
  const beside = host ? undefined : openBeside(toolkit.diagnosis, root);
  const tellOf = (path: string, kind: 'saved' | 'around'): Promise<FileWatch> =>
    watchFile({ file: path, poll, onSaved: () => inbox.put({ kind }), ...(watch && { watch }) });
  const watcher = await tellOf(file, 'saved');
  const around = await Promise.all(filesAround(task).map((path) => tellOf(path, 'around')));
  inbox.drop(({ kind }) => kind === 'around');
  const read = (): Promise<string | null> => readFile(file, 'utf8').catch(() => null);
  let graded: string | null = null;
  let last: RunResult | null = null;
  /** In the place of the last report stands what is known of a run that came after it. */
  let isOutdated = false;

  const keys: Desk['keys'] = () => keyLines(last?.tasks[0], reportOptions(root, terminal));
  const show: Desk['show'] = (lines) => {
    terminal.clear();
    terminal.print(hasKeys ? [...lines, '', ...keys()] : lines);
  };
  const occasionOf = (kind: Occasion['kind'], text: string | null): Occasion => {
    if (kind !== 'saved') return { kind };
    if (text === null) return { kind: 'gone' };
    return {
      kind,
      lines: Math.max(text.length, graded?.length ?? 0) > COMPARED_MAX ? null : differingLines(graded ?? '', text),
    };
  };

  return {
    task,
    last: () => last,
    hasChanged: async () => isOutdated || (await read()) !== graded,
    show,
    keys,
    grade: async (kind, remarks = []) => {
      const beganAt = performance.now();
      // Whatever was saved by now is what is graded.
      await watcher.catchUp();
      inbox.drop((one) => one.kind === 'saved');
      const text = await read();
      const early = setTimeout(() => void runner.poise().catch(() => undefined), LONG_RUN_MS);
      const prepare = beside?.listener();
      const running = inbox.until(isUrgent, (signal) =>
        runner.grade({
          signal,
          onTest: (one, line) => {
            onTest(line);
            prepare?.(one, line);
          },
        }),
      );
      // Meanwhile the children are at work.
      const occasion = occasionOf(kind, text);
      const onTest = newsWriter({ session, hasKeys }, { task, known, occasion, onNews: () => (isOutdated = true) });
      const result = await running;
      clearTimeout(early);
      terminal.status(null);
      if (result.interrupted) return;
      last = await diagnosed(session, result, beside);
      const [judged] = last.tasks;
      const layout = reportOptions(root, terminal);
      const more = await afterword(session, last, hasKeys);
      const foot = judged ? footLines({ result: judged, before: known, whyPolled: watcher.whyPolled() }, layout) : [];
      const head = occasionLine(task, occasion, performance.now() - beganAt);
      learn(judged);
      graded = text;
      isOutdated = false;
      const report = runLines(last, layout, (view) => screenLines(view, layout, { lines: WATCHED_LINES, hasKeys }));
      show([
        head,
        '',
        ...report,
        ...more,
        ...(foot.length > 0 ? ['', ...foot] : []),
        ...(remarks.length > 0 ? ['', ...remarks] : []),
      ]);
      await keep(session, last);
      void runner.practise().catch(() => undefined);
    },
    close: async () => {
      for (const { close } of [watcher, ...around]) close();
      await Promise.all([runner.close(), beside?.close()]);
    },
  };
}

/** What else a verdict depends on, of all that is edited in a workbook. Suites that are sealed are no files. */
function filesAround({ folder, manifest, own = [] }: Task): readonly string[] {
  const suites = new Set(manifest.tests.map(({ suite }) => join(folder, 'hidden', `${suite}.test.ts`)));
  return [
    join(folder, 'task.json'),
    join(folder, 'contract.ts'),
    ...[...suites].filter((file) => existsSync(file)),
    ...own.map(({ submission }) => submission),
  ];
}
