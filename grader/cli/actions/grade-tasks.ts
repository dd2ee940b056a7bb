import { openBeside } from '../../diagnosis/beside.ts';
import { startOn } from '../../progress/progress.ts';
import { exitCodeOf, exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { runLines } from '../../report/terminal/run-lines.ts';
import { screenLines } from '../../report/terminal/screen-lines.ts';
import { linesOf } from '../../report/terminal/task-lines.ts';
import { afterword } from './afterword.ts';
import { chosenTasks } from './chosen-tasks.ts';
import { diagnosed } from './diagnosed.ts';
import { chosenDocuments, type DocumentArguments } from './documents.ts';
import { keep } from './keep.ts';
import { chosenIsolation } from './isolation.ts';
import { suiteOptions, type RunArguments } from '../options.ts';
import { runWatched } from './run-watched.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { exitCodeWith, whileAwaited, writeDocuments } from './write-documents.ts';

export interface GradeArguments extends RunArguments, DocumentArguments {
  readonly tasks: readonly string[];
  readonly details?: boolean | undefined;
}

/** `grade <task...>`: grades the learner's own files. */
export async function gradeTasks(session: Session, args: GradeArguments): Promise<ExitCode> {
  const { root, terminal } = session;
  const options = suiteOptions(args);
  const documents = chosenDocuments(session, args);
  return whileAwaited(session, documents, async () => {
    const tasks = await chosenTasks(session, args.tasks);
    const host = await chosenIsolation(session, args);
    if (tasks[0] && tasks.length === 1) await startOn(root, (await session.loadTasks()).tasks, tasks[0]);
    if (args.fresh)
      terminal.note(`Fresh seeds: the first is ${options.firstSeed} (repeat with --seed ${options.firstSeed}).`);
    const startedAt = performance.now();
    const beside = host ? undefined : openBeside(session.toolkit.diagnosis, root);
    const result = await diagnosed(
      session,
      await runWatched(session, tasks, options, {
        ...(host && { host }),
        ...(beside && { onTest: beside.listener() }),
      }),
      beside,
    );
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10;
    // Whoever has a document printed wants nothing else there.
    if (documents.every(({ file }) => file !== null)) {
      terminal.print([
        ...runLines(result, reportOptions(root, terminal), args.details ? linesOf : screenLines),
        ...(await afterword(session, result)),
      ]);
    }
    const isKept = await keep(session, result);
    const areWritten = await writeDocuments(session, documents, { result, seconds });
    return exitCodeWith(documents, areWritten, isKept ? exitCodeOf(result) : exitCodes.graderError);
  });
}
