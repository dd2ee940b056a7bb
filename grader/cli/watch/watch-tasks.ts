import { discover } from '../../workbook/discover.ts';
import type { Task } from '../../results/model.ts';
import { exitCodes, type ExitCode } from '../../results/exit-code.ts';
import { shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { signals } from '../terminal/interruptible.ts';
import type { Environment, Session } from '../session.ts';
import { openDesk, type Desk } from './desk.ts';
import { createInbox } from './inbox.ts';
import { actions, type Outcome } from './keys.ts';
import { isAny, type Happening, type Place, type WatchOptions } from './place.ts';

/** Watches a task, and then those that the keys lead to, until somebody ends it. */
export async function watchTasks(environment: Environment, first: Task, how: WatchOptions): Promise<ExitCode> {
  // Tasks can be added or edited while watch mode runs, so it does not cache them.
  const session: Session = { ...environment, loadTasks: () => discover(environment.root) };
  const inbox = createInbox<Happening>();
  let asked = false;
  const onSignal = (): void => {
    // Whoever asks twice leaves at once; the children die with this process.
    if (asked) process.exit(exitCodes.interrupted);
    asked = true;
    inbox.put({ kind: 'signal' });
  };
  for (const signal of signals) process.on(signal, onSignal);
  const keys = session.terminal.listen((key) => inbox.put({ kind: 'key', key }));
  const place: Place = { session, how, inbox, hasKeys: keys !== null };
  try {
    let task = first;
    let outcome = await watchTask(place, task, 'first');
    while (typeof outcome !== 'number') {
      const kind = outcome.id === task.id ? 'around' : 'first';
      task = outcome;
      outcome = await watchTask(place, task, kind);
    }
    return outcome;
  } finally {
    keys?.close();
    for (const signal of signals) process.off(signal, onSignal);
  }
}

async function watchTask(place: Place, task: Task, kind: 'first' | 'around'): Promise<Task | ExitCode> {
  const { terminal } = place.session;
  terminal.status(`${shortId(task.id)}  starting`);
  const desk = await openDesk(place, task);
  try {
    await desk.grade(kind);
    for (;;) {
      const outcome = await answer(place, desk, await place.inbox.take(isAny));
      if (outcome !== null) return outcome;
    }
  } finally {
    await desk.close();
  }
}

async function answer(place: Place, desk: Desk, happening: Happening): Promise<Outcome> {
  if (happening.kind === 'signal') return exitCodes.interrupted;
  if (happening.kind === 'saved') {
    await desk.grade('saved');
    return null;
  }
  if (happening.kind === 'around') return anew(place, desk);
  try {
    return (await actions[happening.key]?.(place, desk)) ?? null;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    place.session.terminal.note(error.message);
    return null;
  }
}

/** The same task as it is by now: suites are compiled once a desk, so there will be another. */
async function anew({ session: { loadTasks, terminal } }: Place, { task: { id } }: Desk): Promise<Outcome> {
  const { tasks, broken } = await loadTasks();
  const found = tasks.find((task) => task.id === id);
  if (!found) terminal.note(broken.find((one) => one.id === id)?.message ?? `${id} no longer exists.`);
  return found ?? null;
}
