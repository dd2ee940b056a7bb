import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { csvTable } from './csv.ts';

const cellsOf = (csv: string): unknown => Papa.parse(csv, { delimiter: ',', skipEmptyLines: true }).data;

test.each(['=1+1', '+ SUM(1;2)', '+cmd', '-2+3', '-A1', '@x', ' =1', '\t1', '＝1', '=1\n+2', '-\n1', '-1\n+1'])(
  'escapes %j',
  (text) => {
    for (const quoted of ['all text', 'where needed'] as const)
      expect(cellsOf(csvTable([[text, 'a']], quoted))).toEqual([[`'${text}`, 'a']]);
  },
);

test('leaves numbers, a lone dash and identifiers alone', () => {
  const row = [-2, '-1.50', '-1,5', '-', '007', 'a-b@c.edu', 'Participant 4', 'x;y'];
  expect(csvTable([row], 'where needed')).toBe('-2,-1.50,"-1,5",-,007,a-b@c.edu,Participant 4,"x;y"\r\n');
});

test('quotes text, and ends every row', () => {
  expect(csvTable([[1, 'a "b"', '']])).toBe('1,"a ""b""",""\r\n');
  expect(csvTable([])).toBe('');
});
