import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { discover } from '../../grading/workbook/discover.ts';
import { parseGlossary, entryNames, readGlossary, withRules } from './glossary.ts';
import { searchGlossary } from './search-glossary.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const page = `# Glossary

## prepare (PBFT)

A vote. It is *signed*.

- Source: Castro & Liskov 1999
- Tasks: [17](task-17-pbft/README.md)

## Prepare (Paxos)

A question to acceptors.

- Source: Lamport
- Tasks: [11](task-11-a/README.md), [14](task-14-b/README.md)

## term

A clock.

- Also: currentTerm, epoch
- Rules: TERMS, PREP
- Source: Raft §5.1
- Tasks: [1](task-01-c/README.md)
`;
const glossary = withRules(parseGlossary(page), [
  { id: 'TERMS', name: 'Terms only rise', source: 'Raft §5.1' },
  { id: 'PREP', name: 'Another rule', source: 'Raft §5.2' },
]);

function search(word: string): readonly string[] | string {
  const found = searchGlossary(word, glossary);
  return typeof found === 'string' ? found : found.map(({ term }) => term);
}

test('parses the term, definition and metadata of an entry', () => {
  expect(glossary[0]).toEqual({
    term: 'prepare (PBFT)',
    also: [],
    text: 'A vote. It is *signed*.',
    source: 'Castro & Liskov 1999',
    tasks: ['task-17-pbft'],
    ruleIds: [],
    rules: [],
  });
  expect(glossary[2]).toMatchObject({ also: ['currentTerm', 'epoch'], tasks: ['task-01-c'] });
  expect(glossary[1]?.tasks).toEqual(['task-11-a', 'task-14-b']);
});

test('finds entries by term, synonym or prefix, ignoring case', () => {
  expect(search('Prepare')).toEqual(['prepare (PBFT)', 'Prepare (Paxos)']);
  expect(search('prepare paxos')).toEqual(['Prepare (Paxos)']);
  expect(search('currentterm')).toEqual(['term']);
  expect(search('prepa')).toEqual(['prepare (PBFT)', 'Prepare (Paxos)']);
});

test('ignores spaces, plurals and a leading question', () => {
  expect(search('What is a term?')).toEqual(['term']);
  expect(search('current term')).toEqual(['term']);
  expect(search('epochs')).toEqual(['term']);
});

test('finds each of two concepts', () => {
  expect(search('what is the difference between epoch and prepare paxos')).toEqual(['term', 'Prepare (Paxos)']);
  expect(search('epoch and xyzzy')).toContain('There is no concept');
});

test('finds a rule by its id, its name, part of its name or the line of a report', () => {
  for (const query of ['TERMS', 'Terms only rise', 'only rise', 'Terms only rise (TERMS), Raft §5.1'])
    expect(searchGlossary(query, glossary), query).toMatchObject([{ term: 'term', rules: [{ id: 'TERMS' }] }]);
});

test('does not match scattered words or prefixes in rule names and definitions', () => {
  expect(search('rise terms')).toContain('There is no concept');
  expect(search('sign')).toContain('There is no concept');
});

test('an id hides prefix matches only when it is in capitals', () => {
  expect(search('PREP')).toEqual(['term']);
  expect(search('prep')).toEqual(['prepare (PBFT)', 'Prepare (Paxos)', 'term']);
});

test('suggests alternatives for a word without an entry', () => {
  expect(search('tern')).toBe('There is no concept `tern`. Did you mean `term`?');
  expect(search('xyzzyxyzzy')).toContain('lists them all');
  expect(search('?')).toContain('There is no concept');
});

test('every concept of every task has an entry that names the task', async () => {
  const entries = await readGlossary(root);
  const { tasks } = await discover(root);
  const hasEntry = (concept: string, id: string): boolean =>
    entries.some(
      (entry) =>
        entry.tasks.includes(id) && entryNames(entry).some((name) => name.toLowerCase() === concept.toLowerCase()),
    );
  const missing = tasks.flatMap(({ id, manifest }) =>
    manifest.concepts.filter((concept) => !hasEntry(concept, id)).map((concept) => `${id}: ${concept}`),
  );
  expect(missing).toEqual([]);
});

test('every entry has two to six sentences, a source, existing tasks and unique names', async () => {
  const entries = await readGlossary(root);
  for (const { term, text, source, tasks } of entries) {
    const sentences = text.replaceAll('\n', ' ').match(/[.?!](?= |$)/g) ?? [];
    expect(sentences.length, term).toBeGreaterThanOrEqual(2);
    expect(sentences.length, term).toBeLessThanOrEqual(6);
    expect(source, term).not.toBe('');
    expect(tasks.length, term).toBeGreaterThan(0);
    expect(
      tasks.filter((id) => !existsSync(join(root, taskFolder(id), 'README.md'))),
      term,
    ).toEqual([]);
  }
  const lowercaseNames = entries.flatMap(({ term, also }) => [term, ...also]).map((name) => name.toLowerCase());
  expect(lowercaseNames.filter((name, i) => lowercaseNames.indexOf(name) !== i)).toEqual([]);
});

test.each([
  ['WAL', 'write-ahead log'],
  ['CAP', 'CAP theorem'],
  ['2PC', 'two-phase commit'],
  ['split-brain', 'split brain'],
  ['leader election', 'leader election'],
  ['linearisability', 'linearizability'],
  ['3f + 1', '3f+1'],
  ['slot', 'infinite log'],
  ['round', 'voting rounds'],
])('%s finds the entry %s', async (query, term) => {
  expect(searchGlossary(query, withRules(await readGlossary(root), []))).toContainEqual(
    expect.objectContaining({ term }),
  );
});
