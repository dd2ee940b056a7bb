/** Grades each distinct text in `solutions/released` with today's suites, for `.ci/run released`. */
import { isSelected } from '../../testing/task-selection.ts';
import { discover } from '../../workbook/discover.ts';
import { releasedDesignsPath } from '../../workbook/released-designs.ts';
import { readReleasedTexts } from '../../workbook/released-texts.ts';
import { gradeVariants } from '../proof/grade-variants.ts';
import { KNOWN_FAULTS } from './known-faults.ts';
import { unexpectedResults } from './released-verdict.ts';

const root = process.cwd();

/** Returns whether every result is as expected. */
async function gradeReleasesOf(task: string): Promise<boolean> {
  const designs = Object.entries(readReleasedTexts(root, releasedDesignsPath(task))).flatMap(([path, versions]) =>
    versions.map(({ release, text }) => ({
      name: `${path} of ${release}`,
      task,
      code: text,
      fault: KNOWN_FAULTS.find((fault) => fault.path === path && fault.release === release),
    })),
  );
  if (designs.length === 0) return true;
  const results = await gradeVariants(root, designs, { withoutShrinking: true });
  const findings = results.flatMap((result, i) =>
    unexpectedResults(result, designs[i]?.fault).map((finding) => `${designs[i]?.name} ${finding}`),
  );
  console.log(`${task}: ${results.length} released designs, unexpected results: ${findings.length}`);
  for (const { name, fault } of designs) if (fault) console.log(`  ${name} is known to be wrong. ${fault.reason}`);
  for (const finding of findings) console.log(`  ${finding}`);
  return findings.length === 0;
}

for (const { id } of (await discover(root)).tasks.filter(isSelected))
  if (!(await gradeReleasesOf(id))) process.exitCode = 1;
if (process.exitCode)
  console.log(
    'Correct the suite. Only if a design breaks its own release’s lesson, say why in grader/quality/release/known-faults.ts.',
  );
