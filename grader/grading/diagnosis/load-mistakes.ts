import { basename, dirname, join } from 'node:path';
import type { BuildFailure } from 'esbuild';
import { unknownFields } from '../../base/text/typos.ts';
import type { MutantOutcome } from '../results/mutant-outcome.ts';
import { bundleToDataUrl } from '../../base/system/bundle-to-data-url.ts';
import { globWorkbook, archivePlugin } from '../workbook/archive.ts';
import { loadMutantOutcomes } from '../workbook/mutant-outcomes.ts';
import { validateChecklist, type Checklist, type ChecklistItem } from './checklist.ts';
import type { Mistake } from './mistake.ts';
import { TASK_FOLDERS, taskIdOf, taskFolder } from '../workbook/task-folders.ts';

interface Location {
  /** The id of the mistake's task; null for a shared mistake. */
  readonly task: string | null;
  /** Path of its file, relative to the workbook. */
  readonly file: string;
}

export type LoadedChecklistItem = ChecklistItem & Location;

/** An entry in the catalogue of common learner mistakes, with the location that it was loaded from. */
export interface LoadedMistake extends Mistake, Location {
  /** Its signature: how its mutants fail, if that is recorded. */
  readonly outcomes?: readonly MutantOutcome[];
}

const SHARED = 'shared-mistakes';

export class CatalogueError extends Error {
  readonly problems: readonly string[];

  constructor(problems: readonly string[]) {
    super(["The mistake definitions can't be loaded.", ...problems].join('\n'));
    this.problems = problems;
  }
}

/** The contents of the `mistakes` folders. */
export interface Catalogue {
  readonly mistakes: readonly LoadedMistake[];
  readonly checklist: readonly LoadedChecklistItem[];
}

/** What one file exports, before it is validated. */
interface CatalogueFile {
  readonly file: string;
  readonly mistake?: unknown;
  readonly checklist?: unknown;
}

/**
 * Loads `tasks/<task>/mistakes/*.ts` and `tasks/shared-mistakes/*.ts`, sorted by path. Throws a single error that lists
 * every invalid file. `tasks` selects task ids, and defaults to all.
 */
export async function loadCatalogue(root: string, tasks?: readonly string[]): Promise<Catalogue> {
  const folders = tasks ? [...new Set(tasks)].map(taskFolder) : [TASK_FOLDERS];
  const paths = [...folders.map((folder) => `${folder}/mistakes/*.ts`), `tasks/${SHARED}/*.ts`]
    .flatMap((pattern) => globWorkbook(root, pattern))
    .sort();
  const files = await importAll(root, paths);
  const checklistFiles = files.filter(({ checklist }) => checklist !== undefined);
  const mistakeFiles = files.filter(({ mistake, checklist }) => mistake !== undefined || checklist === undefined);
  const problems = [
    ...mistakeFiles.flatMap(({ file, mistake }) => validateMistake(mistake).map((problem) => `${file}: ${problem}`)),
    ...validateIds(mistakeFiles),
    ...checklistFiles.flatMap(({ file, checklist }) => validateChecklist(checklist).map((one) => `${file}: ${one}`)),
  ];
  if (problems.length > 0) throw new CatalogueError(problems);
  const taskIds = [...new Set(paths.flatMap((file) => locationOf(file).task ?? []))];
  const recorded = new Map(taskIds.flatMap((task) => Object.entries(loadMutantOutcomes(root, task))));
  return {
    mistakes: mistakeFiles.map(({ file, mistake }) => {
      const outcomes = recorded.get((mistake as Mistake).id);
      return { ...(mistake as Mistake), ...locationOf(file), ...(outcomes && { outcomes }) };
    }),
    checklist: checklistFiles.flatMap(({ file, checklist }) =>
      (checklist as Checklist).map((item) => ({ ...item, ...locationOf(file) })),
    ),
  };
}

export async function loadMistakes(root: string, tasks?: readonly string[]): Promise<readonly LoadedMistake[]> {
  return (await loadCatalogue(root, tasks)).mistakes;
}

function locationOf(file: string): Location {
  const folder = taskIdOf(file);
  return { task: folder === SHARED ? null : folder, file };
}

