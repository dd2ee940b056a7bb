import { transformSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { replaceSnippet } from './snippet.ts';

const minify = (code: string) => transformSync(code, { loader: 'ts', minifyWhitespace: true }).code;

async function expectReplaced(code: string, snippet: string, replacement: string, expected: string) {
  const result = await replaceSnippet(code, snippet, replacement);
  expect('code' in result ? minify(result.code) : result).toBe(minify(expected));
}

describe.each([
  ['arguments', 'send(peer, old);', 'send(\n  peer,\n  old,\n);'],
  ['a chain', 'log.slice(old).map(f);', 'log\n  .slice(old)\n  .map(f);'],
  ['an object type', 'let a: { b: B } = old;', 'let a: {\n  b: B;\n} = old;'],
  ['a union', 'let a: A | B = old;', 'let a:\n  | A\n  | B = old;'],
  ['a returned condition', 'function f() { return old && b; }', 'function f() { return (\n  old &&\n  b\n); }'],
  ['a conditional callback', 'map((x) => (old ? a : b));', 'map((x) =>\n  old ? a : b,\n);'],
  ['nested conditionals', 'map((x) => (old ? (a ? b : c) : d));', 'map((x) =>\n  old\n  ? a ? b : c\n  : d,\n);'],
  ['a type assertion', 'f(old as A ?? b);', 'f((old as A) ?? b);'],
  ['line endings', 'a();\nold();', 'a();\r\nold();'],
])('reformatting %s', (_name, before, after) => {
  const mutate = (text: string) => text.replace('old', 'mutated');

  test('keeps a snippet matching, in both directions', async () => {
    await expectReplaced(after, before, mutate(before), mutate(before));
    await expectReplaced(before, after, mutate(after), mutate(before));
  });

  test('keeps a snippet matching that ends inside brackets', async () => {
    const snippet = before.slice(0, before.indexOf('old') + 'old'.length);
    await expectReplaced(after, snippet, mutate(snippet), mutate(before));
  });
});

test('an exact match wins over one in another layout', async () => {
  expect(await replaceSnippet('f(a,b); f(a, b);', 'a, b', 'c')).toEqual({ code: 'f(a,b); f(c);' });
});

test('indentation still distinguishes two places', async () => {
  expect(await replaceSnippet('f(\na);\n    f(\na);', '    f(a);', 'g();')).toEqual({ code: 'f(\na);\ng();' });
});

test('two matches in other layouts are ambiguous', async () => {
  expect(await replaceSnippet('f(a,b); f(a,\nb);', 'a, b', 'c')).toEqual({ occurrences: 2 });
});

test.each([
  ['x = (a || b) && c;', 'x = a || b && c;'],
  ['x = (a ? b : c) ? d : e;', 'x = a ? b : c ? d : e;'],
  ['typeofa;', 'typeof a'],
  ['lastIndex > 0', ' Index > 0'],
  ['f(a, b)', 'f(a)'],
])('%s does not contain %s', async (code, snippet) => {
  expect(await replaceSnippet(code, snippet, '')).toEqual({ occurrences: 0 });
});

describe('comments', () => {
  test('may be added inside a snippet', async () => {
    const code = '// Before.\nf(); // Why.\n/* More. */ g();\n// After.\n';
    expect(await replaceSnippet(code, 'f();\ng();', 'h();')).toEqual({ code: '// Before.\nh();\n// After.\n' });
  });

  test('do not make a snippet ambiguous', async () => {
    expect(await replaceSnippet('// Use a + 1.\nf(a + 1);', 'a + 1', 'a')).toEqual({ code: '// Use a + 1.\nf(a);' });
  });

  test('can be quoted to choose between two places', async () => {
    const code = 'f(); // one\nf(); // two';
    expect(await replaceSnippet(code, 'f(); // two', 'g();')).toEqual({ code: 'f(); // one\ng();' });
  });

  test('do not start inside a string', async () => {
    expect(await replaceSnippet("f('//', a); g(a);", 'a)', 'b)')).toEqual({ occurrences: 2 });
  });
});
