import type { ExecutionGraph } from './execution-graph.ts';
import { passesOn, type Link, type ReachedLink } from './link.ts';
import { linksOf } from './links-of.ts';

/*
 * This is a dynamic slice, as in Whyline (Ko and Myers): from the statement that produced a wrong fact, or the guard that
 * prevented the right one, back along reads, writes, calls and messages. Supplied code is not recorded, so it ends there.
 */

const LINKS_MAX = 150;
const INDIRECT_DISTANCE = 3;

/** Lists what the `starts` depend on, the nearest first. It goes no further from a link that is not `isFollowed`. */
export function followLinks(
  graph: ExecutionGraph,
  starts: readonly Link[],
  isFollowed: (link: Link) => boolean = () => true,
): readonly ReachedLink[] {
  const open = starts.map((link): ReachedLink => ({ ...link, distance: 0 }));
  const found = new Map<string, ReachedLink>();
  while (found.size < LINKS_MAX) {
    const link = open.sort((a, b) => a.distance - b.distance).shift();
    if (!link) break;
    const key = [link.step.index, link.expression?.slot, link.isOccurrence === true, ...(link.fields ?? [])].join();
    if (found.has(key)) continue;
    found.set(key, link);
    for (const next of link.isEnd || !isFollowed(link) ? [] : linksOf(graph, link))
      open.push({
        ...next,
        parent: link,
        distance: link.distance + (next.isIndirect ? INDIRECT_DISTANCE : Number(!passesOn(next))),
      });
  }
  return [...found.values()];
}
