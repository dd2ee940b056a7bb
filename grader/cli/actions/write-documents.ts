import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Graded } from '../../report/formats/formats.ts';
import { withoutCommands } from '../../report/formats/github.ts';
import { removeFile, replaceFile } from '../../support/replace-file.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { escapeText } from '../../support/escape.ts';
import { UsageError } from '../../support/usage-error.ts';
import { classroomSubmission } from './classroom-submission.ts';
import type { Document } from './documents.ts';
import type { Session } from '../session.ts';
import { writePlayPages } from './play-pages.ts';
import { shownPath } from '../terminal/shown-path.ts';

type Told = Pick<Graded, 'result' | 'seconds'>;

/** Writes the documents and says where they are. Answers whether there are all of them: one that can't be written changes no other. */
export async function writeDocuments(session: Session, documents: readonly Document[], told: Told): Promise<boolean> {
  const { terminal } = session;
  const isPrinted = documents.some(({ file }) => file === null);
  let areWritten = true;
  for (const document of documents) {
    const problem = await write(session, document, inFormat(session, document, told));
    const line =
      problem ??
      (document.file === null || !existsSync(document.file)
        ? null
        : `Report: ${escapeText(shownPath(session, document.file))}`);
    if (problem !== null) areWritten = false;
    if (line !== null && (isPrinted || problem !== null)) terminal.note(line);
    else if (line !== null) terminal.print([line]);
  }
  return areWritten;
}

function inFormat(session: Session, { format, file }: Document, told: Told): () => Promise<string | null> {
  return async () => {
    const submission = classroomSubmission(process.env, new Date());
    const place =
      file === null
        ? {}
        : {
            file,
            ...(format.name === 'html' && {
              players: await writePlayPages(session, told.result),
              discovery: await session.loadTasks(),
            }),
          };
    return format.write({ ...told, root: session.root, ...place, ...(submission && { submission }) });
  };
}

/** Writes a text to a document's place; where there must be none, an earlier one is removed. Answers with a sentence when that can't be done. */
export async function write(
  { cwd, terminal }: Session,
  { format, file, option }: Document,
  textOf: () => Promise<string | null>,
): Promise<string | null> {
  try {
    const text = await textOf();
    if (file === null) {
      if (text !== null) terminal.printRaw(format.inert ? withoutCommands(text, format.inert) : text);
      return null;
    }
    await mkdir(dirname(file), { recursive: true });
    await (text === null ? removeFile(file) : replaceFile(file, text));
    return null;
  } catch (error) {
    const reason = escapeText(error instanceof Error ? error.message : String(error));
    if (file === null) return `Could not write the report as ${format.name} (${reason}).`;
    return `Could not write the report to ${escapeText(shownPath({ cwd }, file))} (${reason}). Choose another path with ${option} <file>.`;
  }
}

/**
 * Grades while a course's system waits for a file: it is there from the beginning, and says that there is no grade until there is one. For a
 * system that takes any file for a grade, there is none until then. So whatever ends the grading, the system is told, and no learner is taken to have failed.
 */
export async function whileAwaited(
  session: Session,
  documents: readonly Document[],
  grade: () => Promise<ExitCode>,
): Promise<ExitCode> {
  const awaited = documents.filter(({ format, file }) => format.kind === 'grade' && file !== null);
  const withhold = async (graderError: string): Promise<void> => {
    for (const document of awaited) {
      const problem = await write(
        session,
        document,
        inFormat(session, document, { result: { tasks: [], graderError } }),
      );
      if (problem !== null) throw new UsageError(problem);
    }
  };
  await withhold('The grader stopped before it finished.');
  try {
    return await grade();
  } catch (error) {
    await withhold(error instanceof Error ? error.message : String(error));
    throw error;
  }
}

/** To a course's system 0 says that it has a grade, whichever that is. */
export function exitCodeWith(documents: readonly Document[], areWritten: boolean, code: ExitCode): ExitCode {
  if (documents.every(({ format }) => format.kind !== 'grade')) return code;
  if (!areWritten) return exitCodes.graderError;
  return code === exitCodes.failed || code === exitCodes.notLoaded ? exitCodes.passed : code;
}
