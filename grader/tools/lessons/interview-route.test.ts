import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readPuzzleSolutions } from '../../teaching/authoring/puzzles.ts';
import { renderMarkdown, type RenderedMarkdown } from '../../apps/web/build/markdown/render-markdown.ts';
import { readAllQuestions, type Question } from '../../learning/study/questions.ts';
import { selectTopics } from '../../learning/study/quiz/quiz-topics.ts';
import { selectVariants } from '../../learning/study/quiz/variants.ts';
import { searchQuestions } from '../../learning/study/search-questions.ts';
import { splitSections } from '../../learning/study/sections.ts';
import { releasedTasks } from './released-tasks.ts';
import { NEW_QUESTIONS_MAX } from '../../learning/study/drill-queue.ts';

const root = join(import.meta.dirname, '../../..');
const solutions = await Promise.all(releasedTasks.map(({ id }) => readPuzzleSolutions(root, id)));
const questions = await readAllQuestions(root, releasedTasks);
const PAGES = ['interview-route.md', 'production/README.md'];
const route = read('interview-route.md');

function read(page: string): string {
  return readFileSync(join(root, 'tasks', page), 'utf8');
}

function cardsOf(topic: string): readonly Question[] {
  const found = searchQuestions(topic, releasedTasks, questions, '');
  return typeof found === 'string' ? [] : found.questions;
}

function render(page: string): RenderedMarkdown {
  return renderMarkdown(read(page), {
    resolveLink: (target) => target,
    puzzleLink: (name) => (solutions.some((byName) => name in byName) ? name : null),
    pageLink: (path) => path,
    terminalNote: '',
  });
}

test('the route has ten days of sixty minutes', () => {
  const minutes = splitSections(route)
    .filter(({ heading }) => heading.startsWith('Day '))
    .map(({ body }) => [...body.matchAll(/, (\d+) min:/g)].reduce((sum, [, count]) => sum + Number(count), 0));
  expect(minutes).toEqual(Array(10).fill(60));
});

test('the route names tasks and steps that exist', () => {
  const links = [...route.matchAll(/\[task (\d+)([^\]]*)\]\(([^)#]+)/g)];
  expect(links.length).toBeGreaterThan(10);
  for (const [link, task, steps = '', page = ''] of links) {
    expect(read(page), link).toContain(`# Task ${task}:`);
    for (const step of steps.match(/\d+/g) ?? []) expect(read(page), link).toContain(`### Step ${step}:`);
  }
});

test.each(PAGES)('%s links to pages and headings that exist', (page) => {
  const links = [...read(page).matchAll(/\]\((?!https:)([^)#]*)(?:#([^)]+))?\)/g)];
  expect(links.length).toBeGreaterThan(5);
  for (const [link, target, anchor] of links) {
    const anchors = render(target ? join(dirname(page), target) : page).headings.map(({ id }) => id);
    if (anchor !== undefined) expect(anchors, link).toContain(anchor);
  }
});

test.each(PAGES)('%s names only existing puzzles, and commands that the site can link', (page) => {
  expect(render(page).html.match(/npx grade (?!watch)[^<]*/g)).toBeNull();
});

test('every quiz and drill of the route has questions', () => {
  const commands = [...route.matchAll(/`npx grade (quiz|interview)(.*?)(?: --count \d+| --all)?`/g)];
  expect(commands.length).toBeGreaterThan(10);
  for (const [command, name, topic = ''] of commands)
    expect(name === 'quiz' ? selectTopics(topic) : cardsOf(topic), command).not.toEqual([]);
});

test('every core card is met before day 10, with time to explain it', () => {
  const met = new Set<unknown>();
  const drills = route.split('## Day 10')[0]?.matchAll(/\*\*(Explain|Repeat), (\d+) min:.*(?:\n  .*)*/g) ?? [];
  for (const [item, kind, minutes] of drills) {
    const before = met.size;
    for (const [, topic = ''] of item.matchAll(/`npx grade interview (.*?)`/g))
      for (const card of cardsOf(topic)) met.add(card);
    const newMax = kind === 'Repeat' ? 0 : Math.min(NEW_QUESTIONS_MAX, Math.ceil(Number(minutes) / 2));
    expect(met.size - before, item).toBeLessThanOrEqual(newMax);
  }
  expect(questions.filter((card) => card.isCore && !met.has(card))).toEqual([]);
});

test('the route quotes only titles that the linked lesson has', () => {
  const items = [...route.matchAll(/\[task \d+[^\]]*\]\(([^)#]+).*(?:\n  .*)*/g)];
  const quotes = items.flatMap(([item, page = '']) =>
    [...item.replaceAll(/\s+/g, ' ').matchAll(/"(.*?)"/g)].map(([, title = '']) => ({ page, title })),
  );
  expect(quotes.length).toBeGreaterThan(3);
  expect(quotes.filter(({ page, title }) => !read(page).includes(title))).toEqual([]);
});

test('the last quiz asks only about tasks that the route has opened', () => {
  const [, words = ''] = /## Day 10[^]*?`npx grade quiz([^`-]*)/.exec(route) ?? [];
  const isOpened = (task: string): boolean => new RegExp(`\\[task ${task}\\b`).test(route);
  expect(selectVariants(selectTopics(words), []).filter(({ subjects }) => !subjects.some(isOpened))).toEqual([]);
});

test('the three-day version reaches Paxos and Byzantine faults, and its days meet every core card', () => {
  const sections = splitSections(route);
  const plan =
    sections.find(({ heading }) => heading.includes('three days'))?.body.match(/^\d\. .*(?:\n  .*)*/gm) ?? [];
  expect(plan).toHaveLength(3);
  const days = [...plan.join().matchAll(/\[day (\d+)\]/g)].map(([, day]) => `Day ${day}:`);
  const taken = sections.filter(({ heading }) => days.some((day) => heading.startsWith(day)));
  expect(taken.map(({ heading }) => heading).join()).toMatch(/Paxos.*Byzantine/);
  const drills = taken.flatMap(({ body }) => body.match(/\*\*Explain.*(?:\n  .*)*/g) ?? []);
  const commands = drills.join().matchAll(/`npx grade interview (.*?)`/g);
  const met = [...commands].flatMap(([, topic = '']) => cardsOf(topic));
  expect(questions.filter((card) => card.isCore && !met.includes(card))).toEqual([]);
});
