import type { ManifestTest } from './model.ts';

type Titled = Pick<ManifestTest, 'name' | 'title'>;

/** Returns a test's title, or its name if it has no title. */
export function titleOf({ name, title }: Titled): string {
  return title ?? name;
}

export function hasNameOrTitle({ name, title }: Titled, key: string): boolean {
  return key === name || key === title;
}

/** Returns the title of the test with this name. */
export function titleNamed(name: string, tests: readonly Titled[]): string {
  return titleOf(tests.find((test) => test.name === name) ?? { name });
}

/** Returns the name of the test that a suite registers as `key`, which is its title or its name. */
export function nameOfTest(key: string, tests: readonly Titled[]): string {
  return tests.find(({ title }) => title === key)?.name ?? key;
}

/** Returns the tests that `--test` selects: those with this exact title or name, or else those that contain it. */
export function findTests<Test extends Titled>(query: string, tests: readonly Test[]): readonly Test[] {
  const contains = (text: string): boolean => text.toLowerCase().includes(query.toLowerCase());
  const exact = tests.filter((test) => hasNameOrTitle(test, query));
  if (exact.length > 0) return exact;
  // A unique part of a name takes priority, so that rewording a title can't make it ambiguous.
  const byName = tests.filter(({ name }) => contains(name));
  return byName.length === 1 ? byName : tests.filter((test) => contains(test.name) || contains(titleOf(test)));
}

/** A longer query would wrap its command, which then can't be copied. */
const QUERY_LENGTH_MAX = 24;

/** Returns a short value of `--test` that selects only this test: its first words, or else a part of them. */
export function queryFor(test: Titled, tests: readonly Titled[]): string {
  const isUnique = (query: string): boolean => findTests(query, tests).every((found) => found === test);
  const words = titleOf(test).split(' ');
  const prefix = words.map((_, i) => words.slice(0, i + 1).join(' ')).find(isUnique) ?? titleOf(test);
  if (prefix.length <= QUERY_LENGTH_MAX) return prefix;
  const lastWords =
    prefix
      .split(' ')
      .map((_, i, all) => all.slice(i).join(' '))
      .findLast(isUnique) ?? prefix;
  if (!lastWords.includes(' ')) return lastWords;
  return Array.from(lastWords, (_, i) => lastWords.slice(0, i + 1)).find(isUnique) ?? lastWords;
}
