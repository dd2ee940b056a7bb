import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Terminal } from '../../cli/terminal/terminal.ts';
import { watchTasks } from '../../cli/watch/watch-tasks.ts';
import { discover } from '../../workbook/discover.ts';
import { plain } from '../../report/terminal/paint.ts';
import { runLines } from '../../report/terminal/run-lines.ts';
import { run } from '../../runner/run-once.ts';
import { toolkitIn } from '../../runner/toolkit.ts';
import { solutionFolder, taskFolder } from '../../workbook/task-folders.ts';

/*
 * Measures the time from saving a file to the report of `grade watch`, against a cold run in the same process and
 * against the `grade` command. Each save changes only a comment. It measures both the reference, which passes, and a
 * mutant, which is also diagnosed. Only the ratios carry over to other machines.
 *
 * Run from the workbook root, passing the folder of the compiled grader:
 *   npx esbuild grader/quality/bench/watch.ts --bundle --platform=node --format=esm --packages=external --outfile=node_modules/.cache/watch.mjs
 *   node node_modules/.cache/watch.mjs node_modules/.cache/the-consensus/<newest> [saves] [pause in ms] [task]
 */

const COLD_RUNS = 5;
const [bundle = '', saves = '20', pauseMs = '1500', taskId = 'task-03-commitment'] = process.argv.slice(2);
const repository = process.cwd();
const bundleFolder = resolve(repository, bundle);
const toolkit = toolkitIn(bundleFolder);

/** Creates a temporary workbook with only this task, so that the learner's files are not touched. */
function makeWorkbook(): string {
  const root = mkdtempSync(join(realpathSync(tmpdir()), 'watch-bench-'));
  for (const name of ['grader', 'templates', 'node_modules', 'solutions', 'package.json'])
    symlinkSync(join(repository, name), join(root, name));
  const cli = JSON.stringify(pathToFileURL(join(bundleFolder, 'cli.js')).href);
  writeFileSync(
    join(root, 'grade.mjs'),
    `import { main } from ${cli}; process.exitCode = await main({ root: import.meta.dirname, bundle: ${JSON.stringify(bundleFolder)}, argv: process.argv.slice(2) });`,
  );
  mkdirSync(join(root, 'tasks'));
  cpSync(join(repository, taskFolder(taskId)), join(root, taskFolder(taskId)), { recursive: true });
  return root;
}

const root = makeWorkbook();
const [task] = (await discover(root)).tasks;
if (!task) throw new Error(`There is no task ${taskId}.`);
const referenceSource = readFileSync(join(repository, solutionFolder(taskId), task.manifest.file), 'utf8');
const mutantSource = referenceSource.replace('termAt(quorumIndex) !== currentTerm', 'false');
let count = 0;
const save = (source: string): void => writeFileSync(task.submission, `${source}// ${(count += 1)}\n`);

