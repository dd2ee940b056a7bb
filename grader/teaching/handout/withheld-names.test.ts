import { join } from 'node:path';
import { expect, test } from 'vitest';
import { keyOf } from '../../grading/results/mutant-outcome.ts';
import { titleOf } from '../../grading/results/test-title.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { publicSuitesOf } from '../../grading/workbook/manifest.ts';
import { buildArchive } from './build-archive.ts';
import { withPublicTests } from './hand-out.ts';
import { createCitationFilter, withheldNamesOf, withoutNamesInCode } from './withheld-names.ts';

const NAMES = new Set(["keeps a leader's log", 'restart']);

async function valueOf(expression: string): Promise<unknown> {
  const code = withoutNamesInCode(`export default ${expression}`, NAMES);
  return ((await import(`data:text/javascript,${encodeURIComponent(code)}`)) as { default: unknown }).default;
}

test.each([
  [`["keeps a leader's log", 'keeps a leader\\'s log', \`restart\`]`, ['(withheld)', '(withheld)', '(withheld)']],
  [`{ "keeps a leader's log": 1 }`, { '(withheld)': 1 }],
  [`{ says: 'the test “keeps a leader\\'s log” fails' }`, { says: 'the test “(withheld)” fails' }],
  [`{ test: 'restart', tag: ['restart'], kind: 'restart' }`, { test: '(withheld)', tag: ['restart'], kind: 'restart' }],
  [`"keeps a leader's log after a restart"`, "keeps a leader's log after a restart"],
])('replaces the names in %s, and nothing else', async (expression, expected) => {
  expect(await valueOf(expression)).toEqual(expected);
});

test('replaces a name that a page quotes across lines, and keeps a term that is also a name', () => {
  expect(createCitationFilter(NAMES)('After a `restart`, see "keeps a\nleader\'s log".')).toBe(
    'After a `restart`, see "(withheld)".',
  );
});

test("the shipped tasks' archive loses every withheld name, and keeps every public one", async () => {
  const root = join(import.meta.dirname, '../../..');
  const { tasks } = await discover(root);
  const published = tasks.map(withPublicTests);
  const options = { solutions: false, publicOnly: true };
  const withheldNames = withheldNamesOf(tasks, published);
  const [before, after] = await Promise.all([
    buildArchive(root, published, options),
    buildArchive(root, published, { ...options, withheldNames }),
  ]);
  const namesIn = (archive: object, isPublic: boolean): readonly string[] => {
    const text = JSON.stringify(archive);
    return tasks
      .flatMap(({ manifest }) =>
        manifest.tests.filter(({ suite }) => publicSuitesOf(manifest).includes(suite) === isPublic),
      )
      .flatMap((one) => [one.name, titleOf(one)])
      .filter((name) => text.includes(name));
  };
  expect(namesIn(before, false)).not.toEqual([]);
  expect(namesIn(after, false)).toEqual([]);
  const digestsIn = ({ mutantOutcomes }: typeof before): readonly string[] => {
    const text = JSON.stringify(mutantOutcomes);
    return [...withheldNames].filter((name) => text.includes(`"${keyOf({ name })}":`));
  };
  expect(digestsIn(before)).not.toEqual([]);
  expect(digestsIn(after)).toEqual([]);
  expect(namesIn(after, true)).toEqual(namesIn(before, true));
});
