/** Grades each distinct text of a released solution with today's suites, for `.ci/run released`. */
import { join } from 'node:path';
import { designsIn } from '../../workbook/designs-in.ts';
import { discover } from '../../workbook/discover.ts';
import { releasedDesignsPaths } from '../../workbook/released-designs.ts';
import { readCurrentText, readReleasedTexts, storedOrCurrentText } from '../../workbook/released-texts.ts';
import { gradeVariants } from '../measurements/grade-variants.ts';
import { KNOWN_FAULTS } from './known-faults.ts';
import { requireReleasedTexts } from './missing-texts.ts';
import { unexpectedResults } from './released-verdict.ts';

const root = process.cwd();

/** Returns whether every result is as expected. */
async function gradeReleasesOf(task: string): Promise<boolean> {
  const currentDesigns = new Set(designsIn(root, task)?.values());
  const entries = releasedDesignsPaths(task).flatMap((file) => Object.entries(readReleasedTexts(root, file)));
  const released = entries.flatMap(([path, versions]) =>
    versions.map((version) => ({
      name: `${path} of ${version.release}`,
      task,
      code: storedOrCurrentText(version, readCurrentText(root, path)) ?? '',
      fault: KNOWN_FAULTS.find((fault) => fault.path === path && fault.release === version.release),
      isCurrent: version.text === undefined && currentDesigns.has(join(root, path)),
    })),
  );
  if (released.length === 0) return true;
  const designs = released.filter(({ isCurrent }) => !isCurrent);
  const results = designs.length === 0 ? [] : await gradeVariants(root, designs, { withoutShrinking: true });
  const findings = results.flatMap((result, i) =>
    unexpectedResults(result, designs[i]?.fault).map((finding) => `${designs[i]?.name} ${finding}`),
  );
  console.log(`${task}: ${results.length} released designs, unexpected results: ${findings.length}`);
  console.log(`  Skipped ${released.length - designs.length} more: the slow tests grade the current designs.`);
  for (const { name, fault } of designs) if (fault) console.log(`  ${name} is known to be wrong. ${fault.reason}`);
  for (const finding of findings) console.log(`  ${finding}`);
  return findings.length === 0;
}

const { tasks } = await discover(root);
await requireReleasedTexts(root, tasks);
for (const { id } of tasks) if (!(await gradeReleasesOf(id))) process.exitCode = 1;
if (process.exitCode)
  console.log(
    "Correct the suite. Only if a design breaks its own release's lesson, say why in grader/quality/release/known-faults.ts.",
  );
