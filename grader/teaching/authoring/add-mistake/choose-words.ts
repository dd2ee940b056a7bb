import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { LoadedMistake } from '../../../grading/diagnosis/load-mistakes.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { taskNumber } from '../../../grading/workbook/task-names.ts';
import { SENTENCE_PLACEHOLDER } from './limits.ts';
import { mistakeFilesOf } from './mistake-files.ts';

/** What the author has typed. */
export interface WordsRequest {
  readonly sentence?: string | undefined;
  readonly fix?: string | undefined;
  readonly id?: string | undefined;
}

const ID = /^[A-Z][A-Z0-9]*(?:-[A-Z0-9]+)*$/;
const ID_LENGTH_MAX = 60;
const ID_WORDS_MAX = 3;
const ID_WORD = /\b(?!(?:THE|AND|ARE|FOR|ITS|THAT|WITH)\b)[A-Z0-9]{3,12}\b/g;

/**
 * Returns the mistake of `catalogue` to which a form is to be added, or else a new one. Its id comes from the sentence
 * and never from the wrong file, because ids are published.
 */
export function chooseWords(
  root: string,
  task: string,
  catalogue: readonly LoadedMistake[],
  request: WordsRequest,
): LoadedMistake {
  const [title, fix, wanted] = [titleOf(request.sentence), request.fix?.trim(), request.id?.toUpperCase()];
  if (fix === '') throw new UsageError('--fix is empty. Say what to change, or leave the option out.');
  if (wanted !== undefined && (!ID.test(wanted) || wanted.length > ID_LENGTH_MAX))
    throw new UsageError(`--id needs letters, digits and hyphens, at most ${ID_LENGTH_MAX}, such as --id OURS-THREE.`);
  const existing = catalogue.find(({ id }) => id.toUpperCase() === wanted);
  if (existing) return requireExtensible(root, task, existing, title, fix);
  if (title === undefined) throw new UsageError('Add a sentence in quotes that says what the code does wrong.');
  const twin = catalogue.find((one) => one.task === task && one.added && one.title === title);
  if (twin)
    throw new UsageError(`${twin.id} has this sentence already. To add the file as another form, use --id ${twin.id}.`);
  const takenFile = (id: string): string | undefined =>
    Object.values<string>({ ...mistakeFilesOf(task, id) }).find((file) => existsSync(join(root, file)));
  const isFree = (id: string): boolean => !takenFile(id) && !catalogue.some((one) => one.id.toUpperCase() === id);
  if (wanted !== undefined && !isFree(wanted))
    throw new UsageError(`${takenFile(wanted) ?? wanted} exists already. Choose another --id, or remove that file.`);
  const id = wanted ?? freeIdFor(task, title, isFree);
  return { id, title, ...(fix !== undefined && { fix }), added: true, task, file: mistakeFilesOf(task, id).words };
}

/** A title is one line without a full stop. */
function titleOf(sentence: string | undefined): string | undefined {
  const title = sentence
    ?.replaceAll(/\s+/g, ' ')
    .replace(/(?<!\.)\. ?$/, '')
    .trim();
  if (title === '') throw new UsageError('The sentence is empty. Say what the code does wrong.');
  if (title === SENTENCE_PLACEHOLDER) throw new UsageError(`Replace ${SENTENCE_PLACEHOLDER} with your own sentence.`);
  return title && escapeText(title);
}

function requireExtensible(
  root: string,
  task: string,
  mistake: LoadedMistake,
  title: string | undefined,
  fix: string | undefined,
): LoadedMistake {
  const { id, file } = mistake;
  if (mistake.task !== task || !existsSync(join(root, mistakeFilesOf(task, id).mutants)))
    throw new UsageError(`The id ${id} is taken by ${file}. Choose another --id, or leave the option out.`);
  if ((title ?? mistake.title) !== mistake.title || (fix ?? mistake.fix) !== mistake.fix)
    throw new UsageError(
      `${id} exists with other words: “${escapeText(mistake.title)}”. To add the file as another form, leave out the sentence and --fix. To change the words, edit ${file}.`,
    );
  return mistake;
}

function freeIdFor(task: string, title: string, isFree: (id: string) => boolean): string {
  const words = title.normalize('NFKD').replaceAll(/\p{M}/gu, '').toUpperCase().match(ID_WORD) ?? [];
  const base = ['OURS', taskNumber(task) ?? [], words.slice(0, ID_WORDS_MAX)].flat().join('-');
  let id = base;
  for (let count = 2; !isFree(id); count++) id = `${base}-${count}`;
  return id;
}
