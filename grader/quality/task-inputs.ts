import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import glob from 'fast-glob';
import { normalizeProtocol } from '../harness/protocol/protocol.ts';
import { referencesFor } from '../harness/suite/realm-code-host.ts';
import * as protocols from '../protocols/all.ts';
import { knownCheckers, nodeFactoryOf } from '../protocols/index.ts';
import type { Task } from '../results/model.ts';
import { archiveKey } from '../workbook/archive.ts';
import { designsIn } from '../workbook/designs-in.ts';
import { createImportFinder } from '../workbook/find-imports.ts';
import { referenceIn } from '../workbook/reference-in.ts';
import { releasedDesignsPath } from '../workbook/released-designs.ts';
import { takeSnapshot } from '../workbook/snapshot.ts';
import { solutionFolder, taskFolder } from '../workbook/task-folders.ts';
import { namedImports } from './named-imports.ts';

// The files of `tasks`, `solutions` and `grader/protocols` that one task uses, as paths relative to the workbook.

const PROTOCOL_LIST = 'grader/protocols/all.ts';

/** Returns what decides a submission's verdicts: the suites, the references of the node's parts, and their protocols. */
export function filesUsedByGrading(root: string, task: Task): readonly string[] {
  return withDependencies(root, task, []);
}

/** Adds what `grade dev check` reads: the task's two folders, and the designs of a capstone's earlier parts. */
export function filesUsedByDevCheck(root: string, task: Task): readonly string[] {
  const { id, own: earlierTasks = [] } = task;
  const patterns = [`${taskFolder(id)}/**`, `${solutionFolder(id)}/**`, 'tasks/shared-mistakes/**'];
  return withDependencies(root, task, [
    ...glob.sync(patterns, { cwd: root }),
    releasedDesignsPath(id),
    ...earlierTasks.flatMap((earlier) => [...(designsIn(root, earlier.id)?.values() ?? [])]),
  ]);
}

function withDependencies(root: string, task: Task, furtherFiles: readonly string[]): readonly string[] {
  const findImports = createImportFinder(root);
  const follow: typeof findImports = (file, text) =>
    file === join(root, PROTOCOL_LIST) ? [] : findImports(file, text);
  const withImports = (files: readonly string[]): readonly string[] =>
    takeSnapshot(root, { files, follow }).files.map((file) => archiveKey(root, file));
  const parts = [task.id, ...referencesFor(task.manifest.part, [task.id])].filter((id) => id !== '');
  const suites = [task, ...(task.own ?? [])].map(({ id }) => `${taskFolder(id)}/{task.json,contract.ts,hidden/**}`);
  const files = withImports([
    ...glob.sync(suites, { cwd: root }),
    ...parts.flatMap((id) => referenceIn(root, id) ?? []),
    ...furtherFiles,
  ]);
  const code = files
    .filter((file) => /^(?:tasks|solutions)\/.*\.ts$/.test(file))
    .map((file) => readFileSync(join(root, file), 'utf8'))
    .join('\n');
  const all = withImports([...files, ...protocolEntryPoints(root, task, parts, code), ...modulesBehindApi(root, code)]);
  return all.filter((file) => /^(?:tasks|solutions|grader\/protocols)\//.test(file)).sort();
}

/** Returns the protocols that build the task's nodes, the default one, and any other whose checker `code` names. */
function protocolEntryPoints(root: string, task: Task, parts: readonly string[], code: string): readonly string[] {
  const all = Object.entries(protocols).map(([name, protocol]) => ({ ...normalizeProtocol(protocol), name }));
  const tasks = [...parts, ...Object.values(nodeFactoryOf(task.manifest.part).tasks)];
  const used = all.filter(({ factories }) =>
    factories.some((factory) => factory.isDefault || Object.values(factory.tasks).some((id) => tasks.includes(id))),
  );
  for (const [rule, checker] of Object.entries(knownCheckers())) {
    const owners = all.filter(({ checkers }) => checkers?.[rule] === checker);
    if (code.includes(`'${rule}'`) && !owners.some((owner) => used.includes(owner))) used.push(...owners);
  }
  return modulesExporting(root, PROTOCOL_LIST, new Set(used.map(({ name }) => name)));
}

/** `#harness` and `#harness/suite` export names of every protocol. Returns the modules of those that `code` imports. */
function modulesBehindApi(root: string, code: string): readonly string[] {
  const imports = namedImports(code).filter(({ specifier }) => specifier.startsWith('#'));
  const names = new Set(imports.flatMap((one) => (one.names.length > 0 ? one.names : (code.match(/\w+/g) ?? []))));
  return glob
    .sync('grader/api/*.ts', { cwd: root, ignore: ['**/*.test.ts'] })
    .flatMap((file) => modulesExporting(root, file, names))
    .filter((file) => archiveKey(root, file).startsWith('grader/protocols/'));
}

function modulesExporting(root: string, file: string, names: ReadonlySet<string>): readonly string[] {
  return namedImports(readFileSync(join(root, file), 'utf8'))
    .filter(({ exportedAs }) => exportedAs.some((name) => names.has(name)))
    .map(({ specifier }) => resolve(root, dirname(file), specifier));
}
