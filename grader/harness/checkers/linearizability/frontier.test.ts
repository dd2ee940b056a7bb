import { expect, test } from 'vitest';
import { isCovered, isDone, ResultSets } from './configuration.ts';
import { Frontier } from './frontier.ts';
import { registerSpecification } from './specification.ts';
import { TransitionTable } from './transition-table.ts';

test('follows the history in the comment of Frontier', () => {
  const table = new TransitionTable(registerSpecification);
  const frontier = new Frontier(table, new ResultSets(), 100);
  const write = (value: number): number =>
    frontier.invoke({ kind: table.kindOf({ type: 'write', value }, { result: { type: 'write_ok' } }) });
  const read = (value: number): number =>
    frontier.invoke({ kind: table.kindOf({ type: 'read' }, { result: { type: 'read_ok', value } }) });
  const configurations = (): unknown[] =>
    frontier.configurations.map(({ state, statuses }) => [
      table.states[state],
      ...statuses.flatMap((status, slot) => (isDone(status) ? `${'ABC'.charAt(slot)} done` : [])),
      ...statuses.flatMap((status, slot) => (isCovered(status) ? `${'ABC'.charAt(slot)} covered` : [])),
    ]);

  const [a, b, c] = [write(1), write(2), read(1)];
  expect(configurations()).toEqual([[undefined]]);
  frontier.complete(b);
  expect(configurations()).toEqual([[2, 'A covered', 'C covered']]);
  frontier.complete(c);
  expect(configurations()).toEqual([
    [2, 'A done'],
    [1, 'A done'],
  ]);
  frontier.complete(a);
  expect(configurations()).toEqual([[2], [1]]);
  frontier.complete(read(1));
  expect(configurations()).toEqual([[1]]);
  frontier.complete(read(2));
  expect(configurations()).toEqual([]);
});
