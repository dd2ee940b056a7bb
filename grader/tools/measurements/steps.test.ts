import { expect, test } from 'vitest';
import { parseArguments, type MeasureArguments } from './steps.ts';

const parse = (...args: readonly string[]): MeasureArguments => parseArguments(args, ['task-01-a']);

test('resolves short task ids', () => {
  expect(parse('semantic-mutations', 'task-01')).toMatchObject({
    steps: ['semantic-mutations'],
    chosen: ['task-01-a'],
  });
});

test('lists diagnoses only on request', () => {
  expect(parse().steps).not.toContain('diagnoses');
  expect(parse('diagnoses', '--seed', '7')).toEqual({
    steps: ['diagnoses'],
    chosen: [],
    sample: { seed: 7, limit: 100 },
    speed: { seed: 7, only: [], against: undefined, rounds: 3 },
  });
});

test('reads the options of the step speed', () => {
  const { speed } = parse('speed', '--only', 'class', '--only', 'dev check', '--against', 'HEAD~1', '--rounds', '1');
  expect(speed).toEqual({ seed: 1, only: ['class', 'dev check'], against: 'HEAD~1', rounds: 1 });
});

test('rejects unknown names and invalid numbers', () => {
  expect(() => parse('task-02')).toThrow('Unknown argument “task-02”');
  expect(() => parse('--limit', 'many')).toThrow('--limit must be a positive integer.');
});
