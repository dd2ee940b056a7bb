import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { quizKey, quizSheet } from '../../../learning/report/quiz-documents.ts';
import { quizCommand } from '../../../learning/report/views/quiz-texts.ts';
import type { Quiz } from '../../../learning/study/quiz/quiz.ts';
import { writeFileWithParents } from '../../../base/system/replace-file.ts';
import { UsageError } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';
import { shownPath } from '../terminal/shown-path.ts';

const MARKDOWN_EXTENSION = /\.md$/i;

/** Writes the sheet to `out`, and the key beside it. With `-`, prints only the sheet. */
export async function writeQuiz(
  { root, cwd, terminal }: CommandContext,
  quiz: Quiz,
  out: string | undefined,
): Promise<void> {
  if (out === '-') {
    terminal.printRaw(quizSheet(quiz));
    return terminal.note(`For the key: ${quizCommand(quiz)} --format markdown --out quiz-${quiz.seed}.md`);
  }
  if (out !== undefined && !MARKDOWN_EXTENSION.test(out))
    throw new UsageError(`--out needs a file name that ends in .md, not \`${out}\`.`);
  const sheet = out === undefined ? join(root, '.grade', 'quiz.md') : resolve(cwd, out);
  const documents = [
    { label: 'Sheet:', file: sheet, text: quizSheet(quiz) },
    { label: 'Key:  ', file: sheet.replace(MARKDOWN_EXTENSION, '-key$&'), text: quizKey(quiz) },
  ];
  // An earlier sheet may have been edited or handed out, and only its key has its seed.
  for (const { file, text } of out === undefined ? [] : documents)
    if ((await readFile(file, 'utf8').catch(() => text)) !== text)
      throw new UsageError(`${file} already exists, so nothing was written. Delete it, or choose another name.`);
  for (const { label, file, text } of documents) {
    await writeFileWithParents(file, text).catch((error: unknown) => {
      const { code, message } = error as NodeJS.ErrnoException;
      throw new UsageError(`${file} can't be written (${code ?? message}). Choose another place with --out.`);
    });
    terminal.print([`${label} ${shownPath({ cwd }, file)}`]);
  }
}