/** Bundles all the files into one module, and returns their exports. */
async function importAll(root: string, files: readonly string[]): Promise<readonly CatalogueFile[]> {
  const contents = files.map((file, i) => `import * as m${i} from ${JSON.stringify(`./${file}`)};`).join('\n');
  const list = `export const modules = [${files.map((_, i) => `m${i}`).join(', ')}];`;
  const url = await bundleToDataUrl(root, `${contents}\n${list}`, archivePlugin(root)).catch((error: unknown) => {
    throw compileErrorOf(error);
  });
  const { modules } = (await import(url)) as { modules: readonly Omit<CatalogueFile, 'file'>[] };
  return files.map((file, i) => ({ file, ...modules[i] }));
}

function compileErrorOf(error: unknown): Error {
  const { errors = [] } = error as Partial<BuildFailure>;
  if (errors.length === 0) return new Error(String(error));
  const lines = errors.map(({ text, location }) => {
    const where = location ? `${location.file}:${location.line}:${location.column + 1}` : 'a mistake';
    return `${where} does not compile: ${text}. A mistake file may import only types from #mistake.`;
  });
  return new CatalogueError(lines);
}

const requiredFields: readonly (keyof Mistake)[] = ['id', 'title'];
const textFields = ['id', 'title', 'symptom', 'why', 'fix', 'source'] as const satisfies readonly (keyof Mistake)[];
const otherFields = {
  added: true,
  hints: true,
  fixes: true,
  step: true,
  affects: true,
  fitsChain: true,
  signals: true,
} satisfies Record<Exclude<keyof Mistake, (typeof textFields)[number]>, true>;

function validateMistake(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return ['export the mistake as `mistake`.'];
  const mistake = value as Partial<Record<keyof Mistake, unknown>>;
  const { hints, fixes, affects, fitsChain, signals, step = 1 } = mistake;
  const problems = [
    ...unknownFields(mistake, [...textFields, ...Object.keys(otherFields)], 'the mistake'),
    ...textFields
      .filter((field) => (requiredFields.includes(field) || field in mistake) && !isText(mistake[field]))
      .map((field) => `\`${field}\` must be a non-empty string.`),
  ];
  if (hints !== undefined && (!Array.isArray(hints) || hints.length !== 3 || !hints.every(isText))) {
    problems.push('`hints` must be three strings: a guiding question, the rule and the fix.');
  }
  if (!Number.isInteger(step) || (step as number) < 1) problems.push('`step` must be the number of a step, from 1.');
  if (affects !== undefined && (!Array.isArray(affects) || affects.length === 0 || !affects.every(isText))) {
    problems.push('`affects` must name functions of the contract; omit it if any function can be affected.');
  }
  if (fixes !== undefined) problems.push(...validateFixes(fixes, affects));
  if (fitsChain !== undefined && typeof fitsChain !== 'function') problems.push('`fitsChain` must be a function.');
  if (signals !== undefined && !(Array.isArray(signals) && signals.every(isSignal)))
    problems.push('each of `signals` needs a kind (test, rule or trace), a weight from -4 to 4, `says`, and `seen`.');
  return problems;
}

function validateFixes(fixes: unknown, affects: unknown): readonly string[] {
  if (typeof fixes !== 'object' || fixes === null || Array.isArray(fixes) || !Object.values(fixes).every(isText)) {
    return ['`fixes` must map function names to non-empty strings.'];
  }
  // Without `affects`, any function can be affected.
  const unaffected = Array.isArray(affects) ? Object.keys(fixes).filter((name) => !affects.includes(name)) : [];
  return unaffected.map((name) => `\`fixes\` names ${name}, which is not in \`affects\`.`);
}

function isSignal(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  const { kind, weight, says, seen } = value as Record<string, unknown>;
  if (!isText(says) || !Number.isInteger(weight) || Math.abs(weight as number) > 4) return false;
  return ['test', 'rule', 'trace'].includes(kind as string) && typeof seen === 'function';
}

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '';
}

/** Checks that ids are unique and match their file names, so that a mistake is easy to find by its id. */
function validateIds(files: readonly CatalogueFile[]): readonly string[] {
  const ids = files.map(({ mistake }) => (mistake as Partial<Mistake> | undefined)?.id);
  return files.flatMap(({ file }, i) => {
    const id = ids[i];
    if (!isText(id)) return [];
    const expected = `${id.toLowerCase()}.ts`;
    if (basename(file) !== expected)
      return [`${file}: it has the id ${id}; call the file ${join(dirname(file), expected)}, or fix the id.`];
    const first = ids.indexOf(id);
    return first < i ? [`${file}: ${files[first]?.file ?? ''} has the id ${id} as well; ids are unique.`] : [];
  });
}
