import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import glob from 'fast-glob';
import type { HelperOptions } from 'handlebars';
import { capitalize } from '../../base/text/grammar.ts';
import type { TaskManifest } from '../../grading/results/model.ts';
import { slugOf, shortId, taskNumber } from '../../grading/workbook/task-names.ts';
import {
  ELECTIVES,
  SOLUTION_FOLDERS,
  TASK_FOLDERS,
  taskIdOf,
  solutionFolder,
  taskFolder,
} from '../../grading/workbook/task-folders.ts';

const NUMBER_MAX = 99;

/** An elective's name is also a folder name and an anchor in the HTML report, where these are taken. */
const RESERVED_NAMES = [
  ELECTIVES,
  'tasks',
  'solutions',
  'hidden',
  'mistakes',
  'shared-mistakes',
  'accepted',
  'comparisons',
  'production',
  'questions',
  'results',
];

export interface NewTask {
  readonly slug: string;
  /** The command line would take a task of such a name for the command. */
  readonly commandWords?: readonly string[];
  readonly elective?: boolean;
  /** Defaults to the lowest unused number. */
  readonly number?: number;
  /** Name of the node module that the task implements. Defaults to the slug in camel case. */
  readonly part?: string;
  readonly title?: string;
}

interface TemplateValues {
  readonly id: string;
  /** Such as `task-06`. */
  readonly short: string;
  readonly slug: string;
  /** Null for an elective. */
  readonly number: number | null;
  readonly title: string;
  readonly part: string;
  /** Prefix of the task's mistake ids, such as `L6`. */
  readonly prefix: string;
}

/** Each template and its output path. */
const outputs = [
  ['task/README.md', ({ id }) => `${taskFolder(id)}/README.md`],
  ['task/task.json', ({ id }) => `${taskFolder(id)}/task.json`],
  ['task/contract.ts', ({ id }) => `${taskFolder(id)}/contract.ts`],
  ['task/interview.md', ({ id }) => `${taskFolder(id)}/interview.md`],
  ['task/unit.test.ts', ({ id }) => `${taskFolder(id)}/hidden/unit.test.ts`],
  ['task/mistake.ts', ({ id, prefix }) => `${taskFolder(id)}/mistakes/${prefix.toLowerCase()}-half.ts`],
  ['solution/reference.ts', ({ id, slug }) => `${solutionFolder(id)}/${slug}.ts`],
  ['solution/mutants.ts', ({ id }) => `${solutionFolder(id)}/mutants.ts`],
  ['solution/mutant-outcomes.json', ({ id }) => `${solutionFolder(id)}/mutant-outcomes.json`],
] as const satisfies readonly (readonly [string, (values: TemplateValues) => string])[];

/** Creates the folders of a new task. Returns its id, or a message explaining the failure. */
export async function scaffold(
  root: string,
  request: NewTask,
): Promise<{ readonly id: string } | { readonly problem: string }> {
  const taken = await takenIds(root);
  const values = resolveTemplateValues(request, taken);
  if ('problem' in values) return values;
  const files = await render(join(root, 'templates', 'new-task'), values);
  const folders = [taskFolder(values.id), solutionFolder(values.id)].map((folder) => join(root, folder));
  try {
    for (const folder of folders) await mkdir(dirname(folder), { recursive: true });
    // Not recursive, so this fails instead of reusing a folder that was created in the meantime.
    for (const folder of folders) await mkdir(folder);
  } catch (error) {
    return { problem: `Could not create ${values.id} (${(error as Error).message}).` };
  }
  try {
    for (const [path, text] of files) {
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), text, { flag: 'wx' });
    }
  } catch (error) {
    for (const folder of folders) await rm(folder, { recursive: true, force: true });
    return {
      problem: `Could not write ${values.id} (${(error as Error).message}). The incomplete folders were removed.`,
    };
  }
  return { id: values.id };
}

