import { clientsOf, serversOf } from '../../harness/cluster/run-conditions.ts';
import { shuffled, type Random } from '../../harness/kernel/random.ts';
import { behaviourKinds, type Adversaries, type Behaviour } from '../../harness/node/behaviour.ts';
import type { NodeId } from '../../harness/node/node.ts';
import { drawSubset } from '../../harness/suite/fuzz/generators.ts';
import type { Settings } from '../../harness/suite/fuzz/space.ts';

/** Draws the behaviour of a faulty server that can send to `recipients`. */
export function drawBehaviour(
  random: Random,
  recipients: readonly NodeId[],
  kinds: readonly Behaviour['do'][] = behaviourKinds,
): Behaviour {
  const kind = random.pick(kinds);
  if (kind === 'selective' || kind === 'equivocate') return { do: kind, to: drawSubset(random, recipients) };
  return kind === 'delay' ? { do: kind, byMs: random.pick([20, 150, 500]) } : { do: kind };
}

/** Draws a behaviour for each of the `faulty` servers. */
export function drawAdversaries(
  random: Random,
  cluster: Pick<Settings, 'servers' | 'clients'>,
  faulty: readonly NodeId[],
  kinds?: readonly Behaviour['do'][],
): Adversaries {
  const othersOf = (self: NodeId): readonly NodeId[] =>
    [...serversOf(cluster), ...clientsOf(cluster)].filter((id) => id !== self);
  return Object.fromEntries(faulty.map((id) => [id, drawBehaviour(random, othersOf(id), kinds)]));
}

/** Draws as many of the candidates as fit into less than a third of the total power. */
export function drawFaulty(
  random: Random,
  candidates: readonly NodeId[],
  powers: Readonly<Record<NodeId, number>>,
): readonly NodeId[] {
  const powerOf = (ids: readonly NodeId[]): number => ids.reduce((sum, id) => sum + (powers[id] ?? 0), 0);
  const faulty: NodeId[] = [];
  for (const id of shuffled(candidates, random))
    if (3 * powerOf([...faulty, id]) < powerOf(Object.keys(powers))) faulty.push(id);
  return faulty;
}
