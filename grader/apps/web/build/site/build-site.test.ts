import { expect, test } from 'vitest';
import { isIntact } from '../../site/offline/deployment.ts';
import { fingerprintOf, withFingerprint } from './build-site.ts';

const pageAbout = (title: string) => `<html>\n<body>\n<h1>${title}</h1>\n</body>\n</html>\n`;
const page = withFingerprint(pageAbout('Commitment'));

test.each([
  ['as it was built', true, page],
  ['with a script of the host', true, page.replace('</body>', '<script src="/beacon.js"></script></body>')],
  ['minified', true, page.replaceAll(/\n|"|<\/(?:body|html)>/g, '')],
  ['cut off', false, page.slice(0, page.indexOf('</h1>'))],
  ['replaced by the home page', false, withFingerprint(pageAbout('Tasks'))],
  ['replaced by a login form', false, pageAbout('Sign in')],
])('a page %s is intact: %s', async (_, expected, answer) => {
  expect(await isIntact('tasks/3/', new Response(answer), fingerprintOf(pageAbout('Commitment')))).toBe(expected);
});

test('any other file must have exactly its bytes, and a successful status', async () => {
  const text = '{"rule":"§5"}';
  const answers = [new Response(text), new Response(text.replace('5', '6')), new Response(text, { status: 404 })];
  const verdicts = answers.map((answer) => isIntact('book.json', answer, fingerprintOf(text)));
  expect(await Promise.all(verdicts)).toEqual([true, false, false]);
});
