import { expect, test } from 'vitest';
import { deriveEdits, stripComments } from './derive-edits.ts';

const reference = `// The lesson's design.
export function size(servers: string[]): number {
  // More than half.
  const half = Math.floor(servers.length / 2);
  return half + 1;
}
`;
const counting = `export function size(servers: string[]): number {
  let count = 0;
  while (2 * count <= servers.length) count++;
  return count;
}
`;
const designs = new Map(Object.entries({ reference, counting }));

test.each([
  ['#!/home/ada\n/*! Ada */\n/// <reference path="ada.ts" />\n/** @author Ada */\nlet a; // Ada', 'let a;\n'],
  ["const quote = /['`]/; // Ada's\nlet b = '// text';", "const quote = /['`]/;\nlet b = '// text';\n"],
  ['const c = `/* text */ ${1 /* Ada */}`;', 'const c = `/* text */ ${1 }`;\n'],
  ['function d(/* Ada */) {\r\n  return /* Ada\r\n  */ 1;\r\n}', 'function d( ) {\n  return\n  1;\n}\n'],
  ['const e = 1 +/* Ada */+ 2;\n\n// Ada\nlet f;\n/** Ada */', 'const e = 1 + + 2;\n\nlet f;\n'],
])('strips the comments of %j', (source, code) => {
  expect(stripComments(source).code).toBe(code);
});

test('quotes only the lines of the closest design that differ', async () => {
  expect(await deriveEdits(`// Ada\n${reference.replace('half + 1;', 'half; // Ada')}`, designs)).toEqual({
    edits: [{ find: 'return half + 1;', replace: 'return half;' }],
  });
  expect(await deriveEdits(counting.replace('  return', '  count--;\n  return'), designs)).toEqual({
    design: 'counting',
    edits: [
      {
        find: expect.stringMatching(/^while .*;$/) as string,
        replace: expect.stringMatching(/;\n {2}count--;$/) as string,
      },
    ],
  });
});

test.each([
  ['its own design', 'export const size = (all: string[]) => {\n  const n = all.length;\n  return n >> 1;\n};\n'],
  ['a first line of its own', `let calls = 0;\n${counting}`],
  ['an undeclared name', counting.replace('return count', 'return cuont')],
])('replaces the whole file if it has %s', async (_, source) => {
  expect(await deriveEdits(source, designs)).toEqual({ edits: [{ find: '', replace: source }] });
});
