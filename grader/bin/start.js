import { existsSync } from 'node:fs';
import { createRequire, enableCompileCache } from 'node:module';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { findBundle } from './bundle.js';
import { describeMissing } from './describe-missing.js';
import {
  findEnclosingWorkbook,
  ignoresEnclosingWorkbook,
  installCommand,
  isCopiedGrader,
  isInstalledPackage,
  editionLacksCommand,
} from './locate.js';

/** Locates the workbook, builds the grader if necessary and runs the CLI. */
export async function start() {
  const root = fileURLToPath(new URL('../..', import.meta.url));
  if (isCopiedGrader(root)) {
    // The copy's location decides, because the current folder may be in a workbook that is not trusted.
    const owner = findEnclosingWorkbook(root);
    if (owner !== null) await startGraderOf(owner);
    else fail(`The grader in ${root} belongs to no workbook. In your workbook's folder, run \`npm run grade\`.`);
    return;
  }
  const argv = process.argv.slice(2);
  const isPackage = isInstalledPackage(root);
  const workbook = isPackage && canDelegate(argv) ? findEnclosingWorkbook(process.cwd()) : null;
  if (workbook !== null && !editionLacksCommand(argv, workbook)) {
    // A workbook's tests need the version of the grader that came with them.
    await startGraderOf(workbook);
    return;
  }
  let bundle;
  try {
    if (!isPackage && !hasPackages(root)) {
      fail(`Some of the workbook's packages are not installed: run \`${installCommand(root)}\` in ${root} first.`);
      return;
    }
    bundle = await findBundle(root);
  } catch (error) {
    const missing = missingSources(root, error);
    fail(
      missing.length > 0
        ? describeMissing(root, missing)
        : `The grader could not start. ${String(error?.message ?? error)}`,
    );
    return;
  }
  enableCompileCache(bundle);
  const { main } = await import(pathToFileURL(join(bundle, 'cli.js')).href);
  process.exitCode = await main({ root, bundle, argv });
}

/** Whether every dependency is installed. An update may have added one. Throws if package.json is unreadable. */
function hasPackages(root) {
  const manifest = join(root, 'package.json');
  const { dependencies = {} } = createRequire(manifest)(manifest);
  return Object.keys(dependencies).every((name) => existsSync(join(root, 'node_modules', name)));
}

/** Returns the files that a failed build could not find because their folder is missing. */
function missingSources(root, error) {
  return (error?.errors ?? []).flatMap(({ text, location }) => {
    const [, path] = /^Could not resolve "(.+)"$/.exec(text) ?? [];
    // An entry point has no location, and a package's name is no path.
    if (path === undefined || (location && !path.startsWith('.'))) return [];
    const file = resolve(dirname(location?.file ?? '.'), path);
    return existsSync(dirname(file)) ? [] : [relative(root, file).replaceAll('\\', '/')];
  });
}

async function startGraderOf(workbook) {
  await import(pathToFileURL(join(workbook, 'grader/bin/grade.js')).href);
}

/** An instructor may be in a student's workbook, whose grader is untrusted too. */
function canDelegate(argv) {
  return !ignoresEnclosingWorkbook(argv) && !argv.some((word) => word === 'class' || word.startsWith('--isolated'));
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exitCode = 3;
}
