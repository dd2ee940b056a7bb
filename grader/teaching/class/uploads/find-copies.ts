import { basename, dirname } from 'node:path/posix';
import { checksumOf } from '../../../learning/progress/download-layout.ts';
import type { Task } from '../../../grading/results/model.ts';
import { ignoredAmong } from '../../../grading/runner/parent/ignored-files.ts';
import { solutionFolder, taskFolder, taskIdOf } from '../../../grading/workbook/task-folders.ts';
import type { Attempt } from './attempt.ts';
import { holds, type Hold } from '../marking/holds.ts';
import { inspectCode, type CodeFacts } from './inspect-code.ts';
import type { KnownSolution } from './known-solutions.ts';
import { listFiles, type ListedFile } from './list-files.ts';
import { sortAndTruncate } from '../list-names.ts';
import { isClutter } from '../../../base/system/is-clutter.ts';

/** What a search must know about the workbook. */
export interface SearchScope {
  /** All of its tasks. */
  readonly tasks: readonly Task[];
  /** The tasks to search for, each with its solutions. */
  readonly wanted: ReadonlyMap<Task, readonly KnownSolution[]>;
  /** The names in its root folder. */
  readonly rootNames: readonly string[];
}

/** One file with code for a task. */
export interface Copy {
  readonly task: Task;
  readonly attempt: Attempt;
  /** Starts with the attempt's name. */
  readonly path: string;
  readonly source: string;
  readonly facts: CodeFacts | undefined;
  /** When the site wrote it into a download. */
  readonly savedAt: string | undefined;
  readonly hasTaskFileName: boolean;
  /** It is the file that the student's own runs graded. */
  readonly isInOwnPlace: boolean;
  /** Its code is that of a solution of some release. */
  readonly isKnownSolution: boolean;
  /** It lies among a clone's solutions without being a known one, so it may come from an unreleased commit. */
  readonly isAmongSolutions: boolean;
  /** The other files in its task's folder. */
  readonly neighbours: readonly string[];
}

/** Something that was not graded, and may be the work for `task`, or for any task if that is absent. */
export interface Doubt {
  readonly attempt: Attempt;
  readonly task?: Task;
  readonly hold: Hold;
  /** It only resembles the task's file, so a real version takes precedence. */
  readonly isWeak?: boolean;
  /** It was read, and has some of the task's functions. */
  readonly hasCode?: boolean;
}

export interface Findings {
  /** Starters are included. */
  readonly copies: readonly Copy[];
  readonly doubts: readonly Doubt[];
  /** The files that belong neither to a task nor to the workbook, relative to the attempt. */
  readonly others: readonly string[];
  /** How many files were uploaded. A zip counts as one. */
  readonly fileCount: number;
  /** The texts of the files that have the file name of any task of the workbook. */
  readonly taskFiles: readonly { readonly task: string; readonly source: string }[];
}

type Candidate = ListedFile & { readonly task: Task; readonly facts: CodeFacts | undefined };

const SCRIPT = /\.[cm]?[jt]sx?(?:\.\w+)?$/i;
/** A clone has the texts of released starters. One of versions 1.0.0 to 1.4.0 has those of released solutions too. */
const RELEASED_TEXTS = /\/(?:solutions\/released\/[^/]+|grader\/testing\/released-starters)\.yaml$/;
/** These two limits bound the time spent on parsing one upload. */
const PARSED_FILES_MAX = 1000;
const PARSER_FAILURES_MAX = 2;

/** Searches an upload for the tasks' code, by what each file exports. */
export async function findCopies(attempt: Attempt, scope: SearchScope): Promise<Findings> {
  const paths: string[] = [];
  const candidates: Candidate[] = [];
  const doubts: Doubt[] = [];
  const taskFiles: Findings['taskFiles'][number][] = [];
  const parsed: (CodeFacts | undefined)[] = [];
  for await (const file of listFiles(attempt)) {
    if ('why' in file) {
      doubts.push({ attempt, hold: file });
      continue;
    }
    paths.push(file.path);
    const named = scope.tasks.find((task) => hasTaskFileName(file, task, scope));
    if (named && typeof file.source === 'string') taskFiles.push({ task: named.id, source: file.source });
    const tasks = [...scope.wanted.keys()].filter((task) => isCandidate(file, task, scope));
    const isParsed = tasks.length > 0 && typeof file.source === 'string';
    const facts = isParsed ? inspectCode(file.source) : undefined;
    candidates.push(...tasks.map((task) => ({ ...file, task, facts })));
    if (!isParsed) continue;
    if (parsed.push(facts) > PARSED_FILES_MAX || parsed.filter((one) => !one).length > PARSER_FAILURES_MAX) {
      doubts.push({ attempt, hold: holds.searchLimit(attempt.name, 'parsing the maximum amount of code') });
      break;
    }
  }
  const copies: Copy[] = [];
  for (const candidate of candidates) {
    const found = classify(candidate, attempt, paths, scope);
    if (found && 'hold' in found) doubts.push(found);
    else if (found) copies.push(found);
  }
  const uploaded = new Set(paths.map((path) => path.replace(/(?<=\.zip)\/.*/is, '')));
  const fileCount = [...uploaded].filter((path) => !path.split('/').some(isClutter)).length;
  return { copies, doubts, others: listOthers(attempt, paths, copies, scope), fileCount, taskFiles };
}

/** Whether the file is more than the starter. */
export function isWritten({ facts }: Copy): boolean {
  return facts?.isStarter !== true;
}

