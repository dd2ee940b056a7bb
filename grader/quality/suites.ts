import { readFileSync } from 'node:fs';
import type { TaskResult } from '../results/model.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { runVariants } from '../testing/harness/variants.ts';
import { judgedBy, type Remember } from './cache.ts';
import { changesOf, type Change } from './changes.ts';
import { slipsOf } from './slips.ts';

/** A change of a design, without the program that it makes. */
export interface DesignChange extends Omit<Change, 'code'> {
  readonly design: string;
}

export interface SuitesFigures {
  /** Some hidden test fails. */
  readonly found: readonly DesignChange[];
  /** All hidden tests pass. */
  readonly survivors: readonly DesignChange[];
}

/** So much is lost at most when somebody stops the measurement. */
const AT_A_TIME = 60;

export interface Design {
  readonly name: string;
  readonly file: string;
  readonly program: string;
}

/** Makes every mechanical change of a task's reference, and asks its hidden suites to find it. */
export const measureSuites = measurementOf(mechanicalChanges);

/** Plants the slips that people make in every correct design of a task, and asks the same. */
export const measureSlips = measurementOf(({ program }) => slipsOf(program));

export function mechanicalChanges({ name, file, program }: Design): readonly Change[] | Promise<readonly Change[]> {
  return name === REFERENCE ? changesOf(file, program) : [];
}

type ChangesIn = (design: Design) => readonly Change[] | Promise<readonly Change[]>;

/** The reference, and all other correct designs of a task. */
export function readDesigns(root: string, task: string): readonly Design[] {
  return [...(designsIn(root, task) ?? [])].map(([name, file]) => ({
    name,
    file,
    program: readFileSync(file, 'utf8'),
  }));
}

export async function changesOfAll(
  designs: readonly Design[],
  changesIn: ChangesIn,
): Promise<readonly (Change & Pick<DesignChange, 'design'>)[]> {
  const changes = designs.map(async (design) =>
    (await changesIn(design)).map((change) => ({ ...change, design: design.name })),
  );
  return (await Promise.all(changes)).flat();
}

function measurementOf(changesIn: ChangesIn) {
  return async (
    root: string,
    task: string,
    remember: Remember,
    note: (text: string) => void,
  ): Promise<SuitesFigures | undefined> => {
    const designs = readDesigns(root, task);
    const reference = designs.find(({ name }) => name === REFERENCE);
    if (!reference) throw new Error(`solutions/${task} has no reference.`);
    const changes = await changesOfAll(designs, changesIn);
    const about = await judgedBy(root, task);
    const found: DesignChange[] = [];
    const survivors: DesignChange[] = [];
    for (let from = 0; from < changes.length; from += AT_A_TIME) {
      const some = changes.slice(from, from + AT_A_TIME);
      const isFound = await remember(`${task}-suites`, [about, ...some.map(({ code }) => code)].join('\n'), () =>
        findChanges(root, task, reference.program, some),
      );
      if (!isFound) return undefined;
      for (const [i, { code: _code, ...change }] of some.entries()) (isFound[i] ? found : survivors).push(change);
      note(`${task}: ${from + some.length} of ${changes.length} mutants graded, ${survivors.length} survived`);
    }
    return { found, survivors };
  };
}

/** For each change whether some test fails. The reference itself is among them, and has to pass. */
async function findChanges(
  root: string,
  task: string,
  reference: string,
  changes: readonly Change[],
): Promise<readonly boolean[]> {
  const variants = [reference, ...changes.map(({ code }) => code)].map((code, i) => ({
    name: `${task} ${i}`,
    task,
    code,
  }));
  const { result, forget } = await runVariants(root, variants, { untilFailure: true });
  forget();
  if (result.graderError !== undefined) throw new Error(result.graderError);
  const [unchanged, ...changed] = result.tasks.map(isFailed);
  if (unchanged) throw new Error(`The reference of ${task} fails its own suites: there is nothing to measure.`);
  return changed;
}

export function isFailed({ tests, problem }: TaskResult): boolean {
  return problem !== undefined || tests.some(({ verdict }) => verdict !== 'pass');
}
