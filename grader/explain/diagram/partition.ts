import type { Link } from '../../harness/trace/events.ts';

/**
 * Returns each node's partition group number, or null if the cut links don't form disjoint groups (a one-way cut, or a
 * node connected to both sides).
 */
export function groupsOf(nodes: readonly string[], cut: readonly Link[]): readonly number[] | null {
  const isCut = (from: string, to: string): boolean => cut.some(([a, b]) => a === from && b === to);
  const groups: number[] = [];
  for (const node of nodes) {
    const first = nodes.findIndex((other) => other === node || (!isCut(node, other) && !isCut(other, node)));
    groups.push(nodes[first] === node ? Math.max(-1, ...groups) + 1 : (groups[first] as number));
  }
  const isClean = nodes.every((from, i) =>
    nodes.every((to, j) => from === to || isCut(from, to) === (groups[i] !== groups[j])),
  );
  return isClean ? groups : null;
}
