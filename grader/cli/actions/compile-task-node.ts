import { prepareNode, type PreparedNode } from '../../maelstrom/prepare-node.ts';
import { escapeText } from '../../support/escape.ts';
import { describeReplacedSolutions } from '../../report/views/view.ts';
import { hasKeyValueNode } from '../../workbook/key-value-node.ts';
import { shortId, taskNumber } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { resolveTask } from './resolve-tasks.ts';
import type { Session } from '../session.ts';
import type { Task } from '../../results/model.ts';
import { formatList } from '../../support/format-list.ts';

export interface TaskNode extends PreparedNode {
  readonly task: Task;
}

/** Compiles the task's node to run as a real process. If the code does not load, prints the error and returns null. */
export async function compileTaskNode(session: Session, selector: string): Promise<TaskNode | null> {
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
  return { ...prepared, task };
}

/** Says which parts of a running store are the learner's. */
export function describeOwnCode({ task, compiledCode: { own = {} }, standIns }: TaskNode): readonly string[] {
  const numbers = Object.keys(own).map((id) => String(taskNumber(id) ?? id));
  const earlier = numbers.length === 0 ? '' : `, and task${numbers.length > 1 ? 's' : ''} ${formatList(numbers)}`;
  const role = task.manifest.part === 'wholeRaft' ? 'is the whole server' : 'handles the requests';
  return [
    `Your code: ${task.manifest.file}, which ${role}${earlier}.`,
    ...describeReplacedSolutions({ standIns }),
    'The workbook supplies the client, the network and the access to files.',
  ];
}

async function suggestTasksWithNode(session: Session): Promise<string> {
  const serving = (await session.loadTasks()).tasks.filter(hasKeyValueNode);
  return serving.length > 0
    ? `Try ${serving.map(({ id }) => shortId(id)).join(' or ')}.`
    : 'No task in this workbook has one.';
}
