import { join } from 'node:path';
import { expect, test } from 'vitest';
import { discover } from '../../../grading/workbook/discover.ts';
import { readComparisons } from '../comparison.ts';
import { readGlossaryNames } from '../glossary.ts';
import { readAllQuestions } from '../questions.ts';
import { searchComparisons } from '../search-comparisons.ts';
import { searchQuestions } from '../search-questions.ts';
import { bestAnswers } from './search-results.ts';
import { EVERYDAY_QUESTIONS } from './everyday-questions.ts';
import { findCards } from './card-search.ts';
import { readSearch } from './read-search.ts';

const root = join(import.meta.dirname, '../../../..');
const { tasks } = await discover(root);
const search = await readSearch(root, tasks);
const [glossary, comparisons, cards] = await Promise.all([
  readGlossaryNames(root),
  readComparisons(root),
  readAllQuestions(root, tasks),
]);

test.each([
  ['how slow will writes be across continents', /latency across regions/],
  ['what if two candidates get the same number of votes', /split vote/],
  ['what does an acceptor have to remember?', /acceptor persist/],
  ['rules of the election restriction', /The rules of Task 5/],
  ['cassandra', /real systems|write quorums/],
  ['how does paxos work', /^Paxos$/],
])('“%s” has its answer among the first three', (query, title) => {
  expect(
    search(query)
      .hits.slice(0, 3)
      .map(({ entry }) => entry.title),
  ).toContainEqual(expect.stringMatching(title));
});

test.each([
  ['walk me through how raft elects a leader', /leader election/],
  ['take us through a view change', /^view change$/],
  ['the leader died while my write was in flight', /middle of a write/],
  ['may I send reads to followers', /follower (serve )?read/],
  ['why does spanner need atomic clocks', /TrueTime/],
  ['etcd or zookeeper', /etcd differ from ZooKeeper/],
  ['ctx.persist', /^ctx\.persist/],
])('“%s” has its answer first', (query, title) => {
  expect(bestAnswers(search(query)).answers[0]?.entry.title).toMatch(title);
});

test('a comparison is found by its columns', () => {
  const { answers } = bestAnswers(search('how is raft different from pbft'));
  expect(answers.map(({ entry }) => entry.file)).toContain('tasks/comparisons/crash-byzantine.md');
});

test("a question selects three cards, and a card's id or question only that card", () => {
  expect(searchQuestions('how does raft elect its leader', tasks, cards, '', glossary)).toMatchObject({
    isGuess: true,
    best: { length: 3 },
  });
  for (const card of cards)
    for (const name of [card.slug, card.question])
      expect(findCards(name, cards, glossary), name).toEqual({ questions: [card], best: [card] });
});

test('every everyday question belongs to an entry', () => {
  const orphans = Object.entries(EVERYDAY_QUESTIONS).filter(
    ([anchor, [question = '']]) => !search(question).hits.some(({ entry }) => entry.anchor === anchor),
  );
  expect(orphans).toEqual([]);
});

test.each([
  ['linearizability vs eventual consistency', 'linearizable-sequential-eventual'],
  ['consistency', 'linearizable-sequential-eventual'],
  ['cft vs bft', 'crash-byzantine'],
  ['raft vs vr', 'raft-multi-paxos-viewstamped-replication'],
])('`compare %s` shows its table', (topic, name) => {
  expect(searchComparisons(topic, comparisons, glossary)).toMatchObject([{ name }]);
});

test.each(['linearizability serializability', '2pc vs paxos'])('`compare %s` shows no other table', (topic) => {
  expect(searchComparisons(topic, comparisons, glossary)).toContain('There is no comparison');
});

test.each([
  ['lost quorum', 'Two of three servers are down'],
  ['odd number', 'odd size'],
  ['pbft commit phase', 'drop the commit phase'],
  ['2f+1', '2f + 1'],
  ['large snapshot', 'Taking a snapshot takes seconds'],
])('`interview %s` asks its card', (topic, words) => {
  const found = searchQuestions(topic, tasks, cards, '', glossary);
  expect(typeof found === 'string' ? [] : found.best.map(({ question }) => question).join()).toContain(words);
});
