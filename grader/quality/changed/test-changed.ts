// `npm run test:changed -- [commit] [--list]` runs the tests that the changes since a commit can affect.
import { spawnSync } from 'node:child_process';
import { plural } from '../../support/plural.ts';
import { UsageError } from '../../support/usage-error.ts';
import { MAIN_PATH_TESTS } from '../../testing/main-path-tests.ts';
import { createTestSelector, isSlowTest, type TestSelection } from './select-tests.ts';

const USAGE = 'Usage: npm run test:changed -- [commit] [--list]';

function listWithGit(...args: readonly string[]): readonly string[] {
  const { status, stdout, stderr, error } = spawnSync('git', args, { encoding: 'utf8' });
  if (status !== 0)
    throw new UsageError(`Git could not list the changes (${error?.message ?? stderr.split('\n')[0]}).`);
  return stdout.split('\0').filter((path) => path !== '');
}

/** Runs the first tier and then the second, and stops at the first failure. */
function runTests({ tests, tasks }: TestSelection): boolean {
  const secondTier = tests.filter((path) => isSlowTest(path) && !MAIN_PATH_TESTS.includes(path));
  const run = (options: readonly string[], files: readonly string[]): boolean =>
    files.length === 0 ||
    // A file has no test left if none of its tasks is selected.
    spawnSync(
      process.execPath,
      ['node_modules/vitest/vitest.mjs', 'run', '--bail=1', '--passWithNoTests', ...options, ...files],
      {
        stdio: 'inherit',
        env: { ...process.env, TEST_TASKS: tasks?.join(',') },
      },
    ).status === 0;
  const firstTier = tests.filter((path) => !secondTier.includes(path));
  return run(['--project=unit', '--project=e2e'], firstTier) && run(['--mode=suites'], secondTier);
}

async function testChanged(args: readonly string[]): Promise<void> {
  const [commit = 'HEAD', extra] = args.filter((word) => word !== '--list');
  if (extra !== undefined || commit.startsWith('-')) throw new UsageError(`Unexpected argument: ${extra ?? commit}`);
  const changed = [
    ...listWithGit('diff', '--name-only', '--no-renames', '--relative', '-z', '--merge-base', commit, '--'),
    ...listWithGit('ls-files', '--others', '--exclude-standard', '-z'),
  ];
  if (changed.length === 0)
    return console.log(
      `Nothing has changed since ${commit}. To test committed work, name an earlier commit.\n${USAGE}`,
    );
  const selection = (await createTestSelector(process.cwd()))(changed);
  const { tests, tasks, unknownFile } = selection;
  console.log(
    unknownFile === undefined
      ? `${plural(changed.length, 'changed file')} can affect ${plural(tests.length, 'test file')}${tasks ? `, for ${tasks.join(', ')}` : ''}.`
      : `Any test may depend on ${unknownFile}, so all ${tests.length} test files are selected.`,
  );
  if (args.includes('--list')) console.log(tests.join('\n'));
  else if (!runTests(selection)) process.exitCode = 1;
}

await testChanged(process.argv.slice(2)).catch((error: unknown) => {
  if (!(error instanceof UsageError)) throw error;
  console.error(`${error.message}\n${USAGE}`);
  process.exitCode = 2;
});
