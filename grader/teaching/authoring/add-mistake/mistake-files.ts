import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mistake } from '../../../grading/diagnosis/mistake.ts';
import type { MutantOutcome } from '../../../grading/results/mutant-outcome.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { messageOf } from '../../../base/text/message-of.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { readOutcomesFile } from '../../../grading/workbook/mutant-outcomes.ts';
import type { Mutant } from '../../../grading/workbook/mutant-types.ts';
import { outcomesFileOf, solutionFolder, taskFolder } from '../../../grading/workbook/task-folders.ts';
import { formatOutcomes } from '../record-mutants.ts';

/** The files of a course's mistake, relative to the workbook. */
export interface MistakeFiles {
  readonly words: string;
  readonly mutants: string;
  readonly outcomes: string;
}

/** One more way to make a mistake, which may be its first. */
export interface MistakeForm {
  readonly mistake: Pick<Mistake, 'id' | 'title' | 'fix' | 'affects'>;
  readonly mutant: Mutant;
  readonly outcome: MutantOutcome;
}

const LINE_LENGTH_MAX = 120;
const NO_MUTANTS = `import type { Mutants } from '#mistake';

export const mutants: Mutants = [
];
`;

export function mistakeFilesOf(task: string, id: string): MistakeFiles {
  const name = id.toLowerCase();
  const mutants = `${solutionFolder(task)}/${name}.mutants.ts`;
  return { words: `${taskFolder(task)}/mistakes/${name}.ts`, mutants, outcomes: outcomesFileOf(mutants) };
}

/** Writes a mistake's files, or adds the form to them and keeps the author's changes. Writes all of them or none. */
export async function writeMistakeForm(root: string, task: string, form: MistakeForm): Promise<void> {
  const { mistake, mutant, outcome } = form;
  const files = mistakeFilesOf(task, mistake.id);
  const read = (file: string): Promise<string | null> => readFile(join(root, file), 'utf8').catch(() => null);
  const [words, mutants, outcomes] = await Promise.all([read(files.words), read(files.mutants), read(files.outcomes)]);
  const recorded = readOutcomesFile(root, files.outcomes);
  const changes = [
    {
      file: files.outcomes,
      old: outcomes,
      text: formatOutcomes({ ...recorded, [mistake.id]: [...(recorded[mistake.id] ?? []), outcome] }),
    },
    { file: files.mutants, old: mutants, text: withMutant(mutants ?? NO_MUTANTS, mutant, files.mutants) },
    { file: files.words, old: words, text: words === null ? formatMistake(mistake) : withAffects(words, mistake) },
  ];
  for (const [i, { file, text }] of changes.entries()) {
    try {
      await writeFileWithParents(join(root, file), text);
    } catch (error) {
      for (const { file: written, old } of changes.slice(0, i))
        await (old === null ? rm(join(root, written)) : writeFileWithParents(join(root, written), old));
      throw new UsageError(`${file} can't be written, so nothing was changed: ${messageOf(error)}`);
    }
  }
}

function formatMistake({ id, title, fix, affects }: MistakeForm['mistake']): string {
  const titleLine = `  title: ${quote(title)},`;
  return [
    "import type { Mistake } from '#mistake';",
    '',
    'export const mistake: Mistake = {',
    `  id: ${quote(id)},`,
    titleLine.length > LINE_LENGTH_MAX ? `  title:\n    ${quote(title)},` : titleLine,
    ...(fix === undefined ? [] : [`  fix: ${quote(fix)},`]),
    ...(affects ? [`  affects: [${affects.map(quote).join(', ')}],`] : []),
    '  added: true,',
    '};',
    '',
  ].join('\n');
}

function withAffects(words: string, { affects }: MistakeForm['mistake']): string {
  return affects ? words.replace(/(?<=^\s*affects: )\[[^\]]*\]/m, () => `[${affects.map(quote).join(', ')}]`) : words;
}

function withMutant(text: string, { mistake, design, step, edits }: Mutant, file: string): string {
  const end = /^\];?\s*(?![^])/m.exec(text)?.index;
  if (end === undefined)
    throw new UsageError(
      `${file} must end with its list of mutants, and \`];\` on a line of its own. Nothing was changed.`,
    );
  const lines = [
    '  {',
    `    mistake: ${quote(mistake)},`,
    '    untrusted: true,',
    ...(design === undefined ? [] : [`    design: ${quote(design)},`]),
    ...(step === undefined ? [] : [`    step: ${step},`]),
    '    edits: [',
    ...edits.flatMap(({ find, replace }) => [
      '      {',
      `        find: ${find === '' ? "''" : quoteCode(find)},`,
      `        replace: ${quoteCode(replace)},`,
      '      },',
    ]),
    '    ],',
    '  },',
  ];
  return `${text.slice(0, end)}${lines.join('\n')}\n${text.slice(end)}`;
}

/** Returns a string literal, with the quotes that the formatter would choose. */
function quote(text: string): string {
  const mark = text.split("'").length > text.split('"').length ? '"' : "'";
  return mark + escapeLiteral(text).replaceAll(mark, `\\${mark}`).replaceAll('\n', '\\n') + mark;
}

/** Returns a template literal without substitutions, so that code keeps its lines. */
function quoteCode(code: string): string {
  return `\`${escapeLiteral(code).replaceAll(/`|\$\{/g, '\\$&')}\``;
}

function escapeLiteral(text: string): string {
  return escapeText(text.replaceAll('\\', '\\\\').replaceAll('\t', '\\t'));
}
