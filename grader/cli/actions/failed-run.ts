import { isNotWritten } from '../../results/is-not-written.ts';
import { readLastRun } from '../../report/last-run.ts';
import type { Task, TestResult } from '../../results/model.ts';
import type { PlayedFrom } from '../../play/compile-play.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { shortId } from '../../workbook/task-id.ts';
import { suiteOptions } from '../options.ts';
import { say } from '../terminal/say.ts';
import type { Session } from '../session.ts';
import { testAgain } from './test-again.ts';

/** The run that failed when the task was graded last, made again; or, where there is none, the exit code: that has been said. */
export async function failedRun(session: Session, task: Task): Promise<PlayedFrom | ExitCode> {
  const shown = shortId(task.id);
  const last = (await readLastRun(session.root, task.id))?.result.tests ?? [];
  const runs = last.filter(
    (test) => test.suite !== 'unit' && test.failure && test.verdict !== 'grader-error' && !isNotWritten(test),
  );
  // As in the report, the shortest is shown.
  const [failed] = runs.sort((a, b) => linesOf(a) - linesOf(b));
  if (!failed) {
    say(
      session,
      `${last.length === 0 ? `${shown} has not been graded yet` : `No run failed when ${shown} was last graded`}. Grade it first: npx grade ${shown}. Or play it from the start: npx grade play ${shown}`,
    );
    return exitCodes.failed;
  }
  const results = await testAgain(session, task, [failed.name], suiteOptions({ seed: failed.failure?.seed, seeds: 1 }));
  if (typeof results === 'number') return results;
  const [again] = results;
  const { playable, summary = '' } = again?.failure ?? {};
  if (playable) return { failed: [{ name: '', summary, ...playable }] };
  say(
    session,
    `“${failed.name}” ${again?.verdict === 'pass' ? 'passes now' : 'has no run that can be played'}. To play from the start: npx grade play ${shown}`,
  );
  return exitCodes.failed;
}

function linesOf({ failure }: TestResult): number {
  return failure?.schedule?.length ?? Infinity;
}
