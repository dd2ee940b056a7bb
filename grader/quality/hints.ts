import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TaskCheck } from '../authoring/check.ts';
import { plant, type Mutant } from '../authoring/mutant.ts';
import { readMutants } from '../authoring/variants.ts';
import { randomFor } from '../harness/kernel/random.ts';
import { designsIn, REFERENCE } from '../workbook/designs-in.ts';
import { diagnose } from '../diagnosis/diagnose.ts';
import { loadMistakes } from '../diagnosis/load-mistakes.ts';
import { runVariants, type Variant } from '../testing/harness/variants.ts';
import { diagnosedBy, type Remember } from './cache.ts';
import { countNamed, type Named } from './named.ts';

/** Two mistakes planted in one design, and what is named for it, best first. */
interface Pair {
  readonly planted: readonly [string, string];
  readonly named: readonly string[];
}

type Check = Pick<TaskCheck, 'designs' | 'mutants'>;

/** What is named first for the mistakes of a task. */
export interface HintsFigures {
  /** From tests and runs alone. */
  readonly alone: Named;
  readonly withCode: Named;
  /** Of `withCode`, those that are planted as somebody else would have made them. */
  readonly second: Named;
  readonly designs: number;
  readonly designsWithFullPoints: number;
  readonly pairs: number;
  readonly pairsNamedFirst: number;
  readonly pairsNamed: number;
  readonly confused: readonly string[];
}

const PAIRS = 8;
const SEED = 1;
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

/** What is named first for each mistake planted in a task's designs, alone and two at a time. */
export async function measureHints(
  root: string,
  task: string,
  remember: Remember,
  note: (text: string) => void,
): Promise<HintsFigures | undefined> {
  const about = await diagnosedBy(root, task);
  const check = await remember(`${task}-check`, about, () => checkOf(root, task));
  if (!check) return undefined;
  note(`${task}: ${check.mutants.length} mutants checked`);
  const pairs = await remember(`${task}-pairs`, `${PAIRS} ${SEED} ${about}`, () => pairsOf(root, task));
  if (!pairs) return undefined;
  note(`${task}: ${pairs.length} pairs of mutants checked`);
  return hintsFigures(check, pairs);
}

export function hintsFigures({ designs, mutants }: Check, pairs: readonly Pair[]): HintsFigures {
  return {
    alone: countNamed(mutants.map(({ mistake, alone }) => [mistake, alone])),
    withCode: countNamed(mutants.map(({ mistake, withCode }) => [mistake, withCode])),
    second: countNamed(mutants.filter(({ second }) => second).map(({ mistake, withCode }) => [mistake, withCode])),
    designs: designs.length,
    designsWithFullPoints: designs.filter(({ points, maxPoints }) => points === maxPoints).length,
    pairs: pairs.length,
    pairsNamedFirst: pairs.filter(({ planted, named }) => planted.some((mistake) => mistake === named[0])).length,
    pairsNamed: pairs.filter(({ planted, named }) => planted.some((mistake) => named.includes(mistake))).length,
    confused: mutants
      .filter(({ mistake, withCode }) => withCode !== mistake)
      .map(
        ({ mistake, withCode }) =>
          `${mistake} ${withCode === null ? 'gets no diagnosis' : `is diagnosed as ${withCode}`}`,
      ),
  };
}

/** By the command that authors use. It ends with 1 where something isn't proven; the figures are there all the same. */
function checkOf(root: string, task: string): Promise<Check> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [join(root, 'grader/bin/grade.js'), 'dev', 'check', task, '--json'],
      { cwd: root, maxBuffer: OUTPUT_BYTES_MAX },
      (error, out, problems) => {
        try {
          const { tasks, graderError } = JSON.parse(out) as {
            readonly tasks: readonly TaskCheck[];
            readonly graderError?: string;
          };
          const [check] = tasks;
          if (!check) throw new Error(graderError ?? 'The check was interrupted.');
          resolve({ designs: check.designs, mutants: check.mutants });
        } catch (cause) {
          reject(
            new Error(
              `\`grade dev check ${task}\` returned no results: ${problems || error?.message || String(cause)}`,
              {
                cause,
              },
            ),
          );
        }
      },
    );
  });
}

async function pairsOf(root: string, task: string): Promise<readonly Pair[]> {
  const drawn = await drawPairs(root, task);
  if (drawn.length === 0) return [];
  const { result, forget } = await runVariants(root, drawn);
  const { tasks } = await diagnose(result, { root, mistakes: await loadMistakes(root) });
  forget();
  return drawn.map(({ planted }, i) => ({ planted, named: tasks[i]?.diagnoses?.map(({ mistake }) => mistake) ?? [] }));
}

/** Only where the edits of both still find their places. */
async function drawPairs(root: string, task: string): Promise<readonly (Variant & Pick<Pair, 'planted'>)[]> {
  const designs = designsIn(root, task) ?? new Map<string, string>();
  const mutants = (await readMutants(root, task)) ?? [];
  const designOf = ({ design = REFERENCE }: Mutant): string => design;
  const all = mutants
    .flatMap((one, i) => mutants.slice(i + 1).map((other) => [one, other] as const))
    .filter(([one, other]) => designOf(one) === designOf(other) && one.mistake !== other.mistake);
  const random = randomFor(SEED, `pairs ${task}`);
  const pairs: (Variant & Pick<Pair, 'planted'>)[] = [];
  while (pairs.length < PAIRS && all.length > 0) {
    const [[one, other]] = all.splice(random.between(0, all.length - 1), 1) as [readonly [Mutant, Mutant]];
    const first = await plant(readFileSync(designs.get(designOf(one)) ?? '', 'utf8'), one);
    const both = 'code' in first ? await plant(first.code, other) : first;
    if ('code' in both)
      pairs.push({
        name: `${one.mistake} and ${other.mistake}`,
        task,
        code: both.code,
        planted: [one.mistake, other.mistake],
      });
  }
  return pairs;
}
