import { expect, test } from 'vitest';
import type { TraceEvent } from '../../harness/trace/events.ts';
import type { StepEvent } from '../../harness/trace/typed-events.ts';
import { exampleRun } from '../../testing/example-run.ts';
import { stepsOfRows } from './diagram.ts';
import { drawRun } from './draw-run.ts';

const [begin, ...events] = exampleRun();
const timer = events.find((event) => event.kind === 'step' && event.event.kind === 'timer') as StepEvent;

const eventAt = (node: string): TraceEvent => ({ ...timer, node });
const writeAt = (node: string, changed: readonly string[] = []): readonly TraceEvent[] => [
  { kind: 'written', at: timer.at, node, disk: {} },
  { ...timer, node, event: { kind: 'durable' }, changed },
];

test("counts each node's writes from its last event, whichever rows they fall into", () => {
  const { rows } = drawRun([
    begin as TraceEvent,
    ...writeAt('S3'),
    eventAt('S1'),
    ...writeAt('S1'),
    eventAt('S2'),
    ...writeAt('S1'),
    ...writeAt('S1'),
    ...writeAt('S1', timer.changed),
  ]);
  expect(stepsOfRows(rows).filter((steps) => steps !== undefined)).toEqual([
    { event: 1, first: 0, last: 1 },
    { event: 2, first: 0, last: 0 },
    { event: 1, first: 2, last: 3 },
    { event: 1, first: 4, last: 4 },
  ]);
});
