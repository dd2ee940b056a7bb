import { expect, test } from 'vitest';
import { headerLinks } from './navigation.ts';

test.each([
  ['glossary/', ['Reference']],
  ['quiz/', ['Practice']],
  ['introduction/', []],
])('on %s, the header highlights %j', (path, texts) => {
  expect(headerLinks(path).flatMap(({ text, current }) => (current === '' ? [] : text))).toEqual(texts);
});
