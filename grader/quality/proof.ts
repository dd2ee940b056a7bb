import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { discover } from '../workbook/discover.ts';
import { shortId } from '../workbook/task-id.ts';
import { parseArguments } from './arguments.ts';
import { cacheIn, type Remember } from './cache.ts';
import { measureCauses } from './causes.ts';
import { BUSY, IDLE, measureDesigns } from './designs.ts';
import { listDiagnoses } from './diagnoses.ts';
import { measureHints } from './hints.ts';
import { judgeChanges, staleReasons } from './judged.ts';
import { pageOf } from './page.ts';
import { readProvenance } from './provenance.ts';
import { playScripts, readScriptsRecord } from './scripts.ts';
import { benches, measureSpeed } from './speed.ts';
import { measureSlips, measureSuites, type SuitesFigures } from './suites.ts';
import { recordTallies, type ChangesFigures, type Tallies, type TaskFigures } from './tallies.ts';

/*
 * Measures the quality of suites and hints, runs the benchmarks and writes grader/docs/PROOF.md. Measurements that are
 * not selected keep their stored figures.
 *
 *   npm run proof [-- suites semantic-mutations hints causes designs idle scripts speed] [task-03 ...] [kernel ...]
 *   npm run proof -- diagnoses task-03 [--seed 7] [--limit 100]
 *   npm run proof -- page
 */

type Measure<T> = (
  root: string,
  task: string,
  remember: Remember,
  note: (text: string) => void,
) => Promise<T | undefined>;

const PAGE = 'grader/docs/PROOF.md';

async function main(root: string, words: readonly string[]): Promise<void> {
  const { tasks } = await discover(root);
  const ids = tasks.map(({ id }) => id);
  const { parts, chosen, sample } = parseArguments(
    words,
    ids,
    benches.map(({ name }) => name),
  );
  const provenance = readProvenance(root);
  const [measured, known] = [cacheIn(root, { onlyKnown: false }), cacheIn(root, { onlyKnown: true })];
  const isWanted = (part: string, taskOrBench: string): boolean =>
    parts.includes(part) && (chosen.length === 0 || chosen.includes(taskOrBench));
  const writePage = (tallies: Tallies): void => {
    writeFileSync(join(root, PAGE), pageOf({ tasks: ids, tallies, scripts: readScriptsRecord(root) }));
    console.log(`Wrote ${PAGE}.`);
  };
  for (const id of ids) if (isWanted('diagnoses', id)) console.log((await listDiagnoses(root, id, sample)).join('\n'));
  if (parts.every((part) => part === 'diagnoses')) return;
  if (parts.every((part) => part === 'page')) return writePage(recordTallies(root, provenance, []));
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
  const slips = await inEach('semantic-mutations', measureSlips);
  const hints = await inEach('hints', measureHints);
  const causes = await inEach('causes', measureCauses);
  const designs = await inEach('designs', measureDesigns(BUSY));
  const idle = await inEach('idle', measureDesigns(IDLE));
  for (const task of tasks)
    if (isWanted('scripts', task.id)) await playScripts(root, task, provenance, (text) => console.error(text));
  const speed: Record<string, readonly string[]> = {};
  for (const bench of benches) {
    const printed = await measureSpeed(root, bench, isWanted('speed', bench.name) ? measured : known);
    if (printed === undefined) continue;
    if (isWanted('speed', bench.name)) console.log(`${bench.about}:\n${printed}`);
    speed[bench.name] = printed.trimEnd().split('\n');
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
  for (const one of figures) if (chosen.includes(one.id)) tellSurvivors(root, one);
  writePage(recordTallies(root, provenance, figures, speed));
}

/** What an author has to look at: close the gap by a test, or say in survivors.json why the program is still correct. */
function tellSurvivors(root: string, { id, suites, slips }: TaskFigures): void {
  for (const { design, line, at, change } of [...(suites?.gaps ?? []), ...(slips?.gaps ?? [])]) {
    console.log(`${shortId(id)}, ${design}, line ${line}: ${at}\n    ${JSON.stringify({ at, change, why: '' })}`);
  }
  for (const { design, line, change, why } of [...(suites?.disputed ?? []), ...(slips?.disputed ?? [])]) {
    console.log(
      `${shortId(id)}, ${design}, line ${line}: ${change}\n    was killed, but survivors.json exempts it: “${why}” Fix the test or narrow the exemption.`,
    );
  }
  // A reason may be about either kind.
  if (!suites || !slips) return;
  for (const reason of staleReasons(root, id, [...suites.survivors, ...slips.survivors])) {
    console.log(
      `${shortId(id)}: survivors.json has an exemption that matches no surviving mutant: ${JSON.stringify(reason)}`,
    );
  }
}

try {
  await main(process.cwd(), process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
