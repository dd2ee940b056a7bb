// `npm run release -- <version>` prepares a release in the working tree. It leaves the commit and the tag to its user.
// It sets the version, also in the changelog, and records the starters, the solutions' hashes and the questions' ids.
import { spawnSync } from 'node:child_process';
import type { Task } from '../../grading/results/model.ts';
import { readAllQuestions } from '../../learning/study/questions.ts';
import { plural } from '../../base/text/grammar.ts';
import { UsageError } from '../../base/usage-error.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { recordSolutions, recordStarters } from './record-release.ts';
import { editFile, nameUnreleasedChanges, requireLaterVersion, setVersion } from './set-version.ts';

const GRADE = 'grader/bin/grade.js';
const QUESTION_IDS_PATH = 'grader/learning/study/released-question-ids.json';

const root = process.cwd();

function requireReleasableTree(): void {
  const git = spawnSync('git', ['status', '--porcelain'], { encoding: 'utf8' });
  if (git.status !== 0) throw new UsageError(`Git could not read ${root}. Release from a clone of the workbook.`);
  if (git.stdout !== '') throw new UsageError(`Commit or remove these changes first:\n${git.stdout.trimEnd()}`);
  // A solution that is stored as a starter would later be replaced without a warning.
  const starters = spawnSync(process.execPath, [GRADE, 'dev', 'starters', '--check'], { encoding: 'utf8' });
  if (starters.status !== 0)
    throw new UsageError(`The check of the starters failed:\n${(starters.stdout + starters.stderr).trimEnd()}`);
}

async function storeQuestionIds(tasks: readonly Task[]): Promise<void> {
  const questions = await readAllQuestions(root, tasks);
  editFile(QUESTION_IDS_PATH, (text) => {
    const ids = JSON.parse(text) as Record<string, readonly string[]>;
    for (const { lesson, slug } of questions) ids[lesson.id] = [...new Set([...(ids[lesson.id] ?? []), slug])];
    return `${JSON.stringify(ids, null, 2)}\n`;
  });
}

async function release(version: string): Promise<void> {
  requireLaterVersion(root, version);
  requireReleasableTree();
  const { tasks, broken } = await discover(root);
  if (broken[0]) throw new UsageError(`${broken[0].id} can't be loaded. Run: npx grade dev check ${broken[0].id}`);
  const solutions = recordSolutions(root, tasks);
  const starters = recordStarters(root, version, tasks);
  await storeQuestionIds(tasks);
  setVersion(root, version);
  nameUnreleasedChanges(root, version);
  console.log(`Version ${version} is prepared, with ${plural(starters, 'new starter')} and ${plural(solutions, 'new solution')}.
Now run:

  git add --all && git commit -m "Release ${version}" && .ci/run all && git tag v${version}`);
}

await release(process.argv.slice(2).join(' ')).catch((error: unknown) => {
  const advice = error instanceof UsageError ? 'Nothing was changed.' : '`git status` shows what was changed so far.';
  console.error(`${(error as Error).message}\n${advice}`);
  process.exitCode = 2;
});
