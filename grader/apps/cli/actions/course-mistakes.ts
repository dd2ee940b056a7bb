import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { suiteOptions } from '../../../grading/pipeline/suite-options.ts';
import type { Task } from '../../../grading/results/model.ts';
import { wrap } from '../../../learning/report/terminal/layout/wrap.ts';
import { pairVariants } from '../../../teaching/authoring/diagnose-variants.ts';
import { gradeForRecord, Interrupted } from '../../../teaching/authoring/grade-for-record.ts';
import { adaptCourseMistakes, type GradeMutants } from '../../../teaching/handout/course-mistakes.ts';
import { withPublicTests } from '../../../teaching/handout/hand-out.ts';
import type { CommandContext } from '../command-context.ts';
import { runnableVariants } from './isolation.ts';
import { testRunnerOf } from './run-tests.ts';

/** Returns the course's mistakes that `--public-only` must adapt, and warns of those that its learners won't get. */
export async function mistakesForPublicTests(
  context: CommandContext,
  tasks: readonly Task[],
): Promise<readonly LoadedMistake[]> {
  const { root, terminal } = context;
  const grade: GradeMutants = async (all) => {
    const variants = await runnableVariants(context, all);
    if (variants.length === 0) return [];
    const submissions = variants.map(({ task }) => task);
    return pairVariants(
      variants,
      await gradeForRecord(testRunnerOf(context), 'mutants', submissions, suiteOptions({})),
    );
  };
  const folder = await mkdtemp(join(await realpath(tmpdir()), 'mistakes-'));
  try {
    const { adapted, unnamed } = await adaptCourseMistakes(root, tasks.map(withPublicTests), folder, grade);
    for (const { id, file } of unnamed) {
      const warning = `Warning: learners may never get the hint ${id} (${file}), because the public tests identify no mutant of it. Publish a test that shows it, with \`publicSuites\` in task.json.`;
      terminal.note(wrap(escapeText(warning), terminal.width).join('\n'));
    }
    return adapted;
  } catch (error) {
    throw error instanceof Interrupted ? new UsageError('Interrupted. Nothing was written.') : error;
  } finally {
    await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
