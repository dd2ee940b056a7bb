import { expect, test } from 'vitest';
import { buildFrame } from './build-frame.ts';
import { toHits } from './observation.ts';
import type { Probe } from './probes.ts';

test('does not show the awaited result of one iteration with the operands of the next', () => {
  const probes: Probe[] = [
    { kind: 'value', line: 2, function: 'f', text: 'index', isOperand: true },
    { kind: 'value', line: 2, function: 'f', defines: 'result' },
    { kind: 'condition', line: 1, function: 'f', role: 'test' },
  ];
  const hit = (probe: number, value: string) => ({ probe, nth: 1, turn: 1, value, changes: [], effects: [] });
  const hits = toHits([hit(1, '"first"'), hit(2, 'true'), hit(0, '2')], probes);
  const source = ['while (isBehind())', 'result = await execute(index);'];
  const options = { source, decisiveHits: [], timeOf: () => undefined };
  const { marks } = buildFrame([2], { failure: {}, probes, hits, faultyTurn: 1 }, options);
  expect(marks[0]?.notes).toEqual(['index = 2']);
});
