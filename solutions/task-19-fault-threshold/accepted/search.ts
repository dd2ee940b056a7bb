// Searches for attacks: it tries ways to divide the correct replicas into a group that gets x and a group that gets y.

import {
  replicasOf,
  subsetsOf,
  type Attack,
  type AttackStep,
  type NodeId,
  type QuorumRange,
  type QuorumVerdict,
  type SystemModel,
} from '#harness';

export function maxFaults(n: number): number {
  let f = n - 1;
  while (f > 0 && quorumRange(n, f) === null) f--;
  return f;
}

/** Counts up to the smallest safe size, and down to the largest live size. */
export function quorumRange(n: number, f: number): QuorumRange | null {
  let least = 1;
  while (least + least <= n + f) least++;
  let most = n;
  while (most > n - f) most--;
  return least > most ? null : { least, most };
}

export function verify(n: number, f: number, quorum: number): QuorumVerdict {
  const replicas = replicasOf(n);
  const quorums = subsetsOf(replicas, quorum);
  // The replicas are interchangeable, so one of the two quorums can be the first in the list.
  const [first = []] = quorums;
  const second = quorums.find((group) => group.filter((id) => first.includes(id)).length <= f);
  const split = second
    ? { quorums: [first, second] as const, faulty: second.filter((id) => first.includes(id)) }
    : null;
  const silent = replicas.slice(0, n - quorum + 1);
  return { safe: !split, live: silent.length > f, split, silent: silent.length > f ? null : silent };
}

/** Looks for the smallest set of silent backups that stalls PBFT, and then for a split. */
export function findAttack(n: number, f: number, quorum: number): Attack | null {
  const [primary = 'S1', ...backups] = replicasOf(n);
  for (let silent = 1; silent <= f; silent++) {
    if (1 + backups.length - silent < quorum)
      return { breaks: 'progress', faulty: backups.slice(0, silent), steps: [] };
  }
  for (const faultyBackups of subsetsOf(backups, f - 1)) {
    const faulty = [primary, ...faultyBackups];
    const sides = findSides(
      backups.filter((id) => !faulty.includes(id)),
      ({ x, y }) => f + x >= quorum && f + y >= quorum,
    );
    if (sides) return { breaks: 'agreement', faulty, steps: attackSteps(faulty, sides) };
  }
  return null;
}

type Sides = Readonly<Record<'x' | 'y', readonly NodeId[]>>;

/** Assigns the correct replicas to x or y, one at a time, until both groups are large enough. */
function findSides(
  correct: readonly NodeId[],
  isEnough: (size: Readonly<Record<'x' | 'y', number>>) => boolean,
  sides: Sides = { x: [], y: [] },
): Sides | undefined {
  const { x, y } = sides;
  if (x.length > 0 && y.length > 0 && isEnough({ x: x.length, y: y.length })) return sides;
  const [next, ...rest] = correct;
  if (next === undefined) return undefined;
  return findSides(rest, isEnough, { x: [...x, next], y }) ?? findSides(rest, isEnough, { x, y: [...y, next] });
}

/** Sends votes for both requests to both groups, and then the pre-prepares. Only the pre-prepares differ. */
function attackSteps(faulty: readonly NodeId[], sides: Sides): readonly AttackStep[] {
  const recipients = [...sides.x, ...sides.y];
  const votes = faulty.flatMap((liar) =>
    (['prepare', 'commit'] as const).flatMap((says) =>
      (['x', 'y'] as const).map((request): AttackStep => ({ liar, says, request, to: recipients })),
    ),
  );
  return [
    ...votes,
    ...(['x', 'y'] as const).map((request): AttackStep => ({
      liar: 'S1',
      says: 'pre-prepare',
      request,
      to: sides[request],
    })),
  ];
}

export function needsThirds({ isSynchronous, isSigned }: SystemModel): boolean {
  return isSynchronous ? !isSigned : true;
}
