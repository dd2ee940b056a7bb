import '../../../protocols/index.ts';
import { expect, test } from 'vitest';
import { drawRun } from '../../../explain/diagram/draw-run.ts';
import type { NodeEvent } from '../../../harness/node/node.ts';
import type { StepEvent } from '../../../harness/trace/typed-events.ts';
import { exampleRun } from '../../../testing/example-run.ts';
import { DiagramIndex } from '../../../explain/diagram/diagram-index.ts';
import { sentenceOf } from '../../../explain/diagram/sentence.ts';
import { requestOpening } from '../../../explain/transcript/opening.ts';
import { excerpt } from '../../../grading/runner/compile/code-frame.ts';
import { migrateDiagram, migrateResult } from './migrate-result.ts';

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

test("a stored row's sentence doesn't repeat the client's request", () => {
  const outcomes = ["replies to the client's put x: ok", "replies to the client's put y: ok"];
  const row = {
    at: 0,
    mark: 'client',
    node: 0,
    label: '',
    opening: requestOpening('put x'),
    lines: [],
    outcomes,
  } as const;
  const diagram = migrateDiagram({
    nodes: [{ id: 'S1' }],
    eras: [],
    rows: [row],
    arrows: [],
    partitions: [],
    ending: null,
  });
  expect(sentenceOf(new DiagramIndex(diagram), 0)).toBe(
    "A client asks S1 to put x. S1 replies with ok and replies to the client's put y: ok.",
  );
});

test("a stored code frame gets its caret's position", () => {
  const { frame, caret } = excerpt(`${'\n'.repeat(9)}if (x {\n}`, 10, 6);
  const problem = { kind: 'syntax', message: '', frame } as const;
  const result = { task: 'task-01', title: '', file: '', points: 0, maxPoints: 20, tests: [], problem };
  expect(migrateResult(result).problem?.caret).toEqual(caret);
});
