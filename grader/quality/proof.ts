import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discover } from '../workbook/discover.ts';
import { shortId } from '../workbook/task-id.ts';
import { cacheIn, type Remember } from './cache.ts';
import { measureCauses } from './causes.ts';
import { BUSY, IDLE, measureDesigns } from './designs.ts';
import { measureHints } from './hints.ts';
import { judgeChanges, staleReasons } from './judged.ts';
import { pageOf } from './page.ts';
import { playScripts, readScriptsRecord } from './scripts.ts';
import { benches, measureSpeed } from './speed.ts';
import { measureSlips, measureSuites, type SuitesFigures } from './suites.ts';
import { recordTallies, type ChangesFigures, type TaskFigures } from './tallies.ts';

/*
 * Measures how good suites, hints and speed are, and writes grader/docs/PROOF.md. Words choose parts, tasks and benches; of all
 * others the page tells what is known already.
 *
 *   npm run proof [-- suites slips hints causes designs idle scripts speed] [task-03 ...] [kernel ...]
 */

type Measure<T> = (
  root: string,
  task: string,
  remember: Remember,
  note: (text: string) => void,
) => Promise<T | undefined>;

const PARTS = ['suites', 'slips', 'hints', 'causes', 'designs', 'idle', 'scripts', 'speed'];
const PAGE = 'grader/docs/PROOF.md';

async function main(root: string, words: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const unknown = words.find(
    (word) =>
      !PARTS.includes(word) && !tasks.some(({ id }) => isMeant(word, id)) && !benches.some(({ name }) => name === word),
  );
  if (unknown !== undefined)
    throw new Error(
      `“${unknown}” is neither a part (${PARTS.join(', ')}), nor a task, nor a bench (${benches.map(({ name }) => name).join(', ')}).`,
    );
  const parts = words.filter((word) => PARTS.includes(word));
  const chosen = words.filter((word) => !PARTS.includes(word));
  const [measured, known] = [cacheIn(root, { onlyKnown: false }), cacheIn(root, { onlyKnown: true })];
  const isWanted = (part: string, taskOrBench: string): boolean =>
    (parts.length === 0 || parts.includes(part)) &&
    (chosen.length === 0 || chosen.some((word) => isMeant(word, taskOrBench)));
  /** One task after the other: each measurement takes the whole machine. */
  const inEach = async <T>(part: string, measure: Measure<T>): Promise<readonly (T | undefined)[]> => {
    const measurements: (T | undefined)[] = [];
    for (const { id } of tasks) {
      measurements.push(
        isWanted(part, id)
          ? await measure(root, id, measured, (text) => console.error(text))
          : await measure(root, id, known, () => undefined),
      );
    }
    return measurements;
  };

  const suites = await inEach('suites', measureSuites);
  const slips = await inEach('slips', measureSlips);
  const hints = await inEach('hints', measureHints);
  const causes = await inEach('causes', measureCauses);
  const designs = await inEach('designs', measureDesigns(BUSY));
  const idle = await inEach('idle', measureDesigns(IDLE));
  for (const task of tasks)
    if (isWanted('scripts', task.id)) await playScripts(root, task, (text) => console.error(text));
  const speed: Record<string, readonly string[]> = {};
  for (const bench of benches) {
    const printed = await measureSpeed(root, bench, isWanted('speed', bench.name) ? measured : known);
    if (printed !== undefined) speed[bench.name] = printed.trimEnd().split('\n');
  }
  const judged = (task: string, changes: SuitesFigures | undefined): ChangesFigures | undefined =>
    changes && { ...changes, ...judgeChanges(root, task, changes) };
  const figures = tasks.map(({ id }, i): TaskFigures => ({
    id,
    suites: judged(id, suites[i]),
    slips: judged(id, slips[i]),
    hints: hints[i],
    causes: causes[i],
    designs: designs[i],
    idle: idle[i],
  }));
  const titled = tasks.map(({ id, manifest: { title } }) => ({ id, title }));
  for (const one of figures) if (chosen.some((word) => isMeant(word, one.id))) tellSurvivors(root, one);
  writeFileSync(
    join(root, PAGE),
    pageOf({ tasks: titled, tallies: recordTallies(root, figures, speed), scripts: readScriptsRecord(root) }),
  );
  console.log(`The figures are in ${PAGE}.`);
}

function isMeant(word: string, task: string): boolean {
  return word === task || word === shortId(task);
}

/** What an author has to look at: close the gap by a test, or say in survivors.json why the program is still correct. */
function tellSurvivors(root: string, { id, suites, slips }: TaskFigures): void {
  for (const { design, line, at, change } of [...(suites?.gaps ?? []), ...(slips?.gaps ?? [])]) {
    console.log(`${shortId(id)}, ${design}, line ${line}: ${at}\n    ${JSON.stringify({ at, change, why: '' })}`);
  }
  for (const { design, line, change, why } of [...(suites?.disputed ?? []), ...(slips?.disputed ?? [])]) {
    console.log(
      `${shortId(id)}, ${design}, line ${line}: ${change}\n    fails, though survivors.json says “${why}” Mend the test, or narrow the reason.`,
    );
  }
  // A reason may be about either kind.
  if (!suites || !slips) return;
  for (const reason of staleReasons(root, id, [...suites.survivors, ...slips.survivors])) {
    console.log(`${shortId(id)}: survivors.json has a reason for what doesn't survive: ${JSON.stringify(reason)}`);
  }
}

try {
  await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
