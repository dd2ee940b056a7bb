import type { NodeId } from '../../harness/node/node.ts';
import type { TraceEvent } from '../../harness/trace/events.ts';
import { DiagramIndex } from './diagram-index.ts';
import { DiagramBuilder } from './draw-run.ts';
import { briefSentenceOf, sentenceOf, type Brevity } from './sentence.ts';
import { ValueNames } from './value-names.ts';

/** Draws some events of a run, after a `begin` event that lists its nodes. */
export function diagramIndexOf([begin, ...events]: readonly TraceEvent[], names: ValueNames): DiagramIndex {
  const builder = new DiagramBuilder(names, () => true);
  if (begin) builder.add(begin);
  builder.endStep(0, []);
  for (const event of events) builder.add(event);
  return new DiagramIndex({ ...builder.take(), ending: null });
}

/** Returns the cluster view's sentence for an event and some of its effects, without drawing the run before it. */
export function sentenceOfEvents(
  nodes: readonly NodeId[],
  events: readonly TraceEvent[],
  names: ValueNames,
  title?: string,
  brevity?: Brevity,
  isCutOff = false,
): string {
  const states = Object.fromEntries(nodes.map((node) => [node, {}]));
  const index = diagramIndexOf([{ kind: 'begin', at: 0, states, disks: {} }, ...events], names);
  return brevity ? briefSentenceOf(index, 1, brevity, title) : sentenceOf(index, 1, title, isCutOff);
}
