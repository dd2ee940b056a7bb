// `npm run update -- [step...]` rewrites generated files and snapshots. It never rewrites what a release has promised.
import { UsageError } from '../../base/usage-error.ts';
import { changedSince, readUncommittedFiles } from './changed-files.ts';
import { runSteps, selectSteps, STEPS } from './steps.ts';

async function update(root: string, names: readonly string[]): Promise<number> {
  const steps = selectSteps(STEPS, names);
  const before = readUncommittedFiles(root);
  const { summary, failed } = await runSteps(root, steps, console.log);
  const changed = changedSince(root, before);
  console.log(['', ...summary, ''].join('\n'));
  if (failed.length > 0) console.error(`Fix the errors above, and then run: npm run update -- ${failed.join(' ')}\n`);
  console.log(
    changed.length === 0
      ? 'No file was changed.'
      : ['Review the changed files with `git diff`:', ...changed.map((path) => `  ${path}`)].join('\n'),
  );
  return failed.length > 0 ? 1 : 0;
}

try {
  process.exitCode = await update(process.cwd(), process.argv.slice(2));
} catch (error) {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