/** Creates a terminal that can press keys, await the next report and record when output appears. */
function fakeTerminal() {
  let press: (key: string) => void = () => undefined;
  let onReport: (text: string) => void = () => undefined;
  // When the first test started, the first failure was shown, and the diagnosis ended.
  const seen: { atFirstTest?: number | undefined; atFirstFailure?: number | undefined; atResult?: number | undefined } =
    {};
  const terminal: Terminal = {
    width: 100,
    size: null,
    paint: plain,
    canAsk: true,
    hasStatusLine: true,
    print: (lines) => {
      const text = lines.join('\n');
      if (text.includes('graded in')) onReport(text);
    },
    printRaw: () => undefined,
    note: (line) => console.error(line),
    status: (line, firstFailure = []) => {
      if (firstFailure.length > 0) seen.atFirstFailure ??= performance.now();
      if (line === null) seen.atResult = performance.now();
      else seen.atFirstTest ??= performance.now();
    },
    clear: () => undefined,
    listen: (onKey) => {
      press = onKey;
      return { close: () => undefined };
    },
  };
  const report = (): Promise<string> => new Promise((resolve) => (onReport = resolve));
  return { terminal, press: (key: string) => press(key), report, seen };
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

async function timeRepeatedly(times: number, once: () => Promise<void>, betweenMs = 0): Promise<readonly number[]> {
  const durations: number[] = [];
  for (let i = 0; i < times; i += 1) {
    if (betweenMs > 0) await pause(betweenMs);
    const beganAt = performance.now();
    await once();
    durations.push(performance.now() - beganAt);
  }
  return durations;
}

function printTimings(name: string, durations: readonly number[], baselineMs: number, baseline = 'a cold run'): number {
  const sorted = [...durations].sort((a, b) => a - b);
  const quantile = (share: number): number => sorted[Math.floor((sorted.length - 1) * share)] ?? NaN;
  const median = quantile(0.5);
  const ratio = Number.isNaN(baselineMs) ? '' : `  ${(median / baselineMs).toFixed(2)} of ${baseline}`;
  console.log(
    `${name.padEnd(44)} median ${median.toFixed(0).padStart(5)} ms, min ${quantile(0).toFixed(0)}, max ${quantile(1).toFixed(0)}${ratio}`,
  );
  return median;
}

interface WatchTimings {
  /** Milliseconds from each save to the first failure on screen. */
  readonly firstFailure: readonly number[];
  readonly total: readonly number[];
  /** Milliseconds outside the tests: from the save to the first test, plus from the diagnosis to the report. */
  readonly overhead: readonly number[];
}

async function measureWatch(source: string, betweenMs: number): Promise<WatchTimings> {
  const { terminal, press, report, seen } = fakeTerminal();
  save(source);
  const first = report();
  const end = watchTasks({ root, cwd: root, toolkit, terminal }, task as NonNullable<typeof task>, {
    options: { seeds: null, firstSeed: 1 },
    poll: false,
  });
  const passes = (await first).includes('Solved. ');
  if (passes !== (source === referenceSource)) throw new Error(`Unexpected verdict: ${await first}`);
  await pause(1500);
  const overhead: number[] = [];
  const firstFailure: number[] = [];
  const total = await timeRepeatedly(
    Number(saves),
    async () => {
      const next = report();
      seen.atFirstTest = seen.atFirstFailure = undefined;
      const savedAt = performance.now();
      save(source);
      const text = await next;
      if (text.includes('Solved. ') !== passes || !text.startsWith(`${task?.manifest.file} saved, 1 line changed`))
        throw new Error(`Unexpected verdict: ${text}`);
      firstFailure.push((seen.atFirstFailure ?? NaN) - savedAt);
      overhead.push((seen.atFirstTest ?? NaN) - savedAt + performance.now() - (seen.atResult ?? NaN));
    },
    betweenMs,
  );
  press('q');
  await end;
  return { firstFailure, total, overhead };
}

/** Returns the median duration of `vitest run` with one empty test. */
async function measureBareVitest(): Promise<number> {
  const cwd = join(root, 'bare');
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, 'empty.test.mjs'), "import { test } from 'vitest';\ntest('nothing', () => {});\n");
  const durations = await timeRepeatedly(COLD_RUNS, async () => {
    execFileSync(process.execPath, [join(repository, 'node_modules/vitest/vitest.mjs'), 'run', '--root', '.'], { cwd });
  });
  return printTimings('  vitest run, one empty test', durations, NaN);
}

try {
  for (const [name, source] of [
    ['passes', referenceSource],
    ['fails', mutantSource],
  ] as const) {
    save(source);
    const cold = printTimings(
      `${name}: cold, in this process`,
      await timeRepeatedly(COLD_RUNS, async () => {
        const result = await run({ root, tasks: [task], options: { seeds: null, firstSeed: 1 }, toolkit });
        runLines(result, { root, width: 100, paint: plain });
      }),
      NaN,
    );
    printTimings(
      `${name}: cold, as a command`,
      await timeRepeatedly(COLD_RUNS, async () => {
        spawnSync(process.execPath, [join(root, 'grade.mjs'), taskId, '--no-cache'], { cwd: root });
      }),
      cold,
    );
    for (const [when, betweenMs] of [
      [`${pauseMs} ms after the report`, Number(pauseMs)],
      ['right after the report', 0],
    ] as const) {
      const { firstFailure, total, overhead } = await measureWatch(source, betweenMs);
      printTimings(`${name}: saved ${when}`, total, cold);
      if (source === mutantSource)
        printTimings('  save to first failure', firstFailure, await measureBareVitest(), 'a bare vitest run');
      printTimings('  overhead outside the tests', overhead, cold);
    }
  }
} finally {
  rmSync(root, { recursive: true, force: true });
}
