import { manualRunNodes } from '../../harness/protocol/manual-run.ts';
import { nodeFactoryOf, playableTasks } from '../../protocols/index.ts';
import type { RunSetup } from '../../harness/protocol/stage.ts';
import { serversMinOf, supportsByzantine, withByzantineServer } from '../../play/cluster-options.ts';
import type { Task } from '../../results/model.ts';
import { NODES_MAX } from '../../progress/played-run.ts';
import { compareTaskIds, shortId, taskNumber } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { requireInteger } from '../options.ts';

/**
 * Returns an error message if the task doesn't support `grade play`, the interactive cluster in the browser. That
 * requires the task's module (`part`) to run within a single server.
 */
export function whyUnplayable({ id, manifest }: Pick<Task, 'id' | 'manifest'>): string | undefined {
  if (manualRunNodes(manifest.part)) return undefined;
  return `${shortId(id)} can't be played, because its code does not run inside a single server. Playable tasks: ${formatTaskNumbers(playableTasks())}.`;
}

export function requirePlayable(task: Pick<Task, 'id' | 'manifest'>): void {
  const reason = whyUnplayable(task);
  if (reason !== undefined) throw new UsageError(reason);
}

function formatTaskNumbers(tasks: readonly string[]): string {
  const numbers = tasks.toSorted(compareTaskIds).map((task) => taskNumber(task) ?? task);
  return `${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`;
}

interface StageArguments {
  readonly servers: number | undefined;
  readonly byzantine: string | undefined;
}

/** Returns the cluster setup (stage) for `--servers` and `--byzantine`, or undefined for the protocol's default. */
export function resolveStage(
  task: Pick<Task, 'id' | 'manifest'>,
  { servers: count, byzantine }: StageArguments,
): RunSetup | undefined {
  const { part } = task.manifest;
  const size: RunSetup | undefined =
    count === undefined ? undefined : { servers: requireInteger('--servers', count, serversMinOf(part), NODES_MAX) };
  return byzantine === undefined ? size : { ...size, ...byzantineStage(task, byzantine, size) };
}

/**
 * Makes one server Byzantine: the player can send forged messages from it in addition to its normal ones. Throws a
 * UsageError if the protocol does not support that.
 */
function byzantineStage(
  { id, manifest: { part } }: Pick<Task, 'id' | 'manifest'>,
  byzantineServer: string,
  size: RunSetup | undefined,
): RunSetup {
  if (!supportsByzantine(nodeFactoryOf(part)))
    throw new UsageError(
      `${shortId(id)} has no Byzantine servers, only crashes. Use --byzantine with tasks ${formatTaskNumbers(playableTasks(supportsByzantine))}.`,
    );
  const { servers = [] } = manualRunNodes(part, size) ?? {};
  if (!servers.includes(byzantineServer))
    throw new UsageError(`There is no server “${byzantineServer}”. Choose from ${servers.join(', ')}.`);
  return withByzantineServer(byzantineServer);
}
