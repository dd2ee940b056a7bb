import { join, posix } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sourceOfWorkbook } from '../../apps/web/build/site/choose-source.ts';
import { createEditionAdapter, readDocuments } from '../../apps/web/build/site/read-documents.ts';
import { createHeadingAnchors } from '../../base/markdown/anchors.ts';
import { inlineText, linkTargets } from '../../base/markdown/markdown.ts';
import type { Task } from '../../grading/results/model.ts';
import { discover } from '../../grading/workbook/discover.ts';
import { taskFolder } from '../../grading/workbook/task-folders.ts';
import { taskWord } from '../../grading/workbook/task-names.ts';
import { randomFor, shuffled } from '../../harness/kernel/random.ts';
import { readAllQuestions } from '../../learning/study/questions.ts';
import { searchQuestions } from '../../learning/study/search-questions.ts';
import { loadPuzzles } from '../authoring/puzzles.ts';
import { buildHandout } from './hand-out.ts';

const root = join(import.meta.dirname, '../../..');
const { tasks: all } = await discover(root);
const allQuestions = await readAllQuestions(root, all);
const allPuzzles = await loadPuzzles(
  root,
  all.map(({ id }) => id),
);
const OPTIONS = { publicOnly: false, solutions: false };
const ROUTE = 'tasks/interview-route.md';

const words = all.map(({ id }) => taskWord(id));
const CHOICES = [
  '1,2,3',
  '1,2,3,4,5,6',
  '1,2,3,5,6,7,8,11,12,13,17,19',
  'view-change,whole-raft',
  ...[1, 2].map((seed) =>
    shuffled(words, randomFor(seed, 'edition'))
      .slice(0, 5 * seed)
      .join(),
  ),
];

function choose(list: string): readonly Task[] {
  return all.filter(({ id }) => list.split(',').includes(taskWord(id)));
}

type Pages = ReadonlyMap<string, string>;

async function pagesOfHandout(tasks: readonly Task[]): Promise<Pages> {
  const { files } = await buildHandout(root, tasks, OPTIONS);
  return new Map([...files].flatMap(([path, text]) => (path.endsWith('.md') ? [[path, text.toString()]] : [])));
}

async function pagesOfSite(tasks: readonly Task[]): Promise<Pages> {
  const { sources } = await readDocuments(sourceOfWorkbook(root, tasks, OPTIONS));
  return new Map(sources.map(({ file, markdown }) => [file, markdown]));
}

/** Lists the links to a lesson that the edition lacks, or to a heading that its page has lost. */
function deadLinks(page: string, pages: Pages): readonly string[] {
  return linkTargets(pages.get(page) ?? '').filter((target) => {
    const [file = '', anchor] = target.split('#');
    const path = file === '' ? page : posix.join(posix.dirname(page), file);
    if (!path.startsWith('tasks/') || !path.endsWith('.md') || path === 'tasks/ctx.md' || URL.canParse(target))
      return false;
    const anchorOf = createHeadingAnchors();
    const anchors = pages
      .get(path)
      ?.match(/(?<=^#+ ).*/gm)
      ?.map(inlineText)
      .map(anchorOf);
    return !anchors || (anchor !== undefined && !anchors.includes(anchor));
  });
}

/** Lists the commands and the words that send the learner to something of an omitted task. */
function deadDirections(page: string, markdown: string, tasks: readonly Task[]): readonly string[] {
  const ids = tasks.map(({ id }) => id);
  const isOmitted = (word: string): boolean => words.includes(word) && !ids.some((id) => taskWord(id) === word);
  const puzzles = allPuzzles.filter(({ task }) => ids.includes(task));
  const text = markdown.replaceAll(/\s+/g, ' ');
  const matching = (pattern: RegExp, isDead: (found: string) => boolean): readonly string[] =>
    [...text.matchAll(pattern)].filter(([, found = '']) => isDead(found)).map(([whole]) => whole);
  const hasOmitted = (list: string): boolean =>
    list.split(/,? /).some((word) => isOmitted(word.replace(/^task-0?/, '')));
  const lacksCards = (topic: string): boolean => {
    const found = searchQuestions(topic, all, allQuestions, '');
    if (typeof found === 'string') return true;
    const cards = found.best.length > 0 ? found.best.slice(0, 1) : found.questions;
    return cards.every(({ lesson }) => isOmitted(taskWord(lesson.id)));
  };
  const isLesson = page.startsWith('tasks/');
  return [
    ...matching(
      /\bgrade ((?!interview|quiz|concepts|compare)[\w -]+)`/g,
      (args) => /task-/.test(args) && hasOmitted(args),
    ),
    ...matching(/--puzzle ([\w-]+)/g, (name) => !puzzles.some((puzzle) => puzzle.name === name)),
    ...matching(/npx grade interview ([\w -]+?)(?: --all)?`/g, lacksCards),
    ...matching(/npx grade interview core (\d+-\d+)/g, (range) => isLesson && range.split('-').some(isOmitted)),
    ...matching(/npx grade quiz ([\d ]+)/g, (list) => isLesson && hasOmitted(list)),
    ...matching(/\b(?:read|do|start|finish)(?: with| the idea of| the Raft tasks up to)? tasks? (\d+)/gi, isOmitted),
    ...matching(/- Tasks: (\d+)/g, isOmitted),
    ...(page === ROUTE
      ? [...matching(/\btasks? (\d+)/g, isOmitted), ...matching(/not in this edition/g, () => true)]
      : []),
  ];
}

describe.each([
  ['hand-out', pagesOfHandout],
  ['site', pagesOfSite],
])('a %s', (_, pagesOf) => {
  test.each(CHOICES)('of tasks %s leads to nothing that it lacks', async (list) => {
    const tasks = choose(list);
    const pages = await pagesOf(tasks);
    for (const [page, text] of pages) {
      if (page.endsWith('CHANGELOG.md')) continue;
      expect([...deadLinks(page, pages), ...deadDirections(page, text, tasks)], page).toEqual([]);
    }
    for (const { id, manifest } of tasks) {
      const lesson = pages.get(`${taskFolder(id)}/README.md`) ?? '';
      const omitted = manifest.needs.filter((need) => !tasks.some((task) => task.id === need));
      const [note = ''] = /^\*\*In this edition:\*\*.*reference code stands in/m.exec(lesson) ?? [];
      expect(note.match(/(?<=task )\d+/g) ?? [], id).toEqual(omitted.map(taskWord));
      expect(lesson).toMatch(/^\*\*Estimated time:\*\* \d+ (?:minutes|hours?)\./m);
      expect(lesson.match(/^### Step /gm), id).toHaveLength(manifest.steps?.length ?? 0);
    }
  });
});

test("the route grows with the week's tasks", async () => {
  const stepsOf = async (list: string): Promise<unknown> =>
    (await pagesOfSite(choose(list))).get(ROUTE)?.match(/(?<=\*\*Write, \d+ min:\*\* \[task )\d+/g);
  expect(await stepsOf('1,2,3')).toEqual(['1', '2', '3']);
  expect(await stepsOf('1,2,3,4,5,6')).toEqual(['1', '2', '5', '3']);
});

test("a site made from a hand-out changes none of that hand-out's pages again", async () => {
  const tasks = choose('7,17');
  const puzzles = await loadPuzzles(
    root,
    tasks.map(({ id }) => id),
  );
  const adapt = await createEditionAdapter(sourceOfWorkbook(root, tasks, OPTIONS), puzzles);
  for (const [page, text] of await pagesOfSite(tasks)) expect(adapt(text, page), page).toBe(text);
});
