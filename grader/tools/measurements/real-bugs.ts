import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { applyMutant } from '../../teaching/authoring/mutant.ts';
import type { UnnamedMutant } from '../../grading/workbook/mutant-types.ts';
import type { TaskResult } from '../../grading/results/model.ts';
import type { Variant } from '../../testing/harness/variants.ts';
import { gradeVariants } from './grade-variants.ts';
import type { MeasurementContext, Tally } from './measurement.ts';
import { realBugDesignsIn } from '../../grading/workbook/solutions.ts';

/** A bug from a public report, rebuilt in the design beside its file. The edit and its harm are model-labelled. */
interface RealBug extends UnnamedMutant {
  /** The round in which it was collected. Absent for the first. */
  readonly sample?: number;
  readonly source: string;
  readonly harm: string;
}

/** Reads a task's designs in its `real-bugs` folder, and makes a copy with each of their bugs. */
export async function readRealBugs(
  root: string,
  task: string,
): Promise<Record<'designs' | 'bugs', readonly Variant[]>> {
  const designs: Variant[] = [];
  const bugs: Variant[] = [];
  for (const file of realBugDesignsIn(root, task)) {
    const code = readFileSync(file, 'utf8');
    designs.push({ name: basename(file, '.ts'), task, code });
    for (const bug of JSON.parse(readFileSync(file.replace(/ts$/, 'json'), 'utf8')) as readonly RealBug[]) {
      const mutated = await applyMutant(code, bug);
      if ('problem' in mutated) throw new Error(`${file}, ${bug.source}: ${mutated.problem}`);
      bugs.push({ name: `${bug.about} (${bug.source})`, task, code: mutated.code });
    }
  }
  return { designs, bugs };
}

/** Grades the bugs, and their designs, which must pass. */
export async function measureRealBugs({ root, task }: MeasurementContext): Promise<Tally> {
  const { designs, bugs } = await readRealBugs(root, task.id);
  const results = await gradeVariants(root, [...designs, ...bugs], { untilFailure: true });
  const failureOf = ({ problem, tests }: TaskResult): string | undefined =>
    problem?.message ?? tests.find(({ failure }) => failure)?.failure?.summary;
  const broken = results.slice(0, designs.length).find((result) => failureOf(result) !== undefined);
  if (broken)
    throw new Error(`The design ${broken.variant.name} of ${task.id} fails without a bug: ${failureOf(broken)}`);
  const survivors = results.slice(designs.length).filter((result) => failureOf(result) === undefined);
  return {
    counts: { bugs: bugs.length, found: bugs.length - survivors.length },
    findings: survivors.map(({ variant }) => variant.name),
  };
}
