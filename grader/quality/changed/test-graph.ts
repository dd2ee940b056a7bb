import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import glob from 'fast-glob';
import { archiveKey } from '../../workbook/archive.ts';
import { isCommand } from '../../workbook/command-words.ts';
import { createImportFinder } from '../../workbook/find-imports.ts';

/** One of the grader's test files. Paths are relative to the workbook. */
export interface TestFile {
  readonly path: string;
  /** Its own code, and that of the test helpers that it imports. */
  readonly code: string;
  /** Whether the test locates the repository's folder, and so may read any task. */
  readonly mayReadTasks: boolean;
  /** What it imports, bundles or reads, directly or not. Tasks and solutions count only if they are imported. */
  readonly dependencies: ReadonlySet<string>;
}

const API_SOURCES = /^grader\/(?:api\/|harness\/|protocols\/|diagnosis\/mistake\.ts)/;

/** Files that are bundled or read by path, so that no import leads to them. */
const READ_BY_PATH: readonly (readonly [reader: RegExp, files: RegExp])[] = [
  [/^grader\/web\/build\/site\/bundle-for-site\.ts/, /^grader\/web\/(?!build)/],
  [/^grader\/web\/build\/site\/(?:bundle-for-site|site-template)\.ts/, /^templates\/site\//],
  [/^grader\/web\/build\/play\//, /^grader\/web\/(?!build|site)/],
  [/^grader\/report\/html\/pictures\.ts/, /^grader\/web\/(?:viewer|cluster)\//],
  [/^grader\/report\/html\/page\.ts/, /^templates\/(?:report\/|[^/]+\.(?:hbs|css)$)/],
  [/^grader\/authoring\/scaffold\.ts/, /^templates\/new-task\//],
  [/^grader\/authoring\/hand-out\.ts/, /^templates\/hand-out\//],
  [/^grader\/(?:authoring\/hand-out\.e2e|quality\/manuals)\.test/, /^(?:README\.md|grader\/docs\/)/],
  [/^grader\/class\/testing\/run-recipe\.ts/, /^templates\/class-on-/],
  [/^grader\/isolate\/sandbox-probe\.test/, /^grader\/docs\//],
  [/^grader\/cli\/start\.e2e\.test/, /^grader\/cli\//],
  // These tests pass the API's sources to the type checker.
  [/^grader\/api\/(?:\w+-reference|released-names|deprecated-judge)\.test/, API_SOURCES],
  [/^grader\/quality\/(?:release\/release|lessons\/(?:lessons|starters|contracts))\.test/, API_SOURCES],
];

const BUNDLER = 'grader/bin/bundle.js';
const COMMAND_LIST = 'grader/cli/command-line.ts';
const API_FILES = ['grader/api/harness.ts', 'grader/api/suite.ts', 'grader/diagnosis/mistake.ts'];
const BUNDLED_FILE = /entryPoints: \['(grader\/[^']+)'/g;
const STARTS_GRADER = /bundle\.js|grade\.js|'np[mx]'|import \{ bin \}/;
const RUNS_ALL_COMMANDS = /commandWords|availableCommands/;
const FINDS_REPOSITORY = /import\.meta\.(?:url|dirname)|releasedTasks/;
/** This helper uses fake tasks, and reads only templates from the repository. */
const FAKE_CLASS_RUNNER = 'grader/class/testing/run-class.ts';
/** An import makes a test depend on that one file, so its path must not count as naming the whole task. */
const IMPORTED_TASK_FILE = /from '[./]+\/(?:tasks|solutions)\/[^']*';$/gm;
const COMMENT_LINE = /^\s*(?:\/\/|\/?\*).*/gm;

const isTestCode = (path: string): boolean => /^grader\/.*(?:\.test\.ts$|\btesting\/)/.test(path);
const isCode = (path: string): boolean => /\.(?:tsx?|js|css)$/.test(path);

/** Returns every test file with its dependencies, including the code that it runs in the compiled grader or a browser. */
export function readTestFiles(root: string): readonly TestFile[] {
  const files = glob.sync(['{grader,templates}/**', 'README.md'], { cwd: root, ignore: ['**/node_modules'] }).sort();
  const read = memoize((path) =>
    isCode(path) ? readFileSync(join(root, path), 'utf8').replaceAll(COMMENT_LINE, '') : '',
  );
  const findImports = createImportFinder(root);
  const dataFiles = files.filter((path) => !isCode(path));
  const compiledGrader = [
    ...files.filter((path) => /^grader\/bin\/.*\.js$/.test(path)),
    ...[...read(BUNDLER).matchAll(/join\(grader, '(.+?)'\)/g)].map(([, entry]) => `grader/${entry}`),
  ];
  const edgesOf = memoize((path) => [
    ...findImports(join(root, path), read(path)).map((file) => archiveKey(root, file)),
    ...(/from '#(?:harness|mistake)/.test(read(path)) ? API_FILES : []),
    ...READ_BY_PATH.flatMap(([reader, pattern]) =>
      reader.test(path) ? files.filter((file) => pattern.test(file) && !isTestCode(file)) : [],
    ),
    ...(isTestCode(path) && STARTS_GRADER.test(read(path)) ? compiledGrader : []),
    ...[...read(path).matchAll(BUNDLED_FILE)].flatMap(([, file]) => file ?? []),
    // Messages name the manuals without reading them.
    ...dataFiles.filter((file) => (isTestCode(path) || !file.endsWith('.md')) && read(path).includes(basename(file))),
  ]);
  return files
    .filter((path) => /^grader\/.*\.test\.ts$/.test(path))
    .map((path) => {
      const testCode = [...reachableFrom(path, (file) => edgesOf(file).filter(isTestCode))];
      const code = testCode.map(read).join('\n').replaceAll(IMPORTED_TASK_FILE, '');
      const mayReadTasks = testCode.some((file) => file !== FAKE_CLASS_RUNNER && FINDS_REPOSITORY.test(read(file)));
      // A test may also take its commands from a manual or a recipe.
      const documents = testCode.flatMap(edgesOf).filter((file) => /\/.*\.(?:md|ya?ml)$/.test(file));
      const commands = [code, ...documents.map((file) => readFileSync(join(root, file), 'utf8'))].join('\n');
      const dependencies = reachableFrom(path, (file) =>
        file === COMMAND_LIST ? edgesOf(file).filter((module) => mayRun(commands, module)) : edgesOf(file),
      );
      return { path, code, mayReadTasks, dependencies };
    });
}

/** The command line imports every command, but a test runs only those that it names. */
function mayRun(testCode: string, module: string): boolean {
  const word = basename(module, '.ts');
  if (!module.startsWith('grader/cli/commands/') || !isCommand(word) || RUNS_ALL_COMMANDS.test(testCode)) return true;
  // The pattern excludes properties such as `platform: 'node'`, and quoted import statements.
  const asArgument = `(?<!: )['\`]${word}${word === 'import' ? "'" : "[' ]"}`;
  const inCommandLine = `grade(?:\\.m?js)? \\(?${word}\\b`;
  return new RegExp(`${asArgument}|${inCommandLine}`).test(testCode);
}

function reachableFrom(start: string, edgesOf: (path: string) => readonly string[]): ReadonlySet<string> {
  // The loop also visits the files that it adds.
  const reached = new Set([start]);
  for (const path of reached) for (const next of edgesOf(path)) reached.add(next);
  return reached;
}

function memoize<T>(compute: (path: string) => T): (path: string) => T {
  const results = new Map<string, T>();
  return (path) => {
    const result = results.get(path) ?? compute(path);
    results.set(path, result);
    return result;
  };
}