/** Lists the task ids in use under either `tasks` or `solutions`. */
async function takenIds(root: string): Promise<readonly string[]> {
  const folders = await glob([TASK_FOLDERS, SOLUTION_FOLDERS], { cwd: root, onlyFiles: false });
  return folders.flatMap((folder) => taskIdOf(folder) ?? []).sort();
}

function resolveTemplateValues(
  { slug, commandWords = [], elective = false, number, part, title }: NewTask,
  taken: readonly string[],
): TemplateValues | { readonly problem: string } {
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(slug) || /^(task-?\d*|all)(-|$)/.test(slug)) {
    return {
      problem: `\`${slug}\` can't be the name of a task. Use lower-case words joined by hyphens, such as apply-channel.`,
    };
  }
  if (commandWords.includes(slug))
    return { problem: `\`${slug}\` is the name of a command. Choose another name for the task.` };
  if (elective && RESERVED_NAMES.includes(slug))
    return { problem: `\`${slug}\` is reserved. Choose another name for the elective.` };
  if (elective && number !== undefined) return { problem: 'An elective has no number. Omit --number.' };
  const duplicate = taken.find((id) => slugOf(id) === slug);
  if (duplicate !== undefined)
    return { problem: `${duplicate} already exists. Choose another name, or move that folder first.` };
  const numbers = new Set(taken.flatMap((id) => taskNumber(id) ?? []));
  const newNumber = number ?? firstFree(numbers);
  if (!Number.isInteger(newNumber) || newNumber < 1 || newNumber > NUMBER_MAX)
    return { problem: `--number needs a whole number from 1 to ${NUMBER_MAX}.` };
  if (numbers.has(newNumber))
    return { problem: `Task ${newNumber} is taken. Omit --number to use the next free number.` };
  if (part !== undefined && !/^[a-z][A-Za-z0-9]*$/.test(part))
    return { problem: `--part needs a name such as commitment, not \`${part}\`.` };
  if (title !== undefined && !/^[\p{L}\p{N}][\p{L}\p{N} ,:'’()&-]*$/u.test(title)) {
    return { problem: `--title needs a line of plain words; \`${title}\` contains unsupported characters.` };
  }
  const id = elective ? slug : `task-${String(newNumber).padStart(2, '0')}-${slug}`;
  return {
    id,
    short: shortId(id),
    slug,
    number: taskNumber(id),
    title: title ?? capitalize(slug.replaceAll('-', ' ')),
    part: part ?? slug.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    prefix: elective ? slug.toUpperCase() : `L${newNumber}`,
  };
}

function firstFree(numbers: ReadonlySet<number>): number {
  let number = 1;
  while (numbers.has(number)) number += 1;
  return number;
}

/** Renders the task's files, by path. The starter is generated from them. */
async function render(folder: string, values: TemplateValues): Promise<ReadonlyMap<string, string>> {
  const { default: handlebars } = await import('handlebars');
  const engine = handlebars.create();
  engine.registerHelper('json', (value: unknown) => JSON.stringify(value));
  // Marks the text that `findLeftovers` looks for.
  engine.registerHelper('example', (block: HelperOptions) => block.fn(values));
  const files = new Map<string, string>();
  for (const [template, outputPath] of outputs) {
    const text = await readFile(join(folder, `${template}.hbs`), 'utf8');
    files.set(outputPath(values), engine.compile<TemplateValues>(text, { noEscape: true, strict: true })(values));
  }
  // ts-morph takes half a second to load.
  const { makeStarter } = await import('./make-starter.ts');
  const { id, slug } = values;
  const starter = makeStarter({
    id,
    manifest: JSON.parse(files.get(`${taskFolder(id)}/task.json`) ?? '') as TaskManifest,
    contract: files.get(`${taskFolder(id)}/contract.ts`) ?? '',
  });
  files.set(`${taskFolder(id)}/${slug}.ts`, starter);
  return files;
}
