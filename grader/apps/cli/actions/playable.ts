import { manualRunNodes } from '../../../harness/protocol/manual-run.ts';
import { TEXT } from '../../../learning/report/views/shared-texts.ts';
import { nodeFactoryOf, playableTasks } from '../../../protocols/index.ts';
import type { RunSetup } from '../../../harness/protocol/run-setup.ts';
import { serversMinOf, supportsByzantine, withByzantineServer } from '../../../learning/play/cluster-options.ts';
import type { Task } from '../../../grading/results/model.ts';
import { NODES_MAX } from '../../../learning/progress/played-run.ts';
import { shortId, taskWord } from '../../../grading/workbook/task-names.ts';
import { formatList } from '../../../base/text/grammar.ts';
import { UsageError, requireInteger } from '../../../base/usage-error.ts';
import type { CommandContext } from '../command-context.ts';

/** Whether the task supports `grade play`. That requires its module (`part`) to run within a single server. */
export function isPlayable({ manifest }: Pick<Task, 'manifest'>): boolean {
  return Boolean(manualRunNodes(manifest.part));
}

export async function explainUnplayable(context: CommandContext, { id }: Pick<Task, 'id'>): Promise<string> {
  const others = await formatAvailableTasks(context, playableTasks());
  return `${shortId(id)} ${TEXT.cannotBePlayed} Playable tasks: ${others}.`;
}

export async function requirePlayable(context: CommandContext, task: Pick<Task, 'id' | 'manifest'>): Promise<void> {
  if (!isPlayable(task)) throw new UsageError(await explainUnplayable(context, task));
}

/** Lists those of the tasks that this edition has. */
async function formatAvailableTasks(context: CommandContext, ids: readonly string[]): Promise<string> {
  const available = (await context.loadTasks()).tasks.filter(({ id }) => ids.includes(id));
  if (available.length === 0) return 'none in this workbook';
  return formatList(available.map(({ id }) => taskWord(id)));
}

interface SetupArguments {
  readonly servers: number | undefined;
  readonly byzantine: string | undefined;
}

/** Returns the cluster setup for `--servers` and `--byzantine`, or undefined for the protocol's default. */
export async function resolveRunSetup(
  context: CommandContext,
  task: Pick<Task, 'id' | 'manifest'>,
  { servers: count, byzantine }: SetupArguments,
): Promise<RunSetup | undefined> {
  const { part } = task.manifest;
  const size: RunSetup | undefined =
    count === undefined ? undefined : { servers: requireInteger('--servers', count, serversMinOf(part), NODES_MAX) };
  return byzantine === undefined ? size : { ...size, ...(await byzantineSetup(context, task, byzantine, size)) };
}

/**
 * Makes one server Byzantine: the player can send forged messages from it in addition to its normal ones. Throws a
 * UsageError if the protocol does not support that.
 */
async function byzantineSetup(
  context: CommandContext,
  { id, manifest: { part } }: Pick<Task, 'id' | 'manifest'>,
  byzantineServer: string,
  size: RunSetup | undefined,
): Promise<RunSetup> {
  if (!supportsByzantine(nodeFactoryOf(part)))
    throw new UsageError(
      `${shortId(id)} has no Byzantine servers, only crashes. Tasks that support --byzantine: ${await formatAvailableTasks(context, playableTasks(supportsByzantine))}.`,
    );
  const { servers = [] } = manualRunNodes(part, size) ?? {};
  if (!servers.includes(byzantineServer))
    throw new UsageError(`There is no server “${byzantineServer}”. Choose from ${servers.join(', ')}.`);
  return withByzantineServer(byzantineServer);
}
