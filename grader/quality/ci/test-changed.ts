// `npm run test:changed -- [commit] [--list]` runs the tests beside the changed files, and those of the edited tasks.
import { changedSince } from './changed-files.ts';
import { runSelection } from './run-selection.ts';
import { selectChanged } from './select-tests.ts';
import { readTestInventory } from './test-inventory.ts';

const args = process.argv.slice(2);
const [commit = 'HEAD', ...extra] = args.filter((word) => word !== '--list');
const changed = extra.length > 0 || commit.startsWith('-') ? undefined : changedSince(commit);
if (!changed) {
  console.error(`Git knows no commit "${[commit, ...extra].join(' ')}" here.`);
  console.error('Usage: npm run test:changed -- [commit] [--list]');
  process.exit(2);
}

const inventory = await readTestInventory(process.cwd());
const selection = selectChanged(inventory, changed);
if (selection.files.length === 0)
  console.log(
    `No task, and no file beside a test, has changed since ${commit}. Name an earlier commit, or run: npm test`,
  );
else if (args.includes('--list')) console.log(selection.files.join('\n'));
else if (!runSelection(inventory, selection)) process.exitCode = 1;
