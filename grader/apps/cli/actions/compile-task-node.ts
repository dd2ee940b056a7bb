import { prepareNode, type PreparedNode } from '../../processes/prepare-node.ts';
import { escapeText } from '../../../base/text/escape.ts';
import { describeReplacedSolutions } from '../../../learning/report/views/view.ts';
import { hasKeyValueNode } from '../../../grading/workbook/manifest.ts';
import { shortId, taskWord } from '../../../grading/workbook/task-names.ts';
import { UsageError } from '../../../base/usage-error.ts';
import { resolveTask } from './resolve-tasks.ts';
import { withReference } from '../../../grading/workbook/solutions.ts';
import type { CommandContext } from '../command-context.ts';
import type { Task } from '../../../grading/results/model.ts';
import { formatList } from '../../../base/text/grammar.ts';

export interface TaskNode extends PreparedNode {
  readonly task: Task;
}

/** Compiles the task's node to run as a real process. If the code does not load, prints the error and returns null. */
export async function compileTaskNode(
  context: CommandContext,
  command: 'node' | 'cluster',
  args: { readonly task?: string | undefined; readonly reference?: boolean | undefined },
): Promise<TaskNode | null> {
  const { root, toolkit, terminal } = context;
  const ownTask = await resolveTask(context, args.task, `npx grade ${command} task-10`);
  const task = args.reference ? withReference(root, ownTask) : ownTask;
  if (!hasKeyValueNode(task))
    throw new UsageError(
      `${shortId(task.id)} has no node that serves client requests. ${await suggestTasksWithNode(context)}`,
    );
  const prepared = await prepareNode(root, task, toolkit);
  if ('kind' in prepared) {
    const { message, frame } = prepared;
    terminal.note(escapeText(frame === undefined ? message : `${message}\n${frame}`));
    return null;
  }
  return { ...prepared, task };
}

/** A store can start without these: task 10's model and client, and what whole-raft needs only for a restart. */
const OPTIONAL_FUNCTIONS = ['specify', 'perform', 'durableFields'];

/** Throws a UsageError if the servers would stop at an unwritten function. */
export function requireWrittenServer({ task, stubs }: TaskNode): void {
  const missing = stubs.filter((name) => !OPTIONAL_FUNCTIONS.includes(name));
  if (missing.length === 0) return;
  throw new UsageError(
    `The store needs ${formatList(missing)} in ${task.manifest.file}, which you haven't written yet. To try it with the reference solution: npx grade cluster ${shortId(task.id)} --interactive --reference`,
  );
}

/** Says which parts of a running store are the learner's. */
export function describeOwnCode({ task, compiledCode: { own = {} }, standIns }: TaskNode): readonly string[] {
  if (task.isReference) return ['The servers run the reference solution, and none of your code.'];
  const numbers = Object.keys(own).map(taskWord);
  const earlier = numbers.length === 0 ? '' : `, and task${numbers.length > 1 ? 's' : ''} ${formatList(numbers)}`;
  const role = task.manifest.part === 'wholeRaft' ? 'is the whole server' : 'handles the requests';
  return [
    `Your code: ${task.manifest.file}, which ${role}${earlier}.`,
    ...describeReplacedSolutions({ standIns }),
    'The workbook supplies the client, the network and the access to files.',
  ];
}

async function suggestTasksWithNode(context: CommandContext): Promise<string> {
  const serving = (await context.loadTasks()).tasks.filter(hasKeyValueNode);
  return serving.length > 0
    ? `Try ${serving.map(({ id }) => shortId(id)).join(' or ')}.`
    : 'No task in this workbook has one.';
}
