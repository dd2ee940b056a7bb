import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { signalLines } from '../../learning/report/terminal/signal-lines.ts';
import { gradeAndDiagnose } from './grade-variants.ts';
import { strykerMutations } from './mutations.ts';
import { humanErrorMutations } from './semantic-mutations.ts';
import { mutateDesigns, isFailed, readDesigns } from './suites.ts';

export interface Sample {
  readonly seed: number;
  /** Maximum number of mutants. */
  readonly limit: number;
}

/**
 * Grades a sample of generated mutants of a task's correct solutions ("designs") and lists their diagnoses, for an
 * author to review.
 */
export async function listDiagnoses(root: string, task: string, { seed, limit }: Sample): Promise<readonly string[]> {
  const all = await mutateDesigns(readDesigns(root, task), async ({ file, program }) => [
    ...(await strykerMutations(file, program)),
    ...humanErrorMutations(program),
  ]);
  const variants = shuffled(all, randomFor(seed, `diagnoses ${task}`))
    .slice(0, limit)
    .sort((a, b) => a.design.localeCompare(b.design) || a.line - b.line)
    .map(({ design, line, change, code }) => ({ name: `${design}, line ${line}: ${change}`, task, code }));
  const tasks = await gradeAndDiagnose(root, variants);
  const diagnosed = tasks.filter(({ diagnoses = [] }) => diagnoses.length > 0);
  return [
    `${task}: ${tasks.filter(isFailed).length} of ${variants.length} mutants killed, ${diagnosed.length} diagnosed.`,
    ...tasks.flatMap((one, i) => (isFailed(one) ? signalLines(variants[i]?.name ?? '', one.diagnoses ?? []) : [])),
  ];
}
