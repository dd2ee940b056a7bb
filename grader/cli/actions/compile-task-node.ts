import { prepareNode, type PreparedNode } from '../../maelstrom/prepare-node.ts';
import { escapeText } from '../../support/escape.ts';
import { describeReplacedSolutions } from '../../report/views/view.ts';
import { hasKeyValueNode } from '../../workbook/key-value-node.ts';
import { shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { resolveTask } from './resolve-tasks.ts';
import type { Session } from '../session.ts';

/** Compiles the task's node to run as a real process. If the code does not load, prints the error and returns null. */
export async function compileTaskNode(session: Session, selector: string): Promise<PreparedNode | null> {
  const { root, toolkit, terminal } = session;
  const task = await resolveTask(session, selector, 'grade node task-10');
  if (!hasKeyValueNode(task))
    throw new UsageError(
      `${shortId(task.id)} has no node that serves client requests. ${await suggestTasksWithNode(session)}`,
    );
  const prepared = await prepareNode(root, task, toolkit);
  if ('kind' in prepared) {
    const { message, frame } = prepared;
    terminal.note(escapeText(frame === undefined ? message : `${message}\n${frame}`));
    return null;
  }
  // Report the earlier tasks for which the reference solution replaces the learner's code.
  for (const notice of describeReplacedSolutions(prepared)) terminal.note(notice);
  return prepared;
}

async function suggestTasksWithNode(session: Session): Promise<string> {
  const serving = (await session.loadTasks()).tasks.filter(hasKeyValueNode);
  return serving.length > 0
    ? `Try ${serving.map(({ id }) => shortId(id)).join(' or ')}.`
    : 'No task in this workbook has one.';
}
