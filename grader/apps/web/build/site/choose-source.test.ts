import { expect, test } from 'vitest';
import { scratchFolder } from '../../../../testing/scratch.ts';
import { unpackFixture } from '../../../../testing/stored/fixtures.ts';
import { sourceOfWorkbook, sourceOfHandout, requireCurrentCode } from './choose-source.ts';

test.each([
  [{}, true],
  [{ publicOnly: true }, false],
  [{ solutions: false }, false],
  [{ walkthroughs: false }, false],
])('with the options %o, revealing a solution is allowed: %s', (options, expected) => {
  const source = sourceOfWorkbook('/workbook', [], { publicOnly: false, solutions: true, ...options });
  expect(source.allowsReveal).toBe(expected);
});

test.each(['1.0.0', '1.4.0'] as const)('a site can be built from a hand-out of %s', async (release) => {
  expect((await sourceOfHandout('', unpackFixture(release, 'hand-out'))).tasks).toHaveLength(3);
});

test('a hand-out whose mistakes have another form is refused with the remedy', async () => {
  await expect(sourceOfHandout('', unpackFixture('0.1.0', 'hand-out'))).rejects.toThrow(
    /unknown field `\w+`.*Build the hand-out again/,
  );
});

test.each([
  ['{ test, gone as t }', '#harness/suite', 'gone'],
  ['{ table }', '#harness/gone', 'table'],
])('a suite that imports %s from %s is refused', async (names, source, missing) => {
  const code = { 'hidden/unit.test.ts': `import ${names} from '${source}';` };
  await expect(requireCurrentCode(scratchFolder(), { code })).rejects.toThrow(
    `hidden/unit.test.ts imports \`${missing}\` from ${source}`,
  );
});
