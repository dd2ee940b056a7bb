import { nodesByHand } from '../../harness/protocol/by-hand.ts';
import type { ProtocolKit } from '../../harness/protocol/kit.ts';
import { kitOf, playableTasks } from '../../harness/protocol/known.ts';
import type { Stage } from '../../harness/protocol/stage.ts';
import type { Task } from '../../results/model.ts';
import { NODES_MAX } from '../../progress/played-run.ts';
import { shortId } from '../../workbook/task-id.ts';
import { UsageError } from '../../support/usage-error.ts';
import { wholeNumber } from '../options.ts';
import '../../protocols/index.ts';

/** Why a task can't be played: some parts belong to no server. Undefined where it can. */
export function whyUnplayable({ id, manifest }: Pick<Task, 'id' | 'manifest'>): string | undefined {
  if (nodesByHand(manifest.part)) return undefined;
  return `${shortId(id)} can't be played, because its code does not run inside a single server. Playable tasks: ${numbersOf(playableTasks())}.`;
}

export function refuseUnplayable(task: Pick<Task, 'id' | 'manifest'>): void {
  const why = whyUnplayable(task);
  if (why !== undefined) throw new UsageError(why);
}

function numbersOf(tasks: readonly string[]): string {
  const numbers = tasks.map((task) => Number(/\d+/.exec(task)?.[0]));
  return `${numbers.slice(0, -1).join(', ')} and ${numbers.at(-1)}`;
}

interface Around {
  readonly servers: number | undefined;
  readonly byzantine: string | undefined;
}

/** The stage where it isn't the protocol's usual one. */
export function stageWith(
  task: Pick<Task, 'id' | 'manifest'>,
  { servers: count, byzantine }: Around,
): Stage | undefined {
  const size: Stage | undefined =
    count === undefined ? undefined : { servers: wholeNumber('--servers', count, 1, NODES_MAX) };
  return byzantine === undefined ? size : { ...size, ...lyingIn(task, byzantine, size) };
}

/** A server that says what the player wants, besides what its own program says. Only some protocols are made for that. */
function lyingIn(
  { id, manifest: { part } }: Pick<Task, 'id' | 'manifest'>,
  liar: string,
  size: Stage | undefined,
): Stage {
  const isMadeForLies = ({ shell }: ProtocolKit): boolean => shell?.isSigned === true;
  if (!isMadeForLies(kitOf(part)))
    throw new UsageError(
      `${shortId(id)} has no Byzantine servers, only crashes. Use --byzantine with tasks ${numbersOf(playableTasks(isMadeForLies))}.`,
    );
  const { servers = [] } = nodesByHand(part, size) ?? {};
  if (!servers.includes(liar)) throw new UsageError(`There is no server “${liar}”. Choose from ${servers.join(', ')}.`);
  return { adversaries: { [liar]: { do: 'equivocate', to: [] } } };
}