/** Whether a file may be the task's, by its name and text alone. Only such files are parsed. */
function isCandidate(file: ListedFile, task: Task, scope: SearchScope): boolean {
  const { source, name, path } = file;
  if (RELEASED_TEXTS.test(path)) return false;
  if (typeof source !== 'string') return name.toLowerCase().includes(basename(task.manifest.file, '.ts'));
  const names = exportsOf(task);
  const mayExportAll = names.length > 0 && source.includes('export') && names.every((one) => source.includes(one));
  return mayExportAll || hasTaskFileName(file, task, scope) || declaresMost(source, task);
}

/** Returns undefined if the file is not the student's work for the task. */
function classify(
  candidate: Candidate,
  attempt: Attempt,
  paths: readonly string[],
  scope: SearchScope,
): Copy | Doubt | undefined {
  const { task, path, name, source, facts, stamp } = candidate;
  const hasName = hasTaskFileName(candidate, task, scope);
  if (typeof source !== 'string')
    return { attempt, task, hold: holds.unreadableUpload(source.reason ?? source.message), isWeak: !hasName };
  if (!facts && !hasName) return { attempt, task, hold: holds.unreadableUpload(`${path} can't be parsed in time.`) };

  const exportsAll = (one: Task): boolean =>
    exportsOf(one).length > 0 && exportsOf(one).every((exported) => facts?.exports.includes(exported));
  const solutionPath = solutionPathOf(path, paths);
  if (!hasName && !(exportsAll(task) && (SCRIPT.test(name) || !facts?.hasSyntaxErrors))) {
    const hasOtherPurpose =
      solutionPath !== null || isLessonFile(path) || scope.tasks.some((one) => one !== task && exportsAll(one));
    if (hasOtherPurpose || facts?.isStarter || !declaresMost(source, task, facts)) return undefined;
    return { attempt, task, hold: holds.lookalike(path, task), isWeak: true, hasCode: true };
  }
  const solutions = scope.wanted.get(task)?.filter(({ codeHash }) => codeHash === facts?.codeHash) ?? [];
  if (solutions.some((known) => known.path === solutionPath)) return undefined;

  const isInOwnPlace = hasName && isOwnPlace(path, task, paths);
  return {
    task,
    attempt,
    path,
    source,
    facts,
    savedAt: stamp?.checksums.includes(checksumOf(source)) ? stamp.savedAt : undefined,
    hasTaskFileName: hasName,
    isInOwnPlace,
    isKnownSolution: solutions.length > 0,
    isAmongSolutions: solutionPath !== null && taskIdOf(solutionPath) === task.id,
    neighbours: isInOwnPlace ? listNeighbours(path, paths) : [],
  };
}

/** `log.append` is a member of the export `log`. */
function exportsOf({ manifest }: Task): readonly string[] {
  return [...new Set(manifest.exports.map((name) => name.replace(/\..*/, '')))];
}

/** Without a valid syntax tree, such as in a web page with pasted code, this searches the text. */
function declaresMost(source: string, task: Task, facts?: CodeFacts): boolean {
  const names = exportsOf(task);
  const declared = names.filter((name) =>
    facts && !facts.hasSyntaxErrors
      ? facts.declarations.includes(name)
      : new RegExp(`\\b(?:function|const|let) ${name}\\b`).test(source),
  );
  return declared.length > 0 && 2 * declared.length >= names.length;
}

/** A file with the task's file name is graded whatever it exports, as in the student's own runs. */
function hasTaskFileName({ path, name }: ListedFile, task: Task, { tasks }: SearchScope): boolean {
  if (name.toLowerCase() !== task.manifest.file.toLowerCase()) return false;
  const isShared = tasks.some((other) => other !== task && other.manifest.file === task.manifest.file);
  return !isShared || basename(dirname(path)) === task.id;
}

/** A workbook inside another one that has the task's file too is a backup. */
function isOwnPlace(path: string, task: Task, paths: readonly string[]): boolean {
  const own = `/${taskFolder(task.id)}/${task.manifest.file}`;
  const isOuter = (other: string): boolean =>
    other !== path && other.endsWith(own) && path.startsWith(other.slice(0, 1 - own.length));
  return path.endsWith(`/${task.id}/${task.manifest.file}`) && !paths.some(isOuter);
}

/** The path relative to the workbook, if it is in a task's folder of solutions that came with a clone. */
function solutionPathOf(path: string, paths: readonly string[]): string | null {
  const start = path.lastIndexOf('/solutions/') + 1;
  const folder = `${path.slice(0, start)}${solutionFolder(taskIdOf(path) ?? '')}/`;
  const isCloned = paths.some((other) => other === `${folder}mutants.ts` || other.startsWith(`${folder}accepted/`));
  return start > 0 && isCloned ? path.slice(start) : null;
}

function listNeighbours(path: string, paths: readonly string[]): readonly string[] {
  const names = paths.filter((other) => dirname(other) === dirname(path)).map((other) => basename(other));
  return sortAndTruncate(ignoredAmong(names, basename(path)).filter((name) => !isClutter(name)));
}

function isLessonFile(path: string): boolean {
  const [, name] = /\/tasks\/(?:electives\/)?[^/]+\/([^/]+)/.exec(path) ?? [];
  return name !== undefined && ignoredAmong([name], '').length === 0;
}

function listOthers(
  attempt: Attempt,
  paths: readonly string[],
  copies: readonly Copy[],
  { rootNames }: SearchScope,
): readonly string[] {
  const roots = [...new Set(paths.flatMap((path) => /^.*?\/(?=tasks\/)/.exec(path) ?? []))];
  const isInWorkbook = (path: string): boolean =>
    roots.some((root) => path.startsWith(root) && rootNames.includes(path.slice(root.length).replace(/\/.*/s, '')));
  return paths
    .filter(
      (path) => !isInWorkbook(path) && !path.split('/').some(isClutter) && !copies.some((one) => one.path === path),
    )
    .map((path) => path.slice(attempt.name.length + 1) || (attempt.file ?? path));
}
