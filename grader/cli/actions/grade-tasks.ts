import { hashSubmissions } from '../../progress/changed-files.ts';
import { selectTaskIfNoneInProgress } from '../../progress/progress.ts';
import { exitCodeOf, exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { runLines } from '../../report/terminal/run-lines.ts';
import { screenLines } from '../../report/terminal/screen-lines.ts';
import { taskViewLines } from '../../report/terminal/task-lines.ts';
import { withCache, type Grade } from '../cache/with-cache.ts';
import { reportFooter } from './report-footer.ts';
import { resolveTasks } from './resolve-tasks.ts';
import { resolveDocuments, type DocumentArguments } from './documents.ts';
import { saveResult } from './save-result.ts';
import { resolveIsolation } from './isolation.ts';
import { suiteOptions, type RunArguments } from '../options.ts';
import { runAndDiagnose } from './run-and-diagnose.ts';
import type { Session } from '../session.ts';
import { reportOptions } from '../terminal/terminal.ts';
import { withReference } from './with-reference.ts';
import { exitCodeForDocuments, withGradePlaceholders, writeDocuments } from './write-documents.ts';

export interface GradeArguments extends RunArguments, DocumentArguments {
  readonly tasks: readonly string[];
  readonly cache?: boolean | undefined;
  readonly details?: boolean | undefined;
  readonly reference?: boolean | undefined;
}

/** `grade <task...>`: grades the learner's own files or, with `--reference` and without saving, the references. */
export async function gradeTasks(session: Session, args: GradeArguments): Promise<ExitCode> {
  const { root, toolkit, terminal } = session;
  const options = suiteOptions(args);
  const documents = resolveDocuments(session, args);
  return withGradePlaceholders(session, documents, async () => {
    const named = await resolveTasks(session, args.tasks);
    const tasks = args.reference ? named.map((task) => withReference(root, task)) : named;
    // The command that starts a separate process for the learner's code; undefined without `--isolated`.
    const host = await resolveIsolation(session, args);
    if (tasks[0] && tasks.length === 1 && !args.reference)
      await selectTaskIfNoneInProgress(root, (await session.loadTasks()).tasks, tasks[0]);
    if (args.fresh)
      terminal.note(`Fresh seeds: the first is ${options.firstSeed} (repeat with --seed ${options.firstSeed}).`);
    const hashes = args.reference ? undefined : await hashSubmissions(tasks);
    const startedAt = performance.now();
    const grade: Grade = (selected, listener) =>
      runAndDiagnose(session, { tasks: selected, options, ...listener, ...(host && { host }) });
    // A learner can edit the cache, so a course's grade never comes from it.
    const isForCourse = host !== undefined || documents.some(({ format }) => format.kind === 'grade');
    const usesCache = args.cache !== false && !args.fresh && !isForCourse && !args.reference;
    const result = await (usesCache ? withCache({ root, toolkit, tasks, options }, grade) : grade(tasks));
    const seconds = Math.round((performance.now() - startedAt) / 100) / 10;
    // A report written to stdout (`file` is null) must be the only output there.
    if (documents.every(({ file }) => file !== null)) {
      terminal.print([
        ...runLines(result, reportOptions(root, terminal), args.details ? taskViewLines : screenLines),
        ...(args.reference ? [] : await reportFooter(session, result)),
      ]);
    }
    const isDiskFull = hashes !== undefined && !(await saveResult(session, result, hashes));
    const areWritten = await writeDocuments(session, documents, { result, seconds });
    const code = isDiskFull ? exitCodes.graderError : exitCodeOf(result);
    // A failing reference is not a grade to record, so it fails the command in every format.
    return args.reference && code === exitCodes.failed ? code : exitCodeForDocuments(documents, areWritten, code);
  });
}
