import { discover } from '../../../grading/workbook/discover.ts';
import type { Task } from '../../../grading/results/model.ts';
import { exitCodes, type ExitCode } from '../../../grading/results/exit-code.ts';
import { shortId } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { shutdownSignals } from '../terminal/interruptible.ts';
import type { CommandContext } from '../command-context.ts';
import { openWatchSession, type WatchSession } from './watch-session.ts';
import { createInbox } from './inbox.ts';
import { keyActions, type WatchOutcome } from './keys.ts';
import { message } from './watch-screen.ts';
import { isAnyEvent, type WatchEvent, type WatchContext, type WatchOptions } from './watch-context.ts';

/** Runs watch mode, starting with `first` and switching tasks on request, until the user quits. */
export async function watchTasks(outer: CommandContext, first: Task, watchOptions: WatchOptions): Promise<ExitCode> {
  // Tasks can be added or edited while watch mode runs, so it does not cache them.
  const context: CommandContext = { ...outer, loadTasks: () => discover(outer.root) };
  const inbox = createInbox<WatchEvent>();
  let isStopping = false;
  const onSignal = (): void => {
    // A second signal exits immediately. Child processes exit together with this one.
    if (isStopping) process.exit(exitCodes.interrupted);
    isStopping = true;
    inbox.put({ kind: 'signal' });
  };
  for (const signal of shutdownSignals) process.on(signal, onSignal);
  const keys = context.terminal.listen(
    (key) => inbox.put({ kind: 'key', key }),
    () => inbox.put({ kind: 'resized' }),
  );
  const watchContext: WatchContext = { context, watchOptions, inbox, hasKeys: keys !== null };
  try {
    let task = first;
    let outcome = await watchTask(watchContext, task, 'first');
    while (typeof outcome !== 'number') {
      const kind = outcome.id === task.id ? 'dependency-changed' : 'first';
      task = outcome;
      outcome = await watchTask(watchContext, task, kind);
    }
    return outcome;
  } finally {
    keys?.close();
    for (const signal of shutdownSignals) process.off(signal, onSignal);
  }
}

/** Watches one task, and returns the next task to watch or an exit code. `kind` is the first grading's trigger. */
async function watchTask(
  watchContext: WatchContext,
  task: Task,
  kind: 'first' | 'dependency-changed',
): Promise<Task | ExitCode> {
  const { terminal } = watchContext.context;
  terminal.status(`${shortId(task.id)}  starting`);
  const watchSession = await openWatchSession(watchContext, task);
  try {
    await watchSession.grade(kind);
    for (;;) {
      const outcome = await handleEvent(watchContext, watchSession, await watchContext.inbox.take(isAnyEvent));
      if (outcome !== null) return outcome;
    }
  } finally {
    await watchSession.close();
  }
}

async function handleEvent(
  watchContext: WatchContext,
  watchSession: WatchSession,
  event: WatchEvent,
): Promise<WatchOutcome> {
  if (event.kind === 'signal') return exitCodes.interrupted;
  if (event.kind === 'saved') {
    await watchSession.grade('saved');
    return null;
  }
  if (event.kind === 'resized') {
    await watchSession.screen.onResize();
    return null;
  }
  if (event.kind === 'other-saved') {
    const [saved, watched] = [shortId(event.task), shortId(watchSession.task.id)];
    const advice = watchContext.hasKeys ? 'Key g goes to another task.' : `To watch it: npx grade watch ${saved}`;
    await watchSession.screen.respond(message([`You saved ${saved}, but only ${watched} is graded here. ${advice}`]));
    return null;
  }
  if (event.kind === 'dependency-changed') return reloadTask(watchContext, watchSession);
  try {
    return (await keyActions[event.key]?.(watchContext, watchSession)) ?? null;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    await watchSession.screen.respond(message([error.message]));
    return null;
  }
}

/**
 * Reloads the task after a dependency changed. Returning it starts a new watch session, which recompiles the suites.
 */
async function reloadTask(
  { context: { loadTasks, terminal } }: WatchContext,
  { task: { id } }: WatchSession,
): Promise<WatchOutcome> {
  const { tasks, broken } = await loadTasks();
  const found = tasks.find((task) => task.id === id);
  if (!found) terminal.note(broken.find((one) => one.id === id)?.message ?? `${id} no longer exists.`);
  return found ?? null;
}
