import type { ExecutionGraph } from './execution-graph.ts';
import { COST, passesOn, type Link } from './link.ts';
import { linksOf, type OriginOf } from './links-of.ts';

const LINKS_MAX = 150;

/** Follows the dependences of the `starts` along their cheapest paths. Each returned link has its path's total cost. */
export function followLinks(graph: ExecutionGraph, starts: readonly Link[], originOf: OriginOf): readonly Link[] {
  const open = [...starts];
  const found = new Map<string, Link>();
  while (found.size < LINKS_MAX) {
    const link = open.sort((a, b) => a.cost - b.cost).shift();
    if (!link || link.cost > COST.max) break;
    const key = [link.step.index, link.expression?.slot, link.isOccurrence, ...(link.fields ?? [])].join();
    if (found.has(key)) continue;
    found.set(key, link);
    for (const next of link.isEnd ? [] : linksOf(graph, link, originOf))
      open.push({ ...next, parent: link, cost: link.cost + next.cost * (passesOn(next) ? COST.passingShare : 1) });
  }
  return [...found.values()];
}
