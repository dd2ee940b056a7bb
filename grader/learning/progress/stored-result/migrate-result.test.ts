import '../../../protocols/index.ts';
import { expect, test } from 'vitest';
import { drawRun } from '../../../explain/diagram/draw-run.ts';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { exampleRun } from '../../../testing/example-run.ts';
import { migrateDiagram } from './migrate-result.ts';

test('restores the fields that rows lacked before version 1.2', () => {
  const run = exampleRun();
  const triggers = [
    ...['rpc timeout', 'after 1', 'work 2'].map((name) => ({ kind: 'timer', name })),
    { kind: 'client', message: { read: true } },
    { kind: 'durable' },
    { kind: 'start' },
  ] as NodeEvent[];
  const drawn = drawRun([
    ...run,
    ...triggers.map((event) => ({ ...(run[5] as StepEvent), event })),
    { kind: 'leave', at: 20, node: 'S1', departure: { kind: 'decide', value: 1 } },
    { kind: 'links', at: 20, cut: [], up: [] },
    { kind: 'note', at: 20, text: 'S1 wins' },
  ]);
  const rows = drawn.rows.map(({ opening: _opening, effectKind: _kind, prints: _prints, ...row }) => row);
  expect(migrateDiagram({ ...drawn, rows, ending: null }).rows).toEqual(drawn.rows);
});
